"""Import options, and the results of inspecting a file."""

from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.records.formats import FormatChoice, FormatError
from kafkalab.records.formats.plain import TEXT
from kafkalab.records.writing.producer import NewRecord

NO_HEADER: Final = 0


class RowLayout(StrEnum):
    """How a JSON document or table row maps to a record."""

    AUTO = "auto"
    RECORDS = "records"
    VALUES = "values"
    LINES = "lines"
    """Each line of the file becomes a record value, without being parsed."""


@dataclass(frozen=True, slots=True)
class ImportOptions:
    path: Path
    layout: RowLayout = RowLayout.AUTO
    encoding: str = "utf-8"
    """The encoding used if the file has no byte order mark."""
    key_field: str = ""
    """The name of the field to use as the record key. The field is read from the record value."""
    key_format: FormatChoice = TEXT.choice
    value_format: FormatChoice = TEXT.choice
    keep_partitions: bool = True
    keep_timestamps: bool = True
    text_columns: frozenset[str] = frozenset()
    """The columns to import as JSON strings even if their values look like numbers. "*" selects all columns."""
    delimiter: str = ""
    """The column delimiter. If empty, it is detected from the file."""
    header_row: int | None = None
    """The 1-based line number of the table header, or NO_HEADER. Detected from the file if None."""
    column_names: tuple[str, ...] = ()
    """Column names that override the table header."""

    @property
    def describes_table(self) -> bool:
        return bool(self.delimiter or self.column_names) or self.header_row is not None


def names_in(text: str) -> tuple[str, ...]:
    """Parse a comma-separated list of column names."""
    return tuple(name.strip() for name in text.split(",")) if text.strip() else ()


class ProblemKind(StrEnum):
    """The category of an import warning or error. The UI and the CLI each use the category to suggest a fix."""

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
    OLD_TIMESTAMPS = "old-timestamps"
    UNCOMMITTED = "uncommitted"
    EMPTY_VALUES = "empty-values"
    TOTAL_ROW = "total-row"
    REWRITTEN_JSON = "rewritten-json"


class FileRejected(FormatError):
    """An import error that the user may be able to fix by changing the import options."""

    def __init__(self, kind: ProblemKind, message: str) -> None:
        super().__init__(message)
        self.kind = kind


def at_line(line: int, reason: object) -> FormatError:
    message = translatable("Line {line}: {reason}").format(line=line, reason=reason)
    return FileRejected(reason.kind, message) if isinstance(reason, FileRejected) else FormatError(message)


@dataclass(slots=True)
class Survey:
    """The result of inspecting a file: its content and how it will be parsed."""

    layout: RowLayout
    origin: str = ""
    """The third-party tool that exported the file."""
    delimiter: str = ""
    """The column delimiter. Empty unless the file is a table."""
    header_row: int = NO_HEADER
    count: int = 0
    oldest_ms: int | None = None
    preview: list[NewRecord] = field(default_factory=list)
    ignored_fields: set[str] = field(default_factory=set)
    doubtful_columns: set[str] = field(default_factory=set)
    """The columns whose type is ambiguous. Such a column mixes numbers with text, was altered by a spreadsheet, or contains
    locale-formatted numbers. Locale-formatted numbers, such as 1,5, are kept as text.
    """
    doubts: list[tuple[ProblemKind, str]] = field(default_factory=list)
    """Guesses about the file that may be wrong. The UI shows them as warnings, whereas the CLI rejects the file."""
    notes: list[str] = field(default_factory=list)
    """Informational messages that need no decision from the user."""

    @property
    def is_table(self) -> bool:
        return bool(self.delimiter)

    def description(self) -> list[str]:
        """Human-readable sentences that describe how the file will be parsed."""
        sentences = []
        if self.origin:
            sentences.append(translatable("The file looks like an export from {program}.").format(program=self.origin))
        if self.is_table:
            sentences.append(_DELIMITED.get(self.delimiter) or translatable("The delimiter is “{sign}”.").format(sign=self.delimiter))
            has_header = translatable("The header is on line {line}.").format(line=self.header_row)
            sentences.append(has_header if self.header_row else translatable("There is no header."))
        if self.layout is RowLayout.RECORDS:
            sentences.append(translatable("The file contains records with keys and values."))
        elif self.layout is RowLayout.LINES:
            sentences.append(translatable("Each line is imported as a record value."))
        elif self.layout is RowLayout.VALUES:
            rows = translatable("Each row is converted to a JSON object and imported as a record value.")
            sentences.append(rows if self.is_table else translatable("Each JSON document is imported as a record value."))
        return sentences


_DELIMITED: Final = {
    ",": translatable("The delimiter is a comma."),
    ";": translatable("The delimiter is a semicolon."),
    "\t": translatable("The delimiter is a tab."),
}
