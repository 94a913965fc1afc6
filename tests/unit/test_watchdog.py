"""Tests that a hung test aborts the run with a stack trace instead of blocking forever."""

import subprocess
import sys

import pytest

HOLDS_THE_GIL = """
import itertools

def test_example():
    hang()

def hang():
    all(itertools.repeat(True))
"""
HANGS_AFTER_A_FAILURE = """
import threading, pytest

@pytest.fixture
def hang():
    yield
    threading.Event().wait()

def test_example(hang):
    assert False
"""


@pytest.mark.thorough
@pytest.mark.skipif(sys.platform == "win32", reason="pytest-timeout does not use signals on Windows")
@pytest.mark.parametrize("source", [HOLDS_THE_GIL, HANGS_AFTER_A_FAILURE], ids=["gil", "teardown"])
def test_a_hang_that_pytest_timeout_cannot_interrupt(source, tmp_path, pytestconfig):
    path = tmp_path / "test_example.py"
    path.write_text(source, encoding="utf-8")
    command = [sys.executable, "-m", "pytest", "-p", "tests.support.watchdog", "--timeout=5", str(path)]
    result = subprocess.run(command, cwd=pytestconfig.rootpath, capture_output=True, text=True, timeout=120)
    assert result.returncode == 1
    assert " in hang\n" in result.stderr
