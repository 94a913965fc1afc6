"""Detects producer configs and usage patterns that reduce throughput or weaken delivery guarantees."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.analysis.findings.bursts import Bursts
from kafkalab.analysis.findings.clients import CLUSTER, Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, listed, seconds
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.partitions import PartitionFacts
from kafkalab.engine.capture.packing import CLOSED
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey, ApiRole, apis_with
from kafkalab.engine.telemetry.events import Event, TransactionTimedOut
from kafkalab.engine.telemetry.findings import Finding, RequestId
from kafkalab.engine.telemetry.levels import PartitionKey, RulesKey
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery
from kafkalab.engine.telemetry.rules import RuleChanged


class ProducerPerRecord(ClientDiagnosis):
    """Detects an application that creates a new producer for each record. The symptom is a series of connections that each send one record
    and then close.
    """

    kind = "producer-per-record"
    title = translatable("New producer per record")
    explains = ("reconnect-storm", "login-storm", "tiny-batches")
    advice = translatable("Create one producer and reuse it. Every new producer must connect and fetch metadata before it can send.")
    apis = (ApiKey.PRODUCE, CLOSED)
    WINDOW_MS: Final = 60_000
    HINT_FROM: Final = 10
    WARNING_FROM: Final = 100
    """The number of single-use producers at which the severity rises to a warning. It is high enough that a test suite with one producer
    per test rarely reaches it on a single topic.
    """

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        # Maps each connection to the topic and request id of its only record, or to None if it has produced several records.
        self._only: Recent[ConnectionId, tuple[str, RequestId] | None] = Recent()
        self._last_closed: Recent[tuple[Client, str], tuple[int, float]] = Recent()  # node id and monotonic close time
        self._bursts = Bursts()

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if row.api_key == ApiKey.PRODUCE:
            is_only = seen.connection not in self._only and seen.weight == 1 and sum(part.record_count for part in seen.partitions) == 1
            self._only[seen.connection] = (row.topics[0], seen.id) if is_only and row.topics else None
            return
        only = self._only.pop(seen.connection, None)
        if only is not None and row.cause is ClosingCause.CLIENT:
            topic, request = only
            family = seen.client.family
            key = family, topic
            node_id, closed_ms = self._last_closed.get(key, (row.node_id, 0.0))
            self._last_closed[key] = (row.node_id, row.arrived_ms)
            # Ignore overlapping connections to different nodes. They may belong to a single producer, which connects to each partition
            # leader.
            if node_id != row.node_id and row.connection.opened_ms < closed_ms:
                return
            burst = self._bursts.add(key, seen, self.WINDOW_MS)
            if burst.count >= self.HINT_FROM:
                text = translatable(
                    "{client} closed {count} connections within {span}, each after sending one record to {topic}. It is probably "
                    "creating a new producer for every record."
                ).format(client=family, count=burst.count, span=burst.span, topic=topic)
                severity = self.graded(burst.client, topic, is_warning=burst.count >= self.WARNING_FROM)
                self.report(burst.client, text, subject=topic, topic=topic, proof=[request, seen.id], severity=severity)


class TinyBatches(ClientDiagnosis):
    """Detects a producer that sends many small Produce requests with about one record each. Low-rate producers are not reported, because
    they have nothing to batch.
    """

    kind = "tiny-batches"
    title = translatable("Tiny batches")
    advice = translatable("Avoid flushing or waiting after each record, so that batches can fill up. See {setting}.")
    setting = "linger.ms"
    severity = "hint"
    apis = (ApiKey.PRODUCE,)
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
        burst = self._bursts.add(seen.client, seen, self.WINDOW_MS, records=records, size=seen.row.request_size)
        mean_records, mean_size = burst.sums["records"] / burst.count, burst.sums["size"] // burst.count
        if burst.count >= self.REQUESTS_MIN and mean_records <= self.RECORDS_PER_REQUEST_MAX and mean_size <= self.BYTES_PER_REQUEST_MAX:
            text = translatable(
                "{client} sent {count:,} Produce requests within {span}, averaging {records:.1f} records and {size} bytes each."
            ).format(client=seen.client, count=burst.count, span=burst.span, records=mean_records, size=mean_size)
            self.report(seen.client, text, proof=[burst.first, seen.id])


class _SeenWrite(NamedTuple):
    request: RequestId
    is_certain: bool  # the leader is known to have appended the batch
    is_excused: bool  # the write coincided with a cluster fault


@dataclass(slots=True)
class _Unconfirmed:
    """The writes that a client sent to one partition without receiving a successful response."""

    write: _SeenWrite
    max_timestamp: int
    prints: Counter[int]
    # The connection on which the response was lost. Later batches on this connection are not retries, because they were already pipelined
    # behind this batch.
    lost_on: ConnectionId | None


class DuplicatesByRetry(ClientDiagnosis):
    """Detects a non-idempotent producer whose retries have created, or may have created, duplicate records."""

    kind = "retries-without-idempotence"
    title = translatable("Retries without idempotence")
    advice = translatable("Enable idempotence so that the leader can deduplicate retries. See {setting}.")
    setting = "enable.idempotence"
    apis = (ApiKey.PRODUCE,)
    events = (RuleChanged,)
    includes_faulted_requests = True
    PRINTS_MAX: Final = 1_000
    _AFTER_APPEND: Final = (Errors.REQUEST_TIMED_OUT, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._unconfirmed: Recent[tuple[Client, str, int], _Unconfirmed] = Recent(100)
        # Acknowledged batches, keyed by client, topic, partition and batch CRC.
        self._confirmed: Recent[tuple[Client, str, int, int], tuple[float, RequestId]] = Recent()
        self._totals: Recent[tuple[Client, str], Counter[bool]] = Recent(200)  # the number of confirmed and suspected duplicates
        # Caches each rule's after_work flag by rule id, because the rule may be deleted later.
        self._after_work: Recent[int, bool] = Recent()

    def on_event(self, event: Event) -> None:
        assert isinstance(event, RuleChanged)
        self._after_work[event.rule_id] = event.rule.after_work

    def review(self) -> None:
        if (level := self.cluster.view.get(RulesKey())) is not None:
            self._after_work.update((active.id, active.rule.after_work) for active in level.rules)

    def on_request(self, seen: Seen) -> None:
        if seen.row.delivery is Delivery.NOT_EXPECTED:
            return
        for part in seen.partitions:
            if not part.batches or (header := part.batches[0].header).producer_id >= 0 or (write := self._write(seen, part)) is None:
                continue
            key = (seen.client, part.topic, part.partition)
            is_confirmed = seen.row.is_delivered and not part.error_code
            earlier = self._unconfirmed.get(key)
            lost_on = None if seen.row.is_delivered else seen.connection
            if earlier is not None and earlier.lost_on != seen.connection and header.base_timestamp <= earlier.max_timestamp:
                doubled = earlier.prints & self._fingerprints(part)
                earlier.prints -= doubled
                # If only part of the batch was captured, use the batch CRC as a single fingerprint for all its records.
                count = header.record_count if header.crc in doubled else doubled.total()
                self._report(seen.client, part, count, earlier.write, write)
            if is_confirmed:
                self._confirmed[(*key, header.crc)] = (seen.at_ms, seen.id)
            elif (retry := self._confirmed.get((*key, header.crc))) is not None and retry[0] > seen.at_ms:
                # The original request was delayed, and completed only after its retry had succeeded.
                self._report(seen.client, part, header.record_count, write, _SeenWrite(retry[1], is_certain=True, is_excused=False))
            elif earlier is None or not earlier.prints or len(earlier.prints) >= self.PRINTS_MAX:
                self._unconfirmed[key] = _Unconfirmed(write, header.max_timestamp, self._fingerprints(part), lost_on)
            else:
                earlier.write, earlier.max_timestamp = write, max(earlier.max_timestamp, header.max_timestamp)
                earlier.prints += self._fingerprints(part)
                earlier.lost_on = lost_on

    def _write(self, seen: Seen, part: PartitionFacts) -> _SeenWrite | None:
        """Describe a write to a partition. Return None if the leader definitely did not append the batch."""
        row = seen.row
        is_certain = part.offset >= 0 and not part.error_code
        if row.rule is not None and not is_certain:
            return _SeenWrite(seen.id, is_certain=True, is_excused=False) if self._after_work.get(row.rule.rule_id) else None
        follows_lost_response = row.delivery is Delivery.UNANSWERED and row.cause is ClosingCause.RULE
        if follows_lost_response or (part.error_code and part.error_code not in self._AFTER_APPEND):
            return None
        is_calm = row.cause is ClosingCause.CLIENT and self.cluster.calm_ms > self.cluster.now_ms - seen.at_ms
        return _SeenWrite(seen.id, is_certain, is_excused=row.rule is None and not is_calm)

    def _fingerprints(self, part: PartitionFacts) -> Counter[int]:
        """Compute one fingerprint per record, because librdkafka may regroup records into different batches when it retries."""
        records = islice(part.records(), self.PRINTS_MAX)
        return Counter([hash((record.timestamp, record.key, record.value)) for record in records] or [part.batches[0].header.crc])

    def _report(self, client: Client, part: PartitionFacts, count: int, first: _SeenWrite, retry: _SeenWrite) -> None:
        # During a failover, even a healthy producer may have to retry. Report such a retry only if it definitely created duplicates.
        if not count or (first.is_excused and not (first.is_certain and retry.is_certain)):
            return
        totals = self._totals.setdefault((client, part.topic), Counter())
        totals[first.is_certain and retry.is_certain] += count
        text = translatable("{client} sent records to {partition}, received no acknowledgment, and resent them with idempotence disabled.")
        text = joined(
            (
                text.format(client=client, partition=part),
                translatable("Records written twice: {count}.").format(count=totals[True]) if totals[True] else "",
                translatable("Records that may have been written twice: {count}.").format(count=totals[False]) if totals[False] else "",
            ),
            " ",
        )
        # If a failover caused the retries, report a hint rather than a warning. Such duplicates are expected, because librdkafka and
        # aiokafka disable idempotence by default.
        severity = self.graded(client, part.topic, is_warning=first.is_certain and retry.is_certain and not first.is_excused)
        self.report(client, text, subject=part.topic, topic=part.topic, proof=[first.request, retry.request], severity=severity)


class AcksAllOnOneReplica(ClientDiagnosis):
    """Detects acks=all writes to a replicated topic with min.insync.replicas=1.

    min.insync.replicas defaults to 1 for every topic, so a single finding is reported for the whole cluster. The finding stays active until
    the topic configs change.
    """

    kind = "acks-all-one-replica"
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
        for part in seen.partitions if seen.row.is_delivered else ():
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
    title = translatable("Duplicate transactional id")
    explains = ("PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH")
    advice = translatable("Give each running producer its own {setting}.")
    setting = "transactional.id"
    apis = (*apis_with(ApiRole.WRITE, ApiRole.TRANSACTION), ApiKey.TXN_OFFSET_COMMIT)
    _FENCED: Final = (Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._starts: Recent[str, _ProducerStart] = Recent()

    def on_request(self, seen: Seen) -> None:
        row, name = seen.row, seen.row.transactional_id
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
    title = translatable("Transaction timed out")
    explains = ("PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH", "INVALID_TXN_STATE")
    advice = translatable("Commit sooner, or increase {setting} (the maximum is the broker's transaction.max.timeout.ms).")
    setting = "transaction.timeout.ms"
    apis = apis_with(ApiRole.WRITE, ApiRole.TRANSACTION)
    events = (TransactionTimedOut,)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._latest: Recent[str, tuple[Client, ConnectionId, RequestId]] = Recent()  # keyed by transactional id

    def on_request(self, seen: Seen) -> None:
        if seen.row.transactional_id and not seen.row.error_code:
            self._latest[seen.row.transactional_id] = (seen.client, seen.connection, seen.id)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, TransactionTimedOut)
        if event.transactional_id not in self._latest or self.cluster.calm_ms < event.timeout_ms:
            return
        client, connection, request = self._latest[event.transactional_id]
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
