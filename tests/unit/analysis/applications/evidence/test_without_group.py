"""Tests for what stack samples say about a reader without a group that has stopped fetching."""

import pytest

from kafkalab.analysis.ranking import Rank
from kafkalab.analysis.telemetry.evidence import RecordPosition, StackSample, StackSampled
from tests.unit.analysis.applications.evidence.test_exceptions import LINE, problems

RECORD = RecordPosition("orders", 0, 5)


@pytest.fixture
def away(world):
    world.run(3, world.receive)
    world.run(10, world.arrive)
    return world


def sample(world, record):
    world.event(StackSampled, node_id=-1, pid=4321, sample=StackSample(LINE, record=record))
    world.run(1)


@pytest.mark.exhaustive
@pytest.mark.parametrize("record", [RECORD, None])
def test_a_reader_has_not_finished_while_samples_find_it_busy(away, record):
    for _ in range(3):
        sample(away, record)
        assert away.run(125) == ["ok"]
        assert not away.summary.is_certain
        assert not away.summary.is_lag_known
        assert away.summary.stack is not None
    away.run(125)
    assert away.summary.is_certain


def test_a_reader_that_holds_a_record_is_listed(away, snapshot):
    sample(away, RECORD)
    assert [problem.rank for problem in problems(away)] == [Rank.UNCERTAIN]
    assert away.summary.status_reason == snapshot


def test_a_reader_that_is_busy_with_something_else_is_not_listed(away):
    sample(away, None)
    assert problems(away) == []


def test_a_sample_is_outdated_once_the_reader_fetches_again(away):
    sample(away, RECORD)
    away.run(1, away.fetch)
    away.run(10, away.arrive)
    assert away.summary.stack is None
