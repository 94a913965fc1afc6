"""What the user can choose for an import, and what the import has found out or doubts."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats import FormatChoice, FormatError
from kafkalab.records.formats.plain import TEXT
from kafkalab.records.writing.producer import NewRecord

NO_HEADER: Final = 0


class RowLayout(StrEnum):
    """What a JSON document or a row stands for."""

    AUTO = "auto"
    RECORDS = "records"
    VALUES = "values"
    LINES = "lines"
    """Each line is a value, and is not parsed."""


@dataclass(frozen=True, slots=True)
class ImportOptions:
    path: Path
    layout: RowLayout = RowLayout.AUTO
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
    delimiter: str = ""
    """Empty: found from the file."""
    header_row: int | None = None
    """The line of a table's header, counted from 1, or NO_HEADER. None: found from the file."""
    column_names: tuple[str, ...] = ()
    """The names of a table's columns, in place of those in its header."""

    @property
    def describes_table(self) -> bool:
        return bool(self.delimiter or self.column_names) or self.header_row is not None


def names_in(text: str) -> tuple[str, ...]:
    """The names of columns as they are typed, with commas between them."""
    return tuple(name.strip() for name in text.split(",")) if text.strip() else ()


class Matter(StrEnum):
    """What a doubt or a refusal is about. The window and the command line each know their remedy for it."""

    LAYOUT = "layout"
    DELIMITER = "delimiter"
    HEADER = "header"
    ENCODING = "encoding"
    PARTITIONS = "partitions"
    TIMESTAMPS = "timestamps"
    SIZE = "size"
    KEY = "key"
    FORMAT = "format"
    MIXED_COLUMNS = "mixed-columns"
    ROUNDED_NUMBERS = "rounded-numbers"
    LOCAL_TIMES = "local-times"
    EMPTY_VALUES = "empty-values"
    TOTAL_ROW = "total-row"
    REWRITTEN_JSON = "rewritten-json"


class FileRefusal(FormatError):
    """A mistake that another choice of the user may remove."""

    def __init__(self, matter: Matter, message: str) -> None:
        super().__init__(message)
        self.matter = matter


def at_line(line: int, reason: object) -> FormatError:
    message = translatable("Line {line}: {reason}").format(line=line, reason=reason)
    return FileRefusal(reason.matter, message) if isinstance(reason, FileRefusal) else FormatError(message)


@dataclass(slots=True)
class Survey:
    """What a file holds, and how it is read."""

    layout: RowLayout
    origin: str = ""
    """The other program that has exported the file."""
    delimiter: str = ""
    """Empty unless the file is a table."""
    header_row: int = NO_HEADER
    count: int = 0
    oldest_ms: int | None = None
    preview: list[NewRecord] = field(default_factory=list)
    ignored_fields: set[str] = field(default_factory=set)
    doubtful_columns: set[str] = field(default_factory=set)
    """Columns with both numbers and text, with numbers such as 1,5 that stay text, or with cells that a spreadsheet has changed."""
    doubts: list[tuple[Matter, str]] = field(default_factory=list)
    """Guesses that may be wrong. The window warns of them, and the command line refuses the file."""
    notes: list[str] = field(default_factory=list)
    """Facts that the user should know, and that need no decision."""

    @property
    def is_table(self) -> bool:
        return bool(self.delimiter)

    def description(self) -> list[str]:
        """How the file is read, in sentences."""
        sentences = []
        if self.origin:
            sentences.append(translatable("The file looks like an export from {program}.").format(program=self.origin))
        if self.is_table:
            sentences.append(_DELIMITED.get(self.delimiter) or translatable("The delimiter is “{sign}”.").format(sign=self.delimiter))
            has_header = translatable("The header is in line {line}.").format(line=self.header_row)
            sentences.append(has_header if self.header_row else translatable("There is no header."))
        if self.layout is RowLayout.RECORDS:
            sentences.append(translatable("The file has records with key and value."))
        elif self.layout is RowLayout.LINES:
            sentences.append(translatable("Each line is a value."))
        elif self.layout is RowLayout.VALUES:
            rows = translatable("Each row becomes a JSON object, which is the value.")
            sentences.append(rows if self.is_table else translatable("Each JSON document is a value."))
        return sentences


_DELIMITED: Final = {
    ",": translatable("The delimiter is a comma."),
    ";": translatable("The delimiter is a semicolon."),
    "\t": translatable("The delimiter is a tab."),
}
