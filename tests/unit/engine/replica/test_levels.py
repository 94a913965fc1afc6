"""Tests for a replica's segment telemetry."""

from collections.abc import Iterable
from types import SimpleNamespace
from typing import Any, cast

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.producers.producer_state import ProducerState
from kafkalab.engine.log.segments.segment import SegmentInfo
from kafkalab.engine.replica.levels import ReplicaLevels
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.replica.segment_lists import SegmentLists
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import (
    LEVEL_INTERVAL_MS,
    SEGMENTS_INTERVAL_MS,
    SEGMENTS_REPORTED_MAX,
    SEGMENTS_SAMPLED_MAX,
    OlderSegmentsKey,
    ReplicaLevel,
    RetentionFacts,
    SegmentFacts,
    SegmentsKey,
    SegmentsLevel,
)
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink
from tests.unit.engine.replica.world import World

LOGS: Any = SimpleNamespace(cleaner=SimpleNamespace(facts=lambda log: None), check_interval_ms=lambda log: 0)


class FakeLog:
    """A stub log with only the attributes that telemetry reports."""

    topic_partition = TopicPartition("t", 0)
    log_start_offset = recovery_point = recovered_offset = 0
    latest_epoch = rolls_after_ms = -1
    leader_epochs = recently_deleted = ()
    producer_state = SimpleNamespace(last_stable_offset=lambda high_watermark: high_watermark, oldest_open_producer=-1)

    def __init__(self, bases: list[int], end: int, first_dirty_offset: int | None = None) -> None:
        self.log_end_offset = end
        self.first_dirty_offset = first_dirty_offset
        self.segment_count = len(bases)
        self.size_bytes = 100 * len(bases)
        self.config = LogConfig(retention_ms=1_000, cleanup_policy=frozenset({"delete", "compact"}), max_compaction_lag_ms=700)
        self._segments = [SegmentInfo(base, 100, base) for base in bases]
        self.producer_state = ProducerState()

    def last_stable_offset(self, high_watermark: int) -> int:
        return self.producer_state.last_stable_offset(high_watermark)

    def newest_aborted(self, count: int) -> list[object]:
        return []

    def last_write_ms(self) -> int:
        return -1

    def segments(self) -> list[SegmentInfo]:
        return list(self._segments)


def segments_level(log: Any, empty: dict[int, int] | None) -> Any:
    SegmentLists(1, sink := RecordingSink()).tell(log, empty)
    return sink.levels[SegmentsKey(1, *log.topic_partition)]


def test_a_segment_ends_where_the_next_starts_and_the_last_is_the_active_one() -> None:
    level = segments_level(FakeLog([0, 10, 25], 30, 10), {})
    assert level.segments == (
        SegmentFacts(0, 10, 100, 0, False),
        SegmentFacts(10, 25, 100, 10, False),
        SegmentFacts(25, 30, 100, 25, True),
    )
    assert (level.omitted, level.first_dirty_offset) == (0, 10)
    assert level.retention == RetentionFacts(deletes=True, retention_ms=1_000, retention_bytes=-1, segment_ms=700, segment_bytes=2**30)


def test_only_the_newest_segments_are_in_a_sample() -> None:
    sink = RecordingSink()
    lists = SegmentLists(1, sink)

    def tell(bases: Iterable[int]) -> tuple[Any, Any]:
        listed = list(bases)
        lists.tell(cast(Any, FakeLog(listed, listed[-1] + 1)), {})
        level, older = cast(Any, sink.levels[SegmentsKey(1, "t", 0)]), cast(Any, sink.levels[OlderSegmentsKey(1, "t", 0)])
        whole = (older.segments[-level.older :] if level.older else ()) + level.segments
        assert [segment.base_offset for segment in whole] == listed[-SEGMENTS_REPORTED_MAX:] and len(level.segments) <= SEGMENTS_SAMPLED_MAX
        assert [segment.end_offset for segment in whole[:-1]] == [segment.base_offset for segment in whole[1:]]
        assert [segment for segment in whole if segment.is_active] == [whole[-1]]
        return level, older

    end = SEGMENTS_REPORTED_MAX + 3
    level, older = tell(range(end))
    assert (level.omitted, level.first_dirty_offset) == (3, -1)
    # Neither rolls nor retention send the older segments again.
    assert tell(range(end + 5))[1] is older and tell(range(500, end + 5))[1] is older
    # The list of older segments is resent after many segment rolls, after the cleaner merges segments, or after a truncation.
    for bases in (range(500, end + 200), [500, *range(502, end + 200)], range(500, end)):
        before, older = older, tell(bases)[1]
        assert older is not before
    assert tell(range(end - 3, end))[1] is None


