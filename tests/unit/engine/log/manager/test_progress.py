"""Tests for the log loading progress that a broker reports during startup."""

import threading
import uuid
from pathlib import Path

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import FileStorage, StorageError
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import LOGS_INTERVAL_MS, LogsKey, LogsLevel
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink

NODE = 4


class SlowStorage(FileStorage):
    """Each log takes a while to open."""

    def __init__(self, clock: ManualClock) -> None:
        super().__init__()
        self._clock = clock

    def make_dirs(self, path: Path) -> None:
        if path.name.startswith("orders-"):
            self._clock.advance(LOGS_INTERVAL_MS)
        super().make_dirs(path)


class ToldOneByOne(RecordingSink):
    """Records every progress update, not only the latest."""

    def __init__(self) -> None:
        super().__init__()
        self.told: list[LogsLevel | None] = []

    def level(self, key: LevelKey, value: Level | None) -> None:
        super().level(key, value)
        if key == LogsKey(NODE):
            assert value is None or isinstance(value, LogsLevel)
            self.told.append(value)


def start(dirs: list[Path]) -> tuple[LogManager, ToldOneByOne]:
    clock, sink = ManualClock(), ToldOneByOne()
    manager = LogManager(dirs, LogConfig(), clock, SlowStorage(clock), sink, NODE)
    manager.load()
    return manager, sink


def fill(manager: LogManager, count: int) -> None:
    for number in range(count):
        manager.get_or_create(TopicPartition("orders", number), uuid.UUID(int=1), LogConfig())


def test_a_start_tells_how_many_logs_are_open_and_whether_they_are_checked(tmp_path: Path) -> None:
    dirs = [tmp_path / "dir-1", tmp_path / "dir-2"]
    manager, sink = start(dirs)
    assert sink.told == [LogsLevel(work="opening", done=0, total=0), None]
    fill(manager, 4)
    manager.close(7)

    manager, sink = start(dirs)
    assert sink.told == [*(LogsLevel(work="opening", done=done, total=4) for done in range(5)), None]
    manager.abandon()

    manager, sink = start(dirs)
    assert sink.told == [*(LogsLevel(work="recovering", done=done, total=4) for done in range(5)), None]
    manager.abandon()


@pytest.mark.parametrize("is_clean", [True, False])
def test_a_broker_keeps_others_waiting_while_it_opens_logs_but_not_while_it_recovers_them(tmp_path: Path, is_clean: bool) -> None:
    manager, _ = start([tmp_path])
    fill(manager, 2)
    if is_clean:
        manager.close(7)
    else:
        manager.abandon()
    turn, held = threading.Lock(), []

    class Watching(FileStorage):
        def make_dirs(self, path: Path) -> None:
            held.append(turn.locked())
            super().make_dirs(path)

    manager = LogManager([tmp_path], LogConfig(), ManualClock(), Watching(), ToldOneByOne(), NODE)
    manager.load(lambda: turn)
    manager.abandon()
    assert set(held) == {is_clean} and not turn.locked()


def test_a_failed_start_clears_its_progress(tmp_path: Path) -> None:
    manager, _ = start([tmp_path])
    fill(manager, 1)
    manager.close(7)
    (tmp_path / "recovery-point-offset-checkpoint").write_text("rubbish\n", encoding="utf-8")
    clock, sink = ManualClock(), ToldOneByOne()
    with pytest.raises(StorageError, match="recovery-point"):
        LogManager([tmp_path], LogConfig(), clock, FileStorage(), sink, NODE).load()
    assert sink.told[-1] is None
