"""Tests that a trace tells an offset reset from a reader's own commit, in a live cluster and in a recording."""

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.analysis.ledger.passages import Passage
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.trace.activity import with_activity
from kafkalab.analysis.trace.captured import CapturedTopic
from kafkalab.analysis.trace.resets import resets_in
from kafkalab.analysis.trace.results import Trace, TracedReader, TracedRecord, TraceSubject
from kafkalab.analysis.trace.wording import SKIPPED_BY_RESET, reader_words
from kafkalab.analysis.why.history import EventHistory
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import OffsetMove, OffsetsReset, TopicCreated
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupOffsetKey, GroupOffsetLevel
from kafkalab.engine.telemetry.view import LevelView
from tests.unit.analysis.ledger.test_ledger import Brokers
from tests.unit.analysis.requests.rows import row_of

OWN = "kafkalab-host"
TOOL = "adminclient-1"
RECORD = TracedRecord("orders", 0, 3)


class Group(Brokers):
    """A group whose application has fetched offsets 0 to 19."""

    def __init__(self) -> None:
        super().__init__()
        self.events = EventHistory()
        self.write(0, 50)
        self.ask(0)
        self.give(0, 20)

    def reset(self, old: int, new: int, client: str = OWN) -> None:
        moves = (OffsetMove("orders", 0, old, new),)
        self.events.add(OffsetsReset(at_ms=self.now_ms, node_id=1, group_id="billing", moves=moves, client_id=client))
        self.ask(new, client=client, is_commit=True)

    def reader(self, *, generation: int = 0, has_ledger: bool = True) -> TracedReader:
        levels = {
            GroupOffsetKey("billing", "orders", 0): GroupOffsetLevel(offset=20, leader_epoch=0, metadata="", commit_ms=0),
            GroupKey("billing"): GroupLevel(
                coordinator_id=1, state="Empty", generation=generation, protocol_type="", protocol="", leader_id="", members=()
            ),
        }
        passages = self.ledger.passages("orders", 0, [(RECORD.offset, 0)]) if has_ledger else [Passage()]
        return with_activity(Trace(TraceSubject(), (RECORD,)), levels, passages, resets_in(self.events)).records[0].readers[0]


@pytest.fixture
def group() -> Group:
    return Group()


@pytest.mark.parametrize("client", [OWN, TOOL])
@pytest.mark.parametrize("is_transactional", [False, True])
@pytest.mark.parametrize("goes_back_first", [False, True])
@pytest.mark.parametrize(("own_commit", "is_skipped"), [(3, True), (4, False)])
def test_a_fetched_record_that_only_a_reset_has_committed_is_skipped(
    group: Group, client: str, is_transactional: bool, goes_back_first: bool, own_commit: int, is_skipped: bool
) -> None:
    if not is_transactional:
        group.ask(own_commit, is_commit=True)
    if goes_back_first:
        group.reset(own_commit, 0, client)
    group.reset(0 if goes_back_first else own_commit, 5, client)
    assert bool(group.reader().skip_reason) is is_skipped
    assert ("committed" in reader_words(RECORD, group.reader())) is not is_skipped


@pytest.mark.parametrize("old", [3, 4])
def test_the_time_of_a_reset_is_not_the_time_of_a_commit(group: Group, old: int) -> None:
    group.reset(old, 5)
    assert group.reader().committed_ms is None


def test_a_record_stays_skipped_after_a_later_skip(group: Group) -> None:
    group.reset(3, 4)
    group.reset(9, 10)
    assert group.reader().skip_reason == SKIPPED_BY_RESET


def test_a_replay_undoes_a_skip(group: Group) -> None:
    group.reset(3, 4)
    group.reset(4, 0)
    assert not group.reader().skip_reason


def test_a_record_that_is_fetched_after_the_reset_is_not_skipped(group: Group) -> None:
    group.reset(3, 4)
    group.give(0, 20)
    assert not group.reader().skip_reason


@pytest.mark.parametrize("has_ledger", [False, True])
def test_a_consumer_that_assigns_partitions_to_itself_skips_nothing(group: Group, has_ledger: bool) -> None:
    group.reset(0, 20, "app")
    assert not group.reader(has_ledger=has_ledger).skip_reason


def test_a_reset_does_not_concern_a_recreated_topic(group: Group) -> None:
    group.reset(3, 4)
    group.events.add(TopicCreated(at_ms=group.now_ms, node_id=1, topic="orders", partitions=1, replication_factor=1))
    assert not group.reader().skip_reason


def test_without_a_known_fetch_the_record_is_not_said_to_be_read(group: Group, snapshot: SnapshotAssertion) -> None:
    before = group.reader(generation=2, has_ledger=False)
    group.reset(3, 4, TOOL)
    after = group.reader(generation=2, has_ledger=False)
    assert [f"{reader_words(RECORD, reader):s}" for reader in (before, after)] == snapshot


def commit(offset: int) -> Row:
    request = {"group_id": "billing", "topics": [{"name": "orders", "partitions": [{"partition_index": 0, "committed_offset": offset}]}]}
    return row_of((ApiKey.OFFSET_COMMIT, 8, request), {"topics": [{"name": "orders", "partitions": [{"partition_index": 0}]}]})


def test_a_recording_has_the_commit_after_a_replay(group: Group) -> None:
    rows = [commit(1), commit(20), commit(20)]
    group.now_ms = rows[-1].at_ms
    group.reset(20, 0)
    passage = CapturedTopic("orders", rows, LevelView({}), resets_in(group.events), is_complete=True).passage(RECORD)
    assert [visit.at_ms for visit in passage.visits] == [rows[-1].at_ms + rows[-1].latency_ms]
