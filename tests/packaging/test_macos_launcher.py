"""Tests the macOS app's launcher, compiled for this system."""

import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from kafkalab.cli.tools.launchers import write_launchers

SOURCE = Path(__file__).parents[2] / "packaging" / "macos" / "launcher.c"
REPORTER = """
import json, os, signal, sys, threading
# A handler would not run if the signal arrived just before the read began.
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
threading.Thread(target=lambda: signal.sigwait([signal.SIGTERM]) and os._exit(7), daemon=True).start()
print(json.dumps({"pid": os.getpid(), "parent": os.getppid(), "arguments": sys.argv[1:]}), flush=True)
sys.stdin.read()
sys.exit(3)
"""

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(sys.platform == "win32" or shutil.which("cc") is None, reason="needs a C compiler on Linux or macOS"),
]


@pytest.fixture
def programs(tmp_path):
    """The bundle's directory of executables, with a stand-in for Python."""
    directory = tmp_path / "내 앱" / "KafkaLab.app" / "Contents" / "MacOS"
    directory.mkdir(parents=True)
    (directory / "reporter.py").write_text(REPORTER, encoding="utf-8")
    install_python(directory, f'"{directory / "reporter.py"}"')
    return directory


def install_python(programs, arguments=""):
    (programs / "python").write_text(f'#!/bin/sh\nexec "{sys.executable}" {arguments} "$@"\n', encoding="utf-8")
    (programs / "python").chmod(0o755)


def compile_launcher(programs, launchd_pid=-1):
    path = programs / "KafkaLab"
    subprocess.run(
        ["cc", "-Wall", "-Wextra", "-Werror", '-DPYTHON="python"', f"-DLAUNCHD_PID={launchd_pid}", "-o", path, SOURCE], check=True
    )
    return path


def start(*command):
    return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)


def report_of(process):
    return json.loads(process.stdout.readline())


def test_from_a_terminal_it_becomes_python(programs):
    with start(compile_launcher(programs)) as process:
        assert report_of(process)["pid"] == process.pid


def test_from_finder_it_stays_the_parent(programs):
    with start(compile_launcher(programs, os.getpid())) as process:
        assert report_of(process)["parent"] == process.pid
    assert process.returncode == 3


def test_as_the_parent_it_forwards_a_request_to_quit(programs):
    with start(compile_launcher(programs, os.getpid())) as process:
        report_of(process)
        process.terminate()
        assert process.wait() == 7


def test_as_the_parent_it_ends_when_python_is_killed(programs):
    with start(compile_launcher(programs, os.getpid())) as process:
        os.kill(report_of(process)["pid"], signal.SIGKILL)
        assert process.wait() == 128 + signal.SIGKILL


def test_arguments_arrive_unchanged_through_a_link(programs, tmp_path):
    link = tmp_path / "kafkalab"
    link.symlink_to(compile_launcher(programs))
    with start(link, "open", "", "주문 1.kafkalab") as process:
        assert report_of(process)["arguments"] == ["-I", "-m", "kafkalab", "open", "", "주문 1.kafkalab"]


def test_a_tool_works_through_a_link(programs, tmp_path):
    compile_launcher(programs)
    tools = programs.parent / "Resources" / "bin"
    write_launchers(tools, program="../../MacOS/KafkaLab", windows=False)
    link = tmp_path / "kafka-topics.sh"
    link.symlink_to(tools / link.name)
    with start(link, "--list") as process:
        assert report_of(process)["arguments"] == ["-I", "-m", "kafkalab", "kafka-topics.sh", "--list"]


@pytest.mark.parametrize("launchd_pid", [-1, os.getpid()], ids=["terminal", "Finder"])
def test_a_missing_python_is_named(programs, launchd_pid):
    launcher = compile_launcher(programs, launchd_pid)
    (programs / "python").unlink()
    ended = subprocess.run([launcher], capture_output=True)
    assert ended.returncode == 127
    assert os.fsencode(programs / "python") in ended.stderr


@pytest.mark.thorough
def test_the_command_of_exec_keeps_the_variables_of_its_python(programs, tmp_path):
    install_python(programs)
    # Either variable would break a node's process.
    (tmp_path / "asyncio.py").write_text("raise SystemExit(9)", encoding="utf-8")
    theirs = {"PYTHONPATH": str(tmp_path), "PYTHONHOME": "/nowhere"}
    command = [compile_launcher(programs), "exec", "--isolation", "process", "--", "sh", "-c", 'echo "$PYTHONPATH" "$PYTHONHOME"']
    printed = subprocess.check_output(command, env=os.environ | theirs, encoding="utf-8")
    assert printed.split() == list(theirs.values())
