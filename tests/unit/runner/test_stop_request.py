"""Tests for the two ways in which Ctrl+C reaches a program on Windows, and for the report of a kill on every system."""

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager

import psutil
import pytest

from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.runner import stop_request
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.program import Launch, Program
from kafkalab.runner.routes import MERGED
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration
windows = pytest.mark.skipif(sys.platform != "win32", reason="needs a Windows console")

PYTHON = getattr(sys, "_base_executable", sys.executable)
"""A virtual environment's python.exe would add a process."""
SERVICE = """
import pathlib, signal, sys, time
handler = signal.SIG_IGN if "deaf" in sys.argv else signal.default_int_handler
signal.signal(signal.SIGINT, handler)
signal.signal(signal.SIGTERM, handler)
try:
    pathlib.Path("ready").touch()
    for _ in range(6_000):
        time.sleep(0.1)
except KeyboardInterrupt:
    pathlib.Path("closed").touch()
"""
SHELL = """
import signal, subprocess, sys
interruptions = []
signal.signal(signal.SIGINT, lambda *_: interruptions.append(1))
service = subprocess.Popen([sys.executable, "service.py"])
print(service.pid, flush=True)
service.wait()
print(len(interruptions))
"""


@pytest.fixture(autouse=True)
def _service(tmp_path):
    (tmp_path / "service.py").write_text(SERVICE, encoding="utf-8")


@contextmanager
def background_program(directory, *arguments):
    launch = Launch([PYTHON, "service.py", *arguments], dict(os.environ), str(directory))
    with closing(Cleanup()) as cleanup, ThreadPoolExecutor(1) as waiter:
        program = Program(launch, dict.fromkeys(MERGED, (OutputBuffer(0),)), cleanup)
        waiter.submit(program.wait)
        try:
            wait_for((directory / "ready").exists, "the start")
            yield program
        finally:
            program.kill()


@contextmanager
def service_in_a_shell(directory):
    """Yield a stand-in for the user's shell, and a service that shares its console."""
    stop_request.accept_stop_requests()
    streams = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen([PYTHON, "-c", SHELL], cwd=directory, creationflags=subprocess.CREATE_NO_WINDOW, **streams) as shell:
        service = psutil.Process(int(shell.stdout.readline()))
        try:
            wait_for((directory / "ready").exists, "the start")
            yield shell, service
        finally:
            if shell.poll() is None:
                service.kill()


def test_a_program_that_ignores_the_request_is_reported_as_killed(tmp_path):
    with background_program(tmp_path, "deaf") as program:
        program.stop(0.1)
    assert program.kill_reason == "timeout"


@windows
def test_a_program_with_its_own_console_needs_no_thread(tmp_path, monkeypatch):
    monkeypatch.setattr(stop_request, "_run_handlers", lambda process: pytest.fail("a thread was started"))
    with background_program(tmp_path) as program:
        program.stop(WAIT_S)
    assert (tmp_path / "closed").exists()
    assert program.kill_reason == ""


@windows
def test_a_shared_console_is_not_signaled(tmp_path):
    with service_in_a_shell(tmp_path) as (shell, service):
        assert stop_request.request_stop([service]) == []
        interruptions, _ = shell.communicate(timeout=WAIT_S)
    assert (tmp_path / "closed").exists()
    assert int(interruptions) == 0


@windows
def test_a_process_of_another_architecture_gets_no_thread(tmp_path, monkeypatch):
    x64, arm64 = 0x8664, 0xAA64
    architectures = iter([x64, arm64])
    monkeypatch.setattr(stop_request, "_architecture_of", lambda process: next(architectures))
    with service_in_a_shell(tmp_path) as (_, service):
        assert stop_request.request_stop([service]) == [service]


@windows
def test_a_program_that_cannot_be_reached_is_reported_as_killed(tmp_path, monkeypatch):
    monkeypatch.setattr(stop_request, "_SENDER", tmp_path / "blocked.py")
    monkeypatch.setattr(stop_request, "_run_handlers", lambda process: False)
    with background_program(tmp_path) as program:
        program.stop(WAIT_S)
    assert program.kill_reason == "unreachable"
