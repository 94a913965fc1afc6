"""Tests a consumer that has a backlog in one partition while records wait in another."""

import pytest

from tests.unit.analysis.applications.world import GOOD, Log


@pytest.fixture
def other(world):
    log = Log(world, "orders", 1)
    world.join()
    world.run(10, world.process, log.process)
    return log


def stay_behind(log):
    log.receive()
    log.commit(log.committed + 2)


def test_a_backlog_does_not_hide_a_partition_that_has_stopped(world, other):
    world.write(*[GOOD] * 40)
    world.run(60, lambda: stay_behind(world), other.receive)
    assert world.summary.status == "stuck"
    assert not world.summary.is_certain
    assert world.findings["no-progress"].partition == 1


def test_a_backlog_of_older_records_explains_the_wait(world, other):
    world.write(*[GOOD] * 200)
    assert "stuck" not in world.run(60, lambda: stay_behind(world), other.receive)
