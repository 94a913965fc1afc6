"""Tests for the metadata pusher and the brokers' receivers. Requests go through the codec and can be lost, held or repeated."""

import uuid
from collections import deque
from collections.abc import Callable, Collection, Mapping
from random import Random
from typing import Any, NamedTuple

import pytest

from kafkalab.engine.broker.context import ConnectionInfo, RequestContext
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.metadata_records import (
    BrokerEndpoint,
    FenceBrokerRecord,
    MetadataRecord,
    PartitionChangeRecord,
    PartitionRecord,
    RegisterBrokerRecord,
    RemoveTopicRecord,
    TopicRecord,
)
from kafkalab.engine.zookeeper.broker.pusher import FULL, RETRY_BACKOFF_MS, MetadataPusher
from kafkalab.engine.zookeeper.broker.receiver import MetadataReceiver
from tests.support.fakes.manual_clock import ManualClock

A, B = uuid.UUID(int=10), uuid.UUID(int=11)


class Sent(NamedTuple):
    api_key: ApiKey
    body: Mapping[str, Any]
    on_response: Callable[[Any], None]


class Broker:
    """A receiver, its publisher and its connection."""

    def __init__(self, broker_id: int) -> None:
        self.image, self.epoch = MetadataImage(), 100 + broker_id
        self.inbox: deque[Sent] = deque()
        self.deltas: list[MetadataDelta] = []
        self.offline: list[tuple[str, int]] = []
        self.settings_read: list[str] = []
        self.can_read = True
        self.connection_id = 1
        loader = MetadataLoader(self.image)
        loader.add_publisher(self)
        self.receiver = MetadataReceiver(
            node_id=broker_id,
            loader=loader,
            broker_epoch=lambda _is_kraft: self.epoch,
            read_settings=self._read,
            offline_replicas=lambda: self.offline,
        )

    def _read(self, names: Collection[str], done: Callable[[bool], None]) -> None:
        assert not any(map(self.image.topic, names)), "settings are read before their topic appears"
        self.settings_read += names
        done(self.can_read)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        self.deltas.append(delta)

    def send_response(self, ctx: RequestContext, body: Any) -> None:
        self.response = codec.decode_response(ctx.api_key, ctx.version, codec.encode_response_body(ctx.api_key, ctx.version, body))

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        raise AssertionError("nothing is forwarded")

    def close(self, reason: str, detail: str) -> None:
        self.response = None

    def ask(self, api_key: ApiKey, body: Mapping[str, Any], connection_id: int | None = None) -> Any:
        version = API_SPECS[api_key].max_version
        ctx = RequestContext(self, ConnectionInfo(connection_id or self.connection_id, "L", "", 0), api_key, version, 0, "")
        request = codec.decode_request(api_key, version, codec.encode_request_body(api_key, version, body))
        getattr(self.receiver, api_key.name.lower())(ctx, request)
        return self.response

    def take(self) -> list[ApiKey]:
        """Respond to all pending requests, and return their API keys."""
        keys = []
        while self.inbox:
            sent = self.inbox.popleft()
            keys.append(sent.api_key)
            sent.on_response(self.ask(sent.api_key, sent.body))
        return keys

    def hang_up(self) -> list[Sent]:
        lost, self.inbox = list(self.inbox), deque()
        self.connection_id += 1
        for sent in lost:
            sent.on_response(None)
        return lost


