"""Feeds the model of client activity, and keeps the applications' summaries up to date."""

from collections import defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace
from functools import cache
from typing import Final

from kafkalab.analysis.applications.consumers import ConsumerWatch, Members
from kafkalab.analysis.applications.counting import RecordCounter, connection_id, follow_group_offsets, recount
from kafkalab.analysis.applications.deliveries import Deliveries
from kafkalab.analysis.applications.evidence.exceptions import ExceptionTracker
from kafkalab.analysis.applications.failures import settle_retries
from kafkalab.analysis.applications.faults import Faults
from kafkalab.analysis.applications.lag import LagMeter
from kafkalab.analysis.applications.lifecycle import RESTART_MS_MIN, KnownApplications, end, forget_ended
from kafkalab.analysis.applications.publishing import Summaries
from kafkalab.analysis.applications.reports import ReportReader
from kafkalab.analysis.applications.requests import Sample, read_request
from kafkalab.analysis.applications.retirement import retire_readings
from kafkalab.analysis.applications.roles import RoleWatch
from kafkalab.analysis.applications.service_parts import service_parts
from kafkalab.analysis.applications.services import assign_services
from kafkalab.analysis.applications.state import (
    Application,
    GroupSession,
    TrackedClient,
    Verdict,
    add_names,
    entry,
)
from kafkalab.analysis.applications.status import judge
from kafkalab.analysis.applications.stoppages import StoppageJudge
from kafkalab.analysis.applications.summary import summarize
from kafkalab.analysis.applications.suspects import Suspects
from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.telemetry.applications import ApplicationSummary, LedgerUpdate
from kafkalab.analysis.telemetry.evidence import StackSampled
from kafkalab.engine.capture.packing import CLOSED, OPENED, CapturedConnection
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.applications.owners import is_process_alive
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel, TransactionKey
from kafkalab.engine.telemetry.ring import ClosingCause
from kafkalab.engine.telemetry.view import LevelView

MATCHED_CONNECTIONS_MAX: Final = 4_096
EXITED_REFRESHED_MAX: Final = 10
"""How many of the applications that have exited get their lag updated in one round. They take turns."""


