"""A simulated member of a share group (KIP-932). It accepts most records, releases or rejects some, and holds a few until their locks
expire.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Final

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import iter_records
from kafkalab.simulator.checks.deliveries import DELIVERY_LIMIT, is_poison
from kafkalab.simulator.checks.history import Poll, RecordDelivery
from kafkalab.simulator.clients.epoch_member import SimEpochMember
from kafkalab.simulator.world.client import BACKOFF_MS, REQUEST_TIMEOUT_MS, RETRIABLE
from kafkalab.simulator.world.cluster import SimCluster

LOCK_MS: Final = 4_000
SHARE_BROKER_CONFIG: Final[Mapping[str, str]] = {
    "group.share.min.record.lock.duration.ms": str(LOCK_MS),
    "group.share.record.lock.duration.ms": str(LOCK_MS),
    "group.share.max.delivery.count.limit": str(DELIVERY_LIMIT),
    "group.share.min.session.timeout.ms": "8000",
    "group.share.session.timeout.ms": "8000",
    "share.coordinator.state.topic.num.partitions": "3",
    "share.coordinator.snapshot.update.records.per.snapshot": "10",
    "share.coordinator.state.topic.prune.interval.ms": "7000",
}
"""Broker configs for short simulations. They ensure that locks and sessions expire, and that share state is snapshotted and pruned, before
the run ends.
"""
SHARE_GROUP_CONFIG: Final[Mapping[str, object]] = {"share.auto.offset.reset": "earliest", "share.delivery.count.limit": DELIVERY_LIMIT}
_CHOICES: Final = {AcknowledgeType.ACCEPT: 80, AcknowledgeType.RELEASE: 12, AcknowledgeType.REJECT: 4, AcknowledgeType.RENEW: 4}
_EXPECTED: Final = RETRIABLE | {Errors.NONE, Errors.INVALID_RECORD_STATE}


@dataclass(slots=True)
class _SimShareSession:
    epoch: int = 0
    partitions: set[TopicPartition] = field(default_factory=set)
    held: dict[tuple[TopicPartition, int], tuple[RecordDelivery, float]] = field(default_factory=dict)
    """The records that this member has acquired, keyed by partition and offset. Each value holds the delivery attempt and the time at which
    the member will finish processing the record.
    """


class SimShareConsumer(SimEpochMember):
    """A share consumer with at most one request in flight per broker. ``positions`` holds the group's start offsets."""

    def __init__(self, *arguments: Any, **more: Any) -> None:
        super().__init__(*arguments, **more)
        self._partitions: set[TopicPartition] = set()
        self._share_sessions: dict[int, _SimShareSession] = {}

    def _send_heartbeat(self, answered: Callable[[Any], None]) -> None:
        self._ask(
            ApiKey.SHARE_GROUP_HEARTBEAT,
            {
                "group_id": self.group,
                "member_id": self.name,
                "member_epoch": self.epoch,
                "subscribed_topic_names": None if self.epoch else self.topics,
            },
            answered,
        )
        if self.rng.random() < 0.15:
            self._ask(
                ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, {"groups": [{"group_id": self.group, "topics": None}]}, self._on_offsets_described
            )
        self._open_sessions()

    def _on_offsets_described(self, response: Any) -> None:
        for topic in response.groups[0].topics if response else ():
            self.positions |= {
                TopicPartition(topic.topic_name, partition.partition_index): partition.start_offset for partition in topic.partitions
            }

    def _assigned(self, assigned: set[TopicPartition]) -> None:
        self._partitions = assigned
        self._open_sessions()

    def _open_sessions(self) -> None:
        leaders = {self.leader_of(tp) for tp in self._partitions}
        if None in leaders:
            self.refresh()
        for broker in sorted(leader for leader in leaders if leader is not None and leader not in self._share_sessions):
            self._share_sessions[broker] = _SimShareSession()
            self._send(broker)

    def _send(self, broker: int) -> None:
        session, now_ms = self._share_sessions[broker], self.clock.now_ms()
        wanted = {tp for tp in self._partitions if self.leader_of(tp) == broker} | {tp for tp, _ in session.held}
        if not wanted:
            del self._share_sessions[broker]
            closing = {"group_id": self.group, "member_id": self.name, "share_session_epoch": -1}
            self.network.send(broker, ApiKey.SHARE_ACKNOWLEDGE, closing, lambda response: None, timeout_ms=REQUEST_TIMEOUT_MS)
            return
        due = [session.held[place][0] for place in sorted(session.held) if session.held[place][1] <= now_ms]
        for delivery in due:
            (chosen,) = self.rng.choices(list(_CHOICES), list(_CHOICES.values()))
            delivery.acknowledgement = AcknowledgeType.RELEASE if is_poison(delivery.offset) else chosen
        is_renewal = any(delivery.acknowledgement is AcknowledgeType.RENEW for delivery in due)
        is_fetch = not due or not (is_renewal or self.rng.random() < 0.3)
        topics: dict[str, list[dict[str, Any]]] = {}
        for tp in sorted(wanted if is_fetch else {delivery.tp for delivery in due}):
            batches = [
                {"first_offset": d.offset, "last_offset": d.offset, "acknowledge_types": [d.acknowledgement]} for d in due if d.tp == tp
            ]
            topics.setdefault(tp.topic, []).append({"partition_index": tp.partition, "acknowledgement_batches": batches})
        body: dict[str, Any] = {
            "group_id": self.group,
            "member_id": self.name,
            "share_session_epoch": session.epoch,
            "is_renew_ack": is_renewal,
        }
        body["topics"] = [{"topic_id": self.topic_ids[name], "partitions": rows} for name, rows in topics.items()]
        if is_fetch:
            records_max = self.rng.choice((1, 5, 100))
            body |= {"max_wait": 300, "min_bytes": 1, "max_bytes": 1 << 20, "max_records": records_max, "batch_size": records_max}
            body |= {"share_acquire_mode": self.rng.randrange(2), "forgotten_topics_data": self._by_topic_id(session.partitions - wanted)}
            session.partitions = wanted
        answered = partial(self._on_response, broker, now_ms, due, {tp: self._epoch_at(broker, tp) for tp in wanted})
        self.network.send(
            broker, ApiKey.SHARE_FETCH if is_fetch else ApiKey.SHARE_ACKNOWLEDGE, body, answered, timeout_ms=REQUEST_TIMEOUT_MS
        )

    def _epoch_at(self, broker: int, tp: TopicPartition) -> int:
        """Return the partition's leader epoch on a broker. An acquisition lock is valid only within one leader epoch. Responses do not
        include the epoch, so it is read directly from the simulated broker.
        """
        assert isinstance(self.world, SimCluster), "share consumers need brokers"
        node = self.world.nodes[broker].node if broker in self.world.nodes else None
        partition = None if node is None or node.replica_manager is None else node.replica_manager.partition(tp)
        return -1 if partition is None else partition.leader_epoch

    def _on_response(
        self, broker: int, asked_ms: float, due: list[RecordDelivery], epochs: Mapping[TopicPartition, int], response: Any
    ) -> None:
        session, now_ms = self._share_sessions[broker], self.clock.now_ms()
        if response is None or response.error_code:
            del self._share_sessions[broker]
            self.later(BACKOFF_MS, partial(self.refresh, self._open_sessions))
            return
        session.epoch += 1
        for delivery, _ in session.held.values():
            delivery.held_until_ms = min(asked_ms, delivery.lock_ends_ms)
        for delivery in due:
            del session.held[delivery.tp, delivery.offset]
        pause_ms = 0.0
        for topic in response.responses:
            for row in topic.partitions:
                tp = TopicPartition(self.topic_names[topic.topic_id], row.partition_index)
                epoch = self._epoch_at(broker, tp)
                refusal = getattr(row, "acknowledge_error_code", row.error_code)
                for delivery in () if refusal else (delivery for delivery in due if delivery.tp == tp):
                    if delivery.acknowledgement is not AcknowledgeType.RENEW:
                        delivery.confirmed_ms, delivery.confirming_epoch = now_ms, max(epoch, delivery.epochs[1])
                    elif now_ms < delivery.lock_ends_ms:
                        delivery.lock_ends_ms = asked_ms + LOCK_MS
                        session.held[tp, delivery.offset] = delivery, now_ms + self.rng.uniform(0, LOCK_MS)
                # An acknowledgment may fail with INVALID_REQUEST, because a new leader does not know which offsets the previous leader
                # delivered.
                if (error := Errors(row.error_code or refusal)) not in _EXPECTED and not (error == refusal == Errors.INVALID_REQUEST):
                    self.unexpected.append(f"{error.name} for {tp} in {self.group}")
                    # Back off after an error. Error responses arrive immediately, so virtual time would otherwise barely advance.
                    pause_ms = BACKOFF_MS
                if error in RETRIABLE:
                    self.forget_leader(tp)
                    pause_ms = BACKOFF_MS
                for acquired in getattr(row, "acquired_records", ()):
                    self._process_acquired(session, tp, row.records, acquired, asked_ms, (epochs.get(tp, -1), epoch))
        if pause_ms:
            self.refresh(self._open_sessions)
        self.later(pause_ms, partial(self._send, broker))

    def _process_acquired(
        self, session: _SimShareSession, tp: TopicPartition, data: bytes, acquired: Any, asked_ms: float, epochs: tuple[int, int]
    ) -> None:
        now_ms = self.clock.now_ms()
        offsets = range(acquired.first_offset, acquired.last_offset + 1)
        for check in self.world.read_checks:
            check(self.name, *tp, offsets.stop)
        self.run_number += 1
        records = tuple((record.offset, record.value or b"") for record in iter_records(data) if record.offset in offsets)
        self.history.polls.append(Poll(self.name, self.run_number, False, tp, now_ms, records))
        for offset, _ in records:
            delivery = RecordDelivery(self.name, tp, offset, acquired.delivery_count, asked_ms, now_ms, epochs, asked_ms + LOCK_MS)
            self.history.deliveries.append(delivery)
            work_ms = self.rng.uniform(0, 1.5 * LOCK_MS) if self.rng.random() < 0.05 and not is_poison(offset) else 0
            session.held[tp, offset] = delivery, now_ms + work_ms
