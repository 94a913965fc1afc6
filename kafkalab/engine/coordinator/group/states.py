"""The states of a classic group and the valid transitions.

The code, the tests and the UI's state diagram all use this table.
"""

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import Final


class GroupState(StrEnum):
    """The state of a classic group, using Kafka's state names."""

    EMPTY = "Empty"
    """The group has no members, but may still have committed offsets."""
    PREPARING_REBALANCE = "PreparingRebalance"
    """The coordinator is waiting for members to join."""
    COMPLETING_REBALANCE = "CompletingRebalance"
    """All members have joined; the coordinator is waiting for the leader's assignment."""
    STABLE = "Stable"
    """Every member has its assignment."""
    DEAD = "Dead"
    """The group was deleted, or moved to another coordinator."""


VALID_PREVIOUS: Final[Mapping[GroupState, frozenset[GroupState]]] = MappingProxyType(
    {
        GroupState.EMPTY: frozenset({GroupState.PREPARING_REBALANCE}),
        GroupState.PREPARING_REBALANCE: frozenset({GroupState.EMPTY, GroupState.STABLE, GroupState.COMPLETING_REBALANCE}),
        GroupState.COMPLETING_REBALANCE: frozenset({GroupState.PREPARING_REBALANCE}),
        GroupState.STABLE: frozenset({GroupState.COMPLETING_REBALANCE}),
        GroupState.DEAD: frozenset(GroupState),
    }
)
"""Maps each state to the states that can transition to it."""
