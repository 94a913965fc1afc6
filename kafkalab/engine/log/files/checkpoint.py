"""Reads and writes Kafka's checkpoint files, which contain a version, an entry count, and one entry per line.

A checkpoint file is always replaced in its entirety. An invalid file raises an error, because a wrong offset could make recovery lose
records. The error includes the file name and line number.
"""

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.storage import Storage, StorageError

RECOVERY_POINT_FILE: Final = "recovery-point-offset-checkpoint"
LOG_START_OFFSET_FILE: Final = "log-start-offset-checkpoint"
CLEANER_OFFSET_FILE: Final = "cleaner-offset-checkpoint"
HIGH_WATERMARK_FILE: Final = "replication-offset-checkpoint"
LEADER_EPOCH_FILE: Final = "leader-epoch-checkpoint"

_VERSION: Final = "0"


def read_offsets(storage: Storage, path: Path) -> dict[TopicPartition, int]:
    """Return the checkpointed offsets keyed by partition, or an empty dict if the file is missing.

    :raises StorageError: if the file is invalid. The message includes the file name and line number.
    """
    return dict(_read(storage, path, _parse_offset))


def _offsets_text(offsets: Mapping[TopicPartition, int]) -> bytes:
    return _text((f"{tp.topic} {tp.partition} {offset}" for tp, offset in offsets.items()), len(offsets))


class OffsetsFile:
    """An offset checkpoint file that is rewritten periodically without blocking the event loop.

    Only one write runs at a time. Writes requested in the meantime are coalesced, so that only the latest contents are written.

    :param failed: called with the error when a write fails.
    """

    def __init__(self, storage: Storage, path: Path, failed: Callable[[OSError], None]) -> None:
        self._storage = storage
        self.path: Final = path
        self._failed = failed
        # _current holds the offsets that are on disk, _writing holds those being written, and _next holds those queued for the next write.
        # _written and _next_written hold the completion callbacks for the current and the next write.
        self._current: Mapping[TopicPartition, int] = {}
        self._was_written = False
        self._writing: Mapping[TopicPartition, int] | None = None
        self._next: Mapping[TopicPartition, int] | None = None
        self._written: list[Callable[[], None]] = []
        self._next_written: list[Callable[[], None]] = []

    def read(self) -> dict[TopicPartition, int]:
        """Read the file at startup.

        :raises StorageError: when the file is invalid. The message names the file and line.
        """
        self._current = offsets = read_offsets(self._storage, self.path)
        return offsets

    def highest(self, tp: TopicPartition) -> int:
        """Return a partition's highest checkpointed offset, considering both the file on disk and any pending writes."""
        return max(offsets.get(tp, 0) for offsets in (self._current, self._writing or {}, self._next or {}))

    def write(self, offsets: Mapping[TopicPartition, int], then: Callable[[], None] | None = None) -> None:
        """Write the offsets to the file. ``then`` is called when they are on disk or the write fails, possibly before this method
        returns.
        """
        then = then or _no_op
        if self._writing is None:
            if offsets == self._current and self._was_written:
                then()
            else:
                self._begin(offsets, [then])
        elif self._next is None and offsets == self._writing:
            self._written.append(then)
        else:
            self._next = offsets
            self._next_written.append(then)

    def when_written(self, then: Callable[[], None]) -> None:
        """Call ``then`` once no write is in progress, possibly before this method returns."""
        if self._next is not None:
            self._next_written.append(then)
        elif self._writing is not None:
            self._written.append(then)
        else:
            then()

    def _begin(self, offsets: Mapping[TopicPartition, int], written: list[Callable[[], None]]) -> None:
        self._writing, self._written = offsets, written
        self._storage.replace_later(self.path, _offsets_text(offsets), self._done)

    def _done(self, error: OSError | None) -> None:
        written = self._written
        if error is None:
            assert self._writing is not None, "a write was in progress"
            self._current, self._was_written = self._writing, True
        self._writing = None
        if self._next is not None:
            offsets, waiting = self._next, self._next_written
            self._next, self._next_written = None, []
            self._begin(offsets, waiting)
        if error is not None:
            self._failed(error)
        for then in written:
            then()


def _no_op() -> None:
    """A no-op callback, used when the caller does not need to know when the write completes."""


def read_leader_epochs(storage: Storage, path: Path) -> list[tuple[int, int]]:
    """Return the (leader epoch, start offset) pairs in ascending order, or an empty list if the file is missing.

    The file is not synced, so a power failure may truncate it, even in the middle of an offset.

    :raises StorageError: if the file is invalid or its last line is incomplete. The message includes the file name and line number.
    """
    entries = _read(storage, path, _parse_epoch, must_end=True)
    for index in range(1, len(entries)):
        if entries[index][0] <= entries[index - 1][0] or entries[index][1] < entries[index - 1][1]:
            raise StorageError(f"{path}, line {index + 3}: epochs and offsets must increase")
    return entries


def write_leader_epochs(storage: Storage, path: Path, entries: list[tuple[int, int]]) -> None:
    """Write the leader epoch entries without syncing the file."""
    storage.replace(path, _text((f"{epoch} {offset}" for epoch, offset in entries), len(entries)), sync=False)


def _read[Entry](storage: Storage, path: Path, parse: Callable[[str], Entry], *, must_end: bool = False) -> list[Entry]:
    try:
        text = storage.read(path).decode()
    except FileNotFoundError:
        return []
    except UnicodeDecodeError:
        raise StorageError(f"{path}: not a valid checkpoint file, because it contains binary data") from None
    lines = text.splitlines()
    if not lines:
        # An empty file is valid, because Kafka's checkpoint files are initially empty.
        return []
    if must_end and not text.endswith("\n"):
        raise StorageError(f"{path}, line {len(lines)}: unexpected end of file after {lines[-1]!r}")
    if not lines or lines[0] != _VERSION:
        raise StorageError(f"{path}, line 1: expected the version {_VERSION}, found {lines[0] if lines else 'nothing'!r}")
    if len(lines) < 2 or not lines[1].isdecimal():
        raise StorageError(f"{path}, line 2: expected the number of entries, found {lines[1] if len(lines) > 1 else 'nothing'!r}")
    expected = int(lines[1])
    if len(lines) - 2 != expected:
        raise StorageError(f"{path}, line {len(lines)}: expected {expected} entries, found {len(lines) - 2}")
    entries = []
    for number, line in enumerate(lines[2:], 3):
        try:
            entries.append(parse(line))
        except ValueError:
            raise StorageError(f"{path}, line {number}: malformed entry {line!r}") from None
    return entries


def _parse_offset(line: str) -> tuple[TopicPartition, int]:
    topic, partition, offset = line.split(" ")
    return TopicPartition(topic, _parse_number(partition)), _parse_number(offset)


def _parse_epoch(line: str) -> tuple[int, int]:
    epoch, offset = line.split(" ")
    return _parse_number(epoch), _parse_number(offset)


def _parse_number(text: str) -> int:
    if not (text.isascii() and text.isdecimal()):
        raise ValueError(text)
    return int(text)


def _text(lines: Iterable[str], count: int) -> bytes:
    return "\n".join((_VERSION, str(count), *lines, "")).encode()
