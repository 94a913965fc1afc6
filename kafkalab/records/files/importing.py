"""Reads records from a file: an export, JSON documents, a table, or lines of text."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.files import formulas
from kafkalab.records.files.entries import Entry, EntryReader, at_line
from kafkalab.records.files.fields import Spelled, content_of, describes_record, field_name, headers_of, partition_in, timestamp_in
from kafkalab.records.formats import FormatChoice, FormatError, open_format
from kafkalab.records.formats.plain import TEXT
from kafkalab.records.formats.schema import brief
from kafkalab.records.writing.producer import NewRecord
from kafkalab.records.writing.sending import Records

PREVIEW_RECORDS: Final = 20
_LITERAL: Final = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+][0-9]+)?|true|false")
_LOCAL_NUMBER: Final = re.compile(r"-?\d+([.,\s]\d{3})*(,\d+|[,\s]\d{3}(\.\d+)?)")


class Layout(StrEnum):
    """What a JSON document or a row stands for."""

    AUTO = "auto"
    RECORDS = "records"
    VALUES = "values"
    LINES = "lines"
    """Each line is a value, and is not parsed."""


@dataclass(frozen=True, slots=True)
class ImportOptions:
    path: Path
    layout: Layout = Layout.AUTO
    encoding: str = "utf-8"
    """For a file without a byte order mark."""
    key_field: str = ""
    """The field of a value that is also its key."""
    key_format: FormatChoice = TEXT.choice
    value_format: FormatChoice = TEXT.choice
    keep_partitions: bool = True
    keep_timestamps: bool = True
    text_columns: frozenset[str] = frozenset()
    """The columns of a table that stay strings in its JSON even if they are spelled as numbers; "*" is all."""


@dataclass(slots=True)
class Survey:
    """What a file holds."""

    layout: Layout
    is_table: bool = False
    title_lines: int = 0
    count: int = 0
    partition_max: int = -1
    oldest_ms: int | None = None
    preview: list[NewRecord] = field(default_factory=list)
    ignored_fields: set[str] = field(default_factory=set)
    doubtful_columns: set[str] = field(default_factory=set)
    """Columns with both numbers and text, or with numbers such as 1,5 that stay text."""


class RecordFile:
    """A file that is checked whole by :meth:`check` before :meth:`records` reads it again for sending."""

    def __init__(self, options: ImportOptions) -> None:
        self.options = options
        self.survey = Survey(options.layout)
        self._key_format = open_format(options.key_format)
        self._value_format = open_format(options.value_format)
        self._has_literals: dict[str, bool] = {}
        self._stamp: tuple[int, int] | None = None

    def check(self, progress: Callable[[int], None] = lambda count: None) -> None:
        """Fill ``survey``. ``progress`` is called for each record, and may raise to end the work.

        :raises FormatError: with the line of the first mistake.
        """
        survey = self.survey
        with closing(self.records()) as records:
            for record in records:
                survey.count += 1
                if survey.count <= PREVIEW_RECORDS:
                    survey.preview.append(record)
                if record.partition is not None:
                    survey.partition_max = max(survey.partition_max, record.partition)
                if record.timestamp_ms is not None and record.timestamp_ms > 0:
                    survey.oldest_ms = min(survey.oldest_ms or record.timestamp_ms, record.timestamp_ms)
                progress(survey.count)
        if not survey.count:
            raise FormatError(translatable("{name} has no records.").format(name=self.options.path.name))

    def records(self) -> Records:
        path, survey = self.options.path, self.survey
        if path.suffix == ".part":
            raise FormatError(translatable("{name} is an unfinished file. Export or download it again.").format(name=path.name))
        try:
            with EntryReader(path, self.options.encoding) as reader:
                self._check_unchanged()
                entries = reader.lines() if survey.layout is Layout.LINES else reader.entries()
                survey.is_table, survey.title_lines = reader.is_table, reader.title_lines
                for entry in entries:
                    if survey.layout is Layout.AUTO:
                        survey.layout = Layout.RECORDS if isinstance(entry.data, dict) and describes_record(entry.data) else Layout.VALUES
                    try:
                        yield self._record(entry) if survey.layout is Layout.RECORDS else self._value(entry)
                    except (FormatError, RecursionError) as error:
                        raise at_line(entry.line, error) from None
                self._check_unchanged()
        except OSError as error:
            raise FormatError(translatable("{name} cannot be read: {reason}").format(name=path.name, reason=error.strerror)) from None

    def _check_unchanged(self) -> None:
        status = self.options.path.stat()
        self._stamp = self._stamp or (status.st_size, status.st_mtime_ns)
        if self._stamp != (status.st_size, status.st_mtime_ns):
            raise FormatError(translatable("{name} has changed since it was checked. Read it again.").format(name=self.options.path.name))

    def _record(self, entry: Entry) -> NewRecord:
        written = entry.data if isinstance(entry.data, dict) else {}
        fields = dict(zip(map(field_name, written), written.values(), strict=True))
        if "value" not in fields:
            raise FormatError(translatable("The record has no field “value”. Add it, or import the content as values."))
        if "" in fields and len(self.survey.ignored_fields) < PREVIEW_RECORDS:
            self.survey.ignored_fields.update(brief(name, 30) for name in written if not field_name(name))
        if self.survey.is_table:
            # Only an export has escaped its cells, and tells an empty key from none.
            if "value_encoding" in fields:
                fields |= {name: formulas.unescape(fields[name]) for name in ("key", "value", "headers") if name in fields}
            if not fields.get("key") and not fields.get("key_encoding"):
                fields["key"] = None
        return NewRecord(
            content_of(fields.get("key"), fields.get("key_encoding"), self._key_format),
            content_of(fields["value"], fields.get("value_encoding"), self._value_format),
            headers_of(fields.get("headers")),
            partition_in(fields) if self.options.keep_partitions else None,
            timestamp_in(fields) if self.options.keep_timestamps else None,
        )

    def _value(self, entry: Entry) -> NewRecord:
        if self.survey.is_table:
            entry = entry._replace(data={name: self._typed(name, cell) for name, cell in entry.data.items()})
        key = None
        if (name := self.options.key_field) and self.survey.layout is Layout.VALUES:
            if not isinstance(entry.data, dict) or name not in entry.data:
                raise FormatError(translatable("There is no field “{name}” to take the key from.").format(name=name))
            key = content_of(entry.data[name], "", self._key_format)
        return NewRecord(key, self._value_format.encode(entry.as_value()))

    def _typed(self, column: str, cell: str) -> str | None:
        if not self.options.text_columns.isdisjoint((column, "*")):
            return cell
        if not cell:
            return None
        is_literal = bool(_LITERAL.fullmatch(cell))
        if self._has_literals.setdefault(column, is_literal) != is_literal or _LOCAL_NUMBER.fullmatch(cell):
            self.survey.doubtful_columns.add(column)
        return Spelled(cell) if is_literal else cell
