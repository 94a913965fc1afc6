"""Converts table rows to JSON objects, and detects columns whose data type is ambiguous."""

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Final

from kafkalab.records.exact_json import write_json

_NUMBER: Final = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]+([eE][-+]?[0-9]{1,4})?|[eE][-+][0-9]{1,4})?")
"""Matches JSON numbers. Values such as 12e3 are excluded and treated as text, because they are more likely to be hexadecimal ids."""
_BOOLEANS: Final = {spelling: write_json(flag) for flag in (True, False) for spelling in (str(flag), str(flag).lower(), str(flag).upper())}
_LOCAL_NUMBER: Final = re.compile(
    r"-?\d+([.,\s]\d{3})*(,\d+|[,\s]\d{3}(\.\d+)?)|−[\d.,]+|\(\d[\d.,]*\)|\d[\d.,]*-|\s+-?[\d.]+\s*|-?[\d.]+\s+"
)
_MAYBE_THOUSANDS: Final = re.compile(r"-?[1-9]\d{0,2}\.\d{3}")
_quoted_name: Final = lru_cache(maxsize=1024)(write_json)


class CellTypes:
    def __init__(self, text_columns: frozenset[str], delimiter: str) -> None:
        self._text_columns = text_columns
        self._may_have_decimal_comma = delimiter == ";"
        self._with_literals: set[str] = set()
        self._first_text: dict[str, tuple[int, str]] = {}
        self._local: dict[str, tuple[int, str]] = {}
        self._grouped: dict[str, tuple[int, str] | None] = {}
        """Maps each column to its first ambiguous number, such as 1.234, in which the dot could be a thousands separator. The entry becomes
        None once another value shows that the column uses the dot as a decimal point.
        """

    def doubtful(self) -> dict[str, tuple[int, str]]:
        """Return the columns whose type is ambiguous, because they mix numbers with text or contain locale-formatted numbers. Each column
        maps to the line number and content of an example cell.
        """
        mixed = {column: place for column, place in self._first_text.items() if column in self._with_literals}
        return {column: place for column, place in self._grouped.items() if place} | self._local | mixed

    def literals_in(self, row: Mapping[str, str]) -> list[str]:
        """Return the names of the columns in this row whose values are converted to JSON numbers or booleans."""
        return [column for column, cell in row.items() if self._text_columns.isdisjoint((column, "*")) and _literal(cell)]

    def as_json(self, line: int, row: Mapping[str, str]) -> str:
        """Convert a row to JSON. Numbers are copied verbatim, not parsed."""
        return "{" + ",".join(f"{_quoted_name(column)}:{self._cell_json(line, column, cell)}" for column, cell in row.items()) + "}"

    def _cell_json(self, line: int, column: str, cell: str) -> str:
        if not self._text_columns.isdisjoint((column, "*")):
            return write_json(cell)
        if not cell:
            return "null"
        literal = _literal(cell)
        if literal is None:
            self._first_text.setdefault(column, (line, cell))
            if _LOCAL_NUMBER.fullmatch(cell):
                self._local.setdefault(column, (line, cell))
            return write_json(cell)
        self._with_literals.add(column)
        if self._may_have_decimal_comma and "." in cell:
            self._grouped[column] = self._grouped.get(column, (line, cell)) if _MAYBE_THOUSANDS.fullmatch(cell) else None
        return literal


def _literal(cell: str) -> str | None:
    return cell if _NUMBER.fullmatch(cell) else _BOOLEANS.get(cell)
