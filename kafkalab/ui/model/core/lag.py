"""A lag as it is shown, which may be known only in part."""

from collections.abc import Iterable
from typing import NamedTuple

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import GroupPartition
from kafkalab.ui.theme.formats import format_count


class Lag(NamedTuple):
    """A lag, and which of the two kinds it is."""

    records: int
    is_offset_lag: bool = False
    is_known: bool = True
    """False if ``records`` covers only the part that was measured."""

    @property
    def amount(self) -> str:
        """The number, such as ``5``, ``≥ 5`` or ``unknown``."""
        if self.is_known:
            return format_count(self.records)
        return f"≥ {format_count(self.records)}" if self.records else tr("unknown")

    @property
    def words(self) -> str:
        """The number with its name, such as ``lag 5`` or ``offset lag 6``."""
        return (tr("offset lag {lag}") if self.is_offset_lag else tr("lag {lag}")).format(lag=self.amount)

    @property
    def cell(self) -> str:
        """The text for a table column whose heading is *Lag*."""
        return self.words if self.is_offset_lag else self.amount

    def plus(self, other: Lag) -> Lag:
        """Add two lags. The sum is known only if both are."""
        return Lag(self.records + other.records, self.is_offset_lag or other.is_offset_lag, self.is_known and other.is_known)


def offset_lag_of(places: Iterable[GroupPartition]) -> Lag | None:
    """Return the total offset lag of some partitions, or None if none of them has a committed offset."""
    committed = [place for place in places if place.committed >= 0]
    if not committed:
        return None
    return Lag(sum(place.lag for place in committed), is_offset_lag=True, is_known=all(place.is_lag_known for place in committed))
