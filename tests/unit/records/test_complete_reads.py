"""Tests that each reader gets all records, or names the offsets that it did not get."""

import re
from collections.abc import Callable
from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from kafkalab.analysis.applications.polled.state import Lookup, Position
from kafkalab.client.errors import ClientError
from kafkalab.cluster.attached.waiting_records import FAILURES_MAX, RecordFinder
from kafkalab.copy.batches import committed, read_batches
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record import compression
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.lab.connect.internal_topics import TopicTail
from kafkalab.records.finding import MatchReader
from kafkalab.records.reading import error_groups
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.filters import Filter
from kafkalab.records.tracing.coverage import ClusterCoverage
from kafkalab.records.writing.lookups import find_candidate, find_copies
from kafkalab.testing.audit.output_reader import OutputReader
from tests.support.fakes.tiered_client import TOPIC, TieredClient

Reader = Callable[[TieredClient], list[int]]


def batch(offsets: range, size_bytes: int = 1, **options: object) -> bytes:
    return build_batch([Record(0, 0, None, b"v" * size_bytes)] * len(offsets), base_offset=offsets.start, **options)


def singles(count: int) -> list[bytes]:
    return [batch(range(offset, offset + 1)) for offset in range(count)]


def named_offsets(text: object) -> range:
    first, last = re.search(r"(\d+) to (\d+)", str(text)).groups()
    return range(int(first), int(last) + 1)


def search(client: TieredClient) -> list[int]:
    return [record.offset for record in MatchReader(client, TOPIC, "", None).first_matches(100).records]


def wait(client: TieredClient) -> list[int]:
    return [record.offset for record in MatchReader(client, TOPIC, "", None).new_matches()]


def copy(client: TieredClient) -> list[int]:
    batches = committed(read_batches(FetchedLogs(client, TOPIC), 0, range(client.high_watermark)))
    return [offset for each in batches for offset in each.records.offsets]


def connect(client: TieredClient) -> list[int]:
    return [record.offset for record in TopicTail(client, TOPIC).new_records()]


def audit(client: TieredClient) -> list[int]:
    return [record.offset for record in OutputReader(client).new_records(TopicPartition(TOPIC, 0), client.high_watermark)]


def trace(client: TieredClient) -> list[int]:
    coverage = ClusterCoverage(client)
    coverage.refresh()
    wanted = Filter(lambda record: record.transaction_status is not TransactionStatus.ABORTED)
    found = [record.offset for key, offsets in coverage.slices() for record in coverage.read(key, offsets, wanted) if record]
    for problem in coverage.problems():
        raise ClientError(problem)
    return sorted(found)


each_reader = pytest.mark.parametrize("read", [search, wait, copy, connect, audit, pytest.param(trace, marks=pytest.mark.integration)])


@each_reader
def test_records_that_arrive_late_from_tiered_storage_are_read(read: Reader) -> None:
    assert read(TieredClient(singles(25), local_start=9, late_reads=2)) == list(range(25))


@each_reader
def test_records_that_never_arrive_are_named(read: Reader) -> None:
    with pytest.raises(ClientError) as raised:
        read(TieredClient(singles(25), local_start=25))
    assert named_offsets(raised.value) == range(25)


@each_reader
def test_a_late_read_does_not_let_aborted_records_through(read: Reader) -> None:
    client = TieredClient([batch(range(4), producer_id=9, transactional=True), batch(range(4, 6))], local_start=6, late_reads=1)
    client.aborted = [SimpleNamespace(first_offset=0, producer_id=9)]
    assert read(client) == [4, 5]


@each_reader
def test_an_end_that_compaction_has_emptied_is_no_failure(read: Reader) -> None:
    client = TieredClient(singles(3))
    client.high_watermark = 30
    client.config = {"cleanup.policy": "compact,delete"}
    assert read(client) == [0, 1, 2]


@pytest.mark.parametrize(
    ("config", "local_start"),
    [(None, 8), ({"cleanup.policy": "compact", "remote.storage.enable": "true"}, 8), ({"cleanup.policy": "compact"}, 5)],
    ids=["config denied", "tiered", "later records exist"],
)
def test_compaction_is_not_assumed_without_proof(config: dict[str, str] | None, local_start: int) -> None:
    client = TieredClient(singles(8), local_start=local_start)
    client.config = config
    with pytest.raises(ClientError) as raised:
        search(client)
    assert named_offsets(raised.value) == range(8)


