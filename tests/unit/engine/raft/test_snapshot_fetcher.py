"""Tests for fetching snapshots: they are verified incrementally, renamed when complete, and deleted if the fetch is stopped."""

import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import METADATA_PARTITION, METADATA_TOPIC_ID
from kafkalab.engine.faults.disk import DiskFault, DiskFaultKind
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.faulty_storage import FaultyStorage
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.raft import RaftConfig
from kafkalab.engine.raft.snapshot_fetcher import CHECKED_PER_TURN_MAX, SnapshotFetcher
from kafkalab.engine.raft.snapshot_records import RECORDS_PER_BATCH_MAX, SnapshotBatch, SnapshotContent, snapshot_bytes
from kafkalab.engine.raft.snapshot_store import SnapshotId, SnapshotStore
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.states import FollowerState
from tests.support.fakes.manual_clock import ManualClock
from tests.unit.engine.raft.lone_member import LoneMember
from tests.unit.engine.raft.turns import Turns

SNAPSHOT_ID = SnapshotId(epoch=3, end_offset=100)
LEADER_ID = 102
RECORDS = 6_000


class Fixture:
    """A follower with an empty log, and a fake leader that responds when :meth:`answer` is called."""

    def __init__(self, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.directory = directory
        self.storage = FaultyStorage()
        replica_log = Log.open(
            directory, METADATA_PARTITION, LogConfig.from_map({}), ManualClock(), storage=self.storage, topic_id=METADATA_TOPIC_ID
        )
        self.snapshots = SnapshotStore(self.storage, directory)
        self.log = SnapshottedLog(replica_log, self.snapshots)
        self.turns = Turns()
        self.ends: list[bool] = []
        self.member = LoneMember(log=self.log, clock=self.turns)
        self.member.quorum.transition_to_follower(SNAPSHOT_ID.epoch, LEADER_ID, "elected")
        self._answer: Callable[[Any], None] | None = None
        self.checked = 0
        original = SnapshotContent.batches

        def counted(content: SnapshotContent) -> Iterator[SnapshotBatch]:
            for batch in original(content):
                self.checked += len(batch.records)
                yield batch

        monkeypatch.setattr(SnapshotContent, "batches", counted)
        self.fetcher = SnapshotFetcher(
            self.member.quorum,
            cluster_id=None,
            log=self.log,
            history=self.member.history,
            network=self,
            clock=self.turns,
            config=RaftConfig(),
            on_end=self.ends.append,
            on_fatal=self.member.failures.append,
        )

    @property
    def fetched(self) -> list[int]:
        """The end offsets of the snapshots that replaced the log."""
        return self.member.high_watermarks

    def deadline_ms(self) -> float:
        """The follower's deadline for hearing from its leader."""
        state = self.member.quorum.state
        assert isinstance(state, FollowerState)
        return state.deadline_ms

    # --- the network -------------------------------------------------------------------------------

    def send(
        self,
        node_id: int,
        api_key: ApiKey,
        body: Mapping[str, Any],
        on_response: Callable[[Any | None], None],
        *,
        timeout_ms: float,
        version: int | None = None,
    ) -> None:
        assert (node_id, api_key) == (LEADER_ID, ApiKey.FETCH_SNAPSHOT)
        self._answer = on_response

    def answer(self, data: bytes, *, topics: int = 1, error: int = Errors.NONE, **changes: Any) -> None:
        """Respond as the leader, sending the whole snapshot in one response. The keyword arguments modify the response."""
        fields: dict[str, Any] = {
            "error_code": Errors.NONE,
            "current_leader": SimpleNamespace(leader_id=LEADER_ID, leader_epoch=SNAPSHOT_ID.epoch),
            "snapshot_id": SNAPSHOT_ID,
            "position": 0,
            "size": len(data),
            "unaligned_records": data,
        }
        on_response, self._answer = self._answer, None
        assert on_response is not None
        told = [SimpleNamespace(partitions=[SimpleNamespace(**{**fields, **changes})])] * topics
        on_response(SimpleNamespace(error_code=error, topics=told, node_endpoints=[]))

    def names(self) -> list[str]:
        return sorted(path.name for path in self.directory.glob("*.checkpoint*"))


@pytest.fixture
def fixture(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Fixture:
    fixture = Fixture(tmp_path / str(METADATA_PARTITION), monkeypatch)
    assert fixture.fetcher.start(LEADER_ID, SNAPSHOT_ID)
    return fixture


def content() -> bytes:
    return snapshot_bytes([b"v" * 30] * RECORDS, wall_ms=1, epoch=SNAPSHOT_ID.epoch)


def test_a_snapshot_is_verified_in_turns_and_then_renamed(fixture: Fixture) -> None:
    deadlines = {fixture.deadline_ms()}
    fixture.answer(content())
    counts = [fixture.checked]
    deadlines.add(fixture.deadline_ms())
    while fixture.turns.waiting:
        assert fixture.names() == [f"{SNAPSHOT_ID.file_name}.part"] and fixture.log.latest_snapshot_id is None
        fixture.turns.take()
        counts.append(fixture.checked - sum(counts))
        deadlines.add(fixture.deadline_ms())
    assert sum(counts) == RECORDS + 3, "a footer, and a header that is read again for the voters"
    assert max(counts) < CHECKED_PER_TURN_MAX + RECORDS_PER_BATCH_MAX and len(counts) > 4
    assert len(deadlines) == len(counts) + 1, "a follower that verifies a snapshot extends its fetch timeout"
    assert (fixture.fetched, fixture.ends) == ([SNAPSHOT_ID.end_offset], [True])
    assert fixture.names() == [SNAPSHOT_ID.file_name] and fixture.log.log_start_offset == SNAPSHOT_ID.end_offset


def test_a_fetch_that_is_stopped_during_the_verification_leaves_no_file(fixture: Fixture) -> None:
    fixture.answer(content())
    assert fixture.turns.take()
    fixture.fetcher.stop()
    assert not fixture.turns.waiting and fixture.names() == []
    assert (fixture.fetched, fixture.ends, fixture.log.latest_snapshot_id) == ([], [], None)
    # The fetch from the next leader starts from the beginning.
    assert fixture.fetcher.start(LEADER_ID, SNAPSHOT_ID)
    fixture.answer(content())
    while fixture.turns.take():
        pass
    assert fixture.fetched == [SNAPSHOT_ID.end_offset]


@pytest.mark.expects_warnings
@pytest.mark.parametrize(
    ("spoil", "what"),
    [
        (lambda data: data[:-100], "is truncated"),
        (lambda data: data[: data.rindex(b"v" * 30) + 30], "has no footer|is truncated"),
        (lambda data: data[:-2_000] + b"?" + data[-1_999:], "is corrupt"),
        (lambda data: data + data, "there is data after the footer"),
        (lambda data: b"\x00" * len(data), "has an invalid length of 0"),
        (lambda data: data[100:], "has an invalid length|is corrupt|begin with a header"),
    ],
)
def test_a_corrupt_snapshot_is_renamed_and_not_used(
    fixture: Fixture, caplog: pytest.LogCaptureFixture, spoil: Callable[[bytes], bytes], what: str
) -> None:
    fixture.answer(spoil(content()))
    while fixture.turns.take():
        pass
    assert (fixture.fetched, fixture.ends, fixture.member.failures) == ([], [False], [])
    assert fixture.names() == [f"{SNAPSHOT_ID.file_name}.corrupt"] and fixture.log.latest_snapshot_id is None
    told = next(record.getMessage() for record in caplog.records if record.levelname == "ERROR")
    assert re.search(what, told)
    assert fixture.fetcher.start(LEADER_ID, SNAPSHOT_ID), "it can be fetched again"


@pytest.mark.parametrize(
    "changes",
    [
        {"topics": 0},
        {"topics": 2},
        {"snapshot_id": SnapshotId(epoch=3, end_offset=99)},
        {"snapshot_id": SnapshotId(epoch=2, end_offset=100)},
        {"position": 1},
        {"position": -1},
        {"unaligned_records": b""},
        {"size": 10},
        {"error_code": Errors.SNAPSHOT_NOT_FOUND},
        {"error_code": Errors.POSITION_OUT_OF_RANGE},
        {"error_code": 12_345},
    ],
)
def test_a_response_that_does_not_match_the_request_ends_the_fetch(fixture: Fixture, changes: dict[str, Any]) -> None:
    fixture.answer(content(), **changes)
    assert (fixture.fetched, fixture.ends) == ([], [False]) and fixture.names() == [] and not fixture.turns.waiting


def test_the_fetch_ends_after_several_rejections(fixture: Fixture) -> None:
    for _ in range(4):
        fixture.answer(content(), error=Errors.INCONSISTENT_CLUSTER_ID)
        assert fixture.ends == [] and fixture.turns.take()
    fixture.answer(content(), error=Errors.INCONSISTENT_CLUSTER_ID)
    assert (fixture.fetched, fixture.ends) == ([], [False]) and fixture.names() == [] and not fixture.turns.waiting


@pytest.mark.expects_warnings
def test_a_disk_failure_during_the_verification_is_fatal(fixture: Fixture) -> None:
    fixture.answer(content())
    while fixture.checked < RECORDS - CHECKED_PER_TURN_MAX:
        assert fixture.turns.take()
    fixture.storage.set_faults([DiskFault(DiskFaultKind.READ_ONLY, str(fixture.directory))])
    with pytest.raises(ApiError, match="KAFKA_STORAGE_ERROR"):
        fixture.turns.take()
    assert fixture.member.failures == [
        f"the metadata log could not be replaced with the snapshot {fixture.snapshots.path(SNAPSHOT_ID)}: Read-only file system"
    ]
    assert fixture.fetched == [] and fixture.log.log_end_offset == 0
