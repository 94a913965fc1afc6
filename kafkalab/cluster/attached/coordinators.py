"""Queries a broker for the groups that it coordinates.

FindCoordinator is never sent, because it would make the cluster create its internal topics.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.cluster.attached.directory import Directory
from kafkalab.cluster.attached.focus import Aspect
from kafkalab.cluster.attached.gauges import Gauges
from kafkalab.cluster.attached.readings import Reading, Subjects, shown_groups
from kafkalab.cluster.attached.streams_groups import streams_facts, tasks_in
from kafkalab.cluster.attached.survey import BrokerSurvey
from kafkalab.engine.coordinator.group.embedded import CONNECT_PROTOCOL_TYPE, decode_assignment, worker_url
from kafkalab.engine.coordinator.group.streams_user_data import STREAMS_ASSIGNOR, classic_facts
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupMemberLevel, GroupOffsetKey, GroupOffsetLevel

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        ConsumerGroupDescribeResponse,
        DescribeGroupsResponse,
        OffsetFetchRequest,
        ShareGroupDescribeResponse,
        StreamsGroupDescribeResponse,
    )

_MANY_GROUPS_SINCE: Final = 8
"""The first OffsetFetch version that supports multiple groups per request (KIP-709)."""
_CLASSIC: Final = "classic"
_CONSUMER: Final = "consumer"
_STREAMS: Final = "streams"
_SHARE: Final = "share"
_GROUP_TYPES: Final = (_CLASSIC, _CONSUMER, _STREAMS, _SHARE)


class _Listed(NamedTuple):
    group_type: str
    state: str


_Offsets = dict[GroupOffsetKey, GroupOffsetLevel]


class GroupReadings:
    """Reads the groups, their members and their committed offsets."""

    def __init__(self, gauges: Gauges) -> None:
        self.directory: Directory[_Listed] = Directory(self._remove)
        self.commits_read: dict[str, float] = {}
        self.members_read: dict[str, float] = {}
        self._gauges = gauges
        self._offset_keys: dict[str, set[GroupOffsetKey]] = {}
        self._doubts: Counter[str] = Counter()
        self.readings: Final = (
            Reading(self.directory.subjects, _list_groups, self.directory.keep, interval_s=4),
            *(self._members_reading(group_type) for group_type in _GROUP_TYPES),
            self._commits_reading(_committed_offsets, {_CLASSIC, _CONSUMER, _STREAMS}),
            self._commits_reading(_start_offsets, {_SHARE}),
        )

    def doubt_members(self, names: Iterable[str]) -> None:
        """Make reading these groups' members more urgent."""
        self._doubts.update(name for name in names if GroupKey(name) in self._gauges.levels)

    def _members_reading(self, group_type: str) -> Reading:
        subjects = partial(self._with_doubts, group_type)
        return Reading(
            subjects, partial(_describe, group_type), self._keep_members, interval_s=20, aspect=Aspect.MEMBERS, shown=shown_groups
        )

    def _commits_reading(self, ask: Callable[[BrokerSurvey, Subjects], dict[str, _Offsets]], group_types: Collection[str]) -> Reading:
        return Reading(partial(self._described, group_types), ask, self._keep_offsets, aspect=Aspect.COMMITS, shown=shown_groups)

    def _listed(self, group_types: Collection[str]) -> dict[int, Subjects]:
        return {
            node_id: {name: listed for name, listed in groups.items() if listed.group_type in group_types}
            for node_id, groups in self.directory.by_broker.items()
        }

    def _with_doubts(self, group_type: str) -> dict[int, Subjects]:
        return {
            node_id: {name: (listed, self._doubts[name]) for name, listed in groups.items()}
            for node_id, groups in self._listed({group_type}).items()
        }

    def _described(self, group_types: Collection[str]) -> dict[int, Subjects]:
        return {
            node_id: {name: listed for name, listed in groups.items() if GroupKey(name) in self._gauges.levels}
            for node_id, groups in self._listed(group_types).items()
        }

    def _keep_members(self, survey: BrokerSurvey, asked: Subjects, groups: Mapping[str, GroupLevel]) -> None:
        for name in self._current(survey, asked, groups):
            self._gauges.set(GroupKey(name), groups[name])
            self.members_read[name] = survey.at_ms

    def _keep_offsets(self, survey: BrokerSurvey, asked: Subjects, groups: Mapping[str, _Offsets]) -> None:
        for name in self._current(survey, asked, groups):
            offsets = groups[name]
            for key in self._offset_keys.get(name, set()) - offsets.keys():
                self._gauges.set(key, None)
            for key, level in offsets.items():
                self._gauges.set(key, level)
            self._offset_keys[name] = set(offsets)
            self.commits_read[name] = survey.at_ms

    def _current(self, survey: BrokerSurvey, asked: Subjects, returned: Collection[str]) -> list[str]:
        """Return the groups whose results can be used. If a group is missing, it has probably moved."""
        if len(returned) < len(asked) and not survey.gaps:
            survey.is_partial = True
            self.directory.doubt()
        return [name for name in returned if self.directory.is_listed(survey, name)]

    def _remove(self, name: str) -> None:
        self._gauges.set(GroupKey(name), None)
        del self._doubts[name]
        for key in self._offset_keys.pop(name, ()):
            self._gauges.set(key, None)


