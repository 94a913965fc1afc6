"""Streams group states, using Kafka's state names."""

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import Final


class StreamsGroupState(StrEnum):
    """The state of a streams group. The states are the same as for consumer groups, plus NotReady."""

    EMPTY = "Empty"
    NOT_READY = "NotReady"
    """Topics required by the topology are missing or have the wrong partition counts."""
    ASSIGNING = "Assigning"
    RECONCILING = "Reconciling"
    STABLE = "Stable"
    DEAD = "Dead"


_LIVING: Final = frozenset(StreamsGroupState) - {StreamsGroupState.DEAD}
VALID_PREVIOUS: Final[Mapping[StreamsGroupState, frozenset[StreamsGroupState]]] = MappingProxyType(
    {state: _LIVING - {state} if state in _LIVING else frozenset({StreamsGroupState.EMPTY}) for state in StreamsGroupState}
)
"""Maps each state to the states that can transition to it. The UI draws its state diagram from this table."""
