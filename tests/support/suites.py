"""A pytest plugin that defines the test suites, and keeps ``make test`` independent of the machine and of chance.

A test without a suite marker belongs to ``make test``. It runs in one thread and never waits, so that its result cannot depend on the
machine's speed or on optional software. On Linux, it fails if it starts a thread or process, uses the network, or waits in real time.
"""

import asyncio
import re
import socket
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Generator
from functools import cache
from pathlib import Path
from typing import Any, Final, NamedTuple

import pytest
from hypothesis import is_hypothesis_test

SUITES: Final = {
    "end_to_end": "one of the few tests in make test that may use real clusters, clients and processes",
    "integration": "uses threads, processes, the network, real time or chance, or is slow; only in make integration",
    "real_timeouts": "an integration test in which a short timeout must expire in real time; these have their own workers",
    "thorough": "more seeds and the slowest variants; only in make thorough",
    "oracle": "with Apache Kafka's own brokers, tools and clients, from Maven; only in make oracle",
}
SUITE_OF_DIRECTORY: Final = {
    "conformance/": "integration",
    "conformance/interop/": "oracle",
    "conformance/oracle/": "oracle",
    "end_to_end/": "end_to_end",
    "property/": "integration",
}
SAMPLE_STEP: Final = 10
"""``make test`` runs one in this many cases of an ``exhaustive`` test, starting with the first."""
THOROUGH_TIMEOUT_S_MIN: Final = 1_200
"""A timeout only ends a test that hangs. Some thorough tests compute for minutes, and six workers may share two cores."""
_TESTS: Final = Path(__file__).parents[1]
_WITHOUT_INTEGRATION: Final = re.compile(r"(not \w+ and )*not integration")
_ONLY_INTEGRATION: Final = re.compile(r"(not \w+ and )*integration( and not \w+)*")
_INTEGRATION_WORDS: Final = re.compile(rb"integration|real_timeouts|exhaustive|hypothesis")
_INTEGRATION_MODULE: Final = re.compile(rb"^pytestmark = \[?pytest\.mark\.integration\b", re.MULTILINE)
_ATTEMPTS: Final = pytest.StashKey[list[str]]()
"""The descriptions of the running test's operations. Present only during the setup and call of a test without a suite marker."""


class _Operation(NamedTuple):
    owner: object
    name: str
    description: str
    is_harmless: Callable[..., bool] = lambda *args, **named: False


def _does_not_wait(delay: float, *args: Any, **named: Any) -> bool:
    return delay <= 0


def _operations(config: pytest.Config) -> list[_Operation]:
    operations = [
        _Operation(threading.Thread, "start", "starts a thread"),
        _Operation(subprocess.Popen, "__init__", "starts a process"),
        _Operation(socket, "getaddrinfo", "looks up a host"),
        _Operation(socket.socket, "bind", "binds a port"),
        _Operation(socket.socket, "connect", "opens a connection"),
        _Operation(socket.socket, "connect_ex", "opens a connection"),
        _Operation(time, "sleep", "sleeps", _does_not_wait),
        _Operation(asyncio, "sleep", "sleeps", _does_not_wait),
    ]
    if config.pluginmanager.has_plugin("pytest-qt"):
        from PySide6.QtCore import QEventLoop
        from PySide6.QtTest import QTest

        operations.append(_Operation(QEventLoop, "exec", "waits in Qt's event loop"))
        operations.append(_Operation(QTest, "qWait", "waits in Qt's event loop", _does_not_wait))
    return operations


def _guarded(config: pytest.Config, operation: _Operation) -> Callable[..., Any]:
    original = getattr(operation.owner, operation.name)

    def guarded(*args: Any, **named: Any) -> Any:
        attempts = config.stash.get(_ATTEMPTS, None)
        # Other threads belong to a cluster that integration tests share.
        if attempts is not None and threading.current_thread() is threading.main_thread() and not operation.is_harmless(*args, **named):
            attempts.append(operation.description)
        return original(*args, **named)

    return guarded


