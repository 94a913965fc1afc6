"""Detects records that have the wrong partition or timestamp, even though the broker accepted them."""

from collections import Counter
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Final, NamedTuple

from kafkalab.analysis.applications.wording import format_duration
from kafkalab.analysis.explanations import EXPIRED_ON_ARRIVAL
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnoses.keys import KEY_BYTES_TOLD_MAX, shown_key
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.instances import is_same_start, service_instances
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.requests.partitions import PartitionFacts
from kafkalab.analysis.telemetry.findings import Finding, RequestId
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.log.partition.retention import Cause
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import Event, PartitionsAdded, SegmentsDeleted, TopicDeleted
from kafkalab.engine.telemetry.frameworks import is_changelog, is_streams_topic
from kafkalab.engine.telemetry.levels import PartitionKey, SegmentsKey

_SECONDS: Final = range(10**9, 2**32)
"""Unix timestamps in seconds for the years 2001 to 2106."""
_FIX_EVENT_TIME: Final = translatable(
    "Kafka Streams takes this time from its input. Return milliseconds from your TimestampExtractor, or correct the input's timestamps."
)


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

    def still_holds(self, finding: Finding) -> bool:
        """A pause in the writes ends nothing. The finding lasts until they are spread out, or their writer has ended."""
        if finding.topic not in self.cluster.topics:
            return False
        if (spread := self._spreads.get(finding.topic)) is not None:
            counts = self._counts(finding.topic, spread)
            if max(counts.values(), default=0) < self.SHARE_MIN * counts.total():
                return False
        return is_same_start(self.cluster.applications.by_name.get(finding.application), finding)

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

    def _counts(self, topic: str, spread: _Spread) -> Counter[int]:
        return Counter({partition: end - spread.starts.get(partition, 0) for partition, end in self._ends(topic).items()})

    def _judge(self, topic: str, spread: _Spread) -> None:
        counts = self._counts(topic, spread)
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
    events = (TopicDeleted,)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._uncorrected: Recent[tuple[str, str], None] = Recent()
        """Each application and topic whose latest write was in seconds."""

    def still_holds(self, finding: Finding) -> bool:
        """A pause in the writes ends nothing. The finding lasts until a timestamp is right, or the writer has ended."""
        application = self.cluster.applications.by_name.get(finding.application)
        if application is None or (finding.application, finding.topic) not in self._uncorrected:
            return False
        if is_changelog(finding.topic):
            # A restart restores the store and its stream time.
            return any(each.is_alive for each in service_instances(application, finding))
        return is_same_start(application, finding)

    def on_request(self, seen: Seen) -> None:
        timestamps = [(part.topic, part.batches[0].header.base_timestamp) for part in seen.partitions if part.batches]
        wrong = {topic: timestamp for topic, timestamp in timestamps if timestamp in _SECONDS}
        for topic, _ in timestamps:
            if topic in wrong:
                self._uncorrected[seen.client.application, topic] = None
            else:
                self._uncorrected.pop((seen.client.application, topic), None)
        if wrong:
            self._report_write(seen, *next(iter(wrong.items())))

    def on_event(self, event: Event) -> None:
        assert isinstance(event, TopicDeleted)
        for application, topic in list(self._uncorrected):
            if topic == event.topic:
                del self._uncorrected[application, topic]

    def _report_write(self, seen: Seen, topic: str, timestamp: int) -> None:
        text = translatable(
            "{client} wrote a record to {topic} with the timestamp {timestamp}, which Kafka interprets as {read}. The "
            "timestamp is probably in seconds and was meant to be {meant}."
        ).format(client=seen.client, timestamp=timestamp, topic=topic, read=_day(timestamp / 1000), meant=_day(timestamp))
        advice = _FIX_EVENT_TIME if is_streams_topic(topic) else None
        self.report(seen.client, text, subject=topic, topic=topic, proof=[seen.id], advice=advice)


class _OldWrite(NamedTuple):
    client: Client
    request: RequestId
    offset: int
    timestamp_ms: int
    at_ms: float

    @property
    def age_ms(self) -> float:
        """How old its newest record was on arrival."""
        return self.at_ms - self.timestamp_ms


