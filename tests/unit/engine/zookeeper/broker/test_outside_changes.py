import json
from functools import partial

import pytest

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.partition_change import PartitionTarget
from kafkalab.engine.protocol.metadata_records import CONFIG_TOPIC, ConfigRecord, RemoveTopicRecord
from kafkalab.engine.zookeeper.ensemble.wire import SEQUENTIAL, OpCode, ZkRequest
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.changes import CHANGE_KEPT_MS
from tests.support.thorough import thorough_except
from tests.unit.engine.zookeeper.broker.candidates import Candidates, new_topic

RUBBISH = (None, b"", b"\xff", b"[]", b'{"partitions":{"1":[1]}}', b'{"partitions":{"0":[1,1]}}', b'{"config":7}', b"[" * 5_000)


@pytest.fixture
def cluster() -> Candidates:
    cluster = Candidates()
    cluster.create("t", (1, 2))
    return cluster


def put(cluster: Candidates, path: str, value: object = None, flags: int = 0) -> None:
    cluster.shell.put(path, value if value is None or isinstance(value, bytes) else json.dumps(value).encode(), flags)
    cluster.settle()


def announce(cluster: Candidates, entity_path: str) -> None:
    put(cluster, f"{paths.CONFIG_CHANGES}/config_change_", {"version": 2, "entity_path": entity_path}, SEQUENTIAL)


def set_isr(cluster: Candidates, *isr: int) -> object:
    return cluster.change(lambda controller: [controller.elections.change(controller.image.topic("t"), 0, PartitionTarget(isr=isr))])


def fail_over(cluster: Candidates) -> None:
    cluster.shell.delete(paths.CONTROLLER)
    cluster.settle()


def test_an_old_tool_creates_a_topic_and_adds_partitions(cluster: Candidates) -> None:
    put(cluster, paths.topic_config("old"), {"version": 1, "config": {"retention.ms": "5", "min.insync.replicas": "many", "what": "1"}})
    put(cluster, paths.topic("old"), {"version": 1, "partitions": {"0": [9, 2]}})
    assert cluster.image.topic_config("old") == {"retention.ms": "5"}
    assert json.loads(cluster.tree.data(paths.topic("old")))["version"] == 3
    put(cluster, paths.topic("old"), {"version": 1, "partitions": {"0": [9, 2], "1": [3, 1], "2": [8, 9]}})
    assert [(partition.leader, partition.isr) for partition in cluster.image.topic("old").partitions.values()] == [
        (2, (2,)),
        (3, (3, 1)),
        (-1, (8, 9)),
    ]
    cluster.check_stored()
    cluster.start(9)
    cluster.settle()
    assert (cluster.partition("old", 2).leader, len(cluster.controller.first_pushes)) == (9, 1)


@pytest.mark.parametrize("is_at_election", [True, False])
def test_a_copied_topic_gets_an_id_of_its_own(cluster: Candidates, is_at_election: bool) -> None:
    original = cluster.image.topic_id("t")
    copy = ZkRequest(OpCode.CREATE, paths.topic("copy"), cluster.tree.data(paths.topic("t")))
    cluster.shell.multi([ZkRequest(OpCode.DELETE, paths.CONTROLLER), copy] if is_at_election else [copy])
    cluster.settle()
    assert cluster.image.topic_id("t") == original != cluster.image.topic("copy").topic_id
    cluster.check_stored()


@pytest.mark.parametrize("is_enabled", [True, False])
def test_a_marker_deletes_a_topic(is_enabled: bool) -> None:
    cluster = Candidates(config={"delete.topic.enable": str(is_enabled).lower()})
    cluster.create("t", (1, 2))
    put(cluster, paths.deletion_marker("t"))
    put(cluster, paths.deletion_marker("unknown"))
    left = [] if is_enabled else ["t"]
    assert list(cluster.image.topics_by_name) == cluster.tree.children(paths.TOPICS) == cluster.tree.children("/config/topics") == left
    assert cluster.tree.children(paths.DELETE_TOPICS) == []


def test_settings_are_read_when_a_change_node_names_them(cluster: Candidates) -> None:
    put(cluster, paths.topic_config("t"), {"version": 1, "config": {"retention.ms": "5"}})
    assert cluster.image.topic_config("t") == {}
    announce(cluster, "topics/t")
    assert cluster.image.topic_config("t") == {"retention.ms": "5"}
    assert len(cluster.tree.children(paths.CONFIG_CHANGES)) == 1
    assert cluster.change(lambda _: [ConfigRecord(resource_type=CONFIG_TOPIC, resource_name="t", name="flush.ms", value="1")]) is None
    cluster.check_stored()


@pytest.mark.thorough
def test_old_change_nodes_are_purged() -> None:
    cluster = Candidates(count=1)
    announce(cluster, "users/a")
    cluster.clock.advance(CHANGE_KEPT_MS)
    announce(cluster, "users/b")
    assert cluster.tree.children(paths.CONFIG_CHANGES) == ["config_change_0000000001"]


@pytest.mark.expects_warnings
def test_the_request_for_a_reassignment_stays_until_it_is_done(cluster: Candidates) -> None:
    rows = [{"topic": "t", "partition": 0, "replicas": [3, 2]}, {"topic": "t", "partition": 5, "replicas": [1]}]
    put(cluster, paths.REASSIGN_PARTITIONS, {"version": 1, "partitions": rows})
    assert json.loads(cluster.tree.data(paths.topic("t")))["adding_replicas"] == {"0": [3]}
    fail_over(cluster)
    assert paths.REASSIGN_PARTITIONS in cluster.tree.znodes
    set_isr(cluster, 1, 2, 3)
    cluster.settle()
    assert (cluster.partition("t").replicas, paths.REASSIGN_PARTITIONS in cluster.tree.znodes) == ((3, 2), False)
    cluster.check_stored()


