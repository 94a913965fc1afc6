"""A broker's group coordinator, which dispatches each request to the right shard.

The hash of the group id determines the group's ``__consumer_offsets`` partition. Requests fail with NOT_COORDINATOR if this broker does not
lead that partition, and with COORDINATOR_LOAD_IN_PROGRESS while the partition is loading. Clients then rediscover the coordinator or retry
later.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import Holds
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.group.caller import Caller, Respond
from kafkalab.engine.coordinator.group.classic import ClassicGroup
from kafkalab.engine.coordinator.group.consumer.assignors import configured_assignors
from kafkalab.engine.coordinator.group.consumer.describe import describe
from kafkalab.engine.coordinator.group.consumer.validation import validate_heartbeat
from kafkalab.engine.coordinator.group.epochs.topics import GroupTopics
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit
from kafkalab.engine.coordinator.group.offsets import CommitAnswer, DeleteAnswer, FetchAnswer
from kafkalab.engine.coordinator.group.shard import GroupShard
from kafkalab.engine.coordinator.group.share.groups import ShareGroups
from kafkalab.engine.coordinator.group.states import GroupState
from kafkalab.engine.coordinator.group.streams.describe import describe as describe_streams
from kafkalab.engine.coordinator.group.streams.groups import CreateTopics
from kafkalab.engine.coordinator.group.streams.requests import checked_topology, refuse_empty
from kafkalab.engine.coordinator.partitioning import partition_of
from kafkalab.engine.coordinator.runtime import CoordinatorLog, CoordinatorRuntime
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.offsets_topic import decode_record
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.identity import ClientIdentity

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.protocol.messages import (
        ConsumerGroupDescribeResponse,
        ConsumerGroupHeartbeatRequest,
        ConsumerGroupHeartbeatResponse,
        DeleteGroupsResponse,
        DescribeGroupsResponse,
        HeartbeatRequest,
        HeartbeatResponse,
        JoinGroupRequest,
        JoinGroupResponse,
        LeaveGroupResponse,
        ListGroupsResponse,
        StreamsGroupDescribeResponse,
        StreamsGroupHeartbeatRequest,
        StreamsGroupHeartbeatResponse,
        StreamsGroupTopologyDescriptionUpdateRequest,
        SyncGroupRequest,
        SyncGroupResponse,
    )

GROUP_ID_BYTES_MAX: Final = 0x7FFF
"""The maximum length of a string in a record key, in bytes."""
DESCRIBE_NOT_FOUND_FROM: Final = 6
"""The first DescribeGroups version that supports GROUP_ID_NOT_FOUND. Earlier versions report the group as Dead."""


class GroupCoordinator:
    """Handles all group requests on this broker."""

    def __init__(
        self,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
        sink: TelemetrySink,
        replica_manager: CoordinatorLog,
        holds: Holds | None = None,
        *,
        repeats_assignments: bool = False,
    ) -> None:
        self._config = config
        self._partition_count: int | None = None
        self._topics = GroupTopics()
        self._resigned: list[GroupShard] = []  # shards closed since the last metadata update

        def make_shard(context: ShardContext) -> GroupShard:
            shard = GroupShard(
                context,
                node_id=node_id,
                config=config,
                clock=clock,
                rng=rng,
                sink=sink,
                topics=self._topics,
                on_closed=self._resigned.append,
            )
            shard.consumers.repeats_assignments = repeats_assignments
            return shard

        self.runtime: Final = CoordinatorRuntime(
            OFFSETS_TOPIC,
            replica_manager,
            clock,
            node_id=node_id,
            sink=sink,
            decode=decode_record,
            make_shard=make_shard,
            write_timeout_ms=lambda: config.get_int("offsets.commit.timeout.ms"),
            holds=holds,
        )

    # --- leadership and metadata -----------------------------------------------------------------

    def shutdown(self) -> None:
        """Complete all pending requests and stop."""
        self.runtime.close()

    def on_leader(self, partition: int, leader_epoch: int) -> None:
        """Load the groups stored in a ``__consumer_offsets`` partition. Called when this broker becomes the partition's leader."""
        self.runtime.on_leader(partition, leader_epoch)

    def on_resigned(self, partition: int) -> None:
        """Called when this broker loses leadership of a partition."""
        self.runtime.on_resigned(partition)

    def on_image(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Apply a metadata change: update the ``__consumer_offsets`` partition count, and remove the committed offsets for any deleted
        topics.
        """
        changed = self._topics.update(delta, image)
        if changed:
            for shard in self.runtime.shards.values():
                for home in shard.all_groups.with_epochs:
                    home.topics_changed(changed)
        topic = image.topics_by_name.get(OFFSETS_TOPIC)
        self._partition_count = None if topic is None else len(topic.partitions)
        deleted = {topic.name: topic.topic_id for topic in delta.deleted_topics.values()}
        if OFFSETS_TOPIC in deleted:
            # The offsets topic was deleted, so no other coordinator will take over these groups. Remove their telemetry.
            for shard in self._resigned:
                shard.telemetry.forget()
        self._resigned.clear()
        if deleted:
            for partition, shard in list(self.runtime.shards.items()):
                if shard.context.is_active:
                    self.runtime.run(partition, lambda shard: shard.topics_deleted(deleted))

    def partition_for(self, group_id: str) -> int:
        """Return the ``__consumer_offsets`` partition that stores a group."""
        return partition_of(group_id, self._partition_count or self._config.get_int("offsets.topic.num.partitions"))

    def _partition_or_raise(self, group_id: str) -> int:
        if len(group_id) > GROUP_ID_BYTES_MAX or len(group_id.encode(errors="surrogatepass")) > GROUP_ID_BYTES_MAX:
            raise ApiError(Errors.INVALID_GROUP_ID)
        return self.partition_for(group_id)

    def _partition_for_non_empty_id(self, group_id: str) -> int:
        """Like ``_partition_or_raise``, for requests that need a non-empty group id."""
        if not group_id.strip():
            raise ApiError(Errors.INVALID_GROUP_ID)
        return self._partition_or_raise(group_id)

    # --- members -------------------------------------------------------------------------------

    def identify_member(self, group_id: str, member_id: str, identity: ClientIdentity) -> None:
        """Record which client application a member belongs to. Do nothing if this broker is not the group's coordinator."""
        if member_id and len(group_id) <= GROUP_ID_BYTES_MAX and (shard := self.runtime.shards.get(self.partition_for(group_id))):
            shard.telemetry.identify(group_id, member_id, identity)

    def remove_exited_member(self, group_id: str, member_id: str, instance: str) -> int | None:
        """Remove a member, unless it was last seen in a process other than ``instance``. Return its session timeout if it was removed.

        :raises ApiError: if this broker is not the group's coordinator.
        """
        shard = self.runtime.active_shard(self._partition_or_raise(group_id))
        if shard.telemetry.identities.of(group_id, member_id).instance != instance:
            return None
        return shard.all_groups.remove_exited_member(group_id, member_id)

    def join_group(self, caller: Caller, request: JoinGroupRequest, respond: Respond[JoinGroupResponse.Body]) -> None:
        """Handle a JoinGroup request.

        :raises ApiError: when this broker cannot accept the member.
        """
        low, high = self._config.get_int("group.min.session.timeout.ms"), self._config.get_int("group.max.session.timeout.ms")
        # Validate the session timeout first, so that an invalid value is rejected even if this broker is not the coordinator.
        if request.group_id.strip() and not low <= request.session_timeout <= high:
            raise ApiError(Errors.INVALID_SESSION_TIMEOUT)
        self.runtime.run(self._partition_for_non_empty_id(request.group_id), lambda shard: shard.join(caller, request, respond))

    def sync_group(self, request: SyncGroupRequest, respond: Respond[SyncGroupResponse.Body]) -> None:
        """Handle a SyncGroup request.

        :raises ApiError: when the member does not belong to this generation.
        """
        self.runtime.run(self._partition_for_non_empty_id(request.group_id), lambda shard: shard.sync(request, respond))

    def heartbeat(self, request: HeartbeatRequest, respond: Respond[HeartbeatResponse.Body]) -> None:
        """Handle a Heartbeat request.

        :raises ApiError: when the member does not belong to this generation.
        """
        partition = self._partition_for_non_empty_id(request.group_id)
        shard = self.runtime.shards.get(partition)
        if shard is not None and not shard.context.is_active:
            # The group's members have not been loaded yet, so accept the heartbeat without validating it.
            respond({"error_code": Errors.NONE})
        else:
            respond({"error_code": self.runtime.active_shard(partition).heartbeat(request)})

    def leave_group(
        self, group_id: str, members: Sequence[tuple[str, str | None, str | None]], respond: Respond[LeaveGroupResponse.Body]
    ) -> None:
        """Handle a LeaveGroup request. ``members`` contains (member id, instance id, reason) tuples.

        :raises ApiError: if this broker is not the group's coordinator.
        """
        self.runtime.run(self._partition_for_non_empty_id(group_id), lambda shard: shard.leave(group_id, members, respond))

    def consumer_group_heartbeat(
        self, caller: Caller, request: ConsumerGroupHeartbeatRequest, respond: Respond[ConsumerGroupHeartbeatResponse.Body]
    ) -> None:
        """Handle a ConsumerGroupHeartbeat request.

        :raises ApiError: when the request is invalid, or the member has to join again.
        """
        validate_heartbeat(request, caller.version, configured_assignors(self._config))
        shard = self.runtime.active_shard(self._partition_or_raise(request.group_id))
        shard.consumers.heartbeat(caller, request, respond)

    def streams_group_heartbeat(
        self,
        caller: Caller,
        request: StreamsGroupHeartbeatRequest,
        create_topics: CreateTopics,
        respond: Respond[StreamsGroupHeartbeatResponse.Body],
    ) -> None:
        """Handle a StreamsGroupHeartbeat request.

        :raises ApiError: when the request is invalid, or the member has to join again.
        """
        topology = checked_topology(request)
        shard = self.runtime.active_shard(self._partition_or_raise(request.group_id))
        shard.streams.heartbeat(caller, request, topology, create_topics, respond)

    def expire_streams_member(self, group_id: str, member_id: str, answer: Callable[[Errors], None]) -> None:
        """Force a streams group member's session to expire. Used for fault injection.

        :raises ApiError: if the member is unknown to this broker.
        """
        self.runtime.active_shard(self._partition_or_raise(group_id)).streams.expire(group_id, member_id, answer)

    def store_topology_description(self, request: StreamsGroupTopologyDescriptionUpdateRequest) -> None:
        """Handle a StreamsGroupTopologyDescriptionUpdate request.

        :raises ApiError: if the update is rejected.
        """
        refuse_empty(MemberId=request.member_id, GroupId=request.group_id)
        self.runtime.active_shard(self._partition_or_raise(request.group_id)).streams.store_description(request)

    def share_groups(self, group_id: str, *, only_reads: bool = False) -> ShareGroups:
        """Return the share group manager that is responsible for a group id.

        :raises ApiError: if the group id is invalid, or this broker is not the group's coordinator.
        """
        shard_of = self.runtime.readable_shard if only_reads else self.runtime.active_shard
        return shard_of(self._partition_for_non_empty_id(group_id)).shares

    # --- offsets -------------------------------------------------------------------------------

    def commit_offsets(self, commit: OffsetCommit, answer: CommitAnswer) -> None:
        """Handle an OffsetCommit request. An empty group id is allowed for compatibility with legacy clients that use the simple consumer
        API.

        :raises ApiError: if the member is not allowed to commit.
        """
        self.runtime.run(self._partition_or_raise(commit.group_id), lambda shard: shard.offsets.commit(commit, answer))

    def complete_transaction(
        self,
        partition: int,
        producer_id: int,
        producer_epoch: int,
        coordinator_epoch: int,
        *,
        is_commit: bool,
        version: int,
        answer: Callable[[Errors], None],
    ) -> None:
        """Commit or abort a transaction that wrote offsets to a ``__consumer_offsets`` partition.

        :raises ApiError: if this broker does not lead the partition or is still loading it.
        """
        self.runtime.end_transaction(
            partition,
            producer_id,
            producer_epoch,
            is_commit=is_commit,
            coordinator_epoch=coordinator_epoch,
            version=version,
            answer=answer,
        )

    def fetch_offsets(
        self,
        group_id: str,
        partitions: Sequence[TopicPartition] | None,
        *,
        member_id: str | None = None,
        member_epoch: int = -1,
        require_stable: bool,
        answer: FetchAnswer,
    ) -> None:
        """Fetch the offsets for one group in an OffsetFetch request. Members that use the consumer protocol also send their id and epoch.

        :raises ApiError: if this broker is not the group's coordinator, or the member's epoch is not current.
        """
        partition = self._partition_or_raise(group_id)
        # An offset fetch needs a fully loaded shard if it requires stable offsets or includes a member epoch. A partly loaded shard could
        # return an outdated offset or fence a valid member.
        needs_all = require_stable or member_epoch >= 0
        shard = self.runtime.active_shard(partition) if needs_all else self.runtime.readable_shard(partition)
        shard.all_groups.validate_fetch(group_id, member_id, member_epoch)
        shard.offsets.fetch(group_id, partitions, require_stable=require_stable, answer=answer)

    def delete_offsets(self, group_id: str, partitions: Sequence[TopicPartition], answer: DeleteAnswer, client_id: str = "") -> None:
        """Handle an OffsetDelete request. The response is sent once the deletion is committed.

        :raises ApiError: when this broker is not the group's coordinator, or the offsets cannot be deleted now.
        """
        self.runtime.run(
            self._partition_for_non_empty_id(group_id), lambda shard: shard.offsets.delete(group_id, partitions, answer, client_id)
        )

    # --- administration --------------------------------------------------------------------------

    def list_groups(self, states: Sequence[str], types: Sequence[str], respond: Respond[ListGroupsResponse.Body]) -> None:
        """Handle a ListGroups request: return this broker's groups that match the filters.

        :raises ApiError: while a partition is being loaded.
        """
        shards = self.runtime.readable_shards()
        wanted_states = {state.strip().lower() for state in states}
        wanted_types = {kind.strip().lower() for kind in types}
        groups: list[ListGroupsResponse.Group.Body] = [
            {
                "group_id": group.group_id,
                "protocol_type": group.protocol_type or "",
                "group_state": str(group.state),
                "group_type": group.group_type,
            }
            for shard in shards
            for group in shard.all_groups
            if (not wanted_states or group.state.lower() in wanted_states) and (not wanted_types or group.group_type in wanted_types)
        ]
        respond({"error_code": Errors.NONE, "groups": groups})

    def describe_groups(self, group_ids: Sequence[str], version: int, respond: Respond[DescribeGroupsResponse.Body]) -> None:
        """Handle a DescribeGroups request, returning a separate result for each group."""
        respond({"groups": [self._describe(group_id, version) for group_id in group_ids]})

    def _describe(self, group_id: str, version: int) -> DescribeGroupsResponse.Group.Body:
        try:
            shard = self.runtime.readable_shard(self._partition_or_raise(group_id))
        except ApiError as error:
            return {"group_id": group_id, "error_code": error.error}
        group = shard.groups.by_id.get(group_id)
        if group is not None:
            return _describe_group(group)
        found = "is not a classic group" if shard.all_groups.get(group_id) else "not found"
        dead: DescribeGroupsResponse.Group.Body = {"group_id": group_id, "group_state": str(GroupState.DEAD), "error_code": Errors.NONE}
        if version >= DESCRIBE_NOT_FOUND_FROM:
            dead |= {"error_code": Errors.GROUP_ID_NOT_FOUND, "error_message": f"Group {group_id} {found}."}
        return dead

    def describe_consumer_groups(self, group_ids: Sequence[str], respond: Respond[ConsumerGroupDescribeResponse.Body]) -> None:
        """Handle a ConsumerGroupDescribe request, returning a separate result for each group."""
        respond({"groups": [self._describe_consumer_group(group_id) for group_id in group_ids]})

    def _describe_consumer_group(self, group_id: str) -> ConsumerGroupDescribeResponse.Group.Body:
        try:
            group = self.runtime.readable_shard(self._partition_for_non_empty_id(group_id)).consumers.existing(group_id)
        except ApiError as error:
            return {"group_id": group_id, "error_code": error.error, "error_message": error.message}
        return describe(group, self._topics.image, default_assignor=configured_assignors(self._config)[0])

    def describe_streams_group(self, group_id: str, *, with_description: bool) -> StreamsGroupDescribeResponse.Group.Body:
        """Describe one group for a StreamsGroupDescribe response."""
        try:
            group = self.runtime.readable_shard(self._partition_for_non_empty_id(group_id)).streams.existing(group_id)
        except ApiError as error:
            return {"group_id": group_id, "error_code": error.error, "error_message": error.message}
        return describe_streams(group, with_description=with_description)

    def delete_groups(self, group_ids: Sequence[str], respond: Respond[DeleteGroupsResponse.Body]) -> None:
        """Handle a DeleteGroups request. The response is sent once all deletions are committed."""
        errors: dict[str, Errors] = dict.fromkeys(group_ids, Errors.NONE)
        by_partition: dict[int, list[str]] = {}
        for group_id in errors:
            try:
                partition = self._partition_or_raise(group_id)
                self.runtime.active_shard(partition)
            except ApiError as error:
                errors[group_id] = error.error
            else:
                by_partition.setdefault(partition, []).append(group_id)
        due = len(by_partition)

        def finish() -> None:
            respond({"results": [{"group_id": group_id, "error_code": error} for group_id, error in errors.items()]})

        def answered(part: Mapping[str, Errors]) -> None:
            nonlocal due
            errors.update(part)
            due -= 1
            if not due:
                finish()

        if not by_partition:
            finish()
        for partition, ids in by_partition.items():
            self.runtime.run(partition, partial(GroupShard.delete_groups, group_ids=ids, answer=answered))


def _describe_group(group: ClassicGroup) -> DescribeGroupsResponse.Group.Body:
    """Build a group's entry in a DescribeGroups response. Member metadata is included only while the group is stable."""
    is_stable = group.state is GroupState.STABLE
    return {
        "error_code": Errors.NONE,
        "group_id": group.group_id,
        "group_state": str(group.state),
        "protocol_type": group.protocol_type or "",
        "protocol_data": (group.protocol or "") if is_stable else "",
        "members": [
            {
                "member_id": member.member_id,
                "group_instance_id": member.instance_id,
                "client_id": member.client_id,
                "client_host": member.client_host,
                "member_metadata": member.metadata(group.protocol) if is_stable else b"",
                "member_assignment": member.assignment,
            }
            for member in group.members.values()
        ],
    }
