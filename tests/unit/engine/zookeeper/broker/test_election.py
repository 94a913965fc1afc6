import json
from functools import partial

import pytest

from kafkalab.engine.broker.apis.alter_partition_reassignments import reassign_one
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.new_partitions import automatic_placements
from kafkalab.engine.controller.partition_change import PartitionTarget
from kafkalab.engine.protocol.metadata_records import CONFIG_TOPIC, ConfigRecord, MetadataRecord, ProducerIdsRecord, RemoveTopicRecord
from kafkalab.engine.telemetry.events import BrokerFenced
from kafkalab.engine.telemetry.levels import BrokerKey
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkRequest
from kafkalab.engine.zookeeper.znodes import multis, paths, values
from tests.support.thorough import thorough_except
from tests.unit.engine.zookeeper.broker.candidates import Candidates, new_topic


@pytest.fixture
def cluster() -> Candidates:
    cluster = Candidates()
    cluster.create("t", (1, 2, 3), (2, 3, 1), (3,))
    return cluster


def states(cluster: Candidates) -> list[tuple[int, int, tuple[int, ...]]]:
    cluster.check_stored()
    return [(partition.leader, partition.leader_epoch, partition.isr) for _, partition in cluster.image.partitions()]


def test_the_first_broker_wins_and_the_others_know_it(cluster: Candidates) -> None:
    tree = cluster.tree
    assert (values.controller_of(tree.data(paths.CONTROLLER)), tree.data(paths.CONTROLLER_EPOCH)) == ((1, -1), b"1")
    assert cluster.steps(1) == [("won", 1), ("read", 1), ("pushed", 1)]
    assert [(broker.election.store.leader_id, broker.election.controller.is_active) for broker in cluster.brokers.values()] == [
        (1, True),
        (1, False),
        (1, False),
    ]
    assert [broker.broker_epoch for broker in cluster.image.alive_brokers()] == [tree.znodes[paths.broker(n)].czxid for n in (1, 2, 3)]


def test_a_killed_controller_is_replaced_when_its_session_expires(cluster: Candidates) -> None:
    cluster.kill(1)
    cluster.settle()
    assert not cluster.controller.election.controller.is_active
    cluster.let_sessions_expire()
    winner = cluster.controller.broker_id
    assert cluster.steps(winner) == [("vacant", 1), ("won", 2), ("read", 2), ("pushed", 2)]
    assert cluster.steps(5 - winner) == [("vacant", 1), ("lost", 2)]
    assert states(cluster) == [(2, 1, (2, 3)), (2, 1, (2, 3)), (3, 0, (3,))]
    assert cluster.controller.first_pushes[0][1].partition("t", 0).leader == 2
    assert [(event.broker_id, event.cause) for event in cluster.sink.of(BrokerFenced)] == [(1, "the broker's ZooKeeper session has ended")]
    assert cluster.sink.levels[BrokerKey(1)].fenced
    written_in = [json.loads(cluster.tree.data(paths.partition_state("t", n)))["controller_epoch"] for n in range(3)]
    assert written_in == [2, 2, 1]


def test_deleting_the_znode_starts_an_election_that_moves_no_leader(cluster: Candidates) -> None:
    before = states(cluster)
    cluster.shell.delete(paths.CONTROLLER)
    cluster.settle()
    assert cluster.steps(1)[3:5] == [("resigned", 1), ("vacant", 1)]
    assert sorted(broker.election.controller.epoch for broker in cluster.brokers.values()) == [-1, -1, 2]
    assert states(cluster) == before


def test_a_controller_that_is_isolated_writes_nothing_after_its_successor_has_won(cluster: Candidates) -> None:
    old, answers = cluster.brokers[1], []
    old.client.is_cut = True
    old.submit(partial(new_topic, "late", [(1,)]), answers.append)
    cluster.let_sessions_expire()
    assert (old.election.controller.epoch, cluster.controller.election.controller.epoch, answers) == (1, 2, [])
    old.client.is_cut = False
    cluster.let_sessions_expire()
    assert [answer.error for answer in answers] == [Errors.NOT_CONTROLLER]
    assert (cluster.tree.children(paths.TOPICS), old.election.controller.is_active) == (["t"], False)
    assert not cluster.image.brokers[1].fenced