def _list_groups(survey: BrokerSurvey, _: Subjects) -> dict[str, _Listed] | None:
    entries = survey.ask_or_none(ApiKey.LIST_GROUPS, {}, "groups")
    if entries is None:
        return None
    groups = {entry.group_id: _Listed(entry.group_type.lower() or _CLASSIC, entry.group_state) for entry in entries}
    for group_type in {listed.group_type for listed in groups.values()}.difference(_GROUP_TYPES):
        survey.gaps[f"{group_type.title()}GroupDescribe"] = "UNSUPPORTED_VERSION"
    return groups


def _describe(group_type: str, survey: BrokerSurvey, groups: Subjects) -> dict[str, GroupLevel]:
    names = list(groups)
    node_id = survey.node_id
    assert node_id is not None
    if group_type == _CLASSIC:
        described = survey.ask(ApiKey.DESCRIBE_GROUPS, {"groups": names}, "groups")
        # Before Kafka 4.0, an unknown group is reported as dead.
        return {group.group_id: _classic(group, node_id) for group in described if group.group_state != "Dead"}
    if group_type == _CONSUMER:
        described = survey.ask(ApiKey.CONSUMER_GROUP_DESCRIBE, {"group_ids": names}, "groups")
        return {group.group_id: _consumer(group, node_id) for group in described}
    if group_type == _STREAMS:
        described = survey.ask(ApiKey.STREAMS_GROUP_DESCRIBE, {"group_ids": names, "include_topology_description": True}, "groups")
        return {group.group_id: _streams(group, node_id) for group in described}
    described = survey.ask(ApiKey.SHARE_GROUP_DESCRIBE, {"group_ids": names}, "groups")
    return {group.group_id: _share(group, node_id) for group in described}


def _committed_offsets(survey: BrokerSurvey, groups: Subjects) -> dict[str, _Offsets]:
    found: dict[str, _Offsets] = {}
    for group_id, topics in _fetch_offsets(survey, groups):
        offsets = found[group_id] = {}
        for topic in topics:
            for entry in survey.granted(ApiKey.OFFSET_FETCH, topic.partitions):
                if entry.committed_offset >= 0:
                    epoch = getattr(entry, "committed_leader_epoch", -1)  # this field was added in version 5
                    offsets[GroupOffsetKey(group_id, topic.name, entry.partition_index)] = GroupOffsetLevel(
                        offset=entry.committed_offset, leader_epoch=epoch, metadata=entry.metadata or "", commit_ms=-1
                    )
    return found


def _fetch_offsets(survey: BrokerSurvey, group_ids: Iterable[str]) -> Iterator[tuple[str, Any]]:
    if survey.client.version(survey.node_id, ApiKey.OFFSET_FETCH, _MANY_GROUPS_SINCE) == _MANY_GROUPS_SINCE:
        asked: list[OffsetFetchRequest.Group.Body] = [{"group_id": group_id, "topics": None} for group_id in group_ids]
        for group in survey.ask(ApiKey.OFFSET_FETCH, {"groups": asked}, "groups", version_max=_MANY_GROUPS_SINCE):
            yield group.group_id, group.topics
        return
    for group_id in group_ids:
        topics = survey.ask_or_none(ApiKey.OFFSET_FETCH, {"group_id": group_id, "topics": None}, "topics")
        if topics is not None:
            yield group_id, topics


