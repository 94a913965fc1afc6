"""Decodes records with the schemas that a recording holds, in place of a schema registry."""

from collections.abc import Sequence
from functools import lru_cache

import msgspec

from kafkalab.analysis.schema_ids import SchemaId, SchemaSource
from kafkalab.common.texts import translatable
from kafkalab.records.formats.base import FormatError, RegistryAddress
from kafkalab.records.formats.languages import parse_source
from kafkalab.records.formats.schema import Schema


def recorded_registry(sources: Sequence[SchemaSource]) -> RegistryAddress:
    """Return an address that has the schemas in it, and no URL."""
    return RegistryAddress("", recorded=msgspec.msgpack.encode(sources))


class RecordedSchemas:
    """Parses each schema on first use. Thread-safe."""

    def __init__(self, recorded: bytes) -> None:
        self._sources: dict[str, dict[str, SchemaSource]] = {}
        """Keyed by schema id and subject."""
        for source in msgspec.msgpack.decode(recorded, type=list[SchemaSource]):
            self._sources.setdefault(source.schema_id, {})[source.subject] = source
        self._parsed: dict[tuple[str, str], Schema | str] = {}

    def schema(self, schema_id: SchemaId, subject: str) -> Schema:
        """Prefer the schema that was looked up for this subject, because each registry context has its own ids."""
        if (by_subject := self._sources.get(str(schema_id))) is None:
            raise FormatError(translatable("The recording has no schema with id {id}.").format(id=schema_id))
        source = by_subject.get(subject) or next(iter(by_subject.values()))
        key = source.schema_id, source.subject
        if key not in self._parsed:
            try:
                self._parsed[key] = parse_source(source)
            except FormatError as error:
                self._parsed[key] = str(error)
        if isinstance(parsed := self._parsed[key], str):
            raise FormatError(parsed)
        return parsed


@lru_cache(maxsize=8)
def schemas_in(recorded: bytes) -> RecordedSchemas:
    return RecordedSchemas(recorded)
