"""Tests for creating logs on a slow disk: which appends must wait, and how many syncs are needed."""

import uuid
from pathlib import Path

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.log.manager.new_logs import SYNCING_MAX
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink
from tests.support.fakes.slow_storage import SlowStorage
from tests.support.windows import needs_syncs_of_names

TOPIC_ID = uuid.UUID(int=7)


class House:
    def __init__(self, path: Path) -> None:
        self.storage = SlowStorage()
        self.manager = LogManager([path / "logs"], LogConfig(), ManualClock(), self.storage, RecordingSink(), 1)
        self.manager.load()
        self.gate = self.manager.append_gate
        self.events: list[str] = []

    def make(self, count: int) -> list[Log]:
        return [self.manager.get_or_create(TopicPartition("t", number), TOPIC_ID, LogConfig()) for number in range(count)]

    def hold(self, name: str, *logs: Log) -> bool:
        return self.gate.hold(logs, lambda: self.events.append(name))


@pytest.fixture
def house(tmp_path: Path) -> House:
    return House(tmp_path)


@needs_syncs_of_names
def test_many_new_logs_wait_for_no_disk_and_share_the_sync_of_their_directory(house: House) -> None:
    logs = house.make(100)
    assert all(log.is_new for log in logs)
    assert len(house.storage.tasks) == SYNCING_MAX + 1, "a few at a time, and the directory"
    house.storage.sync_all()
    assert not any(log.is_new for log in logs) and not house.gate
    assert house.storage.directories.count("logs") == 2, "once for the first, once for those that came meanwhile"
    assert len(house.storage.directories) == 102
    logs[50].append_as_leader(build_batch([Record(0, 1, None, b"x")]), 0)
    logs[50].flush(lambda refusal: house.events.append(f"flushed: {refusal}"))
    house.storage.sync_all()
    assert house.events == ["flushed: None"] and house.storage.directories.count("logs") == 2


def test_an_append_continues_when_all_its_logs_are_on_the_disk(house: House) -> None:
    logs = house.make(20)
    assert house.hold("both", logs[18], logs[19], logs[18])
    assert house.hold("one", logs[17])
    while len(house.events) < 2:
        house.storage.sync_one()
    assert house.events == ["both", "one"] and logs[16].is_new, "logs that appends wait for come first"
    assert not house.hold("nothing to wait for", logs[17], logs[19])


def test_appends_to_one_log_stay_in_order(house: House) -> None:
    first, second = house.make(2)
    assert house.hold("a: both", first, second)

    def then() -> None:
        house.events.append("b: first")
        assert house.hold("d: first", first), "those that wait already come before"

    assert house.gate.hold((first,), then)
    assert house.hold("c: first", first)
    house.storage.sync_one()
    assert not first.is_new and second.is_new and house.events == []
    house.storage.sync_all()
    assert house.events == ["a: both", "b: first", "c: first", "d: first"]
    assert not house.gate


def test_no_append_waits_for_ever_for_a_deleted_log(house: House) -> None:
    logs = house.make(20)
    assert house.hold("deleted", logs[19])
    for log in logs:
        house.manager.delete(log.topic_partition)
    house.storage.sync_all()
    assert house.events == ["deleted"] and not house.gate


def test_a_kill_before_a_log_was_ready_leaves_it_new(house: House, tmp_path: Path) -> None:
    house.make(3)
    house.manager.abandon()
    again = House(tmp_path)
    (log, *_) = again.manager.logs()
    assert log.is_new and log.topic_id == TOPIC_ID and len(again.gate) == 3
    again.storage.sync_all()
    assert not log.is_new
