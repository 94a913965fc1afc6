"""An operation of the controller, and its plan."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final, Generic

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicIdPartition
from kafkalab.engine.protocol.messages import BodyT
from kafkalab.engine.protocol.metadata_records import MetadataRecord

RECORDS_PER_REQUEST_MAX: Final = 10_000
"""The most records that one request of a client can cause."""
TOO_MANY_RECORDS: Final = "Unable to perform excessively large batch operation."

Body = Mapping[str, Any]
Respond = Callable[[BodyT], None]
Prepare = Callable[[Callable[[], None]], None]
"""Fetches what a plan needs, and then calls its argument."""


@dataclass(slots=True, kw_only=True)
class Plan(Generic[BodyT]):
    """The records of an operation, and the response to send when they are committed."""

    response: BodyT | None = None
    records: Sequence[MetadataRecord] = ()
    cause: str = ""
    """Why partitions change, for the timeline in the window."""
    causes: Mapping[TopicIdPartition, str] = field(default_factory=dict)
    """The causes for single partitions, where they differ."""
    fence_cause: str = ""
    silent_ms: float = 0.0
    feature_levels: Mapping[str, int] = field(default_factory=dict)
    """The levels that a client has asked for, as opposed to those with which a cluster begins."""
    on_committed: Callable[[int], None] | None = None
    """Called with the offset of the last record, before the response is sent."""


@dataclass(slots=True, kw_only=True, eq=False)
class QueuedOperation:
    """An entry in the controller's queue."""

    name: str
    plan: Callable[[], Plan]
    """Computes the plan from the committed image. Called when no other operation is in progress."""
    respond: Respond
    refuse: Callable[[ApiError], None]
    deadline_ms: float | None = None
    prepare: Prepare | None = None
    """Called when it is the operation's turn. No other operation runs between that and the plan."""
    decided: Plan | None = None
    last_offset: int | None = None
    """The offset of its last record in the metadata log, once appended."""
