"""Applies committed metadata log batches to the image and notifies the publishers.

The loader is the Raft listener. Each call to :meth:`MetadataLoader.handle_commit` publishes one delta. Records inside a metadata
transaction are buffered until the end record arrives, possibly many batches later, and are discarded if the transaction is aborted.

Loading a snapshot also publishes one delta, which holds the differences between the image and the snapshot. Anything missing from the
snapshot is deleted. The snapshot is read into a separate image, a few records at a time, while the current image remains in use.
"""

from collections import deque
from collections.abc import Callable, Iterator, Sequence
from typing import Final, Protocol

from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import (
    AbortTransactionRecord,
    BeginTransactionRecord,
    EndTransactionRecord,
    MetadataRecord,
    TopicRecord,
    decode_record,
)
from kafkalab.engine.raft.listener import CommittedBatch, CommittedSnapshot

SNAPSHOT_RECORDS_AT_A_TIME: Final = 64

_TRANSACTION_RECORDS: Final = frozenset({BeginTransactionRecord, EndTransactionRecord, AbortTransactionRecord})

Batch = CommittedBatch | tuple[int, int, Sequence[bytes], bool]
"""A committed batch, or an equivalent (base offset, epoch, values, is control) tuple."""


class MetadataPublisher(Protocol):
    """A component that reacts to changed metadata."""

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Called after ``delta`` has been applied to the image."""


class QuorumLeadershipListener(Protocol):
    """Receives quorum leadership changes. Implemented by the controller, which is active while this node is the quorum leader."""

    def became_leader(self, epoch: int) -> None:
        """Called when this node has become the leader and all committed records have been published. Appends are now accepted."""

    def resigned(self) -> None:
        """Called when this node loses leadership. Appends are no longer accepted, and pending appends may or may not be committed later."""


class MetadataLoader:
    """Applies each committed record exactly once, in order, and publishes the changes."""

    def __init__(
        self,
        image: MetadataImage,
        *,
        controller: QuorumLeadershipListener | None = None,
        on_leader_change: Callable[[int, int], None] | None = None,
    ) -> None:
        self.image = image
        self.controller = controller
        self._on_leader_change = on_leader_change
        self._publishers: list[MetadataPublisher] = []
        # The buffered records from the open transaction, along with their offsets. None if no transaction is open.
        self._held: list[tuple[MetadataRecord, int]] | None = None
        # Batches that were committed while the metadata publishers were running. This can happen when a publisher appends records.
        self._waiting: deque[Batch] = deque()
        self._publishing = False
        self.bytes_since_snapshot = 0
        """The total size of the batches committed since the last snapshot was loaded or written."""
        self.snapshots_read = 0

    def add_publisher(self, publisher: MetadataPublisher) -> None:
        """Add a publisher and immediately publish the current image to it."""
        if self.image.offset >= 0:
            publisher.publish(self.image.as_delta(), self.image)
        self._publishers.append(publisher)

    @property
    def in_transaction(self) -> bool:
        """Whether a metadata transaction is open, in which case records are buffered until it ends."""
        return self._held is not None

    def handle_commit(self, batches: Sequence[Batch]) -> None:
        """Apply committed batches."""
        self._waiting.extend(batches)
        if self._publishing:
            return
        self._publishing = True
        try:
            while self._waiting:
                now = list(self._waiting)
                self._waiting.clear()
                self._apply_and_publish(now)
        finally:
            self._publishing = False

    def handle_snapshot(self, snapshot: CommittedSnapshot) -> Iterator[int]:
        """Replace the entire image with the contents of a snapshot. The image is not updated until the last step of the returned
        iterator.
        """
        assert not self._publishing, "raft delivers one thing at a time"
        last_offset = snapshot.end_offset - 1
        assert last_offset > self.image.offset, f"a snapshot up to {last_offset} comes after offset {self.image.offset}"
        image = MetadataImage()
        position = 0
        scratch = MetadataDelta()
        since = 0
        for values in snapshot.values():
            for value in values:
                record = decode_record(value)
                # A snapshot does not store the records' original offsets. For a topic record, use its position in the snapshot as the
                # offset, which preserves the creation order of topics. For any other record, use the snapshot's last offset, which is at
                # least as high as the original offset.
                image.replay(record, scratch, offset=position if isinstance(record, TopicRecord) else last_offset)
                position += 1
                since += 1
                if since == SNAPSHOT_RECORDS_AT_A_TIME:
                    yield since
                    since = 0
        yield since
        image.offset, image.epoch, image.timestamp_ms = last_offset, snapshot.epoch, snapshot.last_contained_ms()
        delta = MetadataDelta()
        yield from self.image.replace_with(image, delta)
        self._held = None
        self.bytes_since_snapshot = 0
        self.snapshots_read += 1
        self._publish(delta)

    def publish(self, delta: MetadataDelta) -> None:
        """Publish a change that the caller made directly to the image. This is used on brokers that have no metadata log. Each call
        increments the image offset.
        """
        self.image.offset += 1
        self._publish(delta)

    def _publish(self, delta: MetadataDelta) -> None:
        self._publishing = True
        try:
            for publisher in tuple(self._publishers):
                publisher.publish(delta, self.image)
        finally:
            self._publishing = False

    def _apply_and_publish(self, batches: Sequence[Batch]) -> None:
        delta = MetadataDelta()
        for batch in batches:
            base_offset, epoch, values, is_control, size_bytes, timestamp_ms = CommittedBatch(*batch)
            last_offset = base_offset + max(1, len(values)) - 1
            assert last_offset > self.image.offset, f"offset {last_offset} is delivered twice"
            if not is_control:
                for offset, value in enumerate(values, base_offset):
                    record = decode_record(value)
                    if self._held is None and type(record) not in _TRANSACTION_RECORDS:
                        self.image.replay(record, delta, offset=offset)
                    else:
                        self._apply_in_transaction(record, offset, delta)
            self.bytes_since_snapshot += size_bytes
            if self._held is None:
                self.image.offset, self.image.epoch, self.image.timestamp_ms = last_offset, epoch, timestamp_ms
        for publisher in tuple(self._publishers):
            publisher.publish(delta, self.image)

    def _apply_in_transaction(self, record: MetadataRecord, offset: int, delta: MetadataDelta) -> None:
        if isinstance(record, BeginTransactionRecord):
            assert self._held is None, f"a transaction begins at {offset} before the previous one has ended"
            self._held = []
        elif isinstance(record, EndTransactionRecord):
            assert self._held is not None, f"a transaction ends at {offset} that never began"
            held, self._held = self._held, None
            for held_record, held_offset in held:
                self.image.replay(held_record, delta, offset=held_offset)
        elif isinstance(record, AbortTransactionRecord):
            assert self._held is not None, f"a transaction is aborted at {offset} that never began"
            self._held = None
        else:
            assert self._held is not None, "records outside a transaction are replayed at once"
            self._held.append((record, offset))

    def handle_leader_change(self, leader_id: int, epoch: int) -> None:
        """Called when the quorum leader or the epoch changes. ``leader_id`` is -1 if the leader is unknown."""
        if self._on_leader_change is not None:
            self._on_leader_change(leader_id, epoch)

    def handle_became_leader(self, epoch: int) -> None:
        """Called when this node has become the leader and all previously committed records have been delivered."""
        if self.controller is not None:
            self.controller.became_leader(epoch)

    def handle_resigned(self) -> None:
        """Called when this node loses leadership."""
        if self.controller is not None:
            self.controller.resigned()
