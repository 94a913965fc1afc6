"""Scenario R20: group members that stop sending heartbeats, share an instance id, or use different group protocols."""

import struct
from typing import TYPE_CHECKING, Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.embedded import CONSUMER_PROTOCOL_TYPE, assigned_partitions, encode_assignment
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.messages import BodyT
from kafkalab.simulator.scenarios.coordination import GROUP, coordinator
from kafkalab.simulator.scenarios.replication import TOPIC
from kafkalab.simulator.scenarios.scenario import Scenario
from kafkalab.simulator.scenarios.stage import ScenarioStage, Setup

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        Api,
        BodyFor,
        ConsumerGroupHeartbeatRequest,
        HeartbeatRequest,
        JoinGroupRequest,
        OffsetCommitRequest,
        SyncGroupRequest,
    )

SESSION_MS: Final = 3_000
HEARTBEAT_S: Final = 0.5
LEAVING_EPOCH: Final = -1
_SUBSCRIPTION: Final = struct.pack(f">hih{len(TOPIC)}si", 0, 1, len(TOPIC), TOPIC.encode(), -1)
"""A serialized consumer subscription (version 0) with one topic and no user data."""


def _ask(stage: ScenarioStage, api_key: Api[BodyT], version: int, body: BodyFor[BodyT]) -> Any:
    """Send a request to the coordinator and return the response, retrying until the coordinator is ready."""

    def attempt() -> Any | None:
        response = stage.ask(coordinator(stage), api_key, version, body)
        error = None if response is None else Errors(response.error_code)
        return None if error in (None, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NOT_COORDINATOR) else response

    return stage.ask_until(attempt, f"the coordinator responds to {api_key.name}")


class _Member:
    """A group member that uses the consumer protocol (KIP-848). It does not send heartbeats automatically; the scenario triggers each
    one.
    """

    def __init__(self, stage: ScenarioStage, name: str, instance_id: str | None = None) -> None:
        self._stage = stage
        self._instance_id = instance_id
        self.name = name
        self.epoch = 0
        self.assigned: set[int] = set()
        """The partitions that the coordinator has assigned to this member."""
        self.owned: set[int] = set()

    def beat(self, epoch: int | None = None) -> Errors:
        """Send a heartbeat and return its error code, retrying until the coordinator is ready.

        :param epoch: the member epoch to send. Defaults to the current epoch.
        """
        topic_id = self._stage.topic_id(TOPIC)
        is_joining = not self.epoch
        body: ConsumerGroupHeartbeatRequest.Body = {
            "group_id": GROUP,
            "member_id": self.name,
            "instance_id": self._instance_id,
            "member_epoch": self.epoch if epoch is None else epoch,
            "rebalance_timeout": 30_000 if is_joining else -1,
            "subscribed_topic_names": [TOPIC] if is_joining else None,
            "topic_partitions": [{"topic_id": topic_id, "partitions": sorted(self.owned)}] if self.owned else [],
        }
        response = _ask(self._stage, ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, body)
        if not response.error_code:
            self.epoch = response.member_epoch
            if response.assignment is not None:
                self.assigned = {partition for topic in response.assignment.topic_partitions for partition in topic.partitions}
        return Errors(response.error_code)

    def commit(self, partition: int) -> Errors:
        """Commit an offset for a partition and return the error code."""
        row: OffsetCommitRequest.Partition.Body = {
            "partition_index": partition,
            "committed_offset": 1,
            "committed_leader_epoch": -1,
            "committed_metadata": "",
        }
        body: OffsetCommitRequest.Body = {
            "group_id": GROUP,
            "generation_id_or_member_epoch": self.epoch,
            "member_id": self.name,
            "group_instance_id": self._instance_id,
            "topics": [{"name": TOPIC, "partitions": [row]}],
        }
        response = self._stage.ask_until(
            lambda: self._stage.ask(coordinator(self._stage), ApiKey.OFFSET_COMMIT, 9, body),
            f"member {self.name} gets a response to its commit",
        )
        return Errors(response.topics[0].partitions[0].error_code)


