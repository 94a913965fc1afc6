"""Tests for the command that deletes all records and offsets."""

from collections.abc import Iterator
from contextlib import closing

import pytest
from confluent_kafka import KafkaException, Producer
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient

from kafkalab import Lab
from kafkalab.client.acls import describe_acls
from kafkalab.client.configs import describe_topic
from kafkalab.client.errors import ClientError
from kafkalab.client.group_descriptions import list_groups
from kafkalab.client.offsets import log_ranges, partitions_of
from kafkalab.client.share_offsets import alter_start_offsets
from kafkalab.cluster import fresh_start
from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.commands.fresh_start import topics_to_empty
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.ids import TopicPartition
from tests.support.clients.administration import CONFIG, client_of, consumer, offsets_of
from tests.support.clients.stream_thread import StreamThread
from tests.support.waiting import WAIT_S, wait_for

SMALL = {**CONFIG, "transaction.state.log.num.partitions": 1}


@pytest.fixture(scope="module", params=["kraft", "zookeeper"])
def running(request: pytest.FixtureRequest) -> Iterator[Lab]:
    mode = {"zookeeper": 1} if request.param == "zookeeper" else {"controllers": 1}
    with Lab(brokers=2, config=SMALL, **mode) as lab:
        lab.create_topic("orders", 2, 2)
        lab.create_topic("prices", 1, 2, {"cleanup.policy": "compact", "segment.ms": 60_000})
        yield lab


@pytest.fixture
def lab(running: Lab) -> Lab:
    """A cluster with three records and the group ``billing``."""
    running.delete_all_records()
    running.produce("orders", "first", partition=0)
    running.produce("orders", "second", partition=1)
    running.produce("prices", "9", key="tea")
    running.set_offsets("billing", {"orders-0": 1})
    return running


def stored(lab: Lab, topic: str) -> int:
    with client_of(lab) as client:
        return sum(map(len, log_ranges(client, partitions_of(client, topic)).values()))


def groups(lab: Lab) -> list[str]:
    with client_of(lab) as client:
        return [group.group_id for group in list_groups(client)]


def overrides(lab: Lab, topic: str) -> dict[str, str]:
    with client_of(lab) as client:
        return {name: setting.own_value for name, setting in describe_topic(client, topic).items() if setting.own_value is not None}


def test_schemas_connectors_and_internal_topics_are_not_emptied() -> None:
    kept = ["_schemas", "__consumer_offsets", "__kafkalab_ready", "connect-configs", "connect-status", "cdc_configs", "cdc_statuses"]
    emptied = ["_audit", "app-config", "cdc_offsets", "connect-offsets", "counts-changelog", "orders"]
    assert topics_to_empty([*kept, *emptied]) == emptied


@pytest.mark.integration
def test_records_and_groups_are_deleted_and_topics_stay_as_they_were(lab: Lab) -> None:
    topic_id = lab.describe().topics["prices"].topic_id
    assert lab.delete_all_records() == {"records": 3, "topics": 2, "groups": 1, "transactions": 0}
    assert stored(lab, "orders") == 0
    assert stored(lab, "prices") == 0
    assert groups(lab) == []
    assert overrides(lab, "prices") == {"cleanup.policy": "compact", "segment.ms": "60000"}
    assert lab.describe().topics["prices"].topic_id == topic_id


@pytest.mark.integration
def test_connectors_and_schemas_are_kept_in_topics_of_any_name(lab: Lab) -> None:
    records = {
        "etl.cfg": ("connector-pg", '{"properties": {"name": "pg"}}'),
        "etl.health": ("status-task-pg-0", '{"state": "RUNNING"}'),
        "etl.positions": ('["pg", {"table": "orders"}]', '{"lsn": 7}'),
        "avro": ('{"keytype":"NOOP","magic":0}', ""),
        "chores": ("task-17", '{"title": "paint"}'),
    }
    for topic, (key, value) in records.items():
        lab.create_topic(topic, 2, 1, {"cleanup.policy": "compact"})
        lab.produce(topic, value.encode(), key=key.encode(), partition=1)
    lab.delete_all_records()
    assert {topic for topic in records if stored(lab, topic)} == {"etl.cfg", "etl.health", "avro"}
    for topic in records:
        lab.delete_topic(topic)


@pytest.mark.integration
def test_the_ledger_counts_only_later_records(lab: Lab) -> None:
    lab.delete_all_records()
    lab.produce("orders", "third")
    assert lab.ledger("orders").acknowledged == 1
    assert lab.ledger("orders").lost == 0


