import importlib
import pkgutil
from typing import Any, get_args, get_type_hints

import pytest

from kafkalab.cluster.snapshot import keys_of_host, keys_of_node
from kafkalab.engine import telemetry
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Lifetime
from kafkalab.engine.telemetry.share import InFlightKey
from kafkalab.engine.telemetry.view import LevelChanges


def defined_key_classes() -> set[type]:
    modules = [importlib.import_module(found.name) for found in pkgutil.iter_modules(telemetry.__path__, f"{telemetry.__name__}.")]
    classes = {value for module in modules for value in vars(module).values() if isinstance(value, type) and issubclass(value, tuple)}
    return {found for found in classes if found.__name__.endswith("Key") or hasattr(found, "spec")}


def test_every_key_class_is_declared() -> None:
    assert defined_key_classes() == set(lv.KEY_SPECS), "Give the key a spec() method and add it to LevelKey."
    assert {spec.value_type for spec in lv.KEY_SPECS.values()} == set(get_args(lv.Level)), "Add the value type to Level."


def test_keys_of_different_classes_cannot_be_equal() -> None:
    assert {key_class._fields[-1] for key_class in lv.KEY_SPECS} == {"kind"}
    assert len({key_class._field_defaults["kind"] for key_class in lv.KEY_SPECS}) == len(lv.KEY_SPECS)


@pytest.mark.parametrize("key_class", lv.KEY_SPECS)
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
