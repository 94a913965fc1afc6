"""Reads the rows of a delimited text file. Detects the delimiter and the header, and reports any ambiguities."""

import csv
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.records.files.fields import describes_record
from kafkalab.records.files.options import NO_HEADER, FileRejected, ImportOptions, ProblemKind, at_line
from kafkalab.records.formats.schema import brief

if TYPE_CHECKING:
    import _csv

LINE_LENGTH_MAX: Final = 150_000_000
"""The maximum line length in characters. This is enough for a base64-encoded copy of the largest request that a broker accepts by
default.
"""
DELIMITERS: Final = ",;\t|"
_TITLE_ROWS_MAX: Final = 20
_SEPARATOR_LINE: Final = re.compile(r'"?sep=(.)"?\s*', re.IGNORECASE)
"""Matches a line such as ``sep=;`` at the start of a file, which tells Excel which delimiter to use."""
_MISSING: Final = re.compile(r"null|none|nil|nan|#?n/?a|unknown|missing|tbd|\\N|[-–—?.]+", re.I)
"""Matches what people and programs write in place of a value."""
_DATA: Final = re.compile(r"[-+−($€£]?\d[\d\s.,:/TZ+%)-]*(e[-+]?\d+)?|true|false|[\[{].*[\]}]|[^\s@]+@[^\s@]+\.\w+", re.I | re.S)
"""Matches cell values that are unlikely to be column names: numbers, dates, JSON and email addresses."""
_USUAL_NAMES: Final = frozenset(
    {"id", "name", "type", "status", "title", "description", "date", "time", "email", "city", "country", "code", "message", "text"}
    | {"key", "value", "user", "customer", "product", "category", "이름", "번호", "날짜"}
    | {"address", "town", "region", "state", "phone", "role", "team", "label", "comment", "body", "url", "sku", "item", "color"}
)


@dataclass(slots=True)
class Table:
    delimiter: str
    header_row: int = NO_HEADER
    skipped_lines: int = 0
    """The number of lines before the header, or before the first row if there is no header."""
    is_spaced: bool = False
    """Whether each delimiter is followed by a space."""
    header: list[str] = field(default_factory=list)
    names: list[str] = field(default_factory=list)
    """The column names. If a header cell is blank, the column's name is an empty string."""
    doubts: list[tuple[ProblemKind, str]] = field(default_factory=list)


class _Row(NamedTuple):
    line: int
    cells: list[str]

    @property
    def filled(self) -> int:
        """The number of non-empty cells. The first cell is counted even if it is empty, because pandas and R leave their index column
        unnamed.
        """
        return sum(bool(cell.strip()) for cell in self.cells[1:]) + 1


def has_record_header(head: Sequence[str]) -> bool:
    return any(_record_header(_sample(head[:_TITLE_ROWS_MAX], delimiter)) for delimiter in DELIMITERS)


def is_likely_table(head: Sequence[str]) -> bool:
    """Whether a sample from the start of the file looks like a table. It must have at least two rows, all with the same number of cells."""
    for delimiter in DELIMITERS:
        sample = _sample(head, delimiter)
        if len(sample) > 1 and len({len(row.cells) for row in sample}) == 1 and len(sample[0].cells) > 1:
            return True
    return False


def find_table(head: Sequence[str], options: ImportOptions) -> Table:
    """Detect the table format from the first few lines. :func:`rows` later validates every row against the detected format."""
    told = _SEPARATOR_LINE.fullmatch(head[0])
    skipped = options.header_row - 1 if options.header_row else int(bool(told))
    table = Table(options.delimiter or (told[1] if told else ""))
    if not table.delimiter:
        _find_delimiter(table, head, skipped, prefers_tab=options.path.suffix.lower() == ".tsv")
    sample = _sample(head, table.delimiter, skipped)
    if options.header_row and (not sample or sample[0].line != options.header_row):
        raise FileRejected(
            ProblemKind.HEADER,
            translatable("Line {line} cannot be the header because it is empty or too far from the start of the file.").format(
                line=skipped + 1
            ),
        )
    if not sample:
        # Any error in the first row is reported later, when the rows are read.
        return table
    first = sample[0]
    if options.header_row is None:
        header = _find_header(table, sample, options.column_names)
    else:
        header = first if options.header_row else None
    table.header_row, first = (NO_HEADER, first) if header is None else (header.line, header)
    table.skipped_lines = first.line - 1
    as_written = _sample(head, table.delimiter, table.skipped_lines, is_spaced=False)
    table.is_spaced = bool(as_written) and all(map(_is_spaced, as_written if header is None else as_written[:1]))
    cells = [cell.strip() for cell in (first if table.is_spaced or not as_written else as_written[0]).cells]
    table.header = [] if header is None else cells
    _name_columns(table, len(cells), options.column_names)
    return table


