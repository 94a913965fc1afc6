"""Tests for the check that keeps ``make test`` independent of the machine. Each case is a test in a real pytest run."""

import sys

import pytest

from tests.support.nested_pytest import failed_cases

PREAMBLE = """
import asyncio, contextlib, socket, subprocess, sys, threading, time
import pytest
from hypothesis import given, strategies

@pytest.fixture
def sleeper():
    time.sleep(0.001)

def bind():
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))

@pytest.mark.exhaustive
@pytest.mark.parametrize("case", [pytest.param("long", marks=pytest.mark.integration), *range(12)])
def test_sampled(case):
    time.sleep(0.001)

@given(strategies.booleans())
def test_hypothesis(value):
    time.sleep(0.001)
"""
DEPEND_ON_THE_MACHINE = {
    "thread": "threading.Thread().start()",
    "process": "subprocess.run([sys.executable, '-V'])",
    "port": "bind()",
    "sleep": "time.sleep(0.001)",
    "async_sleep": "asyncio.run(asyncio.sleep(0.001))",
    "qt_wait": "request.getfixturevalue('qtbot').wait(1)",
    "fixture": "request.getfixturevalue('sleeper')",
    "swallowed": "with contextlib.suppress(BaseException): time.sleep(0.001)",
}

pytestmark = [pytest.mark.integration, pytest.mark.skipif(sys.platform != "linux", reason="the check runs only on Linux")]


@pytest.fixture(scope="module")
def failed(tmp_path_factory):
    source = PREAMBLE + "\ndef test_yield():\n    asyncio.run(asyncio.sleep(0))\n"
    for name, body in DEPEND_ON_THE_MACHINE.items():
        source += f"\ndef test_{name}(request):\n    {body}\n"
        source += f"\n@pytest.mark.integration\ndef test_marked_{name}(request):\n    {body}\n"
    return failed_cases(tmp_path_factory.mktemp("project"), source, "pytest-qt", "tests.support.suites")


@pytest.mark.parametrize("name", DEPEND_ON_THE_MACHINE)
def test_a_test_that_depends_on_the_machine_fails_without_the_marker(failed, name):
    assert failed[name]


@pytest.mark.parametrize("name", DEPEND_ON_THE_MACHINE)
def test_it_passes_with_the_marker(failed, name):
    assert not failed[f"marked_{name}"]


def test_yielding_to_the_event_loop_needs_no_marker(failed):
    assert not failed["yield"]


def test_a_hypothesis_test_gets_the_marker(failed):
    assert not failed["hypothesis"]


def test_every_tenth_case_of_an_exhaustive_test_stays_without_the_marker(failed):
    assert [case for case in range(12) if failed[f"sampled[{case}]"]] == [0, 10]
