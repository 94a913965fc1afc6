"""Classifies an OSError as either a disk failure or a problem with a single file.

A disk failure takes the log directory and all its partitions offline. Other errors (an invalid name, a file held open by another process,
too many open files) affect only the partition that owns the file. That partition recovers once the problem is resolved.
"""

import errno
import sys
from collections.abc import Callable
from typing import Final


def _defined_errnos(*names: str) -> frozenset[int]:
    """Return the errno values for the given names, skipping names that are not defined on this platform."""
    return frozenset(number for name in names if (number := getattr(errno, name, None)) is not None)


_NO_DESCRIPTOR: Final = _defined_errnos("EMFILE", "ENFILE")
_TEMPORARY: Final = _NO_DESCRIPTOR | _defined_errnos("EAGAIN", "EBUSY", "EINTR", "ENOBUFS", "ENOLCK", "ENOMEM", "ETXTBSY")
_DISK_ERRNOS: Final = _defined_errnos(
    "EIO", "ENOSPC", "EDQUOT", "EROFS", "ENODEV", "ENXIO", "ENOMEDIUM", "EMEDIUMTYPE", "EREMOTEIO", "EUCLEAN", "ESTALE", "ETIMEDOUT"
)
"""The errno values that indicate a disk failure. ESTALE and ETIMEDOUT occur when a network file system's server is unreachable."""
_POSSIBLE_DISK_ERRNOS: Final = _defined_errnos("ENOENT", "ENOTDIR", "EACCES", "EPERM")

# Windows error codes (winerror.h) are more precise than errno. For example, errno is EACCES both for a write-protected disk and for a file
# that is in use.
_WINDOWS_DISK_ERRORS: Final = frozenset(
    {15, 19, 21, 23, 25, 26, 27, 29, 30, 31, 39, 53, 55, 59, 64, 112, 433, 483, 1006, 1112, 1117, 1167, 1392, 1393}
)
_WINDOWS_TEMPORARY: Final = frozenset({4, 5, 32, 33, 145, 170, 303, 1224, 1450})
"""Windows error codes for transient failures: too many open files, access denied, sharing violation, lock violation, directory not empty,
busy, delete pending, file mapped by another process, and out of resources. "Access denied" and "directory not empty" are included because a
file that is pending deletion can cause them.
"""


def is_out_of_descriptors(error: OSError) -> bool:
    """Whether the process or the system has too many open files."""
    return error.errno in _NO_DESCRIPTOR or getattr(error, "winerror", None) == 4


def is_temporary(error: OSError) -> bool:
    """Whether the error is transient, so that retrying shortly may succeed."""
    windows_error = getattr(error, "winerror", None)
    if windows_error is not None:
        return windows_error in _WINDOWS_TEMPORARY
    # On Windows, errno is EACCES when another process has the file open.
    return error.errno in _TEMPORARY or (sys.platform == "win32" and error.errno == errno.EACCES)


def is_disk_failure(error: OSError, read_directory: Callable[[], object]) -> bool:
    """Whether the error makes the whole log directory unusable, rather than a single file.

    :param read_directory: a function that reads the log directory and raises OSError on failure. It is called only if the error code alone
        does not show whether the disk has failed.
    """
    if getattr(error, "winerror", None) in _WINDOWS_DISK_ERRORS or error.errno in _DISK_ERRNOS:
        return True
    if error.errno not in _POSSIBLE_DISK_ERRNOS:
        return False
    try:
        read_directory()
    except OSError as refusal:
        return not is_temporary(refusal)
    return False
