"""Tests for the UI with a real cluster in ZooKeeper mode."""

import re
from collections.abc import Iterator

import pytest
from kazoo.client import KazooClient

from kafkalab import Lab
from kafkalab.ui.features.failover.controller_steps import controller_steps
from kafkalab.ui.features.why.answers import answer
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel
from tests.support.window.live_window import LiveWindow, live
from tests.support.window.shown_texts import painted_texts, tour

__all__ = ["live"]
pytestmark = [pytest.mark.thorough, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window_lab() -> Iterator[Lab]:
    with Lab(zookeeper=3, port=0, config={"zookeeper.session.timeout.ms": "4000"}) as lab:
        lab.create_topic("orders", partitions=3)
        yield lab


def tree_of(client: KazooClient, path: str = "/") -> Iterator[tuple[str, int, int]]:
    children, stat = client.get_children(path, include_data=True)
    yield path, stat.version, stat.ephemeralOwner
    for child in children:
        yield from tree_of(client, f"{path.rstrip('/')}/{child}")


def test_the_window_follows_both_failovers_and_has_the_tree_that_a_client_reads(live: LiveWindow) -> None:
    model, lab = live.context.cluster, live.lab
    live.wait(lambda: model.health.level is HealthLevel.HEALTHY)
    former = model.controller_id
    lab.kill(former)
    live.wait(lambda: (steps := controller_steps(model, model.now_ms)[1]) and all(step.event for step in steps))
    assert [step.headline for step in answer(model, Link.controller()).steps][:3] == [
        f"broker {former} killed",
        f"the ZooKeeper session for broker {former} expired",
        "the /controller znode no longer exists",
    ]
    lab.restart(former)
    leader = model.ensemble.leader_id
    lab.kill(leader)
    live.wait(lambda: model.ensemble.leader_id not in (-1, leader))
    lab.restart(leader)
    live.wait(lambda: model.health.level is HealthLevel.HEALTHY and model.controller_id == lab.describe().controller)
    client = KazooClient(lab.zookeeper_connect)
    client.start()
    try:
        live.wait(lambda: {(key.path, znode.version, znode.owner) for key, znode in model.ensemble.znodes.items()} == set(tree_of(client)))
    finally:
        client.stop()
        client.close()


def test_no_picture_or_table_speaks_of_a_quorum(live: LiveWindow) -> None:
    live.wait(lambda: live.context.cluster.health.level is HealthLevel.HEALTHY)
    found = set()
    for name, shown in tour(live, [Link.node(1), Link.node(201), Link.ensemble(), Link.of_partition("orders", 0)]):
        with painted_texts() as painted:
            shown.grab()
        found |= {(name, text) for text in painted if re.search("quorum|voter|metadata log|hexagon", text, re.IGNORECASE)}
    assert not found