def rows(lines: Iterator[str], table: Table) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the line number and cells of each data row. Repeated headers, as found in concatenated files, are skipped."""
    reader = _reader(islice(lines, table.skipped_lines, None), table.delimiter, is_spaced=table.is_spaced)
    names, width, line = table.names, len(table.names), table.skipped_lines + 1
    columns = [name or f"column_{number}" for number, name in enumerate(names, 1)]
    try:
        for cells in reader:
            is_header = line == table.header_row or (width > 1 and _is_repeated(cells, table.header))
            if any(cell.strip() for cell in cells) and not is_header:
                if len(cells) < width or any(cell.strip() for cell in cells[width:]):
                    message = translatable(
                        "The row has {found} cells, but the table has {expected} columns. Check the delimiter and quoting, and make "
                        "sure that the file is not truncated."
                    )
                    raise at_line(line, FileRejected(ProblemKind.DELIMITER, message.format(found=len(cells), expected=width)))
                yield line, {column: cell for column, name, cell in zip(columns, names, cells, strict=False) if name or cell}
            line = table.skipped_lines + reader.line_num + 1
    except csv.Error:
        raise at_line(line, translatable("This row has unbalanced quotes. To escape a quote inside a quoted cell, double it.")) from None


def _reader(lines: Iterator[str], delimiter: str, *, is_spaced: bool) -> _csv.Reader:
    csv.field_size_limit(LINE_LENGTH_MAX)
    return csv.reader(lines, delimiter=delimiter, strict=True, skipinitialspace=is_spaced and delimiter != " ")


def _is_repeated(cells: list[str], header: list[str]) -> bool:
    return (
        len(cells) == len(header) > 0 and cells[0].lstrip("\ufeff").strip() == header[0] and list(map(str.strip, cells[1:])) == header[1:]
    )


def _is_spaced(row: _Row) -> bool:
    return row.filled > 1 and all(cell.startswith(" ") for cell in row.cells[1:] if cell)


def _sample(head: Sequence[str], delimiter: str, skipped: int = 0, *, is_spaced: bool = True) -> list[_Row]:
    """Parse rows with the given delimiter and return those that are not empty. Parsing stops at the first row that has invalid quoting."""
    reader, sample, line = _reader(iter(head[skipped:]), delimiter, is_spaced=is_spaced), [], skipped + 1
    with suppress(csv.Error):
        for cells in reader:
            if any(cell.strip() for cell in cells):
                sample.append(_Row(line, cells))
            line = skipped + reader.line_num + 1
    return sample


def _record_header(sample: Sequence[_Row]) -> _Row | None:
    for row in sample[:_TITLE_ROWS_MAX]:
        names = [cell for cell in row.cells if cell.strip()]
        # Do not mistake fragments of a JSON line, such as {"key":"" and "value":"", for column names.
        if len(names) > 1 and describes_record(names) and not any(":" in name for name in names):
            return row
    return None


def _find_delimiter(table: Table, head: Sequence[str], skipped: int, *, prefers_tab: bool) -> None:
    """Choose the delimiter that gives the most consistent number of cells per row."""
    scores: dict[str, tuple[int, int]] = {}
    for delimiter in DELIMITERS:
        sample = _sample(head, delimiter, skipped)
        if _record_header(sample):
            table.delimiter = delimiter
            return
        widths = Counter(len(row.cells) for row in sample)
        # Score each delimiter by how many rows it splits into the same number of cells. That way, a comma in a single line does not make
        # the file look like a table.
        scores[delimiter] = max(((count, width) for width, count in widths.items() if width > 1), default=(0, 0))
        if sample and len(sample[0].cells) == 1 and 2 * widths[1] > len(sample):
            scores[delimiter] = (0, 0)
    best, second = sorted(scores, key=lambda each: (scores[each][0], prefers_tab and each == "\t", each != ",", scores[each]))[:-3:-1]
    table.delimiter = best if scores[best][0] else "\t" if prefers_tab else ","
    if scores[best][0] == scores[second][0] > 0 and not (prefers_tab and best == "\t"):
        message = translatable("The delimiter is ambiguous: it could be “{sign}” or “{other}”.")
        table.doubts.append((ProblemKind.DELIMITER, message.format(sign=best.replace("\t", "\\t"), other=second.replace("\t", "\\t"))))
    elif not scores[best][0] and any(_is_in_each_line(sign, head[skipped:]) for sign in ": ~^\x01\x1f"):
        table.doubts.append((ProblemKind.DELIMITER, translatable("No delimiter was found, so the table has one column.")))


def _is_in_each_line(sign: str, lines: Sequence[str]) -> bool:
    return all(sign in line.strip(" \r\n") for line in lines if not line.isspace())


def _find_header(table: Table, sample: Sequence[_Row], given_names: Sequence[str]) -> _Row | None:
    first = sample[0]
    if given_names:
        # If the user supplies column names, the file is assumed to have no header. If the first row still looks like a header, let the user
        # decide.
        if _record_header([first]) or _has_header_signs(first, sample[1:], usual_names_min=1):
            message = translatable("Line {line} looks like a header but is treated as data: “{cells}”.")
            table.doubts.append((ProblemKind.HEADER, message.format(line=first.line, cells=_shown(first))))
        return None
    header = _record_header(sample) or _first_full_row(sample)
    below = [row for row in sample if row.line > header.line and row.cells != header.cells]
    # One familiar word proves nothing, because "text" or "user" is a common value too.
    usual_names_min = max(2, sum(bool(cell.strip()) for cell in header.cells))
    if header is not first:
        message = translatable("Line {line} is used as the header: “{cells}”. The lines above it are skipped.")
    elif _record_header([header]) or _has_header_signs(header, below, usual_names_min=usual_names_min):
        return header
    elif _looks_like_data(header, below):
        message = translatable("Line {line} (“{cells}”) looks like data, so it is not treated as a header row.")
        table.doubts.append((ProblemKind.HEADER, message.format(line=header.line, cells=_shown(header))))
        return None
    else:
        message = translatable("Line {line} is used as the header, but it may be a data row: “{cells}”.")
    table.doubts.append((ProblemKind.HEADER, message.format(line=header.line, cells=_shown(header))))
    return header


def _shown(row: _Row) -> str:
    return brief(", ".join(row.cells), 60)


def _first_full_row(sample: Sequence[_Row]) -> _Row:
    """Find the first row of the actual table. Titles, export details and column group labels may appear above it. These rows have fewer
    non-empty cells than a typical row, and are skipped.
    """
    usual = Counter(row.filled for row in sample).most_common(1)[0][0]
    candidates = sample[:_TITLE_ROWS_MAX]
    full = next((row for row in candidates if row.filled >= usual), sample[0])
    if _looks_like_data(full, ()):
        return next((row for row in candidates if row.filled > 1), sample[0]) if usual > 1 else sample[0]
    return full


def _columns(header: _Row, below: Sequence[_Row]) -> Iterator[tuple[str, list[str]]]:
    """Yield each column name with the column's non-empty cells."""
    for index, name in enumerate(header.cells):
        if name.strip():
            yield name.strip(), [cell for row in below if index < len(row.cells) and (cell := row.cells[index].strip())]


