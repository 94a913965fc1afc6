"""Removes what the diagnostic checks know about topics, groups, members, applications and connections that no longer exist."""

from collections.abc import Collection, Hashable, Iterable, Iterator
from typing import Any, Final

from kafkalab.analysis.findings.recent import FINDINGS_PER_KIND_MAX, Recent

SWEEP_INTERVAL_MS: Final = 300_000
"""A name's entries are removed between one and two intervals after it has gone, when no late request can refer to it any more."""
NAMES_MAX: Final = 20_000
"""Further names in one interval are left to the limits of the tables themselves."""


class Departures:
    """Collects the names and connection ids that have gone."""

    def __init__(self) -> None:
        self._newer: set[Hashable] = set()
        self._older: set[Hashable] = set()
        self._swept_ms = 0.0

    def add(self, *names: Hashable) -> None:
        """Note names that have gone, or that will have gone once they are no longer in use."""
        if len(self._newer) < NAMES_MAX:
            self._newer.update(filter(None, names))

    def is_due(self, now_ms: float) -> bool:
        """Whether it is time to call :meth:`sweep`."""
        return abs(now_ms - self._swept_ms) >= SWEEP_INTERVAL_MS

    def sweep(self, owners: Iterable[object], in_use: Iterable[Hashable], now_ms: float) -> None:
        """Remove each entry whose key contains a name that has been gone for a whole interval.

        :param owners: the objects whose :class:`Recent` tables are swept, including the tables of their helpers in this package.
        :param in_use: the names whose entries this sweep keeps. They are checked again in the next sweep.
        """
        postponed = self._older.intersection(in_use)
        gone = self._older - self._newer - postponed
        self._older = self._newer | postponed
        self._newer = set()
        self._swept_ms = now_ms
        if not gone:
            return
        for table in _tables_of(owners):
            stale = [key for key in table if _mentions(key, gone)]
            for key in stale:
                del table[key]


def _tables_of(owners: Iterable[object]) -> Iterator[Recent[Any, Any]]:
    waiting = list(owners)
    seen = set(map(id, waiting))
    while waiting:
        owner = waiting.pop()
        # A table of this size holds findings or their details, which stay after their subject has gone.
        if isinstance(owner, Recent) and owner.limit > FINDINGS_PER_KIND_MAX:
            yield owner
        for value in getattr(owner, "__dict__", {}).values():
            if type(value).__module__.startswith(__package__) and id(value) not in seen:
                seen.add(id(value))
                waiting.append(value)


def _mentions(key: object, names: Collection[Hashable]) -> bool:
    return key in names or (isinstance(key, tuple) and any(_mentions(part, names) for part in key))
