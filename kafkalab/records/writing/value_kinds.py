"""Tells whether a value looks like a topic's other values. A consumer can seldom read more than one kind."""

from collections import Counter
from collections.abc import Iterable, Sequence
from enum import Enum
from typing import Final, NamedTuple

from kafkalab.analysis.schema_ids import HEADER_NAMES, schema_header
from kafkalab.client.client import KafkaClient
from kafkalab.common.texts import joined, translatable
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatError, FormatKind, guess, open_format
from kafkalab.records.formats.frames import frame_of, has_schema_id
from kafkalab.records.record import Headers, ListedRecord
from kafkalab.records.writing.conventions import sample_topic

PREVAILING_SHARE_MIN: Final = 3 / 4
NAMES_MAX: Final = 8
NAME_LENGTH_MAX: Final = 40


class ValueKind(Enum):
    JSON = "JSON"
    TEXT = translatable("plain text")
    BINARY = translatable("binary data")
    WITH_SCHEMA_ID = translatable("data with a schema ID")


class KindMismatch(NamedTuple):
    topic: str
    sent: ValueKind
    usual: ValueKind

    @property
    def text(self) -> str:
        text = translatable("This sends {sent}, but the recent values in {topic} are {usual}. Its consumers may fail to read it.")
        return text.format(topic=self.topic, sent=self.sent.value, usual=self.usual.value)


class SchemaIdMismatch(NamedTuple):
    topic: str
    sent: str
    usual: tuple[str, ...]

    @property
    def text(self) -> str:
        text = translatable("This sends a value with schema ID {sent}, but the recent values in {topic} have {usual}.")
        return text.format(topic=self.topic, sent=self.sent, usual=_listed(self.usual))


class FieldMismatch(NamedTuple):
    topic: str
    unknown: frozenset[str]
    """The fields that none of the topic's recent values has."""
    missing: frozenset[str]
    """The fields that all of them have."""

    @property
    def text(self) -> str:
        sentences = [translatable("This sends a value with other fields than the recent values in {topic}.").format(topic=self.topic)]
        if self.missing:
            sentences.append(translatable("Missing fields: {names}.").format(names=_listed(self.missing)))
        if self.unknown:
            sentences.append(translatable("Additional fields: {names}.").format(names=_listed(self.unknown)))
        return joined(sentences, " ")


Mismatch = KindMismatch | SchemaIdMismatch | FieldMismatch


def kind_of(value: bytes | None, headers: Headers) -> ValueKind | None:
    """Return None for a null or empty value, which has no format."""
    if not value:
        return None
    guessed = guess(value).choice.kind
    # Most 64-bit integers start like a schema id.
    if guessed is not FormatKind.INT64 and has_schema_id(value, headers, "value"):
        return ValueKind.WITH_SCHEMA_ID
    return {FormatKind.JSON: ValueKind.JSON, FormatKind.TEXT: ValueKind.TEXT}.get(guessed, ValueKind.BINARY)


def prevailing_kind(kinds: Iterable[ValueKind | None]) -> ValueKind | None:
    counts = Counter(filter(None, kinds))
    return next((kind for kind, count in counts.items() if count >= PREVAILING_SHARE_MIN * counts.total()), None)


class Encoded(NamedTuple):
    value: bytes
    headers: Headers
    """The header that names the value's schema, if the topic's producers use one."""


class UsualValues:
    """The latest values of a topic. Its methods may block, because they can load schemas."""

    def __init__(self, topic: str, latest: Sequence[ListedRecord], decoder: Decoder) -> None:
        self._topic = topic
        self._decoder = decoder
        self.kind = prevailing_kind(kind_of(record.value, record.headers) for record in latest)
        self._latest = [record for record in latest if self.kind is None or kind_of(record.value, record.headers) is self.kind]
        self._schemas = sorted({_schema_of(record.value, record.headers) for record in self._latest} - {""})
        field_sets = (self._fields_of(record.value, record.headers) for record in self._latest)
        self._field_sets = [fields for fields in field_sets if fields is not None]

    def mismatch(self, value: bytes | None, headers: Headers) -> Mismatch | None:
        """Return how a value differs from the topic's values in its kind, schema or top-level fields."""
        if (kind := kind_of(value, headers)) is None:
            return None
        if self.kind is not None and kind is not self.kind:
            return KindMismatch(self._topic, kind, self.kind)
        if self._field_sets and (fields := self._fields_of(value, headers)) is not None:
            unknown = fields.difference(*self._field_sets)
            missing = frozenset.intersection(*self._field_sets) - fields
            if unknown or missing:
                return FieldMismatch(self._topic, unknown, missing)
        schema = _schema_of(value, headers)
        if schema and self._schemas and schema not in self._schemas:
            return SchemaIdMismatch(self._topic, schema, tuple(self._schemas))
        return None

    def has_usual_fields(self, names: Iterable[str]) -> bool:
        """Whether most of the topic's values have exactly these fields."""
        return 2 * self._field_sets.count(frozenset(names)) > len(self._field_sets)

    def with_schema(self, value: bytes) -> Encoded | None:
        """Encode JSON like the topic's newest value. Return None if that has no schema, or if the value is not JSON that fits it."""
        newest = next((record for record in reversed(self._latest) if record.value), None)
        if newest is None or kind_of(value, ()) is not ValueKind.JSON or self.kind in (None, ValueKind.JSON, ValueKind.TEXT):
            return None
        decoded = self._decoder.decode(newest, "value")
        if decoded is None or decoded.compression or not isinstance(decoded.data, dict | list):
            return None
        try:
            encoded = open_format(decoded.choice).encode(value.decode())
        except FormatError:
            return None
        return Encoded(encoded, tuple(header for header in newest.headers if header[0] == HEADER_NAMES["value"]))

    def _fields_of(self, value: bytes | None, headers: Headers) -> frozenset[str] | None:
        decoded = self._decoder.decode(ListedRecord(self._topic, 0, 0, 0, None, value, headers), "value")
        return frozenset(decoded.data) if decoded is not None and isinstance(decoded.data, dict) else None


def usual_values(client: KafkaClient, topic: str, decoder: Decoder) -> UsualValues:
    """Read a topic's latest values."""
    _, latest = sample_topic(client, topic)
    return UsualValues(topic, latest, decoder)


def _schema_of(value: bytes | None, headers: Headers) -> str:
    if value is None or kind_of(value, headers) is not ValueKind.WITH_SCHEMA_ID:
        return ""
    if (header := schema_header(headers, "value")) is not None:
        return str(header.schema_id)
    frame = frame_of(value)
    return "" if frame is None else frame.schema


def _listed(names: Iterable[str]) -> str:
    ordered = sorted(names)
    shown = [name if len(name) <= NAME_LENGTH_MAX else name[:NAME_LENGTH_MAX] + "…" for name in ordered[:NAMES_MAX]]
    return ", ".join([*shown, "…"] if len(ordered) > NAMES_MAX else shown)
