"""Chooses the main reason why a join's records find no partner, and decides whether it is certain."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.findings.partitioners import MURMUR2
from kafkalab.analysis.joins.inputs import Join
from kafkalab.analysis.joins.results import Status
from kafkalab.common.texts import joined, translatable
from kafkalab.records.joins.matching import Match
from kafkalab.records.joins.reading import TopicKeys
from kafkalab.records.joins.spellings import Speller, differ_in_schema_id
from kafkalab.records.joins.timing import gap_words

_SAME_PARTITIONER: Final = translatable(
    "A join only matches records with the same partition number. Write both topics with the same partition count and partitioner "
    "(in librdkafka, murmur2_random matches Java), or call repartition() before the join."
)
_DIFFERENCES: Final[tuple[Status, ...]] = ("other-partition", "other-bytes", "younger-row", "deleted")


class Conclusion(NamedTuple):
    summary: str
    cause: Status | None = None
    is_certain: bool = False
    advice: str = ""


class Causes:
    """Each summary states only what the records show, so it is true even if the topics are not joined."""

    def __init__(self, join: Join, left: TopicKeys, right: TopicKeys, matches: Sequence[Match], spellers: Mapping[str, Speller]) -> None:
        self._join = join
        self._left = left
        self._right = right
        self._matches = matches
        self._spellers = spellers
        self._counts = Counter(match.status for match in matches)

    def conclusion(self) -> Conclusion:
        found = self._without_keys() or self._difference() or self._some_null_keys() or self._repartitioned()
        found = found or self._gaps() or self._plain()
        return Conclusion(found.summary) if self._join.basis == "none" or self._join.is_unlikely else found

    def _fill(self, text: str, status: Status, **values: object) -> str:
        return text.format(left=self._left.topic, right=self._right.topic, count=self._counts[status], total=len(self._matches), **values)

    def _without_keys(self) -> Conclusion | None:
        for side, role in ((self._right, self._join.right_role), (self._left, self._join.left_role)):
            if side.null_keys and not side.keys:
                is_known = self._join.basis == "declared" or (self._join.basis == "stores" and role == "table")
                return _null_keys(side, is_certain=is_known and side.has_all_keys)
        return None

    def _some_null_keys(self) -> Conclusion | None:
        if self._right.null_keys and self._counts["no-partner"]:
            return _null_keys(self._right, is_certain=False)
        return _null_keys(self._left, is_certain=False) if self._left.null_keys else None

    def _difference(self) -> Conclusion | None:
        status = max(_DIFFERENCES, key=self._counts.__getitem__)
        example = next((match for match in self._matches if match.status == status), None)
        if example is None:
            return None
        if status == "other-partition":
            is_certain = self._join.basis == "declared" and self._right.has_all_keys
            return Conclusion(self._other_partition(), status, is_certain, _SAME_PARTITIONER)
        if status == "other-bytes" and differ_in_schema_id(*example.spellings):
            return self._other_schema_id(example)
        if status == "other-bytes":
            text = translatable("{count:,} of {total:,} keys of {left} have other bytes in {right}, such as {key} and {other_key}.")
            advice = translatable("These keys look like the same id. Write both topics with the same key serializer, or map the key first.")
            left, right = example.spellings
            return Conclusion(self._fill(text, status, key=left.description, other_key=right.description), status, advice=advice)
        if status == "younger-row":
            text = translatable("For {count:,} of {total:,} keys, the first row in {right} is younger than an event in {left}.")
            advice = translatable(
                "Streams reads a backlog in timestamp order, so in a stream-table join such an event finds no row. It does find a row "
                "that was processed before it arrived. Give the rows earlier timestamps, or load the table first."
            )
            return Conclusion(self._fill(text, status), status, advice=advice)
        text = translatable("For {count:,} of {total:,} keys of {left}, the latest record in {right} is a tombstone.")
        return Conclusion(self._fill(text, status), status, advice=translatable("A tombstone deletes the row, which may be intended."))

    def _other_schema_id(self, example: Match) -> Conclusion:
        text = translatable(
            "{count:,} of {total:,} keys of {left} differ from a key of {right} only in their schema id, such as {key} and {other_key}."
        )
        advice = translatable(
            "The schema id is part of the bytes that are partitioned and compared. Write both topics with exactly the same key schema, "
            "including its name and namespace, or map both keys to a plain string before the join."
        )
        left, right = example.spellings
        summary = text.format(
            count=sum(differ_in_schema_id(*match.spellings) for match in self._matches if match.spellings),
            total=len(self._matches),
            left=self._left.topic,
            right=self._right.topic,
            key=left.description,
            other_key=right.description,
        )
        return Conclusion(summary, "other-bytes", advice=advice)

    def _other_partition(self) -> str:
        left = self._left
        right = self._right
        if left.partition_count != right.partition_count:
            text = translatable(
                "{count:,} of {total:,} keys are in different partitions, and the partition count is {first} in {left} and {second} in "
                "{right}."
            )
            return self._fill(text, "other-partition", first=left.partition_count, second=right.partition_count)
        if left.partitioner == right.partitioner:
            return self._fill(translatable("{count:,} of {total:,} keys of {left} are in another partition of {right}."), "other-partition")
        unknown = translatable("an unidentified partitioner")
        text = translatable(
            "{count:,} of {total:,} keys are in different partitions, placed by {first} in {left} and by {second} in {right}."
        )
        return self._fill(text, "other-partition", first=left.partitioner or unknown, second=right.partitioner or unknown)

    def _repartitioned(self) -> Conclusion | None:
        """If a repartition topic has been purged, only the other input can be examined."""
        for own, other in ((self._left, self._right), (self._right, self._left)):
            if own.keys or not own.is_purged:
                continue
            if other.partitioner not in (None, MURMUR2):
                text = translatable("The keys of {topic} are placed by {hash}, but by default Streams repartitions with murmur2.")
                summary = text.format(topic=other.topic, hash=other.partitioner)
                return Conclusion(summary, "other-partition", advice=self._with_examples(_SAME_PARTITIONER))
            text = translatable("Streams has already purged the processed records from {topic}, so their keys cannot be compared.")
            advice = translatable("Write another input record, and compare again before the next purge (by default, every 30 s).")
            return Conclusion(text.format(topic=own.topic), advice=self._with_examples(advice))
        return None

    def _with_examples(self, advice: str) -> str:
        text = translatable("The keys of {topic} look like {key}.")
        sides = (side for side in (self._left, self._right) if side.keys)
        examples = (text.format(topic=side.topic, key=self._spellers[side.topic].spell(min(side.keys)).description) for side in sides)
        return joined((advice, *examples), " ")

    def _gaps(self) -> Conclusion | None:
        """State how far apart the partners are. That is no cause by itself, because a join may be meant to leave records out."""
        gaps_ms = [abs(match.timing.gap_ms) for match in self._matches if match.timing is not None]
        if not gaps_ms:
            return None
        gap = gap_words(max(gaps_ms))
        if self._join.window_ms is None:
            text = translatable("{count:,} of {total:,} keys of {left} have a partner in {right}, up to {gap} apart.")
            advice = translatable("Two streams are joined only within the join window, which Kafka Streams does not report.")
            return Conclusion(self._fill(text, "partner", gap=gap), advice=advice)
        window = gap_words(self._join.window_ms)
        if outside := sum(match.is_outside_window for match in self._matches):
            text = translatable("{outside:,} of {total:,} keys have records outside the join window of {window}, up to {gap} apart.")
            advice = translatable("If these records belong together, widen the JoinWindows, or correct the timestamps.")
            return Conclusion(self._fill(text, "partner", outside=outside, window=window, gap=gap), advice=advice)
        text = translatable("{within:,} of {total:,} keys of {left} have a partner in {right} within the join window of {window}.")
        return Conclusion(self._fill(text, "partner", within=len(gaps_ms), window=window))

    def _plain(self) -> Conclusion:
        if not self._matches or not self._right.keys:
            text = translatable("No record with a key and a value could be read from {topic}, so there is nothing to compare.")
            return Conclusion(text.format(topic=self._right.topic if self._matches else self._left.topic))
        text = translatable("A partner in the same partition of {right} was found for {count:,} of {total:,} keys of {left}.")
        if self._counts["no-partner"] < len(self._matches):
            return Conclusion(self._fill(text, "partner"), advice="" if self._counts["partner"] else self._with_examples(""))
        advice = translatable("A join compares record keys. If the common id is in the value, call selectKey() before the join.")
        summary = self._fill(translatable("No key of {left} has a partner in {right}."), "no-partner")
        return Conclusion(summary, "no-partner", advice=self._with_examples(advice))


def _null_keys(side: TopicKeys, *, is_certain: bool) -> Conclusion:
    text = translatable("{count:,} of {total:,} records in {topic} have a null key, which matches nothing in a join.")
    advice = translatable("Write the records with a key, or read the topic as a stream and call selectKey() first.")
    return Conclusion(text.format(count=side.null_keys, total=side.records, topic=side.topic), "null-key", is_certain, advice)
