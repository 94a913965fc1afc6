"""Builds a ZooKeeper-mode broker's metadata image from the controller's requests.

The requests are converted to metadata records, so the broker's components see the same deltas as in KRaft mode.

Kafka keeps its metadata cache separate from its replica state, but KafkaLab uses a single metadata image for both. A LeaderAndIsr request
lists only the partitions on this broker, so applying it immediately would expose an incomplete topic to clients and coordinators. New
partitions are therefore not added until the broker receives the UpdateMetadata request, which describes the whole topic.
"""

import uuid
from collections.abc import Callable, Collection, Iterable, Iterator
from typing import TYPE_CHECKING, Any

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import ZERO_UUID, TopicIdPartition
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.metadata.image import CONFIG_TOPIC, NO_LEADER, ConfigResource, MetadataDelta, PartitionRegistration
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_LOST,
    DIRECTORY_UNASSIGNED,
    BrokerEndpoint,
    PartitionRecord,
    RegisterBrokerRecord,
    RemoveTopicRecord,
    TopicRecord,
    UnregisterBrokerRecord,
)
from kafkalab.engine.replica.remote import UNKNOWN_BROKER_EPOCH
from kafkalab.engine.zookeeper.broker.pusher import FULL, TOPIC_DELETED

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        LeaderAndIsrRequest,
        LeaderAndIsrResponse,
        StopReplicaRequest,
        StopReplicaResponse,
        UpdateMetadataRequest,
        UpdateMetadataResponse,
    )


