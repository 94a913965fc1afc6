"""Tests for ZooKeeper-mode brokers from the perspective of clients and operators."""

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, KafkaError, KafkaException, Producer
from confluent_kafka.admin import AdminClient, ConfigResource
from kazoo.client import KazooClient

from kafkalab import Lab
from kafkalab.analysis.requests.tree import request_tree
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.raw_client import RawClient
from tests.support.clients.steady_load import Load, check
from tests.support.waiting import WAIT_S, wait_for

SMALL = {"offsets.topic.num.partitions": 2, "transaction.state.log.num.partitions": 2}
SHORT_SESSION = {**SMALL, "zookeeper.session.timeout.ms": 3_000}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(zookeeper=1, config={**SMALL, "zookeeper.session.timeout.ms": 60_000}) as lab:
        yield lab


@contextmanager
def shell(lab: Lab) -> Iterator[KazooClient]:
    client = KazooClient(lab.zookeeper_connect)
    client.start(WAIT_S)
    try:
        yield client
    finally:
        client.stop()
        client.close()


def ask(lab: Lab, node_id: int, api_key: ApiKey, version: int, body: dict[str, Any]) -> Any:
    with RawClient(lab.describe().node(node_id).address) as client:
        return client.ask(api_key, version, body)


def setting(lab: Lab, node_id: int, topic: str, name: str) -> str | None:
    body = {"resources": [{"resource_type": 2, "resource_name": topic, "configuration_keys": [name]}]}
    return next((entry.value for entry in ask(lab, node_id, ApiKey.DESCRIBE_CONFIGS, 4, body).results[0].configs), None)


def folders(lab: Lab, node_id: int, topic: str) -> list[str]:
    return sorted(path.name for path in (lab.data_dir / f"broker-{node_id}").rglob(f"{topic}-*") if not path.name.endswith("-delete"))


def test_the_apis_match_kafka_3_9_on_zookeeper(lab: Lab) -> None:
    response = ask(lab, 1, ApiKey.API_VERSIONS, 4, {"client_software_name": "a", "client_software_version": "1"})
    highest = {row.api_key: row.max_version for row in response.api_keys}
    assert set(highest) == {*range(52), 56, 58, 60, 61, 65, 66, 67}
    assert [highest[key] for key in range(8)] == [11, 17, 9, 12, 7, 4, 8, 3]
    assert not response.supported_features and not response.finalized_features


def test_all_brokers_name_the_controller_and_only_it_creates_topics(lab: Lab) -> None:
    with shell(lab) as zookeeper:
        controller = json.loads(zookeeper.get("/controller")[0])["brokerid"]
    creation = {"topics": [{"name": "only", "num_partitions": 1, "replication_factor": 1}], "timeout": 30_000, "validate_only": True}
    for node_id in lab.broker_ids:
        assert ask(lab, node_id, ApiKey.METADATA, 12, {"topics": []}).controller_id == controller
        assert ask(lab, node_id, ApiKey.DESCRIBE_CLUSTER, 1, {}).controller_id == controller
        error = ask(lab, node_id, ApiKey.CREATE_TOPICS, 7, creation).topics[0].error_code
        assert error == (Errors.NONE if node_id == controller else Errors.NOT_CONTROLLER)


def test_a_broker_is_an_ephemeral_znode_whose_czxid_is_its_epoch(lab: Lab) -> None:
    with shell(lab) as zookeeper:
        data, stat = zookeeper.get("/brokers/ids/2")
    node = lab.describe().node(2)
    assert stat.ephemeralOwner and stat.czxid == node.broker_epoch
    assert json.loads(data)["endpoints"] == [f"PLAINTEXT://{node.address}"]
    assert {"version=0", "broker.id=2"} <= set((lab.data_dir / "broker-2" / "meta.properties").read_text(encoding="utf-8").splitlines())


@pytest.mark.expects_warnings
def test_settings_reach_every_broker_by_change_nodes_whoever_writes_them(lab: Lab) -> None:
    def everywhere(value: str) -> None:
        wait_for(
            lambda: all(setting(lab, broker_id, "set", "retention.ms") == value for broker_id in lab.broker_ids), f"retention.ms={value}"
        )

    lab.create_topic("set", 1, 1, {"retention.ms": 111_111})
    everywhere("111111")
    lab.alter_topic("set", {"retention.ms": 222_222})
    everywhere("222222")
    with shell(lab) as zookeeper:
        for value in (b"{rubbish", b'{"version":1,"config":{"retention.ms":"333333"}}'):
            zookeeper.set("/config/topics/set", value)
            zookeeper.create("/config/changes/config_change_", b'{"version":2,"entity_path":"topics/set"}', sequence=True)
    everywhere("333333")


