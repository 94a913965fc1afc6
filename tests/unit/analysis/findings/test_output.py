"""Tests for a service that keeps consuming but stops writing, and for the correct services that resemble it."""

import pytest

from kafkalab.analysis.findings.diagnoses.output import StoppedWriting
from kafkalab.engine.telemetry.ledger_reports import LogPlace, WrittenRuns
from tests.unit.analysis.applications.world import WHO, World


@pytest.fixture
def world():
    world = World()
    world.diagnoses.append(StoppedWriting(world.cluster))
    world.join()
    return world


def work(world, seconds, writes_per_second):
    """Consume two records a second."""

    def write():
        now_ms = world.cluster.now_ms
        runs = [0, writes_per_second, now_ms]
        world.report(written=[WrittenRuns(LogPlace(8, "invoices", 0), 0, world.client_id, -1, True, runs, now_ms, **WHO)])

    world.run(seconds, world.arrive, world.fetch, *([write] if writes_per_second else []), world.commit)


def test_a_service_that_stops_writing_is_reported_until_it_writes_again(world, snapshot):
    work(world, 20, 2)
    stopped_ms = world.cluster.now_ms
    work(world, 10, 0)
    assert not world.findings
    work(world, 10, 0)
    finding = world.findings["stopped-writing"]
    assert (finding.severity, finding.group, finding.topic) == ("warning", "billing", "orders")
    assert stopped_ms - 1_000 <= finding.first_ms <= stopped_ms
    assert finding.text == snapshot
    work(world, 1, 2)
    assert not world.findings


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    "phases",
    [
        pytest.param([(60, 0)], id="never writes"),
        pytest.param([(30, 1), (60, 0)], id="filter"),
        pytest.param([(2, 2), (60, 0)], id="writes at startup"),
        pytest.param([(29, 0), (1, 60)] * 2 + [(60, 0)], id="writes in bursts"),
        pytest.param([(20, 10), (60, 0)], id="reads the replies to its requests"),
    ],
)
def test_correct_services_are_not_reported(world, phases):
    for seconds, writes_per_second in phases:
        work(world, seconds, writes_per_second)
        assert not world.findings


def test_a_service_without_input_is_not_reported(world):
    work(world, 20, 2)
    world.run(120, world.commit)
    assert not world.findings
