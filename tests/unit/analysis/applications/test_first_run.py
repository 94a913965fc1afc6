"""Tests that a consumer without a healthy past is judged at each step from its assignment to its first commit."""

import pytest

from kafkalab.analysis.findings.diagnoses.commits import NeverCommits
from kafkalab.analysis.findings.diagnoses.unfinished import NeverFetched
from kafkalab.analysis.ranking import Rank, ranked_problems
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import NodeStopped
from kafkalab.engine.telemetry.ledger_reports import Given
from tests.support.clients.wire import fetch
from tests.unit.analysis.applications.world import WHO, Log
from tests.unit.analysis.requests.rows import fetched, row_of

PREFETCHING = "confluent-kafka-python"
JAVA = "apache-kafka-java"


@pytest.fixture
def new(world):
    world.diagnoses += [NeverCommits(world.cluster), NeverFetched(world.cluster)]
    world.cluster.now_ms += 1
    return world


def fetch_nothing(world):
    world.send(row_of(fetch("orders", world.position), fetched("orders", b"")))


def receive_first_records(world, software):
    world.software = software
    world.join()
    world.run(1, world.receive)


def ranks(world):
    return [problem.rank for problem in ranked_problems([world.summary], world.findings.values())]


@pytest.mark.parametrize(("has_records", "statuses", "rank"), [(True, ["ok", "stuck"], Rank.UNCERTAIN), (False, ["ok"], Rank.ADVICE)])
def test_a_member_that_never_fetches_is_possibly_stuck_if_records_wait(new, has_records, statuses, rank):
    new.send(row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), {}))
    new.join()
    new.cluster.applications.by_name["billing.py"].latest.is_seen_from_start = True
    if has_records:
        new.arrive()
    assert new.run(20) == statuses
    assert new.summary.is_certain is not has_records
    assert ranks(new) == [rank]


@pytest.mark.parametrize(("seconds", "kinds"), [(30, []), (60, ["never-fetched"])])
def test_a_member_gets_time_to_recover_from_a_fault_before_its_first_fetch(new, seconds, kinds):
    new.send(row_of((ApiKey.FIND_COORDINATOR, 2, {"key": "billing"}), {}))
    new.join()
    new.cluster.applications.by_name["billing.py"].latest.is_seen_from_start = True
    new.event(NodeStopped, node_id=1, cause="")
    new.run(seconds)
    assert list(new.findings) == kinds


def test_a_member_that_stops_fetching_at_its_first_records_is_possibly_stuck_there(new, snapshot):
    receive_first_records(new, JAVA)
    assert new.run(60) == ["ok", "stuck"]
    assert not new.summary.is_certain
    assert (new.summary.lag, new.summary.is_lag_known) == (0, False)
    finding = new.findings["no-progress"]
    assert finding.candidates[0][:3] == ("orders", 0, 0)
    assert [new.summary.status_reason, finding.text] == snapshot


def test_a_library_that_fetches_in_the_background_leaves_a_doubt_about_the_first_record(new, snapshot):
    receive_first_records(new, PREFETCHING)
    assert new.run(60, lambda: fetch_nothing(new)) == ["ok"]
    finding = new.findings["never-commits"]
    assert finding.candidates[0][:3] == ("orders", 0, 0)
    assert finding.text == snapshot
    assert ranks(new) == [Rank.UNCERTAIN]


def test_a_process_that_failed_before_it_could_commit_is_not_said_to_never_commit(new):
    receive_first_records(new, PREFETCHING)
    new.exit(1)
    new.run(20)
    new.group("Empty")
    new.run(20)
    assert "never-commits" not in new.findings


def test_the_handler_of_a_process_that_has_exited_is_not_blocked(new, snapshot):
    receive_first_records(new, PREFETCHING)
    new.exit(0)
    new.run(20)
    finding = new.findings["never-commits"]
    assert finding.candidates == ()
    assert finding.text == snapshot


def test_further_fetches_show_that_a_java_handler_has_returned(new):
    receive_first_records(new, JAVA)
    assert new.run(60, lambda: fetch_nothing(new)) == ["ok"]
    assert new.findings["never-commits"].offset == -1
    assert ranks(new) == [Rank.ADVICE]


@pytest.mark.parametrize("software", [PREFETCHING, JAVA])
def test_output_shows_that_the_handler_has_returned(new, software):
    receive_first_records(new, software)
    new.run(1, Log(new, "invoices", 0).produce)
    assert new.run(60) == ["ok"]
    assert new.findings["never-commits"].offset == -1


def start_sibling(world, monkeypatch, topic):
    """Let the first instance leave and exit, while a second one reads ``topic`` in a group of its own."""
    log = world if topic == "orders" else Log(world, topic, 0)
    with monkeypatch.context() as patch:
        patch.setitem(WHO, "instance", "4322")
        world.group_id = "billing-2"
        world.join()
        world.run(3, log.process)
    world.group_id = "billing"
    world.leave()
    first = world.cluster.applications.by_name["billing.py"].instances[0]
    first.connections.clear()
    world.cluster.applications.mark_exited()
    monkeypatch.setitem(WHO, "instance", "4322")
    world.group_id = "billing-2"
    return log


def test_the_group_of_an_exited_instance_is_not_work_for_a_sibling(working, monkeypatch):
    start_sibling(working, monkeypatch, "orders")
    assert working.work(120) == ["ok"]
    assert (working.summary.lag, working.summary.is_certain) == (0, True)


def test_records_that_no_sibling_reads_leave_a_doubt(working, monkeypatch):
    refunds = start_sibling(working, monkeypatch, "refunds")
    working.logs.remove(working)
    working.group("Stable")
    assert working.run(120, working.arrive, refunds.process) == ["ok"]
    assert ranks(working) == [Rank.UNCERTAIN]


def test_the_clock_of_a_first_run_starts_from_the_last_records_that_were_received(new):
    new.software = JAVA
    new.join()
    new.run(1, lambda: fetch_nothing(new))
    new.run(20)
    new.arrive()
    now_ms = new.cluster.now_ms
    # The request was not sampled, so only the broker's report shows the fetch.
    new.report(given=[Given(now_ms, (1, 1, 0), new.place, new.client_id, 0, 0, 2, 0, now_ms, now_ms, **WHO)])
    assert new.run(35) == ["ok"]
    assert new.run(10) == ["ok", "stuck"]
