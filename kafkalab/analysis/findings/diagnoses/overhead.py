"""Diagnoses usage patterns that work, but waste connections or round trips."""

from collections import deque
from collections.abc import Hashable
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.findings.bursts import Bursts
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, seconds
from kafkalab.analysis.findings.libraries import KAFKA_GO
from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with


@dataclass(slots=True)
class _Succession:
    """A series of connections that a client used one after another. Each connection was opened after the previous one had been used."""

    client: Client
    connections: deque[ConnectionId] = field(default_factory=lambda: deque(maxlen=200))
    replaced_ms: float = 0.0


class ClientPerTask(ClientDiagnosis):
    """Detects a process that keeps opening new connections for the same kind of request, whether or not it closes the old connections."""

    kind = "client-per-task"
    lesson = "batches"
    title = translatable("New client per task")
    advice = translatable("Create one client and reuse it. Each client has its own connections, threads and buffers until it is closed.")
    severity = "hint"
    apis = (ApiKey.PRODUCE, ApiKey.FETCH, *apis_with(ApiRole.ADMIN))
    skips_excused_requests = True
    rests_on_timing = True
    WINDOW_MS: Final = 60_000
    CONNECTIONS_MIN: Final = 10
    OVERLAPPING_MAX: Final = 3
    """How many short-lived clients may be active at the same time. If a client is still active after this many newer clients have
    connected, the clients are considered long-lived.
    """

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._successions: Recent[Hashable, _Succession] = Recent(500)
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        # Skip clients whose process id is unknown. Otherwise, separate runs of a script would look like one process that creates many
        # clients.
        if not row.instance.isdigit() or row.error_code or not row.is_delivered:
            return
        if row.api_key == ApiKey.FETCH and self._starts_over(row.application):
            return
        # kafka-go opens a separate connection for each partition, so track kafka-go clients per partition.
        partitions = tuple(part.partition for part in seen.partitions) if self.cluster.library(seen.client) == KAFKA_GO else ()
        key = (row.application, row.instance, row.node_id, row.api_key, row.topics, partitions)
        succession = self._successions.setdefault(key, _Succession(seen.client))
        connections = succession.connections
        if seen.connection in connections:
            if len(connections) - connections.index(seen.connection) > self.OVERLAPPING_MAX:
                self._bursts.pop(key, None)
                self.resolve(succession.client, row.api)
        elif row.connection.opened_ms >= succession.replaced_ms:
            connections.append(seen.connection)
            succession.replaced_ms = row.arrived_ms
            burst = self._bursts.add(key, seen, self.WINDOW_MS)
            burst.sums["connections"] += 1
            if burst.sums["connections"] >= self.CONNECTIONS_MIN:
                text = translatable(
                    "{client} opened at least {count} connections, one after another, within {span} to send {api} requests. The "
                    "application probably creates a new client for each task. Earlier connections that are still open: {open}."
                ).format(
                    client=row.application,
                    api=row.api,
                    count=burst.sums["connections"],
                    span=burst.span,
                    open=sum(other != seen.connection and other in self.cluster.connections for other in connections),
                )
                self.report(succession.client, text, subject=row.api, proof=[burst.first, seen.id])

    def _starts_over(self, name: str) -> bool:
        """Whether a consumer keeps failing at its committed offset. Some libraries then restart it, with new connections."""
        application = self.cluster.applications.by_name.get(name)
        readings = () if application is None else application.readings.values()
        return any(progress.attempts > 1 and progress.committed for reading in readings for progress in reading.partitions.values())


@dataclass(slots=True)
class _SerialRun:
    """A sequence of consecutive Produce requests that each contained a single record."""

    first_ms: float
    acknowledged_ms: float = 0.0
    requests: int = 0
    blocked: int = 0
    """The number of records that the producer created right after the previous record was acknowledged. This timing suggests that the
    producer was waiting for the acknowledgment.
    """
    waited_ms: float = 0.0
    """The total time from the creation of those records to their acknowledgment."""


class WaitsForEachRecord(ClientDiagnosis):
    """Detects a producer that has low throughput because it waits for each acknowledgment. A producer that simply has little to send is not
    reported.
    """

    kind = "waits-for-each-record"
    lesson = "batches"
    title = translatable("Synchronous sends")
    advice = translatable(
        "For higher throughput, send many records before you flush or wait for the results. This lets the producer batch the records."
    )
    severity = "hint"
    apis = (ApiKey.PRODUCE,)
    rests_on_timing = True
    REQUESTS_MIN: Final = 100
    SPAN_MS_MIN: Final = 2_000
    REACTION_MS_MAX: Final = 4
    BLOCKED_SHARE_MIN: Final = 0.7
    """The share of the records, and of the time, that must show waiting. A source that ticks every few milliseconds also creates each
    record soon after an acknowledgment, but spends its time between records.
    """

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._runs: Recent[tuple[Client, str], _SerialRun] = Recent(CLIENTS_MAX)

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        key = (seen.client, row.instance)
        headers = [batch.header for part in seen.partitions for batch in part.batches]
        is_single = row.is_delivered and not row.error_code and sum(header.record_count for header in headers) == 1
        if not is_single or seen.weight > 1 or self.cluster.excuses(seen.client.application):
            self._runs.pop(key, None)
            return
        run = self._runs.setdefault(key, _SerialRun(seen.at_ms))
        run.requests += 1
        created_ms = self.cluster.time.from_wall(headers[0].base_timestamp)
        previous_ms = run.acknowledged_ms
        run.acknowledged_ms = seen.at_ms + row.latency_ms
        if abs(created_ms - previous_ms) <= self.REACTION_MS_MAX:
            run.blocked += 1
            run.waited_ms += run.acknowledged_ms - created_ms
        span_ms = run.acknowledged_ms - run.first_ms
        is_blocked = run.blocked >= self.BLOCKED_SHARE_MIN * run.requests and run.waited_ms >= self.BLOCKED_SHARE_MIN * span_ms
        if run.requests >= self.REQUESTS_MIN and span_ms >= self.SPAN_MS_MIN and is_blocked:
            text = translatable(
                "{client} took {span} to send {count:,} records, one per request. Most were created just as the previous one was "
                "acknowledged, so it probably waits for each acknowledgment."
            ).format(client=seen.client, span=seconds(span_ms), count=run.requests)
            self.report(seen.client, text, proof=[seen.id])


class BusyFetching(ClientDiagnosis):
    """Detects a consumer whose configs turn long polling into a busy loop."""

    kind = "busy-fetching"
    lesson = "batches"
    title = translatable("Excessive empty fetches")
    advice = translatable("Increase {setting} so that the broker can hold each request until records arrive.")
    setting = "fetch.max.wait.ms"
    severity = "hint"
    apis = (ApiKey.FETCH,)
    includes_quiet_fetches = True
    rests_on_timing = True
    WINDOW_MS: Final = 10_000
    FETCHES_MIN: Final = 500
    WAIT_MS_MIN: Final = 10

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        if not seen.row.is_idle or (request := seen.request) is None or (request.max_wait >= self.WAIT_MS_MIN and request.min_bytes > 0):
            return
        burst = self._bursts.add(seen.connection, seen, self.WINDOW_MS)
        if burst.count >= self.FETCHES_MIN:
            text = translatable("{client} sent about {count:,} Fetch requests that returned no records within {span}.")
            text = text.format(client=seen.client, count=burst.count, span=burst.span)
            self.report(seen.client, text, proof=[burst.first, seen.id], setting=None if request.min_bytes > 0 else "fetch.min.bytes")


DIAGNOSES: Final = (ClientPerTask, WaitsForEachRecord, BusyFetching)
