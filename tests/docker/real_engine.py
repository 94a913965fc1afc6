"""Runs commands against the engine that ``docker`` reaches. Names and ports are the tests' own, so other containers are left alone."""

import os
import secrets
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).parents[2]
IMAGE = "kafkalab-test"
KAFKALAB = (sys.executable, "-m", "kafkalab")
TIME_FACTOR = float(os.environ.get("TIME_FACTOR") or 1)
"""Stretches every time limit of the tests, for a slow engine."""
WAIT_S = 120 * TIME_FACTOR
BUILD_S = 600 * TIME_FACTOR
POLL_S = 0.5 * TIME_FACTOR


def own_name() -> str:
    return f"kafkalab-test-{secrets.token_hex(4)}"


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def attempt(*words: str | Path, stdin: str = "", cwd: Path | None = None, timeout_s: float = WAIT_S) -> subprocess.CompletedProcess[str]:
    return subprocess.run(words, input=stdin, cwd=cwd, capture_output=True, encoding="utf-8", timeout=timeout_s, check=False)


def run(*words: str | Path, stdin: str = "", cwd: Path | None = None, timeout_s: float = WAIT_S) -> str:
    """Return the output of a command that must succeed."""
    done = attempt(*words, stdin=stdin, cwd=cwd, timeout_s=timeout_s)
    assert done.returncode == 0, f"{words} exited with {done.returncode}:\n{done.stdout}\n{done.stderr}"
    return done.stdout.strip()


def wait_for(condition: Callable[[], object], what: str, timeout_s: float = WAIT_S) -> None:
    deadline = time.monotonic() + timeout_s
    while not condition():
        assert time.monotonic() < deadline, f"Timed out waiting for {what}"
        time.sleep(POLL_S)


@contextmanager
def running_lab(directory: Path, *arguments: str, ready: str) -> Iterator[subprocess.Popen[bytes]]:
    """Run ``kafkalab compose`` from the time it prints ``ready``. Its output is printed afterwards, for the report of a failure."""
    log = directory / "kafkalab.log"
    with log.open("wb") as file, subprocess.Popen([*KAFKALAB, "compose", *arguments], cwd=directory, stdout=file, stderr=file) as lab:
        try:
            wait_for(lambda: ready.encode() in log.read_bytes() or lab.poll() is not None, ready, BUILD_S)
            assert lab.poll() is None
            yield lab
        finally:
            lab.terminate()
            lab.wait(WAIT_S)
            sys.stdout.write(log.read_text(encoding="utf-8", errors="replace"))