def _start_offsets(survey: BrokerSurvey, groups: Subjects) -> dict[str, _Offsets]:
    api_key = ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS
    found: dict[str, _Offsets] = {}
    for group in survey.ask(api_key, {"groups": [{"group_id": group_id, "topics": None} for group_id in groups]}, "groups"):
        offsets = found[group.group_id] = {}
        for topic in group.topics:
            for partition in survey.granted(api_key, topic.partitions):
                if partition.start_offset >= 0:
                    level = GroupOffsetLevel(offset=partition.start_offset, leader_epoch=partition.leader_epoch, metadata="", commit_ms=-1)
                    offsets[GroupOffsetKey(group.group_id, topic.topic_name, partition.partition_index)] = level
    return found


def _classic(group: DescribeGroupsResponse.Group, node_id: int) -> GroupLevel:
    members = []
    for member in group.members:
        assignment = decode_assignment(member.member_assignment) if group.protocol_type == _CONSUMER else None
        partitions = () if assignment is None else _flat(assignment.partitions.items())
        url = worker_url(member.member_metadata) if group.protocol_type == CONNECT_PROTOCOL_TYPE else ""
        members.append(_member(member, member.group_instance_id, partitions, worker_url=url))
    is_streams = (group.protocol_type, group.protocol_data) == (_CONSUMER, STREAMS_ASSIGNOR)
    threads = [(member.member_id, member.member_metadata, member.member_assignment) for member in group.members if is_streams]
    return GroupLevel(
        coordinator_id=node_id,
        state=group.group_state,
        generation=-1,
        protocol_type=group.protocol_type,
        protocol=group.protocol_data,
        leader_id="",
        members=tuple(members),
        streams=classic_facts(group.group_id, threads) if threads else None,
    )


def _consumer(group: ConsumerGroupDescribeResponse.Group, node_id: int) -> GroupLevel:
    def places(
        assignment: ConsumerGroupDescribeResponse.Assignment | ConsumerGroupDescribeResponse.TargetAssignment,
    ) -> tuple[tuple[str, int], ...]:
        return _flat((topic.topic_name, topic.partitions) for topic in assignment.topic_partitions)

    return GroupLevel(
        coordinator_id=node_id,
        state=group.group_state,
        generation=group.group_epoch,
        protocol_type=_CONSUMER,
        protocol=group.assignor_name,
        leader_id="",
        members=tuple(
            _member(
                member, member.instance_id, places(member.assignment), epoch=member.member_epoch, target=places(member.target_assignment)
            )
            for member in group.members
        ),
        group_type=_CONSUMER,
        assignment_epoch=group.assignment_epoch,
    )


def _streams(group: StreamsGroupDescribeResponse.Group, node_id: int) -> GroupLevel:
    facts = streams_facts(group)
    sources = {part.subtopology_id: part.source_topics + part.repartition_sources for part in facts.subtopologies}

    def places(assignment: object) -> tuple[tuple[str, int], ...]:
        return tuple(sorted((topic, number) for name, number in tasks_in(assignment) for topic in sources.get(name, ())))

    return GroupLevel(
        coordinator_id=node_id,
        state=group.group_state,
        generation=group.group_epoch,
        protocol_type=_STREAMS,
        protocol=getattr(group, "assignor_name", None) or "sticky",  # Before version 1, "sticky" was the only assignor.
        leader_id="",
        members=tuple(
            _member(
                member, member.instance_id, places(member.assignment), epoch=member.member_epoch, target=places(member.target_assignment)
            )
            for member in group.members
        ),
        group_type=_STREAMS,
        assignment_epoch=group.assignment_epoch,
        streams=facts,
    )


def _share(group: ShareGroupDescribeResponse.Group, node_id: int) -> GroupLevel:
    return GroupLevel(
        coordinator_id=node_id,
        state=group.group_state,
        generation=group.group_epoch,
        protocol_type=_SHARE,
        protocol=group.assignor_name,
        leader_id="",
        members=tuple(
            _member(
                member,
                None,
                _flat((topic.topic_name, topic.partitions) for topic in member.assignment.topic_partitions),
                epoch=member.member_epoch,
            )
            for member in group.members
        ),
        group_type=_SHARE,
        assignment_epoch=group.assignment_epoch,
    )


def _member(member: Any, instance_id: str | None, assignment: tuple[tuple[str, int], ...], **more: Any) -> GroupMemberLevel:
    return GroupMemberLevel(
        member_id=member.member_id,
        instance_id=instance_id,
        client_id=member.client_id,
        client_host=member.client_host,
        assignment=assignment,
        **more,
    )


def _flat(topics: Iterable[tuple[str, Iterable[int]]]) -> tuple[tuple[str, int], ...]:
    return tuple(sorted((name, partition) for name, partitions in topics for partition in partitions))
