"""The formats of Kafka Streams' windowed keys, buffer entries and subscriptions, which are shown as JSON."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any, Final

from kafkalab.analysis.schema_ids import SchemaHeader
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.frameworks import STREAMS
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats import streams_layouts as layouts
from kafkalab.records.formats.base import Decoded, FormatChoice, FormatError, FormatKind
from kafkalab.records.formats.plain import HEX, TEXT
from kafkalab.records.formats.recognising import ReadOnlyFormat

_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_KEY_LAYOUTS: Final = {
    FormatKind.AUTO: layouts.recognize_key,
    FormatKind.WINDOW_KEY: layouts.window_key,
    FormatKind.SESSION_KEY: layouts.session_key,
    FormatKind.WINDOW_STORE_KEY: layouts.window_store_key,
}


class StreamsFormat(ReadOnlyFormat):
    """Decodes one of Streams' layouts or, as the automatic format of a changelog, any that it recognizes.

    :param decode_inner: decodes the application's own bytes.
    """

    def __init__(self, choice: FormatChoice, decode_inner: Callable[[bytes, SchemaHeader | None], Decoded]) -> None:
        super().__init__(choice)
        self._decode_inner = decode_inner

    def decode(self, content: bytes) -> Decoded:
        return self.decode_with_header(content, None)

    def decode_with_header(self, content: bytes, header: SchemaHeader | None) -> Decoded:
        kind = self.choice.kind
        if kind is FormatKind.AUTO and self.choice.has_subscriptions and (decoded := self._decode_subscription(content, header)):
            return decoded
        if kind is FormatKind.SUPPRESSION_BUFFER or self.choice.changelog_part == "value":
            if entry := layouts.buffer_entry(content):
                return self._decode_entry(entry, header)
        elif key := _KEY_LAYOUTS[kind](content):
            return self._decode_key(key, header)
        if kind is FormatKind.AUTO:
            return self._decode_inner(content, header)
        raise FormatError(translatable("The data does not have the layout of Kafka Streams' {format} format.").format(format=kind))

    def encode(self, text: str) -> bytes:
        return TEXT.encode(text) if self.choice.kind is FormatKind.AUTO else super().encode(text)

    def _decode_subscription(self, content: bytes, header: SchemaHeader | None) -> Decoded | None:
        if self.choice.changelog_part == "key":
            key = layouts.subscription_key(content)
            return key and _decoded({name: self._decode_inner(part, header).data for name, part in key._asdict().items()})
        value = layouts.subscription(content)
        return value and _decoded({"primary_key": self._decode_inner(value.primary_key, None).data, "instruction": value.instruction})

    def _decode_key(self, key: layouts.TimedKey, header: SchemaHeader | None) -> Decoded:
        data: dict[str, Any] = {"key": self._decode_inner(key.key, header).data}
        if key.is_left is not None:
            data |= {"time": _iso(key.start_ms), "side": "left" if key.is_left else "right"}
        elif key.sequence:
            data |= {"time": _iso(key.start_ms), "sequence": key.sequence}
        else:
            data["start"] = _iso(key.start_ms)
        if key.end_ms is not None:
            data["end"] = _iso(key.end_ms)
        return _decoded(data)

    def _decode_entry(self, entry: layouts.BufferEntry, header: SchemaHeader | None) -> Decoded:
        value = None if entry.value is None else self._decode_inner(entry.value, header).data
        record = {"topic": entry.topic, "partition": entry.partition, "offset": entry.offset, "time": _iso(entry.timestamp_ms)}
        return _decoded({"value": value, "buffer_time": _iso(entry.buffer_time_ms), "input": record})


def _decoded(data: dict[str, Any]) -> Decoded:
    return Decoded(data, write_json(data), HEX.choice, STREAMS)


def _iso(time_ms: int) -> str:
    return (_EPOCH + timedelta(milliseconds=time_ms)).isoformat(timespec="milliseconds").replace("+00:00", "Z")
