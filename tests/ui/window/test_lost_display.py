"""Tests for the app when its X server ends, as it does when the user logs out."""

import os
import shutil
import subprocess
import sys

import pytest

from kafkalab.engine.log.files.clean_shutdown import CLEAN_SHUTDOWN_FILE

HAS_XVFB = sys.platform == "linux" and shutil.which("Xvfb") is not None
pytestmark = [pytest.mark.integration, pytest.mark.timeout(300), pytest.mark.skipif(not HAS_XVFB, reason="needs Xvfb on Linux")]

# The shutdown waits for a line on stdin, as it might wait for a container.
HELD_PROGRAM = """
import sys
from kafkalab.__main__ import main
from kafkalab.ui.app import DesktopApp

def end_all(session, end=DesktopApp._end_all):
    print("ending", file=sys.stderr, flush=True)
    sys.stdin.readline()
    end(session)

DesktopApp._end_all = end_all
main()
"""


@pytest.fixture
def display():
    with subprocess.Popen(["Xvfb", "-displayfd", "1"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as server:
        yield server
        server.terminate()


@pytest.fixture
def program(display, tmp_path):
    folders = dict.fromkeys(("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"), str(tmp_path))
    variables = {**os.environ, **folders, "DISPLAY": f":{display.stdout.readline().strip()}", "QT_QPA_PLATFORM": "xcb"}
    command = [sys.executable, "-c", HELD_PROGRAM, "app", "--data-dir", str(tmp_path / "data"), "--port", "0", "--brokers", "1"]
    with subprocess.Popen(command, env=variables, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        yield process
        process.kill()


@pytest.mark.parametrize(("is_closing", "later_shutdowns"), [(False, 1), (True, 0)])
def test_the_cluster_stops_cleanly_without_a_traceback(display, program, tmp_path, is_closing, later_shutdowns):
    assert any("BrokerUnfenced" in line for line in program.stderr)
    if is_closing:
        program.terminate()
        assert "ending\n" in program.stderr
    display.terminate()
    assert any("X11 connection broke" in line for line in program.stderr)
    program.stdin.close()
    log = program.stderr.read()
    assert log.count("ending\n") == later_shutdowns
    assert log.count("X11 connection broke") < 20
    assert "Traceback" not in log
    assert "Task was destroyed" not in log
    assert program.wait() == 1
    assert (tmp_path / "data" / "broker-1" / CLEAN_SHUTDOWN_FILE).exists()
