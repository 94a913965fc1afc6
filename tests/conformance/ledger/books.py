"""Computes the expected counts from the clients' own records and a full read of the log, independently of the ledger."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

Place = tuple[int, int]
"""Partition and offset."""
Counts = dict[str, list[Place]]
"""Keyed by count name."""


class Copy(NamedTuple):
    """A numbered record at a specific partition and offset."""

    client_id: str
    number: int
    partition: int
    offset: int

    @property
    def place(self) -> Place:
        return self.partition, self.offset


def of_producer(acknowledged: Sequence[Copy], log: Iterable[Copy]) -> Counts:
    """Return the record positions that belong to each of a producer's ledger counts. The inputs are the producer's acknowledged records and
    its records in log order.
    """
    first: dict[int, Copy] = {}
    highest: dict[int, int] = {}
    duplicated, reordered = [], []
    for copy in log:
        if copy.number in first:
            duplicated.append(copy.place)
            continue
        first[copy.number] = copy
        if copy.number < highest.get(copy.partition, -1):
            reordered.append(copy.place)
        else:
            highest[copy.partition] = copy.number
    numbers = {copy.number for copy in acknowledged}
    return {
        "acknowledged": [copy.place for copy in acknowledged],
        "lost": [copy.place for copy in acknowledged if copy.number not in first],
        "duplicated": duplicated,
        "reordered": reordered,
        "in_doubt": [copy.place for number, copy in first.items() if number not in numbers],
    }


def with_unread_answers(counts: Counts, unread: Sequence[Place]) -> Counts:
    """Return a producer's counts as if it had read the successful responses for these positions."""
    return {
        **counts,
        "acknowledged": [*counts["acknowledged"], *unread],
        "lost": [*counts["lost"], *(place for place in unread if place not in counts["in_doubt"])],
        "in_doubt": [place for place in counts["in_doubt"] if place not in unread],
    }


def of_group(received: Mapping[Copy, int], passed: Collection[Copy], committed: Mapping[int, int], log: Iterable[Copy]) -> Counts:
    """Return the record positions that belong to each of a group's ledger counts, based on how many times the group received each record.
    The group must have started at offset 0.

    A record counts as skipped only if the group has received a later record or committed a later offset.

    :param passed: the records that were already in the log when the group received a later record.
    """
    return {
        "fetched_again": [copy.place for copy in (Counter(received) - Counter(received.keys())).elements()],
        "skipped": [copy.place for copy in log if copy not in received and (copy in passed or copy.offset < committed[copy.partition])],
    }
