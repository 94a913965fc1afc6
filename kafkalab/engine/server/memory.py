"""Returns memory to the OS after allocation bursts.

glibc keeps an arena for each thread. After a large block is freed, glibc retains up to 64 MiB of free memory at the end of each arena. It
does not release that memory even on request.

A restarted node allocates large blocks while it catches up on replication. Without this module, each restart would leave several megabytes
allocated but unused.
"""

from __future__ import annotations

import ctypes
import sys
from functools import cache
from typing import Final

KEPT_BYTES_MAX: Final = 4 * 1024 * 1024
"""The maximum amount of free memory that a malloc arena retains. This is also the mmap threshold: larger blocks are allocated with mmap.

With a lower limit, allocating a typical record batch would require a system call.
"""

# The mallopt parameter numbers from malloc.h.
_M_TRIM_THRESHOLD: Final = -1
_M_MMAP_THRESHOLD: Final = -3


@cache
def limit_retained_memory() -> bool:
    """Set the process-wide malloc thresholds. Return False if the C library is not glibc."""
    mallopt = getattr(ctypes.CDLL(None), "mallopt", None) if sys.platform == "linux" else None
    if mallopt is None:
        return False
    # Setting the malloc thresholds explicitly stops glibc from adjusting them dynamically.
    return bool(mallopt(_M_MMAP_THRESHOLD, KEPT_BYTES_MAX) and mallopt(_M_TRIM_THRESHOLD, KEPT_BYTES_MAX))