@pytest.mark.integration
def test_a_dry_run_only_counts(lab: Lab) -> None:
    assert parse_order("delete-all-records dry-run").execute(lab) == {"records": 3, "topics": 2, "groups": 1, "transactions": 0}
    assert stored(lab, "orders") == 2
    assert groups(lab) == ["billing"]


@pytest.mark.integration
def test_a_group_with_members_prevents_any_deletion(lab: Lab) -> None:
    with closing(consumer(lab, "shipping", "orders", "shipper")) as member:
        wait_for(lambda: member.poll(0.05) or member.assignment() or None, "an assignment")
        with pytest.raises(HostError, match=r"members: shipping \(.+\)"):
            lab.delete_all_records()
    assert stored(lab, "orders") == 2
    assert offsets_of(lab, "billing") == {"orders-0": 1}


@pytest.mark.integration
def test_a_paused_broker_prevents_any_deletion(lab: Lab) -> None:
    lab.pause(2)
    try:
        with pytest.raises(HostError, match="brokers first: 2"):
            lab.delete_all_records()
    finally:
        lab.resume(2)
    assert stored(lab, "orders") == 2


@pytest.mark.integration
def test_a_cut_link_prevents_any_deletion(lab: Lab) -> None:
    lab.isolate(1, 2)
    try:
        with pytest.raises(HostError, match="Heal"):
            lab.delete_all_records()
    finally:
        lab.heal()
    assert stored(lab, "orders") == 2


@pytest.mark.integration
def test_an_open_transaction_cannot_commit_afterwards(lab: Lab) -> None:
    producer = Producer({**lab.client_config(), "transactional.id": "checkout", "log_level": 0})
    producer.init_transactions(WAIT_S)
    producer.begin_transaction()
    producer.produce("orders", b"half")
    producer.flush(WAIT_S)
    assert lab.delete_all_records()["transactions"] == 1
    with pytest.raises(KafkaException):
        producer.commit_transaction(WAIT_S)
    assert stored(lab, "orders") == 0


@pytest.mark.integration
def test_an_idempotent_producer_continues(lab: Lab) -> None:
    producer = Producer({**lab.client_config(), "enable.idempotence": True})
    producer.produce("prices", b"before", b"tea")
    producer.flush(WAIT_S)
    lab.delete_all_records()
    producer.produce("prices", b"after", b"tea")
    producer.flush(WAIT_S)
    assert [record.value for record in lab.find_records("prices")] == [b"after"]


@pytest.mark.integration
def test_the_cleanup_policy_is_restored_after_a_failure(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> None:
        raise ClientError("no response")

    monkeypatch.setattr(fresh_start, "delete_records_in_each", fail)
    with pytest.raises(HostError, match="Run the command again"):
        lab.delete_all_records()
    assert overrides(lab, "prices")["cleanup.policy"] == "compact"


@pytest.mark.integration
def test_a_secure_cluster_keeps_its_schemas_and_acls_and_loses_its_share_groups() -> None:
    config = {**SMALL, "share.coordinator.state.topic.num.partitions": 1, "log.cleanup.policy": "compact"}
    with Lab(1, 1, combined=True, secure=True, schema_registry=True, config=config) as lab:
        lab.create_topic("jobs", 1, 1)
        lab.produce("jobs", "one", key="a")
        lab.add_acl("User:alice", "Read", "Topic", "jobs")
        with SchemaRegistryClient(lab.schema_registry_config()) as registry:
            registry.register_schema("jobs-value", Schema('"string"', "AVRO"))
        schemas = len(lab.find_records("_schemas"))
        with lab._admin.session("test", WAIT_S) as client:
            alter_start_offsets(client, "workers", {TopicPartition("jobs", 0): 0})
            assert lab.delete_all_records() == {"records": 1, "topics": 1, "groups": 1, "transactions": 0}
            assert list_groups(client) == []
            assert describe_topic(client, "jobs")["cleanup.policy"].own_value is None
            assert "User:alice" in {acl.principal for acl in describe_acls(client)}
        assert lab.find_records("jobs") == []
        assert len(lab.find_records("_schemas")) == schemas


@pytest.mark.integration
def test_a_streams_group_is_deleted_once_it_is_empty() -> None:
    with Lab(1, 1, combined=True, config=SMALL) as lab, client_of(lab) as client:
        lab.create_topic("orders", 1, 1)
        coordinator = client.retry(lambda: client.coordinator("g"))
        thread = StreamThread(lambda key, _version, body: client.send(coordinator, key, body), "one")
        wait_for(lambda: not thread.join().error_code or None, "a member")
        with pytest.raises(HostError, match="members: g"):
            lab.delete_all_records()
        thread.send(-1)
        assert lab.delete_all_records()["groups"] == 1
        assert list_groups(client) == []
