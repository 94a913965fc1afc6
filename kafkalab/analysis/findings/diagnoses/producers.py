"""Detects producer configs and usage patterns that reduce throughput or weaken delivery guarantees."""

import math
from collections.abc import Iterator
from dataclasses import dataclass
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.applications.faults import AFTERMATH_MS
from kafkalab.analysis.findings.bursts import Bursts
from kafkalab.analysis.findings.clients import CLUSTER, Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, listed, seconds
from kafkalab.analysis.findings.ledger_growth import LedgerGrowth
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding, RequestId
from kafkalab.analysis.telemetry.ledger import LedgerEntriesKey, LedgerEntry, is_lower_bound
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.capture.packing import CLOSED
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.telemetry.events import Event, TransactionTimedOut
from kafkalab.engine.telemetry.levels import PartitionKey
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery


class ProducerPerRecord(ClientDiagnosis):
    """Detects an application that creates a new producer for each record. The symptom is a series of connections that each send one record
    and then close. A test suite with one producer per test does the same, so this is a hint.
    """

    kind = "producer-per-record"
    lesson = "batches"
    title = translatable("New producer per record")
    advice = translatable("Create one producer and reuse it. Every new producer must connect and fetch metadata before it can send.")
    severity = "hint"
    apis = (ApiKey.PRODUCE, CLOSED)
    rests_on_timing = True
    WINDOW_MS: Final = 60_000
    HINT_FROM: Final = 10

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        # Maps each connection to the topic and request id of its only record, or to None if it has produced several records.
        self._only: Recent[ConnectionId, tuple[str, RequestId] | None] = Recent()
        self._last_closed: Recent[tuple[Client, str, str], tuple[int, float]] = Recent()  # node id and monotonic close time
        self._skipped_ms: Recent[Client, float] = Recent()  # the monotonic time up to which some Produce requests were not sampled
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if row.api_key == ApiKey.PRODUCE:
            if seen.weight > 1:
                self._skipped_ms[seen.client] = row.arrived_ms
            is_only = seen.connection not in self._only and sum(part.record_count for part in seen.partitions) == 1
            self._only[seen.connection] = (row.topics[0], seen.id) if is_only and row.topics else None
            return
        only = self._only.pop(seen.connection, None)
        is_fully_sampled = row.connection.opened_ms > self._skipped_ms.get(seen.client, -math.inf)
        if only is not None and is_fully_sampled and row.cause is ClosingCause.CLIENT:
            topic, request = only
            family = seen.client.family
            # A script that is run again and again has no producer that it could reuse.
            key = family, row.instance, topic
            node_id, closed_ms = self._last_closed.get(key, (row.node_id, 0.0))
            self._last_closed[key] = (row.node_id, row.arrived_ms)
            # Ignore overlapping connections to different nodes. They may belong to a single producer, which connects to each partition
            # leader.
            if node_id != row.node_id and row.connection.opened_ms < closed_ms:
                return
            burst = self._bursts.add(key, seen, self.WINDOW_MS)
            if burst.count >= self.HINT_FROM:
                if row.instance.isdigit():
                    text = translatable(
                        "{client} closed {count} connections within {span}, each after sending one record to {topic}. It is probably "
                        "creating a new producer for every record."
                    )
                else:
                    text = translatable(
                        "{client} closed {count} connections within {span}, each after sending one record to {topic}. It probably "
                        "creates a new producer for every record, or is started once for each record."
                    )
                text = text.format(client=family, count=burst.count, span=burst.span, topic=topic)
                self.report(burst.client, text, subject=topic, topic=topic, proof=[request, seen.id])


class TinyBatches(ClientDiagnosis):
    """Detects a producer that sends many small Produce requests with about one record each. Low-rate producers are not reported, because
    they have nothing to batch.
    """

    kind = "tiny-batches"
    lesson = "batches"
    title = translatable("Tiny batches")
    advice = translatable("Avoid flushing or waiting after each record, so that batches can fill up. See {setting}.")
    setting = "linger.ms"
    severity = "hint"
    apis = (ApiKey.PRODUCE,)
    rests_on_timing = True
    WINDOW_MS: Final = 5_000
    REQUESTS_MIN: Final = 500
    RECORDS_PER_REQUEST_MAX: Final = 1.5
    BYTES_PER_REQUEST_MAX: Final = 2_048

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        if seen.row.error_code or not seen.partitions:
            return
        records = sum(part.record_count for part in seen.partitions)
        burst = self._bursts.add(seen.client, seen, self.WINDOW_MS)
        # Give all samples the same weight. One sample can stand for thousands of skipped requests that look different.
        burst.sums.update(samples=1, records=records, size=seen.row.request_size)
        mean_records = burst.sums["records"] / burst.sums["samples"]
        mean_size = burst.sums["size"] // burst.sums["samples"]
        if burst.count >= self.REQUESTS_MIN and mean_records <= self.RECORDS_PER_REQUEST_MAX and mean_size <= self.BYTES_PER_REQUEST_MAX:
            text = translatable(
                "{client} sent {count} Produce requests within {span}. The sampled requests averaged {records:.1f} records and "
                "{size} bytes each."
            ).format(client=seen.client, count=burst.count_text, span=burst.span, records=mean_records, size=mean_size)
            self.report(seen.client, text, proof=[burst.first, seen.id])


