"""Fixtures for testing share partition leaders. They reuse the brokers from the replica tests and add a minimal share coordinator."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from kafkalab.engine.broker.apis import share_acknowledge, share_fetch
from kafkalab.engine.broker.context import ConnectionInfo, RequestContext
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.share.state import ShareState, combine
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.metadata_records import CONFIG_GROUP, ConfigRecord, FeatureLevelRecord
from kafkalab.engine.protocol.share_state_topic import SharePartitionKey
from kafkalab.engine.share.dead_letters import DeadLetterWriter
from kafkalab.engine.share.leader import ShareLeader
from kafkalab.engine.telemetry.share import InFlightKey
from tests.support.clients.share_member import ShareMember
from tests.unit.engine.replica.world import LISTENER, Answer, Broker, World


class ShareWorld(World):
    """Topic ``t`` has two partitions, each with broker 1 as the leader and broker 2 as the follower. Group ``g`` starts at the earliest
    offset.
    """

    def __init__(self, path: Path, config: Mapping[str, str]) -> None:
        super().__init__(path, brokers=2, config=config)
        self.states: dict[int, ShareState] = {}
        """Keyed by partition."""
        self.store_error = Errors.NONE
        self.store_delay_ms = 1.0
        self.writes = 0
        self.commit(FeatureLevelRecord(name="share.version", feature_level=2))
        self.create("t", (1, 2), (1, 2))
        for broker in self.brokers.values():
            self._add_leader(broker)
        self.set("share.auto.offset.reset", "earliest")

    def _add_leader(self, broker: Broker) -> None:
        def create_topic(names: Sequence[str], configs: Mapping[str, str]) -> None:
            self.create(names[0], (2,), configs=configs)

        cores: Any = {"config": broker.config, "clock": self.clock, "image": broker.image}
        network = SimpleNamespace(send=lambda *call, timeout_ms: self.carry(broker, *call))
        letters = DeadLetterWriter(**cores, network=network, create_topic=create_topic)
        leader = ShareLeader(**cores, sink=broker.sink, replicas=broker.manager, store=self, dead_letters=letters)
        broker.services.share_leader = leader
        broker.manager.add_leadership_listener(leader)
        apply = broker.manager.apply
        broker.manager.apply = lambda delta, image: (apply(delta, image), leader.publish(delta, image))

    def read(self, key: SharePartitionKey, leader_epoch: int, on_done: Callable[[Errors, ShareState], None]) -> None:
        self.clock.call_later(self.store_delay_ms, lambda: on_done(self.store_error, self.states.get(key.partition, ShareState())))

    def write(self, key: SharePartitionKey, state: ShareState, leader_epoch: int, on_done: Callable[[Errors], None]) -> None:
        def store() -> None:
            if not self.store_error:
                self.writes += 1
                before = self.states.get(key.partition, ShareState())
                self.states[key.partition] = state._replace(batches=combine(before.batches + state.batches, state.start_offset))
            on_done(self.store_error)

        self.clock.call_later(self.store_delay_ms, store)

    def set(self, name: str, value: str) -> None:
        self.commit(ConfigRecord(resource_type=CONFIG_GROUP, resource_name="g", name=name, value=value))
        self.settle()

    def add(self, *sizes: int, index: int = 0, **batch: Any) -> None:
        """Append batches whose values are their offsets."""
        for size in sizes:
            first = self.ends("t", index)[1][1]
            values = (b"%d" % offset for offset in range(first, first + size))
            answer = self.produce(1, "t", index=index, batch=self.batch(*values, **batch), transactional_id="x" if batch else None)
            self.until(lambda: answer.is_settled)  # noqa: B023
            assert not answer.error

    def member(self, member_id: str, node_id: int = 1, *, waits: bool = True, partitions: Sequence[int] = (0,)) -> Any:
        """Create a member with its own connection. Unless ``waits`` is set, its requests immediately return an :class:`Answer`."""
        connection = ConnectionInfo(1, LISTENER, "127.0.0.1", 1)

        def ask(api_key: ApiKey, version: int, body: Mapping[str, Any]) -> Any:
            api = share_fetch if api_key is ApiKey.SHARE_FETCH else share_acknowledge
            request = codec.decode_request(api_key, version, codec.encode_request_body(api_key, version, body))
            answer = Answer()
            ctx = RequestContext(answer, connection, api_key, version, 1, f"client-{member_id}")
            ctx.access = member.access
            try:
                api.handle(self.brokers[node_id].services, ctx, request)
            except ApiError as refusal:
                ctx.respond(api.error_response(request, refusal.error, refusal.message, version))
            if member.waits:
                self.until(lambda: answer.is_settled)
            return answer.body if member.waits else answer

        member: Any = ShareMember(ask, self.topic_ids["t"], member_id, partitions=partitions)
        member.waits, member.access = waits, None
        member.disconnect = lambda: [callback() for callback in list(connection.when_closed.values())]
        return member

    def level(self) -> Any:
        self.settle(100)
        return self.brokers[1].sink.levels[InFlightKey(1, "g", "t", 0)]


@pytest.fixture
def world(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[ShareWorld]:
    """The optional fixture parameter is the broker config."""
    made = ShareWorld(tmp_path, getattr(request, "param", {}))
    yield made
    made.close()
