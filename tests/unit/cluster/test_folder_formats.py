"""Tests that data directories in every released format load with their records, settings and group offsets intact."""

import logging
from contextlib import closing
from pathlib import Path

import pytest
from confluent_kafka import Consumer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource

from kafkalab import Lab
from kafkalab.client.features import describe_features
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.features import INITIAL_FEATURE_LEVELS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import ConsumerProtocolRefused
from tests.support.archives import unpack_cluster
from tests.support.clients.administration import client_of
from tests.support.clients.consuming import take
from tests.support.clients.our_tools import run_tool
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

FOLDERS = sorted((Path(__file__).parent / "folders").glob("format-*.tar.xz"))
QUICK = {"broker.session.timeout.ms": 1_500, "broker.heartbeat.interval.ms": 300}
# Offsets of empty groups expire after a week by default, and these fixtures will be older than that.
SETTINGS = {**QUICK, "offsets.retention.minutes": 2_000_000_000}


def values(lab: Lab, topic: str, count: int) -> list[str]:
    consumer = Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": "reader", "enable.auto.commit": False, "log_level": 0})
    consumer.assign([TopicPartition(topic, 0, 0), TopicPartition(topic, 1, 0)])
    messages = take(consumer, count)
    consumer.close()
    return sorted(message.value().decode() for message in messages)


def committed(lab: Lab, group: str) -> list[int]:
    consumer = Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": group, "log_level": 0})
    try:
        places = wait_for(lambda: consumer.committed([TopicPartition("orders", 0), TopicPartition("orders", 1)], timeout=30), "offsets")
        return [place.offset for place in places]
    finally:
        consumer.close()


def settings(lab: Lab, topic: str, *names: str) -> list[str]:
    resource = ConfigResource(ConfigResource.Type.TOPIC, topic)
    client = AdminClient({"bootstrap.servers": lab.bootstrap_servers})
    (answer,) = client.describe_configs([resource]).values()
    return [answer.result(30)[name].value for name in names]


def consumer_protocol(lab: Lab) -> Errors:
    """Return the error code that a consumer with ``group.protocol=consumer`` gets."""
    body = {
        "group_id": "new",
        "member_id": "one",
        "subscribed_topic_names": ["orders"],
        "rebalance_timeout": 60_000,
        "topic_partitions": [],
    }
    with RawClient(lab.bootstrap_servers.partition(",")[0]) as client:
        return Errors(client.ask(ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, body).error_code)


@pytest.mark.expects_warnings  # The fixture's brokers were killed.
@pytest.mark.parametrize("archive", FOLDERS, ids=lambda path: path.name.removesuffix(".tar.xz"))
@pytest.mark.real_timeouts
def test_a_directory_of_each_format_opens_whole_again_and_again(archive: Path, tmp_path: Path) -> None:
    folder = unpack_cluster(archive, tmp_path)
    zookeeper = int(archive.name == "format-2.tar.xz")
    for start in (1, 2):
        with Lab(brokers=2, controllers=1, zookeeper=zookeeper, data_dir=folder, config=SETTINGS) as lab:
            assert lab.node_ids == (1, 2, 201 if zookeeper else 101)
            assert values(lab, "orders", 120) == sorted(f"orders {number}" for number in range(120)), f"start {start}"
            assert values(lab, "prices", 100) == sorted(f"prices {number}" for number in range(100)), f"start {start}"
            assert committed(lab, "audit") == [30, 7], f"start {start}"
            assert committed(lab, "billing") == [12, 50], f"start {start}"
            assert settings(lab, "orders", "max.message.bytes", "retention.ms") == ["2000000", "-1"]
            if archive.name == "format-1.tar.xz":
                assert consumer_protocol(lab) is Errors.UNSUPPORTED_VERSION, "its cluster has not enabled the feature group.version"


@pytest.mark.expects_warnings
@pytest.mark.real_timeouts
def test_the_rejection_of_the_consumer_protocol_names_a_remedy_that_works(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO, "kafkalab")
    folder = unpack_cluster(FOLDERS[0], tmp_path)
    with Lab(brokers=2, controllers=1, data_dir=folder, config=SETTINGS) as lab, closing(lab.hub.open_reader()) as reader:
        assert "has metadata.version=30, group.version=0, share.version=0, streams.version=0, transaction.version=0" in caplog.text
        assert consumer_protocol(lab) is Errors.UNSUPPORTED_VERSION
        (warning,) = [line for line in caplog.messages if "cannot join new" in line]
        command = f"kafka-features.sh --bootstrap-server {lab.bootstrap_servers.partition(',')[0]} upgrade --feature group.version=1"
        assert "group.version=0" in warning and warning.endswith(command)
        (event,) = [event for event in reader.drain(100_000)[0] if isinstance(event, ConsumerProtocolRefused)]
        assert event.cause.endswith(command)
        run_tool("features", *command.split()[1:])
        wait_for(lambda: consumer_protocol(lab) is not Errors.UNSUPPORTED_VERSION, "the broker knows of the upgrade")


@pytest.mark.expects_warnings
@pytest.mark.real_timeouts
def test_a_directory_keeps_its_levels_until_the_upgrade(tmp_path: Path) -> None:
    folder = unpack_cluster(FOLDERS[0], tmp_path)
    with Lab(brokers=2, controllers=1, data_dir=folder, config=SETTINGS) as lab, client_of(lab) as client:
        assert {feature.name: feature.level for feature in describe_features(client)}["metadata.version"] == 30
        assert lab.upgrade().items() >= {"metadata.version": 33, "group.version": 1, "transaction.version": 2}.items()
        assert {feature.name: feature.level for feature in describe_features(client)}.items() >= INITIAL_FEATURE_LEVELS.items()
        assert lab.upgrade() == {}
        assert len(values(lab, "orders", 120)) == 120


def test_there_is_a_directory_of_each_format() -> None:
    assert [path.name for path in FOLDERS] == ["format-1.tar.xz", "format-2.tar.xz"]