def pytest_configure(config: pytest.Config) -> None:
    for suite, description in SUITES.items():
        config.addinivalue_line("markers", f"{suite}: {description}")
    config.addinivalue_line("markers", f"exhaustive: make test runs one case in {SAMPLE_STEP}, and make integration runs the others")


def pytest_sessionstart(session: pytest.Session) -> None:
    # Elsewhere, the standard library needs such operations itself, for example to create an event loop.
    if sys.platform != "linux":
        return
    patches = pytest.MonkeyPatch()
    session.config.add_cleanup(patches.undo)
    for operation in _operations(session.config):
        patches.setattr(operation.owner, operation.name, _guarded(session.config, operation))


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import a module whose tests would all be deselected. Compiling them is a large part of the first ``make test``."""
    is_test_module = collection_path.name.startswith("test_") and collection_path.suffix == ".py"
    if is_test_module and _WITHOUT_INTEGRATION.fullmatch(config.option.markexpr):
        return True if _INTEGRATION_MODULE.search(collection_path.read_bytes()) else None
    if is_test_module and _ONLY_INTEGRATION.fullmatch(config.option.markexpr):
        return None if _may_have_integration_tests(collection_path) else True
    return None


@cache
def _may_have_integration_tests(module: Path) -> bool:
    is_in_suite = module.as_posix().removeprefix(f"{_TESTS.as_posix()}/").startswith(tuple(SUITE_OF_DIRECTORY))
    return is_in_suite or _INTEGRATION_WORDS.search(module.read_bytes()) is not None


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    for item in items:
        path = item.path.as_posix().removeprefix(f"{_TESTS.as_posix()}/")
        for directory, suite in SUITE_OF_DIRECTORY.items():
            if path.startswith(directory):
                item.add_marker(suite)
        # Even with a fixed seed, Hypothesis draws examples from the modules that earlier tests have imported.
        if item.get_closest_marker("real_timeouts") or is_hypothesis_test(item.obj):
            item.add_marker("integration")
        if item.get_closest_marker("thorough"):
            _extend_timeout(item)
    _sample_exhaustive_tests(items)
    for item in items:
        if item.get_closest_marker("integration") and not _may_have_integration_tests(item.path):
            raise pytest.UsageError(f"make integration would not collect {item.nodeid}. Write @pytest.mark.integration in its file.")


def _sample_exhaustive_tests(items: list[pytest.Function]) -> None:
    """Leave a sample of each test's cases in ``make test``. Cases with a suite marker of their own do not count."""
    counts: Counter[object] = Counter()
    for item in items:
        if item.get_closest_marker("exhaustive") and not may_use_clusters(item):
            if counts[item.function] % SAMPLE_STEP:
                item.add_marker("integration")
            counts[item.function] += 1


def _extend_timeout(item: pytest.Function) -> None:
    """A case with more seeds inherits the timeout of its usual variant, which is too short for it."""
    own = item.get_closest_marker("timeout")
    if own is None or 0 < own.args[0] < THOROUGH_TIMEOUT_S_MIN:
        item.add_marker(pytest.mark.timeout(THOROUGH_TIMEOUT_S_MIN), append=False)


def may_use_clusters(item: pytest.Item) -> bool:
    return any(item.get_closest_marker(suite) for suite in SUITES)


def _checked(item: pytest.Item) -> Generator[None, object, object]:
    if may_use_clusters(item):
        return (yield)
    attempts: list[str] = []
    item.config.stash[_ATTEMPTS] = attempts
    try:
        result = yield
    finally:
        del item.config.stash[_ATTEMPTS]
    # The operation itself does not raise, because an exception in a Qt callback can be lost or crash Python.
    if attempts:
        pytest.fail(f"This test {attempts[0]}, so it needs @pytest.mark.integration.", pytrace=False)
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup(item: pytest.Item) -> Generator[None, object, object]:
    return (yield from _checked(item))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, object, object]:
    return (yield from _checked(item))
