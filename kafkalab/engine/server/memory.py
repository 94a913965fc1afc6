"""Returns memory to the OS after allocation bursts.

glibc keeps an arena for each thread. After a large block is freed, glibc retains up to 64 MiB of free memory at the end of each arena. It
does not release that memory even on request.

A restarted node allocates large blocks while it catches up on replication. Without this module, each restart would leave several megabytes
allocated but unused.
"""

import ctypes
import sys
from functools import cache
from typing import Final

KEPT_BYTES_MAX: Final = 4 * 1024 * 1024
"""The maximum amount of free memory that a malloc arena retains. This is also the mmap threshold: larger blocks are allocated with mmap.

With a lower limit, allocating a typical record batch would require a system call.
"""
ARENAS_MAX: Final = 2
"""Python threads take turns anyway, so they gain nothing from glibc's default of eight arenas per core."""

# The mallopt parameter numbers from malloc.h.
_M_TRIM_THRESHOLD: Final = -1
_M_MMAP_THRESHOLD: Final = -3
_M_ARENA_MAX: Final = -8


@cache
def limit_retained_memory() -> bool:
    """Set the process-wide malloc thresholds. Return False if the C library is not glibc."""
    # Setting the malloc thresholds explicitly stops glibc from adjusting them dynamically.
    return _set_option(_M_MMAP_THRESHOLD, KEPT_BYTES_MAX) and _set_option(_M_TRIM_THRESHOLD, KEPT_BYTES_MAX)


def share_arenas() -> None:
    """Let all new threads share a few arenas, so that one thread can reuse what another has freed. Only for KafkaLab's own processes."""
    _set_option(_M_ARENA_MAX, ARENAS_MAX)


def _set_option(option: int, value: int) -> bool:
    mallopt = getattr(ctypes.CDLL(None), "mallopt", None) if sys.platform == "linux" else None
    return mallopt is not None and bool(mallopt(option, value))
