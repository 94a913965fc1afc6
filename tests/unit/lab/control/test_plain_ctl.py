"""Tests that ``kafkalab ctl`` behaves the same with and without Typer."""

import os
import subprocess
import sys

import pytest

from kafkalab.lab.control.ctl import PlainCall, plain_call
from kafkalab.testing.environment import variables_of
from tests.support.waiting import WAIT_S


@pytest.mark.parametrize(
    "line", ["", "help", "env", "kill --help", "kill -h", "info --lab", "--lab --json info", "--wait 1 info", "-- info"]
)
def test_other_command_lines_are_left_to_typer(line):
    assert plain_call(line.split()) is None


def test_options_can_be_anywhere():
    assert plain_call(["kill", "--lab", "ci", "2", "--json"]) == PlainCall(["kill", "2"], "ci", True)


def run_python(lab, *arguments):
    return subprocess.run([sys.executable, *arguments], env=os.environ | variables_of(lab, {}), capture_output=True, timeout=WAIT_S)


@pytest.mark.integration
@pytest.mark.parametrize("line", ["info", "info --json", "kill 99", "kil\x1bl", "--lab absent rules"])
def test_the_result_is_the_same(lab, line, tmp_path, monkeypatch):
    monkeypatch.setenv("KAFKALAB_LABS", str(tmp_path))
    plain = run_python(lab, "-m", "kafkalab", "ctl", *line.split())
    full = run_python(lab, "-m", "kafkalab", "ctl", "--wait=0", *line.split())
    assert plain.stdout == full.stdout
    assert plain.stderr == full.stderr
    assert plain.returncode == full.returncode


@pytest.mark.integration
def test_a_plain_call_imports_neither_typer_nor_the_directory(lab):
    done = run_python(lab, "-X", "importtime", "-m", "kafkalab", "ctl", "info")
    assert done.returncode == 0
    assert {b"typer", b"kafkalab.lab.control.discovery"}.isdisjoint(done.stderr.split())
