"""Runs blocking disk operations in threads, off the node's event loop."""

import asyncio
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from queue import SimpleQueue
from typing import Final

from kafkalab.engine.server.affinity import CoreAffinity

Work = Callable[[], None]
Done = Callable[[OSError | None], None]

THREADS_MAX: Final = 12
"""The maximum number of disk threads per node. Syncing files in parallel is much faster, because the file system batches
concurrent syncs.
"""
END_WAIT_S: Final = 10.0


class DiskWorker:
    """A per-node thread pool that runs disk tasks and invokes their callbacks on the event loop.

    Tasks start in order and may finish in any order. Threads are started on demand, up to ``THREADS_MAX``.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, name: str, affinity: CoreAffinity | None = None) -> None:
        self._loop = loop
        self._name = name
        self._affinity = affinity or CoreAffinity(loop)
        self._queue: SimpleQueue[tuple[Work, Done] | None] = SimpleQueue()
        self._threads: list[threading.Thread] = []
        # The number of tasks whose callback has not run yet. Only the event loop's thread changes it.
        self._under_way = 0
        self._is_closed = False

    def __call__(self, work: Work, done: Done) -> None:
        """Run ``work`` in a thread, then call ``done`` on the event loop. If ``work`` raises an OSError, the error is passed to
        ``done``.
        """
        if self._is_closed:
            return
        self._under_way += 1
        if self._under_way >= THREADS_MAX:
            # When thousands of logs are created or closed, the worker threads contend for the GIL after each system call. Pinning the
            # threads to one CPU core reduces that overhead.
            self._affinity.pin_to_shared_core()
        if len(self._threads) < min(self._under_way, THREADS_MAX):
            thread = threading.Thread(target=self._run, name=f"{self._name}-{len(self._threads) + 1}", daemon=True)
            self._threads.append(thread)
            thread.start()
        self._queue.put((work, done))

    def close(self, *, wait: bool) -> None:
        """Stop accepting tasks and running callbacks. With ``wait``, block until all accepted tasks have finished."""
        self._is_closed = True
        for _ in self._threads:
            self._queue.put(None)
        if wait:
            deadline = time.monotonic() + END_WAIT_S
            for thread in self._threads:
                thread.join(max(0.0, deadline - time.monotonic()))

    def _run(self) -> None:
        while (task := self._queue.get()) is not None:
            work, done = task
            self._affinity.apply()
            error: OSError | None = None
            try:
                work()
            except OSError as e:
                error = e
            with suppress(RuntimeError):  # The event loop is closed if the node has stopped.
                self._loop.call_soon_threadsafe(self._call_back, done, error)

    def _call_back(self, done: Done, error: OSError | None) -> None:
        self._under_way -= 1
        if not self._is_closed:
            done(error)
