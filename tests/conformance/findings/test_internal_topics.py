"""Tests for a real client that reads an internal topic."""

from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab.engine.common.ids import OFFSETS_TOPIC
from kafkalab.testing.pool import discard, start_lab
from tests.conformance.findings.conftest import QUICK_GROUPS
from tests.support.waiting import WAIT_S, wait_for


def test_a_monitor_has_its_records_counted_without_the_transaction_markers():
    config = {**QUICK_GROUPS, "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}
    lab = start_lab({"brokers": 1, "controllers": 1, "config": config, "identify_processes": False})
    servers = {"bootstrap.servers": lab.bootstrap_servers}
    billing = Consumer({**servers, "group.id": "billing"})
    monitor = Consumer({**servers, "client.id": "monitor", "group.id": "unused", "enable.auto.commit": False})
    try:
        lab.create_topic("orders", 1)
        offsets = [TopicPartition("orders", 0, 0)]
        billing.commit(offsets=offsets, asynchronous=False)
        producer = Producer({**servers, "transactional.id": "billing"})
        producer.init_transactions(WAIT_S)
        for _ in range(2):
            producer.begin_transaction()
            producer.send_offsets_to_transaction(offsets, billing.consumer_group_metadata(), WAIT_S)
            producer.commit_transaction(WAIT_S)
        del producer
        monitor.assign([TopicPartition(OFFSETS_TOPIC, 0, 0)])
        assert len(monitor.consume(3, WAIT_S)) == 3

        def positions():
            return [part.position for summary in lab.applications("monitor") for reads in summary.reads for part in reads.partitions]

        wait_for(lambda: positions() == [5], "the fetch of the last marker")
        (summary,) = lab.applications("monitor")
        assert [(reads.topic, reads.records, reads.is_exact, reads.lag) for reads in summary.reads] == [(OFFSETS_TOPIC, 3, True, 0)]
        assert not lab.ledger(OFFSETS_TOPIC).groups
    finally:
        monitor.close()
        billing.close()
        discard(lab)
