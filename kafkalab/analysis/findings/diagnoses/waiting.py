"""Diagnoses clients that see no errors but receive no records. The cause may be the topic, the consumer group or a broker's advertised
address.
"""

from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.analysis.applications.identities import has_trait
from kafkalab.analysis.applications.state import ConnectionId, Verdict
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import EVERY_API, ClientDiagnosis, listed, seconds
from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import RequestId, Severity
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.telemetry.frameworks import is_streams_topic

_BOOTSTRAP_APIS: Final = frozenset(
    {*apis_with(ApiRole.HANDSHAKE, ApiRole.REPORT), ApiKey.METADATA, ApiKey.FIND_COORDINATOR, ApiKey.INIT_PRODUCER_ID}
)
"""The APIs that a client can call before it has connected to any broker other than the bootstrap server."""
_LOOPBACK: Final = ("localhost", "127.0.0.1", "::1")


class NoPartitions(ClientDiagnosis):
    """Detects a consumer that has no assignment even though its group is stable, because there are not enough partitions for all
    members.
    """

    kind = "no-partitions"
    lesson = "groups"
    title = translatable("No partitions assigned")
    advice = translatable(
        "Each partition is assigned to only one consumer in a group. Add partitions, run fewer consumers, or give this consumer its "
        "own {setting}."
    )
    setting = "group.id"
    severity = "hint"
    lasts_ms = 0

    def review(self) -> None:
        for name, group in self.cluster.groups.items():
            if group.state != "Stable" or group.streams is not None:
                continue
            members = list(self.cluster.members_of(group))
            if all(self._may_idle(member.client) for _, member in members):
                continue
            idle = {member.client: member for state, member in members if not state.assignment and not state.target}
            for client in {member.client for _, member in members} - idle.keys():
                self.resolve(client, name)
            for client, member in idle.items():
                counts = [self.cluster.topics[topic].partitions for topic in member.topics if topic in self.cluster.topics]
                rivals = sum(bool(other.topics & member.topics) for _, other in members)
                if not counts or rivals <= max(counts):
                    continue
                if any(state.assignment and other.client == client for state, other in members):
                    text = translatable(
                        "Some consumers of {client} have no partitions assigned in group {group}: {members} members share {topics} "
                        "(partition count: {count})."
                    )
                else:
                    text = translatable(
                        "{client} has no partitions assigned in group {group}: {members} members share {topics} (partition count: {count})."
                    )
                text = text.format(client=client, group=name, members=rivals, topics=listed(sorted(member.topics)), count=sum(counts))
                if rivals > sum(counts):
                    self.report(client, text, subject=name, group=name, proof=[member.join])
                else:
                    advice = translatable(
                        "The current assignor distributes each topic's partitions separately. Use {setting} to switch to a "
                        "round-robin or sticky assignor."
                    )
                    setting = "partition.assignment.strategy"
                    self.report(client, text, subject=name, group=name, proof=[member.join], advice=advice, setting=setting)

    def _may_idle(self, client: Client) -> bool:
        return has_trait(self.cluster.applications.by_name.get(client.application), client.client_id, "idle-on-purpose")


class _MissingTopic(NamedTuple):
    first_ms: float
    may_be_created: bool
    request: RequestId
    filled_ms: float | None = None  # when the topic was first seen to exist and to hold records