class MetadataReceiver:
    """Validates the controller's requests, converts them to metadata deltas, and publishes the deltas to the broker's components.

    :param broker_epoch: a function that returns this broker's epoch. A migrating broker has separate epochs in KRaft and in
        ZooKeeper, so the function takes a flag that says whether the request came from a KRaft controller.
    :param read_settings: a function that loads topic configs from ZooKeeper into the metadata image. It takes the topic names and a
        completion callback, which receives True on success.
    :param offline_replicas: a function that returns a (topic, partition) pair for each replica whose log is unusable.
    """

    def __init__(
        self,
        *,
        node_id: int,
        loader: MetadataLoader,
        broker_epoch: Callable[[bool], int],
        read_settings: Callable[[Collection[str], Callable[[bool], None]], None],
        offline_replicas: Callable[[], Collection[tuple[str, int]]],
    ) -> None:
        self._node_id = node_id
        self._loader = loader
        self._image = loader.image
        self._broker_epoch = broker_epoch
        self._read_settings = read_settings
        self._offline_replicas = offline_replicas
        self._connection_id = 0
        self._announced: dict[TopicIdPartition, LeaderAndIsrRequest.PartitionState] = {}
        """Partition states from LeaderAndIsr requests, held until the corresponding UpdateMetadata request arrives."""
        self.controller_id = -1
        self.controller_epoch = -1
        self.is_kraft_controller = False
        self.is_whole = False
        """Whether the broker has received the full cluster state since startup. No log is opened or deleted before then."""

    def _admits(self, ctx: RequestContext, request: LeaderAndIsrRequest | StopReplicaRequest | UpdateMetadataRequest) -> bool:
        """Check whether a controller request should be processed, and reject it if not.

        A request is rejected if it comes from a former controller, has the wrong broker epoch, or arrives on a connection that the
        controller has since replaced.
        """
        if request.controller_epoch < self.controller_epoch:
            ctx.respond({"error_code": Errors.STALE_CONTROLLER_EPOCH})
        elif request.broker_epoch < 0 or request.broker_epoch != self._broker_epoch(request.is_kraft_controller):
            ctx.respond({"error_code": Errors.STALE_BROKER_EPOCH})
        elif request.controller_epoch == self.controller_epoch and ctx.connection.id < self._connection_id:
            # Drop requests from a connection that the controller has since replaced. The topic and broker lists in these requests are not
            # versioned. If a topic had been deleted and recreated, a delayed request could overwrite the new topic's state with the old
            # topic's state.
            ctx.close("superseded", "the controller has opened a newer connection")
        else:
            self.controller_epoch, self._connection_id = request.controller_epoch, ctx.connection.id
            return True
        return False

    def leader_and_isr(self, ctx: RequestContext[LeaderAndIsrResponse.Body], request: LeaderAndIsrRequest) -> None:
        """Handle a LeaderAndIsr request, which tells this broker to become the leader or a follower for each partition. The response lists
        the offline replicas.
        """
        if not self._admits(ctx, request):
            return
        delta, errors = MetadataDelta(), {}
        for topic_id, state in _states(request.topic_states):
            key, topic = (topic_id, state.partition_index), self._image.topics_by_id.get(topic_id)
            if topic is None or key[1] not in topic.partitions or not (state.leader == NO_LEADER or state.leader in self._image.brokers):
                self._announced[key] = state
            else:
                errors[key] = self._put(delta, topic_id, state, state.partition_epoch, state)
        self._loader.publish(delta)
        offline = {(self._image.topic_id(name), index) for name, index in self._offline_replicas()}

        def row(key: tuple[Any, int]) -> LeaderAndIsrResponse.PartitionError.Body:
            return {"partition_index": key[1], "error_code": Errors.KAFKA_STORAGE_ERROR if key in offline else errors.get(key, Errors.NONE)}

        topics: list[LeaderAndIsrResponse.Topic.Body] = [
            {
                "topic_id": topic.topic_id,
                "partition_errors": [row((topic.topic_id, state.partition_index)) for state in topic.partition_states],
            }
            for topic in request.topic_states
        ]
        ctx.respond({"topics": topics})

    def stop_replica(self, ctx: RequestContext[StopReplicaResponse.Body], request: StopReplicaRequest) -> None:
        """Handle a StopReplica request. If the delete flag is set, remove the replica or its entire topic."""
        if not self._admits(ctx, request):
            return
        delta = MetadataDelta()
        rows: list[StopReplicaResponse.PartitionError.Body] = [
            {
                "topic_name": topic.topic_name,
                "partition_index": state.partition_index,
                "error_code": self._stop(delta, topic.topic_name, state),
            }
            for topic in request.topic_states
            for state in topic.partition_states
        ]
        self._loader.publish(delta)
        ctx.respond({"partition_errors": rows})

    def _stop(self, delta: MetadataDelta, name: str, state: StopReplicaRequest.PartitionState) -> Errors:
        topic, old = self._image.topic(name), self._image.partition(name, state.partition_index)
        if topic is None or old is None:
            return Errors.NONE
        if 0 <= state.leader_epoch < old.leader_epoch:
            return Errors.FENCED_LEADER_EPOCH
        if state.delete_partition and state.leader_epoch == TOPIC_DELETED:
            self._image.replay(RemoveTopicRecord(topic_id=topic.topic_id), delta)
        else:
            replicas = tuple(replica for replica in old.replicas if replica != self._node_id or not state.delete_partition)
            stopped = old._replace(replicas=replicas, leader=NO_LEADER, directories=old.directories[: len(replicas)])
            self._replay(delta, topic.topic_id, state.partition_index, stopped)
        return Errors.NONE

    def update_metadata(self, ctx: RequestContext[UpdateMetadataResponse.Body], request: UpdateMetadataRequest) -> None:
        """Apply the brokers, topics and partitions in an UpdateMetadata request.

        The configs of a new topic are loaded first, so that its logs are always opened with the correct configs.
        """
        if not self._admits(ctx, request):
            return
        live = [topic for topic in request.topic_states if any(state.leader != TOPIC_DELETED for state in topic.partition_states)]
        live = [topic for topic in live if topic.topic_id is not None and invalid_topic_name(topic.topic_name) is None]
        unreadable = frozenset(topic.topic_name for topic in request.topic_states if not topic.partition_states)
        # Remove old topics before loading the new configs, because removing a topic also drops all configs stored under its name.
        self._remove_topics(request, {topic.topic_id for topic in live}, unreadable)

        def apply(is_read: bool) -> None:
            if not is_read:
                ctx.respond({"error_code": Errors.BROKER_NOT_AVAILABLE})
            elif self._admits(ctx, request):
                delta = MetadataDelta(unreadable_topics=unreadable)
                self._put_brokers(delta, request)
                self._put_topics(delta, live)
                self.controller_id, self.is_kraft_controller = request.controller_id, request.is_kraft_controller
                self.is_whole |= request.type_ == FULL
                self._loader.publish(delta)
                ctx.respond({})

        if new := [topic.topic_name for topic in live if topic.topic_id not in self._image.topics_by_id]:
            self._read_settings(new, apply)
        else:
            apply(True)

    def _remove_topics(self, request: UpdateMetadataRequest, live: Collection[uuid.UUID | None], unreadable: Collection[str]) -> None:
        named = {topic.topic_name for topic in request.topic_states}
        delta = MetadataDelta()
        for name in list(self._image.topics_by_name) if request.type_ == FULL else sorted(named):
            topic = self._image.topic(name)
            if topic is not None and topic.topic_id not in live and name not in unreadable:
                self._image.replay(RemoveTopicRecord(topic_id=topic.topic_id), delta)
        if request.type_ == FULL:
            delta.missed_topics = frozenset(delta.deleted_topics)
        if delta.deleted_topics:
            self._loader.publish(delta)

    def _put_brokers(self, delta: MetadataDelta, request: UpdateMetadataRequest) -> None:
        image, live = self._image, {broker.id_: broker for broker in request.live_brokers}
        for gone in [broker for broker in image.brokers.values() if broker.broker_id not in live]:
            image.replay(UnregisterBrokerRecord(broker_id=gone.broker_id, broker_epoch=gone.broker_epoch), delta)
        for broker_id, broker in live.items():
            # The request does not include the epochs of other brokers. Leaving them unknown is safe, because the controller checks a
            # follower's broker epoch when the follower joins an ISR.
            epoch = request.broker_epoch if broker_id == self._node_id else UNKNOWN_BROKER_EPOCH
            old, listeners = (
                image.brokers.get(broker_id),
                {endpoint.listener: (endpoint.host, endpoint.port) for endpoint in broker.endpoints},
            )
            if old is None or (old.broker_epoch, old.listeners, old.rack) != (epoch, listeners, broker.rack):
                end_points = tuple(
                    BrokerEndpoint(
                        name=endpoint.listener, host=endpoint.host, port=endpoint.port, security_protocol=endpoint.security_protocol
                    )
                    for endpoint in broker.endpoints
                )
                record = RegisterBrokerRecord(
                    broker_id=broker_id, incarnation_id=ZERO_UUID, broker_epoch=epoch, end_points=end_points, rack=broker.rack, fenced=False
                )
                image.replay(record, delta)

    def _put_topics(self, delta: MetadataDelta, topics: Collection[UpdateMetadataRequest.TopicState]) -> None:
        image = self._image
        for topic in topics:
            if topic.topic_id is not None and topic.topic_id not in image.topics_by_id and topic.topic_name not in image.topics_by_name:
                image.replay(TopicRecord(name=topic.topic_name, topic_id=topic.topic_id), delta, offset=image.revision)
                if image.topic_config(topic.topic_name):
                    delta.changed_configs.add(ConfigResource(CONFIG_TOPIC, topic.topic_name))
        announced, self._announced = self._announced, {}
        for topic_id, state in _states(topics):
            if topic_id in image.topics_by_id:
                self._put(delta, topic_id, state, state.zk_version, announced.get((topic_id, state.partition_index)))

    def _put(
        self,
        delta: MetadataDelta,
        topic_id: uuid.UUID,
        state: LeaderAndIsrRequest.PartitionState | UpdateMetadataRequest.PartitionState,
        partition_epoch: int,
        details: LeaderAndIsrRequest.PartitionState | None,
    ) -> Errors:
        if min(state.partition_index, state.leader_epoch) < 0 or state.leader < NO_LEADER or not state.replicas:
            return Errors.INVALID_REQUEST
        old = self._image.topics_by_id[topic_id].partitions.get(state.partition_index)
        if old is not None and (state.leader_epoch, partition_epoch) < (old.leader_epoch, old.partition_epoch):
            return Errors.STALE_CONTROLLER_EPOCH
        # ZooKeeper does not record which log directory holds a replica. Set the directory to "unassigned" only if the replica is new. An
        # existing replica may be in a failed directory, and must not be recreated in another directory.
        is_new = details.is_new if details is not None else old is not None and old.directory_of(self._node_id) == DIRECTORY_UNASSIGNED
        directories = (DIRECTORY_UNASSIGNED if is_new else DIRECTORY_LOST,) * len(state.replicas)
        new = PartitionRegistration(state.replicas, state.isr, state.leader, state.leader_epoch, partition_epoch, directories)
        if old is None or old[:5] != new[:5]:
            self._replay(delta, topic_id, state.partition_index, new)
        return Errors.NONE

    def _replay(self, delta: MetadataDelta, topic_id: uuid.UUID, index: int, partition: PartitionRegistration) -> None:
        record = PartitionRecord(
            partition_id=index,
            topic_id=topic_id,
            replicas=partition.replicas,
            isr=partition.isr,
            leader=partition.leader,
            leader_epoch=partition.leader_epoch,
            partition_epoch=partition.partition_epoch,
            directories=partition.directories,
        )
        self._image.replay(record, delta)


def _states(topics: Iterable[LeaderAndIsrRequest.TopicState | UpdateMetadataRequest.TopicState]) -> Iterator[tuple[uuid.UUID, Any]]:
    return ((topic.topic_id, state) for topic in topics if topic.topic_id is not None for state in topic.partition_states)
