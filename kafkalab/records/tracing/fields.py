"""Extracts the fields from which the preview of a traced record is chosen."""

import re
from collections import deque
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import Any, Final

from kafkalab.analysis.dead_letters import DeadLetter
from kafkalab.analysis.schema_ids import HEADER_NAMES
from kafkalab.analysis.trace.results import FieldPart, TracedField
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats import Decoded, FormatError, FormatKind, guess, open_format
from kafkalab.records.formats.opening import SchemaFormat
from kafkalab.records.reading.shown import CELL_CHARACTERS
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.steps import opened

FIELDS_MAX: Final = 48
"""The limit for each of a record's key, value and headers. The outermost fields are kept."""
CHARACTERS_MAX: Final = 3_000
"""The limit for the same parts, counting names and texts."""
NODES_MAX: Final = 500
ITEMS_MAX: Final = 3
NAME_CHARACTERS: Final = 60
EMBEDDED_JSON_MAX: Final = 65_536
SCANNED_BYTES: Final = 1_024
READABLE_SHARE_MIN: Final = 0.4
"""If less of a binary value is readable, its words are probably accidental."""
_READABLE: Final = re.compile(rb"[A-Za-z][\w .:@/-]{3,}")
_LOOKS_TYPED: Final = re.compile(r"|\s.*|.*\s|true|false|null|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?", re.DOTALL)
_Path = tuple[str, ...]


def fields_of(record: ListedRecord, key: Decoded | None, value: Decoded | None, letter: DeadLetter | None) -> tuple[TracedField, ...]:
    """Return the fields of a record's value, headers and key, within fixed limits."""
    return (
        *_limited(_content_fields("value", (), record.value, value)),
        *_schema_fields(value),
        *_limited(_header_fields(record, letter)),
        *_limited(_content_fields("key", (), record.key, key)),
    )


def shortened(text: str, length_max: int = CELL_CHARACTERS) -> str:
    """Cut a long text, and mark the cut."""
    return text if len(text) <= length_max else text[:length_max] + "…"


def _limited(fields: Iterator[TracedField]) -> Iterator[TracedField]:
    characters = 0
    for field in islice(fields, FIELDS_MAX):
        yield field
        characters += len(field.text) + sum(map(len, field.path))
        if characters >= CHARACTERS_MAX:
            return


def _header_fields(record: ListedRecord, letter: DeadLetter | None) -> Iterator[TracedField]:
    """Yield the headers. A dead letter's error stands for the many that describe its failure."""
    left_out = set(HEADER_NAMES.values())
    if letter is not None and letter.error:
        left_out |= letter.error_headers
        yield TracedField("error", (), shortened(letter.error))
    for name, content in record.headers:
        if content and name not in left_out:
            yield from _content_fields("header", (shortened(name, NAME_CHARACTERS),), content, guess(content))


def _schema_fields(value: Decoded | None) -> Iterator[TracedField]:
    """Yield the name of the Avro record or Protobuf message, which may be all that distinguishes two event types."""
    if value is None or not isinstance(used := open_format(value.choice), SchemaFormat):
        return
    with suppress(FormatError):
        if name := value.choice.message or used.writing_schema()[0].record_name:
            yield TracedField("schema", (), shortened(name.rpartition(".")[2]))


def _content_fields(part: FieldPart, path: _Path, content: bytes | None, decoded: Decoded | None) -> Iterator[TracedField]:
    if content is None or decoded is None:
        return
    if isinstance(decoded.data, dict | list):
        yield from _leaves(part, path, decoded.data)
    elif content and decoded.choice.kind is FormatKind.HEX:
        yield TracedField(part, path, _readable_words(content), binary_bytes=len(content))
    else:
        yield TracedField(part, path, shortened(decoded.text) or '""')


def _readable_words(content: bytes) -> str:
    start = content[:SCANNED_BYTES]
    words = b" ".join(_READABLE.findall(start))
    return shortened(words.decode()) if len(words) >= READABLE_SHARE_MIN * len(start) else ""


def _leaves(part: FieldPart, root: _Path, document: Any) -> Iterator[TracedField]:
    """Yield the fields of a document, outermost first."""
    pending = deque([(root, document)])
    for _ in range(NODES_MAX):
        if not pending:
            return
        path, data = pending.popleft()
        data = _unwrapped(data)
        if data and isinstance(data, dict):
            for name, member in islice(data.items(), NODES_MAX):
                pending.append(((*path, shortened(str(name), NAME_CHARACTERS)), member))
        elif data and isinstance(data, list):
            for index, member in enumerate(data[:ITEMS_MAX]):
                pending.append(((*path[:-1], f"{path[-1] if path else ''}[{index}]"), member))
        else:
            yield TracedField(part, path, _text_of(data))


def _unwrapped(data: Any) -> Any:
    """Parse a string that holds a JSON object, as the payload of an envelope often does."""
    return opened(data) if isinstance(data, str) and data.startswith("{") and len(data) <= EMBEDDED_JSON_MAX else data


def _text_of(data: Any) -> str:
    if not isinstance(data, str):
        return shortened(write_json(data))
    text = shortened(data)
    return f'"{text}"' if _LOOKS_TYPED.fullmatch(text) else text
