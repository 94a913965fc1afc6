"""Keeps the list of applications, and adds the connections, groups and rates that pages show with each.

The published summaries say which applications exist and which are running. If there are none, the code that decides this for them is
run on the connections' gauges. An attached cluster has neither, so it has only groups. Remembered applications are listed too,
and so are runs that have not connected.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final

from kafkalab.analysis.applications import state
from kafkalab.analysis.applications.lifecycle import ConnectedApplications
from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.engine.telemetry.identity import application_labels
from kafkalab.engine.telemetry.levels import ClosedConnectionKey, ConnectionLevel, GroupMemberLevel
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.applications import Application, TopicTraffic
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Connection, Group, Topic
from kafkalab.ui.model.state.application_history import sample_history
from kafkalab.ui.model.state.application_memory import ApplicationMemory
from kafkalab.ui.model.state.application_traffic import update_rates
from kafkalab.ui.model.state.clients import is_user_connection, software_words
from kafkalab.ui.model.state.remembered_services import as_remembered
from kafkalab.ui.model.state.runs import runs_by_application

NAMES_KEPT_MAX: Final = 256
"""The maximum number of client ids to remember for an application."""


class Applications:
    """All applications that have used the cluster."""

    def __init__(self, runs: Mapping[str, Run]) -> None:
        self.by_name: Final[dict[str, Application]] = {}
        self.memory: Final = ApplicationMemory()
        self._connected: dict[str, Application] = {}  # since the cluster's start, including those that the user has forgotten
        self._runs = runs
        self._unconnected: dict[str, Application] = {}  # the runs that belong to no connected application
        self._names_by_member_id: dict[str, str] = {}
        self._outlines: dict[str, tuple[object, ...]] = {}
        self._inputs: dict[str, tuple[object, ...]] = {}  # each application's connections and members at the last update
        self._published: dict[str, ApplicationSummary] = {}
        self._summaries: dict[str, ApplicationSummary] = {}  # keyed as they are listed
        self.index = SummaryIndex()
        self._known = ConnectedApplications()
        self._closed: list[ConnectionLevel] = []  # the connections that have closed since the last update
        self._sampled_second = 0
        self._received: dict[str, ApplicationSummary | None] = {}  # the summaries that are not shown yet

    def name_of(self, member: GroupMemberLevel) -> str:
        """Return the name of the application that a group member belongs to. After a coordinator change, the new coordinator does not know
        the name until the member reconnects, so a cached name is used in the meantime.
        """
        return member.application if member.instance else self._names_by_member_id.get(member.member_id, member.application)

    def apply_levels(self, levels: LevelChanges) -> None:
        """Take the updated application summaries. Also take the final state of closed connections, because a short-lived connection can
        open and close between two telemetry samples.
        """
        self._received.update((key.name, summary) for key, summary in levels.of(ApplicationKey))
        self._closed += (closed.last for _, closed in levels.of(ClosedConnectionKey) if closed and _is_identified(closed.last))

    def update(
        self, connections: Iterable[Connection], groups: Mapping[str, Group], topics: Mapping[str, Topic], now_ms: float, change: ChangeSet
    ) -> None:
        """Update all applications."""
        reported = self._take_summaries(is_sample=Part.RATES in change)
        is_touched = change.touches(Part.RATES, Part.CLIENTS, Part.GROUPS, Part.TOPICS, Part.RUNS)
        if not (reported or self._closed or self.memory.is_changed or is_touched):
            return
        closed, self._closed = self._closed, []
        connected: defaultdict[str, list[Connection]] = defaultdict(list)
        for connection in connections:
            if connection.peer_id < 0 and _is_identified(connection.level):
                connected[self._owner_of(connection.level)].append(connection)
        if any(summary.status for summary in self._summaries.values()):
            self._known = ConnectedApplications()
        else:
            self._known.take_connections((each.level for own in connected.values() for each in own), closed, now_ms)
        self._track((self._summaries or self._known.by_name).keys(), change)
        for level in closed:
            if (owner := self._owner_of(level)) in self._connected:
                _add_connections(self._connected[owner], [level])
                reported.add(owner)
        members = self._members_by_application(groups)
        affects_all = self.memory.is_changed or change.touches(Part.GROUPS, Part.TOPICS)
        previous_inputs, self._inputs = self._inputs, {}
        for name, application in self._connected.items():
            own = connected[name]
            inputs = self._inputs[name] = (*((connection.key, connection.level) for connection in own), *members[name])
            if affects_all or name in reported or inputs != previous_inputs.get(name):
                application.connections = tuple(connection.key for connection in own)
                _add_connections(application, [connection.level for connection in own])
                _add_members(application, members[name])
                _set_summary(application, self._summaries.get(name), now_ms, change)
                _set_instances(application, self._known.by_name.get(name))
                _set_earlier(application, self.memory.remembered.get(name))
                _drop_deleted(application, groups, topics)
                update_rates(application, own, topics, now_ms)
                if self._outlines.get(name) != (outline := _change_key(application)):
                    self._outlines[name] = outline
                    change.parts.add(Part.APPLICATIONS)
            elif application.is_running:
                update_rates(application, own, topics, now_ms)
            if application.is_running:
                application.seen_ms = now_ms
        if self._sampled_second != (second := int(now_ms // 1000)):
            self._sampled_second = second
            for name, application in self._connected.items():
                sample_history(application, connected[name], now_ms)
        if affects_all or change.touches(Part.APPLICATIONS, Part.RUNS):
            self._list(groups, topics, change)

    def _owner_of(self, level: ConnectionLevel) -> str:
        return self.index.key_of(level.application, level.group_id, level.instance)

    def _take_summaries(self, *, is_sample: bool) -> set[str]:
        """Take the received summaries that are due, and return their names. A new status is due at once. New counts wait for the next
        sample of the rates, when pages are redrawn anyway.
        """
        due = [name for name, summary in self._received.items() if is_sample or not _has_same_status(summary, self._published.get(name))]
        for name in due:
            if (summary := self._received.pop(name)) is None:
                self._published.pop(name, None)
            else:
                self._published[name] = summary
        if not due and not self.memory.is_changed:
            return set()
        before = self._summaries
        self._summaries = as_remembered(self._published, self.memory.remembered.values(), self._runs)
        self.index = SummaryIndex(self._summaries.values())
        return {*due, *(key for key, summary in self._summaries.items() if summary is not before.get(key))}

    def _track(self, names: Collection[str], change: ChangeSet) -> None:
        for name in [name for name in self._connected if name not in names]:
            del self._connected[name]
            self.by_name.pop(name, None)
            self._outlines.pop(name, None)
            change.parts.add(Part.APPLICATIONS)
        for name in names:
            if name not in self._connected:
                self._connected[name] = Application(name)

    def _list(self, groups: Mapping[str, Group], topics: Mapping[str, Topic], change: ChangeSet) -> None:
        """List the applications that have connected or are being run, unless they are forgotten. Then list the remembered ones."""
        self._assign_runs(groups, topics, change)
        known = self._connected | self._unconnected
        hidden = self.memory.hidden(known)
        listed = {name: application for name, application in known.items() if name not in hidden}
        for earlier in self.memory.absent(listed, groups):
            application = self.by_name.get(earlier.name)
            if application is None or application.has_connected or application.tracked_runs:
                application = Application(earlier.name, runs=0, has_connected=False)
            listed[earlier.name] = application
            before = _change_key(application)
            _set_absent(application, earlier)
            _drop_deleted(application, groups, topics)
            if _change_key(application) != before:
                change.parts.add(Part.APPLICATIONS)
        if listed.keys() != self.by_name.keys() or any(self.by_name[name] is not listed[name] for name in listed):
            self.by_name.clear()
            self.by_name.update(listed)
            change.parts.add(Part.APPLICATIONS)
        if self.memory.is_changed:
            self.memory.is_changed = False
            change.parts.update((Part.APPLICATIONS, Part.FINDINGS))

    def _assign_runs(self, groups: Mapping[str, Group], topics: Mapping[str, Topic], change: ChangeSet) -> None:
        runs = runs_by_application(self._runs.values(), self._connected, self.memory.remembered.values()) if self._runs else {}
        self._unconnected = {
            name: self._unconnected.get(name) or Application(name, runs=0, has_connected=False)
            for name in runs
            if name not in self._connected
        }
        for name, application in (self._connected | self._unconnected).items():
            if application.tracked_runs != runs.get(name, ()):
                application.tracked_runs = runs.get(name, ())
                change.parts.update((Part.APPLICATIONS, Part.STATUSES))
        labels = application_labels({*self._connected, *self._unconnected}) if self._unconnected else {}
        for name, application in self._unconnected.items():
            _set_unconnected(application, labels[name])
            if (earlier := self.memory.remembered.get(name)) is not None:
                _set_absent(application, earlier)
            _drop_deleted(application, groups, topics)

    def _members_by_application(self, groups: Mapping[str, Group]) -> defaultdict[str, list[tuple[str, GroupMemberLevel]]]:
        members: defaultdict[str, list[tuple[str, GroupMemberLevel]]] = defaultdict(list)
        names = {}
        for group in groups.values():
            for member in group.members:
                name = names[member.member_id] = self.name_of(member)
                members[self.index.key_of(name, group.group_id, member.instance)].append((group.group_id, member))
        self._names_by_member_id = names
        return members


def _has_same_status(new: ApplicationSummary | None, old: ApplicationSummary | None) -> bool:
    if new is None or old is None or new.status is None:
        return False
    return (new.status, new.is_certain) == (old.status, old.is_certain)


def _records_of(summary: ApplicationSummary | None) -> int:
    return 0 if summary is None else sum(writes.records for writes in summary.writes) + sum(reads.records for reads in summary.reads)


def _is_identified(level: ConnectionLevel) -> bool:
    """Whether a connection can be attributed to an application.

    Client libraries close spare bootstrap connections before KafkaLab can identify the process that opened them. Such connections are
    ignored, because they would otherwise appear as a second application.
    """
    is_unused = bool(level.apis) and all(api == "ApiVersions" for api, _, _ in level.apis) and not level.last_error
    return bool(level.application) and is_user_connection(level) and (level.instance.isdigit() or not is_unused)


def _add_connections(application: Application, levels: Sequence[ConnectionLevel]) -> None:
    _remember(
        application,
        client_ids={level.client_id for level in levels},
        groups={level.group_id for level in levels},
        writes={topic for level in levels for topic in level.writes},
        reads={topic for level in levels for topic, _ in level.reads},
    )
    application.library = software_words(max((level.software for level in levels), default="")) or application.library


def _add_members(application: Application, members: Sequence[tuple[str, GroupMemberLevel]]) -> None:
    _remember(
        application,
        client_ids={member.client_id for _, member in members},
        groups={group_id for group_id, _ in members},
        writes=set(),
        reads={topic for _, member in members for topic, _ in member.assignment},
    )


def _set_summary(application: Application, summary: ApplicationSummary | None, now_ms: float, change: ChangeSet) -> None:
    if _records_of(summary) > _records_of(application.summary):
        application.progress_ms = now_ms
    before = application.status_key
    application.summary = summary
    if application.status_key != before:
        change.parts.add(Part.STATUSES)
    if summary is None:
        return
    if summary.service:
        # Another service's connections count as this one's until the cluster has told them apart.
        written = {writes.topic for writes in summary.writes}
        application.writes = {topic: traffic for topic, traffic in application.writes.items() if topic in written}
    if summary.part_of or summary.service:
        # The connections do not show which part a fetch belongs to.
        application.groups = ()
        read = {reads.topic for reads in summary.reads}
        application.reads = {topic: traffic for topic, traffic in application.reads.items() if topic in read}
    if summary.is_group_part:
        application.writes = {}
    _remember(
        application,
        client_ids={client_id for instance in summary.instances for client_id in instance.client_ids},
        groups=set(summary.groups),
        writes={writes.topic for writes in summary.writes},
        reads={reads.topic for reads in summary.reads},
    )
    if not summary.is_running:
        _drop_unread_groups(application, summary)
    application.library = summary.library or application.library
    application.seen_ms = summary.ended_ms or application.seen_ms


def _drop_unread_groups(application: Application, summary: ApplicationSummary) -> None:
    """A program that has only set a group's offsets, without joining it or fetching anything, is not that group's consumer."""
    has_fetched = any(reads.records or any(part.position >= 0 for part in reads.partitions) for reads in summary.reads)
    has_consumers = any(instance.consumers for instance in summary.instances)
    if has_fetched or has_consumers or "joined" in summary.milestones or "committed" not in summary.milestones:
        return
    if application.earlier is None or not application.earlier.reads:
        application.groups = ()
        application.reads = {}


def _remember(application: Application, *, client_ids: set[str], groups: set[str], writes: set[str], reads: set[str]) -> None:
    if len(application.client_ids) < NAMES_KEPT_MAX:
        application.client_ids |= client_ids
    application.groups = tuple(sorted(groups.union(application.groups)))
    for traffic, topics in ((application.writes, writes), (application.reads, reads)):
        for topic in sorted(topics - traffic.keys()):
            traffic[topic] = TopicTraffic()


def _set_earlier(application: Application, earlier: RememberedApplication | None) -> None:
    """Give an application its earlier groups, so that they are not listed on their own until it has joined them again."""
    application.earlier = earlier
    if earlier is not None and (application.summary is None or not application.summary.part_of):
        application.groups = tuple(sorted({*application.groups, *earlier.groups}))


def _set_absent(application: Application, earlier: RememberedApplication) -> None:
    application.earlier = earlier
    _remember(
        application, client_ids=set(earlier.client_ids), groups=set(earlier.groups), writes=set(earlier.writes), reads=set(earlier.reads)
    )


def _set_unconnected(application: Application, label: str) -> None:
    runs = application.tracked_runs
    application.run_label = label
    application.instances = tuple(str(run.pid) for run in runs if run.is_running and run.pid is not None)
    application.seen_ms = max(run.ended_ms or run.started_ms for run in runs)


def _drop_deleted(application: Application, groups: Mapping[str, Group], topics: Mapping[str, Topic]) -> None:
    application.groups = tuple(group_id for group_id in application.groups if group_id and group_id in groups)
    for traffic in (application.writes, application.reads):
        for topic in [topic for topic in traffic if topic not in topics]:
            del traffic[topic]


def _set_instances(application: Application, tracked: state.Application | None) -> None:
    summary = application.summary
    reported = () if summary is None else summary.instances
    running = {instance.id for instance in reported if instance.is_running}
    if tracked is not None:
        # In older recordings, the summary counts every instance as a run.
        running.update(instance.id for instance in tracked.instances if instance.ended_ms is None)
        application.runs, application.latest_instance = tracked.separate_runs(), tracked.latest.id
        application.seen_ms = max(application.seen_ms, tracked.latest.last_ms)
    elif summary is not None:
        application.runs, application.latest_instance = summary.runs, reported[-1].id if reported else ""
    application.instances = tuple(sorted(running))


def _change_key(application: Application) -> tuple[object, ...]:
    """Return the fields of an application that trigger a ``Part.APPLICATIONS`` update when they change."""
    return (
        application.label,
        application.software,
        application.instances,
        application.runs,
        application.shown_status().sign,
        application.groups,
        tuple(application.writes),
        tuple(application.reads),
        () if application.summary is None else application.summary.run_ids,
    )
