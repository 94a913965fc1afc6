"""Tests for the explanations of why compaction or retention has not run yet."""

from typing import Any

import pytest

from kafkalab.engine.telemetry.events import NodeStarted
from kafkalab.engine.telemetry.levels import RetentionFacts, SegmentFacts
from kafkalab.engine.telemetry.outlines import CleanerFacts, CleanerLimit, CleanerState, OutlineLevel
from kafkalab.ui.features.topics.cleaning_reasons import cleaning_words
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Replica

DAY_MS = 86_400_000
DIRTY = CleanerFacts(clean_bytes=9_000, cleanable_bytes=1_000, first_uncleanable_offset=1_200)


@pytest.fixture
def model() -> ClusterModel:
    model = ClusterModel()
    model.apply([NodeStarted(at_ms=0, node_id=1, role="broker", address="", pid=0)], {}, 0, 1_700_000_000_000)
    return model


def words(model: ClusterModel, cleaner: CleanerFacts | None, retention_ms: int = -1, **from_now_ms: int) -> str:
    times: dict[str, Any] = {name: model.now_ms + span_ms for name, span_ms in from_now_ms.items()}
    replica = Replica(
        1,
        size_bytes=100,
        segments=1,
        segment_list=(SegmentFacts(0, 10, 100, int(model.now_ms) - 1, True),),
        retention=RetentionFacts(retention_ms=retention_ms, segment_bytes=10**9),
        outline=OutlineLevel(cleaner=cleaner, check_interval_ms=15_000, **times),
    )
    return cleaning_words(model, replica)


@pytest.mark.parametrize(
    ("cleaner", "said"),
    [
        (DIRTY, "when more than 50% of the log is dirty (min.cleanable.dirty.ratio). Currently 1.00 kB of 10.0 kB is dirty."),
        (DIRTY._replace(state=CleanerState.DUE), "The log cleaner checks every 15 s"),
        (DIRTY._replace(state=CleanerState.DUE, is_overdue=True), "older than max.compaction.lag.ms"),
        (DIRTY._replace(state=CleanerState.RUNNING), "Compaction is running."),
        (DIRTY._replace(state=CleanerState.OFF), "cleaner is disabled"),
        (DIRTY._replace(state=CleanerState.MOVING), "while the log is being moved"),
        (DIRTY._replace(state=CleanerState.FAILED, cause="a bad batch"), "until the broker restarts: a bad batch"),
        (DIRTY._replace(limit=CleanerLimit.OPEN_TRANSACTION), "An open transaction is blocking compaction at offset 1,200."),
        (DIRTY._replace(limit=CleanerLimit.HIGH_WATERMARK), "not fully replicated"),
        (CleanerFacts(clean_bytes=1), "The log is fully compacted."),
        (CleanerFacts(), "The log is empty."),
    ],
)
def test_the_cleaners_verdict(model: ClusterModel, cleaner: CleanerFacts, said: str) -> None:
    assert said in words(model, cleaner)


def test_times_count_down_by_the_brokers_clock(model: ClusterModel) -> None:
    young = CleanerFacts(limit=CleanerLimit.MIN_LAG, limit_ends_ms=int(model.now_ms) + 120_001)
    assert "for another 2 min (min.compaction.lag.ms)" in words(model, young)
    assert words(model, CleanerFacts(), rolls_after_ms=6 * DAY_MS, delete_horizon_ms=DAY_MS) == (
        "The active segment is never cleaned. It will roll when it reaches 1.00 GB, "
        "or on the first write after it reaches its maximum age in 6 d. "
        "Tombstones and markers are kept for another 1 d (delete.retention.ms)."
    )
    assert words(model, CleanerFacts(), rolls_after_ms=2**62).endswith("it rolls at 1.00 GB (segment.bytes).")
    model.nodes[1].clock_offset_s = 7 * 86_400
    later = words(model, CleanerFacts(), rolls_after_ms=6 * DAY_MS, delete_horizon_ms=DAY_MS)
    assert "will roll when the next record arrives" in later and "The next compaction removes tombstones" in later


def test_retention(model: ClusterModel) -> None:
    assert words(model, None, 7 * DAY_MS + 1) == "Retention deletes whole segments. The oldest will be deleted in 7 d (retention.ms)."
    assert words(model, None, 0).startswith(
        "The oldest segment has expired (retention.ms). The broker checks for expired segments every 15 s"
    )
    assert words(model, None).endswith("nothing is deleted by age or size.")
    assert cleaning_words(model, Replica(1)) == ""
