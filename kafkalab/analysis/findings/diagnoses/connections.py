"""Diagnoses problems common to all clients: request storms, leaked connections, stale leaders, removed API versions and throttling."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from kafkalab.analysis.findings.bursts import Bursts, counted
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, seconds
from kafkalab.analysis.findings.libraries import BASED_ON_LIBRDKAFKA, KAFKA_PYTHON, SARAMA
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.capture.packing import CLOSED, OPENED
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.telemetry.levels import ConnectionKey, ConnectionLevel, PartitionKey
from kafkalab.engine.telemetry.ring import ClosingCause


def _connection_state(cluster: ClusterMirror, connection: ConnectionId) -> ConnectionLevel | None:
    node_id, _, connection_id = connection
    return cluster.view.get(ConnectionKey(node_id, connection_id))


class MetadataStorm(ClientDiagnosis):
    """Detects a connection that repeatedly requests the same metadata even though the responses contain no error."""

    kind = "metadata-storm"
    lesson = "bootstrap"
    title = translatable("Excessive metadata requests")
    advice = translatable(
        "Avoid looking up topics or partitions for every record, and check {setting}. The client library refreshes metadata automatically."
    )
    setting = "metadata.max.age.ms"
    apis = (ApiKey.METADATA,)
    skips_excused_requests = True
    WINDOW_MS: Final = 10_000
    HINT_FROM: Final = 100
    WARNING_FROM: Final = 500
    """The number of Metadata requests at which the severity rises from hint to warning. It is high enough that a test that polls every 50
    ms does not trigger the warning.
    """

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        if seen.row.error_code:
            return
        burst = self._bursts.add((seen.connection, hash(seen.row.topics)), seen, self.WINDOW_MS)
        if burst.count >= self.HINT_FROM:
            text = translatable(
                "{client} requested the same metadata from broker {node} {count} times within {span}, although the responses had no errors."
            )
            text = text.format(client=seen.client, node=seen.row.node_id, count=burst.count_text, span=burst.span)
            severity = self.graded(seen.client, is_warning=burst.count >= self.WARNING_FROM and self._moves_records(seen.client))
            self.report(seen.client, text, proof=[burst.first, seen.id], severity=severity)

    def _moves_records(self, client: Client) -> bool:
        """Whether an application writes or reads records. For a monitor, which does neither, asking for metadata is the job."""
        application = self.cluster.applications.by_name.get(client.application)
        return application is not None and bool(application.writings or application.readings)


class ReconnectStorm(ClientDiagnosis):
    """Detects a client that opens many short-lived connections.

    A test suite that creates a client per test produces the same pattern. To avoid false alarms, this is reported as a warning only if the
    connections were rejected.
    """

    kind = "reconnect-storm"
    lesson = "bootstrap"
    title = translatable("Excessive reconnects")
    advice = translatable(
        "Create one client and reuse it. If the client library is reconnecting by itself, fix the cause or increase {setting}."
    )
    setting = "reconnect.backoff.ms"
    apis = (CLOSED,)
    skips_excused_requests = True
    WINDOW_MS: Final = 10_000
    CONNECTIONS_MIN: Final = 50
    BOOTSTRAP_CONNECTIONS_MAX: Final = 3
    """How many closed connections a client may have for each open connection before it is reported. Some are normal, because even a
    long-lived client may close its bootstrap connections at startup.
    """

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._bursts = Bursts()
        self._open: Counter[Client] = Counter()
        self._counted_ms = -1.0

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        family = seen.client.family
        is_short = row.arrived_ms - row.connection.opened_ms <= self.WINDOW_MS
        if not is_short or row.cause not in (ClosingCause.CLIENT, ClosingCause.REFUSED):
            return
        is_refused = row.cause is ClosingCause.REFUSED
        burst = self._bursts.add((family, is_refused), seen, self.WINDOW_MS)
        if burst.count < self.CONNECTIONS_MIN:
            return
        if not is_refused and self._is_bootstrapping(family):
            return
        if is_refused:
            text = translatable("Brokers closed {count:,} new connections from {client} within {span}. Most recent reason: {reason}")
        else:
            text = translatable(
                "{client} opened and closed {count:,} connections within {span}. It probably creates a client for each task, "
                "or is started again and again."
            )
        text = text.format(client=family, count=burst.count, span=burst.span, reason=row.detail)
        self.report(burst.client, text, subject=row.cause.value, proof=[burst.first, seen.id], severity="warning" if is_refused else "hint")

    def review(self) -> None:
        # Clients that start together can close their bootstrap connections before they open the others.
        for (client, subject), finding in list(self.findings.items()):
            if not finding.is_warning and not finding.is_resolved and self._is_bootstrapping(client.family):
                self.resolve(client, subject)

    def _is_bootstrapping(self, family: Client) -> bool:
        burst = self._bursts.get((family, False))
        return burst is not None and self.CONNECTIONS_MIN <= burst.count <= self.BOOTSTRAP_CONNECTIONS_MAX * self._open_connections(family)

    def _open_connections(self, family: Client) -> int:
        """Count the open connections from clients that match a client id pattern. The count is cached until the next analysis pass."""
        if self._counted_ms != self.cluster.now_ms:
            self._counted_ms = self.cluster.now_ms
            self._open = Counter(Client.of(connection).family for connection in self.cluster.connections.values())
        return self._open[family]


class LoginStorm(ClientDiagnosis):
    """Detects repeated authentication failures, or an excessive number of successful logins."""

    kind = "login-storm"
    lesson = "bootstrap"
    title = translatable("Excessive login attempts")
    advice = translatable("Fix the credentials in {setting}. Retrying with the same credentials will fail again.")
    setting = "sasl.jaas.config"
    apis = (ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE)
    WINDOW_MS: Final = 10_000
    LOGINS_MIN: Final = 50
    FAILURES_WINDOW_MS: Final = 60_000
    FAILURES_MIN: Final = 5

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._logins = Bursts()
        self._failures = Bursts()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        family = seen.client.family
        is_handshake = row.api_key == ApiKey.SASL_HANDSHAKE
        if row.error_code:
            burst = self._failures.add(family, seen, self.FAILURES_WINDOW_MS)
            if burst.count >= self.FAILURES_MIN:
                text = translatable(
                    "{client} failed to authenticate on listener {listener} {count} times within {span}. Most recent error: {error}."
                )
                text = text.format(
                    client=family, listener=row.connection.listener, count=burst.count_text, span=burst.span, error=row.error
                )
                advice = translatable("Set {setting} to a mechanism that is enabled on the listener.") if is_handshake else None
                setting = "sasl.mechanism" if is_handshake else None
                self.report(burst.client, text, subject="failed", proof=[burst.first, seen.id], advice=advice, setting=setting)
        elif is_handshake and not self.cluster.excuses(seen.client.application):
            burst = self._logins.add(family, seen, self.WINDOW_MS)
            if burst.count >= self.LOGINS_MIN:
                text = translatable("{client} made {count} login attempts on listener {listener} within {span}.")
                text = text.format(client=family, listener=row.connection.listener, count=burst.count_text, span=burst.span)
                advice = translatable("Create one client and reuse it, and check the broker config {setting}.")
                setting = "connections.max.reauth.ms"
                self.report(burst.client, text, proof=[burst.first, seen.id], severity="hint", advice=advice, setting=setting)


@dataclass(slots=True)
class _OpenConnection:
    opening: RequestId
    family: Client
    client: Client
    opened_ms: float
    used_ms: float
    requests: int = -1


class LeakedConnections(ClientDiagnosis):
    """Detects a client that has many connections to one broker, nearly all of them unused.

    Idle connections alone do not indicate a leak. A healthy consumer leaves its bootstrap connections idle, but uses its other connections.
    """

    kind = "leaked-connections"
    lesson = "bootstrap"
    title = translatable("Leaked connections")
    advice = translatable("Close clients that are no longer needed, or create one client and reuse it.")
    lasts_ms = 0
    apis = (OPENED,)
    rests_on_timing = True
    IDLE_MS: Final = 10_000
    BUSY_SHARE_MAX: Final = 0.1
    HINT_FROM: Final = 20
    WARNING_FROM: Final = 100

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._open: Recent[ConnectionId, _OpenConnection] = Recent(5_000)
        self._blamed: Recent[Client, Client] = Recent()  # maps a client id pattern to the client that the finding names

    def on_request(self, seen: Seen) -> None:
        self._open[seen.connection] = _OpenConnection(seen.id, seen.client.family, seen.client, seen.at_ms, seen.at_ms)

    def review(self) -> None:
        families: defaultdict[Client, dict[ConnectionId, _OpenConnection]] = defaultdict(dict)
        for connection, usage in list(self._open.items()):
            if connection in self.cluster.connections:
                families[usage.family][connection] = usage
            else:
                del self._open[connection]
        for family, connections in families.items():
            if len(connections) >= self.HINT_FROM:
                self._evaluate(family, connections)

    def _evaluate(self, family: Client, connections: dict[ConnectionId, _OpenConnection]) -> None:
        idle = [connection for connection, usage in connections.items() if self._is_idle(connection, usage)]
        idle_by_node = Counter(node_id for node_id, _, _ in idle)
        node_id, count = idle_by_node.most_common(1)[0] if idle else (-1, 0)
        # Count the connections that are still in use long after they were opened. Recent use alone is not enough, because a connection that
        # was just leaked has also been used recently.
        busy = sum(
            usage.used_ms - usage.opened_ms >= self.IDLE_MS and self.cluster.now_ms - usage.used_ms < self.IDLE_MS
            for usage in connections.values()
        )
        if busy > self.BUSY_SHARE_MAX * len(idle):
            if family in self._blamed:
                self.resolve(self._blamed[family])
        elif count >= self.HINT_FROM:
            text = translatable(
                "{client} has {count:,} connections to broker {node} that have been idle for {span}. It is probably creating clients "
                "without closing them."
            ).format(client=family, count=count, node=node_id, span=seconds(self.IDLE_MS))
            client = self._blamed.setdefault(family, connections[idle[0]].client)
            severity = self.graded(client, is_warning=count >= self.WARNING_FROM)
            self.report(client, text, proof=[connections[idle[at]].opening for at in (0, -1)], severity=severity)

    def _is_idle(self, connection: ConnectionId, usage: _OpenConnection) -> bool:
        """Return whether a connection is idle. Uses the node's request counter, because sampling may miss the connection's requests."""
        level = _connection_state(self.cluster, connection)
        if level is not None:
            # A client that the application no longer uses still pushes its metrics.
            requests = level.requests - sum(count for api, _, count in level.apis if api == "PushTelemetry")
            if level.in_flight or requests != usage.requests:
                usage.requests = requests
                usage.used_ms = self.cluster.now_ms
        return self.cluster.now_ms - usage.used_ms >= self.IDLE_MS


@dataclass(slots=True)
class _RejectedRequests:
    leader_epoch: int
    first_ms: float
    first: RequestId
    count: int = 0
    is_exact: bool = True


class FormerLeader(ClientDiagnosis):
    """Detects a client that keeps sending a partition's requests to a broker other than the partition leader."""

    kind = "former-leader"
    lesson = "failover"
    title = translatable("Requests sent to a former leader")
    advice = translatable("After this error, a client must refresh its metadata and switch to the new leader. Check {setting}.")
    setting = "metadata.max.age.ms"
    apis = (ApiKey.PRODUCE, ApiKey.FETCH, ApiKey.LIST_OFFSETS)
    REFUSALS_MIN: Final = 10
    SPAN_MS_MIN: Final = 5_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._refused: Recent[tuple[Client, int, str, int], _RejectedRequests] = Recent()

    def on_request(self, seen: Seen) -> None:
        if not seen.row.error_code:
            return
        node_id = seen.row.node_id
        for part in seen.partitions:
            state = self.cluster.view.get(PartitionKey(part.topic, part.partition))
            if part.error_code != Errors.NOT_LEADER_OR_FOLLOWER or state is None or state.leader in (-1, node_id):
                continue
            key = (seen.client, node_id, part.topic, part.partition)
            refused = self._refused.get(key)
            if refused is None or refused.leader_epoch != state.leader_epoch:
                refused = self._refused[key] = _RejectedRequests(state.leader_epoch, seen.at_ms, seen.id)
            refused.count += seen.weight
            refused.is_exact &= seen.weight == 1
            span_ms = seen.at_ms - refused.first_ms
            is_lasting = refused.count >= self.REFUSALS_MIN and span_ms >= self.SPAN_MS_MIN
            if is_lasting and not self.cluster.excuses(seen.client.application, self.SPAN_MS_MIN):
                count = counted(refused.count, is_exact=refused.is_exact)
                text = translatable(
                    "{client} sent {count} requests for {partition} to broker {node} in {span} and received "
                    "NOT_LEADER_OR_FOLLOWER. The leader is broker {leader}."
                ).format(client=seen.client, node=node_id, partition=part, count=count, span=seconds(span_ms), leader=state.leader)
                self.report(seen.client, text, subject=part.topic, topic=part.topic, proof=[refused.first, seen.id])


