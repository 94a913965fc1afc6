"""Tests that recovery does not modify data in unknown message formats, and that it backs up any data that it removes. A torn final batch is
the only data that is not backed up.
"""

import re
import struct
import uuid
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.loading import entries_of
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import FileStorage, StorageError, UnreadableLog
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.record.batch import Record, build_batch, read_header
from kafkalab.engine.telemetry.events import LogRecovered, ReplicaFailed
from tests.support.clients.our_tools import run_tool
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink

ORDERS, OTHER = TopicPartition("orders", 0), TopicPartition("other", 0)
TOPIC_ID = uuid.UUID(int=77 << 64)
NOW = 1_700_000_000_000


def entry(offset: int, magic: int = 2, value: bytes = b"v" * 50) -> bytes:
    if magic >= 2:
        batch = build_batch([Record(0, NOW, None, value)], base_offset=offset, leader_epoch=0)
        return batch[:16] + bytes([magic]) + batch[17:]
    body = bytes([magic, 0]) + (struct.pack(">q", NOW) if magic else b"") + struct.pack(">ii", -1, len(value)) + value
    return struct.pack(">qiI", offset, len(body) + 4, zlib.crc32(body)) + body


BATCH_BYTES = len(entry(0))


class Broker:
    """A stopped broker with two logs. Each log has three segments, and each segment has three batches."""

    def __init__(self, root: Path, *, clean: bool) -> None:
        self.root = root
        manager = self._load()
        for tp in (ORDERS, OTHER):
            log = manager.get_or_create(tp, TOPIC_ID, LogConfig(segment_bytes=3 * BATCH_BYTES))
            for _ in range(9):
                log.append_as_leader(entry(0), 0)
        if clean:
            manager.close(42)
        else:
            manager.abandon()

    def _load(self) -> LogManager:
        self.sink = RecordingSink()
        manager = LogManager([self.root], LogConfig(), ManualClock(), FileStorage(), self.sink, 1)
        manager.load()
        return manager

    @contextmanager
    def running(self) -> Iterator[LogManager]:
        manager = self._load()
        try:
            yield manager
        finally:
            manager.abandon()

    def segment(self, offset: int, suffix: str = ".log") -> Path:
        return self.root / str(ORDERS) / f"{offset:020}{suffix}"

    def files(self, pattern: str = "*") -> dict[str, bytes]:
        return {str(path): path.read_bytes() for path in sorted((self.root / str(ORDERS)).glob(pattern))}

    def damage(self, offset: int, position: int) -> None:
        content = bytearray(self.segment(offset).read_bytes())
        content[position] ^= 0x40
        self.segment(offset).write_bytes(content)


@pytest.mark.parametrize("clean", [True, False])
@pytest.mark.parametrize(
    ("offset", "suffix", "content", "reason"),
    [
        pytest.param(0, ".log", entry(0, 1) + entry(1) + entry(2), "format 1 at byte 0", id="inactive segment"),
        pytest.param(6, ".log", entry(6, 0, b""), "format 0 at byte 0", id="shorter than a header"),
        pytest.param(6, ".log", entry(6) + entry(7, 1), f"format 1 at byte {BATCH_BYTES}", id="after format 2"),
        pytest.param(6, ".log", entry(6) + entry(7, 3) + entry(8, 3), "unknown message format (3)", id="future format"),
        pytest.param(0, ".log.swap", entry(0, 1), "format 1", id="old swap file"),
        pytest.param(0, ".log.swap", entry(0) + entry(5)[:-1] + b"x", "no valid batch", id="corrupt swap file"),
    ],
)
def test_an_unreadable_log_stays_offline_and_unchanged_until_its_topic_is_deleted(
    tmp_path: Path, clean: bool, offset: int, suffix: str, content: bytes, reason: str
) -> None:
    broker = Broker(tmp_path, clean=clean)
    broker.segment(offset, suffix).write_bytes(content)
    before = broker.files()
    with broker.running() as manager:
        with pytest.raises(UnreadableLog, match=re.escape(reason)):
            manager.get_or_create(ORDERS, TOPIC_ID, LogConfig())
        assert broker.files() == before
        assert [(log.topic_partition, log.log_end_offset) for log in manager.logs()] == [(OTHER, 9)]
        (failure,) = (event for event in broker.sink.events if isinstance(event, ReplicaFailed))
        assert reason in failure.cause
        manager.delete(ORDERS)
        assert not broker.files()


@pytest.mark.parametrize("offset", [1, 7, 8])
@pytest.mark.parametrize("position", [9, 16, 70], ids=["length", "magic", "record"])
def test_everything_from_a_corrupt_batch_on_is_kept(tmp_path: Path, offset: int, position: int) -> None:
    broker = Broker(tmp_path, clean=False)
    broker.damage(offset - offset % 3, offset % 3 * BATCH_BYTES + position)
    before = b"".join(broker.files("*.log").values())
    with broker.running():
        event = broker.sink.events[0]
    kept = broker.files("*.damaged")
    assert b"".join(kept.values()) == before[offset * BATCH_BYTES :]
    assert isinstance(event, LogRecovered)
    assert (event.log_end_offset, event.kept_files) == (offset, tuple(kept))