class _ClassicMember:
    """A static group member that uses the classic protocol. It gives up all its partitions before rejoining."""

    def __init__(self, stage: ScenarioStage, instance_id: str) -> None:
        self._stage = stage
        self._instance_id, self._member_id, self._generation_id = instance_id, "", 0
        self.owned: set[int] = set()

    def join(self) -> None:
        """Join the group and receive an assignment. If this member is the leader of a classic group, it assigns both partitions to
        itself.
        """
        join: JoinGroupRequest.Body = {
            "group_id": GROUP,
            "member_id": self._member_id,
            "group_instance_id": self._instance_id,
            "session_timeout": 30_000,
            "rebalance_timeout": 30_000,
            "protocol_type": CONSUMER_PROTOCOL_TYPE,
            "protocols": [{"name": "range", "metadata": _SUBSCRIPTION}],
        }
        joined = _ask(self._stage, ApiKey.JOIN_GROUP, 5, join)
        _expect(self._stage, Errors(joined.error_code), Errors.NONE, "the classic member's JoinGroup")
        self._member_id, self._generation_id = joined.member_id, joined.generation_id
        everything: SyncGroupRequest.Assignment.Body = {"member_id": joined.member_id, "assignment": encode_assignment(0, {TOPIC: (0, 1)})}
        assignments = [everything] if joined.leader == joined.member_id else []
        synced = _ask(
            self._stage,
            ApiKey.SYNC_GROUP,
            3,
            {**self._identity(), "protocol_type": None, "protocol_name": None, "assignments": assignments},
        )
        self.owned = {partition for _, partition in assigned_partitions(synced.assignment)}

    def beat(self) -> Errors:
        """Send a heartbeat and return its error code. Rejoins the group if the coordinator requests it."""
        error = Errors(_ask(self._stage, ApiKey.HEARTBEAT, 3, self._identity()).error_code)
        if error is Errors.REBALANCE_IN_PROGRESS:
            self.join()
        return error

    def _identity(self) -> HeartbeatRequest.Body:
        return {
            "group_id": GROUP,
            "member_id": self._member_id,
            "group_instance_id": self._instance_id,
            "generation_id": self._generation_id,
        }


def changing_members(stage: ScenarioStage) -> None:
    """Scenario R20: unresponsive members, duplicate instance ids and mixed group protocols."""
    stage.create_assigned_topic(TOPIC, ((1, 2, 3), (2, 3, 1)))
    stage.look_at(group=GROUP)
    _migrate(stage, _expire_silent_member(stage))


def _expire_silent_member(stage: ScenarioStage) -> _Member:
    """Run a two-member group in which one member stops sending heartbeats. Returns the remaining member."""
    first, second = _Member(stage, "first", "reader-1"), _Member(stage, "second")
    _expect(stage, first.beat(), Errors.NONE, "the first member's heartbeat")
    stage.check(first.assigned == {0, 1}, f"the only member gets both partitions, not {first.assigned}")
    first.owned = {0, 1}
    stage.tell(translatable("both partitions are assigned to a static member with the instance ID reader-1"))

    _expect(stage, second.beat(), Errors.NONE, "the second member's heartbeat")
    stage.check(not second.assigned, "the second member gets no partition that the first one owns")
    _heartbeat_until_assigned(stage, first, 1, "the first member has to give up one partition")
    _expect(stage, second.beat(), Errors.NONE, "the second member's heartbeat")
    stage.check(not second.assigned, "the second member waits until the first one has given up the partition")
    first.owned = set(first.assigned)
    _expect(stage, first.beat(), Errors.NONE, "the first member's heartbeat")
    _expect(stage, second.beat(), Errors.NONE, "the second member's heartbeat")
    stage.check(second.assigned == {0, 1} - first.owned, "then it gets the partition")
    second.owned = set(second.assigned)
    stage.tell(translatable("a second member joins and is assigned a partition only after the first member has revoked it"))

    _expect(stage, _Member(stage, "other", "reader-1").beat(), Errors.UNRELEASED_INSTANCE_ID, "another member with the same instance id")
    _expect(stage, second.beat(second.epoch - 1), Errors.FENCED_MEMBER_EPOCH, "a heartbeat with an old epoch")
    stage.tell(
        translatable(
            "the coordinator rejects a second member that uses the instance ID reader-1, and also rejects a heartbeat that has a "
            "stale epoch"
        )
    )

    began_s = stage.now_s
    _heartbeat_until_assigned(stage, second, 2, "the second member gets the unresponsive member's partition")
    silent_s = stage.now_s - began_s
    stage.check(silent_s > SESSION_MS / 2000.0, f"the first member keeps its partition until its session ends, not only {silent_s:.1f} s")
    stage.tell(
        translatable(
            "the first member stops sending heartbeats, and after {seconds:.1f} s both partitions are assigned to the second member"
        ).format(seconds=silent_s)
    )

    (partition,) = first.owned
    _expect(stage, first.commit(partition), Errors.UNKNOWN_MEMBER_ID, "a late commit of the first member")
    _expect(stage, first.beat(), Errors.UNKNOWN_MEMBER_ID, "its late heartbeat")
    _expect(stage, second.commit(partition), Errors.NONE, "a commit of the second member")
    stage.tell(translatable("the first member resumes, but must rejoin because its commit and heartbeat fail with UNKNOWN_MEMBER_ID"))
    second.owned = set(second.assigned)
    return second


