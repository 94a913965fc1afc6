"""Reads what is added to a log file."""

import codecs
import glob
import os
import stat
import sys
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO, Final

from kafkalab.common.text_files import encoding_of
from kafkalab.runner.buffer import OutputBuffer

READ_BYTES_MAX: Final = 512 * 1024
"""If more was added, only the end is read."""
MARK_BYTES: Final = 64
_HEAD_BYTES: Final = 4


class LogFile:
    """Follows a file from its current end, through rotation and truncation. A file that appears later is read from its start.

    The file is open only during :meth:`read_into`, because Windows could not replace it otherwise.
    """

    def __init__(self, path: str) -> None:
        self._path = path
        self._identity: tuple[int, int] | None = None
        self._position = 0
        self._mark = b""
        """The bytes before the position. They change if the file was rewritten."""
        self._decoder: codecs.IncrementalDecoder | None = None
        self._is_first_look = True

    def read_into(self, buffer: OutputBuffer) -> None:
        """Append what is new to a buffer. UTF-16 is converted to UTF-8.

        :raises OSError: if the file is missing or cannot be read.
        """
        starts_at_end = self._is_first_look
        try:
            status = os.stat(self._path)
        except FileNotFoundError:
            self._is_first_look = False
            raise
        if not stat.S_ISREG(status.st_mode):
            raise OSError("it is not a regular file")
        with open(self._path, "rb", opener=_open_shared) as file:
            if self._identity not in (None, _identity_of(file)):
                self._finish_rotated(buffer)
                self._rewind()
            self._identity = _identity_of(file)
            self._is_first_look = False
            if starts_at_end:
                self._skip_to(file, status.st_size)
            self._read(file, buffer)

    def _finish_rotated(self, buffer: OutputBuffer) -> None:
        """Read the last lines of a file that has been renamed within its directory."""
        path = Path(self._path)
        for sibling in path.parent.glob(f"{glob.escape(path.name.partition('.')[0])}*"):
            with suppress(OSError):
                if sibling.is_file():
                    with open(sibling, "rb", opener=_open_shared) as file:
                        if _identity_of(file) == self._identity and self._is_continued(file):
                            self._read(file, buffer)
                            return

    def _read(self, file: BinaryIO, buffer: OutputBuffer) -> None:
        if not self._is_continued(file):
            self._rewind()
        # Skip whole characters of UTF-16 and UTF-32.
        if (skipped := (os.fstat(file.fileno()).st_size - self._position - READ_BYTES_MAX + 3) // 4 * 4) > 0:
            buffer.skip(skipped)
            self._skip_to(file, self._position + skipped)
        self._decoder = self._decoder or _wide_decoder(file)
        file.seek(self._position)
        if data := file.read(READ_BYTES_MAX):
            self._position += len(data)
            self._mark = (self._mark + data[-MARK_BYTES:])[-MARK_BYTES:]
            buffer.append(data if self._decoder is None else self._decoder.decode(data).encode())

    def _is_continued(self, file: BinaryIO) -> bool:
        file.seek(self._position - len(self._mark))
        return file.read(len(self._mark)) == self._mark

    def _skip_to(self, file: BinaryIO, position: int) -> None:
        start = file.seek(max(0, position - MARK_BYTES))
        self._mark = file.read(position - start)
        self._position = start + len(self._mark)

    def _rewind(self) -> None:
        self._position = 0
        self._mark = b""
        self._decoder = None


def _identity_of(file: BinaryIO) -> tuple[int, int]:
    status = os.fstat(file.fileno())
    return status.st_dev, status.st_ino


def _wide_decoder(file: BinaryIO) -> codecs.IncrementalDecoder | None:
    """Return a decoder if the file is in UTF-16 or UTF-32, as PowerShell's redirections are."""
    file.seek(0)
    head = file.read(_HEAD_BYTES)
    encoding = encoding_of(head)
    if encoding.startswith("utf-8"):
        return None
    if encoding in ("utf-16", "utf-32"):
        # Reading may start after the byte order mark.
        encoding += "-le" if head.startswith(codecs.BOM_LE) else "-be"
    return codecs.getincrementaldecoder(encoding)("replace")


if sys.platform == "win32":
    import ctypes
    import msvcrt
    from ctypes import wintypes

    _kernel32 = ctypes.WinDLL("kernel32", use_last_error=True)
    _kernel32.CreateFileW.restype = wintypes.HANDLE
    _GENERIC_READ = wintypes.DWORD(0x8000_0000)
    _SHARE_READ_WRITE_AND_DELETE = 0x7
    _OPEN_EXISTING = 3

    def _open_shared(path: str, flags: int) -> int:
        """Open a file so that the application can rename it meanwhile. Its rotation would fail otherwise."""
        handle = _kernel32.CreateFileW(path, _GENERIC_READ, _SHARE_READ_WRITE_AND_DELETE, None, _OPEN_EXISTING, 0, None)
        if handle == wintypes.HANDLE(-1).value:
            raise ctypes.WinError(ctypes.get_last_error())
        return msvcrt.open_osfhandle(handle, flags)

else:
    _open_shared = os.open
