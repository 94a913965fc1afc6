"""Keeps the records that an import has checked, so that sending them need not parse and encode the file again."""

import pickle
import tempfile
import weakref
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, Final

from kafkalab.records.record import size_of_headers
from kafkalab.records.writing.producer import NewRecord

BYTES_MAX: Final = 512 << 20
"""Larger imports read their file again. The temporary directory may be in memory."""
GROUP_BYTES: Final = 256 << 10
_OVERHEAD_BYTES: Final = 100


class CheckedRecords:
    """Records in a temporary file that only this process can reach. Not thread-safe."""

    def __init__(self) -> None:
        self._file = tempfile.SpooledTemporaryFile(max_size=4 * GROUP_BYTES)  # noqa: SIM115 - closed with this object
        self._close = weakref.finalize(self, _close, self._file)
        self._starts: list[int] = []
        self._group: list[tuple[Any, ...]] = []
        self._group_bytes = 0
        self.is_complete = True
        """False once a record could not be kept, because of the size limit or a full disk."""

    def add(self, record: NewRecord) -> None:
        """Keep a record. All records must be added before the first is read."""
        if not self.is_complete:
            return
        self._group.append(tuple(record))
        self._group_bytes += len(record.key or b"") + len(record.value or b"") + _OVERHEAD_BYTES
        if record.headers:
            self._group_bytes += size_of_headers(record.headers)
        if self._group_bytes >= GROUP_BYTES:
            self._store_group()

    def __iter__(self) -> Iterator[NewRecord]:
        for start in self._starts:
            self._file.seek(start)
            yield from map(NewRecord._make, pickle.load(self._file))
        yield from map(NewRecord._make, self._group)

    def _store_group(self) -> None:
        try:
            self._starts.append(self._file.tell())
            pickle.dump(self._group, self._file)
            self._file.flush()
            self.is_complete = self._file.tell() <= BYTES_MAX
        except OSError:
            self.is_complete = False
        self._group = []
        self._group_bytes = 0
        if not self.is_complete:
            self._close()


def _close(file: tempfile.SpooledTemporaryFile[bytes]) -> None:
    # On a full disk, closing fails again on the buffered bytes.
    with suppress(OSError):
        file.close()
