"""Checks whether a file's records fit a topic's partitioning and schemas. The topic would accept them, but its consumers might not."""

from collections.abc import Mapping
from typing import Final

from kafkalab.analysis.schema_ids import PARTS
from kafkalab.common.texts import translatable
from kafkalab.records.formats import FormatKind, guess
from kafkalab.records.formats.frames import has_schema_id
from kafkalab.records.writing.conventions import Conventions
from kafkalab.records.writing.producer import NewRecord

KEYS_CHECKED_MAX: Final = 1_000
_WITHOUT_SCHEMA: Final = {
    "key": translatable("The keys in {topic} have a schema, but keys in this file do not. Choose the schema as the key format."),
    "value": translatable("The values in {topic} have a schema, but values in this file do not. Choose the schema as the value format."),
}


class TopicFit:
    """Collects the evidence while a file is read.

    :param partition_counts: the cluster's topics, among which may be the one that the file was exported from.
    """

    def __init__(self, conventions: Conventions, partition_counts: Mapping[str, int]) -> None:
        self.conventions = conventions
        self.without_schema: set[str] = set()
        """The parts ("key", "value") that lack the topic's schema in at least one record."""
        self._partition_counts = partition_counts
        self._key_format = conventions.integer_key_format
        self._has_text_keys = False
        self._kept_partitions: set[int] = set()
        self._kept = self._checked_keys = self._misplaced_keys = 0

    def take(self, record: NewRecord) -> None:
        conventions = self.conventions
        for part, content in zip(PARTS, (record.key, record.value), strict=True):
            if content and conventions.schema(part) is not None and not has_schema_id(content, record.headers, part):
                self.without_schema.add(part)
        if record.key and self._key_format is not None and not self._has_text_keys:
            self._has_text_keys = guess(record.key).choice.kind is FormatKind.TEXT
        if record.partition is None:
            return
        self._kept += 1
        self._kept_partitions.add(record.partition)
        placement, count = conventions.placement, conventions.partition_count
        if record.key and placement.is_observed and count and self._checked_keys < KEYS_CHECKED_MAX:
            self._checked_keys += 1
            self._misplaced_keys += placement.partition_of(record.key, count) != record.partition

    def warnings(self, source_topics: set[str]) -> list[str]:
        """Describe what does not fit. ``source_topics`` are the topics that the file names."""
        topic = self.conventions.topic
        found = [_WITHOUT_SCHEMA[part].format(topic=topic) for part in PARTS if part in self.without_schema]
        if self._has_text_keys:
            text = translatable("The keys in {topic} are {kind}, but keys in this file are text. Choose {kind} as the key format.")
            found.append(text.format(topic=topic, kind=self._key_format))
        if self._kept and (misfit := self._partition_misfit(source_topics)):
            found.append(translatable("{reason} Turn off Keep partitions to place the records by key.").format(reason=misfit))
        return found

    def _partition_misfit(self, source_topics: set[str]) -> str:
        topic, count = self.conventions.topic, self.conventions.partition_count
        if self._misplaced_keys:
            text = translatable("The file puts keys in other partitions than the producers of {topic} do ({count} of {total} checked).")
            return text.format(topic=topic, count=self._misplaced_keys, total=self._checked_keys)
        if self._checked_keys or count <= 1:
            return ""
        known = {source: self._partition_counts[source] for source in sorted(source_topics) if source in self._partition_counts}
        for source, source_count in known.items():
            if source_count != count:
                text = translatable("The records come from {source} (partitions: {source_count}), but {topic} has {count} partitions.")
                return text.format(source=source, source_count=source_count, topic=topic, count=count)
        if not known and self._kept > 1 and len(self._kept_partitions) == 1:
            text = translatable("The file puts its records only in partition {partition}, but {topic} has {count} partitions.")
            return text.format(partition=min(self._kept_partitions), topic=topic, count=count)
        return ""