class Cluster:
    """The controller's image and pusher, and brokers 1 to 3."""

    def __init__(self) -> None:
        self.image, self.clock = MetadataImage(), ManualClock()
        self.brokers = {broker_id: Broker(broker_id) for broker_id in (1, 2, 3)}
        self.reports: list[Any] = []
        self.unreadable: list[str] = []
        self.pusher = MetadataPusher(
            controller_id=1,
            image=self.image,
            clock=self.clock,
            network=self,
            listener_name="L",
            on_replicas=lambda *report: self.reports.append(report),
            unreadable_topics=lambda: self.unreadable,
        )
        for broker_id in self.brokers:
            self.register(broker_id)
        self.pusher.became_leader(5)
        self.settle()

    def send(self, node_id: int, api_key: Any, body: Any, on_response: Any, *, timeout_ms: float, version: int | None = None) -> None:
        self.brokers[node_id].inbox.append(Sent(api_key, body, on_response))

    def commit(self, *records: MetadataRecord) -> None:
        delta = MetadataDelta()
        for record in records:
            self.image.replay(record, delta)
        self.pusher.publish(delta, self.image)

    def register(self, broker_id: int) -> None:
        points, epoch = (BrokerEndpoint(name="L", host="h", port=broker_id),), self.brokers[broker_id].epoch
        self.commit(
            RegisterBrokerRecord(broker_id=broker_id, incarnation_id=ZERO_UUID, broker_epoch=epoch, end_points=points, fenced=False)
        )

    def create(self, name: str, topic_id: uuid.UUID, *assignment: tuple[int, ...]) -> None:
        partitions = (
            PartitionRecord(partition_id=index, topic_id=topic_id, replicas=replicas, isr=replicas, leader=replicas[0])
            for index, replicas in enumerate(assignment)
        )
        self.commit(TopicRecord(name=name, topic_id=topic_id), *partitions)

    def settle(self) -> None:
        for _ in range(3):
            self.clock.advance(RETRY_BACKOFF_MS)
            for broker in self.brokers.values():
                broker.take()

    def assert_agreement(self) -> None:
        for registration in self.image.alive_brokers():
            assert content(self.brokers[registration.broker_id].image) == content(self.image)


def content(image: MetadataImage) -> Any:
    partitions = {(key, image.topic_id(key.topic)): partition[:5] for key, partition in image.partitions()}
    return partitions, {broker.broker_id: dict(broker.listeners) for broker in image.alive_brokers()}


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster()
    cluster.create("t", A, (1, 2), (2, 3))
    cluster.settle()
    return cluster


def test_replicas_get_leader_and_isr_and_all_brokers_the_metadata(cluster: Cluster) -> None:
    cluster.commit(PartitionChangeRecord(topic_id=A, partition_id=0, leader=2))
    both = [ApiKey.LEADER_AND_ISR, ApiKey.UPDATE_METADATA]
    assert [broker.take() for broker in cluster.brokers.values()] == [both, both, [ApiKey.UPDATE_METADATA]]
    cluster.assert_agreement()


def test_a_new_topic_appears_whole_and_after_its_settings(cluster: Cluster) -> None:
    broker = cluster.brokers[1]
    assert broker.settings_read == ["t"]
    assert [len(delta.changed_partitions) for delta in broker.deltas if delta.changed_partitions] == [2]
    broker.can_read = False
    cluster.create("u", B, (1,))
    cluster.settle()
    assert broker.image.topic("u") is None
    broker.can_read = True
    cluster.settle()
    cluster.assert_agreement()


def test_changes_for_a_silent_broker_are_merged_into_one_round(cluster: Cluster) -> None:
    for leader in (2, 1) * 50:
        cluster.commit(PartitionChangeRecord(topic_id=A, partition_id=0, leader=leader))
    assert len(cluster.brokers[1].take()) == 4
    assert cluster.brokers[1].image.topics_by_id[A].partitions[0].leader_epoch == 100


def test_a_removed_replica_and_a_deleted_topic_are_stopped(cluster: Cluster) -> None:
    cluster.commit(PartitionChangeRecord(topic_id=A, partition_id=0, leader=1, replicas=(1, 3), isr=(1,)))
    assert cluster.brokers[2].take() == [ApiKey.STOP_REPLICA, ApiKey.UPDATE_METADATA]
    cluster.settle()
    cluster.assert_agreement()
    cluster.commit(RemoveTopicRecord(topic_id=A))
    assert cluster.brokers[1].take() == [ApiKey.STOP_REPLICA, ApiKey.UPDATE_METADATA]
    assert [(list(delta.deleted_topics), delta.missed_topics) for delta in cluster.brokers[1].deltas if delta.deleted_topics] == [
        ([A], set())
    ]


def test_a_late_deletion_does_not_hit_the_next_topic_of_that_name(cluster: Cluster) -> None:
    broker = cluster.brokers[1]
    cluster.commit(RemoveTopicRecord(topic_id=A))
    late = broker.hang_up()
    cluster.create("t", B, (1,))
    cluster.settle()
    assert [broker.ask(sent.api_key, sent.body, connection_id=1) for sent in late] == [None, None]
    cluster.assert_agreement()


