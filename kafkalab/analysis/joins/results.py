"""The result of comparing the keys of a join's inputs."""

from collections.abc import Mapping
from typing import Final, Literal, NamedTuple

from kafkalab.common.texts import joined, translatable

Role = Literal["stream", "table", "unknown"]
Basis = Literal["declared", "stores", "assumed", "none"]
"""How a join is known: from the topology, from the names of changelogs, or not at all. With ``none``, the topology rules it out."""
Status = Literal["other-partition", "null-key", "other-bytes", "younger-row", "deleted", "no-partner", "unknown", "partner"]
"""What was found for a key, in the order in which keys are listed."""

STATUS_WORDS: Final[Mapping[Status, str]] = {
    "other-partition": translatable("in another partition"),
    "null-key": translatable("null key"),
    "other-bytes": translatable("other bytes"),
    "younger-row": translatable("younger row"),
    "deleted": translatable("row deleted"),
    "no-partner": translatable("no partner"),
    "unknown": translatable("not in the records read"),
    "partner": translatable("has a partner"),
}


class KeyPosition(NamedTuple):
    """A record with the key."""

    partition: int
    offset: int
    timestamp_ms: int


class KeyTiming(NamedTuple):
    """How far the records of a key are from their nearest partners in the other topic."""

    gap_ms: int
    """The right timestamp minus the left one, for the record that is farthest from its nearest partner."""
    records: int
    """The number of the key's records in both topics."""
    outside: int | None
    """How many of them have no partner within the join window, or None if the window is not known."""
    left_times_ms: tuple[int, ...]
    """The timestamps around the gap, in ascending order."""
    right_times_ms: tuple[int, ...]


class ComparedKey(NamedTuple):
    """A key of the left topic, or the null key of either topic."""

    key: str | None
    status: Status
    left: KeyPosition | None
    right: KeyPosition | None
    detail: str = ""
    timing: KeyTiming | None = None
    """Set for a key with a partner, if both topics may be read as streams. ``left`` and ``right`` are then the two ends of its gap."""
    is_checked: bool = False
    """Whether the key has a partner, and its timestamps also fit the join."""

    @property
    def result(self) -> str:
        """The status in words, including what the join window means for it."""
        if self.timing is None:
            return STATUS_WORDS[self.status]
        if self.timing.outside is None:
            return translatable("window not checked")
        if not self.timing.outside:
            return translatable("within the window")
        if self.timing.outside < self.timing.records:
            return translatable("partly outside the window")
        return translatable("outside the window")


class JoinInput(NamedTuple):
    topic: str
    role: Role
    records: int
    keys: int
    null_keys: int
    partitioner: str | None
    """The hash function that explains the keys' partitions."""
    is_complete: bool
    """Whether every record that was ever written to the topic was compared."""


class KeyComparison(NamedTuple):
    """Looks up each key of ``left`` in ``right``, which is the table of a stream-table join."""

    left: JoinInput
    right: JoinInput
    basis: Basis
    cause: Status | None
    is_certain: bool
    summary: str
    advice: str
    notes: tuple[str, ...]
    counts: dict[Status, int]
    """The number of keys with each status, including those that ``keys`` leaves out."""
    keys: tuple[ComparedKey, ...]
    window_ms: int | None = None
    """The join window that the timestamps were checked against."""
    keys_outside_window: int = 0
    """The number of keys with the status ``partner`` that have a record with no partner within that window."""

    @property
    def headline(self) -> str:
        """The summary, preceded by how certain its cause is."""
        if self.cause is None:
            return self.summary
        if self.is_certain:
            mark = translatable("Certain cause")
        elif self.basis == "assumed":
            mark = translatable("Probable cause, if these topics are joined directly")
        else:
            mark = translatable("Probable cause, if results are missing")
        return joined((mark, self.summary), ": ")


class JoinReport(NamedTuple):
    comparisons: tuple[KeyComparison, ...]
    """One for each pair of joined topics, starting with those that have a cause."""
    notes: tuple[str, ...] = ()
    """What was not compared, and why."""
