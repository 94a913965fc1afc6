"""Tests that predicted segment deletions match what the engine deletes."""

from dataclasses import dataclass
from math import inf

from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.partition.retention import expired_segments
from kafkalab.engine.telemetry.levels import RetentionFacts, SegmentFacts
from kafkalab.ui.model.diagnoses.retention import closing_words, fates, plain_span, policy_words

NOW_MS = 1_000_000
DAY_MS = 86_400_000


@dataclass
class FakeSegment:
    """The part of a segment that retention uses."""

    base_offset: int
    size: int
    timestamp: int

    def largest_timestamp(self) -> int:
        return self.timestamp


def said(segments: list[SegmentFacts], retention: RetentionFacts, *, log_start: int = 0, rate: float = 0.0) -> list[str]:
    found = fates(
        segments, retention, log_start_offset=log_start, high_watermark=segments[-1].end_offset, now_ms=NOW_MS, bytes_per_second=rate
    )
    return [str(fate) for fate in found]


@given(
    sizes=st.lists(st.integers(1, 50), min_size=1, max_size=8),
    ages_ms=st.lists(st.integers(0, 100), min_size=8, max_size=8),
    cleanup=st.sampled_from(["delete", "compact", "compact,delete"]),
    retention_ms=st.integers(-1, 100),
    retention_bytes=st.integers(-1, 200),
    log_start=st.integers(0, 90),
    uncommitted=st.integers(0, 30),
)
def test_the_engine_deletes_what_is_due_at_the_next_check(
    sizes: list[int], ages_ms: list[int], cleanup: str, retention_ms: int, retention_bytes: int, log_start: int, uncommitted: int
) -> None:
    config = LogConfig(cleanup_policy=frozenset(cleanup.split(",")), retention_ms=retention_ms, retention_bytes=retention_bytes)
    end = 10 * len(sizes)
    high_watermark = max(end - uncommitted, 0)
    log_start = min(log_start, high_watermark)
    held = [FakeSegment(10 * at, size, NOW_MS - age_ms) for at, (size, age_ms) in enumerate(zip(sizes, ages_ms, strict=False))]
    expired = expired_segments(
        held,  # type: ignore[arg-type]
        config,
        log_start_offset=log_start,
        log_end_offset=end,
        high_watermark=high_watermark,
        wall_ms=NOW_MS,
    )
    told = fates(
        [
            SegmentFacts(segment.base_offset, segment.base_offset + 10, segment.size, segment.timestamp, segment is held[-1])
            for segment in held
        ],
        RetentionFacts(config.deletes_old_segments, retention_ms, retention_bytes),
        log_start_offset=log_start,
        high_watermark=high_watermark,
        now_ms=NOW_MS,
    )
    gone = sum(count for count, _ in expired)
    assert [fate.due_ms == 0 for fate in told] == [True] * gone + [False] * (len(held) - gone)


def test_each_segment_has_a_time_and_a_setting() -> None:
    old, newer = SegmentFacts(0, 10, 400, NOW_MS - 3_000, False), SegmentFacts(10, 20, 300, NOW_MS - 1_000, False)
    active = SegmentFacts(20, 25, 100, NOW_MS, True)
    segments = [old, newer, active]
    assert said(segments, RetentionFacts(retention_ms=7 * DAY_MS)) == [
        "in 6 d 23 h · retention.ms", "in 6 d 23 h · retention.ms", "in 7 d · retention.ms",
    ]  # fmt: skip
    assert said(segments, RetentionFacts(retention_ms=2_000))[0] == "at the next retention check · retention.ms"
    assert said(segments, RetentionFacts(retention_bytes=1_000))[:2] == [
        "after another 600 B · retention.bytes",
        "after another 900 B · retention.bytes",
    ]
    assert said(segments, RetentionFacts()) == ["kept · retention.ms=-1"] * 3
    assert said(segments, RetentionFacts(deletes=False, retention_ms=2_000)) == ["kept · cleanup.policy=compact"] * 3
    assert said(segments, RetentionFacts(), log_start=10)[0] == "at the next retention check · log start offset"
    assert said([*segments[:2], SegmentFacts(20, 20, 0, -1, True)], RetentionFacts(retention_ms=0))[2] == "kept · empty"


def test_the_earlier_of_size_and_age_is_shown_and_the_other_in_the_tip() -> None:
    segments = [SegmentFacts(0, 10, 400, NOW_MS, False), SegmentFacts(10, 20, 300, NOW_MS, True)]
    both = RetentionFacts(retention_ms=60_000, retention_bytes=1_300)
    assert said(segments, both)[0] == "in 1 min · retention.ms", "there are no writes"
    assert said(segments, both, rate=10.0)[0] == "in 1 min · retention.ms", "1 000 bytes take 100 s"
    assert said(segments, both, rate=100.0)[0] == "after another 1.00 kB · retention.bytes"
    fate = fates(segments, both, log_start_offset=0, high_watermark=20, now_ms=NOW_MS, bytes_per_second=100.0)[0]
    assert fate.due_ms == 10_000 < inf
    assert "Otherwise, in 1 min · retention.ms" in fate.reason() and "retention.bytes=1300" in fate.reason()


def test_a_segment_waits_for_an_older_one_that_is_kept() -> None:
    late = SegmentFacts(0, 10, 1, NOW_MS + 5_000, False)  # a producer's clock was ahead
    segments = [late, SegmentFacts(10, 20, 1, NOW_MS - 9_000, False), SegmentFacts(20, 21, 1, NOW_MS, True)]
    assert said(segments, RetentionFacts(retention_ms=1_000)) == ["in 6 s · retention.ms"] * 3


def test_the_policy_and_the_end_of_the_active_segment_in_words() -> None:
    week = RetentionFacts(retention_ms=7 * DAY_MS, segment_ms=DAY_MS, segment_bytes=10**9)
    assert policy_words(week) == "kept for 7 d (retention.ms)"
    assert (
        policy_words(week._replace(retention_bytes=10**6)) == "kept for 7 d (retention.ms), with a size limit of 1.00 MB (retention.bytes)"
    )
    assert policy_words(RetentionFacts()) == "kept forever (retention.ms=-1)"
    assert policy_words(RetentionFacts(deletes=False)) == "compacted by key (cleanup.policy=compact)"
    assert (
        closing_words(week) == "New records are appended to this segment. It rolls when it reaches 1.00 GB (segment.bytes), or 1 d "
        "after its first record (segment.ms)."
    )
    assert closing_words(RetentionFacts()) == ""
    assert [plain_span(ms) for ms in (100, 60_000, 90_000, 3_600_000, DAY_MS + 3_600_000)] == [
        "100 ms",
        "1 min",
        "1 min 30 s",
        "1 h",
        "1 d 1 h",
    ]