@pytest.mark.parametrize("api_key", [ApiKey.LEADER_AND_ISR, ApiKey.STOP_REPLICA, ApiKey.UPDATE_METADATA], ids=lambda key: key.name)
@pytest.mark.parametrize(
    ("controller_epoch", "broker_epoch", "error"),
    [(4, 101, Errors.STALE_CONTROLLER_EPOCH), (9, 100, Errors.STALE_BROKER_EPOCH), (9, -1, Errors.STALE_BROKER_EPOCH)],
)
def test_requests_are_fenced(cluster: Cluster, api_key: ApiKey, controller_epoch: int, broker_epoch: int, error: Errors) -> None:
    broker = cluster.brokers[1]
    assert broker.ask(api_key, {"controller_epoch": controller_epoch, "broker_epoch": broker_epoch}).error_code == error
    assert broker.receiver.controller_epoch == 5
    cluster.assert_agreement()


def test_a_topic_that_is_only_missing_from_the_full_state_keeps_its_logs(cluster: Cluster) -> None:
    cluster.create("u", B, (1,))
    cluster.settle()
    cluster.pusher.resigned()
    cluster.commit(RemoveTopicRecord(topic_id=A), RemoveTopicRecord(topic_id=B))
    cluster.unreadable = ["u"]
    cluster.pusher.became_leader(6)
    cluster.settle()
    broker = cluster.brokers[1]
    assert list(broker.image.topics_by_name) == ["u"]
    assert (broker.deltas[-2].missed_topics, broker.deltas[-1].unreadable_topics) == ({A}, {"u"})


def test_offline_replicas_are_reported_when_the_controller_asks(cluster: Cluster) -> None:
    cluster.brokers[2].offline = [("t", 1)]
    cluster.pusher.resend(2)
    cluster.settle()
    assert cluster.reports[-1] == (2, [(A, 1)], [(A, 0)])


def test_a_broker_that_cannot_be_reached_delays_no_callback(cluster: Cluster) -> None:
    pushed: list[bool] = []
    cluster.commit(PartitionChangeRecord(topic_id=A, partition_id=0, leader=2))
    cluster.pusher.when_pushed(lambda: pushed.append(True))
    cluster.brokers[1].take()
    cluster.brokers[3].hang_up()
    assert not pushed
    cluster.brokers[2].take()
    assert pushed == [True]


def test_garbage_in_a_request_is_left_out(cluster: Cluster) -> None:
    good = {"leader": 1, "replicas": [1], "isr": [1]}
    topics = [
        {"topic_name": "../up", "topic_id": B, "partition_states": [good]},
        {"topic_name": "no-id", "partition_states": [good]},
        {"topic_name": "t", "topic_id": A, "partition_states": [{**good, "partition_index": -1}, {"partition_index": 7}]},
    ]
    broker = cluster.brokers[1]
    broker.ask(ApiKey.UPDATE_METADATA, {"controller_epoch": 5, "broker_epoch": 101, "type_": FULL, "topic_states": topics})
    assert content(broker.image)[0] == content(cluster.image)[0]


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(10))
def test_brokers_agree_with_the_controller_after_random_losses(seed: int) -> None:
    rng, cluster = Random(seed), Cluster()
    for step in range(150):
        name, (broker_id, broker) = rng.choice("tu"), rng.choice(list(cluster.brokers.items()))
        topic, replicas = cluster.image.topic(name), tuple(rng.sample((1, 2, 3), 2))
        match rng.randrange(8):
            case 0 if topic is not None:
                cluster.commit(RemoveTopicRecord(topic_id=topic.topic_id))
            case 1 | 2 if topic is not None:
                cluster.commit(PartitionChangeRecord(topic_id=topic.topic_id, partition_id=0, leader=replicas[0], replicas=replicas))
            case 0 | 1 | 2:
                cluster.create(name, uuid.UUID(int=100 + step), replicas, replicas[::-1])
            case 3 if broker.inbox:
                broker.ask(broker.inbox[0].api_key, broker.inbox[0].body)
                broker.hang_up()
            case 4 if not cluster.image.brokers[broker_id].fenced:
                cluster.commit(FenceBrokerRecord(id=broker_id, epoch=broker.epoch))
            case 4:
                broker.epoch += 10
                cluster.register(broker_id)
            case _:
                cluster.clock.advance(RETRY_BACKOFF_MS)
                broker.take()
    cluster.settle()
    cluster.assert_agreement()
