"""Preallocates disk space for a segment (``preallocate``).

Space is reserved past the end of the file without changing its size, so a crash leaves no trailing zeros and other tools see only records.
Nothing is reserved if the OS or file system does not support this.
"""

import ctypes
import errno
import os
import sys
from functools import cache
from typing import Any, Final

_KEEP_SIZE: Final = 1
_CANNOT: Final = frozenset({errno.EOPNOTSUPP, errno.ENOSYS, errno.EINVAL})


@cache
def _fallocate() -> Any:
    if sys.platform != "linux":
        return None
    function = getattr(ctypes.CDLL(None, use_errno=True), "fallocate64", None)
    if function is not None:
        function.argtypes = (ctypes.c_int, ctypes.c_int, ctypes.c_int64, ctypes.c_int64)
    return function


def reserve_space(fd: int, size: int) -> bool:
    """Preallocate disk space for the first ``size`` bytes of a file. Return False if preallocation is not supported.

    :raises OSError: if the disk does not have enough free space.
    """
    fallocate = _fallocate()
    if fallocate is None:
        return False
    while fallocate(fd, _KEEP_SIZE, 0, size):
        error = ctypes.get_errno()
        if error in _CANNOT:
            return False
        if error != errno.EINTR:
            raise OSError(error, os.strerror(error))
    return True