class RemovedVersion(ClientDiagnosis):
    """Detects requests that use an API version that was removed in Kafka 4.0 (KIP-896)."""

    kind = "removed-version"
    lesson = "bootstrap"
    title = translatable("API version removed in Kafka 4")
    advice = translatable("Upgrade the client library. Kafka 4 only supports clients that use the Kafka 2.1 protocol or later.")
    apis = (CLOSED,)

    def on_request(self, seen: Seen) -> None:
        if (refused := seen.row.connection.refused_version) is None:
            return
        api_key, version = refused
        spec = API_SPECS.get(api_key)
        if spec is None or not 0 <= version < spec.min_version:
            return
        text = translatable("{client} sent {api} version {version} and was disconnected. Since Kafka 4.0, the minimum version is {lowest}.")
        text = text.format(client=seen.client, api=spec.name, version=version, lowest=spec.min_version)
        advice = setting = None
        if self.cluster.library(seen.client) in (*BASED_ON_LIBRDKAFKA, KAFKA_PYTHON, SARAMA):
            advice = translatable(
                "Make sure that {setting} does not pin the client to an old Kafka version, or upgrade the client library."
            )
            setting = "api.version"
        self.report(seen.client, text, subject=spec.name, proof=[seen.id], advice=advice, setting=setting)


