"""Simulates a kill of KafkaLab before each step of an operation.

A step is a request that can change a cluster, or a change to a file in the test's directory. The steps are found while the operation runs,
and told apart by their call stacks, so a new step needs no new test and a retry cannot hide one. After the kill, every step in every
thread fails too, so that no ``finally`` block can clean up::

    for kill in kills(tmp_path):
        with kill, Lab(data_dir=kill.folder) as lab:
            lab.create_topic("orders")
            kill.arm()
            lab.delete_all_records()
        with Lab(data_dir=kill.folder) as lab:
            ...  # Check what the kill has left.

The nodes' own work does not count, and they shut down gracefully. The simulator tests their recovery from a crash.
"""

import itertools
import os
import shutil
import sys
import threading
import traceback
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Final, NamedTuple

import pytest

from kafkalab.client.connection import ClientConnection
from kafkalab.engine.protocol.apis import ApiKey

_READS: Final = ("DESCRIBE", "LIST_", "FETCH", "METADATA", "FIND_COORDINATOR", "API_VERSIONS")
"""Parts of the names of the APIs that change nothing."""
_REPEATS_MAX: Final = 2
"""How many repetitions of a request or a deletion get a kill. A request may be retried many times, and a node has dozens of files."""


class _Place(NamedTuple):
    module: str
    line: int


_Stack = tuple[_Place, ...]


class _Step(NamedTuple):
    stack: _Stack
    repetition: int


class Killed(BaseException):
    """Ends a thread of the killed program."""


class Kill:
    """One life of the program, which ends before the first step that no earlier life was killed at."""

    def __init__(self, folder: Path, tried: set[_Step]) -> None:
        self.folder = folder
        """A new directory for this life's data."""
        self.has_happened = False
        self._tried = tried
        self._repetitions: Counter[_Stack] = Counter()
        self._lock = threading.Lock()
        self._patches = pytest.MonkeyPatch()

    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        self._patches.undo()
        return isinstance(error, Killed)

    def arm(self) -> None:
        """Start counting steps."""
        call = ClientConnection.call
        report = threading.excepthook

        def guarded_call(connection: ClientConnection, api_key: ApiKey, *args: Any, **named: Any) -> Any:
            if not any(word in api_key.name for word in _READS):
                self._step(api_key.name, _stack(), is_limited=True)
            return call(connection, api_key, *args, **named)

        self._patches.setattr(ClientConnection, "call", guarded_call)
        self._patches.setattr(threading, "excepthook", lambda failure: failure.exc_type is Killed or report(failure))
        for module, name in ((os, "replace"), (os, "rename"), (os, "unlink"), (os, "rmdir"), (shutil, "rmtree")):
            self._patches.setattr(module, name, self._guarded(getattr(module, name)))

    def _guarded(self, change: Callable[..., Any]) -> Callable[..., Any]:
        def guarded(path: Any, *args: Any, **named: Any) -> Any:
            stack = _stack()
            is_of_host = bool(stack) and not stack[0].module.startswith("kafkalab.engine.")
            if is_of_host and Path(path).is_relative_to(self.folder) and os.path.lexists(path):
                self._step(f"{change.__name__} {Path(path).name}", stack, is_limited=change.__name__ != "replace")
            return change(path, *args, **named)

        return guarded

    def _step(self, name: str, stack: _Stack, *, is_limited: bool) -> None:
        with self._lock:
            self._repetitions[stack] += 1
            step = _Step(stack, self._repetitions[stack])
            is_skipped = step in self._tried or (is_limited and step.repetition > _REPEATS_MAX)
            if not self.has_happened and not is_skipped:
                self._tried.add(step)
                self.has_happened = True
                sys.stdout.write(f"Life {self.folder.name} was killed before: {name}\n")
            if self.has_happened:
                raise Killed(name)


def kills(directory: Path) -> Iterator[Kill]:
    """Yield a kill before the first step, one before the second, and so on. In the last life, the operation ends without a kill."""
    tried: set[_Step] = set()
    for number in itertools.count(1):
        kill = Kill(directory / str(number), tried)
        yield kill
        if not kill.has_happened:
            assert tried, "the operation took no step"
            return


def _stack() -> _Stack:
    """Return the KafkaLab code on the current thread's stack, starting with the innermost."""
    places = (_Place(frame.f_globals.get("__name__", ""), line) for frame, line in traceback.walk_stack(None))
    return tuple(place for place in places if place.module.startswith("kafkalab."))