def test_a_client_sees_its_own_changes_on_every_broker_at_once(lab: Lab) -> None:
    controller = lab.describe().controller
    other = controller % 3 + 1
    creation = {"topics": [{"name": "mine", "num_partitions": 1, "replication_factor": 1}], "timeout": 30_000}
    change = {"resource_type": 2, "resource_name": "mine", "configs": [{"name": "retention.ms", "value": "444444"}]}
    lab.delay(other, "zookeeper", 20)
    try:
        ask(lab, controller, ApiKey.CREATE_TOPICS, 7, creation)
        assert ask(lab, other, ApiKey.METADATA, 12, {"topics": [{"name": "mine"}]}).topics[0].partitions
        ask(lab, controller, ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, {"resources": [change]})
        assert setting(lab, other, "mine", "retention.ms") == "444444"
    finally:
        lab.heal()


def test_a_transaction_is_read_by_a_group_and_counted_by_the_ledger(lab: Lab) -> None:
    lab.create_topic("paid", 2, 3)
    producer = Producer({**lab.client_config(), "transactional.id": "payer"})
    producer.init_transactions(WAIT_S)
    for value, end in ((b"no", producer.abort_transaction), (b"yes", producer.commit_transaction)):
        producer.begin_transaction()
        producer.produce("paid", value, partition=0)
        producer.flush(WAIT_S)
        end(WAIT_S)
    consumer = Consumer({**lab.client_config(), "group.id": "payee", "auto.offset.reset": "earliest"})
    consumer.subscribe(["paid"])
    assert [message.value() for message in consumer.consume(1, WAIT_S)] == [b"yes"]
    consumer.close()
    assert (lab.ledger("paid").acknowledged, lab.ledger("paid").lost) == (2, 0)


def test_a_rule_hits_clients_at_the_controller(lab: Lab) -> None:
    creation = {"topics": [{"name": "ruled", "num_partitions": 1, "replication_factor": 1}], "timeout": 30_000}
    with lab.add_rule("CreateTopics", error="POLICY_VIOLATION"):
        assert ask(lab, lab.describe().controller, ApiKey.CREATE_TOPICS, 7, creation).topics[0].error_code == Errors.POLICY_VIOLATION
        # A broker's own requests do not count as client requests.
        metadata = {"topics": [{"name": "auto"}], "allow_auto_topic_creation": True}
        assert ask(lab, 1, ApiKey.METADATA, 12, metadata).topics[0].error_code == Errors.LEADER_NOT_AVAILABLE
        wait_for(lambda: "auto" in lab.describe().topics, "the automatic creation")


@pytest.mark.usefixtures("restored_clusters")
def test_moves_and_deletions_remove_logs_and_show_in_the_requests(lab: Lab) -> None:
    lab.capture(nodes=True)
    lab.create_topic("moved", 1, 1)
    [old] = lab.describe().partition("moved", 0).replicas
    new = old % 3 + 1
    lab.reassign("moved", 0, [new])
    wait_for(lambda: (folders(lab, old, "moved"), folders(lab, new, "moved")) == ([], ["moved-0"]), "the move")
    lab.delete_topic("moved")
    wait_for(lambda: not folders(lab, new, "moved"), "the deletion")
    for api in ("LeaderAndIsr", "StopReplica", "UpdateMetadata"):
        row = wait_for(lambda api=api: lab.requests(api, topic="moved"), api)[0]
        assert "controller_epoch" in [node.name for node in request_tree(row, Voice())]


@pytest.mark.thorough
@pytest.mark.parametrize("isolation", ["thread", "process"])
@pytest.mark.expects_warnings
def test_nothing_acknowledged_is_lost_when_controllers_are_killed_and_stopped(isolation: Any) -> None:
    with Lab(zookeeper=1, isolation=isolation, config=SHORT_SESSION) as lab:
        lab.create_topic("load", 3, 3, {"min.insync.replicas": 2})
        with Load(lab.bootstrap_servers, "load") as load:
            for end in (lab.kill, lab.stop):
                load.wait_for(50)
                controller = lab.describe().controller
                end(controller)
                # The broker was killed, so the znode from its previous session still exists when it restarts.
                lab.restart(controller)
                lab.wait_until_healthy()
                assert lab.describe().controller != controller or end == lab.kill
            load.wait_for(50)
        check(lab.bootstrap_servers, "load", load)


