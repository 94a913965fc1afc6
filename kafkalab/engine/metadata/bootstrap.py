"""The bootstrap records for a new cluster's metadata log: feature levels and the initial SCRAM credentials.

The initial credentials let the first client log in and create more users. When storage is formatted, Kafka 4.4 writes the records to the
metadata snapshot at offset 0 (KIP-1170). Earlier releases write them to ``bootstrap.checkpoint`` in each log directory, in the same format.
The first active controller copies the records to the metadata log. The bootstrap records are not needed after that.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from kafkalab.engine.common.features import METADATA_VERSION_FEATURE
from kafkalab.engine.common.ids import METADATA_PARTITION
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.protocol.metadata_records import FeatureLevelRecord, MetadataRecord, decode_record, encode_record
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.raft.snapshot_records import SnapshotContent, snapshot_bytes
from kafkalab.engine.raft.snapshot_store import SnapshotId

BOOTSTRAP_FILE: Final = "bootstrap.checkpoint"
BOOTSTRAP_SNAPSHOT_FILE: Final = f"{METADATA_PARTITION}/{SnapshotId(epoch=0, end_offset=0).file_name}"


def bootstrap_file_content(records: Sequence[MetadataRecord], *, wall_ms: int) -> bytes:
    """Encode the records as a bootstrap file."""
    return snapshot_bytes([encode_record(record) for record in records], wall_ms=wall_ms)


def read_bootstrap_file(storage: Storage, directory: Path) -> list[MetadataRecord] | None:
    """Read the bootstrap records from the offset-0 snapshot or ``bootstrap.checkpoint``. Return None if neither file exists.

    :raises StorageError: if a file is invalid. The message identifies the file and the problem.
    """
    path = directory / BOOTSTRAP_SNAPSHOT_FILE
    # Fall back to bootstrap.checkpoint. Before Kafka 4.4, the snapshot at offset 0 contains only the voter set for a dynamic quorum, not
    # the bootstrap records.
    records = _read(storage, path) or _read(storage, path := directory / BOOTSTRAP_FILE)
    if records is not None and not any(
        isinstance(record, FeatureLevelRecord) and record.name == METADATA_VERSION_FEATURE for record in records
    ):
        raise StorageError(f"{path} does not specify {METADATA_VERSION_FEATURE}")
    return records


def _read(storage: Storage, path: Path) -> list[MetadataRecord] | None:
    try:
        if not storage.exists(path):
            return None
        data = storage.read(path)
    except OSError as error:
        raise StorageError(f"{path}: {error.strerror or error}") from error
    try:
        content = SnapshotContent(path, lambda position, size: data[position : position + size])
        return [decode_record(value) for values in content.values() for value in values]
    except DecodeError as error:
        raise StorageError(f"{path}: {error}") from error