def test_an_open_transaction_after_a_compacted_gap_is_listed() -> None:
    client = TieredClient([batch(range(6, 8), producer_id=9, transactional=True)])
    client.stable_offset = 6
    client.config = {"cleanup.policy": "compact"}
    scan = Scan(FetchedLogs(client, TOPIC), {0: range(8)})
    assert [(record.offset, record.transaction_status) for record in scan if record] == [
        (6, TransactionStatus.UNDECIDED),
        (7, TransactionStatus.UNDECIDED),
    ]
    assert scan.partitions[0].compacted == 6


def test_the_newest_records_are_listed_and_the_others_named(snapshot) -> None:
    scan = Scan(FetchedLogs(TieredClient(singles(5000), local_start=10), TOPIC), {0: range(5000)}, backwards=True)
    listed = [record.offset for record in scan if record]
    assert listed and [*named_offsets(scan.problems[0]), *reversed(listed)] == list(range(5000))
    assert scan.partitions[0].compacted == 0
    assert re.sub(r"\d+", "N", scan.problems[0]) == snapshot


def test_a_tail_goes_on_where_it_failed() -> None:
    client = TieredClient(singles(4), local_start=4)
    tail = TopicTail(client, TOPIC)
    with pytest.raises(ClientError):
        list(tail.new_records())
    client.late_reads = 0
    assert [record.offset for record in tail.new_records()] == [0, 1, 2, 3]


def test_a_tail_names_a_partition_without_a_leader() -> None:
    client = TieredClient(singles(1))
    client.leader_id = -1
    with pytest.raises(ClientError, match=f"{TOPIC}-0"):
        connect(client)


def test_the_poller_asks_again_for_a_late_record() -> None:
    finder = RecordFinder(TieredClient(singles(9), local_start=9, late_reads=1))
    position = Position(TOPIC, 0, 2)
    assert finder.look_up(1, [position]) == {}
    assert finder.look_up(1, [position])[position].record.offset == 2


def test_the_poller_gives_up_on_a_record_without_passing_over_it() -> None:
    finder = RecordFinder(TieredClient(singles(9), local_start=9))
    position = Position(TOPIC, 0, 2)
    *earlier, last = (finder.look_up(1, [position]) for _ in range(FAILURES_MAX))
    assert not any(earlier)
    assert last == {position: Lookup(2, error=Errors.OFFSET_NOT_AVAILABLE)}


@pytest.fixture
def inflating(monkeypatch: pytest.MonkeyPatch) -> TieredClient:
    """Offsets 2 to 4 are too large to decompress."""
    batches = [batch(range(2)), batch(range(2, 5), 40_000, codec=compression.Codec.GZIP), batch(range(5, 6))]
    monkeypatch.setattr(compression, "DECOMPRESSED_BYTES_MAX", 100_000)
    return TieredClient(batches)


@each_reader
def test_a_batch_that_is_too_large_fails_a_read_with_its_offsets(read: Reader, inflating: TieredClient) -> None:
    with pytest.raises(ClientError) as raised:
        read(inflating)
    assert named_offsets(raised.value) == range(2, 5)


def test_a_list_names_a_batch_that_is_too_large_and_reads_on(inflating: TieredClient, snapshot) -> None:
    records = list(filter(None, Scan(FetchedLogs(inflating, TOPIC), {0: range(6)})))
    assert [record.offset for record in records if record.is_data] == [0, 1, 5]
    assert [record.problem for record in records if not record.is_data] == snapshot


def test_an_original_in_such_a_batch_is_not_taken_for_gone(inflating: TieredClient) -> None:
    headers = {"x-original-topic": TOPIC, "x-original-partition": "0", "x-original-offset": "3", "x-error-message": "timed out"}
    letter = ListedRecord("audit-dlq", 0, 0, 0, None, b"v", tuple((name, text.encode()) for name, text in headers.items()))
    with pytest.raises(ClientError) as raised:
        find_candidate(inflating, letter)
    assert named_offsets(raised.value) == range(2, 5)


def test_a_search_for_earlier_copies_names_what_it_could_not_read() -> None:
    with pytest.raises(ClientError) as raised:
        find_copies(TieredClient(singles(25), local_start=25), TopicPartition(TOPIC, 0), [(None, b"v")])
    assert named_offsets(raised.value) == range(25)


def test_a_count_of_errors_without_such_a_batch_is_incomplete(inflating: TieredClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(error_groups, "open_logs", lambda query, cancel: nullcontext(FetchedLogs(inflating, TOPIC)))
    assert not error_groups.count_errors(RecordQuery("", TOPIC)).is_complete


def test_a_wait_keeps_naming_the_batch_that_it_passed_over(inflating: TieredClient) -> None:
    reader = MatchReader(inflating, TOPIC, "", None)
    for _ in range(2):
        with pytest.raises(ClientError) as raised:
            list(reader.new_matches())
        assert named_offsets(raised.value) == range(2, 5)
