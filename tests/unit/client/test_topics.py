"""Tests that the client reads every page of DescribeTopicPartitions."""

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.attached.gauges import Gauges
from kafkalab.cluster.attached.survey import BrokerSurvey
from kafkalab.cluster.attached.topics import TopicReadings
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import PartitionKey
from tests.support.fakes.fake_broker import FakeBroker
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration


def test_an_attached_cluster_has_the_elr_of_all_pages() -> None:
    sizes = {"a": 3, "b": 1, "c": 4}
    with Lab(brokers=2, controllers=1, port=0, config={"max.request.partition.size.limit": "2"}) as lab:
        for name, count in sizes.items():
            lab.create_topic(name, count, 2, {"min.insync.replicas": "2"})
        lab.stop(2)
        with KafkaClient(lab.bootstrap_servers, "test", request_timeout_s=60) as client:
            wait_for(
                lambda: all(partition.isr == (1,) for topic in client.metadata().topics.values() for partition in topic.partitions),
                "broker 2 has left",
            )
            gauges = Gauges()
            topics = TopicReadings(gauges)
            topics.update(client.metadata().topics)
            survey = BrokerSurvey(client, None, 0.0)
            for reading in topics.readings:
                for job in reading.jobs():
                    reading.keep(survey, job.subjects, reading.ask(survey, job.subjects))
    assert [gauges.levels[PartitionKey(name, index)].elr for name, count in sizes.items() for index in range(count)] == [(2,)] * 8


def test_a_cursor_that_does_not_move_ends_the_reading() -> None:
    page = {"next_cursor": {"topic_name": "a", "partition_index": 1}}
    broker = FakeBroker({ApiKey.DESCRIBE_TOPIC_PARTITIONS: lambda _: page})
    with broker, KafkaClient(lambda: [broker.address], "test") as client, pytest.raises(ClientError, match="page twice"):
        BrokerSurvey(client, None, 0.0).describe_topics(["a"])
