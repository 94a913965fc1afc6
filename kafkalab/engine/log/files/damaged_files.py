"""Saves the bytes that recovery truncates from a log. They are written to ``.damaged`` files in the log's directory.

KafkaLab and Apache Kafka both ignore these files during loading, compaction and retention.
"""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Final

from kafkalab.engine.log.disk.storage import DataFile, Storage

DAMAGED_SUFFIX_PATTERN: Final = r"(\.\d+)?\.damaged"
_CHUNK_BYTES: Final = 1024 * 1024


def damaged_path(storage: Storage, original: Path) -> Path:
    """Return an unused path for a new ``.damaged`` file, so that data saved by an earlier recovery is never overwritten."""
    path = Path(f"{original}.damaged")
    number = 1
    while storage.exists(path):
        number += 1
        path = Path(f"{original}.{number}.damaged")
    return path


def chunks_from(file: DataFile, position: int) -> Iterator[bytes]:
    """Read a file from ``position`` to the end. The data is read in chunks because it may not fit in memory."""
    while chunk := file.read(position, _CHUNK_BYTES):
        yield chunk
        position += len(chunk)


def back_up_tail(storage: Storage, original: Path, position: int) -> Path:
    """Copy the end of a file, starting at ``position``, to a ``.damaged`` file. Sync the copy and return its path.

    :raises OSError: if the disk fails. In that case the caller must not truncate the original file.
    """
    path = damaged_path(storage, original)
    try:
        with closing(storage.open(str(original))) as source, closing(storage.open(str(path))) as copy:
            for chunk in chunks_from(source, position):
                copy.append(b"", chunk)
            copy.sync()
    except OSError:
        storage.remove(path)
        raise
    storage.sync_dir(path.parent)
    return path