def test_a_second_recovery_does_not_overwrite_the_first(tmp_path: Path) -> None:
    broker = Broker(tmp_path, clean=False)
    for count in (1, 2):
        broker.damage(6, -1)
        with broker.running():
            assert [len(content) for content in broker.files("*.damaged").values()] == [BATCH_BYTES] * count


@pytest.mark.parametrize("was_synced", [True, False])
def test_an_incomplete_final_batch_is_discarded_only_if_it_was_never_synced(tmp_path: Path, was_synced: bool) -> None:
    broker = Broker(tmp_path, clean=was_synced)
    broker.segment(6).write_bytes(broker.segment(6).read_bytes()[:-5])
    with broker.running() as manager:
        assert list(broker.files("*.damaged").values()) == ([entry(8)[:-5]] if was_synced else [])
        assert manager.clean_shutdown_epoch == -1, "a broker that lost records must not stay eligible to lead"


def test_rebuilding_an_index_does_not_hide_a_corrupt_batch(tmp_path: Path) -> None:
    broker = Broker(tmp_path, clean=True)
    broker.damage(0, BATCH_BYTES + 9)
    broker.segment(0, ".index").unlink()
    with broker.running() as manager:
        assert manager.get_or_create(ORDERS, TOPIC_ID, LogConfig()).log_end_offset == 1
    assert sum(map(len, broker.files("*.damaged").values())) == 8 * BATCH_BYTES


@pytest.mark.parametrize(
    ("clean", "tail", "expected"),
    [(True, b"", (True, 2, 0)), (False, bytes(2 * BATCH_BYTES), (True, 0, 2 * BATCH_BYTES)), (False, entry(7)[:-5], (False, 0, 0))],
    ids=["shortened", "zeroed", "torn"],
)
def test_a_loss_that_leaves_nothing_to_keep_is_reported(tmp_path: Path, clean: bool, tail: bytes, expected: tuple[bool, int, int]) -> None:
    broker = Broker(tmp_path, clean=clean)
    broker.segment(6).write_bytes(entry(6) + tail)
    with broker.running():
        event = broker.sink.events[0]
    assert isinstance(event, LogRecovered)
    assert (event.is_damaged, event.missing_offsets, event.zeroed_bytes) == expected


def test_a_corrupt_topic_id_takes_only_its_replica_offline(tmp_path: Path) -> None:
    broker = Broker(tmp_path, clean=True)
    (tmp_path / str(ORDERS) / "partition.metadata").write_bytes(b"")
    before = broker.files()
    with broker.running() as manager:
        with pytest.raises(UnreadableLog, match="Copy the file from another replica"):
            manager.get_or_create(ORDERS, TOPIC_ID, LogConfig())
        assert [log.topic_partition for log in manager.logs()] == [OTHER]
    assert broker.files() == before


@pytest.mark.parametrize("name", ["recovery-point", "log-start", "replication"])
def test_the_advice_for_a_corrupt_checkpoint_works(tmp_path: Path, name: str) -> None:
    broker = Broker(tmp_path, clean=True)
    path = tmp_path / f"{name}-offset-checkpoint"
    path.write_bytes(bytes(30))
    with pytest.raises(StorageError, match=rf"{path.name}.*[Dd]elete this file"), broker.running() as manager:
        manager.read_high_watermarks()
    path.unlink()
    with broker.running() as manager:
        assert [log.log_end_offset for log in manager.logs()] == [9, 9]


def test_a_coordinator_names_the_format_that_it_cannot_load() -> None:
    with pytest.raises(ApiError, match="message format 1"):
        entries_of(entry(0, 1), 0, read_header(entry(0, 1)))


@pytest.mark.integration
@pytest.mark.expects_warnings
@pytest.mark.parametrize("mode", [{"controllers": 1}, pytest.param({"zookeeper": 1}, marks=pytest.mark.thorough)])
def test_a_cluster_with_an_old_log_starts_and_serves_other_topics(
    tmp_path: Path, mode: dict[str, int], caplog: pytest.LogCaptureFixture
) -> None:
    with Lab(brokers=1, data_dir=tmp_path, **mode) as lab:
        for topic in ("old", "damaged"):
            lab.create_topic(topic, partitions=1)
        lab.wait_until_healthy()
    old, damaged = (next(tmp_path.rglob(name)) / f"{0:020}.log" for name in ("old-0", "damaged-0"))
    old.write_bytes(entry(0, 1) + entry(1))
    damaged.write_bytes(entry(0) + b"x" * 100)
    with Lab(brokers=1, data_dir=tmp_path, **mode) as lab:
        assert run_tool("get-offsets", "--broker-list", lab.bootstrap_servers, "--topic", "damaged").out == "damaged:0:1\n"
    assert old.read_bytes() == entry(0, 1) + entry(1)
    assert "message format 1" in caplog.text
    assert f"{damaged}.damaged" in caplog.text
