"""The base class for simulated clients. It manages connections and metadata."""

import uuid
from collections.abc import Callable, Mapping
from random import Random
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.protocol.releases import KafkaRelease
from kafkalab.engine.server.node_network import AddressOf, NodeNetwork, OnResponse
from kafkalab.simulator.world.environment import SimEnvironment
from kafkalab.simulator.world.loop import SimLoop
from kafkalab.simulator.world.machine import SimClock
from kafkalab.simulator.world.scheduler import Handle

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor, MetadataRequest, MetadataResponse

BACKOFF_MS: Final = 100.0
METADATA_TIMEOUT_MS: Final = 5_000.0
REQUEST_TIMEOUT_MS: Final = 10_000.0

VERSIONS: Final[Mapping[ApiKey, int]] = {
    ApiKey.METADATA: 12,
    ApiKey.PRODUCE: 12,
    ApiKey.FETCH: 17,
    ApiKey.INIT_PRODUCER_ID: 4,
    ApiKey.LIST_OFFSETS: 8,
}
RETRIABLE: Final = frozenset(
    {
        Errors.UNKNOWN_TOPIC_OR_PARTITION,
        Errors.LEADER_NOT_AVAILABLE,
        Errors.NOT_LEADER_OR_FOLLOWER,
        Errors.REQUEST_TIMED_OUT,
        Errors.NOT_ENOUGH_REPLICAS,
        Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
        Errors.KAFKA_STORAGE_ERROR,
        Errors.FENCED_LEADER_EPOCH,
        Errors.UNKNOWN_LEADER_EPOCH,
        Errors.UNKNOWN_TOPIC_ID,
        Errors.COORDINATOR_LOAD_IN_PROGRESS,
        Errors.COORDINATOR_NOT_AVAILABLE,
        Errors.OFFSET_NOT_AVAILABLE,
    }
)


class _ClientNetwork(NodeNetwork):
    """The network layer of a simulated client. It uses only the API versions that the cluster's Kafka release supports, as a real client
    does after an ApiVersions request.
    """

    def __init__(self, loop: SimLoop, name: str, address_of: AddressOf, release: KafkaRelease | None) -> None:
        super().__init__(loop.as_asyncio, name, address_of)
        self._release = release

    def send(
        self,
        node_id: int,
        api_key: ApiKey,
        body: Mapping[str, Any],
        on_response: OnResponse,
        *,
        timeout_ms: float,
        version: int | None = None,
    ) -> None:
        if self._release is not None:
            highest = self._release.specs[api_key].max_version
            version = highest if version is None else min(version, highest)
        super().send(node_id, api_key, body, on_response, timeout_ms=timeout_ms, version=version)


class SimClient:
    """A client's connections and cached cluster metadata."""

    def __init__(self, world: SimEnvironment, name: str) -> None:
        self.world = world
        self.name = name
        self.loop = world.client_loop()
        self.clock = SimClock(self.loop, 0)
        self.rng: Random = world.rng(f"client {name}")
        self.network = _ClientNetwork(self.loop, name, self._address_of, world.release)
        self._bootstrap = {-1 - index: address for index, address in enumerate(world.bootstrap)}
        self._brokers: dict[int, tuple[str, int]] = {}
        self.leaders: dict[TopicPartition, tuple[int, int]] = {}
        """The (leader id, leader epoch) pair for each partition."""
        self.topic_ids: dict[str, uuid.UUID] = {}
        self.topic_names: dict[uuid.UUID, str] = {}
        self.topics: tuple[str, ...] = ()
        self._metadata_under_way = False
        self._metadata_waiters: list[Callable[[], None]] = []
        self.is_closed = False
        world.closers.append(self.close)

    def _address_of(self, node_id: int) -> tuple[str, int] | None:
        return self._brokers.get(node_id) or self._bootstrap.get(node_id)

    def close(self) -> None:
        """Stop the client without closing its connections gracefully."""
        if not self.is_closed:
            self.is_closed = True
            self.loop.run(self.network.close)
            self.loop.kill()
            self.world.network.drop(self.loop)

    def later(self, delay_ms: float, action: Callable[[], None]) -> Handle:
        """Run a callback after a delay."""
        scheduler = self.world.scheduler
        return scheduler.at(scheduler.now_ms + delay_ms, self.loop, action)

    def some_broker(self) -> int:
        """Pick one of the known brokers at random."""
        known = sorted(self._brokers) or list(self._bootstrap)
        return self.rng.choice(known)

    def ask(
        self,
        node_id: int,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        on_response: Callable[[DecodedT | None], None],
        timeout_ms: float,
    ) -> None:
        """Send one request. The callback receives the response, or None on timeout."""
        self.network.send(node_id, api_key, body, on_response, timeout_ms=timeout_ms, version=VERSIONS.get(api_key))

    # --- metadata --------------------------------------------------------------------------------------

    def refresh(self, then: Callable[[], None] | None = None) -> None:
        """Refresh the metadata; ``then`` is called afterwards."""
        if then is not None:
            self._metadata_waiters.append(then)
        if self._metadata_under_way:
            return
        self._metadata_under_way = True
        self.later(0.0, self._request_metadata)

    def _request_metadata(self) -> None:
        body: MetadataRequest.Body = {
            "topics": [{"topic_id": None, "name": topic} for topic in self.topics],
            "allow_auto_topic_creation": False,
        }
        # The cached broker addresses may all be outdated, so occasionally fall back to a bootstrap address.
        if self.rng.random() < 0.2:
            self._brokers.clear()
        self.ask(self.some_broker(), ApiKey.METADATA, body, self._on_metadata_response, METADATA_TIMEOUT_MS)

    def _on_metadata_response(self, response: MetadataResponse | None) -> None:
        if response is None or not response.brokers:
            self._brokers.clear()
            self.later(BACKOFF_MS * (0.5 + self.rng.random()), self._request_metadata)
            return
        self._metadata_under_way = False
        self._brokers = {broker.node_id: (broker.host, broker.port) for broker in response.brokers}
        for topic in response.topics:
            if topic.error_code or topic.name is None or topic.topic_id is None:
                continue
            if self.topic_ids.get(topic.name) != topic.topic_id:
                self.topic_ids[topic.name] = topic.topic_id
                self.topic_names[topic.topic_id] = topic.name
                for tp in [tp for tp in self.leaders if tp[0] == topic.name]:
                    del self.leaders[tp]
            for partition in topic.partitions:
                tp = TopicPartition(topic.name, partition.partition_index)
                known = self.leaders.get(tp)
                # Ignore metadata whose leader epoch is older than the cached epoch.
                if known is None or partition.leader_epoch >= known[1]:
                    self.leaders[tp] = (partition.leader_id, partition.leader_epoch)
        waiters, self._metadata_waiters = self._metadata_waiters, []
        for then in waiters:
            then()

    def forget_leader(self, tp: TopicPartition) -> None:
        """Invalidate a partition's cached leader, so that it is not used until the metadata is refreshed."""
        known = self.leaders.get(tp)
        if known is not None:
            self.leaders[tp] = (-1, known[1])

    def leader_of(self, tp: TopicPartition) -> int | None:
        """The leader of a partition; None while unknown."""
        known = self.leaders.get(tp)
        return None if known is None or known[0] < 0 else known[0]
