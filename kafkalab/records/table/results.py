"""The results of reading, counting and sorting records by their fields."""

from decimal import Decimal
from typing import Any, Literal, NamedTuple

from kafkalab.records.exact_json import write_json


class ValueCount(NamedTuple):
    """A field's value, and the number of records that have it."""

    value: Any
    records: int
    is_exact: bool = True
    """False if ``records`` is only a lower bound, because the field has too many different values to count them all."""
    is_cut: bool = False
    """Whether ``value`` is only the start of a long value's text."""


class FieldCounts(NamedTuple):
    """Records counted by a field. A record whose field is an array counts once for each different element."""

    field: str
    records: int
    values: tuple[ValueCount, ...] = ()
    """The most frequent values, in descending order."""
    distinct: int = 0
    """The number of different values, including those that are not listed."""
    missing: int = 0
    null: int = 0
    undecodable: int = 0
    is_exact: bool = True
    """False if rare values were dropped to limit memory. ``distinct`` is then a lower bound."""

    def as_dict(self) -> dict[Any, int]:
        """Return the number of records for each listed value. An object or array is given as its JSON text."""
        return {_hashable(entry.value): entry.records for entry in self.values}


def _hashable(value: Any) -> Any:
    return write_json(value, compact=True) if isinstance(value, dict | list) else value


class Bar(NamedTuple):
    """The number of records from ``start`` up to, but not including, ``stop``."""

    start: int | Decimal
    stop: int | Decimal
    records: int


class Histogram(NamedTuple):
    """Adjacent ranges of equal width. Times are in milliseconds since 1970."""

    bars: tuple[Bar, ...]
    lowest: int | Decimal
    highest: int | Decimal
    is_time: bool
    is_whole: bool
    """Whether all the values are integers."""


class Summary(NamedTuple):
    counts: FieldCounts
    histogram: Histogram | None = None
    """Set if the values are numbers or times."""


class FieldCell(NamedTuple):
    """A field's value in a table cell. Only text and amounts have a ``text``."""

    kind: Literal["text", "amount", "null", "missing", "undecodable"]
    text: str = ""


class Sort(NamedTuple):
    path: str
    is_descending: bool
