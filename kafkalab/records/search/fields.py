"""Evaluates the left side of a comparison, such as ``value.items[0].sku``, on a record."""

import re
from collections.abc import Callable
from functools import partial
from operator import attrgetter
from typing import Any, Final

from kafkalab.analysis.dead_letters import dead_letter_of
from kafkalab.analysis.schema_ids import schema_header
from kafkalab.engine.telemetry.frameworks import STREAMS
from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.exact_json import read_json
from kafkalab.records.formats import FormatKind, guess
from kafkalab.records.formats.schema import schema_id_of
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.comparing import text_of
from kafkalab.records.search.syntax import FIELDS

Getter = Callable[[ListedRecord], Any]

TRANSACTION_WORDS: Final = {
    TransactionStatus.COMMITTED: "committed",
    TransactionStatus.ABORTED: "aborted",
    TransactionStatus.UNDECIDED: "undecided",
    TransactionStatus.CONTROL: "control",
}
NUMBERS: Final[dict[str, Getter]] = {
    "partition": attrgetter("partition"),
    "offset": attrgetter("offset"),
    "timestamp": attrgetter("timestamp_ms"),
    "size": attrgetter("size_bytes"),
    "producer": lambda record: record.batch.producer_id if record.batch else -1,
}
MEMBERS_ONLY: Final = re.compile(r"\w+(?:\.[\w-]+)*")


class Fields:
    """Reads fields from records. Not thread-safe."""

    def __init__(self, decoder: Decoder) -> None:
        self._decoder = decoder
        self.is_verbatim = {"key": decoder.is_verbatim("key"), "value": decoder.is_verbatim("value"), "headers": True}
        self.may_be_framed = {"key": decoder.may_be_framed("key"), "value": decoder.may_be_framed("value")}
        self._last: dict[Side, tuple[ListedRecord | None, Any]] = {"key": (None, None), "value": (None, None)}
        self._roots: dict[str, Getter] = {
            "key": partial(self._data, "key"),
            "value": partial(self._data, "value"),
            "headers": _headers,
            "transaction": lambda record: TRANSACTION_WORDS.get(record.transaction_status),
            "dead_letter": _error_group,
            **NUMBERS,
        }

    def contents(self, field: str) -> Callable[[ListedRecord], list[bytes | None]]:
        """Return a function that extracts a field's bytes from a record. Text and regular expression searches run on these bytes."""
        if field == "key" or field == "value":
            side: Side = "key" if field == "key" else "value"
            return partial(self._contents, side)
        if field == "headers":
            return _header_contents
        if not field:
            return lambda record: [*self._contents("key", record), *self._contents("value", record), *_header_contents(record)]
        get = self.getter(field)
        return lambda record: [None if element is None else text_of(element).encode(errors="replace") for element in elements(get(record))]

    def getter(self, field: str) -> Getter:
        """Return a function that reads a field from a record.

        :raises FilterError: if the field is not valid JMESPath.
        """
        if not MEMBERS_ONLY.fullmatch(field):
            return self._jmespath(field)
        root, *names = field.split(".")
        get_root = self._roots[root]
        if root == "headers" and names:
            names = [".".join(names)]

        def get(record: ListedRecord) -> Any:
            found = get_root(record)
            for name in names:
                found = found.get(name) if isinstance(found, dict) else None
            return found

        return get

    def _jmespath(self, field: str) -> Getter:
        # Imported lazily, because most filters do not need JMESPath.
        from kafkalab.records.search.expressions import compile_expression

        search = compile_expression(field)
        roots = {name: self._roots[name] for name in FIELDS if name in field}
        return lambda record: search({name: get_root(record) for name, get_root in roots.items()})

    def _contents(self, side: Side, record: ListedRecord) -> list[bytes | None]:
        content = record.key if side == "key" else record.value
        is_stored_text = record.transaction_status is not TransactionStatus.CONTROL and not self._has_schema(side, record, content)
        if self.is_verbatim[side] and is_stored_text:
            return [content]
        decoded = self._decoder.decode(record, side)
        if decoded is None:
            return [None]
        # A string with a schema, such as an Avro key, is displayed in quotes, but users search for it without them.
        texts = {decoded.text, decoded.data} if isinstance(decoded.data, str) else {decoded.text}
        contents: list[bytes | None] = [text.encode(errors="replace") for text in texts]
        if self._decoder.detects_streams_layouts(side) and is_stored_text:
            return [*contents, content] if decoded.label == STREAMS else [content]
        if decoded.problem and decoded.choice.kind is FormatKind.HEX:
            # Without the schema, text can still be found in the stored bytes.
            contents.append(content)
        return contents

    def _has_schema(self, side: Side, record: ListedRecord, content: bytes | None) -> bool:
        if content is None or not self.may_be_framed[side]:
            return False
        return bool(schema_id_of(content) or (record.headers and schema_header(record.headers, side)))

    def _data(self, side: Side, record: ListedRecord) -> Any:
        last, data = self._last[side]
        if last is not record:
            data = self._decode(side, record)
            self._last[side] = record, data
        return data

    def _decode(self, side: Side, record: ListedRecord) -> Any:
        content = record.key if side == "key" else record.value
        if content and content[0] in b"{[" and self.is_verbatim[side] and not self._has_schema(side, record, content):
            try:
                return read_json(content.decode())
            except ValueError:
                pass  # Fall back to decoding with the chosen format.
        decoded = self._decoder.decode(record, side)
        return None if decoded is None else decoded.data


def elements(data: Any) -> list[Any]:
    """Return the values that a filter compares for a field. For an array, these are its elements, and the array matches if any element
    matches.
    """
    return data if isinstance(data, list) else [data]


def _headers(record: ListedRecord) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for name, content in record.headers:
        text = None if content is None else guess(content).text
        found[name] = [*elements(found[name]), text] if name in found else text
    return found


def _error_group(record: ListedRecord) -> str | None:
    letter = dead_letter_of(record.topic, record.headers)
    return None if letter is None else letter.error_group


def _header_contents(record: ListedRecord) -> list[bytes | None]:
    return [part for name, content in record.headers for part in (name.encode(), content)]
