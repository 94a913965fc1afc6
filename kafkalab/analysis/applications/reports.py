"""Adds what clients report in their metrics to the model. A client's pushes can move from one broker to another."""

from collections.abc import Mapping
from typing import Final, NamedTuple

from kafkalab.analysis.applications.faults import AFTERMATH_MS, Faults
from kafkalab.analysis.applications.measured import LastPoll
from kafkalab.analysis.applications.state import Application, TrackedClient, entry
from kafkalab.engine.telemetry.client_reports import ClientReport, PollReport, StreamsReport
from kafkalab.engine.telemetry.levels import ClosedConnectionKey, ConnectionKey, ConnectionLevel
from kafkalab.engine.telemetry.view import LevelChanges

CONNECTIONS_MAX: Final = 20_000
REQUESTS_LATE_MS_MAX: Final = 5_000
"""How long a report waits for the captured requests that make its client known."""
SEND_BLOCKS_MS_MAX: Final = 120_000
"""How long after a fault a send may fail because of it. This is the default of ``delivery.timeout.ms``."""


class _Origin(NamedTuple):
    node_id: int
    connection_id: int
    client_instance_id: str


class _Arrival(NamedTuple):
    connection: ConnectionLevel
    report: ClientReport
    at_ms: float
    is_closed: bool


class ReportReader:
    """Updates ``TrackedClient.last_polls``, the failed sends of clients and applications, and the metrics of Kafka Streams."""

    def __init__(self, applications: Mapping[str, Application], faults: Faults) -> None:
        self._applications = applications
        self._faults = faults
        self._counted: dict[_Origin, ClientReport] = {}
        self._waiting: dict[_Origin, _Arrival] = {}

    def take_levels(self, changes: LevelChanges, now_ms: float) -> None:
        for key, connection in changes.of(ConnectionKey):
            if connection is not None:
                self._take(key.node_id, key.connection_id, connection, now_ms, is_closed=False)
        for closed_key, closed in changes.of(ClosedConnectionKey):
            if closed is not None:
                self._take(closed_key.node_id, closed.connection_id, closed.last, now_ms, is_closed=True)

    def settle(self, now_ms: float) -> None:
        """Apply the new reports, once this round's requests and events are known."""
        for origin, arrival in list(self._waiting.items()):
            client = self._client_of(arrival.connection)
            if client is None and now_ms - arrival.at_ms < REQUESTS_LATE_MS_MAX:
                continue
            del self._waiting[origin]
            before = self._replace_counted(origin, arrival)
            if client is not None and arrival.report != before:
                self._apply(client, arrival, before)

    def _replace_counted(self, origin: _Origin, arrival: _Arrival) -> ClientReport | None:
        before = self._counted.pop(origin, None)
        if not arrival.is_closed:
            entry(self._counted, origin, lambda: arrival.report, CONNECTIONS_MAX)
        return before

    def _take(self, node_id: int, connection_id: int, connection: ConnectionLevel, now_ms: float, *, is_closed: bool) -> None:
        report = connection.report
        if report is None:
            return
        origin = _Origin(node_id, connection_id, report.client_instance_id)
        if is_closed or report != self._counted.get(origin):
            self._waiting[origin] = _Arrival(connection, report, now_ms, is_closed)

    def _client_of(self, connection: ConnectionLevel) -> TrackedClient | None:
        application = self._applications.get(connection.application)
        instances = () if application is None else reversed(application.instances)
        own = (instance.clients.get(connection.client_id) for instance in instances if instance.id == connection.instance)
        return next(own, None)

    def _apply(self, client: TrackedClient, arrival: _Arrival, before: ClientReport | None) -> None:
        if before is None and not client.instance.is_seen_from_start:
            # The report may be from before request capture was last switched off.
            return
        report = arrival.report
        client.last_polls.pop(report.client_instance_id, None)
        if report.poll is not None and not arrival.is_closed:
            last_poll = _last_poll(report.poll, arrival.at_ms)
            entry(client.last_polls, report.client_instance_id, lambda: last_poll)
        failed = report.failed_sends - (0 if before is None else before.failed_sends)
        if failed > 0:
            self._count_failed(client, failed, arrival.at_ms)
        if report.streams is not None and client.streams_group:
            _add_streams(client, report.streams, None if before is None else before.streams, arrival.at_ms)

    def _count_failed(self, client: TrackedClient, records: int, at_ms: float) -> None:
        application = client.instance.application
        since_ms = max(at_ms - SEND_BLOCKS_MS_MAX, client.instance.started_ms - AFTERMATH_MS)
        is_excused = bool(self._faults.down) or self._faults.excuses(application.name, since_ms)
        for counts in (client.failed_sends, application.failed_sends):
            if is_excused:
                counts.during_faults += records
            else:
                counts.own += records
                counts.last_own_ms = at_ms
        client.is_producer = True
        application.is_changed = True


def _add_streams(client: TrackedClient, report: StreamsReport, before: StreamsReport | None, at_ms: float) -> None:
    application = client.instance.application
    evidence = application.streams_evidence(client.streams_group)
    evidence.take_counters(report, before, at_ms)
    evidence.take_items(report, min((each.started_ms for each in application.instances if each.ended_ms is None), default=0.0))
    application.is_changed |= report != before


def _last_poll(poll: PollReport, at_ms: float) -> LastPoll:
    return LastPoll(at_ms, None if poll.ago_ms_max is None else at_ms - poll.ago_ms_max, at_ms - poll.ago_ms_min)