def _looks_like_data(header: _Row, below: Sequence[_Row]) -> bool:
    """Whether the row that was taken to be the header looks like a data row.

    A row looks like data if any of its cells resembles a number or matches a later cell in the same column. Differences in digits are
    ignored, so ``user1`` matches ``user23``.
    """

    def shape(cell: str) -> str:
        return re.sub(r"\d+", "0", cell[:200])

    return any(
        _DATA.fullmatch(name) or _MISSING.fullmatch(name) or shape(name) in map(shape, cells) for name, cells in _columns(header, below)
    )


def _has_header_signs(header: _Row, below: Sequence[_Row], *, usual_names_min: int) -> bool:
    """Whether a row has enough common column names, or a word at the top of an otherwise numeric-looking column."""

    def is_usual(name: str) -> bool:
        return re.split(r"[_.]|(?<=[a-z])(?=[A-Z])", name)[-1].lower() in _USUAL_NAMES

    def holds_data(cells: list[str]) -> bool:
        present = [cell for cell in cells if not _MISSING.fullmatch(cell)]
        return bool(present) and all(map(_DATA.fullmatch, present))

    columns = list(_columns(header, below))
    has_sign = sum(is_usual(name) for name, _ in columns) >= usual_names_min or any(holds_data(cells) for _, cells in columns)
    return has_sign and not _looks_like_data(header, below)


def _name_columns(table: Table, width: int, given: Sequence[str]) -> None:
    names = list(given or table.header or (f"column_{number}" for number in range(1, width + 1)))
    while names and not names[-1]:
        names.pop()
    table.names = names
    if twice := [name for name, count in Counter(names).items() if name and count > 1]:
        message = translatable("Two columns are named “{name}”. Choose a header row with unique names, or import without a header.")
        raise at_line(table.skipped_lines + 1, FileRejected(ProblemKind.HEADER, message.format(name=brief(twice[0], 40))))
