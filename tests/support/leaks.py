"""A pytest plugin that fails a test if it leaves a client, thread or process running.

Without it, the failure appears in a later test: a leaked client reconnects to a port that another cluster has taken by then, and an open
socket raises a ResourceWarning wherever the garbage collector happens to run. What a wider fixture opens is not counted, and neither is
a socket that another package forgets.
"""

import gc
import os
import socket
import subprocess
import threading
import time
import weakref
from collections.abc import Generator, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

import pytest

from tests.support.other_packages import is_opened_by_other_package
from tests.support.waiting import LOOK_S

END_WAIT_S: Final = 20.0
_THREADS: Final = Path("/proc/self/task")
_LIBRDKAFKA_THREAD: Final = "rdk:main"
_POOLS: Final = ("asyncio_", "ThreadPoolExecutor", "Dummy-", "pytest_timeout", "AnyIO worker")
"""Libraries keep these threads for reuse."""
_HAS_PASSED: Final = pytest.StashKey[bool]()
_sockets: weakref.WeakSet[socket.socket] = weakref.WeakSet()
_processes: list[subprocess.Popen[Any]] = []


def _noting_socket(connect: Any) -> Any:
    def noted(self: socket.socket, address: Any) -> Any:
        # A shared cluster or window connects from its own threads, and closes those connections when it stops.
        if not threading.current_thread().name.startswith("kafkalab") and not is_opened_by_other_package(self):
            _sockets.add(self)
        return connect(self, address)

    return noted


def _noting_process(start: Any) -> Any:
    def noted(self: subprocess.Popen[Any], *args: Any, **named: Any) -> None:
        start(self, *args, **named)
        _processes.append(self)

    return noted


def pytest_configure(config: pytest.Config) -> None:
    patches = pytest.MonkeyPatch()
    config.add_cleanup(patches.undo)
    patches.setattr(socket.socket, "connect", _noting_socket(socket.socket.connect))
    patches.setattr(socket.socket, "connect_ex", _noting_socket(socket.socket.connect_ex))
    patches.setattr(subprocess.Popen, "__init__", _noting_process(subprocess.Popen.__init__))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, object, object]:
    result = yield
    item.stash[_HAS_PASSED] = True
    return result


def has_passed(item: pytest.Item) -> bool:
    """Whether the test's body ran to its end. Otherwise its traceback keeps its clients alive, and it has failed already."""
    return item.stash.get(_HAS_PASSED, False)


class Leaks:
    """What has been started or opened since this object was created."""

    def __init__(self) -> None:
        self.accept_all()

    def accept_all(self) -> None:
        """Do not count anything that is running now."""
        self._threads = set(threading.enumerate())
        self._native_threads = _native_threads()
        self._sockets = set(_sockets)
        self._processes = set(_processes)

    def remaining(self) -> list[str]:
        """Describe what has not ended yet."""
        threads = [thread for thread in threading.enumerate() if thread not in self._threads and not self._is_pooled(thread)]
        natives = [_native_name(thread) for thread in _native_threads() - self._native_threads]
        _processes[:] = [process for process in _processes if process.poll() is None]
        return [
            *(f"thread {thread.name}" for thread in threads),
            *("a librdkafka client" for name in natives if name == _LIBRDKAFKA_THREAD),
            *(f"connection {opened!r}" for opened in set(_sockets) - self._sockets if opened.fileno() >= 0),
            *(f"process {process.args}" for process in _processes if process not in self._processes),
        ]

    def wait_for_end(self, timeout_s: float) -> list[str]:
        """Give everything time to end, and describe what did not."""
        deadline = time.monotonic() + timeout_s
        collected = False
        while (remaining := self.remaining()) and time.monotonic() < deadline:
            # A librdkafka admin client has no close method, and ends when it is collected.
            if "a librdkafka client" in remaining and not collected:
                gc.collect()
                collected = True
            time.sleep(LOOK_S)
        return remaining

    def _is_pooled(self, thread: threading.Thread) -> bool:
        # Nodes shared between tests start disk threads on demand.
        has_nodes = any(known.is_alive() and known.name.startswith("kafkalab-node") for known in self._threads)
        return thread.name.startswith(_POOLS) or (has_nodes and thread.name.startswith("kafkalab-disk"))


def _native_threads() -> set[str]:
    """List the threads that Python does not know about, too. Only Linux provides this cheaply."""
    try:
        return set(os.listdir(_THREADS))
    except OSError:
        return set()


def _native_name(thread: str) -> str:
    with suppress(OSError):
        return (_THREADS / thread / "comm").read_text(errors="replace", encoding="utf-8").strip()
    return ""


_LEAKS: Final = pytest.StashKey[Leaks]()


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(request: pytest.FixtureRequest) -> Generator[None, object, object]:
    # A test can start a wider fixture itself, with getfixturevalue.
    result = yield
    if request.scope != "function" and _LEAKS in request.config.stash:
        request.config.stash[_LEAKS].accept_all()
    return result


@pytest.fixture(autouse=True)
def _no_leaks(request: pytest.FixtureRequest) -> Iterator[None]:
    leaks = request.config.stash[_LEAKS] = Leaks()
    yield
    if has_passed(request.node):
        remaining = leaks.wait_for_end(END_WAIT_S)
        assert not remaining, f"outlived the test: {', '.join(remaining)}"
