"""Minimal brokers that use an in-memory ensemble. They only register themselves and take part in controller elections."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from random import Random

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.new_partitions import partition_record
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage, PartitionRegistration
from kafkalab.engine.protocol.metadata_records import BrokerEndpoint, MetadataRecord, TopicRecord
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped
from kafkalab.engine.zookeeper.broker.election import ControllerElection
from kafkalab.engine.zookeeper.ensemble.client import SessionChange
from kafkalab.engine.zookeeper.ensemble.wire import EPHEMERAL, ZkCode, ZkReply
from kafkalab.engine.zookeeper.znodes import paths, reader, values
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, prepare_tree
from tests.support.fakes.recording_sink import RecordingSink
from tests.support.fakes.zookeeper import MemoryEnsemble
from tests.support.fakes.zookeeper_wires import SESSION_TIMEOUT_MS, WiredClient, stored_tree

Records = Callable[[QuorumController], Sequence[MetadataRecord]]


class Candidate:
    """A minimal broker that also acts as its own metadata pusher."""

    def __init__(self, cluster: Candidates, broker_id: int) -> None:
        self.broker_id = broker_id
        self.client = WiredClient(cluster.ensemble, seed=broker_id)
        self.election = ControllerElection(
            node_id=broker_id,
            cluster_id="c",
            config=BrokerConfig(cluster.config),
            clock=cluster.clock,
            rng=Random(cluster.rng.random()),
            sink=cluster.sink,
            client=self.client,
        )
        self.first_pushes: list[tuple[int, MetadataImage]] = []
        self.resent: list[int] = []
        self._clock = cluster.clock
        self.client.add_listener(lambda change: self._register() if change is SessionChange.OPENED else None)

    def _register(self) -> None:
        value = values.broker_value([BrokerEndpoint(name="PLAINTEXT", host="h", port=self.broker_id)], None, 0)
        self.client.create(paths.broker(self.broker_id), value, flags=EPHEMERAL)
        self.client.exists(paths.broker(self.broker_id), self._registered)

    def _registered(self, reply: ZkReply) -> None:
        if reply.stat is not None and reply.stat.ephemeral_owner == self.client.session_id:
            self.election.start(self)
        elif reply.error != ZkCode.SESSION_EXPIRED:
            self._clock.call_later(100, self._register)

    def became_leader(self, controller_epoch: int) -> None:
        self.first_pushes.append((controller_epoch, self.election.image.copy()))
        self.election.state_pushed(len(list(self.election.image.alive_brokers())))

    def resigned(self) -> None: ...

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None: ...

    def resend(self, broker_id: int) -> None:
        self.resent.append(broker_id)

    def submit(self, records: Records, done: Callable[[ApiError | None], None]) -> None:
        controller = self.election.controller
        controller.submit("test", lambda: Plan(records=records(controller)), lambda _body: done(None), done)


class Candidates:
    """A set of minimal brokers in which broker 1 is the initial controller. ``shell`` is a standalone ZooKeeper client."""

    def __init__(self, count: int = 3, config: Mapping[str, str] | None = None, seed: int = 0) -> None:
        self.ensemble = MemoryEnsemble()
        self.clock, self.sink, self.rng, self.config = self.ensemble.clock, RecordingSink(), Random(seed), dict(config or {})
        self.shell = WiredClient(self.ensemble)
        self.shell.wait(partial(prepare_tree, self.shell, "c", acls=True, tokens=True))
        self.brokers: dict[int, Candidate] = {}
        for broker_id in range(1, count + 1):
            self.start(broker_id)
            self.settle()

    def start(self, broker_id: int) -> None:
        self.brokers[broker_id] = Candidate(self, broker_id)

    def kill(self, broker_id: int) -> None:
        broker = self.brokers.pop(broker_id)
        broker.election.close()
        broker.client.abort()

    def settle(self) -> None:
        self.clock.advance(150)

    def let_sessions_expire(self) -> None:
        self.clock.advance(2 * SESSION_TIMEOUT_MS)

    @property
    def controller(self) -> Candidate:
        return max(self.brokers.values(), key=lambda broker: broker.election.controller.epoch)

    @property
    def image(self) -> MetadataImage:
        return self.controller.election.image

    @property
    def tree(self) -> CopiedTree:
        return stored_tree(self.ensemble)

    def change(self, records: Records) -> ApiError | None:
        """Commit records through the controller, and return its error, if any."""
        return self.shell.wait(partial(self.controller.submit, records))

    def create(self, name: str, *assignments: tuple[int, ...]) -> None:
        assert self.change(partial(new_topic, name, assignments)) is None
        self.settle()

    def partition(self, name: str, partition_id: int = 0) -> PartitionRegistration:
        return self.image.topics_by_name[name].partitions[partition_id]

    def steps(self, broker_id: int) -> list[tuple[str, int]]:
        return [(event.step, event.controller_epoch) for event in self.sink.of(ControllerElectionStepped) if event.node_id == broker_id]

    def check_stored(self) -> None:
        """Assert that a new controller would load the same state as the current one."""
        assert contents(image_of(reader.metadata_records(self.tree))) == contents(self.image)


def new_topic(name: str, assignments: Sequence[tuple[int, ...]], controller: QuorumController) -> list[MetadataRecord]:
    topic_id = random_uuid(controller.rng)
    return [TopicRecord(name=name, topic_id=topic_id), *(partition_record(controller, topic_id, *row) for row in enumerate(assignments))]


def image_of(records: Sequence[MetadataRecord]) -> MetadataImage:
    image = MetadataImage()
    for record in records:
        image.replay(record)
    return image


def contents(image: MetadataImage) -> tuple[object, ...]:
    """Return the parts of an image that ZooKeeper stores."""
    return (
        {name: topic.topic_id for name, topic in image.topics_by_name.items()},
        {key: partition._replace(directories=()) for key, partition in image.partitions()},
        image.configs,
        image.client_quotas,
        image.scram_credentials,
        image.delegation_tokens,
        sorted((a.resource_type, a.resource_name, a.pattern_type, a.principal, a.host, a.operation) for a in image.acls.values()),
        image.next_producer_id,
    )