def test_a_request_for_preferred_leaders(cluster: Candidates) -> None:
    set_isr(cluster, 2)
    set_isr(cluster, 2, 1)
    assert cluster.partition("t").leader == 2
    put(cluster, paths.PREFERRED_REPLICA_ELECTION, {"version": 1, "partitions": [{"topic": "t", "partition": 0}]})
    assert (cluster.partition("t").leader, paths.PREFERRED_REPLICA_ELECTION in cluster.tree.znodes) == (1, False)


def test_a_broker_that_announces_a_failed_directory_is_asked_for_its_replicas(cluster: Candidates) -> None:
    put(cluster, f"{paths.LOG_DIR_EVENTS}/log_dir_event_", {"version": 1, "broker": 2, "event": 1}, SEQUENTIAL)
    assert (cluster.controller.resent, cluster.tree.children(paths.LOG_DIR_EVENTS)) == ([2], [])


@pytest.mark.expects_warnings
def test_a_spoilt_or_deleted_topic_is_restored(cluster: Candidates) -> None:
    set_isr(cluster, 1)
    before = cluster.partition("t")
    for value in RUBBISH:
        put(cluster, paths.topic("t"), value)
        cluster.check_stored()
    cluster.shell.multi([ZkRequest(OpCode.DELETE, path) for path in reversed(cluster.tree.walk(paths.topic("t")))])
    cluster.settle()
    cluster.check_stored()
    assert cluster.partition("t") == before


def test_a_conflict_makes_the_controller_read_again_in_the_same_epoch(cluster: Candidates) -> None:
    put(cluster, paths.partition_state("t", 0), b"rubbish")
    assert set_isr(cluster, 1).error is Errors.NOT_CONTROLLER
    cluster.settle()
    assert [epoch for epoch, _ in cluster.controller.first_pushes] == [1, 1]
    assert (cluster.partition("t").leader, cluster.partition("t").isr) == (1, (1, 2))
    assert set_isr(cluster, 1) is None
    cluster.check_stored()


@pytest.mark.expects_warnings
def test_a_lost_state_needs_an_unclean_election(cluster: Candidates) -> None:
    put(cluster, paths.partition_state("t", 0), b"rubbish")
    fail_over(cluster)
    assert (cluster.partition("t").leader, cluster.partition("t").isr) == (-1, ())
    put(cluster, paths.topic_config("t"), {"version": 1, "config": {"unclean.leader.election.enable": "true"}})
    fail_over(cluster)
    assert cluster.partition("t").leader == 1


def test_a_topic_with_foreign_children_can_be_deleted(cluster: Candidates) -> None:
    put(cluster, "/brokers/topics/t/partitions/0/foreign")
    fail_over(cluster)
    refusals = []
    for _ in range(2):
        refusals.append(cluster.change(lambda controller: [RemoveTopicRecord(topic_id=controller.image.topic_id("t"))]))
        cluster.settle()
    assert (refusals[0].error, refusals[1], cluster.tree.children(paths.TOPICS)) == (Errors.NOT_CONTROLLER, None, [])


@pytest.mark.expects_warnings
def test_a_topic_that_cannot_be_read_is_neither_served_nor_replaced(cluster: Candidates) -> None:
    put(cluster, paths.topic("odd"), b"rubbish")
    fail_over(cluster)
    assert cluster.controller.election.unreadable_topics == ["odd"]
    assert cluster.change(partial(new_topic, "odd", [(1,)])).error is Errors.TOPIC_ALREADY_EXISTS
    put(cluster, paths.topic("odd"), {"partitions": {"0": [1]}})
    assert (cluster.controller.election.unreadable_topics, cluster.partition("odd").leader) == ([], 1)


@pytest.mark.parametrize("number", thorough_except(range(len(RUBBISH)), 0, 2, 6))
@pytest.mark.expects_warnings
def test_garbage_anywhere_stops_no_controller(cluster: Candidates, number: int) -> None:
    value = RUBBISH[number]
    everywhere = ["/brokers/ids/7", "/brokers/ids/x", "/brokers/topics/a b", "/config/users/a", "/config/brokers/1", "/config/odd"]
    everywhere += ["/kafka-acl/Topic/t", "/delegation_token/tokens/x", paths.topic_config("t"), paths.PRODUCER_ID_BLOCK, paths.CONTROLLER]
    everywhere += [paths.REASSIGN_PARTITIONS, paths.PREFERRED_REPLICA_ELECTION, f"{paths.LOG_DIR_EVENTS}/x"]
    for path in (*everywhere, *(f"{folder}/x" for folder in paths.CHANGE_FOLDERS)):
        cluster.shell.put(path, value)
    for entity_path in ("topics/t", "users/a", "brokers/1", "../controller", "topics/", "odd"):
        announce(cluster, entity_path)
    cluster.create("before", (1,))
    fail_over(cluster)
    cluster.create("after", (1,))
    assert (sorted(cluster.image.brokers), cluster.partition("t").leader) == ([1, 2, 3], 1)
    assert cluster.tree.data("/kafka-acl/Topic/t") == value
    cluster.check_stored()
