"""A simulated machine, which has an adjustable clock and in-memory disks, and runs at most one process."""

from collections import deque
from collections.abc import Callable, Collection
from pathlib import Path
from random import Random
from typing import Final, cast

from kafkalab.engine.common.time import SampleDelay, Timer
from kafkalab.engine.raft.quorum_state_store import ElectionState, FileQuorumStateStore, QuorumStateStore
from kafkalab.engine.server.machine import Machine, MachineStorage
from kafkalab.simulator.world.loop import SimLoop
from kafkalab.simulator.world.scheduler import Handle
from kafkalab.simulator.world.storage import MemoryStorage

WALL_START_MS: Final = 1_767_225_600_000
"""The simulated wall clock starts at 2026-01-01 in every run."""
SYNC_MIN_MS: Final = 0.2
SYNC_SPREAD_MS: Final = 3.0
"""The maximum random delay that is added to a background fsync, on top of its minimum duration."""
SYNCS_AT_A_TIME: Final = 4


class SimClock:
    """The clock of a simulated process. A node gets a new clock each time it restarts."""

    def __init__(self, loop: SimLoop, offset_ms: int) -> None:
        self._loop = loop
        self._scheduler = loop.scheduler
        self.offset_ms = offset_ms
        self._samples: deque[Handle] = deque()

    def now_ms(self) -> float:
        return self._scheduler.now_ms

    def wall_ms(self) -> int:
        return WALL_START_MS + int(self._scheduler.now_ms) + self.offset_ms

    def call_later(self, delay_ms: float, callback: Callable[[], None]) -> Timer:
        scheduler = self._scheduler
        handle = scheduler.at(scheduler.now_ms + (delay_ms if delay_ms > 0.0 else 0.0), self._loop, callback)
        if type(delay_ms) is SampleDelay:
            while self._samples and self._samples[0].cancelled():
                self._samples.popleft()
            self._samples.append(handle)
        return handle

    def sample_now(self) -> None:
        """Immediately run the callbacks that are waiting to sample telemetry, ignoring their :class:`SampleDelay`. They only report values,
        so running them early does not affect the simulation.
        """
        due = list(self._samples)
        while due:
            for handle in due:
                if (callback := handle.callback) is not None:
                    handle.cancel()
                    callback()
            due = [handle for handle in self._samples if not handle.cancelled() and handle.when_ms <= self.now_ms()]


class SimDiskWorker:
    """Simulates a node's disk threads: slow operations complete after a short delay and may overlap."""

    def __init__(self, loop: SimLoop, rng: Random) -> None:
        self._loop = loop
        self._rng = rng
        self._is_closed = False
        self._free_ms = [0.0] * SYNCS_AT_A_TIME
        self._waiting: dict[int, Callable[[], None]] = {}
        self._next = 0

    def __call__(self, work: Callable[[], None], done: Callable[[OSError | None], None]) -> None:
        """Submit an operation. Operations start in submission order but may complete in any order."""
        scheduler = self._loop.scheduler
        thread = self._free_ms.index(min(self._free_ms))
        end_ms = max(self._free_ms[thread], scheduler.now_ms) + SYNC_MIN_MS + self._rng.random() * SYNC_SPREAD_MS
        self._free_ms[thread] = end_ms
        self._next += 1
        number = self._next
        self._waiting[number] = work

        def due() -> None:
            if self._waiting.pop(number, None) is None:
                return
            error: OSError | None = None
            try:
                work()
            except OSError as e:
                error = e
            if not self._is_closed:
                done(error)

        scheduler.at(end_ms, self._loop, due)

    def close(self, *, wait: bool) -> None:
        """Stop invoking completion callbacks. If ``wait`` is true, finish the pending work first."""
        self._is_closed = True
        waiting, self._waiting = self._waiting, {}
        if wait:
            for work in waiting.values():
                work()


class WatchedQuorumStateStore(FileQuorumStateStore):
    """A file-based quorum state store that invokes a callback on each write."""

    def __init__(self, storage: MemoryStorage, directory: Path, voters: Collection[int], on_write: Callable[[ElectionState], None]) -> None:
        super().__init__(storage, directory, voters)
        self._on_write = on_write

    def write(self, state: ElectionState) -> None:
        super().write(state)
        self._on_write(state)


class SimLock:
    """A lock that can always be acquired, because each simulated machine runs only one process."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory

    def release(self) -> None:
        """Do nothing, because no real lock is held."""


def sim_machine(
    loop: SimLoop, rng: Random, storage: MemoryStorage, offset_ms: int, life: int, on_vote: Callable[[ElectionState], None]
) -> Machine:
    """Create the :class:`Machine` that gives a node access to its simulated clock and disks. Called each time the node starts."""
    worker = SimDiskWorker(loop, rng)
    storage.background = worker

    def quorum_state_store(directory: Path, voters: Collection[int]) -> QuorumStateStore:
        return WatchedQuorumStateStore(storage, directory, voters, on_vote)

    return Machine(
        clock=SimClock(loop, offset_ms),
        rng=rng,
        storage=cast(MachineStorage, storage),
        disk_worker=worker,
        lock=SimLock,
        quorum_state_store=quorum_state_store,
        pid=life,
    )
