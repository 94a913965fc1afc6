"""The node components available to request handlers."""

import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Protocol

from kafkalab.engine.broker.client_metrics import ClientMetricsManager
from kafkalab.engine.broker.context import RequestContext, Respond
from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.broker.partition_lists import PartitionLists
from kafkalab.engine.broker.producer_ids import ProducerIds
from kafkalab.engine.broker.router import Router
from kafkalab.engine.broker.topic_creation import TopicCreation
from kafkalab.engine.broker.transaction_verifier import TransactionVerifier
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.coordinator.group import GroupCoordinator
from kafkalab.engine.coordinator.share.client import ShareStateClient
from kafkalab.engine.coordinator.share.service import ShareCoordinator
from kafkalab.engine.coordinator.transaction import TransactionCoordinator
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.protocol.releases import KafkaRelease
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.security.authorizer import Authorizer
from kafkalab.engine.share.leader import ShareLeader
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import ControlledShutdownRequest, LeaderAndIsrRequest, StopReplicaRequest, UpdateMetadataRequest


class PushReceiver(Protocol):
    """Handles the requests that a controller pushes to a broker in ZooKeeper mode."""

    def leader_and_isr(self, ctx: RequestContext, request: LeaderAndIsrRequest) -> None: ...

    def stop_replica(self, ctx: RequestContext, request: StopReplicaRequest) -> None: ...

    def update_metadata(self, ctx: RequestContext, request: UpdateMetadataRequest) -> None: ...


class ZooKeeperOffsets(Protocol):
    """Stores committed offsets in ZooKeeper, for version 0 of OffsetCommit and OffsetFetch."""

    def commit(self, group: str, offsets: Mapping[TopicPartition, int], done: Callable[[dict[TopicPartition, Errors]], None]) -> None: ...

    def fetch(
        self, group: str, partitions: set[TopicPartition], done: Callable[[dict[TopicPartition, tuple[Errors, int]]], None]
    ) -> None: ...


class ZooKeeperServices(Protocol):
    """Services available only to a broker in ZooKeeper mode."""

    @property
    def receiver(self) -> PushReceiver: ...

    @property
    def offsets(self) -> ZooKeeperOffsets: ...

    @property
    def elected_broker(self) -> int | None:
        """The id of the broker that is acting as controller. This is -1 if the controller is unknown, and None if a KRaft controller has
        taken over.
        """

    def controlled_shutdown(self, ctx: RequestContext, request: ControlledShutdownRequest) -> None: ...


@dataclass(slots=True, kw_only=True)
class BrokerServices:
    """The components available to handlers on client listeners."""

    node_id: int
    cluster_id: str
    config: BrokerConfig
    clock: Clock
    sink: TelemetrySink
    rng: Random
    image: MetadataImage
    replica_manager: ReplicaManager
    group_coordinator: GroupCoordinator
    share_coordinator: ShareCoordinator
    share_state: ShareStateClient
    share_leader: ShareLeader
    transactions: TransactionCoordinator
    verifier: TransactionVerifier
    controller_channel: ControllerChannel
    producer_ids: ProducerIds
    topic_creation: TopicCreation
    client_metrics: ClientMetricsManager
    authorizer: Authorizer | None = None
    release: KafkaRelease | None = None
    """The older Kafka release that the broker emulates. Clients see that release's API versions."""
    partition_lists: PartitionLists = field(default_factory=PartitionLists)
    raft: RaftNode | None = None
    zookeeper: ZooKeeperServices | None = None
    """Set only in ZooKeeper mode. In KRaft mode, ``raft`` is set instead."""
    on_turned_away: Callable[[str | uuid.UUID, int, bytes], None] | None = None
    """Called with the topic, partition and records of a batch that was rejected because this broker does not lead the partition."""

    def controller_for_clients(self, alive: list[int]) -> int:
        """Return the controller id to report to clients.

        In KRaft mode, this is the id of a live broker. Clients do not need the real controller, because brokers forward requests to it
        (KIP-590).
        """
        elected = None if self.zookeeper is None else self.zookeeper.elected_broker
        if elected is not None:
            return elected if elected in alive else -1
        return self.rng.choice(alive) if alive else -1


@dataclass(slots=True, kw_only=True)
class ControllerServices:
    """The components available to handlers on the controller listener."""

    node_id: int
    cluster_id: str
    config: BrokerConfig
    clock: Clock
    sink: TelemetrySink
    image: MetadataImage
    controller: QuorumController
    raft: RaftNode
    authorizer: Authorizer | None = None
    router: Router | None = None
    """Routes the requests that arrive wrapped in Envelope requests (KIP-590)."""

    def submit(
        self,
        ctx: RequestContext[BodyT],
        request: DecodedT,
        plan: Callable[[QuorumController, DecodedT], Plan[BodyT]],
        error_response: Callable[[DecodedT, Errors, str | None, int], BodyT],
        *,
        timeout_ms: float | None = None,
        respond: Respond[BodyT] | None = None,
    ) -> None:
        """Queue a request on the controller. The response is sent when the request's records are committed.

        :param plan: called when the controller processes the request. It uses the committed metadata image to compute the records to write
            and the response.
        :param error_response: builds the response if ``plan`` or the controller rejects the whole request.
        :param timeout_ms: how long the request may wait in the queue.
        :param respond: called instead of ``ctx.respond``. Use it when the result is only one part of the response to the client.
        """
        answer = ctx.respond if respond is None else respond

        def refuse(refusal: ApiError) -> None:
            answer(error_response(request, refusal.error, refusal.message, ctx.version))

        name = API_SPECS[ctx.api_key].name
        self.controller.submit(name, partial(plan, self.controller, request), answer, refuse, timeout_ms=timeout_ms)


Services = BrokerServices | ControllerServices
__all__ = ["BrokerServices", "ControllerServices", "Services"]
