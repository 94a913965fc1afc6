import math
from typing import Any

import pytest
from msgspec import inspect, msgpack

from kafkalab.analysis.recording.classes import EVENTS, KEYS, LEVELS_BY_KEY, classes_in, current_layouts, needs_rearranging
from kafkalab.analysis.recording.frames import RecordedFrame, decode_frames, encode_frame, join_frames
from kafkalab.common.texts import Translatable
from kafkalab.engine.telemetry.events import Event, NodeKilled, OffsetMove, OffsetsReset
from kafkalab.engine.telemetry.levels import PartitionKey, PartitionLevel, TopicKey
from kafkalab.engine.telemetry.rules import Rule, RuleChanged
from tests.support.telemetry_classes import telemetry_classes
from tests.unit.analysis.recording.samples import START_MS, TEXT, frame_of_everything

KILLED = {"at_ms": 5.0, "node_id": 1, "cause": "you"}
PARTITION = [["orders", 0, "partition"], [1, 2, 3, [1], [1]]]


def through_bytes(frame: RecordedFrame, layouts: Any = None) -> RecordedFrame:
    (read,) = decode_frames(join_frames([encode_frame(frame)]), layouts, -math.inf, math.inf)
    return read


def read(events: Any = (), levels: Any = (), layouts: Any = None) -> RecordedFrame:
    (frame,) = decode_frames(msgpack.encode([[START_MS, 0, events, levels]]), layouts, -math.inf, math.inf)
    return frame


def test_the_table_has_every_event_and_gauge_and_no_name_twice() -> None:
    assert set(EVENTS.values()) == telemetry_classes(Event)
    assert set(KEYS.values()) == {kind for kind in telemetry_classes(tuple) if kind.__name__.endswith("Key") or hasattr(kind, "spec")}
    assert LEVELS_BY_KEY.keys() == KEYS.keys()
    described = inspect.multi_type_info([*EVENTS.values(), *KEYS.values(), *LEVELS_BY_KEY.values()])
    assert len({type_info.cls for top in described for type_info in classes_in(top)}) == len(current_layouts())


@pytest.mark.parametrize("layouts", [None, current_layouts()], ids=["as it is", "by the names of fields"])
def test_every_telemetry_class_round_trips(layouts: Any) -> None:
    frame = frame_of_everything()
    assert repr(through_bytes(frame, layouts)) == repr(frame)


def test_a_text_keeps_its_templates_for_translation() -> None:
    (event,) = through_bytes(RecordedFrame([NodeKilled(at_ms=1.0, node_id=1, cause=TEXT)], {}, 0, START_MS)).events
    first = event.cause.values["part0"]
    assert (first.template, first.meaning, first.values) == ("broker {id} lost {count:,} records", "sample", {"id": 2, "count": 12_345})
    assert isinstance(event.cause.values["part1"], Translatable)


@pytest.mark.parametrize("template", ["{a.__class__}", "{a[0]}", "{a:>999999999}", "{a:{a}}", "{missing}", "{}", "{", "{a:d}", "{a}" * 99])
def test_a_template_that_does_more_than_fill_in_values_becomes_plain_text(template: str) -> None:
    cause = msgpack.Ext(1, msgpack.encode(["as stored", template, "", {"a": "x"}]))
    (event,) = read([["NodeKilled", {**KILLED, "cause": cause}]]).events
    assert event.cause == "as stored" and type(event.cause) is str


def test_unknown_classes_and_fields_are_skipped_and_missing_fields_get_defaults() -> None:
    layouts = {
        **current_layouts(),
        "PartitionLevel": ("isr", "future", "replicas", "leader", "leader_epoch", "partition_epoch", "recovering"),
        "OffsetMove": ("new", "old", "topic", "partition"),
    }
    reset = {"at_ms": 5.0, "node_id": 1, "group_id": "g", "moves": [[9, 4, "orders", 0]], "future": 1}
    frame = read(
        [["Future", {}], ["os.system", {}], ["OffsetsReset", reset]],
        [["FutureKey", [[[], []]]], ["PartitionKey", [[PARTITION[0], [[1], "?", [1, 2], 1, 2, 3, True]]]]],
        layouts,
    )
    assert frame.events == [OffsetsReset(at_ms=5.0, node_id=1, group_id="g", moves=(OffsetMove("orders", 0, 4, 9),))]
    assert frame.levels == {PartitionKey("orders", 0): PartitionLevel(1, 2, 3, (1, 2), (1,), recovering=True)}


@pytest.mark.parametrize(
    ("kept", "is_needed"), [(slice(None), False), (slice(-1), False), (slice(1, None), True), (slice(None, None, -1), True)]
)
def test_fields_added_at_the_end_need_no_rearranging(kept: slice, is_needed: bool) -> None:
    layouts = {**current_layouts(), "PartitionLevel": PartitionLevel._fields[kept]}
    assert needs_rearranging(PartitionLevel, layouts) == is_needed


def test_a_field_that_an_older_version_lacked_gets_its_default() -> None:
    frame = read(levels=[["PartitionKey", [PARTITION]]], layouts={**current_layouts(), "PartitionLevel": PartitionLevel._fields[:5]})
    assert frame.levels == {PartitionKey("orders", 0): PartitionLevel(1, 2, 3, (1,), (1,))}


@pytest.mark.parametrize(
    "wrong", [{"node_id": "1"}, {"cause": None}, {"cause": msgpack.Ext(1, b"?")}, {"at_ms": 1e300}, {"at_ms": math.nan}]
)
def test_an_event_with_a_wrong_value_is_skipped(wrong: dict[str, Any]) -> None:
    assert read([["NodeKilled", {**KILLED, **wrong}], ["NodeKilled", KILLED]]).events == [NodeKilled(**KILLED)]


@pytest.mark.parametrize(
    "wrong", [[["other", 0, "topic"], PARTITION[1]], [["other", 0], [1, 2, 3, "1", [1]]], [["other", 0], {"leader": 1}], [["other"]], 7]
)
def test_a_gauge_with_a_wrong_value_is_skipped_alone(wrong: Any) -> None:
    assert read(levels=[["PartitionKey", [wrong, PARTITION]]]).levels == {PartitionKey("orders", 0): PartitionLevel(1, 2, 3, (1,), (1,))}


def test_an_unencodable_item_does_not_affect_others() -> None:
    huge = RuleChanged(at_ms=1.0, node_id=-1, rule_id=1, rule=Rule(seed=10**30), change="added")
    events = [huge, NodeKilled(at_ms=1.0, node_id=1, cause="/data/\udcff"), NodeKilled(**KILLED)]
    assert through_bytes(RecordedFrame(events, {TopicKey("gone"): None}, 0, START_MS)) == (
        events[2:],
        {TopicKey("gone"): None},
        0,
        START_MS,
    )
