"""A simulated consumer that uses the classic group protocol. It joins the group, reads its assigned partitions starting at the committed
offsets, and commits its progress.

The group leader assigns partitions round-robin. A member rejoins after any error that it does not otherwise handle.
"""

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Final

from kio.schema.consumer_protocol_assignment.v0.data import ConsumerProtocolAssignment
from kio.schema.consumer_protocol_subscription.v0.data import ConsumerProtocolSubscription

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.group.embedded import assigned_partitions
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.compiler import compile_writer, write_with
from kafkalab.engine.protocol.layout import layout_of_schema
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.simulator.checks.history import Commit, CommitRead, History
from kafkalab.simulator.clients.consumer import SimConsumer
from kafkalab.simulator.world.client import BACKOFF_MS, REQUEST_TIMEOUT_MS
from kafkalab.simulator.world.environment import SimEnvironment
from kafkalab.simulator.world.scheduler import Handle

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        Api,
        BodyFor,
        FindCoordinatorRequest,
        FindCoordinatorResponse,
        HeartbeatRequest,
        HeartbeatResponse,
        JoinGroupRequest,
        JoinGroupResponse,
        OffsetCommitRequest,
        OffsetCommitResponse,
        OffsetFetchRequest,
        OffsetFetchResponse,
        SyncGroupRequest,
        SyncGroupResponse,
    )

SESSION_TIMEOUT_MS: Final = 10_000
REBALANCE_TIMEOUT_MS: Final = 20_000
HEARTBEAT_MS: Final = 1_000.0
COMMIT_MS: Final = 700.0
_GROUP_KEY_TYPE: Final = 0
_VERSION_0: Final = bytes(2)
"""The int16 version prefix of serialized subscriptions and assignments."""
_write_subscription: Final = compile_writer(layout_of_schema(ConsumerProtocolSubscription))
_write_assignment: Final = compile_writer(layout_of_schema(ConsumerProtocolAssignment))

_VERSIONS: Final[Mapping[ApiKey, int]] = {
    ApiKey.FIND_COORDINATOR: 5,
    ApiKey.JOIN_GROUP: 9,
    ApiKey.SYNC_GROUP: 5,
    ApiKey.HEARTBEAT: 4,
    ApiKey.OFFSET_COMMIT: 9,
    ApiKey.OFFSET_FETCH: 9,
    ApiKey.LEAVE_GROUP: 5,
    ApiKey.CONSUMER_GROUP_HEARTBEAT: 1,
    ApiKey.STREAMS_GROUP_HEARTBEAT: 1,
    ApiKey.SHARE_GROUP_HEARTBEAT: 1,
    ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS: 1,
}
_ELSEWHERE: Final = frozenset({Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE})
_LATER: Final = frozenset({Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.REQUEST_TIMED_OUT, Errors.UNSTABLE_OFFSET_COMMIT})
_FORGOTTEN: Final = frozenset({Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_INSTANCE_ID})
_REJOIN: Final = frozenset({Errors.REBALANCE_IN_PROGRESS, Errors.ILLEGAL_GENERATION})