@dataclass(slots=True)
class _Failure:
    """A client's latest sampled write to a topic that failed or got no response."""

    requests: list[RequestId]  # that write, and the client's next write to the topic
    is_by_rule: bool


class DuplicatesByRetry(ClientDiagnosis):
    """Reports the duplicates that the ledger has counted for a non-idempotent producer. Sampled requests only serve as examples."""

    kind = "retries-without-idempotence"
    lesson = "write-twice"
    title = translatable("Retries without idempotence")
    advice = translatable("Enable idempotence so that the leader can deduplicate retries. See {setting}.")
    setting = "enable.idempotence"
    apis = (ApiKey.PRODUCE,)
    includes_faulted_requests = True

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._duplicated = LedgerGrowth(cluster, "duplicated")
        self._failures: Recent[tuple[Client, str], _Failure] = Recent(200)

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        has_failed = bool(row.error_code) or not (row.is_delivered or row.delivery is Delivery.NOT_EXPECTED)
        for topic in row.topics:
            if has_failed:
                self._failures[seen.client, topic] = _Failure([seen.id], row.rule is not None or row.cause is ClosingCause.RULE)
            elif (failure := self._failures.get((seen.client, topic))) is not None and len(failure.requests) == 1:
                failure.requests.append(seen.id)

    def review(self) -> None:
        for client, topic, counts in self._duplicated.take():
            entry = max(self._entries(client, topic), key=attrgetter("last_ms"), default=None)
            if entry is None or entry.is_idempotent:
                continue
            if entry.error:
                text = translatable("{client} received {error} and resent records to {partition} with idempotence disabled.")
            else:
                text = translatable(
                    "{client} sent records to {partition}, received no acknowledgment, and resent them with idempotence disabled."
                )
            if is_lower_bound("duplicated", counts.limits):
                total = translatable("Records written twice: at least {count}.")
            else:
                total = translatable("Records written twice: {count}.")
            text = text.format(client=client, error=entry.error, partition=f"{topic}-{entry.partition}")
            failure = self._failures.get((client, topic), _Failure([], is_by_rule=False))
            # If a failover caused the retries, report a hint rather than a warning. Such duplicates are expected, because librdkafka and
            # aiokafka disable idempotence by default.
            is_excused = self.cluster.excuses(client.application, self.cluster.now_ms - entry.failed_ms + AFTERMATH_MS)
            severity = self.graded(client, topic, is_warning=failure.is_by_rule or not is_excused)
            text = joined((text, total.format(count=counts.duplicated)), " ")
            self.report(client, text, subject=topic, topic=topic, proof=failure.requests, severity=severity)

    def _entries(self, client: Client, topic: str) -> Iterator[LedgerEntry]:
        for partition in range(self.cluster.topics[topic].partitions):
            level = self.cluster.view.get(LedgerEntriesKey(topic, partition))
            if level is None:
                continue
            for entry in level.entries:
                if entry.kind == "duplicated" and (entry.application, entry.client_id) == client:
                    yield entry


class AcksAllOnOneReplica(ClientDiagnosis):
    """Detects acks=all writes to a replicated topic with min.insync.replicas=1.

    min.insync.replicas defaults to 1 for every topic, so a single finding is reported for the whole cluster. The finding stays active until
    the topic configs change.
    """

    kind = "acks-all-one-replica"
    lesson = "lose-a-record"
    title = translatable("acks=all with min.insync.replicas=1")
    advice = translatable(
        "Use 3 replicas and set the topic's {setting} to 2, so that writes fail instead of being stored on only one broker."
    )
    setting = "min.insync.replicas"
    severity = "hint"
    lasts_ms = 1
    apis = (ApiKey.PRODUCE,)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._topics: Recent[str, str] = Recent()  # topic -> description of the latest write that reached only one replica, if any

    def still_holds(self, finding: Finding) -> bool:
        return bool(self._topics)

    def on_request(self, seen: Seen) -> None:
        if not seen.row.is_delivered:
            return
        for part in seen.partitions:
            state = self.cluster.view.get(PartitionKey(part.topic, part.partition))
            if (
                part.error_code
                or seen.request.acks != -1
                or state is None
                or len(state.replicas) == 1
                or not self._has_min_isr_one(part.topic)
            ):
                continue
            if len(state.isr) == 1:
                self._topics[part.topic] = translatable(
                    "{client} wrote to {partition} with acks=all while only one of {replicas} replicas (broker {node}) was in "
                    "sync. The write succeeded because min.insync.replicas=1."
                ).format(client=seen.client, partition=part, node=state.isr[0], replicas=len(state.replicas))
                self._report(seen.id)
            elif part.topic not in self._topics:
                self._topics[part.topic] = ""
                self._report(seen.id)

    def review(self) -> None:
        fixed = [topic for topic in self._topics if not self._has_min_isr_one(topic)]
        for topic in fixed:
            del self._topics[topic]
        if fixed and self._topics:
            self._report()

    def _has_min_isr_one(self, name: str) -> bool:
        return (topic := self.cluster.topics.get(name)) is not None and topic.min_insync_replicas == 1

    def _report(self, *proof: RequestId) -> None:
        names = sorted(self._topics)
        text = translatable(
            "min.insync.replicas is 1 for {topics}. If the followers fail, acks=all writes will succeed even though only the leader "
            "has stored the records."
        ).format(topics=listed(names))
        example = next(filter(None, reversed(self._topics.values())), "")
        self.report(CLUSTER, joined((text, example), " "), topic=names[0] if len(names) == 1 else "", proof=proof)


