"""Sends the controller's metadata to ZooKeeper-mode brokers in StopReplica, LeaderAndIsr and UpdateMetadata requests.

These requests are sent together as a *round*, and each broker has at most one round in flight. Changes that occur during a round are only
marked as pending. The next round is then built from the latest metadata image. As a result, no backlog builds up for an unresponsive
broker, and a retry never carries stale state.
"""

import logging
import uuid
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicIdPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import BrokerRegistration, MetadataDelta, MetadataImage, PartitionRegistration, TopicImage
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import LeaderAndIsrResponse

log = logging.getLogger(__name__)

INCREMENTAL: Final = 1
FULL: Final = 2
"""The values of the ``type`` field in controller requests. The field says whether an update is incremental or full.

Kafka's controller sets this field only during a migration. KafkaLab's controller always sets it.
"""
TOPIC_DELETED: Final = -2
"""The sentinel for a deleted topic. It is sent as the leader id in UpdateMetadata and as the leader epoch in StopReplica."""
RETRY_BACKOFF_MS: Final = 25.0
REQUEST_TIMEOUT_MS: Final = 30_000.0

OnReplicas = Callable[[int, list[TopicIdPartition], list[TopicIdPartition]], None]
_Body = dict[str, Any]


@dataclass(slots=True)
class _PendingChanges:
    """The metadata changes that a broker has not acknowledged yet."""

    is_full: bool = False
    partitions: dict[TopicIdPartition, None] = field(default_factory=dict)
    added: set[TopicIdPartition] = field(default_factory=set)
    """Replicas that are newly assigned to the broker. The broker may create them even if one of its log directories has failed."""
    removed: set[TopicIdPartition] = field(default_factory=set)
    deleted_topics: dict[uuid.UUID, TopicImage] = field(default_factory=dict)

    def add(self, other: _PendingChanges) -> None:
        self.is_full |= other.is_full
        self.partitions |= other.partitions
        self.added |= other.added
        self.removed |= other.removed
        self.deleted_topics |= other.deleted_topics


@dataclass(slots=True, eq=False)
class _Recipient:
    broker_id: int
    broker_epoch: int
    untold: _PendingChanges | None
    is_busy: bool = False
    tried_revision: int = -1
    """The metadata revision that the controller last tried to send to this broker. It is updated when the attempt completes, even if the
    attempt failed.
    """


