"""Tests that use the wire protocol to list and export records written by librdkafka."""

import threading
import time
from contextlib import contextmanager

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab import Lab
from kafkalab.client.errors import ClientError
from kafkalab.records.reading.listing import TAIL_ROWS_MAX, Listing
from kafkalab.records.reading.logs import NO_LEADER
from kafkalab.records.reading.query import RecordQuery, Start
from kafkalab.records.record import TransactionStatus
from kafkalab.records.sources import topic_source
from tests.support.clients.sample_records import orders, produce
from tests.support.timeouts import expire_session
from tests.support.waiting import wait_for

FIRST_MS = int(time.time() * 1000) - 7_200_000
COUNT = 3000
ALL = 10**9


@pytest.fixture(scope="module")
def lab():
    config = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1, "log.cleaner.backoff.ms": 100}
    with Lab(brokers=1, controllers=1, port=0, config={**config, "broker.session.timeout.ms": 60_000}) as lab:
        fill(lab, "orders")
        yield lab


def fill(lab, topic, replicas=1):
    lab.create_topic(topic, 3, replicas)
    produce(lab, topic, orders(COUNT, FIRST_MS), {"batch.num.messages": 50})


class Watched:
    def __init__(self, query):
        self.listing = Listing(query, lambda status: setattr(self, "status", status))

    def read(self, rows=ALL):
        self.listing.want(rows)
        wait_for(lambda: not self.status.is_busy, "the end of the reading")
        return [self.listing.record(row) for row in range(self.status.rows)]


@contextmanager
def listed(lab, topic, **query):
    watched = Watched(RecordQuery(lab.bootstrap_servers, topic, **query))
    watched.listing.thread.start()
    try:
        yield watched
    finally:
        watched.listing.close()


def read(lab, topic, **query):
    with listed(lab, topic, **query) as watched:
        return watched.read()


def exported(lab, topic):
    return list(topic_source(lab.bootstrap_servers, topic).read(threading.Event(), lambda *_: None))


def numbers(records):
    return [int(record.key.removeprefix(b"order-")) for record in records]


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ({}, range(COUNT)[::-1]),
        ({"start": Start.OLDEST}, range(COUNT)),
        ({"start": Start.OFFSET, "position": 987, "partition": 1}, range(2962, COUNT, 3)),
        ({"start": Start.OFFSET, "position": -2}, range(COUNT - 6, COUNT)),
        ({"start": Start.OFFSET, "position": 10**18}, []),
        ({"start": Start.TIME, "position": FIRST_MS + 2_997_500}, [2998, 2999]),
        ({"filter": "value.amount < 300 and value.items[0].sku = SKU-7"}, [207, 107, 7]),
    ],
)
def test_record_list_start_position_and_sort_order(lab, query, expected):
    assert numbers(read(lab, "orders", **query)) == list(expected)


def test_all_codecs_are_searched(lab):
    lab.create_topic("packed", 1)
    for codec in ("gzip", "snappy", "lz4", "zstd"):
        produce(lab, "packed", [{"value": "hay " * 100}, {"value": "needle " * 100}], {"compression.type": codec})
    assert [(record.offset, record.batch.codec) for record in read(lab, "packed", filter="needle")] == [(7, 4), (5, 3), (3, 2), (1, 1)]


def test_transactions_and_their_markers_are_distinguished(lab):
    lab.create_topic("payments", 1)
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": "till"})
    producer.init_transactions(60)
    for value, end in (("lost", producer.abort_transaction), ("kept", producer.commit_transaction), ("open", producer.flush)):
        producer.begin_transaction()
        producer.produce("payments", value)
        producer.flush(60)
        end(60)
    expected = [
        TransactionStatus.ABORTED,
        TransactionStatus.CONTROL,
        TransactionStatus.COMMITTED,
        TransactionStatus.CONTROL,
        TransactionStatus.UNDECIDED,
    ]
    assert [record.transaction_status for record in read(lab, "payments", start=Start.OLDEST)] == expected
    assert [record.transaction_status for record in read(lab, "payments")] == expected[::-1]
    assert [record.offset for record in read(lab, "payments", filter="key = ABORT or transaction = aborted")] == [1, 0]
    producer.abort_transaction(60)
    wait_for(lambda: [record.value for record in exported(lab, "payments")] == [b"kept"], "an export without the aborted records")
    assert read(lab, "__transaction_state", filter="key.transactionalId = till and value.transactionPartitions[*].topic = payments")


