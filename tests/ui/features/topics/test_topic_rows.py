"""Tests for the rows of the table of topics."""

from kafkalab.engine.telemetry.levels import SegmentFacts, SegmentsKey, SegmentsLevel
from kafkalab.ui.features.topics.rows import topic_row
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Topic
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec

EVENT_TIME_MS = 1_606_122_180_000


def test_the_last_write_is_not_the_event_time() -> None:
    model = ClusterModel()
    SampleCluster(topics=[TopicSpec("pulses", 1)], records_per_second=0).feed(model)
    segments = (SegmentFacts(0, 5, 100, EVENT_TIME_MS, is_active=True),)
    level = SegmentsLevel(segments=segments, omitted=0, first_dirty_offset=-1, last_write_ms=int(model.now_ms) - 60_000)
    topic = model.topics["pulses"]
    model.apply([], {SegmentsKey(topic.partitions[0].leader, "pulses", 0): level}, 0, model.now_ms)
    row = topic_row(topic, model.now_ms)
    assert row.idle_ms == 60_000
    assert not row.is_by_timestamp


def test_an_attached_clusters_timestamp_is_marked_as_one() -> None:
    row = topic_row(Topic("pulses"), EVENT_TIME_MS + 5_000, newest_ms=EVENT_TIME_MS)
    assert row.idle_ms == 5_000
    assert row.is_by_timestamp
