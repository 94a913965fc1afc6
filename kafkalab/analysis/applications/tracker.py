"""Tracks the life cycle of applications, and keeps their summaries up to date."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Mapping
from functools import cache
from typing import Final

from kafkalab.analysis.applications.counting import RecordCounter
from kafkalab.analysis.applications.deliveries import Deliveries
from kafkalab.analysis.applications.requests import Sample, read_request
from kafkalab.analysis.applications.state import (
    ENTRIES_MAX,
    SETUP_APIS,
    Application,
    GroupSession,
    Instance,
    Progress,
    Reading,
    TrackedClient,
    add_names,
    entry,
)
from kafkalab.analysis.applications.summary import summarize
from kafkalab.engine.capture.packing import CLOSED, OPENED, CapturedConnection
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.applications.owners import is_process_alive
from kafkalab.engine.telemetry.applications import ApplicationSummary, LedgerUpdate
from kafkalab.engine.telemetry.identity import fallback_name
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel, GroupOffsetKey, TransactionKey
from kafkalab.engine.telemetry.ring import ClosingCause
from kafkalab.engine.telemetry.view import LevelView

APPLICATIONS_MAX: Final = 200
ENDED_INSTANCES_MAX: Final = 10
RESTART_MS_MIN: Final = 2_000
"""An application that reconnects after being fully disconnected for this long is assumed to have restarted. This threshold is used only if
the process id is unknown.
"""
PID_REUSE_MS_MIN: Final = 15_000
"""How long after a process exits its pid may be attributed to a new process. Until then, a busy broker may still be handling requests from
the old process.
"""
RECONNECT_MS_MAX: Final = 60_000
"""The time within which a disconnected application instance is expected to reconnect or exit."""


class ApplicationTracker:
    """Tracks all client applications.

    In each analysis round, pass in the sampled requests first and the ledger updates second. Then call :meth:`settle`.

    :param library_of: returns the name of a connection's client library.
    :param application_of: returns the name of a group member's application.
    """

    def __init__(
        self,
        view: LevelView,
        groups: Mapping[str, GroupLevel],
        library_of: Callable[[CapturedConnection], str],
        application_of: Callable[[GroupMemberLevel], str],
    ) -> None:
        self.by_name: dict[str, Application] = {}
        self.summaries: dict[str, ApplicationSummary] = {}
        self.active: list[Application] = []
        """The applications that are running or whose state changed during the last analysis pass."""
        self.deliveries = Deliveries()
        self._view = view
        self._groups = groups
        self._library_of = library_of
        self._application_of = application_of
        self._carried_over: dict[tuple[str, str, str], deque[GroupSession]] = {}
        """The :class:`GroupSession` objects that existed before the last call to :meth:`clear`. They are kept so that later fetches can
        still be matched to their consumer groups.
        """
        self._counter = RecordCounter(self.by_name, self._client)

    def clear(self) -> None:
        """Clear the list of tracked applications. An application that is still connected is added again on its next request."""
        self._carried_over = {
            (application.name, client.instance.id, client.id): client.sessions
            for application in self.by_name.values()
            for client in application.clients()
        }
        self.by_name.clear()
        self.summaries, self.active = {}, []
        self.deliveries = Deliveries()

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
        if row.api_key == CLOSED:
            _disconnect(client, sample)
        elif row.api_key != OPENED:
            read_request(client, sample)
        if row.api_key == ApiKey.FETCH and row.is_delivered and not row.is_idle:
            self.deliveries.add(sample)

    def take_ledger(self, update: LedgerUpdate) -> None:
        self._counter.take_reports(update.reports)
        for topic, level in update.totals.items():
            self._counter.take_totals(topic, level)

    def mark_exited(self) -> None:
        """Treat every disconnected application instance as having exited, even if its process was never identified."""
        for application in self.by_name.values():
            for instance in application.instances:
                if not instance.connections:
                    _end(instance, has_exited=True)

    def settle(self, now_ms: float) -> None:
        """Update the application summaries at the end of each analysis pass. The last summary is kept after an application exits."""
        is_alive = cache(is_process_alive)
        for application in self.by_name.values():
            for instance in application.instances:
                _check_ended(instance, is_alive, now_ms)
        for application in list(self.by_name.values()):
            if application.is_changed and self._is_stray_connection(application):
                self._remove(application)
        self.active = [application for application in self.by_name.values() if application.is_changed or application.is_running]
        assignments = self._assignments()
        for application in self.active:
            application.is_changed = False
            application.assignments = assignments[application.name] if application.is_running else {}
            self._refresh(application, now_ms)
            self.summaries[application.name] = summarize(application, self._library_of, now_ms)

    def _client(self, name: str, instance_id: str, client_id: str, at_ms: float) -> TrackedClient:
        name = name or fallback_name(client_id)
        if name not in self.by_name:
            if len(self.by_name) >= APPLICATIONS_MAX:
                oldest = min(self.by_name.values(), key=lambda application: (application.is_running, application.instances[-1].last_ms))
                self._remove(oldest)
            self.by_name[name] = Application(name, at_ms)
        application = self.by_name[name]
        application.is_changed = True
        instance = _instance(application, instance_id, at_ms)
        instance.started_ms, instance.last_ms = min(instance.started_ms, at_ms), max(instance.last_ms, at_ms)
        client = entry(instance.clients, client_id, lambda: TrackedClient(client_id, instance))
        client.sessions.extend(session for session in self._carried_over.pop((name, instance_id, client_id), ()) if session.is_active)
        return client

    def _remove(self, application: Application) -> None:
        del self.by_name[application.name]
        self.summaries.pop(application.name, None)

    def _is_stray_connection(self, application: Application) -> bool:
        """Whether ``application`` is really just a short-lived connection from a process that is already tracked.

        A connection is mistaken for a separate application if it closes before its process can be identified.
        """
        stray = application.latest
        if application.runs > 1 or stray.pid is not None or stray.ended_ms is None or not stray.apis <= SETUP_APIS:
            return False
        clients = (client for other in self.by_name.values() for client in other.clients() if client.instance.pid is not None)
        return any(client.id in stray.clients and client.instance.last_ms > stray.started_ms - RESTART_MS_MIN for client in clients)

    def _assignments(self) -> defaultdict[str, dict[str, set[tuple[str, int]]]]:
        assignments: defaultdict[str, dict[str, set[tuple[str, int]]]] = defaultdict(dict)
        for group_id, group in self._groups.items():
            for member in group.members:
                name = self._application_of(member)
                assignments[name].setdefault(group_id, set()).update(member.assignment)
                if member.assignment and name in self.by_name:
                    _record_assignment(self.by_name[name], group_id, member)
        return assignments

    def _refresh(self, application: Application, now_ms: float) -> None:
        ended = [instance for instance in application.instances if instance.ended_ms is not None]
        for instance in sorted(ended, key=lambda instance: instance.last_ms)[:-ENDED_INSTANCES_MAX]:
            application.instances.remove(instance)
        transactional_ids = sorted({client.transactional_id for client in application.clients() if client.transactional_id})
        states = {name: self._view.get(TransactionKey(name)) for name in transactional_ids}
        application.open_transactions = [name for name, level in states.items() if level is not None and level.state == "Ongoing"]
        # The brokers' activity reports omit offsets that were committed in a transaction, so read those offsets from the group's telemetry.
        follows_group = application.is_running or bool(transactional_ids)
        for reading in application.readings.values():
            for progress in reading.partitions.values():
                offset = self._view.get(GroupOffsetKey(reading.group, reading.topic, progress.partition))
                if offset is not None and (follows_group or reading.is_shared):
                    if offset.offset > progress.committed:
                        progress.client.instance.advanced_ms = now_ms
                    progress.committed = offset.offset
                self._refresh_lag(application, reading, progress, now_ms)

    def _refresh_lag(self, application: Application, reading: Reading, progress: Progress, now_ms: float) -> None:
        replica = self._view.leader_replica(reading.topic, progress.partition)
        offset = progress.committed if progress.committed >= 0 else progress.next_offset
        if replica is None or offset < 0:
            progress.stalled_since_ms = None
            return
        end = replica.last_stable_offset if progress.client.reads_committed else replica.high_watermark
        start = max(offset, replica.log_start_offset)
        uncommitted = self._counter.records_between(reading, progress.partition, start, progress.records_end)
        unfetched = self._counter.records_between(reading, progress.partition, max(start, progress.next_offset), end)
        progress.lag = uncommitted + unfetched
        if reading.group in application.assignments:
            is_reading = (reading.topic, progress.partition) in application.assignments[reading.group]
        else:
            is_reading = progress.client.instance.ended_ms is None and (progress.session is None or progress.session.is_active)
        if not (is_reading and progress.lag):
            progress.stalled_since_ms = None
        elif progress.stalled_since_ms is None or offset != progress.stalled_offset:
            progress.stalled_offset, progress.stalled_since_ms = offset, now_ms
        if progress.stalled_since_ms is not None:
            progress.stalled_ms = now_ms - progress.stalled_since_ms


def _instance(application: Application, instance_id: str, at_ms: float) -> Instance:
    """Return the application instance that was running at the given time, creating an instance if necessary."""
    for instance in application.instances:
        if instance.id != instance_id:
            continue
        is_same_process = instance.pid is not None and not instance.has_exited
        grace_ms = RESTART_MS_MIN if instance.pid is None else PID_REUSE_MS_MIN
        if is_same_process or instance.ended_ms is None or at_ms < instance.ended_ms + grace_ms:
            return instance
    instance = Instance(instance_id, application, at_ms, at_ms)
    instance.reach("connected")
    application.runs += 1
    application.instances.append(instance)
    del application.instances[:-ENTRIES_MAX]
    return instance


def _record_assignment(application: Application, group_id: str, member: GroupMemberLevel) -> None:
    """Add a group member's assigned topics to its :class:`GroupSession`.

    The captured requests are not enough, because they do not include the assignment of a member that joined before tracking started.
    """
    for instance in application.instances:
        if instance.id == member.instance and member.client_id in instance.clients:
            session = instance.clients[member.client_id].latest_session(group_id)
            if session is not None and session.has_joined:
                instance.reach("assigned")
                add_names(session.topics, {topic for topic, _ in member.assignment})


def _disconnect(client: TrackedClient, sample: Sample) -> None:
    instance = client.instance
    instance.connections.discard(sample.connection)
    is_by_client = sample.row.cause is ClosingCause.CLIENT
    for session in client.sessions:
        if is_by_client:
            session.disconnect(sample.connection, sample.at_ms)
        else:
            session.connections.discard(sample.connection)
    if is_by_client and not instance.connections:
        _end(instance, has_exited=instance.has_exited)


def _check_ended(instance: Instance, is_alive: Callable[[int], bool], now_ms: float) -> None:
    """Check whether a disconnected application instance has exited. Having no connections does not prove this, because a broker may have
    closed them.
    """
    is_overdue = now_ms - instance.last_ms > RECONNECT_MS_MAX
    if instance.connections or instance.has_exited or (is_overdue and instance.ended_ms is not None):
        return
    has_exited = instance.pid is not None and not is_alive(instance.pid)
    if has_exited or is_overdue:
        _end(instance, has_exited=has_exited)


def _end(instance: Instance, *, has_exited: bool) -> None:
    instance.application.is_changed |= instance.ended_ms is None or has_exited != instance.has_exited
    instance.ended_ms, instance.has_exited = instance.last_ms, has_exited
    for client in instance.clients.values():
        for session in client.sessions:
            session.ended_ms = min(session.ended_ms, instance.last_ms)