def test_committed_offsets_are_decoded(lab):
    consumer = Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": "billing"})
    wait_for(lambda: consumer.commit(offsets=[TopicPartition("orders", 1, 77)], asynchronous=False), "the commit")
    consumer.close()
    assert read(lab, "__consumer_offsets", filter="key.group = billing and key.partition = 1 and value.offset = 77")


def test_offsets_that_compaction_emptied_are_counted(lab):
    lab.create_topic("prices", 1, 1, config={"cleanup.policy": "compact", "segment.ms": 60_000, "min.cleanable.dirty.ratio": 0})
    produce(lab, "prices", [{"key": key, "value": "1", "timestamp": FIRST_MS} for key in "abbbcb"])
    produce(lab, "prices", [{"key": "z", "value": "1"}])
    wait_for(lambda: [record.offset for record in read(lab, "prices")] == [6, 5, 4, 0], "the compaction")
    with listed(lab, "prices", start=Start.OFFSET, position=2) as watched:
        assert [record.offset for record in watched.read()] == [4, 5, 6]
        assert watched.status.compacted == 2


def test_live_tail_lists_the_newest_records_of_a_burst_and_counts_the_rest(lab):
    lab.create_topic("burst", 3)
    with listed(lab, "burst") as watched:
        assert watched.read() == []
        produce(lab, "burst", orders(COUNT, FIRST_MS))
        watched.listing.follow(True)
        wait_for(lambda: watched.status.tail_rows + watched.status.left_out == COUNT, "every record to be accounted for")
        assert 0 < watched.status.tail_rows <= TAIL_ROWS_MAX
        assert numbers([watched.listing.record(-watched.status.tail_rows)]) == [COUNT - 1]


def test_a_full_list_says_so(lab, monkeypatch):
    monkeypatch.setattr("kafkalab.records.reading.listing.SPOOL_BYTES_MAX", 1000)
    with listed(lab, "orders") as watched:
        assert watched.read(100) == watched.read()
        assert watched.status.is_full and watched.status.has_more


def test_a_topic_deleted_amid_the_reading_keeps_its_rows(lab):
    fill(lab, "doomed")
    with listed(lab, "doomed") as watched:
        first = watched.read(5)
        lab.delete_topic("doomed")
        wait_for(lambda: not list(lab.data_dir.glob("*/doomed-?")), "the broker to drop the logs")
        assert watched.read()[:5] == first
        assert watched.status.error == "The topic doomed does not exist, or was deleted."


@pytest.mark.expects_warnings
def test_a_search_follows_a_failover_and_names_a_partition_that_has_none():
    with Lab(brokers=3, controllers=1, port=0) as lab:
        fill(lab, "orders", replicas=3)
        fill(lab, "single")
        lost = int(next(lab.data_dir.glob("broker-2/single-?")).name[-1])
        with listed(lab, "orders", filter="order") as replicated, listed(lab, "single", filter="order") as patient:
            replicated.read(5)
            patient.read(5)
            lab.kill(2)
            patient.listing.want(ALL)
            wait_for(lambda: bool(patient.status.waiting_for), "the wait to be reported")
            expire_session(lab, 2)
            assert numbers(replicated.read()) == list(range(COUNT))[::-1]
            assert not replicated.status.problems
        with listed(lab, "single") as partial:
            assert {record.partition for record in partial.read()} == {0, 1, 2} - {lost}
            assert partial.status.problems == ((lost, NO_LEADER),)
        with pytest.raises(ClientError, match=f"Partition {lost} was not read completely"):
            exported(lab, "single")