class ApplicationTracker:
    """Tracks all client applications.

    In each analysis round, pass in the sampled requests first and the ledger updates second. Then call :meth:`settle`.

    :param library_of: returns the name of a connection's client library.
    :param application_of: returns the name of a group member's application.
    :param framework_of: returns the framework of an application.
    :param prefetching_libraries: the libraries that keep fetching while the application is not polling.
    """

    def __init__(
        self,
        view: LevelView,
        groups: Mapping[str, GroupLevel],
        library_of: Callable[[CapturedConnection], str],
        application_of: Callable[[GroupMemberLevel], str],
        framework_of: Callable[[str], str] = lambda name: "",
        prefetching_libraries: Collection[str] = (),
    ) -> None:
        self._known = KnownApplications()
        self.by_name = self._known.by_name
        self._summaries = Summaries(self._build_summary)
        self.active: list[Application] = []
        """The applications that are alive or whose state changed during the last analysis pass."""
        self.deliveries = Deliveries()
        self.exceptions = ExceptionTracker(self._known, self.deliveries)
        self.faults = Faults(view, self.by_name)
        self.reports = ReportReader(self.by_name, self.faults)
        self._view = view
        self._groups = groups
        self._library_of = library_of
        self._application_of = application_of
        self._framework_of = framework_of
        self._prefetching_libraries = prefetching_libraries
        self._carried_over: dict[tuple[str, str, str], deque[GroupSession]] = {}
        """The :class:`GroupSession` objects that existed before the last call to :meth:`clear`. They are kept so that later fetches can
        still be matched to their consumer groups.
        """
        self.counter = RecordCounter(self.by_name, self._client, self.faults)
        self._lag_meter = LagMeter(view, self.counter)
        self._role_watch = RoleWatch(view, groups)
        judge = StoppageJudge(view, Suspects(self.deliveries), self.faults.pauses, self._prefetches)
        self._consumer_watch = ConsumerWatch(groups, self.faults, judge)

    @property
    def summaries(self) -> Mapping[str, ApplicationSummary]:
        return self._summaries.by_name

    @property
    def active_services(self) -> list[Application]:
        """Like ``active``, but with a part for each service of an application that is split."""
        return [part for application in self.active for part in service_parts(application)]

    @property
    def dropped(self) -> int:
        """How many applications that had ended were dropped since the last call to :meth:`clear`."""
        return self._known.dropped

    def clear(self) -> None:
        """Clear the list of tracked applications. An application that is still connected is added again on its next request."""
        self._carried_over = {
            (application.name, client.instance.id, client.id): client.sessions
            for application in self.by_name.values()
            for client in application.clients()
        }
        self.by_name.clear()
        self._known.dropped = 0
        self._summaries.keep_only(self.by_name.keys())
        self.active = []
        self.deliveries.clear()
        self.exceptions.clear()

    def forget(self, names: Collection[str]) -> None:
        """Stop tracking some applications that have ended."""
        for name in names:
            self.by_name.pop(name, None)
        self._summaries.keep_only(self.by_name.keys())
        self.active = [application for application in self.active if application.name not in names]

    def client_of(self, sample: Sample) -> TrackedClient:
        row = sample.row
        return self._client(row.application, row.instance, row.client_id, sample.at_ms)

    def take_row(self, sample: Sample, *, is_open: bool) -> None:
        """Update the tracked applications from a sampled request or connection event.

        :param is_open: whether the connection is still open. A delayed request can finish after its connection has closed.
        """
        row = sample.row
        if not is_open and row.application not in self.by_name:
            return
        client = self.client_of(sample)
        instance = client.instance
        if client.connection is None or row.connection.software_name or not client.connection.software_name:
            client.connection = row.connection
        if row.connection.opened_ms + row.connection.wall_offset_ms < instance.started_ms - RESTART_MS_MIN:
            instance.is_seen_from_start = False
        if is_open:
            instance.connections.add(sample.connection)
            instance.ended_ms = None
            instance.has_disconnected = False
        self._known.follow_lookup(sample.connection, instance, is_open=is_open)
        if row.api_key == CLOSED:
            _disconnect(client, sample)
        elif row.api_key != OPENED:
            read_request(client, sample)
        if row.api_key == ApiKey.FETCH and row.is_delivered and not row.is_idle:
            self.deliveries.add(sample)

    def take_ledger(self, update: LedgerUpdate) -> None:
        for connection, matches in update.matches.items():
            entry(self._known.matches, connection_id(connection), set, MATCHED_CONNECTIONS_MAX).update(matches)
        if update.matches:
            for application in self.by_name.values():
                ungrouped = [topic for group, topic in application.readings if group == NO_GROUP]
                for topic in ungrouped:
                    recount(application, topic)
        self.counter.take_reports(update.reports)
        for final in update.final_totals:
            self.counter.take_totals(final.topic, final.level)
            self.counter.take_totals(final.topic, None)
        for topic, level in update.totals.items():
            self.counter.take_totals(topic, level)

    def take_stack(self, event: StackSampled) -> None:
        if event.sample.is_interruption:
            self.exceptions.take_interruption(event)
            return
        for application in self.by_name.values():
            for instance in application.instances:
                if instance.pid == event.pid and instance.is_alive:
                    instance.stack = event

    def mark_exited(self, pid: int | None = None, exit_status: int | None = None) -> None:
        """Treat every disconnected application instance as having exited, even if its process was never identified.

        :param pid: the process whose ``exit_status`` is known.
        """
        for application in self.by_name.values():
            for instance in application.instances:
                if not instance.connections:
                    end(instance, has_exited=True)
                    if pid is not None and instance.pid == pid:
                        instance.exit_status = exit_status
                        application.is_changed = True

    def settle(self, now_ms: float) -> None:
        """Update the application summaries at the end of each analysis pass. The last summary is kept after an application exits."""
        self.reports.settle(now_ms)
        self._known.settle(cache(is_process_alive), self.faults.down, now_ms)
        self.exceptions.settle(now_ms)
        self._summaries.keep_only(self.by_name.keys())
        self.deliveries.keep_only(self.by_name.keys())
        self.active = [application for application in self.by_name.values() if application.is_changed or application.is_alive]
        members = self._members()
        for application in self.by_name.values():
            if application.is_changed or application.is_alive:
                application.is_changed = False
                self._refresh(application, members[application.name], now_ms)
                self._consumer_watch.follow(application, members[application.name], now_ms)
                self._summarize(application, now_ms)
        # Records keep arriving for an application that has exited.
        exited = (application for application in self.by_name.values() if application.readings and application.refreshed_ms < now_ms)
        for application in sorted(exited, key=lambda application: application.refreshed_ms)[:EXITED_REFRESHED_MAX]:
            lag = application.known_lag
            self._refresh(application, members[application.name], now_ms)
            if application.known_lag != lag:
                self._summarize(application, now_ms)

    def take_causes(self, causes: Iterable[tuple[str, Verdict]], now_ms: float) -> None:
        """Apply the statuses that findings call for, each with the name of its application. Call this after :meth:`settle`."""
        by_application: defaultdict[str, list[Verdict]] = defaultdict(list)
        for name, verdict in causes:
            by_application[name].append(verdict)
        for application in self.active:
            verdicts = tuple(by_application[application.name])
            if application.causes != verdicts:
                application.causes = verdicts
                self._summarize(application, now_ms)

    def _client(self, name: str, instance_id: str, client_id: str, at_ms: float) -> TrackedClient:
        client = self._known.client(name, instance_id, client_id, at_ms)
        carried_over = self._carried_over.pop((client.instance.application.name, instance_id, client_id), ())
        client.sessions.extend(session for session in carried_over if session.is_active)
        return client

    def _prefetches(self, client: TrackedClient) -> bool:
        return client.connection is not None and self._library_of(client.connection) in self._prefetching_libraries

    def _members(self) -> defaultdict[str, dict[str, list[GroupMemberLevel]]]:
        """Return the group members, keyed by application and group."""
        members: defaultdict[str, dict[str, list[GroupMemberLevel]]] = defaultdict(dict)
        for group_id, group in self._groups.items():
            for member in group.members:
                name = self._application_of(member)
                members[name].setdefault(group_id, []).append(member)
                if member.assignment and name in self.by_name:
                    _record_assignment(self.by_name[name], group_id, group, member)
        return members

    def _refresh(self, application: Application, members: Members, now_ms: float) -> None:
        assign_services(application, now_ms)
        forget_ended(application)
        transactional_ids = sorted({client.transactional_id for client in application.clients() if client.transactional_id})
        states = {name: self._view.get(TransactionKey(name)) for name in transactional_ids}
        application.open_transactions = [name for name, level in states.items() if level is not None and level.state == "Ongoing"]
        application.assignments = {group: {each for member in own for each in member.assignment} for group, own in members.items()}
        application.refreshed_ms = now_ms
        retire_readings(application, self._view, now_ms)
        for part in service_parts(application):
            follow_group_offsets(part, self._view, now_ms)
            self._role_watch.follow(part, now_ms)
            self._lag_meter.measure(part)
        settle_retries(application, now_ms)

    def _summarize(self, application: Application, now_ms: float) -> None:
        if self._known.is_in_doubt(application, now_ms):
            self._summaries.withhold(application.name)
            application.is_changed = True
        else:
            self._summaries.update(application, now_ms)

    def _build_summary(self, application: Application, now_ms: float) -> ApplicationSummary:
        verdict = judge(application, self._groups, self.faults, now_ms)
        summary = summarize(application, verdict, self._view, self._library_of, now_ms)
        pauses = self.faults.pauses
        summary = replace(summary, process_state=pauses.state_of(application), is_held=pauses.is_held(application))
        summary = replace(summary, is_stepping=application.name in pauses.stepping_applications)
        return replace(summary, framework=self._framework_of(application.name))


def _record_assignment(application: Application, group_id: str, group: GroupLevel, member: GroupMemberLevel) -> None:
    """Add a group member's assigned topics to its :class:`GroupSession`.

    The captured requests are not enough, because they do not include the assignment of a member that joined before tracking started.
    """
    for instance in application.instances:
        if instance.id == member.instance and member.client_id in instance.clients:
            session = instance.clients[member.client_id].latest_session(group_id)
            if session is not None and session.has_joined:
                instance.reach("assigned")
                session.keeps_membership = group.streams is not None or member.instance_id is not None
                topics = {topic for topic, _ in member.assignment}
                add_names(session.topics, topics)
                for topic in topics:
                    recount(application, topic)


def _disconnect(client: TrackedClient, sample: Sample) -> None:
    instance = client.instance
    instance.connections.discard(sample.connection)
    is_by_client = sample.row.cause is ClosingCause.CLIENT
    for session in client.sessions:
        if is_by_client:
            session.disconnect(sample.connection, sample.at_ms)
        else:
            session.connections.discard(sample.connection)
    instance.last_node_id = sample.row.connection.node_id
    instance.has_disconnected = is_by_client and not instance.connections
    if instance.has_disconnected:
        end(instance, has_exited=instance.has_exited)
