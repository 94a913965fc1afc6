"""Queued controller operations. Each operation produces a plan: the metadata records to write, and the response to send."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicIdPartition
from kafkalab.engine.protocol.messages import BodyT
from kafkalab.engine.protocol.metadata_records import MetadataRecord

RECORDS_PER_REQUEST_MAX: Final = 10_000
"""The maximum number of metadata records that one client request can generate."""
TOO_MANY_RECORDS: Final = "Unable to perform excessively large batch operation."

Body = Mapping[str, Any]
type Respond[BodyT = Any] = Callable[[BodyT], None]
Prepare = Callable[[Callable[[], None]], None]
"""Asynchronously fetches the data that a controller operation needs, and then invokes the given callback."""


@dataclass(slots=True, kw_only=True)
class Plan[BodyT = Any]:
    """The records that an operation writes, and the response to send once they are committed."""

    response: BodyT | None = None
    records: Sequence[MetadataRecord] = ()
    cause: str = ""
    """The reason for the partition changes, shown in the UI timeline."""
    causes: Mapping[TopicIdPartition, str] = field(default_factory=dict)
    """Per-partition overrides of ``cause``."""
    fence_cause: str = ""
    silent_ms: float = 0.0
    feature_levels: Mapping[str, int] = field(default_factory=dict)
    """The feature levels that a client asked this operation to set. This does not include the levels written when a new cluster is
    bootstrapped.
    """
    on_committed: Callable[[int], None] | None = None
    """Called after the operation's records are committed and before the response is sent. It receives the offset of the last record."""


@dataclass(slots=True, kw_only=True, eq=False)
class QueuedOperation:
    """An entry in the controller's queue."""

    name: str
    plan: Callable[[], Plan]
    """Computes the operation's records and response from the committed metadata image. It is called only when no other operation is in
    progress.
    """
    respond: Respond
    refuse: Callable[[ApiError], None]
    deadline_ms: float | None = None
    prepare: Prepare | None = None
    """Called when the operation reaches the head of the queue. No other operation runs between ``prepare`` and ``plan``."""
    decided: Plan | None = None
    last_offset: int | None = None
    """The metadata log offset of the operation's last record. Set once the records have been appended."""
