"""Tests for migrating under load, and for killing the whole process at every migration step."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from kafkalab.cluster.plan.layout import remembered_plan
from tests.conformance.migration.judge import MigrationJudge
from tests.support.clients.our_tools import run_tool
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.thorough, pytest.mark.expects_warnings, pytest.mark.timeout(600)]

OPTIONS = (
    "--zookeeper 1 --brokers 1 --controllers 1 --port 0 --commands --topic numbers:1 "
    "--config broker.session.timeout.ms=2000 --config broker.heartbeat.interval.ms=250"
)


def test_clients_lose_nothing_and_all_metadata_is_carried_over(tmp_path: Path) -> None:
    judge = MigrationJudge(tmp_path, seed=1, kills=False)
    judge.play(rolls_back=False)
    assert judge.mismatches == [] and judge.score["records in the ledger"] > 0


@contextmanager
def killed_at_the_end(folder: Path) -> Iterator[tuple[subprocess.Popen[str], str]]:
    command = [sys.executable, "-m", "kafkalab", "serve", "--data-dir", str(folder), *OPTIONS.split()]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as program:
        try:
            ready = next(line for line in program.stdout or () if line.startswith("READY"))
            yield program, ready.split()[1].removeprefix("bootstrap=")
        finally:
            program.kill()


def test_migration_resumes_after_a_kill_at_every_stored_step(tmp_path: Path) -> None:
    def state() -> str:
        plan = remembered_plan(tmp_path)
        assert plan is not None
        return "".join(node.mode[0] for node in (*plan.brokers, *plan.controllers)) + "." * plan.zookeepers[0].has_left

    forth, back = "migrate-to-kraft", "roll-back-migration"
    steps = [(forth, "zm"), (forth, "mm"), (forth, "km"), (back, "mm"), (back, "mz"), (back, "zz"), (back, "z"), (forth, "kk")]
    for number, (order, stored) in enumerate(steps):
        with killed_at_the_end(tmp_path) as (program, address):
            assert run_tool("console-producer", "--bootstrap-server", address, "--topic", "numbers", stdin=f"{number}\n").code == 0
            # The last command runs through all steps.
            print(order, "" if stored == "kk" else "one-step", file=program.stdin, flush=True)
            wait_for(lambda stored=stored: state().startswith(stored) and len(state().rstrip(".")) == len(stored), stored, 120)
    with killed_at_the_end(tmp_path) as (program, address):
        print(forth, file=program.stdin, flush=True)
        assert next(line for line in program.stdout or () if line.startswith(("OK", "ERROR"))).strip() == f"OK {forth}"
        reading = f"--topic numbers --partition 0 --offset earliest --max-messages {len(steps)} --timeout-ms 30000"
        said = run_tool("console-consumer", "--bootstrap-server", address, *reading.split())
        assert said.out.split() == [str(number) for number in range(len(steps))] and state() == "kk."
