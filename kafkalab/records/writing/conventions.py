"""Works out how a topic's producers write to it: which partition a key belongs in, and which schemas or layouts its keys and values have.

The evidence is the topic's latest records, so this also works on an attached cluster and without request capture.
"""

import threading
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from operator import attrgetter
from typing import Final, NamedTuple

from kafkalab.analysis.findings.partitioners import HASHES, MURMUR2, hash_that_explains
from kafkalab.analysis.schema_ids import Part, schema_header, subject_of
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.client.offsets import EARLIEST, LATEST, list_offsets
from kafkalab.client.security import ClientSecurity
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, RegistryAddress, automatic, decode_or_guess, open_format
from kafkalab.records.formats.frames import has_schema_id
from kafkalab.records.reading.logs import CLIENT_ID, FetchedLogs
from kafkalab.records.reading.scan import PARTITIONS_SAMPLED, latest_records
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.layouts import Layout, layout_of

OFFSETS_PER_PARTITION: Final = 8
RETRY_S: Final = 1.0
"""Short, because a broker that is down must not hold up a write to another broker."""
_LONG_BYTES: Final = 8


class KeyPlacement(NamedTuple):
    """Maps keys to partitions in the same way as a topic's producers."""

    hash_name: str = MURMUR2
    is_observed: bool = False
    """Whether the topic's records or producers point to this hash function. Otherwise, it is only a default."""
    unexplained: Mapping[bytes, int] = {}
    """If no known hash function explains the topic's latest keys, the partition of each. These keys stay where they are."""

    def partition_of(self, key: bytes, partition_count: int) -> int:
        known = self.unexplained.get(key, partition_count)
        return known if known < partition_count else HASHES[self.hash_name](key, partition_count)


class TopicSchema(NamedTuple):
    """The schema of a topic's keys or values."""

    choice: FormatChoice | None
    """The format that writes with this schema. None if the records have a schema id that cannot be looked up."""


class Conventions(NamedTuple):
    topic: str
    partition_count: int = 0
    placement: KeyPlacement = KeyPlacement()
    key_schema: TopicSchema | None = None
    value_schema: TopicSchema | None = None
    key_layout: Layout | None = None
    value_layout: Layout | None = None

    def schema(self, part: str) -> TopicSchema | None:
        return self.key_schema if part == "key" else self.value_schema

    def layout(self, part: str) -> Layout | None:
        """The layout of the keys or values, if they have no schema."""
        if self.schema(part) is not None:
            return None
        return self.key_layout if part == "key" else self.value_layout

    @property
    def integer_key_format(self) -> FormatKind | None:
        """The format of the keys, if they are binary integers."""
        layout = self.layout("key")
        return None if layout is None else layout.integer_kind


class TopicSurvey(NamedTuple):
    """Everything needed to find a topic's conventions in any thread."""

    bootstrap: str
    security: ClientSecurity
    topic: str
    registry: RegistryAddress | None = None
    likely_hashes: Sequence[str] = ()
    """The default hash functions of the applications that write to the topic."""

    def conventions(self, cancel: threading.Event) -> Conventions:
        """Read the conventions with KafkaLab's own client, whose requests are not mistaken for those of a consumer. If the schema
        registry is unavailable, only the records count.
        """
        with KafkaClient(self.bootstrap, CLIENT_ID, timeout_s=RETRY_S, cancel=cancel, security=self.security) as client:
            try:
                return conventions_of(client, self.topic, self.registry, self.likely_hashes)
            except FormatError:
                return conventions_of(client, self.topic, None, self.likely_hashes)

    def placement(self, cancel: threading.Event) -> KeyPlacement:
        return self._replace(registry=None).conventions(cancel).placement


def conventions_of(client: KafkaClient, topic: str, registry: RegistryAddress | None, likely_hashes: Sequence[str] = ()) -> Conventions:
    """Find a topic's conventions. Records that cannot be read now, for example without the Read ACL, are left out.

    :raises Cancelled: if the client is cancelled.
    :raises FormatError: if the schema registry is unavailable.
    """
    partition_count, latest = sample_topic(client, topic)
    partitions = {record.key: record.partition for record in latest if record.key}
    found = hash_that_explains(partitions, partition_count, likely_hashes) if partition_count > 1 else None
    if found is not None:
        placement = KeyPlacement(found, is_observed=True)
    else:
        default = next(iter(likely_hashes), MURMUR2)
        placement = KeyPlacement(default, bool(likely_hashes) and not partitions, partitions if partition_count > 1 else {})
    return Conventions(
        topic,
        partition_count,
        placement,
        key_schema=_schema(topic, "key", latest, registry),
        value_schema=_schema(topic, "value", latest, registry),
        key_layout=layout_of([record.key for record in latest if record.key], "key"),
        value_layout=layout_of([record.value for record in latest if record.value], "value"),
    )


def sample_topic(client: KafkaClient, topic: str) -> tuple[int, list[ListedRecord]]:
    """Return a topic's number of partitions, and those of its latest records that can be read now, oldest first."""
    partition_count = 0
    try:
        partition_count = len(client.retry(lambda: client.topic(topic, fresh=True), timeout_s=RETRY_S).partitions)
        ends = _offsets(client, topic, range(partition_count), LATEST)
        starts = _offsets(client, topic, (partition for partition, end in ends.items() if end), EARLIEST)
        filled = [(partition, range(start, ends[partition])) for partition, start in starts.items() if start < ends[partition]]
        latest = latest_records(FetchedLogs(client, topic), dict(filled[:PARTITIONS_SAMPLED]), OFFSETS_PER_PARTITION)
    except Cancelled:
        raise
    except ClientError:
        return partition_count, []
    return partition_count, sorted(latest, key=attrgetter("timestamp_ms"))


def _offsets(client: KafkaClient, topic: str, partitions: Iterable[int], timestamp: int) -> dict[int, int]:
    listed = list_offsets(client, {TopicPartition(topic, partition): timestamp for partition in partitions}, partial=True)
    return {key.partition: found.offset for key, found in listed.items()}


def _schema(topic: str, part: Part, latest: Sequence[ListedRecord], registry: RegistryAddress | None) -> TopicSchema | None:
    contents = [(content, record.headers) for record in reversed(latest) if (content := record.key if part == "key" else record.value)]
    with_id = [(content, headers) for content, headers in contents if has_schema_id(content, headers, part)]
    if registry is not None:
        # Imported lazily, because it loads the HTTP and TLS modules.
        from kafkalab.records.formats.registry import registry_at

        used = FormatChoice()
        if with_id:
            content, headers = with_id[0]
            used = decode_or_guess(open_format(automatic(registry, topic, part)), content, schema_header(headers, part)).choice
        if registry_at(registry).has_subject(subject := subject_of(topic, part)):
            return TopicSchema(FormatChoice(FormatKind.REGISTRY, message=used.message, registry=registry, subject=subject))
        # With another subject name strategy, only the records show which schema the topic uses.
        if used.kind is FormatKind.REGISTRY and isinstance(schema_id := used.header_schema_id or used.schema_id, int):
            return TopicSchema(replace(used, schema_id=schema_id, header_schema_id=None))
    # A 64-bit integer, and now and then any binary data, starts like a schema id.
    is_framed = 2 * sum(len(content) != _LONG_BYTES for content, _ in with_id) > len(contents)
    return TopicSchema(None) if is_framed else None
