"""Reads a stopped cluster's metadata from one node's files, without modifying them."""

import json
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import METADATA_PARTITION
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.reader import PartitionReader, StoredBatch, read_batches
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.protocol.metadata_records import decode_record
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.raft.listener import CommittedBatch
from kafkalab.engine.raft.quorum_state_store import QUORUM_STATE_FILE
from kafkalab.engine.raft.snapshot_store import SnapshotId, parse_snapshot_name
from kafkalab.engine.record.control import ControlType, decode_key
from kafkalab.engine.record.quorum_records import decode_voters

_COMPLETE_SNAPSHOT_SUFFIX: Final = ""
"""Complete snapshots have no extra file name suffix. Incomplete snapshots have the suffix ``.part``."""


@dataclass(slots=True)
class StoredMetadata:
    """The cluster metadata stored on one node, including uncommitted records."""

    image: MetadataImage = field(default_factory=MetadataImage)
    voter_ids: frozenset[int] = frozenset()
    """The quorum's voters; empty if the files do not record them."""

    def partitions_out_of_reach(self, absent: Collection[int]) -> tuple[int, int]:
        """Count the partitions that are unavailable while the ``absent`` brokers are down.

        :returns: a pair of counts. The first is for partitions that have no replica on any other broker. The second is for partitions
            whose remaining replicas cannot become leader because they may be missing records.
        """
        gone = frozenset(absent)
        only_there = without_leader = 0
        for topic in self.image.topics_by_id.values():
            for partition in topic.partitions.values():
                may_lead = {*partition.isr, *partition.eligible_leader_replicas, *partition.last_known_elr}
                if gone.issuperset(partition.replicas):
                    only_there += 1
                elif gone.issuperset(may_lead):
                    without_leader += 1
        return only_there, without_leader


def metadata_directory(log_dir: Path) -> Path:
    """Return the path of the metadata log within a log directory."""
    return log_dir / str(METADATA_PARTITION)


def read_stored_metadata(log_dir: Path) -> StoredMetadata:
    """Read the latest metadata snapshot and the log records that follow it.

    :raises StorageError: if the metadata log is missing or unreadable. The message includes the directory.
    """
    directory = metadata_directory(log_dir)
    found = StoredMetadata(voter_ids=_static_voters(directory))
    try:
        snapshot = _newest_snapshot(directory)
        if snapshot is not None:
            _load_snapshot(found, directory / snapshot.file_name, snapshot)
        loader = MetadataLoader(found.image)
        for batch in PartitionReader(directory).batches(found.image.offset + 1):
            if not batch.is_valid:
                break
            values = tuple(_values_of(found, batch))
            header = batch.header
            loader.handle_commit([CommittedBatch(header.base_offset, header.partition_leader_epoch, values, header.is_control)])
    except (OSError, ApiError, DecodeError) as error:
        raise StorageError(f"{directory} cannot be read: {error}") from error
    return found


def _newest_snapshot(directory: Path) -> SnapshotId | None:
    names = (parse_snapshot_name(path.name) for path in directory.iterdir())
    return max((name[0] for name in names if name is not None and name[1] == _COMPLETE_SNAPSHOT_SUFFIX), default=None)


def _load_snapshot(found: StoredMetadata, path: Path, snapshot: SnapshotId) -> None:
    delta = MetadataDelta()
    for batch in read_batches(path):
        for value in _values_of(found, batch):
            found.image.replay(decode_record(value), delta, offset=snapshot.end_offset - 1)
    found.image.offset, found.image.epoch = snapshot.end_offset - 1, snapshot.epoch


def _values_of(found: StoredMetadata, batch: StoredBatch) -> Iterator[bytes]:
    """Yield the encoded metadata records in a batch. If the batch contains a control record that lists the voters, store their ids in
    ``found``.
    """
    for record in batch.records():
        if batch.header.is_control:
            if decode_key(record.key) is ControlType.KRAFT_VOTERS:
                found.voter_ids = frozenset(voter.voter_id for voter in decode_voters(record.value))
        else:
            yield record.value or b""


def _static_voters(directory: Path) -> frozenset[int]:
    """Read the static voters from the ``quorum-state`` file, where nodes record them for informational purposes."""
    try:
        state = json.loads((directory / QUORUM_STATE_FILE).read_bytes())
        return frozenset(int(voter["voterId"]) for voter in state.get("currentVoters", ()))
    except OSError, ValueError, TypeError, KeyError, AttributeError:
        return frozenset()
