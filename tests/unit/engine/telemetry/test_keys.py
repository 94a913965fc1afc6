from typing import Any, NamedTuple, get_type_hints

import pytest

from kafkalab.analysis.recording.classes import KEY_CLASSES
from kafkalab.cluster.snapshot import keys_of_host, keys_of_node
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime
from kafkalab.engine.telemetry.share import InFlightKey
from kafkalab.engine.telemetry.view import LevelChanges


class GreetingKey(NamedTuple):
    kind: str = "greeting"

    @staticmethod
    def spec() -> KeySpec[str]:
        return KeySpec(str, Lifetime.HOST)


def test_the_hub_carries_a_gauge_that_no_table_lists() -> None:
    hub = TelemetryHub()
    reader = hub.open_reader()
    hub.level(GreetingKey(), "hello")
    assert reader.drain() == ([], {GreetingKey(): "hello"}, 0)
    assert keys_of_host(hub.levels()) == [GreetingKey()]


def test_keys_of_different_classes_cannot_be_equal() -> None:
    assert {key_class._fields[-1] for key_class in KEY_CLASSES} == {"kind"}
    assert len({key_class._field_defaults["kind"] for key_class in KEY_CLASSES}) == len(KEY_CLASSES)


@pytest.mark.parametrize("key_class", KEY_CLASSES)
def test_a_gauge_has_the_fields_that_its_lifetime_needs(key_class: Any) -> None:
    spec = key_class.spec()
    value_fields = get_type_hints(spec.value_type)
    assert ("coordinator_epoch" in value_fields) == (spec.lifetime is Lifetime.COORDINATOR)
    assert ("controller_since_ms" in value_fields) == (spec.lifetime is Lifetime.CONTROLLER)
    if spec.lifetime is Lifetime.NODE:
        assert "node_id" in key_class._fields


def test_gauges_that_end_with_a_node_also_end_with_the_host() -> None:
    of_first_node = [lv.NodeKey(1), InFlightKey(1, "workers", "jobs", 0)]
    of_host = [*of_first_node, lv.NodeKey(2), lv.ClockKey(1), lv.LinksKey()]
    keys = [*of_host, lv.BrokerKey(1), lv.GroupKey("workers"), lv.RefusalsKey(1, False)]
    assert keys_of_node(1, keys) == of_first_node
    assert keys_of_host(keys) == of_host


def test_the_view_selects_by_key_class_and_finds_the_elected_replica() -> None:
    hub = TelemetryHub()
    deposed, elected = lv.ReplicaLevel(True, 0, 0, 5, 5, 100, 1), lv.ReplicaLevel(True, 1, 0, 9, 9, 180, 1)
    replicas = {lv.ReplicaKey(1, "jobs", 0): deposed, lv.ReplicaKey(2, "jobs", 0): elected}
    hub.take_in([], replicas, 0)
    assert hub.view().leader_replica("jobs", 0) is None

    hub.level(lv.PartitionKey("jobs", 0), lv.PartitionLevel(2, 1, 1, (1, 2), (2,)))
    view = hub.view()
    assert view.leader_replica("jobs", 0) == elected
    assert view.of(lv.ReplicaKey) == replicas
    assert view.get(lv.SegmentsKey(1, "jobs", 0)) is None


def test_changes_include_removed_gauges() -> None:
    skew = lv.ClockLevel(offset_seconds=5.0)
    changes = LevelChanges({lv.ClockKey(1): skew, lv.NodeKey(1): None, lv.ClockKey(2): None})
    assert changes.of(lv.ClockKey) == [(lv.ClockKey(1), skew), (lv.ClockKey(2), None)]
    assert not changes.of(lv.TopicKey)
    assert changes.touches(lv.TopicKey, lv.NodeKey)
    assert not changes.touches(lv.TopicKey)
