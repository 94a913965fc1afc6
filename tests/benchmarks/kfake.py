"""Runs kfake, franz-go's mock broker, as a baseline. It keeps records in memory and does not replicate."""

import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

MODULES = ("github.com/twmb/franz-go/pkg/kfake@v0.0.0-20260918054303-01f206a7e32c", "github.com/twmb/franz-go@v1.22.6")
"""kfake needs a newer franz-go than its go.mod names."""
SOURCE = Path(__file__).with_name("kfake_server.go")


def missing() -> str | None:
    """Return the missing prerequisite for kfake, or None."""
    return None if shutil.which("go") else "go not found"


@contextmanager
def built() -> Iterator[str]:
    """Build kfake, and yield the path of the program."""
    with tempfile.TemporaryDirectory() as directory:
        shutil.copy(SOURCE, directory)
        program = str(Path(directory, "kfake.exe"))
        for arguments in (["mod", "init", "bench"], ["get", *MODULES], ["build", "-o", program]):
            done = subprocess.run(["go", *arguments], cwd=directory, capture_output=True, text=True, check=False)
            assert done.returncode == 0, f"kfake cannot be built (--no-kfake leaves it out):\n{done.stderr}"
        yield program


@contextmanager
def running(program: str, brokers: int) -> Iterator[str]:
    """Start kfake, and yield its bootstrap servers."""
    with subprocess.Popen([program, "-brokers", str(brokers)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        yield process.stdout.readline().strip()


@contextmanager
def cluster(brokers: int) -> Iterator[str]:
    """Build and start kfake, and yield its bootstrap servers."""
    with built() as program, running(program, brokers) as servers:
        yield servers
