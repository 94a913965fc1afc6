"""Tests for an application that reads an internal topic."""

import pytest

from kafkalab.engine.common.ids import OFFSETS_TOPIC
from tests.unit.analysis.applications.world import BAD, GOOD, Log


@pytest.fixture
def offsets(world):
    """A partition of an internal topic, whose fetches are reported as a broker reports them."""
    report = world.report
    world.report = lambda given=(), **facts: report(given_internal=given, **facts)
    return Log(world, OFFSETS_TOPIC, 0)


@pytest.mark.parametrize("joins", [False, True])
def test_a_monitor_that_keeps_up_has_its_records_counted(world, offsets, joins):
    if joins:
        world.join()
    assert world.run(60, offsets.receive) == ["ok"]
    assert [(reads.records, reads.lag) for reads in world.summary.reads] == [(120, 0)]
    assert world.summary.is_certain
    assert not world.findings


def test_a_monitor_whose_commits_add_records_has_no_lag(world, offsets):
    def commit_and_read_the_commit():
        offsets.commit()
        offsets.receive()

    world.join()
    offsets.receive()
    assert world.run(60, commit_and_read_the_commit) == ["ok"]
    assert world.summary.lag == 0


def test_an_unusual_record_is_not_blamed_when_a_monitor_exits(world, offsets):
    world.join()
    offsets.write(*[GOOD] * 10, BAD, GOOD)
    world.run(1, offsets.fetch)
    offsets.commit(11)
    world.exit(1)
    world.run(10)
    assert not world.findings


def test_the_summary_says_how_far_a_monitor_has_read(world, offsets, snapshot):
    world.run(3, offsets.receive)
    assert "\n".join((world.summary.status_reason, *world.summary.lines)) == snapshot
