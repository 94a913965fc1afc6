"""Turns the row of a table into a JSON object, and finds the columns in which the type of a cell is a guess."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from kafkalab.records.exact_json import Number

_NUMBER: Final = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]+([eE][-+]?[0-9]{1,4})?|[eE][-+][0-9]{1,4})?")
"""As in JSON, except that 12e3 stays text: it is more often a hexadecimal id."""
_BOOLEANS: Final = {spelling: flag for flag in (True, False) for spelling in (str(flag), str(flag).lower(), str(flag).upper())}
_LOCAL_NUMBER: Final = re.compile(
    r"-?\d+([.,\s]\d{3})*(,\d+|[,\s]\d{3}(\.\d+)?)|−[\d.,]+|\(\d[\d.,]*\)|\d[\d.,]*-|\s+-?[\d.]+\s*|-?[\d.]+\s+"
)
_MAYBE_THOUSANDS: Final = re.compile(r"-?[1-9]\d{0,2}\.\d{3}")


class CellTypes:
    def __init__(self, text_columns: frozenset[str], delimiter: str) -> None:
        self._text_columns = text_columns
        self._may_have_decimal_comma = delimiter == ";"
        self._has_literals: dict[str, bool] = {}
        self._doubtful: dict[str, tuple[int, str]] = {}
        self._grouped: dict[str, tuple[int, str] | None] = {}
        """The first number like 1.234 in a column, or None once another one has shown that the point is a decimal point."""

    def doubtful(self) -> dict[str, tuple[int, str]]:
        """Columns with numbers and text, or with numbers in a local spelling. Each has the line and the cell that showed it."""
        return {column: place for column, place in self._grouped.items() if place} | self._doubtful

    def typed(self, line: int, row: Mapping[str, str]) -> dict[str, Any]:
        return {column: self._typed(line, column, cell) for column, cell in row.items()}

    def _typed(self, line: int, column: str, cell: str) -> Any:
        if not self._text_columns.isdisjoint((column, "*")):
            return cell
        if not cell:
            return None
        data = Number(cell) if _NUMBER.fullmatch(cell) else _BOOLEANS.get(cell, cell)
        is_literal = data is not cell
        if self._has_literals.setdefault(column, is_literal) != is_literal or (not is_literal and _LOCAL_NUMBER.fullmatch(cell)):
            self._doubtful.setdefault(column, (line, cell))
        if self._may_have_decimal_comma and is_literal and "." in cell:
            self._grouped[column] = self._grouped.get(column, (line, cell)) if _MAYBE_THOUSANDS.fullmatch(cell) else None
        return data
