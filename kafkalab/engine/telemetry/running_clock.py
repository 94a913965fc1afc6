"""The clock for durations. It never goes back, and it stops while KafkaLab does not run.

The system's monotonic clock stops during sleep on Linux and macOS, but not on Windows, and nowhere while a process is suspended. This
clock leaves out any long interval in which nobody read it. That works only while something reads it regularly, so see :func:`kept_running`.

Nodes in other processes share their host's clock. A node that is paused alone therefore loses no time, and its timeouts expire as in Kafka.
"""

import math
import mmap
import os
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final, NamedTuple

GAP_S: Final = 3.0
"""An interval without a reading is left out from this length on. It could end a session of 6 s, the shortest that Kafka allows."""
READ_INTERVAL_S: Final = 0.2
"""How often the clock is read. This much of a gap still counts, which covers the readings that were not noted."""
NOTE_INTERVAL_S: Final = 0.05
READING_S_MAX: Final = 0.001
READINGS_MAX: Final = 5

_LAST_READING: Final = 0
_LEFT_OUT: Final = 1
_STATE_BYTES: Final = 16


class SharedClock(NamedTuple):
    """Tells a child process where the clock's state is: in named memory on Windows, and elsewhere in a file that it inherits."""

    name: str = ""
    descriptors: tuple[int, ...] = ()


_state = memoryview(bytearray(_STATE_BYTES)).cast("d")
_gap_s = math.inf
_keepers = 0
_shared: SharedClock | None = None
_lock = threading.Lock()


def running_s() -> float:
    """Return the time in seconds. Only differences are meaningful."""
    # There is no lock between processes, so the order of these reads matters, and writes are kept rare.
    state = _state
    last_s = state[_LAST_READING]
    left_out_s = state[_LEFT_OUT]
    now_s = time.monotonic() - left_out_s
    if now_s - last_s < NOTE_INTERVAL_S:
        return now_s
    if state[_LAST_READING] != last_s or state[_LEFT_OUT] != left_out_s:
        return running_s()
    if now_s - last_s >= _gap_s:
        state[_LEFT_OUT] = left_out_s + now_s - last_s - READ_INTERVAL_S
        now_s = last_s + READ_INTERVAL_S
    state[_LAST_READING] = now_s
    return now_s


def running_ms() -> float:
    """Return the time in milliseconds. Only differences are meaningful."""
    return running_s() * 1000.0


def wall_offset_ms() -> float:
    """Return the wall clock's time minus this clock's. It rises when the computer sleeps, and changes when the wall clock is set."""
    # Repeat the measurement if the thread was preempted between the two clocks.
    for _ in range(READINGS_MAX):
        before_s = time.monotonic()
        offset_s = time.time() - running_s()
        if time.monotonic() - before_s <= READING_S_MAX:
            break
    return offset_s * 1000


@contextmanager
def kept_running(on_reading: Callable[[], None] = lambda: None) -> Iterator[None]:
    """Read the clock regularly during this block, so that a gap means that the process did not run.

    :param on_reading: called after each reading, in the reading thread.
    """
    ending = threading.Event()

    def read() -> None:
        while not ending.wait(READ_INTERVAL_S):
            running_s()
            on_reading()

    thread = threading.Thread(target=read, name="kafkalab-clock", daemon=True)
    _add_keepers(1)
    try:
        thread.start()
        yield
    finally:
        _add_keepers(-1)
        ending.set()
        if thread.is_alive():
            thread.join()


def share() -> SharedClock:
    """Move the clock's state to memory that child processes can :func:`join`."""
    global _shared, _state
    with _lock:
        if _shared is None:
            shared = _new_memory()
            state = _mapped(shared)
            state[:] = _state
            _state = state
            _shared = shared
        return _shared


def join(shared: SharedClock) -> None:
    """Use the parent process's clock from now on. The parent keeps it running."""
    global _state
    _state = _mapped(shared)
    _add_keepers(1)


def _add_keepers(count: int) -> None:
    global _keepers, _gap_s
    with _lock:
        if not _keepers:
            _state[_LAST_READING] = time.monotonic() - _state[_LEFT_OUT]
        _keepers += count
        _gap_s = GAP_S if _keepers > 0 else math.inf


def _new_memory() -> SharedClock:
    if sys.platform == "win32":
        return SharedClock(name=f"kafkalab-clock-{os.urandom(16).hex()}")
    else:
        with tempfile.TemporaryFile() as file:
            file.truncate(_STATE_BYTES)
            return SharedClock(descriptors=(os.dup(file.fileno()),))


def _mapped(shared: SharedClock) -> memoryview[float]:
    if sys.platform == "win32":
        memory = mmap.mmap(-1, _STATE_BYTES, tagname=shared.name)
    else:
        memory = mmap.mmap(shared.descriptors[0], _STATE_BYTES)
    return memoryview(memory).cast("d")


def _detach_after_fork() -> None:
    """A forked process has none of the threads that read the clock, and must not advance its parent's."""
    global _state, _gap_s, _keepers, _shared, _lock
    _state = memoryview(bytearray(_state)).cast("d")
    _gap_s = math.inf
    _keepers = 0
    _shared = None
    _lock = threading.Lock()


if sys.platform != "win32":
    os.register_at_fork(after_in_child=_detach_after_fork)
