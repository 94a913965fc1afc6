"""Tests for librdkafka's share consumer on a new single-broker cluster, with request capture and a quota."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import AcknowledgeType, Producer, ShareConsumer
from confluent_kafka.admin import AdminClient

from kafkalab import Lab
from kafkalab.analysis.recording.file import save_recording
from kafkalab.analysis.recording.frames import RecordedFrame
from kafkalab.engine.telemetry.ring import Cursor
from kafkalab.engine.telemetry.share import InFlightKey
from tests.support.clients.operations import run_at
from tests.support.clients.raw_client import RawClient
from tests.support.clients.share_member import ShareMember, acquired, configure_group, join
from tests.support.waiting import WAIT_S, wait_for
from tests.unit.analysis.recording.samples import START_MS, blocks_of, recording_of

RECORDS = 100
VALUE = b"confidential " * 100


@pytest.fixture
def lab() -> Iterator[Lab]:
    soon = {"group.share.min.heartbeat.interval.ms": "100", "group.share.heartbeat.interval.ms": "100"}
    with Lab(brokers=1, controllers=1, config=soon) as running:
        running.create_topic("jobs", partitions=1, replication_factor=1)
        producer = Producer({"bootstrap.servers": running.bootstrap_servers, "batch.num.messages": 20})
        for _ in range(RECORDS):
            producer.produce("jobs", VALUE)
        assert producer.flush(WAIT_S) == 0
        yield running


def joined(lab: Lab, client: RawClient, group_id: str) -> ShareMember:
    configure_group(AdminClient({"bootstrap.servers": lab.bootstrap_servers}), group_id, {"share.auto.offset.reset": "earliest"})
    return ShareMember(client.ask, join(client.ask, group_id, "jobs"), "a", group_id=group_id)


def test_a_poison_record_ends_as_a_dead_letter(lab: Lab) -> None:
    address = lab.bootstrap_servers
    lab.create_topic("dlq.jobs", partitions=1, replication_factor=1, config={"errors.deadletterqueue.group.enable": "true"})
    settings = {"share.auto.offset.reset": "earliest", "errors.deadletterqueue.topic.name": "dlq.jobs"}
    configure_group(AdminClient({"bootstrap.servers": address}), "workers", settings)
    deliveries: list[tuple[int, int]] = []
    with ShareConsumer({"bootstrap.servers": address, "group.id": "workers", "share.acknowledgement.mode": "explicit"}) as consumer:
        consumer.subscribe(["jobs"])

        def is_done() -> bool:
            for message in consumer.poll(0.1):
                deliveries.append((message.offset(), message.delivery_count()))
                consumer.acknowledge(message, AcknowledgeType.RELEASE if message.offset() == 7 else AcknowledgeType.ACCEPT)
            levels = [level for key, level in lab.hub.levels().items() if isinstance(key, InFlightKey)]
            return any(level.start_offset == RECORDS and level.counts.dead_lettered == 1 for level in levels)

        wait_for(is_done, "all records are done")
    assert sorted(deliveries) == sorted([(offset, 1) for offset in range(RECORDS)] + [(7, count) for count in range(2, 6)])
    assert run_at(address, "get-offsets --topic dlq.jobs").out == "dlq.jobs:0:1\n"


def test_captured_responses_have_their_records_but_a_recording_without_contents_has_none(lab: Lab, tmp_path: Path) -> None:
    with RawClient(lab.bootstrap_servers) as client:
        # The data is large enough to be sent directly from the log file.
        assert joined(lab, client, "watched").take(max_wait=10_000) == [(0, RECORDS - 1, 1)]
        wait_for(lambda: any(row.response_size > RECORDS * len(VALUE) for row in lab.requests("ShareFetch", "raw-client")), "its row")
    for contents in (True, False):
        path = tmp_path / f"{contents}.kafkalab"
        save_recording(
            path, recording_of(RecordedFrame([], lab.hub.levels(), 0, START_MS)), lab.hub.requests.read(Cursor()), contents=contents
        )
        assert any(b"confidential" in block.unpack() for block in blocks_of(path)) is contents


def test_a_throttled_fetch_locks_no_records(lab: Lab) -> None:
    address = lab.bootstrap_servers
    with RawClient(address) as client:
        member = joined(lab, client, "slow")
        run_at(address, "configs --alter --entity-type clients --entity-name raw-client --add-config consumer_byte_rate=5000")
        describe = "configs --describe --entity-type clients --entity-name raw-client"
        wait_for(lambda: "consumer_byte_rate" in run_at(address, describe).out, "the broker applies the quota")
        taken = []
        while not (response := member.fetch(max_records=1, max_wait=10_000)).throttle_time:
            taken += acquired(response)
        assert taken and not acquired(response)
        key = InFlightKey(1, "slow", "jobs", 0)
        wait_for(lambda: getattr(lab.hub.levels().get(key), "end_offset", 0) == taken[-1][1] + 1, "only the sent records are in flight")
