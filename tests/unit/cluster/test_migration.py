"""Tests for migrating small clusters. The results are checked in ZooKeeper, in the data directory and with Kafka's tools."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from kazoo.client import KazooClient

from kafkalab import Lab
from kafkalab.cluster.data_dir.stored_metadata import read_stored_metadata
from kafkalab.cluster.errors import HostError
from kafkalab.engine.protocol.metadata_records import POST_MIGRATION
from kafkalab.engine.telemetry.events import TopicCreated
from kafkalab.engine.telemetry.migration import MigrationDriverKey
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped
from kafkalab.engine.zookeeper.broker.election import ControllerElection
from kafkalab.engine.zookeeper.migration.driver import MigrationDriver
from tests.support.clients.our_tools import run_tool
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

SMALL: dict[str, Any] = {"brokers": 2, "controllers": 1, "zookeeper": 1}


@contextmanager
def shell(lab: Lab) -> Iterator[KazooClient]:
    client = KazooClient(lab.zookeeper_connect)
    client.start()
    try:
        yield client
    finally:
        client.stop()
        client.close()


def value_of(client: KazooClient, path: str) -> Any:
    return json.loads(client.get(path)[0])


def versions(folder: Path) -> list[str]:
    return [path.read_text(encoding="utf-8").split("version=")[1].strip() for path in sorted(folder.glob("broker-*/meta.properties"))]


def upgrade(address: str, option: str = "--bootstrap-server") -> Any:
    return run_tool("features", option, address, "upgrade", "--release-version", "4.1")


def assert_states_agree(lab: Lab, client: KazooClient, topic: str) -> None:
    def agree() -> bool:
        stored = [
            client.get(f"/brokers/topics/{topic}/partitions/{partition.partition}/state")
            for partition in lab.describe().topics[topic].partitions
        ]
        states = [(json.loads(data)["leader"], json.loads(data)["leader_epoch"], stat.version) for data, stat in stored]
        return states == [
            (partition.leader, partition.leader_epoch, partition.partition_epoch) for partition in lab.describe().topics[topic].partitions
        ]

    wait_for(lambda: client.exists(f"/brokers/topics/{topic}/partitions/0/state") is not None and agree(), f"the znodes of {topic}")


def test_a_cluster_migrates_rolls_back_and_migrates_for_good(tmp_path: Path) -> None:
    with Lab(data_dir=tmp_path, **SMALL) as lab:
        with shell(lab) as zookeeper:
            lab.create_topic("before", 2, config={"retention.ms": 1234})
            events = lab.hub.open_reader()
            lab.migrate_to_kraft("controllers")
            assert lab.describe().controller in lab.broker_ids and zookeeper.exists("/migration") is None

            lab.migrate_to_kraft("dual_write")
            assert lab.describe().controller == value_of(zookeeper, "/controller")["brokerid"] == 101
            assert zookeeper.exists("/controller").ephemeralOwner == 0
            assert not [event for event in events.drain(100_000)[0] if isinstance(event, TopicCreated)], "a copy is no new topic"
            copied_at = value_of(zookeeper, "/migration")["kraft_metadata_offset"]
            lab.create_topic("during", 2, config={"retention.ms": 4321})
            assert value_of(zookeeper, "/config/topics/during")["config"] == {"retention.ms": "4321"}
            assert value_of(zookeeper, "/migration")["kraft_metadata_offset"] > copied_at > 0
            with pytest.raises(HostError, match="during a migration"):
                lab.remove_broker(2)

            lab.migrate_to_kraft(one_step=True)
            assert versions(tmp_path) == ["1", "0"] and zookeeper.get_children("/brokers/ids") == ["2"]
            assert_states_agree(lab, zookeeper, "during")
            assert "ZK migration is in progress" in upgrade(lab.describe().node(101).address, "--bootstrap-controller").everything

            lab.roll_back_migration()
            assert lab.describe().controller in lab.broker_ids and lab.controller_ids == ()
            assert versions(tmp_path) == ["0", "0"] and zookeeper.exists("/migration") is None
            assert [*tmp_path.glob("controller-*"), *tmp_path.glob("*/__cluster_metadata-0")] == []
            assert_states_agree(lab, zookeeper, "during")

        lab.migrate_to_kraft()
        lab.migrate_to_kraft()
        assert lab.zookeeper_ids == () and (tmp_path / "zookeeper-201").is_dir()
        with pytest.raises(HostError, match="The migration has already been finalized"):
            lab.roll_back_migration()
    stored = read_stored_metadata(tmp_path / "controller-101").image
    assert stored.zk_migration_state == POST_MIGRATION and stored.topic_config("before") == {"retention.ms": "1234"}
    with Lab(brokers=2, controllers=1, data_dir=tmp_path) as lab:
        assert {"before", "during"} <= lab.describe().topics.keys()
        assert upgrade(lab.bootstrap_servers).code == 0
        with pytest.raises(HostError, match="This cluster already runs in KRaft mode"):
            lab.migrate_to_kraft()


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_zookeeper_catches_up_after_an_outage_and_before_a_rollback() -> None:
    with Lab(**SMALL) as lab, shell(lab) as zookeeper:
        lab.create_topic("deleted", 1)
        lab.migrate_to_kraft("brokers")
        lab.kill(201)
        lab.create_topic("in-the-outage", 2)
        lab.restart(1)
        lab.restart(201)
        wait_for(lambda: zookeeper.connected, "the shell to connect again")
        assert_states_agree(lab, zookeeper, "in-the-outage")

        lab.isolate(101, "zookeeper")
        lab.create_topic("unwritten", 2)
        lab.delete_topic("deleted")
        lab.kill(101)
        lab.heal()
        assert "deleted" in zookeeper.get_children("/brokers/topics")
        lab.roll_back_migration()
        assert sorted(zookeeper.get_children("/brokers/topics")) == sorted(lab.describe().topics) == ["in-the-outage", "unwritten"]


def test_dual_write_rejects_what_zookeeper_cannot_hold() -> None:
    config = {"authorizer.class.name": "kafka.security.authorizer.AclAuthorizer", "super.users": "User:ANONYMOUS"}
    with Lab(**{**SMALL, "brokers": 1}, config=config) as lab, shell(lab) as zookeeper:
        lab.migrate_to_kraft("brokers")
        with pytest.raises(HostError, match="ZooKeeper cannot store ACLs of a resource named 'a/b'"):
            lab.add_acl("User:alice", "Read", "Group", "a/b")
        for entity, setting in (("groups", "consumer.session.timeout.ms=50000"), ("client-metrics", "interval.ms=1000")):
            line = f"--alter --entity-type {entity} --entity-name kept --add-config {setting}"
            assert run_tool("configs", "--bootstrap-server", lab.bootstrap_servers, *line.split()).code == 0
            wait_for(lambda entity=entity: zookeeper.exists(f"/config/{entity}/kept"), f"the znode of {entity}")
        lab.migrate_to_kraft()
        lab.add_acl("User:alice", "Read", "Group", "a/b")


@pytest.mark.thorough
def test_no_broker_wins_a_controller_znode_that_is_deleted_during_dual_write() -> None:
    with Lab(**SMALL) as lab, shell(lab) as zookeeper:
        lab.migrate_to_kraft("dual_write")
        events = lab.hub.open_reader()
        zookeeper.delete("/controller")
        wait_for(lambda: zookeeper.exists("/controller"), "the claim")
        lab.create_topic("after", 2)
        assert value_of(zookeeper, "/controller")["brokerid"] == 101
        assert "won" not in [event.step for event in events.drain(100_000)[0] if isinstance(event, ControllerElectionStepped)]


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_a_migration_reports_blockers_and_resumes(tmp_path: Path) -> None:
    with Lab(data_dir=tmp_path, **SMALL) as lab:
        with pytest.raises(HostError, match=r"'kraft'\. Use one of: controllers, dual_write, brokers, end"):
            lab.migrate_to_kraft("kraft")
        lab.roll_back_migration()
        lab.pause(2)
        with pytest.raises(HostError, match=r"after 0\.2 s, node 2 is paused"):
            lab.migrate_to_kraft(timeout=0.2)
        lab.resume(2)
        lab.migrate_to_kraft("controllers")
        lab.kill(101)
        lab.roll_back_migration()
        lab.kill(201)
        with pytest.raises(HostError, match="0 of 1 ZooKeeper nodes are still available"):
            lab.migrate_to_kraft()
        lab.restart(201)
        lab.kill(2)
        lab.migrate_to_kraft("dual_write")
    with Lab(data_dir=tmp_path, **{**SMALL, "brokers": 1}) as lab, pytest.raises(HostError, match="so that it includes brokers 2"):
        lab.migrate_to_kraft()


def test_a_controller_that_finishes_loading_after_the_takeover_does_not_block_the_migration(monkeypatch: pytest.MonkeyPatch) -> None:
    activate, loaded = ControllerElection._activate, threading.Event()
    publish, unfenced = MigrationDriver.publish, threading.Event()

    def watch_brokers(driver: MigrationDriver, delta: Any, image: Any) -> None:
        publish(driver, delta, image)
        if any(image.alive_brokers()):
            unfenced.set()

    def activate_late(*arguments: Any) -> None:
        loaded.set()
        wait_for(lambda: lab.hub.levels()[MigrationDriverKey(101)].is_copied, "the takeover")
        activate(*arguments)

    monkeypatch.setattr(MigrationDriver, "publish", watch_brokers)
    with Lab(**SMALL) as lab:
        lab.stop(1)
        wait_for(lambda: lab.describe().controller == 2, "broker 2 is the controller")
        lab.migrate_to_kraft("controllers")
        lab.migrate_to_kraft(one_step=True)
        assert unfenced.wait(WAIT_S)
        monkeypatch.setattr(ControllerElection, "_activate", activate_late)
        # Let broker 1 win the election before the quorum takes over.
        lab.pause(101)
        lab.stop(2)
        assert loaded.wait(WAIT_S)
        lab.resume(101)
        wait_for(lambda: lab.describe().controller == 101, "broker 1 resigns")
        lab.migrate_to_kraft("dual_write")
        assert len(lab.create_topic("after", 2).partitions) == 2
