"""Tests that a fault excuses only the applications that it touched."""

import pytest

from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.events import NodeStopped, PartitionChanged
from kafkalab.engine.telemetry.rules import AppliedRule, Effect, RuleHit
from tests.unit.analysis.findings.scene import Scene
from tests.unit.analysis.findings.test_consumers import join, read
from tests.unit.analysis.findings.test_rejections import look_up, write

NAMES = ("billing", "billing-peer", "shop")


@pytest.fixture
def scene():
    """Two members of one group read from broker 2, and an unrelated producer writes to broker 3. All are connected to broker 1."""
    scene = Scene()
    scene.create_topic("orders", broker=2)
    scene.create_topic("refunds", broker=3)
    for name in ("billing", "billing-peer"):
        scene.send(join(client_id=name), read(0, 1, client_id=name))
    scene.send(write(topic="refunds"))
    return scene


def excused(scene):
    return [name for name in NAMES if scene.cluster.excuses(name)]


def hit(scene, name, effect=Effect.DELAY):
    scene.event(RuleHit, applied=AppliedRule(1, effect), hits=1, api="Fetch", client_id=name, subject="", held_id=0, application=name)


@pytest.mark.parametrize(("target", "names"), [("shop", ["shop"]), ("billing", ["billing", "billing-peer"])])
def test_a_rule_touches_its_application_and_the_other_members_of_its_groups(scene, target, names):
    hit(scene, target)
    assert excused(scene) == names


def test_a_captured_request_shows_a_rule_too(scene):
    row = read(0, 1, client_id="billing")
    row._rare = row._rare._replace(rule=tuple(AppliedRule(1, Effect.DELAY)))
    scene.send(row)
    assert excused(scene) == ["billing", "billing-peer"]


def test_an_excuse_expires(scene):
    hit(scene, "shop")
    scene.wait(11)
    assert excused(scene) == []
    assert scene.cluster.excuses("shop", within_ms=12_000)


@pytest.mark.parametrize(("node_id", "names"), [(1, list(NAMES)), (2, ["billing", "billing-peer"]), (3, ["shop"]), (4, [])])
def test_a_broker_fault_spares_the_applications_that_do_not_use_the_broker(scene, node_id, names):
    scene.event(NodeStopped, node_id=node_id, cause="")
    assert excused(scene) == names


def test_a_broker_fault_touches_the_groups_that_the_broker_coordinates(scene):
    details = {"generation": 1, "protocol_type": "consumer", "protocol": "range", "leader_id": "a", "members": ()}
    scene.cluster.take_levels({lv.GroupKey("billing"): lv.GroupLevel(coordinator_id=4, state="Stable", **details)})
    scene.event(NodeStopped, node_id=4, cause="")
    assert excused(scene) == ["billing", "billing-peer"]


def test_a_leader_change_touches_the_applications_that_use_the_topic(scene):
    epochs = {"old_leader_epoch": 0, "new_leader_epoch": 1, "old_isr": (2, 3), "new_isr": (2, 3)}
    scene.event(PartitionChanged, topic="refunds", partition=0, old_leader=3, new_leader=2, cause="", **epochs)
    assert excused(scene) == ["shop"]


def test_a_later_fault_elsewhere_does_not_end_an_excuse(scene):
    scene.event(NodeStopped, node_id=3, cause="")
    scene.wait(1)
    scene.event(NodeStopped, node_id=4, cause="")
    assert excused(scene) == ["shop"]


def test_an_application_that_starts_after_a_fault_is_excused(scene):
    scene.event(NodeStopped, node_id=4, cause="")
    scene.send(write(topic="refunds", client_id="latecomer"))
    assert scene.cluster.excuses("latecomer")


def test_a_new_instance_of_a_spared_application_is_excused(scene):
    scene.event(NodeStopped, node_id=4, cause="")
    row = look_up()
    row.origin = row.origin._replace(connection=row.connection._replace(id=99, application="shop", instance="10.0.0.7"))
    scene.send(row)
    assert excused(scene) == ["shop"]


def test_a_network_fault_excuses_every_application_while_it_lasts(working):
    assert not working.cluster.excuses("billing.py")
    working.cluster.take_levels({lv.LinksKey(): lv.LinksLevel(links=())})
    working.work(30)
    assert working.cluster.excuses("billing.py")
    working.cluster.take_levels({lv.LinksKey(): None})
    working.work(11)
    assert not working.cluster.excuses("billing.py")
