"""Nodes that exchange many small requests lend their event loops to one thread.

Threads hand Python's global lock to each other at every system call. A replicated record takes a dozen such switches, which
cost a fifth of its time or more. One thread that runs the loops in turn needs none. Each node keeps its own loop, sockets and
timers, and only one thread at a time runs a loop.

A node's own thread waits meanwhile, and takes the loop back

* when the traffic ends, or consists of large batches, whose copying other cores can do at the same time;
* for a command from outside, such as a pause, which may block;
* when a turn takes long, its own or another node's, so that a slow node does not hold up the others.
"""

from __future__ import annotations

import asyncio
import logging
import math
import select
import sys
import threading
from collections import deque
from collections.abc import Callable
from time import monotonic
from typing import Any, Final

from kafkalab.engine.server.libuv import Embedding, embedding_of

log = logging.getLogger(__name__)

THREAD_NAME: Final = "kafkalab-shared"
BUSY_S: Final = 0.25
"""A node is busy while its reports of traffic are at most this far apart."""
REPORT_BYTES_MAX: Final = 2 * 1024 * 1024
"""A node that appends more between two reports has large batches."""
READY_MAX: Final = 32
LOOK_S: Final = 0.04
"""How often a waiting thread looks whether sharing should end."""
LONG_TURN_S: Final = 0.025
STAY_HOME_S: Final = 0.5
"""How long a node keeps its loop after a long turn."""
SERVING_S: Final = 1.0
"""A node that was busy still counts as serving for this long: it reports no traffic while it takes over leaderships."""


class LendableLoop:
    """Runs a node's loop: in the node's own thread, or in the shared one."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._shared = _shared
        self._embedding = embedding_of(loop)
        self._commands: deque[Callable[[], None]] = deque()
        self._turn_lock = threading.Lock()
        self._recalled = threading.Event()
        self._is_away = False
        """The loop is lent, or is stopping in order to be."""
        self._lent: Embedding | None = None
        """Set while the shared thread may run turns."""
        self._is_stopped = False
        self._reported_at = self._busy_at = self._home_until = self.busy_until = -math.inf
        self._reported_bytes = 0
        self.due_at = math.inf
        """When the lent loop needs its next turn at the latest."""

    def run(self) -> None:
        """Run the loop until :meth:`stop` is called. The caller is the node's own thread."""
        self._shared.candidates.add(self)
        try:
            while not self._is_stopped:
                self._loop.run_forever()
                if self._embedding is not None and self._is_away:
                    self._lend(self._embedding)
        finally:
            self._is_stopped = True
            self._shared.candidates.discard(self)

    def post(self, command: Callable[[], None]) -> None:
        """From any thread: run a command as a callback of the loop, in the node's own thread.

        :raises RuntimeError: when the loop is closed.
        """
        self._commands.append(command)
        self._loop.call_soon_threadsafe(self._run_command)

    # --- in callbacks of the loop ----------------------------------------------------------------

    def stop(self) -> None:
        """Let :meth:`run` return after this turn."""
        self._is_stopped = True
        if self._is_away:
            self._recalled.set()
        else:
            self._loop.stop()

    def report_traffic(self, appended_bytes: int) -> None:
        """The node has waited for some dozens of requests since its last report, and has appended this much since its start."""
        now = monotonic()
        is_busy = now - self._reported_at <= BUSY_S and appended_bytes - self._reported_bytes <= REPORT_BYTES_MAX
        self._reported_at, self._reported_bytes = now, appended_bytes
        if is_busy:
            self._busy_at = now
        if not is_busy or self._embedding is None or now < self._home_until:
            return
        self.busy_until = now + BUSY_S
        if not self._is_away and not self._is_stopped and self._shared.is_of_use():
            self._is_away = True
            self._recalled.clear()
            self._loop.stop()

    def are_others_serving(self) -> bool:
        """Whether another node of this process is busy with requests."""
        since = monotonic() - SERVING_S
        return any(other is not self and other._busy_at >= since for other in tuple(self._shared.candidates))

    def _run_command(self) -> None:
        if self._is_away:
            self._recalled.set()
        elif self._commands:
            self._commands.popleft()()

    # --- while the loop is lent ------------------------------------------------------------------

    def _lend(self, embedding: Embedding) -> None:
        self._lent = embedding
        try:
            self._shared.add(embedding.descriptor, self)
        except (OSError, RuntimeError) as error:
            log.debug("no descriptor or thread is left for sharing: %s", error)
        else:
            # Asks for the first turn, and restarts the callbacks that the stop has left waiting.
            self._loop.call_soon_threadsafe(lambda: None)
            while not self._recalled.wait(LOOK_S) and monotonic() < self.busy_until and self._shared.is_of_use():
                pass
            self._shared.remove(embedding.descriptor)
        self._recalled.set()
        with self._turn_lock:
            self._lent = None
        self._is_away = False
        for _ in range(len(self._commands)):
            self._loop.call_soon(self._run_command)

    def run_turn(self, began_at: float) -> float:
        """In the shared thread: run what is due, unless the loop was recalled. Returns the time afterwards."""
        with self._turn_lock:
            if self._lent is None or self._recalled.is_set():
                self.due_at = math.inf
                return began_at
            asyncio._set_running_loop(self._loop)
            self._lent.run_turn()
            timeout_ms = self._lent.timeout_ms()
            now = monotonic()
            self.due_at = now + timeout_ms / 1000 if timeout_ms >= 0 else math.inf
            if now - began_at > LONG_TURN_S:
                self._home_until = now + STAY_HOME_S
                self._recalled.set()
            return now


class _SharedThread:
    """The thread exists while it has loops."""

    def __init__(self) -> None:
        self.candidates: set[LendableLoop] = set()
        self._lock = threading.Lock()
        self._loops: dict[int, LendableLoop] = {}
        """By descriptor. Replaced at each change, so that the thread reads it without the lock."""
        self._poller: Any = None
        self._turn_began_at = math.inf

    def is_of_use(self) -> bool:
        """Whether several nodes are busy, and none of them is holding the thread up."""
        now = monotonic()
        return now - self._turn_began_at <= LONG_TURN_S and sum(now < one.busy_until for one in tuple(self.candidates)) > 1

    def add(self, descriptor: int, loop: LendableLoop) -> None:
        with self._lock:
            if sys.platform == "linux" and self._poller is None:
                poller = select.epoll()
                threading.Thread(target=self._run, args=(poller,), name=THREAD_NAME, daemon=True).start()
                self._poller = poller
            self._poller.register(descriptor)
            self._loops = {**self._loops, descriptor: loop}

    def remove(self, descriptor: int) -> None:
        with self._lock:
            self._poller.unregister(descriptor)
            self._loops = {other: loop for other, loop in self._loops.items() if other != descriptor}

    def _run(self, poller: Any) -> None:
        wait_s = 0.0
        while self._loops or not self._end():
            ready = dict(poller.poll(wait_s, READY_MAX))
            now = monotonic()
            due_at = now + LOOK_S
            for descriptor, loop in self._loops.items():
                if descriptor in ready or loop.due_at <= now:
                    self._turn_began_at = now
                    now = loop.run_turn(now)
                if loop.due_at < due_at:
                    due_at = loop.due_at
            self._turn_began_at = math.inf
            wait_s = due_at - now if due_at > now else 0.0
        poller.close()

    def _end(self) -> bool:
        """Give the thread up, unless a loop was added meanwhile."""
        with self._lock:
            if not self._loops:
                self._poller = None
            return self._poller is None


_shared: Final = _SharedThread()