def test_a_write_on_its_way_is_fenced_by_the_epoch_of_a_kraft_controller(cluster: Candidates) -> None:
    claim = [
        ZkRequest(OpCode.DELETE, paths.CONTROLLER),
        ZkRequest(OpCode.CREATE, paths.CONTROLLER, values.controller_value(101, 0, 7)),
        ZkRequest(OpCode.SET_DATA, paths.CONTROLLER_EPOCH, b"2"),
    ]
    cluster.shell.multi(claim)
    assert cluster.change(partial(new_topic, "late", [(1,)])).error is Errors.NOT_CONTROLLER
    cluster.let_sessions_expire()
    assert cluster.tree.children(paths.TOPICS) == ["t"]
    assert {(broker.election.store.leader_id, broker.election.controller.is_active) for broker in cluster.brokers.values()} == {
        (101, False)
    }
    cluster.shell.delete(paths.CONTROLLER)
    cluster.settle()
    assert (cluster.controller.election.controller.epoch, sorted(cluster.image.brokers)) == (3, [1, 2, 3])


@pytest.mark.parametrize("value", [b"rubbish", b"0", b"2147483647", None, "deleted"])
def test_an_epoch_that_was_changed_by_hand_leads_to_a_higher_one(cluster: Candidates, value: bytes | str | None) -> None:
    if value == "deleted":
        cluster.shell.wait(partial(cluster.shell.delete, paths.CONTROLLER_EPOCH))
    else:
        cluster.shell.put(paths.CONTROLLER_EPOCH, value)
    assert cluster.change(partial(new_topic, "u", [(1,)])).error is Errors.NOT_CONTROLLER
    cluster.settle()
    cluster.create("u", (1,))
    assert 1 < cluster.controller.election.controller.epoch == int(cluster.tree.data(paths.CONTROLLER_EPOCH)) < 10


@pytest.mark.parametrize("lost_after_ms", [0, 1])
def test_a_lost_connection_neither_loses_nor_repeats_a_write(cluster: Candidates, lost_after_ms: int) -> None:
    answers = []
    cluster.controller.submit(partial(new_topic, "u", [(1, 2)]), answers.append)
    cluster.clock.advance(lost_after_ms)
    assert ("u" in cluster.tree.children(paths.TOPICS)) == bool(lost_after_ms)
    cluster.controller.client.lose_connection()
    cluster.settle()
    assert (answers, len(cluster.controller.first_pushes)) == ([None], 1)
    cluster.check_stored()


def test_a_returning_broker_leads_only_its_leaderless_partitions(cluster: Candidates) -> None:
    cluster.kill(3)
    cluster.let_sessions_expire()
    assert states(cluster) == [(1, 1, (1, 2)), (2, 1, (2, 1)), (-1, 1, (3,))]
    with pytest.raises(ApiError, match="Replication factor: 3 larger than available brokers: 2"):
        automatic_placements(cluster.controller.election.controller, 1, 3)
    cluster.start(3)
    cluster.settle()
    assert states(cluster) == [(1, 1, (1, 2)), (2, 1, (2, 1)), (3, 2, (3,))]


@pytest.mark.parametrize("has_controller", [True, False])
def test_a_broker_that_has_restarted_unnoticed_leaves_the_isr(cluster: Candidates, has_controller: bool) -> None:
    path = paths.broker(3)
    again = [ZkRequest(OpCode.DELETE, path), ZkRequest(OpCode.CREATE, path, cluster.tree.data(path))]
    cluster.shell.multi(again if has_controller else [ZkRequest(OpCode.DELETE, paths.CONTROLLER), *again])
    cluster.settle()
    assert states(cluster) == [(1, 1, (1, 2)), (2, 1, (2, 1)), (3, 2 if has_controller else 1, (3,))]


def test_when_all_brokers_were_down_the_first_member_that_is_back_leads(cluster: Candidates) -> None:
    for broker_id in (1, 2, 3):
        cluster.kill(broker_id)
    cluster.let_sessions_expire()
    cluster.start(2)
    cluster.settle()
    assert states(cluster) == [(2, 1, (2,)), (2, 1, (2,)), (-1, 1, (3,))]


def test_the_last_leader_is_kept_when_all_isr_members_reregister(cluster: Candidates) -> None:
    again = [ZkRequest(OpCode.DELETE, paths.CONTROLLER)]
    for path in map(paths.broker, (1, 2, 3)):
        again += [ZkRequest(OpCode.DELETE, path), ZkRequest(OpCode.CREATE, path, cluster.tree.data(path))]
    cluster.shell.multi(again)
    cluster.settle()
    assert states(cluster) == [(1, 1, (1,)), (2, 1, (2,)), (3, 1, (3,))]