class UnknownTopic(ClientDiagnosis):
    """Detects a consumer that requests a nonexistent topic. A librdkafka consumer does not even join its group if the topic is missing."""

    kind = "unknown-topic"
    lesson = "first-record"
    title = translatable("Topic does not exist")
    advice = translatable("Correct the name in the subscription, or create the topic.")
    warns_after_ms = 5_000
    lasts_ms = 0
    apis = (ApiKey.METADATA, ApiKey.FIND_COORDINATOR)
    CREATION_MS: Final = 2_000
    """How long to wait before reporting a missing topic if the client allows auto-creation. A topic that is being auto-created briefly
    appears as unknown.
    """
    NOTICES_WITHIN_MS: Final = 10_000
    """How long a new topic may hold records before a consumer that still believes it missing is reported."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._groups: Recent[tuple[Client, str], str] = Recent(CLIENTS_MAX)  # keyed by client and instance
        self._missing: Recent[tuple[Client, str, str], _MissingTopic] = Recent(200)  # keyed by client, instance and topic

    def on_request(self, seen: Seen) -> None:
        if seen.row.groups:
            self._groups[seen.client, seen.row.instance] = seen.row.groups[0]
        elif seen.row.api_key == ApiKey.METADATA and (seen.row.error_code or self._missing) and seen.request is not None:
            for topic in () if seen.response is None else seen.response.topics:
                if not topic.error_code and (key := (seen.client, seen.row.instance, topic.name)) in self._missing:
                    del self._missing[key]
                    self.resolve(seen.client, topic.name)
                if topic.name and topic.error_code == Errors.UNKNOWN_TOPIC_OR_PARTITION:
                    missing = _MissingTopic(seen.at_ms, seen.request.allow_auto_topic_creation, seen.id)
                    self._missing.setdefault((seen.client, seen.row.instance, topic.name), missing)

    def review(self) -> None:
        connected = self.cluster.clients() if self._missing else set()
        for (client, instance, topic), missing in list(self._missing.items()):
            group = self._groups.get((client, instance))
            # Skip members of streams groups, because their coordinator creates the internal topics and reports missing source topics.
            # With the classic protocol, Kafka Streams asks for its internal topics before it creates them.
            is_streams = any(member.protocol == "streams" for member in self.cluster.members.of_client(client, 0))
            is_settled = is_streams or is_streams_topic(topic, [group or ""])
            is_settled |= topic in self.cluster.topics and not self._ignores(client, group, topic)
            if is_settled:
                self.resolve(client, topic)
            elif topic in self.cluster.topics:
                self._check_unnoticed((client, instance, topic), missing, group or "")
            elif group is not None and (not missing.may_be_created or self.cluster.now_ms - missing.first_ms >= self.CREATION_MS):
                text = translatable("{client} in group {group} requested topic {topic}, which does not exist.")
                text = joined((text.format(client=client, group=group, topic=topic), self.cluster.nearest_topic(topic)), " ")
                verdict = Verdict("failing", translatable("It requests topic {topic}, which does not exist.").format(topic=topic))
                self.report(client, text, subject=topic, group=group, topic=topic, proof=[missing.request], verdict=verdict)
            if is_settled or client not in connected:
                del self._missing[client, instance, topic]

    def _ignores(self, client: Client, group: str | None, topic: str) -> bool:
        """Whether a consumer that was told that a topic is missing has neither read nor written it."""
        application = self.cluster.applications.by_name.get(client.application)
        if group is None or application is None:
            return False
        return topic not in application.writings and all(reading.topic != topic for reading in application.readings.values())

    def _check_unnoticed(self, key: tuple[Client, str, str], missing: _MissingTopic, group: str) -> None:
        """Report a consumer that has not refreshed its metadata since its topic was created. By default, that takes five minutes."""
        (client, _, topic), cluster = key, self.cluster
        replicas = (cluster.leader_replica(topic, index) for index in range(cluster.topics[topic].partitions))
        if missing.filled_ms is None and any(replica is not None and replica.high_watermark for replica in replicas):
            self._missing[key] = missing._replace(filled_ms=cluster.now_ms)
        is_overdue = missing.filled_ms is not None and cluster.now_ms - missing.filled_ms >= self.NOTICES_WITHIN_MS
        if not is_overdue or cluster.excuses(client.application, self.NOTICES_WITHIN_MS):
            self.resolve(client, topic)
            return
        text = translatable("{client} requested topic {topic} before it existed, and has not noticed that it now holds records.")
        self.report(
            client,
            text.format(client=client, topic=topic),
            subject=topic,
            group=group,
            topic=topic,
            proof=[missing.request],
            advice=translatable("Restart the application. To avoid this error, create its topics before it starts."),
            verdict=Verdict("stuck", translatable("It has not noticed that topic {topic} exists now.").format(topic=topic)),
        )


@dataclass(slots=True)
class _Referral:
    first_ms: float
    request: RequestId
    node_id: int
    address: str
    reached_at: str
    is_elsewhere: bool  # The broker's advertised address differs from the address that the client connected to
    is_local: bool  # The client is a process on this machine
    group: str = ""
    lookups: int = 0
    last_ms: float = 0.0
    connection: ConnectionId | None = None  # the connection of the latest lookup
    bootstraps: int = 0  # how many connections in quick succession a client that may be behind a proxy has used for lookups


class AddressNotReached(ClientDiagnosis):
    """Detects a client that received a broker's advertised address but still connects only to its bootstrap address.

    Behind a proxy, the socket does not show which address the client dialed. The evidence is then that it keeps bootstrapping again.
    """

    kind = "address-not-reached"
    lesson = "bootstrap"
    title = translatable("Broker address unreachable")
    advice = translatable(
        "Brokers must advertise an address that the client can reach. Check --advertised-host or the broker config {setting}."
    )
    setting = "advertised.listeners"
    warns_after_ms = 5_000
    lasts_ms = 0
    apis = EVERY_API
    includes_faulted_requests = True
    rests_on_timing = True
    CONNECTS_WITHIN_MS: Final = 2_000
    LOOKUPS_MIN: Final = 5

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._referrals: Recent[Client, _Referral] = Recent()
        self._working: Recent[Client, None] = Recent()
        self._informed: Recent[Client, ConnectionId] = Recent()  # the connection on which each client last received the brokers' addresses
        self._locally_reached: Recent[str, None] = Recent(200)  # the addresses to which a process on this machine has connected

    def on_request(self, seen: Seen) -> None:
        row, referral = seen.row, self._referrals.get(seen.client)
        if row.connection.known_by == "process":
            self._locally_reached[row.connection.local_address] = None
        if row.api_key == ApiKey.METADATA and row.is_delivered and seen.client not in self._working:
            self._informed[seen.client] = seen.connection
        if row.api_key not in _BOOTSTRAP_APIS or (
            referral and referral.is_elsewhere and _is_same_address(row.connection.local_address, referral.address)
        ):
            self._working[seen.client] = None
            if self._referrals.pop(seen.client, None):
                self.resolve(seen.client)
        elif seen.client in self._working or not (row.topics or row.groups) or row.error_code or not self._knows_addresses(seen):
            return
        elif row.api_key in (ApiKey.METADATA, ApiKey.FIND_COORDINATOR) and seen.response is not None:
            is_hidden = row.connection.known_by == "client-id"
            is_again = is_hidden and referral is not None and seen.at_ms - referral.last_ms < self.CONNECTS_WITHIN_MS
            # If the first lookup named the broker that the client was already connected to, a later one may name another.
            if referral is not None and _is_same_address(referral.address, referral.reached_at):
                latest = _referral_of(seen)
                if not is_again or (latest is not None and latest.address != referral.address):
                    referral = latest
            if referral := referral or _referral_of(seen):
                referral.group = next(iter(row.groups), referral.group)
                # Any client looks up its coordinator again and again during a failover.
                referral.lookups += row.api_key == ApiKey.FIND_COORDINATOR and not self.cluster.excuses(seen.client.application)
                if not is_again or self.cluster.excuses(seen.client.application):
                    referral.bootstraps = 0
                elif seen.connection != referral.connection:
                    referral.bootstraps += 1
                referral.last_ms = seen.at_ms
                referral.connection = seen.connection
                self._referrals[seen.client] = referral

    def _knows_addresses(self, lookup: Seen) -> bool:
        """Whether a client has been told where the brokers are.

        librdkafka closes its bootstrap connection as soon as it has the metadata, often before its coordinator lookup is answered.
        """
        return lookup.row.is_delivered or (lookup.row.rule is None and self._informed.get(lookup.client) == lookup.connection)

    def review(self) -> None:
        connected = self.cluster.clients() if self._referrals else set()
        for client, referral in list(self._referrals.items()):
            waited_ms = self.cluster.now_ms - referral.first_ms
            # Clients often close and reopen their bootstrap connection.
            is_present = client in connected or self.cluster.now_ms - referral.last_ms < self.CONNECTS_WITHIN_MS
            if not is_present and waited_ms > self.warns_after_ms:
                del self._referrals[client]
            elif (
                is_present
                and waited_ms >= self.CONNECTS_WITHIN_MS
                and not self.cluster.excuses(client.application, self.CONNECTS_WITHIN_MS)
            ):
                self._examine(client, referral, is_connected=client in connected)

    def _examine(self, client: Client, referral: _Referral, *, is_connected: bool) -> None:
        is_bootstrapping = self.cluster.now_ms - referral.last_ms < self.CONNECTS_WITHIN_MS
        if is_bootstrapping and referral.bootstraps >= self.LOOKUPS_MIN:
            text = translatable(
                "{client} has kept reconnecting to look up the brokers for {span}, and has done nothing else. It probably connects through "
                "a proxy and cannot reach {address}, the advertised address of broker {node}."
            )
        elif self._stays_at_bootstrap(client, referral) and (is_connected or referral.lookups >= self.LOOKUPS_MIN):
            text = translatable(
                "{client} bootstrapped from {bootstrap} {span} ago but has not contacted any broker since. It probably cannot "
                "reach {address}, the advertised address of broker {node}."
            )
        else:
            return
        span = seconds(self.cluster.now_ms - referral.first_ms)
        text = text.format(client=client, bootstrap=referral.reached_at, node=referral.node_id, address=referral.address, span=span)
        # If the client has no group, report a hint instead of a warning. It could be an idle producer, which needs only its bootstrap
        # connection. A healthy consumer, by contrast, always connects to its coordinator.
        severity: Severity | None = None if referral.group else "hint"
        verdict = Verdict("failing", translatable("It has not reached the broker at {address}.").format(address=referral.address))
        self.report(client, text, group=referral.group, proof=[referral.request], severity=severity, verdict=verdict)

    def _stays_at_bootstrap(self, client: Client, referral: _Referral) -> bool:
        if _is_same_address(referral.address, referral.reached_at):
            return False
        if referral.is_local and any(_is_same_address(referral.address, address) for address in self._locally_reached):
            # The address works from this machine, so the client is only slow.
            return False
        return (referral.is_elsewhere or referral.lookups >= self.LOOKUPS_MIN) and not self._is_connected_to(client, referral.address)

    def _is_connected_to(self, client: Client, address: str) -> bool:
        connections = (connection for connection in self.cluster.connections.values() if Client.of(connection) == client)
        return any(_is_same_address(connection.local_address, address) for connection in connections)


def _referral_of(seen: Seen) -> _Referral | None:
    response, here = seen.response, seen.row.node_id
    brokers = response.brokers if seen.row.api_key == ApiKey.METADATA else response.coordinators or [response]
    if not brokers:
        return None
    broker = next((broker for broker in brokers if broker.node_id == here), brokers[0])
    address, reached_at = f"{broker.host}:{broker.port}", seen.row.connection.local_address
    is_elsewhere = broker.node_id == here and not _is_same_address(address, reached_at)
    is_local = seen.row.connection.known_by == "process"
    return _Referral(seen.at_ms, seen.id, broker.node_id, address, reached_at, is_elsewhere, is_local)


def _is_same_address(address: str, other: str) -> bool:
    (host, _, port), (other_host, _, other_port) = address.rpartition(":"), other.rpartition(":")
    host, other_host = host.strip("[]"), other_host.strip("[]")
    return port == other_port and (host == other_host or (host in _LOOPBACK and other_host in _LOOPBACK))


DIAGNOSES: Final = (NoPartitions, UnknownTopic, AddressNotReached)
