"""Describes which part of an external cluster the user is looking at."""

from enum import Enum, auto
from typing import Final, NamedTuple

TOPICS_NAMED_MAX: Final = 200
"""A focus on this many topics includes all of them. Each round's event names its topics, and is kept in the rewind history."""


class Aspect(Enum):
    """A kind of data that a page can show. Leaders and ISRs are not listed, because they are read in every round."""

    MEMBERS = auto()
    COMMITS = auto()
    WATERMARKS = auto()
    REPLICAS = auto()
    TRANSACTIONS = auto()
    QUORUM = auto()


class Focus(NamedTuple):
    """The data to read in every round. None stands for all topics or all groups."""

    aspects: frozenset[Aspect] = frozenset()
    topics: frozenset[str] | None = None
    groups: frozenset[str] | None = None


ALL_OFFSETS: Final = Focus(frozenset({Aspect.COMMITS, Aspect.WATERMARKS}))
"""The data that the lag of every group and the rate of every topic are computed from."""
