"""Detects keys that do not stay in one partition, either within a topic or across the topics that a group reads together."""

import re
from typing import Final

from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.libraries import KAFKA_GO
from kafkalab.analysis.findings.partitioners import KEYS_MIN, MURMUR2, default_hash
from kafkalab.analysis.findings.placements import Disagreement
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.joins.inputs import JoinClues, changelogs_of, find_joins
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import Event, PartitionsAdded, TopicDeleted
from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.engine.telemetry.levels import GroupLevel

KEY_BYTES_TOLD_MAX: Final = 40
OWN_KEYS_MIN: Final = 12
"""Replaces ``KEYS_MIN`` if both writes come from one client, because it is then unknown which hash function made which write."""


def shown_key(key: bytes) -> str:
    """Format the start of a record key for use in a sentence."""
    head, more = key[:KEY_BYTES_TOLD_MAX], "…" if len(key) > KEY_BYTES_TOLD_MAX else ""
    text = key[: 2 * KEY_BYTES_TOLD_MAX].decode(errors="replace")[:KEY_BYTES_TOLD_MAX]
    return f"'{text}{more}'" if text.isprintable() and "\ufffd" not in text else f"0x{head.hex()}{more}"


class _KeyDiagnosis(ClientDiagnosis):
    """A check that judges the disagreements about the partition of a key."""

    setting = "partitioner.class"
    apis = (ApiKey.PRODUCE,)
    events = (TopicDeleted, PartitionsAdded)

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        cluster.placements.clear()

    def on_request(self, seen: Seen) -> None:
        for disagreement in self.cluster.placements.take(seen):
            if disagreement.splits and disagreement.sources[0].topic == disagreement.sources[1].topic:
                self.judge_within_topic(disagreement)

    def on_event(self, event: Event) -> None:
        assert isinstance(event, TopicDeleted | PartitionsAdded)
        self.cluster.placements.forget(event.topic)

    def judge_within_topic(self, disagreement: Disagreement) -> None:
        """Process a disagreement within one topic that a request has just shown."""

    def hashes_of(self, disagreement: Disagreement) -> tuple[str, str] | None:
        """Return the hash function of each source, or None if the evidence does not identify them."""
        first, second = disagreement.sources
        defaults = default_hash(self.cluster.library(first.client)), default_hash(self.cluster.library(second.client))
        if defaults in disagreement.hashes:
            return defaults
        is_enough = len(disagreement.splits) >= (OWN_KEYS_MIN if first == second else KEYS_MIN)
        return disagreement.hashes[0] if is_enough and len(set(map(frozenset, disagreement.hashes))) == 1 else None


class KeyInTwoPartitions(_KeyDiagnosis):
    """Detects a key that is written to two partitions of a topic because producers use different hash functions.

    A key is reported only if both partitions can be explained by known hash functions. This avoids reporting producers that choose
    partitions explicitly.
    """

    kind = "key-in-two-partitions"
    lesson = "keys"
    title = translatable("Same key in two partitions")
    advice = translatable(
        "Ordering is not guaranteed for this key. Configure {setting} so that all producers use the same hash function. To match "
        "Java, use murmur2_random in librdkafka, NewMurmur2Partitioner in sarama or Murmur2Balancer in kafka-go."
    )

    def judge_within_topic(self, disagreement: Disagreement) -> None:
        if (hashes := self.hashes_of(disagreement)) is None:
            return
        key, places = next(iter(disagreement.splits.items()))
        # Report the problem against the producer that does not use the Java client's hash function.
        sides = zip(hashes, disagreement.sources, places, strict=True)
        (odd_hash, (topic, odd), odd_place), (other_hash, (_, other), other_place) = sorted(
            sides, key=lambda side: (side[0] == MURMUR2, side[0])
        )
        text = translatable(
            "{client} wrote key {key} to partition {partition} of {topic}, but {other} wrote it to partition {other_partition}. "
            "They probably use different hash functions ({hash} and {other_hash})."
        ).format(
            client=odd,
            key=shown_key(key),
            partition=odd_place.partition,
            topic=topic,
            other=other,
            other_partition=other_place.partition,
            hash=odd_hash,
            other_hash=other_hash,
        )
        self.report(odd, text, subject=topic, topic=topic, proof=[place.request for place in places], other_application=other.application)