class FakePartition:
    """A stub replica with only the attributes that telemetry reports."""

    last_fetch = None
    topic_partition = TopicPartition("t", 0)
    is_changed = is_leader = False
    leader_epoch = 0
    high_watermark = 7
    isr = SimpleNamespace(committed=(1, 2))

    def __init__(self) -> None:
        self.log = FakeLog([0], 7)


class Heard:
    """A sink that records the time and log end offset of each update."""

    keeps_levels = True

    def __init__(self, clock: ManualClock) -> None:
        self._clock = clock
        self.offsets: list[tuple[float, int]] = []
        self.segments: list[tuple[float, int]] = []

    def emit(self, event: Event) -> None:
        raise AssertionError(event)

    def level(self, key: LevelKey, value: Level | None) -> None:
        if isinstance(value, ReplicaLevel):
            self.offsets.append((self._clock.now_ms(), value.log_end_offset))
        elif isinstance(value, SegmentsLevel):
            self.segments.append((self._clock.now_ms(), value.segments[-1].end_offset))


def test_all_nodes_are_sampled_at_the_same_times() -> None:
    clock = ManualClock()
    heard = Heard(clock)
    for node_id, marked_ms in ((1, 0.1), (2, 120.0), (3, 249.0)):
        clock.advance(marked_ms - clock.now_ms())
        ReplicaLevels(node_id=node_id, clock=clock, sink=heard, logs=LOGS).mark(cast(HostedPartition, FakePartition()))
        clock.advance(LEVEL_INTERVAL_MS)
    assert heard.offsets == [(50.0, 7), (150.0, 7), (250.0, 7)]
    clock.advance(SEGMENTS_INTERVAL_MS)
    assert heard.segments == [(SEGMENTS_INTERVAL_MS, 7)] * 3


def test_segments_and_offsets_are_sampled_at_the_same_time() -> None:
    clock = ManualClock()
    heard = Heard(clock)
    levels = ReplicaLevels(node_id=1, clock=clock, sink=heard, logs=LOGS)
    partition = FakePartition()
    levels.mark(cast(HostedPartition, partition))
    clock.advance(SEGMENTS_INTERVAL_MS - 1)
    partition.log.log_end_offset = 8
    levels.mark(cast(HostedPartition, partition))
    clock.advance(1)
    assert heard.offsets[-1] == heard.segments[-1] == (SEGMENTS_INTERVAL_MS, 8)
    clock.advance(2 * SEGMENTS_INTERVAL_MS)
    assert (len(heard.offsets), len(heard.segments)) == (2, 1)


def test_changed_retention_settings_are_sampled(world: World) -> None:
    world.create("orders", (1, 2), configs={"retention.ms": "60000"})
    world.settle(2 * SEGMENTS_INTERVAL_MS)

    def told() -> list[tuple[int, bool]]:
        levels = [broker.sink.levels[SegmentsKey(node_id, "orders", 0)] for node_id, broker in world.brokers.items() if node_id in (1, 2)]
        assert all(isinstance(level, SegmentsLevel) for level in levels)
        return [(cast(SegmentsLevel, level).retention.retention_ms, cast(SegmentsLevel, level).retention.deletes) for level in levels]

    assert told() == [(60_000, True)] * 2
    world.configure("orders", "retention.ms", "5000")
    world.configure("orders", "cleanup.policy", "compact")
    world.settle(2 * SEGMENTS_INTERVAL_MS)
    assert told() == [(5_000, False)] * 2
