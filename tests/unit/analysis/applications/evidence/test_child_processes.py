"""Tests for a script that produces records and then consumes them in a child process."""

import pytest

from tests.unit.analysis.applications.evidence.test_exceptions import REFUSED, Program
from tests.unit.analysis.applications.world import WHO

PARENT = 4321
CHILD = 4322


def run_family(world, monkeypatch, *, main=PARENT, exception=None):
    program = Program(world, origin="exec", pid=main, pids=(main, PARENT, CHILD))
    world.run(1, world.produce)
    applications = world.cluster.applications
    world.cluster.connections.clear()
    applications.by_name["billing.py"].latest.connections.clear()
    world.run(1)
    monkeypatch.setitem(WHO, "instance", str(CHILD))
    world.join()
    world.run(1, world.receive)
    if exception is not None:
        program.print(exception)
    program.end(0 if exception is None else 1)
    world.run(30)


@pytest.mark.parametrize(("main", "runs"), [(PARENT, 1), (4000, 2)], ids=["the script", "a shell"])
def test_a_child_process_is_part_of_its_parents_run(world, monkeypatch, main, runs):
    run_family(world, monkeypatch, main=main)
    assert world.summary.runs == runs


def test_the_facts_cover_both_processes(world, monkeypatch):
    run_family(world, monkeypatch, exception=REFUSED)
    assert [instance.exit_status for instance in world.summary.present_instances] == [1, None]


@pytest.mark.parametrize(("exception", "is_known"), [(None, True), (REFUSED._replace(ends_thread=True), False)])
def test_an_exception_leaves_the_lag_unknown_without_an_exit_status(world, monkeypatch, exception, is_known):
    run_family(world, monkeypatch, exception=exception)
    assert world.summary.is_lag_known is is_known
