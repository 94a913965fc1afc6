"""Tests for applications that were already at work when request capture began."""

from dataclasses import replace

import pytest

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from tests.support.clients.wire import fetch
from tests.unit.analysis.findings.test_consumers import heartbeat
from tests.unit.analysis.requests.rows import fetched, row_of


def poll(world):
    world.send(row_of(fetch("orders", world.position), fetched("orders", b"")))


def show_membership(world):
    world.group("Stable")
    world.send(heartbeat())


def groups_read(world):
    return [reads.group for reads in world.summary.reads]


@pytest.mark.parametrize("has_records", [False, True])
def test_a_fetch_before_the_first_heartbeat_belongs_to_the_members_group(world, has_records):
    world.run(1, world.receive if has_records else lambda: poll(world))
    world.run(1, lambda: show_membership(world))
    assert groups_read(world) == ["billing"]


def test_a_fetch_before_a_join_belongs_to_no_group(world):
    world.run(1, world.receive)
    world.run(1, world.join)
    world.run(1, lambda: show_membership(world), world.process)
    assert groups_read(world) == ["", "billing"]


def test_another_client_of_a_members_process_still_reads_without_a_group(world):
    world.client_id = "cache"
    world.run(1, world.receive)
    world.client_id = "pay-api"
    world.run(1, lambda: show_membership(world), world.process)
    assert groups_read(world) == ["", "billing"]


def fail_over(world):
    """Kill the coordinator. Until the next heartbeat, its successor knows only the members' client ids."""
    world.event(ev.NodeKilled, node_id=2, cause="")
    world.run(8, world.arrive)
    group = world.cluster.groups["billing"]
    members = tuple(replace(member, application="", instance="") for member in group.members)
    world.cluster.take_levels({lv.GroupKey("billing"): replace(group, coordinator_id=3, members=members)})
    world.run(2, world.arrive)
    world.cluster.take_levels({lv.GroupKey("billing"): replace(group, coordinator_id=3)})


def work_slowly(world, seconds):
    return world.run(seconds, world.arrive, world.fetch, lambda: world.commit(world.committed + 1))


def test_a_slow_consumer_keeps_falling_behind_through_a_coordinator_failover(world):
    show_membership(world)
    work_slowly(world, 90)
    before = world.findings["falling-behind"]
    fail_over(world)
    assert work_slowly(world, 30) == ["falling-behind"]
    assert world.findings["falling-behind"].first_ms == before.first_ms


def test_a_backlog_from_a_coordinator_failover_is_not_falling_behind(world):
    show_membership(world)
    world.work(90)
    fail_over(world)
    assert world.run(60, world.arrive, world.fetch, lambda: world.commit(world.committed + 2)) == ["ok"]
    assert not world.findings


@pytest.mark.parametrize(("age_ms", "is_seen_from_start"), [(0, True), (90_000, False)])
def test_an_older_connection_shows_that_the_start_was_missed(world, age_ms, is_seen_from_start):
    world.send(heartbeat(connection={"opened_ms": world.cluster.now_ms - age_ms}))
    world.run(1)
    assert world.summary.instances[0].is_seen_from_start is is_seen_from_start
