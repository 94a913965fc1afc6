"""The controller's metadata store in ZooKeeper mode, used in place of Raft.

Appended records are first applied to a staging copy of the metadata image. The resulting delta is written to ZooKeeper. The records reach
the controller's own image only after ZooKeeper has committed the writes, so that image is never ahead of ZooKeeper.

Offsets come from an in-memory record counter and are not persisted.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.protocol.metadata_records import MetadataRecord, ProducerIdsRecord, decode_record, encode_record
from kafkalab.engine.raft.listener import CommittedBatch
from kafkalab.engine.zookeeper.znodes.writer import ZnodeWriter


@dataclass(frozen=True, slots=True)
class _LoadedState:
    """The state read from ZooKeeper, as a :class:`~kafkalab.engine.raft.listener.CommittedSnapshot`."""

    records: Sequence[MetadataRecord]
    end_offset: int
    epoch: int
    wall_ms: int

    def last_contained_ms(self) -> int:
        return self.wall_ms

    def values(self) -> Iterator[list[bytes]]:
        yield [encode_record(record) for record in self.records]


class ZooKeeperStore:
    """A :class:`~kafkalab.engine.controller.controller.ControllerRaft` that accepts records between :meth:`open` and :meth:`close`."""

    kraft_version = 0
    voter_ids: frozenset[int] = frozenset()

    def __init__(self, loader: MetadataLoader, clock: Clock) -> None:
        self._loader = loader
        self._clock = clock
        self._appended = MetadataImage()
        self.writer: ZnodeWriter | None = None
        self.leader_id = -1
        """The node id stored in ``/controller``."""

    @property
    def is_leader(self) -> bool:
        """Whether this broker is the controller and has finished loading the cluster state."""
        return self.writer is not None

    def open(self, epoch: int, records: Sequence[MetadataRecord], writer: ZnodeWriter) -> None:
        """Rebuild the controller's metadata image from ``records``. If any incomplete znode data was repaired during loading, write the
        repaired data back to ZooKeeper.
        """
        image = self._loader.image
        # Clear the image first, because loading a snapshot cannot remove partitions from an existing topic.
        for state in ((), records):
            for _ in self._loader.handle_snapshot(_LoadedState(state, image.offset + len(state) + 2, epoch, self._clock.wall_ms())):
                pass
        self._appended, self.writer = image.copy(), writer
        writer.sync(image)

    def close(self) -> None:
        """Stop accepting records. Writes that are in flight may or may not reach ZooKeeper."""
        if self.writer is not None:
            self.writer.close()
        self._appended, self.writer = MetadataImage(), None

    def append(self, values: Sequence[bytes], on_commit: Callable[[bool], None]) -> int:
        """Write one batch and return its last offset. If the write fails, the controller resigns and ``on_commit`` is not called.

        :raises ApiError: if this broker is not the controller, or if the change cannot be stored in ZooKeeper.
        """
        writer, image, delta = self.writer, self._appended, MetadataDelta()
        if writer is None:
            raise ApiError(Errors.NOT_CONTROLLER)
        batch = CommittedBatch(image.offset + 1, image.epoch, values, False, timestamp_ms=self._clock.wall_ms())
        for offset, record in enumerate(map(decode_record, values), batch.base_offset):
            image.replay(record, delta, offset=offset)
            if isinstance(record, ProducerIdsRecord):
                writer.block_owner_id = record.broker_id
        try:
            writer.check(delta, image)
        except ApiError:
            self._appended = self._loader.image.copy()
            raise
        image.offset = last_offset = image.offset + len(values)

        def commit() -> None:
            self._loader.handle_commit([batch])
            on_commit(True)

        writer.publish(delta, image)
        writer.when_written(commit)
        return last_offset

    def upgrade_kraft_version(self, epoch: int, level: int, *, validate_only: bool) -> None:
        """Not supported in ZooKeeper mode.

        :raises ApiError: always.
        """
        raise ApiError(Errors.INVALID_UPDATE_VERSION, "kraft.version is not available in ZooKeeper mode.")
