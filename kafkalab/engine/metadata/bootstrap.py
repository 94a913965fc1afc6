"""``bootstrap.checkpoint``: the first records of a new cluster's metadata log.

Formatting writes it to each log directory, in the format of a snapshot (Kafka up to 4.3). It contains the feature
levels, and SCRAM credentials that clients need before they can create any. The first active controller writes its
records into the log; after that the file is not used.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from kafkalab.engine.common.features import METADATA_VERSION_FEATURE
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.protocol.metadata_records import FeatureLevelRecord, MetadataRecord, decode_record, encode_record
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.raft.snapshot_records import SnapshotContent, snapshot_bytes

BOOTSTRAP_FILE: Final = "bootstrap.checkpoint"


def bootstrap_file_content(records: Sequence[MetadataRecord], *, wall_ms: int) -> bytes:
    """Encode the content of the file."""
    return snapshot_bytes([encode_record(record) for record in records], wall_ms=wall_ms)


def read_bootstrap_file(storage: Storage, directory: Path) -> list[MetadataRecord] | None:
    """The records of a directory's file; None if it does not exist.

    :raises StorageError: when it is invalid; the message names the file and the problem.
    """
    path = directory / BOOTSTRAP_FILE
    try:
        if not storage.exists(path):
            return None
        data = storage.read(path)
    except OSError as error:
        raise StorageError(f"{path}: {error.strerror or error}") from error
    try:
        content = SnapshotContent(path, lambda position, size: data[position : position + size])
        records = [decode_record(value) for values in content.values() for value in values]
    except DecodeError as error:
        raise StorageError(f"{path}: {error}") from error
    if not any(isinstance(record, FeatureLevelRecord) and record.name == METADATA_VERSION_FEATURE for record in records):
        raise StorageError(f"{path}: it contains no level of {METADATA_VERSION_FEATURE}")
    return records
