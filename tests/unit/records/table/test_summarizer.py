"""Tests for what a listing's summaries cover, and for how much they read."""

import pytest

from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.records.reading import summarizer
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.spool import Spool
from kafkalab.records.reading.summarizer import Listed, Rest, Summarizer
from kafkalab.records.record import TransactionStatus
from kafkalab.records.table.results import Sort
from tests.unit.records.table.samples import DECODER, records_of
from tests.unit.records.test_scan import MemoryLogs

COUNT = 600


@pytest.fixture
def make():
    spools = []

    def make(rows=(), tail=(), **query):
        listed, arrived = Spool(), Spool()
        for spool, records in ((listed, rows), (arrived, tail)):
            for record in records:
                spool.append(record)
        made = Summarizer(RecordQuery("", "t", **query), DECODER, listed, arrived)
        made.paths = ("key", "offset")
        spools.extend((listed, arrived, made.sorted))
        return made

    yield make
    for spool in spools:
        spool.close()


def unread_log(size_bytes=1):
    logs = MemoryLogs([build_batch([Record(0, at, b"k%d" % (at % 3), b"v" * size_bytes)], base_offset=at) for at in range(COUNT)])
    return logs, Listed(0, 0, False, 0, COUNT, [0], Rest(logs, {0: range(COUNT)}, None))


def finish(made, listed):
    while made.advance(listed):
        pass
    return made.coverage


def test_the_newest_records_are_counted_until_all_are_asked_for(make, monkeypatch):
    monkeypatch.setattr(summarizer, "BUDGET_OFFSETS", 150)
    made, (_, listed) = make(), unread_log()
    assert finish(made, listed)[:5] == (150, 150, COUNT, 0, False)
    assert made.summaries["offset"].histogram.lowest == COUNT - 150
    made.wants_all = True
    assert finish(made, listed)[:3] == (COUNT, COUNT, COUNT)
    assert made.summaries["key"].counts.as_dict() == {"k0": 200, "k1": 200, "k2": 200}


def test_large_records_end_the_count_at_the_byte_budget(make, monkeypatch):
    monkeypatch.setattr(summarizer, "BUDGET_BYTES", 400_000)
    monkeypatch.setattr(summarizer, "OFFSETS_MIN", 1)
    made, (logs, listed) = make(), unread_log(size_bytes=10_000)
    assert 20 <= finish(made, listed).records <= 40
    assert logs.fetched_bytes < 700_000


def test_a_canceled_count_keeps_what_it_has_and_can_continue(make, monkeypatch):
    monkeypatch.setattr(summarizer, "BUDGET_OFFSETS", 10)
    monkeypatch.setattr(summarizer, "STEP_S", 0)
    made, (_, listed) = make(), unread_log()
    made.wants_all = True
    for _ in range(100):
        made.advance(listed)
    made.wants_all = False
    coverage = finish(made, listed)
    assert not coverage.is_busy and 10 < coverage.records == coverage.passed == made.summaries["key"].counts.records < COUNT
    made.wants_all = True
    assert finish(made, listed).records == COUNT


@pytest.mark.parametrize(
    ("where", "counted"),
    [
        ("", 2),
        ("transaction != aborted", 2),
        ("transaction = aborted or key = a", 3),
        ("transaction = undecided or transaction = aborted", 4),
    ],
)
def test_uncommitted_records_count_only_if_the_filter_asks_for_them(make, where, counted):
    rows = [records_of(["unreadable"], transaction_status=status)[0] for status in TransactionStatus]
    coverage = finish(make(rows, filter=where), Listed(len(rows), 0, False, 6, 6, [0]))
    assert (coverage.records, coverage.left_out, coverage.problems) == (counted, 5 - counted, ((0, "unreadable"),))


def test_new_rows_are_counted_and_removed_ones_are_not(make, monkeypatch):
    monkeypatch.setattr(summarizer, "UPDATE_PAUSE_S", 0)
    monkeypatch.setattr(summarizer, "RECOUNT_PAUSE_FACTOR", 0)
    made = make(records_of("abc"), records_of("de"))
    assert finish(made, Listed(3, 0, False, 3, 3, [0])).records == 3
    assert finish(made, Listed(3, 2, False, 5, 5, [0])).records == 5
    assert finish(made, Listed(3, 2, False, 5, 5, [0], removed=(-1, 2))).records == 3


def test_a_longer_sort_gets_new_row_numbers(make, monkeypatch):
    monkeypatch.setattr(summarizer, "BUDGET_OFFSETS", 150)
    made, (_, listed) = make(sort=Sort("offset", False)), unread_log()
    finish(made, listed)
    first = made.sorted_rows
    made.wants_all = True
    finish(made, listed)
    assert (first.coverage.records, made.sorted_rows.coverage.records) == (150, COUNT)
    assert (made.sorted[first.numbers[0]].offset, made.sorted[made.sorted_rows.numbers[0]].offset) == (COUNT - 150, 0)
