"""Tests for option validation and worker shutdown in ``kafkalab simulate``."""

import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import psutil
import pytest
from typer.testing import CliRunner

from kafkalab.cli.main import commands
from tests.support.waiting import wait_for

BUSY_S = 2.5
"""A worker that has used this much CPU time has finished its imports and is running a seed."""


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (("--seeds", "0"), "--seeds must be at least 1, not 0."),
        (("--minutes", "0"), "--minutes must be greater than 0, not 0."),
        (("--minutes", "nan"), "--minutes must be greater than 0, not nan."),
        (("--jobs", "-1"), "--jobs must be at least 0, not -1."),
        (("--seconds", "-1"), "--seconds must be at least 0, not -1."),
        (("--partitions", "0"), "--partitions must be at least 1, not 0."),
        (("--brokers", "0"), "The number of brokers must be from 1 to 99, not 0."),
        (("--controllers", "100"), "The number of controllers must be from 1 to 99, not 100."),
        (("--trace", "nowhere/wrong.json"), f"{Path('nowhere/wrong.json')}: No such file or directory"),
    ],
)
def test_invalid_options_are_rejected_at_once(
    arguments: tuple[str, ...], said: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    result = CliRunner().invoke(commands, ["simulate", *arguments])
    assert (result.exit_code, said in result.output) == (2, True), result.output


def test_a_usage_error_leaves_no_trace_file(tmp_path: Path) -> None:
    path = tmp_path / "wrong.json"
    assert CliRunner().invoke(commands, ["simulate", "--trace", str(path), "--faults", "nonsense"]).exit_code == 2
    assert not path.exists()


@pytest.mark.thorough
def test_workers_end_when_the_program_is_killed() -> None:
    command = [sys.executable, "-m", "kafkalab", "simulate", "--seeds", "2", "--jobs", "2", "--minutes", "600"]
    # The workers inherit the pipe, so the pipe stays open until the last worker exits.
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as program:
        workers: list[psutil.Process] = []

        def both_are_busy() -> bool:
            workers[:] = [process for process in psutil.Process(program.pid).children(recursive=True) if process.cpu_times().user > BUSY_S]
            return len(workers) >= 2

        try:
            wait_for(both_are_busy, "two busy workers")
            program.kill()
            program.communicate(timeout=30)
        finally:
            program.kill()
            for worker in workers:
                with suppress(psutil.NoSuchProcess):
                    worker.kill()
