"""Tests for a cluster that advertises the APIs and versions of an older release."""

from collections.abc import Iterator
from contextlib import closing

import confluent_kafka as confluent
import kafka
import pytest

from kafkalab import Errors, HostError, Lab
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey, served
from kafkalab.engine.protocol.releases import release_named
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clients.raw_client import RawClient, exchange


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(brokers=2, controllers=1, kafka_version="2.8", config=TEST_SETTINGS) as running:
        yield running


def test_newer_versions_are_neither_offered_nor_accepted(lab: Lab) -> None:
    address = lab.bootstrap_servers.split(",")[0]
    with RawClient(address) as client:
        response = client.ask(ApiKey.API_VERSIONS, 3, {"client_software_name": "raw", "client_software_version": "1"})
        newest = {api.api_key: api.max_version for api in response.api_keys}
        assert [newest[key] for key in (ApiKey.PRODUCE, ApiKey.FETCH, ApiKey.METADATA, ApiKey.API_VERSIONS)] == [9, 12, 11, 3]
        assert ApiKey.CONSUMER_GROUP_HEARTBEAT not in newest and not response.finalized_features and not response.supported_features
    for api_key, version in ((ApiKey.METADATA, 12), (ApiKey.LIST_TRANSACTIONS, 0)):
        with RawClient(address) as client, pytest.raises(ConnectionError):
            client.ask(api_key, version, {})


def test_a_newer_api_versions_request_is_told_the_range(lab: Lab) -> None:
    body = {"client_software_name": "raw", "client_software_version": "1"}
    frame = b"".join(codec.encode_request(ApiKey.API_VERSIONS, 4, 1, "raw-client", body))
    answer = exchange(lab.bootstrap_servers.split(",")[0], frame, 30)
    assert answer
    response = codec.decode_response(ApiKey.API_VERSIONS, 0, answer, 4)
    assert (response.error_code, response.api_keys[0].max_version) == (Errors.UNSUPPORTED_VERSION, 3)


def test_transactions_groups_and_replication_work(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=1, replication_factor=2, config={"min.insync.replicas": 2})
    producer = confluent.Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": topic})
    producer.init_transactions(60)
    producer.begin_transaction()
    producer.produce(topic, b"order")
    producer.commit_transaction(60)
    producer.close()
    settings = {"group_id": topic, "auto_offset_reset": "earliest", "isolation_level": "read_committed"}
    with closing(kafka.KafkaConsumer(topic, bootstrap_servers=lab.bootstrap_servers, **settings)) as consumer:
        ((record,),) = consumer.poll(60_000).values()
    assert record.value == b"order"
    lab.delete_group(topic)


@pytest.mark.parametrize(("text", "name"), [("2.8", "2.8"), ("3.6.2", "3.6"), ("3.x", "3.9"), ("3", "3.9"), ("4.x", "4.4")])
def test_a_release_is_named_in_several_ways(text: str, name: str) -> None:
    assert release_named(text).name == name


@pytest.mark.parametrize(("name", "lowest"), [("2.8", [0, 0, 0]), ("3.9", [0, 0, 0]), ("4.0", [3, 4, 2])])
def test_only_releases_before_4_serve_the_removed_versions(name: str, lowest: list[int]) -> None:
    assert [release_named(name).specs[key].min_version for key in (ApiKey.PRODUCE, ApiKey.FETCH, ApiKey.OFFSET_COMMIT)] == lowest


def test_the_newest_release_has_all_that_is_served() -> None:
    assert list(release_named("4.x").specs.values()) == served(on_controller=False)


@pytest.mark.parametrize(("text", "nearest"), [("2.4", "2.8"), ("3.10", "3.9"), ("4.5", "4.4"), ("5.x", "4.4"), ("latest", "4.4")])
def test_an_unknown_release_is_rejected_with_a_suggestion(text: str, nearest: str) -> None:
    with pytest.raises(HostError, match=rf"Did you mean {nearest}\?"):
        Lab(kafka_version=text)


def test_a_float_is_rejected_because_it_loses_a_zero() -> None:
    with pytest.raises(HostError, match="Pass kafka_version as a string"):
        Lab(kafka_version=3.10)
