"""Pins node threads to one CPU core (Linux only). A node's thread is pinned during startup, and whenever it is handling many small requests
or syncing many files.

Only one thread can run Python at a time. When threads run on different cores, each GIL handoff has to wake another core. Replicating one
record takes about 12 handoffs. Sharing a core halves the number of handoffs and reduces CPU time by about 20%.
"""

import asyncio
import os
import sys
import threading
from contextlib import suppress
from pathlib import Path
from time import monotonic
from typing import Final

LEASE_S: Final = 1.0
"""How long threads stay pinned to a CPU core. After this time, all threads are unpinned, so that the OS can move them if another process
needs the core.
"""
_CORE_FIELD: Final = 36
"""The index of the ``processor`` field in proc_pid_stat(5), counting from the field after the thread name."""


class _Lease:
    """A time-limited lease on one CPU core. All busy nodes in this process share that core.

    If several threads choose a core at the same moment, they may use different cores until the lease expires.
    """

    core = 0
    ends_at_s = 0.0


class CoreAffinity:
    """The CPU affinity of one node's thread. The pinning and unpinning methods must be called from that thread."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._timer: asyncio.TimerHandle | None = None

    def pin_to_shared_core(self) -> None:
        """Temporarily pin this thread to the CPU core that busy nodes share. If no core has been chosen yet, use the core that this thread
        is running on.
        """
        # Never pin the main thread. It belongs to the application that embeds KafkaLab, and other threads copy its affinity mask when they
        # are unpinned.
        if sys.platform == "linux" and self._timer is None and threading.current_thread() is not threading.main_thread():
            now_s = monotonic()
            # A sandbox may hide /proc or forbid setting the CPU affinity. The node still works without pinning, but is slower.
            with suppress(OSError):
                if now_s >= _Lease.ends_at_s:
                    _Lease.core, _Lease.ends_at_s = _current_core(), now_s + LEASE_S
                os.sched_setaffinity(0, {_Lease.core})
                self._timer = self._loop.call_later(_Lease.ends_at_s - now_s, self.leave)

    def leave(self) -> None:
        """Unpin the thread so that it can run on any core."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
            self.apply()

    def apply(self) -> None:
        """Update the CPU affinity of the calling thread (a node or worker thread).

        While the node is pinned, the thread runs on the shared CPU core. Otherwise, it uses the main thread's affinity mask.
        """
        if sys.platform == "linux":
            with suppress(OSError):
                os.sched_setaffinity(0, os.sched_getaffinity(os.getpid()) if self._timer is None else {_Lease.core})


def _current_core() -> int:
    return int(Path("/proc/thread-self/stat").read_bytes().rpartition(b")")[2].split()[_CORE_FIELD])
