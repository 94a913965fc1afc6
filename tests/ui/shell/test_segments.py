"""Tests for the rows of the segment table."""

from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.topics.segment_rows import segment_rows, segment_state
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Replica
from tests.support.window import telemetry_samples as samples

COMPACTED = lv.SegmentFacts(0, 4_000, 1_000, 1_000, False)
PARTLY = lv.SegmentFacts(4_000, 6_000, 20_000, 2_000, False)
DIRTY = lv.SegmentFacts(6_000, 8_000, 20_000, 3_000, False)
ACTIVE = lv.SegmentFacts(8_000, 9_000, 10_000, -1, True)
ALL = (COMPACTED, PARTLY, DIRTY, ACTIVE)


def tell(model: ClusterModel, partition: int, node_id: int, segments: tuple[lv.SegmentFacts, ...], first_dirty: int = -1) -> None:
    key = lv.SegmentsKey(node_id, "orders", partition)
    level = lv.SegmentsLevel(segments=segments, omitted=0, first_dirty_offset=first_dirty)
    change = model.apply([], {key: level}, 0, model.now_ms)
    assert change.partitions


def test_segment_states_cover_active_closed_and_compaction_phases() -> None:
    assert [segment_state(segment, 5_000) for segment in ALL] == ["compacted", "partially compacted", "to be compacted", "active"]
    assert [segment_state(segment, -1) for segment in ALL] == ["closed", "closed", "closed", "active"]


def test_rows_are_the_newest_first_and_say_how_old() -> None:
    rows = segment_rows(Replica(1, segment_list=ALL), now_ms=63_000)
    assert [row.facts for row in rows] == list(reversed(ALL))
    assert (rows[0].age_ms, rows[0].state, rows[0].fate.setting) == (-1, "active", "retention.ms=-1")
    assert rows[1].age_ms == 60_000
    assert segment_rows(None, 0) == []


def test_gauges_reach_the_replica_and_stay_when_its_node_is_gone(model: ClusterModel, healthy: samples.SampleCluster) -> None:
    tell(model, 0, 1, ALL, 5_000)
    replica = model.topics["orders"].partitions[0].replicas[1]
    assert (replica.segment_list, replica.first_dirty_offset) == (ALL, 5_000)
    model.apply([], {lv.SegmentsKey(1, "orders", 0): None}, 0, model.now_ms)
    assert replica.segment_list == ALL
    model.apply([], {lv.SegmentsKey(9, "nothing", 0): lv.SegmentsLevel(segments=(), omitted=0, first_dirty_offset=-1)}, 0, model.now_ms)


def test_older_segments_are_joined_to_the_newest(model: ClusterModel, healthy: samples.SampleCluster) -> None:
    replica = model.topics["orders"].partitions[0].replicas[1]
    model.apply([], {lv.OlderSegmentsKey(1, "orders", 0): lv.OlderSegmentsLevel(segments=ALL[:3])}, 0, model.now_ms)
    # The last sample is not contiguous with the older segments.
    for newest, older, listed in ((ALL[3:], 3, ALL), (ALL[3:], 1, ALL[2:]), (ALL[2:], 2, ALL[2:])):
        level = lv.SegmentsLevel(segments=newest, older=older, omitted=0, first_dirty_offset=-1)
        model.apply([], {lv.SegmentsKey(1, "orders", 0): level}, 0, model.now_ms)
        assert replica.segment_list == listed
