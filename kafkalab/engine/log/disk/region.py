"""File regions for zero-copy transfer with sendfile.

A fetch response refers to a file region, whose bytes the kernel copies from the page cache to the socket. These bytes must not change until
they are sent. The region keeps its file descriptor open, so it remains valid if the file is deleted or replaced. Truncation, however,
allows new data to overwrite the original bytes, so the region checks whether the file has been truncated.
"""

import os
import sys
from typing import Final

REGION_BYTES_MIN: Final = 16_384
"""The minimum number of bytes to send with sendfile. Below this size, the extra system call costs more than copying the data."""
NO_REGIONS: Final = 2**62
"""A sendfile size threshold that no fetch can reach. Use it to disable sendfile."""


def read_at(fd: int, size: int, position: int) -> bytes:
    """Read from a position in a file."""
    if sys.platform == "win32":
        os.lseek(fd, position, os.SEEK_SET)
        return os.read(fd, size)
    else:
        return os.pread(fd, size, position)


class Descriptor:
    """A file descriptor that is closed when the last reference to this object is dropped."""

    __slots__ = ("fd",)

    def __init__(self, fd: int) -> None:
        self.fd = fd

    def __del__(self) -> None:
        os.close(self.fd)


class FileRegion:
    """A range of ``size`` bytes in a file, starting at ``position``."""

    __slots__ = ("_descriptor", "_truncations", "_truncations_seen", "position", "size")

    def __init__(self, descriptor: Descriptor, position: int, size: int, truncations: list[int]) -> None:
        """Create a region of an open file.

        :param truncations: the file size after each truncation so far. This list is shared with the file object, which adds an entry on
            every truncation.
        """
        self._descriptor = descriptor
        self._truncations = truncations
        self._truncations_seen = len(truncations)
        self.position = position
        self.size = size

    def __len__(self) -> int:
        return self.size

    def __repr__(self) -> str:
        return f"FileRegion({self.position}, {self.size})"

    @property
    def fd(self) -> int:
        """The file descriptor, which stays open as long as the region exists."""
        return self._descriptor.fd

    @property
    def is_whole(self) -> bool:
        """Whether the bytes are unchanged since the region was created."""
        truncations = self._truncations
        return len(truncations) == self._truncations_seen or min(truncations[self._truncations_seen :]) >= self.position + self.size

    def read(self) -> bytes:
        """Read the entire region. See :meth:`read_part`."""
        return self.read_part(0, self.size)

    def read_part(self, at: int, size: int) -> bytes:
        """Read part of the region.

        :raises OSError: when the file has been truncated.
        """
        if not self.is_whole:
            raise OSError(f"the file was truncated to {min(self._truncations[self._truncations_seen :])} bytes")
        return read_at(self.fd, size, self.position + at)