class KeysIgnored(_KeyDiagnosis):
    """Detects a producer that sends the same key to several partitions.

    kafka-go does this by default, so one key is enough for a warning. Other libraries have to be told to, so they get a hint, and only if
    the records differ: sending one record to several partitions is a broadcast.
    """

    kind = "keys-ignored"
    lesson = "keys"
    title = translatable("Partitioner ignores keys")
    advice = translatable(
        "Records with the same key can be consumed out of order. Set {setting} to Hash, or to Murmur2Balancer to match Java."
    )

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        # A producer keeps using the old partition count until it refreshes its metadata, so the keys of these topics may move at any time.
        self._resized: Recent[str, None] = Recent()

    def on_event(self, event: Event) -> None:
        super().on_event(event)
        assert isinstance(event, TopicDeleted | PartitionsAdded)
        self._resized[event.topic] = None

    def judge_within_topic(self, disagreement: Disagreement) -> None:
        (topic, client), other = disagreement.sources
        if client != other.client or topic in self._resized:
            return
        is_default = self.cluster.library(client) == KAFKA_GO
        splits = [
            (key, first, second)
            for key, (first, second) in disagreement.splits.items()
            if first.instance == second.instance and (is_default or first.value_hash != second.value_hash)
        ]
        if not splits or not (is_default or (len(splits) >= KEYS_MIN and not disagreement.hashes)):
            return
        key, first, second = splits[0]
        text = translatable("{client} wrote key {key} to both partition {first} and partition {second} of {topic}.")
        text = text.format(client=client, key=shown_key(key), first=first.partition, second=second.partition, topic=topic)
        advice = translatable(
            "Records with the same key can be consumed out of order. If their order matters, let {setting} choose the partition by key."
        )
        self.report(
            client,
            text,
            subject=topic,
            topic=topic,
            proof=[first.request, second.request],
            severity="warning" if is_default else "hint",
            advice=None if is_default else advice,
        )


_COUNTER: Final = re.compile(rb"\d{1,9}|\0\0..|\0{4}....", re.DOTALL)
"""A small number, as text or in binary. Unrelated topics have such keys in common, for example as order and customer ids."""
_FOR_FAILED_RECORDS: Final = re.compile(r"retry|retries|dlq|dlt|dead.?letter", re.IGNORECASE)


