"""Tests for the preset faults with confluent-kafka and kafka-python."""

import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Any

import confluent_kafka as confluent
import kafka
import kafka.errors
import pytest

from kafkalab import Lab
from tests.support.waiting import WAIT_S, wait_for

LIBRARIES = pytest.mark.parametrize("library", ["confluent-kafka", "kafka-python"])


def send(lab: Lab, library: str, topic: str, *, is_idempotent: bool = True, timeout_ms: int = 60_000) -> None:
    if library == "kafka-python":
        settings = {"enable_idempotence": is_idempotent, "request_timeout_ms": timeout_ms, "retries": 1_000, "client_id": "shop"}
        with closing(kafka.KafkaProducer(bootstrap_servers=lab.bootstrap_servers, **settings)) as producer:
            producer.send(topic, b"order").get(60)
        return
    errors: list[Any] = []
    config = {"enable.idempotence": is_idempotent, "socket.timeout.ms": timeout_ms, "client.id": "shop", "log_level": 0}
    other = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, **config})
    other.produce(topic, b"order", on_delivery=lambda error, _: errors.append(error))
    other.flush(60)
    assert errors == [None]


def end_offset(lab: Lab, topic: str) -> int:
    with closing(kafka.KafkaConsumer(bootstrap_servers=lab.bootstrap_servers)) as consumer:
        return int(*consumer.end_offsets([kafka.TopicPartition(topic, 0)]).values())


class Member(kafka.ConsumerRebalanceListener):
    """A consumer of either library, which counts its assignments."""

    def __init__(self, lab: Lab, library: str, topic: str) -> None:
        self.assignments = 0
        self._topic = topic
        self.consumer: Any
        if library == "kafka-python":
            settings = {"group_id": topic, "heartbeat_interval_ms": 100, "enable_auto_commit": False, "fetch_max_wait_ms": 50}
            self.consumer = kafka.KafkaConsumer(bootstrap_servers=lab.bootstrap_servers, **settings)
            self.consumer.subscribe([topic], listener=self)
            # A group leader without the topic's metadata would assign nothing.
            wait_for(lambda: self.consumer.partitions_for_topic(topic) or None, "the topic's metadata")
            return
        own = {"group.protocol": "consumer"} if library.endswith("848") else {"heartbeat.interval.ms": 100}
        config = {"group.id": topic, "enable.auto.commit": False, "fetch.wait.max.ms": 50, "log_level": 0, **own}
        self.consumer = confluent.Consumer({"bootstrap.servers": lab.bootstrap_servers, **config})
        self.consumer.subscribe([topic], on_assign=lambda _, assigned: self.on_partitions_assigned(assigned))

    def on_partitions_assigned(self, assigned: Any) -> None:
        self.assignments += bool(assigned)

    def on_partitions_revoked(self, revoked: Any) -> None:
        pass

    def poll_until_assigned(self, times: int) -> None:
        # Poll continuously, because kafka-python rejoins whenever a rebalance finishes between two polls.
        deadline = time.monotonic() + WAIT_S
        while self.assignments < times:
            assert time.monotonic() < deadline, "no assignment came"
            self.poll()

    def poll(self) -> None:
        self.consumer.poll(20 if isinstance(self.consumer, kafka.KafkaConsumer) else 0.02)

    def commit(self, offset: int) -> None:
        if isinstance(self.consumer, kafka.KafkaConsumer):
            self.consumer.commit({kafka.TopicPartition(self._topic, 0): kafka.OffsetAndMetadata(offset, "", -1)})
        else:
            self.consumer.commit(offsets=[confluent.TopicPartition(self._topic, 0, offset)], asynchronous=False)


@contextmanager
def member_of(lab: Lab, library: str, topic: str) -> Iterator[Member]:
    lab.create_topic(topic, partitions=1)
    member = Member(lab, library, topic)
    with closing(member.consumer):
        member.poll_until_assigned(1)
        yield member


@LIBRARIES
@pytest.mark.parametrize("is_idempotent", [True, False])
def test_a_lost_response_doubles_the_record_without_idempotence(lab: Lab, topic: str, library: str, is_idempotent: bool) -> None:
    lab.create_topic(topic, partitions=1)
    rule = lab.break_client("lost answer", "shop")
    send(lab, library, topic, is_idempotent=is_idempotent, timeout_ms=1_000)
    assert rule.hits == 1
    lost, *retries = lab.requests(api="Produce", topic=topic)
    assert (lost.is_delivered, lost.rule and lost.rule.rule_id, any(row.is_delivered for row in retries)) == (False, rule.id, True)
    written = end_offset(lab, topic)
    assert written == 1 if is_idempotent else written >= 2


@LIBRARIES
def test_a_producer_outlives_a_moved_leader(lab: Lab, topic: str, library: str) -> None:
    lab.create_topic(topic, partitions=1)
    rule = lab.break_client("moved-leader", "shop", times=2)
    send(lab, library, topic)
    assert (rule.hits, end_offset(lab, topic)) == (2, 1)


@LIBRARIES
def test_the_second_commit_of_a_group_fails(lab: Lab, topic: str, library: str) -> None:
    with member_of(lab, library, topic) as member:
        rule = lab.break_client("failed-commit", after=1)
        member.commit(1)
        with pytest.raises((confluent.KafkaException, kafka.errors.KafkaError), match=r"(?i)rebalanc"):
            member.commit(2)
        assert rule.hits == 1


@LIBRARIES
def test_a_consumer_finds_a_moved_coordinator(lab: Lab, topic: str, library: str) -> None:
    with member_of(lab, library, topic) as member:
        lookups = lab.add_rule("FindCoordinator", group=topic, delay_ms=1)
        rule = lab.break_client("moved-coordinator")
        wait_for(lambda: member.poll() or (rule.hits > 0 and lookups.hits > 0), "the rule's effect")
        member.commit(1)
        assert rule.hits == 1


@pytest.mark.parametrize("library", ["confluent-kafka", "confluent-kafka-848", "kafka-python"])
def test_a_member_with_an_expired_session_joins_again(lab: Lab, topic: str, library: str) -> None:
    with member_of(lab, library, topic) as member:
        rule = lab.break_client("expired-session")
        member.poll_until_assigned(2)
        member.commit(1)
        assert rule.hits == 1


@LIBRARIES
def test_a_fenced_producer_cannot_commit(lab: Lab, topic: str, library: str) -> None:
    lab.create_topic(topic, partitions=1)
    rule = lab.break_client("fenced-producer")
    producer: Any
    if library == "kafka-python":
        producer = kafka.KafkaProducer(bootstrap_servers=lab.bootstrap_servers, transactional_id=topic)
    else:
        producer = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": topic, "log_level": 0})
    producer.init_transactions()
    producer.begin_transaction()
    (producer.send if library == "kafka-python" else producer.produce)(topic, b"order")
    with pytest.raises((confluent.KafkaException, kafka.errors.KafkaError), match=r"(?i)fenced"):
        producer.commit_transaction()
    if library == "kafka-python":
        producer.close()
    # The record, and the marker that aborts it.
    assert (rule.hits, end_offset(lab, topic)) == (1, 2)


def test_a_consumer_that_checks_sums_notices_a_corrupted_batch(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=1)
    send(lab, "confluent-kafka", topic)
    lab.add_rule(corrupt=True, times=1)
    with closing(confluent.Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": topic, "check.crcs": True})) as consumer:
        consumer.assign([confluent.TopicPartition(topic, 0, 0)])
        message = consumer.poll(60)
        assert message is not None and "CRC" in str(message.error())
