"""Exports tables as text, CSV, JSON or Markdown, using the displayed values and order."""

import csv
import io
import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Final

from PySide6.QtCore import QAbstractItemModel, Qt

from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.itemmodels.roles import Index, SortRole
from kafkalab.ui.theme.formats import ungrouped

TABLE_FILTERS: Final = "CSV (*.csv);;JSON (*.json);;JSON Lines (*.jsonl);;Markdown (*.md)"
_FORMULA: Final = re.compile(r"(?![-+]\d+(\.\d+)?\Z)(\s*[-+=@]|[\t\r])")

Rows = list[list[str]]
Format = Callable[[list[str], Rows], str]


def table_of(model: QAbstractItemModel, rows: Iterable[int] | None = None, columns: Sequence[int] | None = None) -> tuple[list[str], Rows]:
    """The headers and rows of a flat model as text (all rows by default). Numbers have no thousands separators."""
    columns = range(model.columnCount()) if columns is None else columns
    rows = range(model.rowCount()) if rows is None else rows
    headers = [str(model.headerData(column, Qt.Orientation.Horizontal) or "").strip() for column in columns]
    return headers, [[plain(model.index(row, column)) for column in columns] for row in rows]


def as_csv(headers: list[str], rows: Rows) -> str:
    """Format a table as CSV (RFC 4180) with a header line."""
    return _delimited([headers, *rows], ",", "\r\n")


def as_text(headers: list[str], rows: Rows) -> str:
    """Format a table as tab-separated text without headers, for pasting."""
    return _delimited(rows, "\t", "\n").removesuffix("\n")


def as_json(headers: list[str], rows: Rows) -> str:
    """Format a table as a JSON array with one object per row."""
    return json.dumps(_objects(headers, rows), ensure_ascii=False, indent=2) + "\n"


def as_json_lines(headers: list[str], rows: Rows) -> str:
    """Format a table as JSON Lines, with one object per row."""
    return "".join(json.dumps(row, ensure_ascii=False) + "\n" for row in _objects(headers, rows))


def as_markdown(headers: list[str], rows: Rows) -> str:
    """Format a table as GitHub-flavored Markdown."""
    lines = [headers, ["---"] * len(headers), *rows]
    return "".join("| " + " | ".join(re.sub(r"[\\|<]", r"\\\g<0>", " ".join(cell.split())) for cell in line) + " |\n" for line in lines)


_BY_SUFFIX: Final[Mapping[str, Format]] = {".json": as_json, ".jsonl": as_json_lines, ".md": as_markdown}


def write_table(model: QAbstractItemModel, path: Path, rows: Iterable[int] | None = None, columns: Sequence[int] | None = None) -> None:
    """Write ``model`` in the format indicated by the file extension, defaulting to CSV. If the write fails, an existing file is left
    unchanged.
    """
    render = _BY_SUFFIX.get(path.suffix.lower(), as_csv)
    text = render(*table_of(model, rows, columns))
    # Add a byte order mark to non-ASCII CSV files. Without it, Excel decodes the file with the system code page.
    data = text.encode("utf-8-sig" if render is as_csv and not text.isascii() else "utf-8", "replace")
    replace_file(path, data)


def plain(cell: Index) -> str:
    """A cell's text in machine-readable form. Commas are stripped only from numeric cells, because names may contain commas."""
    text = "" if (value := cell.data()) is None else str(value)
    return ungrouped(text) if "," in text and isinstance(cell.data(SortRole), int | float) else text


def _delimited(rows: Rows, delimiter: str, line_end: str) -> str:
    out = io.StringIO()
    # Cells can contain untrusted text such as client ids. A leading apostrophe prevents a spreadsheet from evaluating a cell as a formula.
    cells = ([f"'{cell}" if _FORMULA.match(cell) else cell for cell in row] for row in rows)
    csv.writer(out, delimiter=delimiter, lineterminator=line_end).writerows(cells)
    return out.getvalue()


def _objects(headers: list[str], rows: Rows) -> list[dict[str, str]]:
    keys = [f"{header} {place + 1}" if header in headers[:place] else header for place, header in enumerate(headers)]
    return [dict(zip(keys, row, strict=True)) for row in rows]