class KeysNotCopartitioned(_KeyDiagnosis):
    """Detects a group that reads two topics with the same keys, and assigns them by partition number, although a key has a different
    partition number in each topic.

    Only a streams group declares its joins. For any other group a join is a guess, so the finding is a hint. If the stores
    of a classic Streams application suggest a join, small numbers count as keys too.
    """

    kind = "keys-not-copartitioned"
    lesson = "joins"
    title = translatable("Keys are not co-partitioned")
    advice = translatable(
        "If the group joins these topics by key, matching records can reach different members or tasks. Give both topics the same "
        "number of partitions, and configure {setting} so that all producers use the same hash function."
    )
    severity = "hint"

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._reported_writes: Recent[tuple[str, Disagreement], int] = Recent()

    def review(self) -> None:
        across = [found for (first, second), found in self.cluster.placements.disagreements.items() if first.topic != second.topic]
        if not across:
            return
        for name, group in self.cluster.groups.items():
            for topics, is_join in _read_together(name, group):
                for found in across:
                    if (
                        topics.issuperset(source.topic for source in found.sources)
                        and self._reported_writes.get((name, found)) != found.writes
                    ):
                        self._reported_writes[name, found] = found.writes
                        self._judge(name, group, found, is_join=is_join)

    def is_stale(self, finding: Finding) -> bool:
        """End the finding as soon as its keys have been written again, to matching partitions."""
        for (first, second), found in self.cluster.placements.disagreements.items():
            if found.splits and first.topic != second.topic and finding.topic in (first.topic, second.topic):
                return super().is_stale(finding)
        return True

    def _stores_suggest_join(self, name: str, group: GroupLevel, found: Disagreement) -> bool:
        if group.streams is None:
            return False
        clues = JoinClues(name, group.streams, changelogs=changelogs_of(name, self.cluster.topics, self.cluster.groups))
        topics = {source.topic for source in found.sources}
        return any(join.basis == "stores" and join.topics == topics for join in find_joins(clues))

    def _is_spread(self, found: Disagreement) -> bool:
        """Whether a producer writes a key to several partitions, as when it copies a row to every task."""
        return any((source, source) in self.cluster.placements.disagreements for source in found.sources)

    def _judge(self, name: str, group: GroupLevel, found: Disagreement, *, is_join: bool) -> None:
        is_likely_join = is_join or self._stores_suggest_join(name, group, found)
        if not is_likely_join and group.streams is not None and any(is_streams_topic(source.topic, [name]) for source in found.sources):
            return  # A Streams application places the keys of its own topics.
        keys = [key for key in found.splits if is_likely_join or not _COUNTER.fullmatch(key)]
        hashes = self.hashes_of(found)
        # A declared join cannot share keys by chance, so one key is enough if the producers' default hash functions explain it.
        is_certain = is_join and hashes is not None and not self._is_spread(found)
        if len(keys) < (1 if is_certain else KEYS_MIN):
            return
        places = found.splits[keys[0]]
        counts = [place.partition_count for place in places]
        odd = int(hashes is not None and hashes[0] == MURMUR2)
        other_application = ""
        if counts[0] != counts[1]:
            if group.streams is not None:
                return  # Kafka Streams refuses to join such topics.
            client = self.cluster.client_of(group.members[0])
            cause = translatable("The topics have {count} and {other_count} partitions.").format(count=counts[0], other_count=counts[1])
        elif hashes is not None:
            client = found.sources[odd].client
            other_application = found.sources[1 - odd].client.application
            other = found.sources[1 - odd]
            cause = translatable(
                "{client} probably hashes the keys of {topic} with {hash}, and {other} those of {other_topic} with {other_hash}."
            )
            if str(other.client) == str(client):
                cause = translatable(
                    "{client} probably hashes the keys of {topic} with {hash}, and those of {other_topic} with {other_hash}."
                )
            cause = cause.format(
                client=client,
                topic=found.sources[odd].topic,
                hash=hashes[odd],
                other=other.client,
                other_topic=other.topic,
                other_hash=hashes[1 - odd],
            )
        elif not found.hashes:
            client = self.cluster.client_of(group.members[0])
            cause = translatable("In at least one of the topics, the partition is not chosen by a standard hash of the key.")
        else:
            return
        first, second = (source.topic for source in found.sources)
        text = translatable(
            "Group {group} reads {topic} and {other_topic} together, but key {key} is in partition {partition} of {topic} and in "
            "partition {other_partition} of {other_topic}."
        ).format(
            group=name,
            topic=first,
            other_topic=second,
            key=shown_key(keys[0]),
            partition=places[0].partition,
            other_partition=places[1].partition,
        )
        self.report(
            client,
            joined((text, cause), " "),
            subject=f"{name}: {first}, {second}",
            group=name,
            topic=found.sources[odd].topic,
            proof=[place.request for place in places],
            severity="warning" if is_join else "hint",
            other_application=other_application,
        )


def _read_together(name: str, group: GroupLevel) -> list[tuple[set[str], bool]]:
    """Return the sets of topics whose equal partition numbers go to the same member, and whether the group is known to join each set."""
    if not group.members:
        return []
    if group.group_type == "streams":
        parts = () if group.streams is None else group.streams.subtopologies
        return [(set(topics), True) for part in parts for topics in part.copartitioned]
    if group.protocol != "range" and group.streams is None:
        return []
    topics = {topic for member in group.members for topic, _ in member.assignment if not _FOR_FAILED_RECORDS.search(topic)}
    if group.streams is None:
        return [(topics, False)]
    # Records meet only within a subtopology.
    return [(topics.intersection(part.source_topics + part.repartition_sources), False) for part in group.streams.subtopologies]


DIAGNOSES: Final = (KeyInTwoPartitions, KeysIgnored, KeysNotCopartitioned)