class SimMember(SimConsumer):
    """A member of a classic group.

    :param partitions: all partitions of the group's topics.
    :param commits_late: whether the member may send a commit for the previous generation after a rebalance. This simulates an
        application that commits from a separate thread.
    """

    def __init__(
        self,
        world: SimEnvironment,
        name: str,
        group: str,
        history: History,
        partitions: list[TopicPartition],
        *,
        commits_late: bool = False,
    ) -> None:
        super().__init__(world, name, history, [])
        self.group = group
        self.topics = tuple(sorted({topic for topic, _ in partitions}))
        self.is_assigned = False
        self.generation = -1
        self.unexpected: list[str] = []
        self.commits_late = commits_late
        self._previous_generation: tuple[int, dict[TopicPartition, int]] = (-1, {})
        """The previous group generation, and the offsets that this member had reached in that generation."""
        self._all_partitions = sorted(partitions)
        self._member_id = ""
        self._coordinator: int | None = None
        self._heartbeat: Handle | None = None
        self._commit: Handle | None = None
        self._attempt = 0
        """The number of the current join attempt. It is used to ignore responses to earlier attempts."""
        self._committed: dict[TopicPartition, int] = {}

    def start(self) -> None:
        self.loop.run(lambda: self.refresh(self._join_anew))

    # --- joining ---------------------------------------------------------------------------------------

    def _stop_consuming(self) -> None:
        for timer in (self._heartbeat, self._commit):
            if timer is not None:
                timer.cancel()
        self._heartbeat = self._commit = None
        if self.positions:
            self._previous_generation = self.generation, self.positions
        self.positions = {}
        self.run_number += 1
        self._attempt += 1

    def _join_anew(self, delay_ms: float = 0.0) -> None:
        self._stop_consuming()
        attempt = self._attempt

        def go() -> None:
            if attempt == self._attempt:
                if self._coordinator is None:
                    self._find_coordinator()
                else:
                    self._join()

        self.later(delay_ms, go)

    def _elsewhere(self) -> None:
        """Handle a coordinator that is unresponsive or has moved."""
        self._coordinator = None
        self._join_anew(BACKOFF_MS * (0.5 + self.rng.random()))

    def _ask(
        self,
        api_key: Api[BodyT, DecodedT],
        body: BodyFor[BodyT],
        on_response: Callable[[DecodedT | None], None],
        timeout_ms: float = REQUEST_TIMEOUT_MS,
    ) -> None:
        attempt = self._attempt
        assert self._coordinator is not None, "the coordinator is known"

        def answered(response: DecodedT | None) -> None:
            if attempt == self._attempt:
                on_response(response)

        self.network.send(self._coordinator, api_key, body, answered, timeout_ms=timeout_ms, version=_VERSIONS[api_key])

    def _find_coordinator(self) -> None:
        attempt = self._attempt

        def answered(response: FindCoordinatorResponse | None) -> None:
            if attempt != self._attempt:
                return
            found = None if response is None else response.coordinators[0]
            if found is None or found.error_code or found.node_id < 0:
                self.refresh()
                self._join_anew(BACKOFF_MS * (0.5 + self.rng.random()))
                return
            self._coordinator = found.node_id
            if self._address_of(found.node_id) is None:
                self.refresh(self._join)
            else:
                self._join()

        body: FindCoordinatorRequest.Body = {"key_type": _GROUP_KEY_TYPE, "coordinator_keys": [self.group]}
        version = _VERSIONS[ApiKey.FIND_COORDINATOR]
        self.network.send(self.some_broker(), ApiKey.FIND_COORDINATOR, body, answered, timeout_ms=REQUEST_TIMEOUT_MS, version=version)

    def _join(self) -> None:
        if self._coordinator is None:
            return
        body: JoinGroupRequest.Body = {
            "group_id": self.group,
            "session_timeout": SESSION_TIMEOUT_MS,
            "rebalance_timeout": REBALANCE_TIMEOUT_MS,
            "member_id": self._member_id,
            "group_instance_id": None,
            "protocol_type": "consumer",
            "protocols": [{"name": "turns", "metadata": _subscription(self.topics)}],
            "reason": None,
        }
        self._ask(ApiKey.JOIN_GROUP, body, self._on_join_response, REBALANCE_TIMEOUT_MS + 5_000.0)

    def _on_join_response(self, response: JoinGroupResponse | None) -> None:
        if response is None:
            self._elsewhere()
            return
        error = Errors(response.error_code)
        if error is Errors.MEMBER_ID_REQUIRED:
            self._member_id = response.member_id
            self._join()
        elif error:
            self._refused(error, "joining")
        else:
            self._member_id = response.member_id
            self.generation = response.generation_id
            self._sync(response)

    def _sync(self, joined: JoinGroupResponse) -> None:
        assignments: list[SyncGroupRequest.Assignment.Body] = []
        if joined.leader == self._member_id:
            members = sorted(member.member_id for member in joined.members)
            dealt = {member: self._all_partitions[turn :: len(members)] for turn, member in enumerate(members)}
            assignments = [{"member_id": member, "assignment": _assignment(partitions)} for member, partitions in dealt.items()]
        body: SyncGroupRequest.Body = {
            "group_id": self.group,
            "generation_id": self.generation,
            "member_id": self._member_id,
            "group_instance_id": None,
            "protocol_type": "consumer",
            "protocol_name": "turns",
            "assignments": assignments,
        }
        self._ask(ApiKey.SYNC_GROUP, body, self._synced, REBALANCE_TIMEOUT_MS + 5_000.0)

    def _synced(self, response: SyncGroupResponse | None) -> None:
        if response is None:
            self._elsewhere()
            return
        error = Errors(response.error_code)
        if error:
            self._refused(error, "syncing")
            return
        self._fetch_offsets([TopicPartition(*pair) for pair in assigned_partitions(response.assignment) if pair[0] in self.topics])
        if self.commits_late and self._previous_generation[0] not in (-1, self.generation):
            self.later(COMMIT_MS, self._commit_previous_generation)
        self._heartbeat = self.later(HEARTBEAT_MS, self._beat)

    def _refused(self, error: Errors, what: str) -> None:
        if error in _ELSEWHERE:
            self._elsewhere()
        elif error in _FORGOTTEN:
            self._member_id = ""
            self._join_anew()
        elif error in _LATER:
            self._join_anew(BACKOFF_MS)
        elif error in _REJOIN:
            self._join_anew()
        else:
            self.unexpected.append(f"{error.name} when {what} {self.group}")
            self._elsewhere()

    # --- working ---------------------------------------------------------------------------------------

    def _fetch_offsets(self, partitions: list[TopicPartition]) -> None:
        if not partitions:
            return
        topics: dict[str, list[int]] = {}
        for topic, partition in partitions:
            topics.setdefault(topic, []).append(partition)
        group: OffsetFetchRequest.Group.Body = {
            "group_id": self.group,
            "member_id": None,
            "member_epoch": -1,
            "topics": [{"name": topic, "partition_indexes": partitions} for topic, partitions in topics.items()],
        }
        asked_ms = self.clock.now_ms()

        def answered(response: OffsetFetchResponse | None) -> None:
            if response is None:
                self._elsewhere()
                return
            found = response.groups[0]
            error = Errors(found.error_code)
            if error in _LATER:
                self.later(BACKOFF_MS, again)
            elif error:
                self._refused(error, "asking for the offsets of")
            else:
                self._got_offsets(found, asked_ms)

        attempt = self._attempt

        def again() -> None:
            if attempt == self._attempt:
                self._fetch_offsets(partitions)

        self._ask(ApiKey.OFFSET_FETCH, {"groups": [group], "require_stable": True}, answered)

    def _got_offsets(self, found: OffsetFetchResponse.Group, asked_ms: float) -> None:
        now_ms = self.clock.now_ms()
        positions: dict[TopicPartition, int] = {}
        for topic in found.topics:
            for partition in topic.partitions:
                if partition.error_code:
                    self._refused(Errors(partition.error_code), "asking for an offset of")
                    return
                tp = TopicPartition(topic.name, partition.partition_index)
                positions[tp] = max(0, partition.committed_offset)
                read = CommitRead(self.group, tp, partition.committed_offset, asked_ms, now_ms, self.generation)
                self.history.commit_reads.append(read)
        self.positions = positions
        self._committed = dict(positions)
        self._fetch_all()
        self._commit = self.later(COMMIT_MS * (0.5 + self.rng.random()), self._commit_now)

    def _beat(self) -> None:
        body: HeartbeatRequest.Body = {
            "group_id": self.group,
            "generation_id": self.generation,
            "member_id": self._member_id,
            "group_instance_id": None,
        }

        def answered(response: HeartbeatResponse | None) -> None:
            if response is None:
                self._elsewhere()
                return
            error = Errors(response.error_code)
            if error in _LATER or not error:
                self._heartbeat = self.later(HEARTBEAT_MS, self._beat)
            else:
                self._refused(error, "sending a heartbeat to")

        self._ask(ApiKey.HEARTBEAT, body, answered)

    def _commit_now(self) -> None:
        moved = {tp: position for tp, position in self.positions.items() if position != self._committed.get(tp)}
        if not moved:
            self._commit = self.later(COMMIT_MS, self._commit_now)
            return

        def answered(done: list[TopicPartition], refused: Errors) -> None:
            self._committed.update({tp: moved[tp] for tp in done})
            if refused is Errors.NETWORK_EXCEPTION:
                self._elsewhere()
            elif refused and refused not in _LATER:
                self._refused(refused, "committing to")
            else:
                self._commit = self.later(COMMIT_MS * (0.5 + self.rng.random()), self._commit_now)

        self._ask_commit(self.generation, moved, answered)

    def _commit_previous_generation(self) -> None:
        """Commit the offsets that this member reached in the previous group generation."""
        generation, positions = self._previous_generation
        self._previous_generation = -1, {}
        if positions and self._coordinator is not None:
            self._ask_commit(generation, positions, lambda done, refused: None)

    def _ask_commit(
        self, generation: int, positions: Mapping[TopicPartition, int], then: Callable[[list[TopicPartition], Errors], None]
    ) -> None:
        """Commit offsets. Accepted commits are recorded in the client history, even if the member has since started to rejoin the group.

        :param then: a callback with two arguments: the partitions whose offsets were committed, and the error code for any rejected
            partitions. It is not called if the member is rejoining.
        """
        assert self._coordinator is not None, "the coordinator is known"
        attempt, asked_ms = self._attempt, self.clock.now_ms()

        def answered(response: OffsetCommitResponse | None) -> None:
            result: tuple[list[TopicPartition], Errors] = [], Errors.NETWORK_EXCEPTION
            if response is not None:
                result = self._record_commits(response, positions, generation, asked_ms)
            if attempt == self._attempt:
                then(*result)

        body, version = self._commit_body(generation, positions), _VERSIONS[ApiKey.OFFSET_COMMIT]
        self.network.send(self._coordinator, ApiKey.OFFSET_COMMIT, body, answered, timeout_ms=REQUEST_TIMEOUT_MS, version=version)

    def _commit_body(self, generation: int, positions: Mapping[TopicPartition, int]) -> OffsetCommitRequest.Body:
        topics: dict[str, list[OffsetCommitRequest.Partition.Body]] = {}
        for (topic, partition), position in positions.items():
            topics.setdefault(topic, []).append(
                {"partition_index": partition, "committed_offset": position, "committed_leader_epoch": -1, "committed_metadata": ""}
            )
        return {
            "group_id": self.group,
            "generation_id_or_member_epoch": generation,
            "member_id": self._member_id,
            "group_instance_id": None,
            "topics": [{"name": topic, "partitions": partitions} for topic, partitions in topics.items()],
        }

    def _record_commits(
        self, response: OffsetCommitResponse, positions: Mapping[TopicPartition, int], generation: int, asked_ms: float
    ) -> tuple[list[TopicPartition], Errors]:
        """Record the successful commits. Returns the committed partitions, and the error for any rejected partitions."""
        now_ms = self.clock.now_ms()
        done: list[TopicPartition] = []
        refused = Errors.NONE
        for topic in response.topics:
            for partition in topic.partitions:
                tp = TopicPartition(topic.name, partition.partition_index)
                error = Errors(partition.error_code)
                if error:
                    refused = error
                else:
                    done.append(tp)
                    self.history.commits.append(Commit(self.group, tp, positions[tp], now_ms, generation, asked_ms, self.name))
        return done, refused


def _subscription(topics: tuple[str, ...]) -> bytes:
    return _VERSION_0 + write_with(_write_subscription, {"topics": topics})


def _assignment(partitions: list[TopicPartition]) -> bytes:
    by_topic: dict[str, list[int]] = {}
    for topic, partition in partitions:
        by_topic.setdefault(topic, []).append(partition)
    assigned = [{"topic": topic, "partitions": partitions} for topic, partitions in by_topic.items()]
    return _VERSION_0 + write_with(_write_assignment, {"assigned_partitions": assigned})
