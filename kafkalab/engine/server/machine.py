"""The machine resources that a node uses: a clock, random numbers, disks and directory locks.

They are passed as one object, so that the same code runs on a real or simulated machine.
"""

import asyncio
import ctypes
import os
import sys
import threading
import time
from collections.abc import Callable, Collection, Iterable
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from random import Random, SystemRandom
from typing import Final, Protocol

from kafkalab.engine.common.time import Clock
from kafkalab.engine.common.topic_names import ANY_FILE_NAME, LENGTH_MAX, FileNames
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.engine.log.disk.faulty_storage import FaultyStorage
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE
from kafkalab.engine.raft.quorum_state_store import FileQuorumStateStore, QuorumStateStore
from kafkalab.engine.server.affinity import CoreAffinity
from kafkalab.engine.server.applications.finder import PROCESS_FINDER, ProcessFinder
from kafkalab.engine.server.descriptors import descriptors_of_process
from kafkalab.engine.server.disk_worker import DiskWorker
from kafkalab.engine.server.loop_clock import LoopClock
from kafkalab.engine.server.memory import limit_retained_memory
from kafkalab.engine.server.neighbours import Neighbour
from kafkalab.engine.server.node_spec import NodeSpec

PATH_LENGTH_MAX: Final = 259
"""Windows' ``MAX_PATH``, excluding the terminating NUL."""
LONGEST_RELATIVE_PATH: Final = f"\\-99999.{'0' * 32}-delete\\{'0' * 20}.timeindex.deleted"
"""The longest possible path of a file within a log directory, excluding the topic name."""

_OPENING_LOGS: Final = threading.Lock()
"""Ensures that only one broker opens its logs at a time.

Opening a log takes many short system calls. If several brokers opened logs at the same time, they would pass the GIL back and forth at each
call, which would slow down startup.
"""


class MachineClock(Clock, Protocol):
    """A clock whose wall time can be set."""

    offset_ms: int
    """How far the wall clock is ahead of the real time."""

    def sample_now(self) -> None:
        """Immediately run the pending telemetry sampling callbacks. See :class:`~kafkalab.engine.common.time.SampleDelay`."""


class MachineStorage(Storage, Protocol):
    """Storage that supports injected disk faults and simulated power loss."""

    def set_faults(self, faults: Iterable[DiskFault]) -> None:
        """Replace the set of injected disk faults."""

    def lose_unsynced(self, torn_tail_bytes: int = 0) -> None:
        """Discard unsynced data, keeping at most ``torn_tail_bytes`` unsynced bytes in each file. The node must already be stopped."""


class Worker(Protocol):
    """Runs slow storage operations in the background."""

    def close(self, *, wait: bool) -> None:
        """Stop running callbacks. With ``wait``, block until the accepted operations have finished."""


class Lock(Protocol):
    """A lock on a directory."""

    def release(self) -> None:
        """Release the lock if it is still held."""


@dataclass(frozen=True, slots=True)
class Machine:
    """The clock, storage and other resources of a real or simulated machine."""

    clock: MachineClock
    rng: Random
    storage: MachineStorage
    disk_worker: Worker
    lock: Callable[[Path], Lock]
    """Locks a directory; raises :class:`~kafkalab.engine.log.disk.dir_lock.DirLocked` when another process has the lock."""
    quorum_state_store: Callable[[Path, Collection[int]], QuorumStateStore]
    """Creates the quorum state store, given the metadata log directory and the voter ids."""
    pid: int
    file_names: Callable[[Path], FileNames] = lambda directory: ANY_FILE_NAME
    """Returns the file name restrictions for a log directory's file system."""
    has_room_for_connection: Callable[[], bool] | None = None
    """Returns whether a file descriptor is available for another connection. None on platforms where sockets and files do not share a
    limit.
    """
    turn_to_open_logs: Callable[[], AbstractContextManager[object]] = nullcontext
    """Returns a lock (a context manager) that lets only one broker open its logs at a time. The lock is used for logs that were closed
    cleanly.
    """
    are_others_serving: Callable[[], bool] = lambda: False
    """Returns whether other nodes in this interpreter are busy with requests."""
    process_finder: ProcessFinder | None = None
    """Finds the OS process behind a local client connection. None on a simulated machine, or if process lookup is disabled."""


def file_names_of(directory: Path) -> FileNames:
    """Return the file name restrictions for a log directory's file system. The directory must already be formatted, that is, it must
    contain ``meta.properties``.
    """
    own, other = directory / META_PROPERTIES_FILE, directory / META_PROPERTIES_FILE.upper()
    return FileNames(
        reserves_devices=sys.platform == "win32",
        ignores_case=other.exists() and other.samefile(own),
        topic_length_max=LENGTH_MAX if _has_long_paths() else max_topic_name_length(directory),
    )


def max_topic_name_length(directory: Path) -> int:
    """Return the maximum topic name length for this log directory, on a system that limits path length."""
    return max(0, min(LENGTH_MAX, PATH_LENGTH_MAX - len(str(directory.absolute())) - len(LONGEST_RELATIVE_PATH)))


def _has_long_paths() -> bool:
    """Whether paths may exceed 260 characters. On Windows this is a system setting that is off by default."""
    if sys.platform == "win32":
        # Wine does not provide this function, and does not limit the path length.
        enabled = getattr(ctypes.windll.ntdll, "RtlAreLongPathsEnabled", None)
        return enabled is None or bool(enabled() & 0xFF)
    return True


def this_machine(spec: NodeSpec, loop: asyncio.AbstractEventLoop) -> Machine:
    """Create a :class:`Machine` that uses the host's real clock and disks."""
    affinity = CoreAffinity(loop)
    # Nodes that start at the same time contend heavily for the GIL. To reduce the cost, pin this thread to the same CPU core as the other
    # busy nodes.
    affinity.pin_to_shared_core()
    disk_worker = DiskWorker(loop, f"kafkalab-disk-{spec.node_id}", affinity)
    limit_retained_memory()
    descriptors = descriptors_of_process()
    storage = FaultyStorage(
        faults=spec.disk_faults,
        open_files=descriptors.open_files,
        background=disk_worker,
        wait=time.sleep,
        flushes_drive=not spec.is_temporary,
    )
    neighbour = Neighbour(spec.data_dir, affinity, lambda: storage.appended_bytes)
    return Machine(
        clock=LoopClock(loop, spec.clock_offset_ms, neighbour.report_traffic),
        rng=SystemRandom(),
        storage=storage,
        disk_worker=disk_worker,
        lock=DirLock,
        quorum_state_store=partial(FileQuorumStateStore, storage),
        pid=os.getpid(),
        file_names=file_names_of,
        # On Windows, the open file limit does not apply to sockets.
        has_room_for_connection=None if sys.platform == "win32" else descriptors.has_room_for_connection,
        turn_to_open_logs=lambda: _OPENING_LOGS,
        are_others_serving=neighbour.are_others_serving,
        process_finder=PROCESS_FINDER if spec.identify_processes else None,
    )
