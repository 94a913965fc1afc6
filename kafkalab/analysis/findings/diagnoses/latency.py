"""Diagnoses latency that is caused by the client rather than by the cluster."""

from collections import deque
from dataclasses import dataclass, field
from statistics import median
from typing import Final

from kafkalab.analysis.applications.faults import AFTERMATH_MS
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, seconds
from kafkalab.analysis.findings.libraries import KAFKA_GO
from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey

DELAY_MS_MIN: Final = 900
"""The shortest delay that is reported. Shorter delays are a normal trade-off for higher throughput."""


class SlowFetch(ClientDiagnosis):
    """Detects fetches that are delayed because the consumer's minimum fetch size exceeds the available data."""

    kind = "slow-fetch"
    lesson = "batches"
    title = translatable("Fetches delayed by minimum fetch size")
    advice = translatable("If latency matters, set {setting} to 1.")
    setting = "fetch.min.bytes"
    severity = "hint"
    apis = (ApiKey.FETCH, ApiKey.SHARE_FETCH)
    skips_excused_requests = True
    rests_on_timing = True

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        if row.is_idle or row.timing.waiting_ms < DELAY_MS_MIN or seen.request is None or seen.request.min_bytes <= 1:
            return
        for part in seen.partitions:
            if not part.record_count:
                continue
            first = part.batches[0].header
            held_ms = min(row.timing.waiting_ms, seen.at_ms + row.latency_ms - self.cluster.time.from_wall(first.max_timestamp))
            if first.max_timestamp >= 0 and held_ms >= DELAY_MS_MIN and first.size_bytes < seen.request.min_bytes:
                text = translatable(
                    "Records from {topic} reached {client} with a delay of up to {span}. The consumer's configs tell the broker to "
                    "wait until {size:,} bytes are available ({setting}) or {wait} has passed ({wait_setting}) before responding to a"
                    " fetch."
                ).format(
                    topic=part.topic,
                    client=seen.client,
                    span=seconds(held_ms),
                    size=seen.request.min_bytes,
                    setting=self.spelled(seen.client),
                    wait=seconds(seen.request.max_wait),
                    wait_setting=self.cluster.setting(seen.client, "fetch.max.wait.ms"),
                )
                self.report(seen.client, text, topic=part.topic, proof=[seen.id])
                return


@dataclass(slots=True)
class _Sender:
    free_ms: float = 0.0
    """The time at which the producer last finished waiting for a broker."""
    late_batches: int = 0
    looked_up_ms: float | None = None
    """When a kafka-go Writer first asked for metadata. A Writer connects only when the application first writes."""
    first_write_ms: float | None = None
    """The time from that lookup to the first Produce request."""
    pauses_ms: deque[float] = field(default_factory=lambda: deque(maxlen=5))
    """How long the producer was idle before each of its recent Produce requests. Only consecutive single-record requests are included."""


