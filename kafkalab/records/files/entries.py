"""Splits a text file into entries: lines, JSON documents, or rows of CSV under their header."""

from __future__ import annotations

import csv
import io
import json
import re
from collections.abc import Iterator
from itertools import chain, islice
from pathlib import Path
from typing import Any, Final, NamedTuple, Self

from kafkalab.engine.common.texts import translatable
from kafkalab.records.files.fields import EXACT_JSON, describes_record, exact_json, field_name
from kafkalab.records.formats import FormatError
from kafkalab.records.text_files import encoding_of

LINE_LENGTH_MAX: Final = 150_000_000
"""Characters: room for the largest request that a broker takes by default, in base64."""
DOCUMENT_BYTES_MAX: Final = 64_000_000
"""JSON that is not one document a line is held in memory."""
JSON_SUFFIXES: Final = (".jsonl", ".ndjson", ".json")
TABLE_SUFFIXES: Final = (".csv", ".tsv")
_HEAD_LINES: Final = 20
_HEAD_LENGTH: Final = 10_000
_DELIMITERS: Final = ",;\t|"
_BINARY_STARTS: Final = (b"PK\x03\x04", b"\x1f\x8b", b"\x89PNG", b"\xff\xd8\xff", b"%PDF", b"\xd0\xcf\x11\xe0", b"PAR1", b"Obj\x01")
_BETWEEN_DOCUMENTS: Final = re.compile(r"[\s,]*")


class Entry(NamedTuple):
    line: int
    data: Any
    text: str | None
    """The line as it is, if the entry is one."""

    def as_value(self) -> str:
        return exact_json(self.data) if self.text is None else self.text


def at_line(line: int, reason: object) -> FormatError:
    return FormatError(translatable("Line {line}: {reason}").format(line=line, reason=reason))


class EntryReader:
    """Reads a file once, from start to end. Empty lines are skipped."""

    def __init__(self, path: Path, encoding: str) -> None:
        if not path.is_file():
            raise FormatError(translatable("There is no file {path}.").format(path=path))
        self._path = path
        self._size_bytes = path.stat().st_size
        self._bytes = path.open("rb")
        self._start = self._bytes.peek(4)
        self._file = io.TextIOWrapper(self._bytes, encoding_of(self._start, encoding), newline="")
        self.is_table = False
        self.title_lines = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self._file.close()

    def lines(self) -> Iterator[Entry]:
        return _plain(self._lines())

    def entries(self) -> Iterator[Entry]:
        """By the content, and where that leaves doubt by the name."""
        lines = self._lines()
        head = list(islice(lines, _HEAD_LINES))
        filled = [line.strip() for line in head if not line.isspace()]
        if not filled:
            head += islice(lines, _HEAD_LENGTH)
            filled = [line.strip() for line in head if not line.isspace()] or [""]
        lines, first, suffix = chain(head, lines), filled[0], self._path.suffix.lower()
        if first.startswith("{") or re.match(r"\[\s*(\{|$)", first):
            is_one_a_line = (first.endswith("}") and first[0] == "{") or (first.endswith("]") and len(filled) > 1)
            return _json_lines(lines) if is_one_a_line else self._json_documents(lines)
        if header := _record_header(head) or (suffix in TABLE_SUFFIXES and first and _widest_header(head)):
            self.is_table, (self.title_lines, delimiter) = True, header
            return _rows(lines, self.title_lines, delimiter, is_spaced=f"{delimiter} " in head[self.title_lines])
        if suffix == ".json":
            return self._json_documents(lines)
        return _json_lines(lines) if suffix in JSON_SUFFIXES else _plain(lines)

    def _lines(self) -> Iterator[str]:
        binary = translatable("{name} is not a text file. Unpack it, or save it as CSV or JSON Lines.").format(name=self._path.name)
        if self._start.startswith(_BINARY_STARTS):
            raise FormatError(binary)
        try:
            while line := self._file.readline(LINE_LENGTH_MAX):
                if "\0" in line or len(line) == LINE_LENGTH_MAX:
                    raise FormatError(binary)
                # Old Windows programs end a file with Ctrl+Z.
                if line != "\x1a":
                    yield line
        except UnicodeError:
            message = translatable("{name} is not text in {encoding}. Choose the encoding in which it was saved.")
            raise FormatError(message.format(name=self._path.name, encoding=self._file.encoding.upper().removesuffix("-SIG"))) from None

    def _json_documents(self, lines: Iterator[str]) -> Iterator[Entry]:
        """The items of an array, or documents of several lines each, as jq prints them."""
        if self._size_bytes > DOCUMENT_BYTES_MAX:
            raise FormatError(translatable("So large a file must have one JSON document in each line. jq -c converts it."))
        text = "".join(lines).rstrip()
        at, end = len(text) - len(text.lstrip()), len(text)
        if text.startswith("[", at) and text.endswith("]"):
            at, end = at + 1, end - 1
        line, counted = 1, 0
        while (gap := _BETWEEN_DOCUMENTS.match(text, at)) and (start := gap.end()) < end:
            line, counted = line + text.count("\n", counted, start), start
            try:
                data, at = EXACT_JSON.raw_decode(text, start)
            except (ValueError, RecursionError) as error:
                raise _not_json(getattr(error, "lineno", line), error) from None
            yield Entry(line, data, None)
        if at > end:
            raise at_line(line, translatable("The array is not closed. The file may be cut off."))