class ExpiredOnArrival(ClientDiagnosis):
    """Detects records that retention has deleted early, because their timestamps were older than ``retention.ms`` when they arrived.

    This is a hint, because a correct program that reprocesses old events writes such records too.
    """

    kind = EXPIRED_ON_ARRIVAL
    lesson = "retention"
    title = translatable("Records expired on arrival")
    advice = translatable(
        "Retention counts from a record's timestamp. Write current timestamps, increase the topic's retention.ms, or set its "
        "message.timestamp.type to LogAppendTime."
    )
    KEEP_CHANGELOG: Final = translatable(
        "A changelog's timestamps are event times, and its deleted entries cannot be restored. To process old events, increase the "
        "topic's retention.ms. For new changelogs, set windowstore.changelog.additional.retention.ms."
    )
    USE_MILLISECONDS: Final = translatable("These timestamps are probably in seconds. Write them in milliseconds.")
    severity = "hint"
    apis = (ApiKey.PRODUCE,)
    events = (SegmentsDeleted, TopicDeleted)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._writes: Recent[tuple[str, int], _OldWrite] = Recent()
        """The first such write that is still in each partition."""

    def still_holds(self, finding: Finding) -> bool:
        """The finding stays active for as long as the topic is empty, or has more records that will expire early."""
        if any(self._will_expire(topic, partition) for topic, partition in self._writes if topic == finding.topic):
            return True
        level = self.cluster.topics.get(finding.topic)
        replicas = [self.cluster.leader_replica(finding.topic, partition) for partition in range(0 if level is None else level.partitions)]
        known = [replica for replica in replicas if replica is not None]
        return any(each.log_start_offset for each in known) and all(each.log_start_offset >= each.log_end_offset for each in known)

    def on_request(self, seen: Seen) -> None:
        for part in seen.partitions:
            retention_ms = self._retention_ms(seen.row.connection.node_id, part.topic, part.partition)
            if part.error_code or not part.batches or retention_ms is None:
                continue
            known = self._writes.get((part.topic, part.partition))
            if known is not None and known.age_ms > retention_ms:
                continue
            timestamp_ms = max(batch.header.max_timestamp for batch in part.batches)
            # Retention goes by the wall clock.
            arrived_ms = self.cluster.time.to_wall(seen.at_ms)
            if 0 <= timestamp_ms < arrived_ms - retention_ms:
                self._writes[part.topic, part.partition] = _OldWrite(seen.client, seen.id, self._offset_of(part), timestamp_ms, arrived_ms)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, SegmentsDeleted | TopicDeleted)
        if isinstance(event, TopicDeleted):
            for key in [key for key in self._writes if key[0] == event.topic]:
                del self._writes[key]
            return
        write = self._writes.get((event.topic, event.partition))
        if write is None or write.offset >= event.log_start_offset or self._is_follower(event):
            return
        del self._writes[event.topic, event.partition]
        retention_ms = self._retention_ms(event.node_id, event.topic, event.partition)
        kept_ms = self.cluster.time.to_wall(event.at_ms) - write.at_ms
        # Newer records in the same segment, or LogAppendTime, can keep an old record for the full time.
        if event.cause != Cause.AGE or retention_ms is None or not kept_ms < retention_ms < write.age_ms:
            return
        text = translatable(
            "Retention deleted records from {topic} {span} after {client} wrote them. Their timestamps, such as {date}, were already "
            "older than retention.ms ({retention_ms}) when they arrived."
        ).format(
            topic=event.topic,
            span=format_duration(kept_ms, is_growing=False),
            client=write.client,
            date=datetime.fromtimestamp(write.timestamp_ms / 1000, UTC).strftime("%Y-%m-%d %H:%M:%S UTC"),
            retention_ms=retention_ms,
        )
        advice = self._advice_for(event.topic, write)
        self.report(write.client, text, subject=event.topic, topic=event.topic, proof=[write.request], advice=advice)

    def _advice_for(self, topic: str, write: _OldWrite) -> str:
        if write.timestamp_ms in _SECONDS:
            # A longer retention would only hide the cause.
            return _FIX_EVENT_TIME if is_streams_topic(topic) else self.USE_MILLISECONDS
        return self.KEEP_CHANGELOG if is_changelog(topic) else self.advice

    def _will_expire(self, topic: str, partition: int) -> bool:
        state = self.cluster.view.get(PartitionKey(topic, partition))
        retention_ms = None if state is None else self._retention_ms(state.leader, topic, partition)
        return retention_ms is not None and self._writes[topic, partition].age_ms > retention_ms

    def _retention_ms(self, node_id: int, topic: str, partition: int) -> int | None:
        """Return None if records never expire. A replica that has not been reported yet counts as 0, so that its writes are kept."""
        level = self.cluster.view.get(SegmentsKey(node_id, topic, partition))
        if level is None:
            return 0
        return level.retention.retention_ms if level.retention.deletes and level.retention.retention_ms >= 0 else None

    def _offset_of(self, part: PartitionFacts) -> int:
        """With ``acks=0``, no response gives the offset, so use the last one in the log."""
        replica = self.cluster.leader_replica(part.topic, part.partition)
        return part.offset if part.offset >= 0 or replica is None else replica.log_end_offset - 1

    def _is_follower(self, event: SegmentsDeleted) -> bool:
        state = self.cluster.view.get(PartitionKey(event.topic, event.partition))
        return state is not None and state.leader != event.node_id


def _day(epoch_s: float) -> str:
    return datetime.fromtimestamp(epoch_s, UTC).date().isoformat()


DIAGNOSES: Final = (HotPartition, TimestampsInSeconds, ExpiredOnArrival)
