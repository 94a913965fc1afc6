"""Tests for applications that were already at work when request capture began."""

import pytest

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
