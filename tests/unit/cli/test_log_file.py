"""Tests for the log file that the app writes when started without a terminal."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from kafkalab.cli.log_file import SIZE_MAX_BYTES

pytestmark = pytest.mark.integration

PROGRAM = """
import subprocess, sys
from pathlib import Path
from kafkalab.cli.log_file import redirect_lost_stderr
told = redirect_lost_stderr(Path(sys.argv[1]))
print("own", file=sys.stderr)
subprocess.run([sys.executable, "-c", "import sys; print('child', file=sys.stderr)"], check=True)
print(told)
"""

LONG_RUN = """
import subprocess, sys
from pathlib import Path
from kafkalab.cli import log_file
from tests.support.waiting import wait_for
path = Path(sys.argv[1])
log_file.CHECK_INTERVAL_S = 0.01
log_file.redirect_lost_stderr(path)
child = subprocess.Popen([sys.executable, "-c", "import sys; input(); print('child', file=sys.stderr)"], stdin=subprocess.PIPE)
sys.stderr.buffer.write(b"x" * (log_file.SIZE_MAX_BYTES + 1))
sys.stderr.flush()
wait_for(lambda: path.stat().st_size == 0, "the rotation")
print("own", file=sys.stderr)
child.communicate(b"\\n")
"""


def run(path: Path, stderr: int) -> tuple[str, str]:
    done = subprocess.run([sys.executable, "-c", PROGRAM, str(path)], stdout=subprocess.PIPE, stderr=stderr, text=True, check=True)
    return done.stdout.strip(), done.stderr


def test_lost_output_goes_to_the_file(tmp_path: Path) -> None:
    path = tmp_path / "logs" / "kafkalab.log"
    assert run(path, subprocess.DEVNULL)[0] == str(path)
    assert path.read_text(encoding="utf-8").split() == ["own", "child"]


def test_output_to_a_pipe_is_not_redirected(tmp_path: Path) -> None:
    path = tmp_path / "kafkalab.log"
    assert run(path, subprocess.PIPE) == ("None", "own\nchild\n")
    assert not path.exists()


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no openpty")
def test_output_to_a_terminal_is_not_redirected(tmp_path: Path) -> None:
    screen, terminal = os.openpty()
    try:
        assert run(tmp_path / "kafkalab.log", terminal)[0] == "None"
    finally:
        os.close(terminal)
        os.close(screen)


def test_a_large_log_is_rotated_at_the_start(tmp_path: Path) -> None:
    path = tmp_path / "kafkalab.log"
    path.write_bytes(b"x" * (SIZE_MAX_BYTES + 1))
    run(path, subprocess.DEVNULL)
    assert path.read_text(encoding="utf-8").split() == ["own", "child"]
    assert path.with_suffix(".old.log").stat().st_size == SIZE_MAX_BYTES + 1


def test_the_log_is_rotated_while_the_program_and_its_child_run(tmp_path: Path) -> None:
    path = tmp_path / "kafkalab.log"
    subprocess.run([sys.executable, "-c", LONG_RUN, str(path)], cwd=Path(__file__).parents[3], stderr=subprocess.DEVNULL, check=True)
    assert path.read_text(encoding="utf-8").split() == ["own", "child"]
    assert path.with_suffix(".old.log").stat().st_size == SIZE_MAX_BYTES + 1


@pytest.mark.skipif(sys.platform == "win32", reason="this directory does not exist on Windows")
def test_the_program_continues_without_a_log_file() -> None:
    assert run(Path("/dev/null/kafkalab.log"), subprocess.DEVNULL)[0] == "None"
