"""Truncates records for display in the table and the detail pane, so that large records do not slow down the UI."""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Any, Final

from kafkalab.analysis.dead_letters import dead_letter_of
from kafkalab.common.texts import edited, joined
from kafkalab.records.decoding import Decoder, Side, compact_json
from kafkalab.records.exact_json import json_beginning, read_all_members, write_json
from kafkalab.records.formats import guess
from kafkalab.records.formats.base import Decoded
from kafkalab.records.json_sources import has_repeated_names
from kafkalab.records.reading.shown import CELL_CHARACTERS, TEXT_CHARACTERS, Content, Detail, JsonNode, ShownCell, ShownRow
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.filters import unescaped

MARKED_CHARACTERS: Final = 1_000_000
LEAD_CHARACTERS: Final = 12
TREE_NODES: Final = 1_000
TREE_CHILDREN: Final = 200
TREE_DEPTH: Final = 32
HEADERS_MAX: Final = 200

Marks = Sequence[tuple[str, Any]]
_BREAKS: Final = re.compile(r"[\x00-\x1f\x85\u2028\u2029]\s*")


def row_of(record: ListedRecord, decoder: Decoder, marks: Marks) -> ShownRow:
    key, value = decoder.decode(record, "key"), decoder.decode(record, "value")
    headers = ", ".join(name if text is None else f"{name}={text}" for name, text in _header_texts(record))
    letter = dead_letter_of(record.topic, record.headers)
    return ShownRow(
        record.partition,
        record.offset,
        record.timestamp_ms,
        key and _cell(key.text, "key", marks),
        value and _cell(value.text, "value", marks),
        _cell(headers, "headers", marks),
        record.size_bytes,
        record.transaction_status,
        _problems(key, value),
        letter and (letter.message or letter.exception_name)[:CELL_CHARACTERS],
    )


def _problems(*parts: Decoded | None) -> str:
    found = [edited(part.problem, lambda text: text[:TEXT_CHARACTERS]) for part in parts if part and part.problem]
    return joined(found, " ") if found else ""


def detail_of(record: ListedRecord, decoder: Decoder) -> Detail:
    listed = tuple(_node(name, text, iter(()), 0) for name, text in _header_texts(record))
    headers = JsonNode("headers", "{}", len(record.headers), listed, len(listed) < len(record.headers))
    return Detail(record, content_of(record, decoder, "key"), content_of(record, decoder, "value"), headers)


def json_of(record: ListedRecord, decoder: Decoder) -> str:
    """Return the whole decoded record as a single line of JSON."""
    key = _with_all_members(record, decoder, "key")
    value = _with_all_members(record, decoder, "value")
    place = {"topic": record.topic, "partition": record.partition, "offset": record.offset, "timestamp": record.timestamp_ms}
    headers = [{"key": name, "value": None if content is None else guess(content).text} for name, content in record.headers]
    return compact_json({**place, "key": key and key.data, "value": value and value.data, "headers": headers})


def _with_all_members(record: ListedRecord, decoder: Decoder, side: Side) -> Decoded | None:
    """Decode a key or value without dropping the members of a JSON object that repeat a name."""
    decoded = decoder.decode(record, side)
    content = record.key if side == "key" else record.value
    if decoded is not None and decoded.is_json_source_of(content) and has_repeated_names(decoded.text):
        return decoded._replace(data=read_all_members(decoded.text))
    return decoded


def _header_texts(record: ListedRecord) -> tuple[tuple[str, str | None], ...]:
    return tuple(
        (name[:CELL_CHARACTERS], None if content is None else guess(content).text[: CELL_CHARACTERS + 1])
        for name, content in record.headers[:HEADERS_MAX]
    )


def _cell(text: str, field: str, marks: Marks) -> ShownCell:
    patterns = [pattern for root, pattern in marks if root in ("", field)]
    data = text[: MARKED_CHARACTERS if patterns else 6 * CELL_CHARACTERS].encode(errors="replace")
    is_json = data.startswith((b"{", b"["))
    if is_json:
        data = unescaped(data)
    # Keep line breaks in keys and headers. Without them, two different keys or headers could look identical. The UI displays line breaks in
    # escaped form.
    fold = partial(_BREAKS.sub, " ") if is_json or field == "value" else str
    start, end = next((match.span() for pattern in patterns if (match := pattern.search(data))), (0, 0))
    if start == end:
        return ShownCell(_line(data, fold))
    before = fold(data[:start].decode(errors="replace"))
    lead = before if len(before) <= CELL_CHARACTERS else "…" + before[-LEAD_CHARACTERS:]
    return ShownCell(lead, _line(data[start:end], fold), _line(data[end:], fold))


def _line(data: bytes, fold: Callable[[str], str]) -> str:
    head = data[: 4 * CELL_CHARACTERS]
    line = fold(head.decode(errors="ignore"))
    return line if len(line) <= CELL_CHARACTERS and len(head) == len(data) else line[:CELL_CHARACTERS] + "…"


def content_of(record: ListedRecord, decoder: Decoder, side: Side) -> Content | None:
    """Decode a record's key or value. Return None if the key or value is null."""
    decoded = _with_all_members(record, decoder, side)
    if decoded is None:
        return None
    content = Content(decoded.label, _problems(decoded), decoded.text[: TEXT_CHARACTERS + 1])
    if not isinstance(decoded.data, dict | list):
        return content
    pretty = json_beginning(decoded.data, TEXT_CHARACTERS + 1, indent=2)
    return content._replace(pretty=pretty, tree=_node(side, decoded.data, iter(range(TREE_NODES)), 0))


def _node(name: str | int, data: Any, allowance: Iterator[int], depth: int) -> JsonNode:
    name = name[:CELL_CHARACTERS] if isinstance(name, str) else name
    if not isinstance(data, dict | list):
        is_cut = isinstance(data, str) and len(data) > CELL_CHARACTERS
        return JsonNode(name, write_json(data[:CELL_CHARACTERS] + "…" if is_cut else data), is_cut=is_cut)
    members = islice(data.items() if isinstance(data, dict) else enumerate(data), TREE_CHILDREN if depth < TREE_DEPTH else 0)
    # The tree has a node limit. Reserve space for all siblings before adding their children, so that one large subtree cannot crowd out its
    # siblings.
    listed = [member for member, _ in zip(members, allowance, strict=False)]
    children = tuple(_node(key, child, allowance, depth + 1) for key, child in listed)
    return JsonNode(name, "{}" if isinstance(data, dict) else "[]", len(data), children, len(children) < len(data))
