"""The table filter syntax. Does not depend on Qt.

A row is shown if it matches all terms. The supported terms are ``word``, ``"two words"``, ``column:part``, ``column=text``,
``column!=text``, and ``column>number`` with ``>``, ``>=``, ``<`` or ``<=``. A leading ``!`` negates a term.
"""

import operator
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.common.amounts import read_size
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import ungrouped

_TERM: Final = re.compile(r'(?P<not>!?)(?:(?P<column>\w[\w.-]*)(?P<sign>!=|>=|<=|[:=<>]))?(?:"(?P<quoted>(?:[^"]|"")*)"?|(?P<word>\S*))')
_COMPARISONS: Final = {">": operator.gt, ">=": operator.ge, "<": operator.lt, "<=": operator.le}
_RENAMED_COLUMNS: Final = {
    "client-gives-up": "client-times-out",
    "comes-from": "source",
    "concerns": "applies-to",
    "count": "kind",
    "folder-or-address": "directory-or-address",
    "holds-back": "blocking",
    "keys": "shortcut",
    "length-ms": "duration-ms",
    "lock-ends-in": "lock-expires-in",
    "plug-in": "plugin",
    "program": "client",
    "runs": "assignments",
    "served": "supported",
    "setting": "config",
    "times": "count",
    "what-differs": "property",
    "what-it-does": "description",
}
"""Column names from earlier releases. They are still accepted, because the user's saved filters may contain them."""


class RowFilterError(ValueError):
    """Raised for an invalid filter. The message tells the user what to type instead."""


@dataclass(frozen=True, slots=True)
class Term:
    """A filter condition on a column's text or numeric sort value. If ``column`` is -1, the text of all columns is searched."""

    column: int
    sign: str
    text: str
    is_negated: bool = False
    number: float = 0.0

    def holds(self, text_of: Callable[[int], str], value_of: Callable[[int], object]) -> bool:
        """Whether a row matches the condition. ``text_of`` and ``value_of`` return the row's text and sort value for a column."""
        if self.sign in _COMPARISONS:
            value = value_of(self.column)
            found = isinstance(value, int | float) and bool(_COMPARISONS[self.sign](value, self.number))
        else:
            text = _folded(text_of(self.column))
            found = text == self.text if self.sign == "=" else self.text in text
        return found != self.is_negated


def column_name(header: str) -> str:
    """Convert a column header to the name used in filters. For example, ``In flight`` becomes ``in-flight``."""
    return "-".join(re.findall(r"\w+", header.casefold()))


def term_for(header: str, text: str, *, negated: bool = False) -> str:
    """Build the filter term that matches rows with the given text in the given column."""
    value = text if re.fullmatch(r'[^\s"]+', text) else '"{}"'.format(text.replace('"', '""'))
    name = column_name(header)
    return f"{name}{'!' * negated}={value}" if name else f"{'!' * negated}{value}"


def parse_filter(text: str, headers: Sequence[str]) -> list[Term]:
    """Parse a filter into terms. Incomplete terms, such as ``size>``, are ignored.

    :raises RowFilterError: if a comparison uses an unknown column or a non-numeric value.
    """
    names = [column_name(header) for header in headers]
    terms = []
    for found in _TERM.finditer(_folded(text)):
        name, sign, is_negated = found["column"], found["sign"], bool(found["not"])
        value = found["word"] if found["quoted"] is None else found["quoted"].replace('""', '"')
        if name not in names and _RENAMED_COLUMNS.get(name) in names:
            name = _RENAMED_COLUMNS[name]
        if name not in names:
            if sign in _COMPARISONS:
                known = ", ".join(filter(None, names))
                raise RowFilterError(tr("Unknown column “{name}”. Use one of: {columns}").format(name=name, columns=known))
            # The search term does not name a column, so treat it as plain text. Characters such as ":" and "=" also occur in addresses and
            # configs.
            if word := f"{name or ''}{sign or ''}{value}":
                terms.append(Term(-1, ":", word, is_negated))
        elif value or found["quoted"] is not None:
            number = _number(value) if sign in _COMPARISONS else 0.0
            terms.append(Term(names.index(name), sign.lstrip("!"), value, is_negated != (sign == "!="), number))
    return terms


def _number(text: str) -> float:
    number = read_size(text)
    if number is None:
        raise RowFilterError(tr("“{text}” is not a number. Use a value such as 1500, 1.5k or 20MB.").format(text=text))
    return number if isinstance(number, int) else float(number)


def _folded(text: str) -> str:
    return ungrouped(text).casefold()