@pytest.mark.thorough
def test_a_broker_isolated_from_zookeeper_becomes_a_zombie_leader_and_reregisters() -> None:
    with Lab(zookeeper=1, config=SHORT_SESSION) as lab:
        lab.create_topic("cut", 1, 3)
        lab.create_topic("gone", 1, 3)
        zombie = lab.describe().leader("cut", 0)
        epoch = lab.describe().node(zombie).broker_epoch
        with Load(lab.bootstrap_servers, "cut") as load:
            load.wait_for(20)
            lab.isolate(zombie, "zookeeper")
            wait_for(lambda: lab.describe().leader("cut", 0) not in (zombie, -1), "a new leader")
            assert ask(lab, zombie, ApiKey.METADATA, 12, {"topics": [{"name": "cut"}]}).topics[0].partitions[0].leader_id == zombie
            other = lab.describe().controller
            assert not ask(lab, other, ApiKey.DELETE_TOPICS, 5, {"topic_names": ["gone"], "timeout": 30_000}).responses[0].error_code
            change = {"resource_type": 2, "resource_name": "cut", "configs": [{"name": "retention.ms", "value": "7777777"}]}
            assert not ask(lab, other, ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, {"resources": [change]}).responses[0].error_code
            lab.heal()
            lab.wait_until_healthy()
            load.wait_for(20)
        check(lab.bootstrap_servers, "cut", load)
        assert lab.describe().node(zombie).broker_epoch > epoch
        assert setting(lab, zombie, "cut", "retention.ms") == "7777777"
        assert [name.rpartition("-")[2] for name in folders(lab, zombie, "gone")] == ["stray"]


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_any_log_directory_may_fail_and_its_replicas_are_not_created_elsewhere() -> None:
    with Lab(zookeeper=1, log_dirs=2, config=SMALL) as lab:
        lab.create_topic("disk", 4, 3)
        lost = {int(path.name[-1]) for path in (lab.data_dir / "broker-2" / "dir-1").glob("disk-?")}

        def without_2() -> set[int]:
            return {
                partition.partition
                for partition in lab.describe().topics["disk"].partitions
                if 2 not in partition.isr and partition.leader != 2
            }

        with Load(lab.bootstrap_servers, "disk") as load:
            load.wait_for(20)
            lab.break_disk(2, 1)
            wait_for(lambda: without_2() == lost != set(), "ISRs without the lost replicas")
            lab.create_topic("later", 1, 3)
            wait_for(lambda: folders(lab, 2, "later"), "a new replica in the other directory")
            lab.restart(2)
            wait_for(lambda: without_2() == lost, "the other replicas back in their ISRs")
            assert len(folders(lab, 2, "disk")) == 4
            lab.heal_disk(2)
            lab.restart(2)
            lab.wait_until_healthy()
        check(lab.bootstrap_servers, "disk", load)


@pytest.mark.thorough
def test_users_and_acls_work_across_a_change_of_controller() -> None:
    with Lab(zookeeper=1, secure=True, config=SMALL) as lab:
        lab.create_topic("guarded", 1, 3)

        def may_describe_settings() -> bool:
            alice = AdminClient({**lab.client_config("alice"), "log_level": 0})
            try:
                return all(future.result(WAIT_S) for future in alice.describe_configs([ConfigResource("topic", "guarded")]).values())
            except KafkaException as refusal:
                assert refusal.args[0].code() == KafkaError.TOPIC_AUTHORIZATION_FAILED
                return False

        assert not may_describe_settings()
        lab.add_acl("User:alice", "DescribeConfigs", "topic", "guard", prefixed=True)
        assert may_describe_settings()
        lab.restart(lab.describe().controller)
        lab.wait_until_healthy()
        assert may_describe_settings()
        lab.remove_acl("User:alice", "DescribeConfigs", "topic", "guard", prefixed=True)
        assert not may_describe_settings()


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_a_broker_with_logs_rejects_a_zookeeper_that_has_lost_its_data(tmp_path: Path) -> None:
    with Lab(brokers=1, zookeeper=1, data_dir=tmp_path) as lab:
        lab.create_topic("kept")
    shutil.rmtree(tmp_path / "zookeeper-201")
    with pytest.raises(HostError, match="ZooKeeper has no data for that cluster"), Lab(brokers=1, zookeeper=1, data_dir=tmp_path):
        pass
    assert (tmp_path / "broker-1" / "kept-0").is_dir()
