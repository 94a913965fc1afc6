"""Tests for keeping one row for the latest value of each key."""

from contextlib import ExitStack, closing
from random import Random

import pytest

from kafkalab.records.decoding import Decoder
from kafkalab.records.reading import latest_values
from kafkalab.records.reading.latest_values import LatestValues
from kafkalab.records.reading.spool import Spool
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.filters import compile_filter


class Table:
    def __init__(self, rows, tail_rows, where):
        self.rows = rows
        self.tail_rows = tail_rows
        self.values = LatestValues(rows, tail_rows, compile_filter(where, Decoder("t"), 0))

    def read_back(self, *log):
        for older in reversed(log):
            self.values.add_older(older)

    def listed(self):
        removed = self.values.status().removed
        numbers = [number for number in range(-len(self.tail_rows), len(self.rows)) if number not in removed]
        return [self.rows[number] if number >= 0 else self.tail_rows[-number - 1] for number in numbers]

    def pairs(self):
        return [(listed.key, listed.value) for listed in self.listed()]


@pytest.fixture
def make_table():
    with ExitStack() as stack:
        yield lambda where="": Table(stack.enter_context(closing(Spool())), stack.enter_context(closing(Spool())), where)


def record(offset, key, value, partition=0, transaction_status=TransactionStatus.PLAIN):
    return ListedRecord("t", partition, offset, 0, key, value, transaction_status=transaction_status)


@pytest.mark.parametrize("where", ["", "value = red"])
@pytest.mark.parametrize("seed", range(10))
def test_reading_back_while_records_arrive_equals_a_replay_of_the_log(make_table, where, seed):
    random = Random(seed)
    transaction_statuses = [TransactionStatus.PLAIN, TransactionStatus.COMMITTED, TransactionStatus.ABORTED, TransactionStatus.CONTROL]
    log = [
        record(
            offset,
            b"k%d" % random.randrange(12),
            random.choice([b"red", b"blue", b"", None]),
            random.randrange(3),
            random.choice(transaction_statuses),
        )
        for offset in range(200)
    ]
    state = {(entry.partition, entry.key): entry for entry in log if entry.transaction_status in transaction_statuses[:2]}
    present = [entry for entry in state.values() if entry.value is not None]
    table = make_table(where)
    older = log[:150]
    newer = log[150:]
    while older or newer:
        if random.randrange(len(older) + len(newer)) < len(older):
            table.values.add_older(older.pop())
        else:
            table.values.add_newer(newer.pop(0))
    assert sorted(table.listed()) == sorted(entry for entry in present if not where or entry.value == b"red")
    keys = [entry.key for entry in present]
    assert table.values.status().split_keys == len({key for key in keys if keys.count(key) > 1})


def test_a_key_keeps_its_row_and_a_new_key_comes_first(make_table):
    table = make_table()
    table.read_back(record(0, b"a", b"1"), record(1, b"b", b"1"))
    table.values.add_newer(record(2, b"a", b"22"))
    table.values.add_newer(record(3, b"c", b"1"))
    assert table.pairs() == [(b"c", b"1"), (b"b", b"1"), (b"a", b"22")]
    assert table.values.status().revision == 1


def test_a_tombstone_deletes_a_key_only_in_its_own_partition(make_table):
    table = make_table()
    first = record(0, b"a", b"1")
    table.read_back(first, record(0, b"a", b"2", partition=1))
    assert table.values.other_partitions(first) == (1,)
    table.values.add_newer(record(1, b"a", None, partition=1))
    assert table.listed() == [first]
    assert table.values.other_partitions(first) == ()


def test_a_record_without_a_key_is_counted_but_an_empty_key_is_listed(make_table):
    table = make_table()
    table.read_back(record(0, b"", b"1"), record(1, None, b"2"))
    assert table.pairs() == [(b"", b"1")]
    assert table.values.status().keyless == 1


def test_a_value_before_the_log_start_is_removed(make_table):
    table = make_table()
    table.read_back(record(0, b"a", b"1"), record(1, b"b", b"1"), record(0, b"c", b"1", partition=1))
    table.values.expire({0: 1})
    assert table.pairs() == [(b"c", b"1"), (b"b", b"1")]


@pytest.mark.parametrize(("keys", "is_partial"), [(3, False), (4, True)])
def test_the_list_is_partial_only_if_a_key_was_left_out(make_table, monkeypatch, keys, is_partial):
    monkeypatch.setattr(latest_values, "KEYS_MAX", 3)
    table = make_table()
    table.read_back(*(record(offset, b"k%d" % (offset % keys), b"v") for offset in range(12)))
    assert [listed.offset for listed in table.listed()] == [11, 10, 9]
    assert table.values.status().is_partial == is_partial


@pytest.mark.parametrize("limit", ["KEYS_MAX", "BYTES_MAX", "REMOVED_MAX"])
def test_endless_writes_outdate_the_list(make_table, monkeypatch, limit):
    monkeypatch.setattr(latest_values, limit, 4)
    table = make_table()
    assert not table.values.status().is_outdated
    for number in range(6):
        table.values.add_newer(record(2 * number, b"k%d" % number, b"v"))
        table.values.add_newer(record(2 * number + 1, b"k%d" % number, None))
    assert table.values.status().is_outdated