def test_a_controlled_shutdown_moves_leaders_first(cluster: Candidates) -> None:
    election, answers = cluster.controller.election, []
    epoch = cluster.image.brokers[2].broker_epoch
    for broker_id, broker_epoch in ((9, 1), (2, epoch - 1), (2, epoch)):
        election.controlled_shutdown(broker_id, broker_epoch, answers.append, lambda refusal: answers.append(refusal.error))
    cluster.settle()
    assert answers == [Errors.BROKER_NOT_AVAILABLE, Errors.STALE_BROKER_EPOCH, []]
    assert states(cluster) == [(1, 1, (1, 3)), (3, 1, (3, 1)), (3, 0, (3,))]
    cluster.brokers[2].client.close()
    cluster.settle()
    assert [(event.broker_id, event.cause) for event in cluster.sink.of(BrokerFenced)] == [(2, "controlled shutdown")]


@pytest.mark.parametrize("restarts", [True, False])
def test_an_offline_replica_cannot_lead_until_it_is_back(cluster: Candidates, restarts: bool) -> None:
    replicas = [(cluster.image.topic_id("t"), partition_id) for partition_id in (1, 2, 7)]
    cluster.controller.election.replicas_reported(3, replicas, [])
    cluster.settle()
    assert [(leader, isr) for leader, _, isr in states(cluster)] == [(1, (1, 2, 3)), (2, (2, 1)), (-1, (3,))]
    if restarts:
        cluster.kill(3)
        cluster.start(3)
    else:
        cluster.controller.election.replicas_reported(3, [], replicas)
    cluster.let_sessions_expire()
    assert states(cluster)[2][0] == 3


def _random_change(cluster: Candidates, step: int, controller: QuorumController) -> list[MetadataRecord]:
    rng, image = cluster.rng, controller.image
    name = f"t{rng.randrange(4)}"
    if (topic := image.topic(name)) is None:
        return new_topic(name, automatic_placements(controller, rng.randint(1, 6), 1), controller)
    partition_id, partition = rng.choice(sorted(topic.partitions.items()))
    match rng.randrange(8):
        case 0:
            return [RemoveTopicRecord(topic_id=topic.topic_id)]
        case 1:
            return [ConfigRecord(resource_type=CONFIG_TOPIC, resource_name=name, name="retention.ms", value=str(step))]
        case 2:
            return [ProducerIdsRecord(broker_id=1, broker_epoch=1, next_producer_id=image.next_producer_id + 1_000)]
        case 3 | 4:
            return list(reassign_one(controller, name, partition_id, tuple(rng.sample([1, 2, 3], rng.randint(1, 3))), True))
    caught_up = PartitionTarget(isr=tuple(filter(controller.elections.is_active, partition.replicas)))
    return list(filter(None, [partition.leader >= 0 and controller.elections.change(topic, partition_id, caught_up)]))


@pytest.mark.integration
@pytest.mark.parametrize("seed", thorough_except(range(30), 0))
def test_what_a_controller_commits_is_stored_whatever_interrupts_it(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Multi requests are kept small, so that controllers can also fail in the middle of a change."""
    monkeypatch.setattr(multis, "MULTI_BYTES_MAX", 300)
    cluster = Candidates(seed=seed)
    rng = cluster.rng
    committed: dict[object, tuple[int, int]] = {}

    def note(broker, _refusal: ApiError | None) -> None:
        for topic in broker.election.image.topics_by_id.values() if broker.election.controller.is_active else ():
            for partition_id, partition in topic.partitions.items():
                before = committed.get((topic.topic_id, partition_id), (0, 0))
                assert partition.leader_epoch >= before[0] and partition.partition_epoch >= before[1]
                committed[topic.topic_id, partition_id] = partition.leader_epoch, partition.partition_epoch

    for step in range(150):
        for broker in cluster.brokers.values():
            broker.submit(partial(_random_change, cluster, step), partial(note, broker))
        cluster.clock.advance(rng.choice([1, 2, 3, 5, 30, 200]))
        victim, chance = rng.randint(1, 3), rng.random()
        if chance < 0.2:
            cluster.controller.client.lose_connection()
        elif chance < 0.3:
            cluster.shell.delete(paths.CONTROLLER)
        elif chance < 0.33:
            cluster.kill(victim)
            cluster.start(victim)
    cluster.let_sessions_expire()
    assert [broker_info.election.controller.is_active for broker_info in cluster.brokers.values()].count(True) == 1
    assert (len(list(cluster.image.alive_brokers())), cluster.tree.children(paths.DELETE_TOPICS)) == (3, [])
    assert len(committed) > 3
    cluster.check_stored()
