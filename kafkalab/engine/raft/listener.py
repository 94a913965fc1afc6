"""The interface through which a quorum member reports committed records and leader changes."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple, Protocol


class CommittedBatch(NamedTuple):
    """A committed batch from the metadata log."""

    base_offset: int
    epoch: int
    values: Sequence[bytes]
    is_control: bool
    size_bytes: int = 0
    """The size of the batch in the log."""
    timestamp_ms: int = -1
    """The wall-clock time at which the leader wrote the batch."""


class CommittedSnapshot(Protocol):
    """A snapshot of all cluster metadata as of a given offset."""

    @property
    def end_offset(self) -> int:
        """The snapshot contains all records before this offset."""

    @property
    def epoch(self) -> int:
        """The epoch of the last record in the snapshot."""

    def last_contained_ms(self) -> int:
        """The timestamp of the last record included in the snapshot."""

    def values(self) -> Iterator[list[bytes]]:
        """Yield the snapshot's record values, one batch at a time."""


class RaftListener(Protocol):
    """The state machine to which committed log records are applied."""

    def handle_commit(self, batches: list[CommittedBatch]) -> None:
        """Apply batches in log order. Each batch is delivered exactly once, including batches found on disk at startup."""

    def handle_snapshot(self, snapshot: CommittedSnapshot) -> Iterator[int]:
        """Load a snapshot. Called when the log no longer contains the records that the listener needs.

        The snapshot is loaded in steps, as the caller advances the returned iterator. Each step applies some records and yields how many it
        applied. The new state must not become visible until after the last step. No batches are delivered in the meantime, but the caller
        may abandon the snapshot in favor of a newer one.
        """

    def handle_leader_change(self, leader_id: int, epoch: int) -> None:
        """Called when the leader or the epoch changes. ``leader_id`` is -1 if the leader is unknown."""

    def handle_became_leader(self, epoch: int) -> None:
        """Called on a new leader once a record in its epoch is committed and all earlier records have been delivered."""

    def handle_resigned(self) -> None:
        """Called when this node loses leadership. This call is always preceded by a call to :meth:`handle_became_leader`."""