def _plain(lines: Iterator[str]) -> Iterator[Entry]:
    return (Entry(number, None, line.rstrip("\r\n")) for number, line in enumerate(lines, 1) if not line.isspace())


def _json_lines(lines: Iterator[str]) -> Iterator[Entry]:
    for number, line in enumerate(lines, 1):
        # Files that were joined have a byte order mark at each joint.
        if text := line.lstrip("\ufeff").strip():
            try:
                data = EXACT_JSON.decode(text)
            except (ValueError, RecursionError) as error:
                raise _not_json(number, error) from None
            yield Entry(number, data, text)


def _not_json(line: int, error: Exception) -> FormatError:
    column, reason = (error.colno, error.msg.removesuffix(" starting at")) if isinstance(error, json.JSONDecodeError) else (1, str(error))
    return FormatError(translatable("Not JSON at line {line}, column {column}: {reason}").format(line=line, column=column, reason=reason))


def _candidates(head: list[str]) -> Iterator[tuple[int, str, list[str]]]:
    """Each line's index, with the delimiter that gives most cells, and those that are not empty."""
    for index, line in enumerate(head):
        splits = {each: next(csv.reader([line[:_HEAD_LENGTH]], delimiter=each, skipinitialspace=True)) for each in _DELIMITERS}
        delimiter = max(splits, key=lambda each: len(splits[each]))
        if cells := [cell for cell in splits[delimiter] if cell.strip()]:
            yield index, delimiter, cells


def _record_header(head: list[str]) -> tuple[int, str] | None:
    return next(((index, delimiter) for index, delimiter, cells in _candidates(head) if len(cells) > 1 and describes_record(cells)), None)


def _widest_header(head: list[str]) -> tuple[int, str] | None:
    """Lines of a single cell above a wider table are its title."""
    found = list(_candidates(head))
    wide = [candidate for candidate in found if len(candidate[2]) > 1]
    has_title = len(wide) > 1 and 2 * len(wide) >= len(found) and not describes_record(found[0][2])
    return next(((index, delimiter) for index, delimiter, _ in (wide if has_title else found)), None)


def _rows(lines: Iterator[str], skipped: int, delimiter: str, *, is_spaced: bool) -> Iterator[Entry]:
    csv.field_size_limit(LINE_LENGTH_MAX)
    reader = csv.reader(islice(lines, skipped, None), delimiter=delimiter, strict=True, skipinitialspace=is_spaced)
    line = skipped + 1
    try:
        names = [name.strip() for name in next(reader)]
        distinct = [field_name(name) or name for name in names if name]
        if len(set(distinct)) < len(distinct):
            raise at_line(line, translatable("Two columns have the same name. The first row must name the columns."))
        width = max((index + 1 for index, name in enumerate(names) if name), default=0)
        columns = [name or f"column_{number}" for number, name in enumerate(names[:width], 1)]
        line = skipped + reader.line_num + 1
        for cells in reader:
            is_header_again = width > 1 and bool(cells) and [cells[0].lstrip("\ufeff"), *cells[1:]] == names
            if any(cell.strip() for cell in cells) and not is_header_again:
                if len(cells) < width or any(cells[width:]):
                    message = translatable(
                        "The row has {found} cells, the header {expected}. Check its quotes, and that the file is complete."
                    )
                    raise at_line(line, message.format(found=len(cells), expected=width))
                yield Entry(line, {column: cell for column, name, cell in zip(columns, names, cells, strict=False) if name or cell}, None)
            line = skipped + reader.line_num + 1
    except csv.Error as error:
        raise at_line(line, translatable("The quotes of this row do not match ({reason}).").format(reason=error)) from None