class ThrottledClient(ClientDiagnosis):
    """Detects a client that is throttled by a quota."""

    kind = "throttled"
    lesson = "full-buffer"
    title = translatable("Throttled by a quota")
    advice = translatable("Reduce the client's load, or increase its {setting} quota with kafka-configs.sh.")
    _QUOTAS: Final[Mapping[int, str]] = {
        ApiKey.PRODUCE: "producer_byte_rate",
        ApiKey.FETCH: "consumer_byte_rate",
        **dict.fromkeys((ApiKey.CREATE_TOPICS, ApiKey.CREATE_PARTITIONS, ApiKey.DELETE_TOPICS), "controller_mutation_rate"),
    }
    """The quota type that is assumed to throttle each API. It is used until telemetry reports which quota actually throttled the
    connection.
    """
    apis = tuple(_QUOTAS)
    includes_quiet_fetches = True
    WINDOW_MS: Final = 60_000
    WARNING_FROM_MS: Final = 1_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        # With acks=0, there is no response that reports the throttle time. The broker still delays the next request, so use that delay as
        # the throttle time.
        throttle_ms = round(seen.row.timing.throttled_ms) if seen.response is None else seen.response.throttle_time
        if throttle_ms <= 0:
            return
        level = _connection_state(self.cluster, seen.connection)
        quota = (level is not None and level.throttled.quota) or self._QUOTAS[seen.row.api_key]
        burst = self._bursts.add((seen.client, quota), seen, self.WINDOW_MS)
        longest_ms = burst.sums["longest"] = max(burst.sums["longest"], throttle_ms)
        text = translatable(
            "Broker {node} throttled {client}. The longest delay was {longest:,} ms. Number of requests throttled in {span}: {count}."
        )
        text = text.format(node=seen.row.node_id, client=seen.client, longest=longest_ms, span=burst.span, count=burst.count_text)
        quotas = () if level is None else level.quotas
        limit = next((applied.limit for applied in quotas if applied.name == quota), None)
        if limit is not None:
            text = joined((text, translatable("The client's {quota} quota is {limit:,.12g}.").format(quota=quota, limit=limit)), " ")
        severity = self.graded(seen.client, quota, is_warning=longest_ms >= self.WARNING_FROM_MS)
        self.report(seen.client, text, subject=quota, proof=[burst.first, seen.id], setting=quota, severity=severity)


DIAGNOSES: Final = (MetadataStorm, ReconnectStorm, LoginStorm, LeakedConnections, FormerLeader, RemovedVersion, ThrottledClient)