class MetadataPusher:
    """Sends the controller's metadata image to the brokers. It is active only between :meth:`became_leader` and :meth:`resigned`.

    :param network: used to connect to the brokers on the ``listener_name`` listener.
    :param is_recipient: returns whether to send requests to a given unfenced broker. Unfenced brokers that receive no requests are still
        listed in UpdateMetadata.
    :param on_replicas: called when a broker responds to LeaderAndIsr. It receives the broker's id and the replicas that the broker reported
        as offline and as online.
    :param on_taken_over: called once all reachable brokers have received the full cluster state from the new controller. Its argument is
        the number of brokers.
    :param unreadable_topics: returns the topics that exist but are missing from the image. Brokers keep the logs of these topics.
    """

    def __init__(
        self,
        *,
        controller_id: int,
        image: MetadataImage,
        clock: Clock,
        network: Network,
        listener_name: str,
        is_kraft_controller: bool = False,
        is_recipient: Callable[[BrokerRegistration], bool] = lambda _broker: True,
        on_replicas: OnReplicas = lambda _broker_id, _offline, _online: None,
        on_taken_over: Callable[[int], None] = lambda _broker_count: None,
        unreadable_topics: Callable[[], Collection[str]] = tuple,
    ) -> None:
        self._sender = {"controller_id": controller_id, "is_kraft_controller": is_kraft_controller}
        self._image = image
        self._clock = clock
        self._network = network
        self._listener_name = listener_name
        self._is_recipient = is_recipient
        self._on_replicas = on_replicas
        self._on_taken_over = on_taken_over
        self._unreadable_topics = unreadable_topics
        self._epoch = -1
        self._revision = 0
        self._recipients: dict[int, _Recipient] = {}
        self._waiting: list[tuple[int, Callable[[], None]]] = []

    def became_leader(self, controller_epoch: int) -> None:
        """Send the full state to every broker."""
        self.resigned()
        self._epoch = controller_epoch
        self._update_recipients()
        self._send_all()
        self.when_pushed(lambda: self._on_taken_over(self.recipient_count))

    def resigned(self) -> None:
        """Stop sending requests, and ignore any outstanding responses."""
        self._epoch = -1
        self._recipients.clear()
        self._waiting.clear()

    def resend(self, broker_id: int) -> None:
        """Resend the full state to one broker, to find out which of its replicas are offline."""
        if (recipient := self._recipients.get(broker_id)) is not None:
            self._mark(recipient, _PendingChanges(is_full=True))
            self._send(recipient)

    def when_pushed(self, callback: Callable[[], None]) -> None:
        """Invoke ``callback`` once every reachable broker has received the current state. If the controller resigns first, the callback is
        never invoked.
        """
        self._waiting.append((self._revision, callback))
        self._notify()

    @property
    def recipient_count(self) -> int:
        """The number of brokers that receive metadata updates."""
        return len(self._recipients)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Send broker and partition changes to the brokers. A broker that has re-registered receives the full state."""
        if self._epoch < 0 or not (delta.changed_brokers or delta.changed_partitions or delta.deleted_topics):
            return
        self._revision += 1
        self._update_recipients()
        for broker_id, recipient in self._recipients.items():
            untold = _PendingChanges(partitions=dict.fromkeys(delta.changed_partitions), deleted_topics=delta.deleted_topics)
            for key, old in delta.changed_partitions.items():
                is_replica = broker_id in image.topics_by_id[key[0]].partitions[key[1]].replicas
                if is_replica != (old is not None and broker_id in old.replicas):
                    (untold.added if is_replica else untold.removed).add(key)
            self._mark(recipient, untold)
        self._send_all()
        self._notify()

    def _update_recipients(self) -> None:
        before, self._recipients = self._recipients, {}
        for broker in filter(self._is_recipient, self._image.alive_brokers()):
            recipient = before.get(broker.broker_id)
            if recipient is None or recipient.broker_epoch != broker.broker_epoch:
                recipient = _Recipient(broker.broker_id, broker.broker_epoch, _PendingChanges(is_full=True))
            self._recipients[broker.broker_id] = recipient

    def _mark(self, recipient: _Recipient, untold: _PendingChanges) -> None:
        recipient.untold = recipient.untold or _PendingChanges()
        recipient.untold.add(untold)

    def _notify(self) -> None:
        reached = min((recipient.tried_revision for recipient in self._recipients.values()), default=self._revision)
        while self._waiting and self._waiting[0][0] <= reached:
            self._waiting.pop(0)[1]()

    # --- rounds --------------------------------------------------------------------------------

    def _send_all(self) -> None:
        for recipient in self._recipients.values():
            self._send(recipient)

    def _send(self, recipient: _Recipient) -> None:
        untold, revision = recipient.untold, self._revision
        if untold is None or recipient.is_busy or self._recipients.get(recipient.broker_id) is not recipient:
            return
        recipient.untold, recipient.is_busy = None, True
        requests = self._requests(recipient.broker_id, untold)
        errors: list[int] = []

        def answered(api_key: ApiKey, response: Any) -> None:
            if self._recipients.get(recipient.broker_id) is not recipient:
                return
            errors.append(Errors.NETWORK_EXCEPTION if response is None else response.error_code)
            if api_key is ApiKey.LEADER_AND_ISR and not errors[-1]:
                self._report_replicas(recipient.broker_id, response)
            if len(errors) < len(requests):
                return
            recipient.tried_revision = revision
            if any(errors):
                log.debug("broker %d did not accept the metadata: %s", recipient.broker_id, ", ".join(map(Errors.name_of, errors)))
                self._mark(recipient, untold)
                self._clock.call_later(RETRY_BACKOFF_MS, next_round)
            else:
                next_round()
            self._notify()

        def next_round() -> None:
            recipient.is_busy = False
            self._send(recipient)

        for api_key, body in requests.items():
            body |= {**self._sender, "controller_epoch": self._epoch, "broker_epoch": recipient.broker_epoch}
            self._network.send(recipient.broker_id, api_key, body, partial(answered, api_key), timeout_ms=REQUEST_TIMEOUT_MS)

    def _report_replicas(self, broker_id: int, response: LeaderAndIsrResponse) -> None:
        by_error: dict[int, list[TopicIdPartition]] = {Errors.KAFKA_STORAGE_ERROR: [], Errors.NONE: []}
        for topic in response.topics:
            for row in topic.partition_errors:
                if topic.topic_id is not None and row.error_code in by_error:
                    by_error[row.error_code].append((topic.topic_id, row.partition_index))
        self._on_replicas(broker_id, by_error[Errors.KAFKA_STORAGE_ERROR], by_error[Errors.NONE])

    def _requests(self, broker_id: int, untold: _PendingChanges) -> dict[Any, _Body]:
        image, kind = self._image, FULL if untold.is_full else INCREMENTAL
        stopped: dict[TopicImage, list[_Body]] = {}
        hosted: dict[TopicImage, list[_Body]] = {}
        told: dict[TopicImage, list[_Body]] = {}
        leaders: set[int] = set()
        for topic in untold.deleted_topics.values():
            # Skip topics that have been recreated. StopReplica has no topic id, so a retried request would delete the new topic's replicas.
            # Skipping is safe, because brokers replace the old topic when they see the new topic id.
            for index, partition in topic.partitions.items() if topic.name not in image.topics_by_name else ():
                told.setdefault(topic, []).append({"partition_index": index, "leader": TOPIC_DELETED, "replicas": partition.replicas})
                if broker_id in partition.replicas:
                    stopped.setdefault(topic, []).append(_deletion(index, TOPIC_DELETED))
        for topic, index, partition in self._partitions(untold):
            state = {
                "partition_index": index,
                "controller_epoch": self._epoch,
                "leader": partition.leader,
                "leader_epoch": partition.leader_epoch,
                "isr": partition.isr,
                "replicas": partition.replicas,
            }
            offline = [replica for replica in partition.replicas if not self._is_online(replica, partition)]
            told.setdefault(topic, []).append({**state, "zk_version": partition.partition_epoch, "offline_replicas": offline})
            if broker_id in partition.replicas:
                leaders.add(partition.leader)
                state["partition_epoch"], state["is_new"] = partition.partition_epoch, (topic.topic_id, index) in untold.added
                state["adding_replicas"], state["removing_replicas"] = partition.adding_replicas, partition.removing_replicas
                state["leader_recovery_state"] = partition.leader_recovery_state
                hosted.setdefault(topic, []).append(state)
            elif (topic.topic_id, index) in untold.removed:
                stopped.setdefault(topic, []).append(_deletion(index, partition.leader_epoch))
        requests: dict[Any, _Body] = {}
        if stopped:
            requests[ApiKey.STOP_REPLICA] = {
                "topic_states": [{"topic_name": topic.name, "partition_states": rows} for topic, rows in stopped.items()]
            }
        if hosted:
            requests[ApiKey.LEADER_AND_ISR] = {"type_": kind, "topic_states": _topics(hosted), "live_leaders": self._leaders(leaders)}
        unreadable = [{"topic_name": name} for name in sorted(self._unreadable_topics())] if untold.is_full else []
        brokers = list(map(_live_broker, image.alive_brokers()))
        requests[ApiKey.UPDATE_METADATA] = {"type_": kind, "topic_states": _topics(told) + unreadable, "live_brokers": brokers}
        return requests

    def _partitions(self, untold: _PendingChanges) -> Iterable[tuple[TopicImage, int, PartitionRegistration]]:
        topics = self._image.topics_by_id
        if untold.is_full:
            return ((topic, *entry) for topic in topics.values() for entry in topic.partitions.items())
        return (
            (topics[topic_id], index, topics[topic_id].partitions[index]) for topic_id, index in untold.partitions if topic_id in topics
        )

    def _is_online(self, broker_id: int, partition: PartitionRegistration) -> bool:
        broker = self._image.brokers.get(broker_id)
        return broker is not None and not broker.fenced and broker.has_online_directory(partition.directory_of(broker_id))

    def _leaders(self, broker_ids: Collection[int]) -> list[_Body]:
        return [
            {"broker_id": broker.broker_id, "host_name": address[0], "port": address[1]}
            for broker in self._image.alive_brokers()
            if broker.broker_id in broker_ids and (address := broker.listeners.get(self._listener_name)) is not None
        ]


def _deletion(index: int, leader_epoch: int) -> _Body:
    return {"partition_index": index, "leader_epoch": leader_epoch, "delete_partition": True}


def _topics(states: dict[TopicImage, list[_Body]]) -> list[_Body]:
    return [{"topic_name": topic.name, "topic_id": topic.topic_id, "partition_states": rows} for topic, rows in states.items()]


def _live_broker(broker: BrokerRegistration) -> _Body:
    endpoints = [
        {"port": port, "host": host, "listener": name, "security_protocol": broker.security_protocols.get(name, 0)}
        for name, (host, port) in broker.listeners.items()
    ]
    return {"id_": broker.broker_id, "endpoints": endpoints, "rack": broker.rack}
