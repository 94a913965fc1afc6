"""The left side of a comparison: what a field such as ``value.items[0].sku`` is in a record."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from functools import partial
from operator import attrgetter
from typing import Any, Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.decoding import Decoder, Side, compact_json
from kafkalab.records.formats import guess
from kafkalab.records.formats.schema import schema_id_of
from kafkalab.records.record import Standing, TopicRecord
from kafkalab.records.search.syntax import FIELDS, QUOTED, FilterError, quote

Getter = Callable[[TopicRecord], Any]

TRANSACTION_WORDS: Final = {
    Standing.COMMITTED: "committed",
    Standing.ABORTED: "aborted",
    Standing.UNDECIDED: "undecided",
    Standing.CONTROL: "control",
}
NUMBERS: Final[dict[str, Getter]] = {
    "partition": attrgetter("partition"),
    "offset": attrgetter("offset"),
    "timestamp": attrgetter("timestamp_ms"),
    "size": attrgetter("size_bytes"),
    "producer": lambda record: record.batch.producer_id if record.batch else -1,
}
MEMBERS_ONLY: Final = re.compile(r"\w+(?:\.[\w-]+)*")
_parse_json: Final = json.JSONDecoder().decode


class Fields:
    """Reads fields from records, for one thread."""

    def __init__(self, decoder: Decoder) -> None:
        self._decoder = decoder
        self.is_verbatim = {"key": decoder.is_verbatim("key"), "value": decoder.is_verbatim("value"), "headers": True}
        self.may_be_framed = {"key": decoder.may_be_framed("key"), "value": decoder.may_be_framed("value")}
        self._last: dict[Side, tuple[TopicRecord | None, Any]] = {"key": (None, None), "value": (None, None)}
        self._roots: dict[str, Getter] = {
            "key": partial(self._data, "key"),
            "value": partial(self._data, "value"),
            "headers": _headers,
            "transaction": lambda record: TRANSACTION_WORDS.get(record.standing),
            **NUMBERS,
        }

    def contents(self, field: str) -> Callable[[TopicRecord], list[bytes | None]]:
        """The bytes in which a text or a regular expression is looked for."""
        if field == "key" or field == "value":
            side: Side = "key" if field == "key" else "value"
            return lambda record: [self._content(side, record)]
        if field == "headers":
            return _header_contents
        if not field:
            return lambda record: [self._content("key", record), self._content("value", record), *_header_contents(record)]
        get = self.getter(field)
        return lambda record: [None if one is None else text_of(one).encode(errors="replace") for one in elements(get(record))]

    def getter(self, field: str) -> Getter:
        """:raises FilterError: when the field is not valid JMESPath."""
        if not MEMBERS_ONLY.fullmatch(field):
            return self._jmespath(field)
        root, *names = field.split(".")
        get_root = self._roots[root]
        if root == "headers" and names:
            names = [".".join(names)]

        def get(record: TopicRecord) -> Any:
            found = get_root(record)
            for name in names:
                found = found.get(name) if isinstance(found, dict) else None
            return found

        return get

    def _jmespath(self, field: str) -> Getter:
        import jmespath

        # JMESPath wants quotes around names with a hyphen or with letters beyond ASCII.
        quoted = re.sub(rf"{QUOTED}|'[^']*'|`[^`]*`|\.([\w-]++)(?!\()", lambda m: f".{quote(m[1])}" if m[1] else m[0], field)
        try:
            expression = jmespath.compile(quoted)
            if _may_grow(expression.parsed):
                raise ValueError(translatable("It could take too long. Build no lists or objects, and call at most four functions."))
            expression.search({})
        except jmespath.exceptions.JMESPathTypeError:
            pass  # The trial run is for unknown functions; types depend on the record.
        except (ValueError, RecursionError) as error:
            message = translatable("The JMESPath expression “{field}” cannot be used: {reason}")
            raise FilterError(message.format(field=field, reason=str(error).partition("\n")[0].partition(", for expression")[0])) from None
        roots = {name: self._roots[name] for name in FIELDS if name in field}

        def get(record: TopicRecord) -> Any:
            try:
                return expression.search({name: get_root(record) for name, get_root in roots.items()})
            except (ValueError, TypeError, OverflowError, RecursionError):
                return None

        return get

    def _content(self, side: Side, record: TopicRecord) -> bytes | None:
        if self.is_verbatim[side] and record.standing is not Standing.CONTROL:
            content = record.key if side == "key" else record.value
            if not (self.may_be_framed[side] and content and schema_id_of(content)):
                return content
        decoded = self._decoder.decode(record, side)
        return None if decoded is None else decoded.text.encode(errors="replace")

    def _data(self, side: Side, record: TopicRecord) -> Any:
        last, data = self._last[side]
        if last is not record:
            data = self._decode(side, record)
            self._last[side] = record, data
        return data

    def _decode(self, side: Side, record: TopicRecord) -> Any:
        content = record.key if side == "key" else record.value
        if content and content[0] in b"{[" and self.is_verbatim[side]:
            try:
                return _parse_json(content.decode())
            except (ValueError, RecursionError):
                pass  # The format decides what else it is.
        decoded = self._decoder.decode(record, side)
        return None if decoded is None else decoded.data


def _may_grow(tree: dict[str, Any]) -> bool:
    """Each list that an expression builds, and each function, can double the size of its result."""
    nodes = [tree]
    for node in nodes:
        nodes += [child for child in node["children"] if isinstance(child, dict)]
    kinds = [node["type"] for node in nodes]
    return kinds.count("function_expression") > 4 or any(kind.startswith("multi_select") for kind in kinds)


def elements(data: Any) -> list[Any]:
    """A comparison holds for an array if it holds for one of its elements."""
    return data if isinstance(data, list) else [data]


def text_of(data: Any) -> str:
    return data if isinstance(data, str) else compact_json(data)


def _headers(record: TopicRecord) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for name, content in record.headers:
        text = None if content is None else guess(content).text
        found[name] = [*elements(found[name]), text] if name in found else text
    return found


def _header_contents(record: TopicRecord) -> list[bytes | None]:
    return [part for name, content in record.headers for part in (name.encode(), content)]
