"""Tests for the runs of Compose containers, and for the loss of their relays."""

import pytest

from kafkalab.analysis.applications.lifecycle import end
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry.evidence import OffsetRange, RecordPosition
from kafkalab.analysis.telemetry.runs import RELAYS_RUN_ID
from tests.unit.analysis.applications.evidence.test_exceptions import CHF, REFUSED, Program, problems, receive
from tests.unit.analysis.applications.world import WHO


@pytest.fixture
def container(world, monkeypatch):
    monkeypatch.setitem(WHO, "instance", "shop-billing-1")
    program = Program(world, pid=None, pids=(), container="shop-billing-1")
    world.join()
    world.work(10)
    return program


def test_a_crash_has_its_exit_status_and_record(world, container):
    receive(world, "EUR", "CHF")
    container.print(CHF)
    container.end(1)
    assert [problem.state for problem in problems(world)] == ["crashed"]
    assert world.summary.exceptions[0].record == RecordPosition("orders", 0, 21)


def test_an_exception_that_arrives_with_the_next_start_belongs_to_the_previous_one(world, container):
    receive(world, "EUR", "CHF")
    container.change(started_ms=world.cluster.now_ms + 100, previous_exit_status=1)
    container.print(CHF)
    world.run(1, world.join)
    assert [instance.exit_status for instance in world.summary.instances] == [1, None]
    assert world.summary.exceptions[0].record == RecordPosition("orders", 0, 21)


def test_a_start_that_connects_before_it_is_reported_is_running(world, container):
    container.end(1)
    world.join()
    container.change(state="running", started_ms=world.cluster.now_ms - 100, ended_ms=None, exit_status=None, previous_exit_status=1)
    assert world.work(3) == ["ok"]
    assert world.summary.instances[-1].exit_status is None


def test_a_relay_that_is_being_replaced_is_no_problem(world, container):
    Program(world, id=RELAYS_RUN_ID, pid=None, pids=(), state="stopping")
    world.diagnoses = [kind(world.cluster) for kind in DIAGNOSES]
    instance = world.cluster.applications.by_name["billing.py"].latest
    instance.connections.clear()
    end(instance, has_exited=False)
    world.group("Empty")
    assert world.run(30, world.arrive) == ["waiting"]
    assert problems(world) == []


def test_a_lost_relay_is_the_only_problem_until_it_is_back(world, container):
    relays = Program(world, id=RELAYS_RUN_ID, pid=None, pids=(), state="exited", ended_ms=world.cluster.now_ms, failure="It has stopped.")
    world.diagnoses = [kind(world.cluster) for kind in DIAGNOSES]
    instance = world.cluster.applications.by_name["billing.py"].latest
    instance.connections.clear()
    end(instance, has_exited=False)
    world.group("Empty")
    assert world.run(180, world.arrive) == ["waiting"]
    (problem,) = problems(world)
    assert problem.rank is Rank.ERROR
    assert problem.findings[0].kind == "relay-lost"
    relays.change(state="running", ended_ms=None, failure="")
    world.run(8)
    assert problems(world) == []


@pytest.mark.parametrize("connects_first", [False, True])
def test_the_fetches_of_earlier_starts_are_no_evidence(world, container, connects_first):
    container.end(1)
    started_ms = world.cluster.now_ms
    if connects_first:
        world.join()
    container.change(state="running", started_ms=started_ms, ended_ms=None, exit_status=None, previous_exit_status=1)
    if not connects_first:
        world.join()
    receive(world, "EUR", "CHF")
    container.print(REFUSED)
    container.end(1)
    assert world.summary.exceptions[0].fetched == (OffsetRange("orders", 0, 20, 22),)


@pytest.mark.parametrize("restarts", [False, True])
def test_a_kill_for_lack_of_memory_is_not_blamed_on_the_last_record(world, container, restarts):
    world.diagnoses = [kind(world.cluster) for kind in DIAGNOSES]
    world.run(1)
    receive(world, "EUR", "CHF")
    container.change(ran_out_of_memory=True)
    if restarts:
        container.change(started_ms=world.cluster.now_ms + 100, previous_exit_status=137)
        world.run(1, world.join)
    else:
        container.end(137)
    world.run(5)
    assert [finding.kind for problem in problems(world) for finding in problem.findings] == ["out-of-memory"]


def test_another_kill_is_no_lack_of_memory(world, container):
    world.diagnoses = [kind(world.cluster) for kind in DIAGNOSES]
    receive(world, "EUR", "CHF")
    container.end(137)
    world.run(5)
    assert "out-of-memory" not in [finding.kind for problem in problems(world) for finding in problem.findings]


def test_a_lack_of_memory_explains_the_exit_until_the_container_runs_again(world, container):
    world.diagnoses = [kind(world.cluster) for kind in DIAGNOSES]
    world.run(1)
    receive(world, "EUR")
    container.change(ran_out_of_memory=True)
    container.end(137)
    world.run(180)
    assert [problem.findings[0].kind for problem in problems(world) if problem.state] == ["out-of-memory"]
    container.change(state="running", started_ms=world.cluster.now_ms, ended_ms=None, exit_status=None, previous_exit_status=137)
    world.join()
    world.work(10)
    assert "out-of-memory" not in [finding.kind for problem in problems(world) for finding in problem.findings]


def test_a_crash_loop_is_found_without_output_or_a_visible_exit(world):
    program = Program(world, name="billing.py", pid=None, pids=(), container="shop-billing-1")
    for _ in range(3):
        program.change(started_ms=world.cluster.now_ms + 100, previous_exit_status=1)
        world.run(2)
    world.run(5)
    assert world.summary.status == "failing"


@pytest.mark.parametrize(("exits", "status"), [([1], "ok"), ([1, 1], "failing"), ([1, 0], "ok"), ([0, 0, 0], "ok")])
def test_a_container_that_keeps_failing_before_it_connects_is_failing(world, exits, status):
    program = Program(world, name="billing.py", pid=None, pids=(), container="shop-billing-1")
    program.end(1)
    world.run(2)
    program.change(state="running", started_ms=world.cluster.now_ms, ended_ms=None, exit_status=None, previous_exit_status=1)
    for exit_status in exits[1:]:
        world.run(2)
        program.change(started_ms=world.cluster.now_ms, previous_exit_status=exit_status)
    world.run(5)
    assert world.summary.status == status
    assert "client.id" not in world.summary.status_reason
    world.run(70)
    assert world.summary.status == "ok"
