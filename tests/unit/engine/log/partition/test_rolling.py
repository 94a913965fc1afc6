"""Tests for rolling segments by size, by age and with jitter."""

from pathlib import Path

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import FileStorage
from kafkalab.engine.log.partition.rolling import must_roll
from kafkalab.engine.log.segments.segment import Segment
from kafkalab.engine.record.batch import Record, build_batch
from tests.unit.engine.log.conftest import OpenLog

TP = TopicPartition("orders", 0)


def segment(tmp_path: Path, first_timestamp: int) -> Segment:
    found = Segment(FileStorage(), tmp_path, 0, size=0, created_ms=1_000)
    found.note_batch(0, first_timestamp, 100, 4096)
    return found


def test_a_full_segment_is_rolled(tmp_path: Path) -> None:
    config = LogConfig(segment_bytes=200)
    assert not must_roll(segment(tmp_path, 5), config, TP, 100, 5, 1_000)
    assert must_roll(segment(tmp_path, 5), config, TP, 101, 5, 1_000)


def test_the_age_is_that_of_the_records_or_of_a_segment_without_timestamps(tmp_path: Path) -> None:
    config = LogConfig(segment_ms=50)
    assert not must_roll(segment(tmp_path, 5), config, TP, 1, 55, 9_999)
    assert must_roll(segment(tmp_path, 5), config, TP, 1, 56, 0)
    assert not must_roll(segment(tmp_path, -1), config, TP, 1, 9_999, 1_050)
    assert must_roll(segment(tmp_path, -1), config, TP, 1, -1, 1_051)


def test_jitter_rolls_the_same_segment_earlier_and_always_at_the_same_time(tmp_path: Path) -> None:
    config = LogConfig(segment_ms=1_000, segment_jitter_ms=500)
    found = [segment(tmp_path, 5), segment(tmp_path, 5)]
    ages = {next(age for age in range(2_000) if must_roll(segment_info, config, TP, 1, 5 + age, 0)) for segment_info in found}
    assert len(ages) == 1 and 500 <= ages.pop() <= 1_001


def test_the_age_of_a_segment_survives_a_restart(open_log: OpenLog) -> None:
    log = open_log(segment_ms=50)
    log.append_as_leader(build_batch([Record(0, 1_000, None, b"first")]), 0)
    log.close()
    log = open_log(clean=True, recovery_point=1, segment_ms=50)
    for timestamp in (1_040, 1_060):
        log.append_as_leader(build_batch([Record(0, timestamp, None, b"later")]), 0)
    assert [found.base_offset for found in log.segments()] == [0, 2]