class _ProducerStart(NamedTuple):
    client: Client
    producer_id: int
    epoch: int
    request: RequestId


class FencedByOtherProducer(ClientDiagnosis):
    """Detects a producer that was fenced because another producer started with a newer epoch.

    A producer that was fenced only because of a timeout or a restart is not reported.
    """

    kind = "fenced-by-twin"
    lesson = "exactly-once"
    title = translatable("Duplicate transactional id")
    advice = translatable("Give each running producer its own {setting}.")
    setting = "transactional.id"
    apis = (*apis_with(ApiRole.WRITE, ApiRole.TRANSACTION), ApiKey.TXN_OFFSET_COMMIT)
    _FENCED: Final = (Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._starts: Recent[str, _ProducerStart] = Recent()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        name = row.transactional_id
        if not name:
            return
        if row.error_code in self._FENCED and (twin := self._starts.get(name)) is not None:
            producer_id, epoch = _producer_of(seen)
            if producer_id == twin.producer_id and epoch < twin.epoch:
                text = translatable(
                    "{client} received {error} because another producer ({twin}) started with the same transactional id, {name}. This"
                    " bumped the producer epoch from {epoch} to {newer}."
                ).format(client=seen.client, error=row.error, epoch=epoch, twin=twin.client, name=name, newer=twin.epoch)
                self.report(seen.client, text, subject=name, proof=[twin.request, seen.id])
        # Only a request without a producer id indicates a new producer. An existing producer includes its id when it bumps its own epoch.
        elif row.api_key == ApiKey.INIT_PRODUCER_ID and not row.error_code and seen.response is not None and _producer_of(seen)[0] < 0:
            self._starts[name] = _ProducerStart(seen.client, seen.response.producer_id, seen.response.producer_epoch, seen.id)


class TransactionTimeout(ClientDiagnosis):
    """Detects a transaction that the coordinator aborted while its producer was still running."""

    kind = "transaction-timeout"
    lesson = "exactly-once"
    title = translatable("Transaction timed out")
    advice = translatable("Commit sooner, or increase {setting} (the maximum is the broker's transaction.max.timeout.ms).")
    setting = "transaction.timeout.ms"
    apis = apis_with(ApiRole.WRITE, ApiRole.TRANSACTION)
    events = (TransactionTimedOut,)
    rests_on_timing = True

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._latest: Recent[str, tuple[Client, ConnectionId, RequestId]] = Recent()  # keyed by transactional id

    def on_request(self, seen: Seen) -> None:
        if seen.row.transactional_id and not seen.row.error_code:
            self._latest[seen.row.transactional_id] = (seen.client, seen.connection, seen.id)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, TransactionTimedOut)
        if event.transactional_id not in self._latest:
            return
        client, connection, request = self._latest[event.transactional_id]
        if self.cluster.excuses(client.application, event.timeout_ms):
            return
        if connection in self.cluster.connections:
            text = translatable("{client} kept transaction {name} open for longer than {setting} ({limit}), so the coordinator aborted it.")
            text = text.format(client=client, name=event.transactional_id, setting=self.spelled(client), limit=seconds(event.timeout_ms))
            self.report(client, text, subject=event.transactional_id, proof=[request])


def _producer_of(seen: Seen) -> tuple[int, int]:
    """Return the producer id and epoch from a request. The values are -1 if the request does not include them."""
    request = seen.request
    if seen.row.api_key == ApiKey.PRODUCE:
        request = next((batch.header for part in seen.partitions for batch in part.batches), None)
    prefix = "v3_and_below_" if seen.row.api_key == ApiKey.ADD_PARTITIONS_TO_TXN else ""
    return getattr(request, f"{prefix}producer_id", -1), getattr(request, f"{prefix}producer_epoch", -1)


DIAGNOSES: Final = (ProducerPerRecord, TinyBatches, DuplicatesByRetry, AcksAllOnOneReplica, FencedByOtherProducer, TransactionTimeout)
