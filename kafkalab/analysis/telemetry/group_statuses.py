"""The statuses of an attached cluster's groups, which are judged from their polled offsets and members."""

from dataclasses import dataclass
from typing import Literal, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

GroupCondition = Literal["ok", "waiting", "rebalancing", "falling-behind", "stuck", "stopped", "abandoned"]
"""``waiting`` means that an open transaction blocks the group."""


class GroupStatusKey(NamedTuple):
    group_id: str
    kind: str = "group status"

    @staticmethod
    def spec() -> KeySpec[GroupStatus]:
        return KeySpec(GroupStatus, Lifetime.HOST)


class WaitingRecord(NamedTuple):
    """The first record that a group has not committed in a partition."""

    offset: int
    timestamp_ms: int | None = None
    """None if it has no usable timestamp, or could not be read."""
    oddity: str = ""
    """A sentence that says how this record, or a later one, differs from its neighbors."""
    odd_offset: int | None = None
    """The offset of the record that ``oddity`` describes."""


class Rewind(NamedTuple):
    """Committed offsets that moved backward. The named partition is the one that moved furthest."""

    at_ms: float
    topic: str
    partition: int
    old_offset: int
    new_offset: int
    partitions: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class GroupStatus(ByFields):
    """The status of a group's worst topic. It holds no lag, so it changes only when the judgment does."""

    status: GroupCondition = "ok"
    doubt: str = ""
    """A sentence that gives the other explanation, which for a problem is the harmless one. Empty if the judgment is certain."""
    topic: str = ""
    partition: int = -1
    other_partitions: int = 0
    """How many other partitions of the topic are stalled."""
    record: WaitingRecord | None = None
    is_only_suspect: bool = False
    """Whether the record is unusual itself, and no other partition has a record at which the group can have stopped."""
    seen_since_ms: float = 0.0
    """When the problem's first sign was observed."""
    began_earlier: bool = False
    """Whether that was the first look at the group."""
    is_restarting: bool = False
    """Whether all of its members have been replaced more than once while the record has waited."""
    rewind: Rewind | None = None
    is_overtaken: bool = False
    """Whether retention has deleted records that the group had not committed, and it has not caught up since."""

    @property
    def is_certain(self) -> bool:
        return not self.doubt

    @property
    def since_ms(self) -> float:
        """When the problem began. For the time before the first look, this is inferred from the record's timestamp."""
        if self.began_earlier and self.record is not None and self.record.timestamp_ms is not None:
            return min(self.seen_since_ms, self.record.timestamp_ms)
        return self.seen_since_ms
