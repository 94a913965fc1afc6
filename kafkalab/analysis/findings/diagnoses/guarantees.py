"""Diagnoses client configs that weaken Kafka's ordering or isolation guarantees."""

from collections import deque
from typing import Final, NamedTuple

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.ledger_growth import LedgerGrowth
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import RequestId
from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import PartitionKey
from kafkalab.engine.telemetry.outlines import OutlineKey, TransactionRange


class _TransactionalBatch(NamedTuple):
    producer_id: int
    offset: int
    request: RequestId


class ReadsAborted(ClientDiagnosis):
    """Detects a read_uncommitted consumer that received records from an aborted transaction. The abort may have happened before or after
    the fetch.
    """

    kind = "reads-aborted"
    lesson = "exactly-once"
    title = translatable("Aborted records consumed")
    advice = translatable("Configure {setting} so that the consumer reads only committed records.")
    setting = "isolation.level"
    apis = (ApiKey.FETCH,)
    BATCHES_MAX: Final = 128

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._batches: Recent[tuple[Client, str, str, int], deque[_TransactionalBatch]] = Recent(200)
        self._checked: Recent[tuple[Client, str, str, int], list[TransactionRange]] = Recent(200)

    def on_request(self, seen: Seen) -> None:
        if seen.row.is_idle or not seen.row.is_delivered or seen.request is None or seen.request.isolation_level:
            return
        for part in seen.partitions:
            for header in (batch.header for batch in part.batches):
                if header.is_transactional and not header.is_control:
                    key = (seen.client, self._topic_id(part.topic), part.topic, part.partition)
                    batch = _TransactionalBatch(header.producer_id, max(header.base_offset, part.asked_offset), seen.id)
                    self._batches.setdefault(key, deque(maxlen=self.BATCHES_MAX)).append(batch)
                    self._checked.pop(key, None)

    def review(self) -> None:
        for key, batches in list(self._batches.items()):
            client, topic_id, topic, partition = key
            aborted = self._aborted(topic, partition)
            if topic_id != self._topic_id(topic) or aborted == self._checked.get(key):
                continue
            self._checked[key] = aborted
            batch = next((batch for batch in batches if any(_contains(transaction, batch) for transaction in aborted)), None)
            if batch is not None:
                del self._batches[key]
                text = translatable("{client} received offset {offset} of {partition}, which belongs to an aborted transaction.")
                text = text.format(client=client, offset=batch.offset, partition=f"{topic}-{partition}")
                group = self.cluster.group_of(client, topic, batch.request)
                # A reader without a group may be a viewer, which shows everything on purpose.
                self.report(client, text, group=group, topic=topic, proof=[batch.request], severity=None if group else "hint")

    def _topic_id(self, topic: str) -> str:
        return self.cluster.topics[topic].topic_id if topic in self.cluster.topics else ""

    def _aborted(self, topic: str, partition: int) -> list[TransactionRange]:
        state = self.cluster.view.get(PartitionKey(topic, partition))
        outline = None if state is None else self.cluster.view.get(OutlineKey(state.leader, topic, partition))
        return [] if outline is None else [transaction for transaction in outline.transactions if transaction.is_aborted]


def _contains(transaction: TransactionRange, batch: _TransactionalBatch) -> bool:
    return transaction.producer_id == batch.producer_id and transaction.first_offset <= batch.offset < transaction.end_offset


class OrderingAtRisk(ClientDiagnosis):
    """Detects two causes of reordered records: sending to one partition over several connections at once with acks=0, and retries that
    arrive out of order. Both come from the ledger; sampled requests only serve as examples.
    """

    kind = "ordering-at-risk"
    lesson = "write-twice"
    title = translatable("Ordering at risk")
    advice = translatable("Set {setting} so that the producer waits for acknowledgments. This keeps records in the order they were sent.")
    setting = "acks"
    severity = "hint"
    apis = (ApiKey.PRODUCE,)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._overlaps = LedgerGrowth(cluster, "overlaps")
        self._reordered = LedgerGrowth(cluster, "reordered")
        self._examples: Recent[tuple[Client, str], Recent[ConnectionId, RequestId]] = Recent(200)

    def on_request(self, seen: Seen) -> None:
        if seen.request is not None and not seen.request.acks:
            for topic in seen.row.topics:
                self._examples.setdefault((seen.client, topic), Recent(2))[seen.connection] = seen.id

    def review(self) -> None:
        for client, topic, _ in self._overlaps.take():
            text = translatable(
                "{client} writes to a partition of {topic} with acks=0 over several connections, so its records can be stored out of order."
            ).format(client=client, topic=topic)
            examples = self._examples.get((client, topic))
            self.report(client, text, subject="acks", topic=topic, proof=() if examples is None else examples.values())
        for client, topic, counts in self._reordered.take():
            text = translatable("{client} retried writes to {topic} after later writes had succeeded. Records out of order: {count:,}.")
            advice = translatable("Enable idempotence so that retries do not reorder records. See {setting}.")
            text = text.format(client=client, topic=topic, count=counts.reordered)
            self.report(client, text, subject="retries", topic=topic, advice=advice, setting="enable.idempotence")


DIAGNOSES: Final = (ReadsAborted, OrderingAtRisk)
