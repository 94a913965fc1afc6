"""Keeps the threads of nodes that start, exchange many small requests or sync many files on one processor core. Linux only.

Only one of them can run Python at a time. Across cores, each hand-over of the global lock wakes another core, and a replicated
record takes a dozen hand-overs; on one core it takes half as many, and a fifth less processor time.
"""

from __future__ import annotations

import asyncio
import os
import sys
import threading
from contextlib import suppress
from pathlib import Path
from time import monotonic
from typing import Final

LEASE_S: Final = 1.0
"""After this time all threads are free again, so that the system can move them away from a core that another program needs."""
_CORE_FIELD: Final = 36
"""``processor`` in proc_pid_stat(5), counted from the field after the thread's name."""


class _Lease:
    """The core of this process's busy nodes. Where two threads choose at once, they may be apart until the lease ends."""

    core = 0
    ends_at_s = 0.0


class CoreAffinity:
    """The affinity of one node's thread, which alone may join and leave."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._timer: asyncio.TimerHandle | None = None

    def join_others(self) -> None:
        """Run on the shared core until its lease ends. The first thread chooses the core on which it is running."""
        # The main thread belongs to the caller's program, and its cores are those to which the others return.
        if sys.platform == "linux" and self._timer is None and threading.current_thread() is not threading.main_thread():
            now_s = monotonic()
            # A sandbox may hide /proc or forbid the call. The node is only slower then.
            with suppress(OSError):
                if now_s >= _Lease.ends_at_s:
                    _Lease.core, _Lease.ends_at_s = _current_core(), now_s + LEASE_S
                os.sched_setaffinity(0, {_Lease.core})
                self._timer = self._loop.call_later(_Lease.ends_at_s - now_s, self.leave)

    def leave(self) -> None:
        """Run on any core again."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
            self.apply()

    def apply(self) -> None:
        """Put the calling thread, the node's or a helper of it, on the shared core or on all cores of the main thread."""
        if sys.platform == "linux":
            with suppress(OSError):
                os.sched_setaffinity(0, os.sched_getaffinity(os.getpid()) if self._timer is None else {_Lease.core})


def _current_core() -> int:
    return int(Path("/proc/thread-self/stat").read_bytes().rpartition(b")")[2].split()[_CORE_FIELD])
