"""Fetches the registry's schemas that captured records refer to, so that a recording can be decoded anywhere. Does not use Qt."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

import msgspec

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.schema_ids import PARTS, SchemaId, SchemaSource, schema_id_in, subject_of
from kafkalab.engine.protocol.apis import ApiRole
from kafkalab.records.formats import FormatError
from kafkalab.records.formats.frames import has_schema_id
from kafkalab.records.formats.registry import RegistryUnavailable, SchemaRegistry

LOOKUPS_MAX: Final = 1_000
"""Other binary data can look as if it had a schema id, so the ids with the most records are looked up first."""
COUNTED_IDS_MAX: Final = 100_000
BYTES_MAX: Final = 8_000_000


class _Use(NamedTuple):
    schema_id: SchemaId
    subject: str


def needed_schemas(rows: Iterable[Row], registry: SchemaRegistry) -> tuple[SchemaSource, ...]:
    """Return the schemas of the records in these requests, except those that the registry lacks.

    :raises RegistryUnavailable: if the registry cannot be read.
    """
    counts: Counter[_Use] = Counter()
    for use in _uses(rows):
        if use in counts or len(counts) < COUNTED_IDS_MAX:
            counts[use] += 1
    sources = []
    left_bytes = BYTES_MAX
    for use, _ in counts.most_common(LOOKUPS_MAX):
        try:
            source = registry.source(use.schema_id, use.subject)
            size_bytes = len(msgspec.msgpack.encode(source))
        except RegistryUnavailable:
            raise
        except FormatError, UnicodeError:
            continue
        if size_bytes <= left_bytes:
            sources.append(source)
            left_bytes -= size_bytes
    return tuple(sources)


def _uses(rows: Iterable[Row]) -> Iterator[_Use]:
    with_records = (row for row in rows if row.role in (ApiRole.WRITE, ApiRole.READ))
    records = ((facts.topic, record) for row in with_records for facts in partitions_of(row) for record in facts.records())
    for topic, record in records:
        for part, content in zip(PARTS, (record.key, record.value), strict=True):
            if content is not None and (schema_id := schema_id_in(record, part)) and has_schema_id(content, record.headers, part):
                yield _Use(schema_id, subject_of(topic, part))