class SlowSend(ClientDiagnosis):
    """Detects a producer that holds records back even though it has no request in flight."""

    kind = "slow-send"
    lesson = "batches"
    title = translatable("Possible delay in the producer")
    advice = translatable("Lower {setting}. If it is already low, check whether blocking code is stalling the producer.")
    setting = "linger.ms"
    severity = "hint"
    apis = (ApiKey.PRODUCE, ApiKey.METADATA, ApiKey.INIT_PRODUCER_ID)
    rests_on_timing = True
    BATCHES_MIN: Final = 3
    SINGLE_DELAY_MS_MIN: Final = 5_000
    KAFKA_GO_PAUSE_MS: Final = (1_000, 1_009)
    """If the time between Produce requests falls in this range, the producer is probably using kafka-go's default BatchTimeout.

    kafka-go sets record timestamps at send time, so the timestamps do not reveal how long the records waited.
    """
    KAFKA_GO_FIRST_WRITE_MS: Final = (1_000, 1_200)
    """A program that writes once a second has the same pauses. Its first write is sent at once, though, whereas BatchTimeout delays that
    write too. A program that asks for metadata and then sleeps before each write looks exactly the same, so the finding allows for both.
    """
    KAFKA_GO_WRITER_METADATA_FROM: Final = 8
    """A Reader and a Conn use older versions of Metadata than a Writer."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._senders: Recent[tuple[Client, str], _Sender] = Recent(CLIENTS_MAX)

    def on_request(self, seen: Seen) -> None:
        row = seen.row
        sender = self._senders.setdefault((seen.client, row.instance), _Sender())
        if row.api_key == ApiKey.METADATA and row.version >= self.KAFKA_GO_WRITER_METADATA_FROM and sender.looked_up_ms is None:
            sender.looked_up_ms = seen.at_ms
        elif row.api_key == ApiKey.PRODUCE and sender.first_write_ms is None:
            sender.first_write_ms = 0.0 if sender.looked_up_ms is None else seen.at_ms - sender.looked_up_ms
        if row.api_key == ApiKey.PRODUCE and not row.error_code and seen.weight == 1 and row.topics:
            self._check_timestamps(seen, sender)
            self._check_pauses(seen, sender)
        if row.api_key != ApiKey.METADATA or row.error_code:
            sender.free_ms = max(sender.free_ms, seen.at_ms + row.latency_ms)

    def _check_timestamps(self, seen: Seen, sender: _Sender) -> None:
        instance = self.cluster.applications.client_of(seen).instance
        timestamp_ms = min((part.batches[0].header.base_timestamp for part in seen.partitions if part.batches), default=0)
        created_ms = self.cluster.time.from_wall(timestamp_ms)
        # Skip the check if the timestamps may be event times, or may have been copied from consumed records. Such timestamps cannot be used
        # to measure the send delay.
        if created_ms < instance.started_ms - DELAY_MS_MIN or "fetched" in instance.milestones:
            return
        delay_ms = seen.at_ms - max(created_ms, sender.free_ms)
        if delay_ms < DELAY_MS_MIN or self.cluster.excuses(seen.client.application, AFTERMATH_MS + self.cluster.now_ms - created_ms):
            if seen.at_ms - created_ms < DELAY_MS_MIN:
                sender.late_batches = 0
            return
        sender.late_batches += 1
        if sender.late_batches >= self.BATCHES_MIN or delay_ms >= self.SINGLE_DELAY_MS_MIN:
            topic = seen.row.topics[0]
            text = translatable(
                "Records from {client} reached {topic} {span} after their timestamps. Unless the application sets earlier timestamps "
                "itself, they waited in the producer."
            )
            self.report(seen.client, text.format(client=seen.client, span=seconds(delay_ms), topic=topic), topic=topic, proof=[seen.id])

    def _check_pauses(self, seen: Seen, sender: _Sender) -> None:
        pauses_ms = sender.pauses_ms
        earliest_ms, latest_ms = self.KAFKA_GO_FIRST_WRITE_MS
        started_late = earliest_ms <= (sender.first_write_ms or 0.0) <= latest_ms
        if not started_late or self.cluster.library(seen.client) != KAFKA_GO or sum(part.record_count for part in seen.partitions) != 1:
            pauses_ms.clear()
            return
        pauses_ms.append(seen.at_ms - sender.free_ms)
        shortest_ms, longest_ms = self.KAFKA_GO_PAUSE_MS
        if len(pauses_ms) == pauses_ms.maxlen and shortest_ms <= median(pauses_ms) and shortest_ms - 1 <= min(pauses_ms) <= longest_ms:
            text = translatable(
                "{client} sent its first record 1 s after it connected, and then one record per second. Either the program writes at "
                "that pace, or each write waits for {setting}, which defaults to 1 s."
            )
            advice = translatable("If it should write faster, lower {setting}, or pass multiple records in each write call.")
            text = text.format(client=seen.client, setting=self.spelled(seen.client))
            self.report(seen.client, text, topic=seen.row.topics[0], advice=advice, proof=[seen.id])


DIAGNOSES: Final = (SlowFetch, SlowSend)
