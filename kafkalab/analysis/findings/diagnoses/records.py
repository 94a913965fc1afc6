"""Detects records that have the wrong partition or timestamp, even though the broker accepted them."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Final

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnoses.keys import KEY_BYTES_TOLD_MAX, shown_key
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import Event, PartitionsAdded, TopicDeleted
from kafkalab.engine.telemetry.findings import RequestId


@dataclass(slots=True)
class _Spread:
    """Tracks how the writes to a topic have been distributed over its partitions since ``since_ms``."""

    since_ms: float
    starts: dict[int, int]  # partition -> offset at since_ms
    # Maps each partition to the client and request that last wrote to it.
    writers: dict[int, tuple[Client, RequestId]] = field(default_factory=dict)
    keys: Counter[tuple[int, bytes]] = field(default_factory=Counter)
    requests: int = 0
    size_bytes: int = 0
    has_keyless: bool = False
    blamed: Client | None = None
    written_ms: float = 0.0

    @property
    def has_single_key(self) -> bool:
        return len(self.keys) == 1 and not self.has_keyless


class HotPartition(ClientDiagnosis):
    """Detects a partition that receives most of a topic's records.

    Records are counted using offsets. Counting the sampled requests would be inaccurate, because the sample is biased toward one broker.
    """

    kind = "hot-partition"
    lesson = "keys"
    title = translatable("Hot partition")
    advice = translatable("One broker and one consumer handle most of the load. Use keys with more distinct values, or check {setting}.")
    setting = "partitioner.class"
    severity = "hint"
    apis = (ApiKey.PRODUCE,)
    events = (TopicDeleted, PartitionsAdded)
    WINDOW_MS: Final = 60_000
    RECORDS_MIN: Final = 1_000
    SINGLE_KEY_RECORDS_MIN: Final = 200
    """Applies while all records have the same key, however long they take to arrive."""
    PLACEHOLDER_RECORDS_MIN: Final = 20
    PLACEHOLDER_KEYS: Final = (b"", b'""', b"null", b"None", b"undefined", b"[object Object]")
    """Keys that usually result from serializing a missing or unsuitable value. They probably indicate a bug, so fewer records are needed
    before they are reported.
    """
    SHARE_MIN: Final = 0.8
    KEYS_MAX: Final = 100
    STICKY_REQUESTS_MAX: Final = 200
    STICKY_BYTES_MAX: Final = 2 << 20
    """A sticky partitioner sends keyless records to one partition for a while and then switches. It is expected to switch before it has
    sent this many requests and bytes.
    """
    LEVELS_LATE_MS: Final = 2_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._spreads: Recent[str, _Spread] = Recent(100)

    def on_request(self, seen: Seen) -> None:
        for part in seen.partitions:
            topic = self.cluster.topics.get(part.topic)
            if topic is None or topic.partitions == 1 or part.offset < 0:
                continue
            spread = self._spreads.get(part.topic)
            if spread is None or (seen.at_ms - spread.since_ms > self.WINDOW_MS and not spread.has_single_key):
                spread = self._spreads[part.topic] = _Spread(seen.at_ms, self._ends(part.topic))
            spread.starts[part.partition] = min(part.offset, spread.starts.get(part.partition, part.offset))
            spread.writers[part.partition] = (seen.client, seen.id)
            spread.written_ms = self.cluster.now_ms
            spread.requests += seen.weight
            spread.size_bytes += seen.weight * sum(batch.header.size_bytes for batch in part.batches)
        for part, key in seen.keys:
            if (spread := self._spreads.get(part.topic)) is None:
                continue
            if key is None:
                spread.has_keyless = True
            elif (counted := (part.partition, key[: 2 * KEY_BYTES_TOLD_MAX])) in spread.keys or len(spread.keys) < self.KEYS_MAX:
                spread.keys[counted] += 1

    def on_event(self, event: Event) -> None:
        assert isinstance(event, TopicDeleted | PartitionsAdded)
        self._spreads.pop(event.topic, None)

    def review(self) -> None:
        for topic, spread in list(self._spreads.items()):
            # Ignore periods that include a fault. A fault can skew the distribution, because leaderless partitions receive no records.
            writers = {client.application for client, _ in spread.writers.values()}
            if any(self.cluster.excuses(writer, self.cluster.now_ms - spread.since_ms) for writer in writers):
                del self._spreads[topic]
            elif self.cluster.now_ms - spread.written_ms <= self.LEVELS_LATE_MS:
                self._judge(topic, spread)

    def _judge(self, topic: str, spread: _Spread) -> None:
        counts = Counter({partition: end - spread.starts.get(partition, 0) for partition, end in self._ends(topic).items()})
        exceeds_sticky_limits = spread.requests > self.STICKY_REQUESTS_MAX and spread.size_bytes > self.STICKY_BYTES_MAX
        has_placeholders = bool(spread.keys) and all(key in self.PLACEHOLDER_KEYS for _, key in spread.keys)
        records_min = self.SINGLE_KEY_RECORDS_MIN if spread.has_single_key else self.RECORDS_MIN
        if has_placeholders:
            records_min = self.PLACEHOLDER_RECORDS_MIN
        if counts.total() < records_min or not (exceeds_sticky_limits or (spread.keys and not spread.has_keyless)):
            return
        ((hot, count),) = counts.most_common(1)
        share = count / counts.total()
        if share < self.SHARE_MIN or hot not in spread.writers:
            if spread.blamed is not None:
                self.resolve(spread.blamed, topic)
            return
        client, request = spread.writers[hot]
        spread.blamed = client if spread.blamed is None else spread.blamed
        text = translatable(
            "{client} writes to {topic}, which has {partitions} partitions. Partition {hot} received {share:.0%} of {total:,} records."
        )
        text = text.format(client=spread.blamed, topic=topic, partitions=len(counts), hot=hot, share=share, total=counts.total())
        if (key := next((key for (partition, key), _ in spread.keys.most_common() if partition == hot), None)) is not None:
            frequent = translatable("The most frequent key in a sample of these records is {key}.").format(key=shown_key(key))
            text = joined((text, frequent), " ")
        self.report(spread.blamed, text, subject=topic, topic=topic, proof=[request])

    def _ends(self, topic: str) -> dict[int, int]:
        level = self.cluster.topics.get(topic)
        replicas = (self.cluster.leader_replica(topic, partition) for partition in range(0 if level is None else level.partitions))
        return {partition: 0 if replica is None else replica.log_end_offset for partition, replica in enumerate(replicas)}


class TimestampsInSeconds(ClientDiagnosis):
    """Detects record timestamps that are plausible dates only when interpreted as seconds."""

    kind = "timestamps-in-seconds"
    lesson = "retention"
    title = translatable("Timestamps in seconds")
    advice = translatable("Specify {setting} in milliseconds, or omit it. Records dated 1970 are deleted at the next retention check.")
    setting = "timestamp"
    apis = (ApiKey.PRODUCE,)
    _SECONDS: Final = range(10**9, 2**32)
    """Unix timestamps in seconds for the years 2001 to 2106."""

    def on_request(self, seen: Seen) -> None:
        for part in seen.partitions:
            if part.batches and (timestamp := part.batches[0].header.base_timestamp) in self._SECONDS:
                text = translatable(
                    "{client} wrote a record to {topic} with the timestamp {timestamp}, which Kafka interprets as {read}. The "
                    "timestamp is probably in seconds and was meant to be {meant}."
                ).format(client=seen.client, timestamp=timestamp, topic=part.topic, read=_day(timestamp / 1000), meant=_day(timestamp))
                self.report(seen.client, text, subject=part.topic, topic=part.topic, proof=[seen.id])
                return


def _day(epoch_s: float) -> str:
    return datetime.fromtimestamp(epoch_s, UTC).date().isoformat()


DIAGNOSES: Final = (HotPartition, TimestampsInSeconds)
