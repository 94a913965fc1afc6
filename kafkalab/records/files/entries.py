"""Splits a text file into entries: lines, JSON documents, or the rows of a table."""

import io
import re
from collections.abc import Iterator
from itertools import chain, islice
from typing import Any, Final, NamedTuple, Self

from kafkalab.common.text_files import encoding_of
from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import JsonError, read_json_at
from kafkalab.records.files import tables
from kafkalab.records.files.json_lines import read_line
from kafkalab.records.files.options import FileRejected, ImportOptions, ProblemKind, RowLayout, at_line
from kafkalab.records.formats import FormatError

DOCUMENT_BYTES_MAX: Final = 64_000_000
"""The size limit for a JSON file that has to be loaded into memory as a whole. It does not apply to JSON Lines files."""
JSON_SUFFIXES: Final = (".jsonl", ".ndjson", ".json")
TABLE_SUFFIXES: Final = (".csv", ".tsv")
_HEAD_LINES: Final = 200
_HEAD_LENGTH: Final = 1_000_000
_BINARY_STARTS: Final = (b"PK\x03\x04", b"\x1f\x8b", b"\x89PNG", b"\xff\xd8\xff", b"%PDF-", b"\xd0\xcf\x11\xe0", b"PAR1\x15", b"Obj\x01")
_BETWEEN_DOCUMENTS: Final = re.compile(r"[\s,]*")
_KCAT_START: Final = re.compile(rb'\{"topic":"[\w.-]+","partition":\d+,"offset":\d+,"(tstype|broker)":')


class Entry(NamedTuple):
    line: int
    data: Any
    text: str
    """The line or JSON document as the file has it. Empty for a table's row."""


