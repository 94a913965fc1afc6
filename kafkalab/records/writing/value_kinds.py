"""Tells whether a value looks like a topic's other values. A consumer can seldom read more than one kind."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from enum import Enum
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats import FormatKind, guess
from kafkalab.records.formats.frames import has_schema_id
from kafkalab.records.record import Headers
from kafkalab.records.writing.conventions import sample_topic

PREVAILING_SHARE_MIN: Final = 3 / 4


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


class KindCheck:
    """Compares values with the latest ones of their topics. Each topic is read once."""

    def __init__(self, client: KafkaClient) -> None:
        self._client = client
        self._usual: dict[str, ValueKind | None] = {}

    def mismatch(self, topic: str, value: bytes | None, headers: Headers) -> KindMismatch | None:
        if topic not in self._usual:
            _, latest = sample_topic(self._client, topic)
            self._usual[topic] = prevailing_kind(kind_of(record.value, record.headers) for record in latest)
        usual = self._usual[topic]
        sent = kind_of(value, headers)
        return None if usual is None or sent is None or sent is usual else KindMismatch(topic, sent, usual)
