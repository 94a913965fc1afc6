"""Tests for cleanly closing a broker's logs on a slow disk."""

import logging
import uuid
from pathlib import Path

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.manager.closing import CLOSING_MAX
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.telemetry.levels import LogsKey, LogsLevel
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink
from tests.support.fakes.slow_storage import SlowStorage

COUNT = 3 * CLOSING_MAX
SYNC_MS = 100.0


class House:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.clock = ManualClock()
        self.sink = RecordingSink()
        self.storage = SlowStorage()
        self.manager = LogManager([path], LogConfig(), self.clock, self.storage, self.sink, 1)
        self.manager.load()
        self.ends: list[str] = []

    def fill(self) -> None:
        for number in range(COUNT):
            log = self.manager.get_or_create(TopicPartition("t", number), uuid.UUID(int=7), LogConfig())
            self.storage.sync_all()
            log.append_as_leader(build_batch([Record(0, 1, None, b"x")]), 0)
        self.storage.directories.clear()

    @property
    def is_marked(self) -> bool:
        return (self.path / ".kafka_cleanshutdown").exists()


@pytest.fixture
def house(tmp_path: Path) -> House:
    house = House(tmp_path / "logs")
    house.fill()
    return house


def test_logs_close_in_parallel_before_the_clean_shutdown_marker_is_written(house: House, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab.engine.log.manager.progress")
    house.manager.close(5, house.ends.append)
    most, levels = 0, []
    while house.storage.tasks:
        assert not house.ends
        most = max(most, len(house.storage.tasks))
        house.clock.advance(SYNC_MS)
        house.storage.sync_one()
        level = house.sink.levels.get(LogsKey(1))
        assert level is None or not house.is_marked
        if isinstance(level, LogsLevel) and level not in levels:
            levels.append(level)
    assert house.ends == [""] and house.is_marked
    assert most == CLOSING_MAX
    assert sorted(house.storage.directories) == sorted([f"t-{number}" for number in range(COUNT)] + ["logs"] * 4), (
        "each once, and theirs for each of three checkpoints and the marker"
    )
    assert levels[0] == LogsLevel(work="closing", done=0, total=COUNT) and len(levels) > COUNT // 3
    assert house.sink.levels.get(LogsKey(1)) is None
    said = [record.getMessage() for record in caplog.records]
    assert (
        said[0] == f"broker 1: closing logs (20 of {COUNT} done)"
        and said[-1] == f"broker 1: closing logs took 4.8 s ({COUNT} of {COUNT} done)"
    )
    again = House(house.path)
    assert again.manager.clean_shutdown_epoch == 5 and len(again.manager.logs()) == COUNT
    assert not any(log.recovered for log in again.manager.logs())
    again.manager.close(6, again.ends.append)
    assert len(again.storage.tasks) < CLOSING_MAX, "logs that nothing was appended to wait for no disk"


@pytest.mark.expects_warnings
def test_a_disk_error_on_close_leaves_no_clean_shutdown_marker(house: House) -> None:
    house.manager.close(5, house.ends.append)
    house.storage.sync_one(OSError(5, "Input/output error", "t-0"))
    house.storage.sync_all()
    assert len(house.ends) == 1 and "Error while flushing the log t-0: Input/output error" in house.ends[0]
    assert not house.is_marked


def test_a_kill_during_close_leaves_no_clean_shutdown_marker(house: House) -> None:
    house.manager.close(5, house.ends.append)
    for _ in range(COUNT // 2):
        house.storage.sync_one()
    house.manager.abandon()
    again = House(house.path)
    assert again.manager.clean_shutdown_epoch == -1
    assert [log.log_end_offset for log in again.manager.logs()] == [1] * COUNT