class EntryReader:
    """Reads a file once, from start to end. Empty lines are skipped."""

    def __init__(self, options: ImportOptions, *, keeps_invalid_bytes: bool = False, is_exact: bool = True) -> None:
        """Unless ``is_exact``, the numbers in JSON data may be rounded."""
        self._is_exact = is_exact
        self._options = options
        self._path = path = options.path
        if not path.is_file():
            raise FormatError(translatable("The file {path} does not exist.").format(path=path))
        self._size_bytes = path.stat().st_size
        self._bytes = path.open("rb")
        self._start = self._bytes.peek(512)
        self.has_raw_bytes = bool(_KCAT_START.match(self._start))
        """Whether the file is kcat output, which embeds raw binary data in JSON. Invalid UTF-8 bytes are read as surrogates U+DC80 to
        U+DCFF.
        """
        encoding = "utf-8" if self.has_raw_bytes else encoding_of(self._start, options.encoding)
        errors = "surrogateescape" if keeps_invalid_bytes or self.has_raw_bytes else "strict"
        self._file = io.TextIOWrapper(self._bytes, encoding, errors, newline="")
        self.table: tables.Table | None = None
        self.is_json = False
        self.head: list[str] = []
        """The first few lines of the file, which are used to detect its syntax."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self._file.close()

    def entries(self) -> Iterator[Entry]:
        """Yield the file's entries: lines, JSON documents or table rows.

        If the options do not specify a syntax, the syntax is detected from the content. If the content is ambiguous, the file name is used.
        """
        options, lines = self._options, self._lines()
        if options.layout is RowLayout.LINES:
            return _plain(lines)
        filled = self._read_head(lines)
        lines, first, suffix = chain(self.head, lines), filled[0], self._path.suffix.lower()
        if first.startswith("```") and suffix in JSON_SUFFIXES + TABLE_SUFFIXES:
            raise FormatError(translatable("The file starts with a Markdown code fence. Remove the lines with ```."))
        if not options.describes_table and (first.startswith("{") or re.match(r"\[\s*(\{|$)", first)):
            is_one_a_line = (first.endswith("}") and first[0] == "{") or (first.endswith("]") and len(filled) > 1)
            self.is_json = True
            return _json_lines(lines, self._is_exact) if is_one_a_line else self._json_documents(lines)
        must_be_table = options.describes_table or suffix in TABLE_SUFFIXES
        may_be_table = options.layout is not RowLayout.AUTO and suffix not in JSON_SUFFIXES and tables.is_likely_table(self.head)
        if first and (must_be_table or may_be_table or tables.has_record_header(self.head)):
            self.table = tables.find_table(self.head, options)
            return (Entry(line, cells, "") for line, cells in tables.rows(lines, self.table))
        self.is_json = suffix in JSON_SUFFIXES
        if suffix == ".json":
            return self._json_documents(lines)
        return _json_lines(lines, self._is_exact) if self.is_json else _plain(lines)

    def exact_lines(self) -> Iterator[bytes]:
        """Yield each line that is not empty, as UTF-8. Whitespace and NUL bytes are kept."""
        return (text.encode(errors="surrogateescape") for line in self._lines(allows_nul=True) if (text := line.rstrip("\r\n")))

    def _read_head(self, lines: Iterator[str]) -> list[str]:
        """Read the first lines of the file into ``head``, and return the non-blank lines among them."""
        filled: list[str] = []
        length = 0
        for line in islice(lines, _HEAD_LENGTH):
            self.head.append(line)
            if not line.isspace():
                filled.append(line.strip())
                length += len(line)
                if len(filled) >= _HEAD_LINES or (length > _HEAD_LENGTH and len(filled) > 1):
                    break
        return filled or [""]

    def _lines(self, *, allows_nul: bool = False) -> Iterator[str]:
        name = self._path.name
        binary = translatable("{name} is not a text file. Extract it if it is an archive, or save it as CSV or JSON Lines.").format(
            name=name
        )
        if self._start.startswith(_BINARY_STARTS):
            raise FormatError(binary)
        try:
            for number, line in enumerate(iter(lambda: self._file.readline(tables.LINE_LENGTH_MAX), ""), 1):
                has_nul = not allows_nul and "\0" in line
                if len(line) == tables.LINE_LENGTH_MAX or (number == 1 and has_nul):
                    raise FormatError(binary)
                if has_nul:
                    raise at_line(number, translatable("The file contains a NUL byte, which is not valid in a text file. Remove it."))
                # Old Windows programs end a file with Ctrl+Z.
                if line != "\x1a":
                    yield line
        except UnicodeError:
            message = translatable("{name} is not valid {encoding} text. Choose the encoding that it was saved in.")
            raise FileRejected(
                ProblemKind.ENCODING, message.format(name=name, encoding=self._file.encoding.upper().removesuffix("-SIG"))
            ) from None

    def _json_documents(self, lines: Iterator[str]) -> Iterator[Entry]:
        """Yield each item of a JSON array. Also accepts a sequence of multi-line JSON documents, such as the output of jq."""
        if self._size_bytes > DOCUMENT_BYTES_MAX:
            raise FormatError(
                translatable("This file is too large to import as a single JSON document. Convert it to one document per line with jq -c.")
            )
        text = "".join(lines).rstrip()
        at, end = len(text) - len(text.lstrip()), len(text)
        if text.startswith("[", at) and text.endswith("]"):
            at, end = at + 1, end - 1
        line, counted = 1, 0
        while (gap := _BETWEEN_DOCUMENTS.match(text, at)) and (start := gap.end()) < end:
            line, counted = line + text.count("\n", counted, start), start
            try:
                data, at = read_json_at(text, start)
            except JsonError as error:
                raise _not_json(error.line, error) from None
            yield Entry(line, data, text[start:at].rstrip())
        if at > end:
            raise at_line(line, translatable("The array is not closed. The file may be truncated."))


def _plain(lines: Iterator[str]) -> Iterator[Entry]:
    return (Entry(number, None, line.rstrip("\r\n")) for number, line in enumerate(lines, 1) if not line.isspace())


def _json_lines(lines: Iterator[str], is_exact: bool) -> Iterator[Entry]:
    for number, line in enumerate(lines, 1):
        # Strip byte order marks from every line. If several files were concatenated, each of them may have started with one.
        if text := line.lstrip("\ufeff").strip():
            try:
                data = read_line(text, is_exact=is_exact)
            except JsonError as error:
                raise _not_json(number, error) from None
            yield Entry(number, data, text)


def _not_json(line: int, error: JsonError) -> FormatError:
    message = translatable("Invalid JSON at line {line}, column {column}: {reason}")
    return FormatError(message.format(line=line, column=error.column, reason=error.reason))