def _migrate(stage: ScenarioStage, member: _Member) -> None:
    """Convert a single-member consumer group to a classic group and back."""
    classic = _ClassicMember(stage, "reader-2")
    classic.join()
    _heartbeat_until_balanced(stage, member, classic)
    _expect_type(stage, "consumer")
    stage.tell(
        translatable(
            "a member that uses the classic protocol joins the consumer group, and is assigned a partition after the second member "
            "releases it"
        )
    )

    _expect(stage, member.beat(LEAVING_EPOCH), Errors.NONE, "the second member's last heartbeat")
    _expect_type(stage, "classic")
    _expect(stage, classic.beat(), Errors.REBALANCE_IN_PROGRESS, "the classic member's heartbeat")
    stage.check(classic.owned == {0, 1}, f"the classic member gets both partitions, not {classic.owned}")
    stage.tell(
        translatable(
            "the second member leaves, so the group switches to the classic protocol and the remaining member owns both partitions"
        )
    )

    successor = _ClassicMember(stage, "reader-2")
    successor.join()
    stage.check(successor.owned == {0, 1}, f"a classic member with the same instance id takes over both partitions, not {successor.owned}")
    _expect(stage, classic.beat(), Errors.FENCED_INSTANCE_ID, "the heartbeat of the replaced member")
    stage.tell(translatable("a new classic member joins with the same instance ID, and the old member receives FENCED_INSTANCE_ID"))

    _heartbeat_until_balanced(stage, _Member(stage, "third"), successor)
    _expect_type(stage, "consumer")
    stage.tell(
        translatable(
            "a member joins with the consumer protocol, so the group switches back to that protocol and each member owns one partition"
        )
    )


def _heartbeat_until_balanced(stage: ScenarioStage, member: _Member, classic: _ClassicMember) -> None:
    """Send heartbeats from both group members until each member owns one partition. Each member applies the assignments that it
    receives.
    """

    def check_owners() -> None:
        stage.check(not member.owned & classic.owned, "members with different protocols never own the same partition")

    def attempt() -> bool | None:
        check_owners()
        _expect(stage, member.beat(), Errors.NONE, f"the heartbeat of member {member.name}")
        member.owned = set(member.assigned)
        check_owners()
        error = classic.beat()
        stage.check(
            error in (Errors.NONE, Errors.REBALANCE_IN_PROGRESS), f"the classic member stays in the group, and gets no {error.name}"
        )
        check_owners()
        return True if len(member.owned) == len(classic.owned) == 1 else None

    stage.ask_until(attempt, "members with different protocols get one partition each")


def _expect_type(stage: ScenarioStage, expected: str) -> None:
    types = [group.group_type for group in _ask(stage, ApiKey.LIST_GROUPS, 5, {}).groups if group.group_id == GROUP]
    stage.check(types == [expected], f"the group is listed as a {expected} group, not as {types}")


def _heartbeat_until_assigned(stage: ScenarioStage, member: _Member, count: int, what: str) -> None:
    """Send heartbeats until the coordinator has assigned ``count`` partitions to the member."""

    def attempt() -> bool | None:
        _expect(stage, member.beat(), Errors.NONE, f"the heartbeat of member {member.name}")
        if len(member.assigned) == count:
            return True
        stage.sleep(HEARTBEAT_S)
        return None

    stage.ask_until(attempt, what)


def _expect(stage: ScenarioStage, error: Errors, expected: Errors, what: str) -> None:
    stage.check(error is expected, f"{what} gets {expected.name}, not {error.name}")


SCENARIOS: Final = (
    Scenario(
        "R20",
        translatable("A consumer reconnects after its session expires, and the group switches protocols twice"),
        "KIP-848",
        translatable("Each partition has one owner at a time. A removed member cannot commit until it rejoins."),
        changing_members,
        Setup(config={"group.consumer.min.session.timeout.ms": 1_000, "group.consumer.session.timeout.ms": SESSION_MS}),
    ),
)
