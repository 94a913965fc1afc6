"""A region of a data file that is sent with sendfile, without passing through the program.

The response to a fetch contains the region, and the connection lets the system copy its bytes from the page cache to the socket. Until
then the bytes must not change. A region keeps the file's descriptor, so that it survives a deletion or replacement of the file. It also
knows each truncation of the file since it was created, so that bytes that were written after one are never sent in its place.
"""

from __future__ import annotations

import os
from typing import Final

REGION_BYTES_MIN: Final = 16_384
"""Smaller regions are read and copied, which is cheaper than another system call."""
NO_REGIONS: Final = 2**62
"""As smallest size of a region: larger than any fetch, so everything is read."""

_HAS_PREAD: Final = hasattr(os, "pread")


class Descriptor:
    """A file descriptor that is closed with the last reference to this object."""

    __slots__ = ("fd",)

    def __init__(self, fd: int) -> None:
        self.fd = fd

    def __del__(self) -> None:
        os.close(self.fd)


class FileRegion:
    """``size`` bytes of a file from ``position`` on."""

    __slots__ = ("_descriptor", "_truncations", "_truncations_seen", "position", "size")

    def __init__(self, descriptor: Descriptor, position: int, size: int, truncations: list[int]) -> None:
        """
        :param truncations: the sizes to which the file was truncated so far. The file appends to this list.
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
        """The descriptor of the file. It stays open as long as the region exists."""
        return self._descriptor.fd

    @property
    def is_whole(self) -> bool:
        """Whether the bytes are still those from the creation of the region."""
        truncations = self._truncations
        return len(truncations) == self._truncations_seen or min(truncations[self._truncations_seen :]) >= self.position + self.size

    def read(self) -> bytes:
        """Read all bytes; see :meth:`read_part`."""
        return self.read_part(0, self.size)

    def read_part(self, at: int, size: int) -> bytes:
        """Read some of the bytes.

        :raises OSError: when the file was truncated meanwhile.
        """
        if not self.is_whole:
            raise OSError(f"the file was truncated to {min(self._truncations[self._truncations_seen :])} bytes")
        if _HAS_PREAD:
            return os.pread(self.fd, size, self.position + at)
        os.lseek(self.fd, self.position + at, os.SEEK_SET)
        return os.read(self.fd, size)
