"""Consumer group states and member states, with the same names and stored values as in Kafka."""

from collections.abc import Mapping
from enum import IntEnum, StrEnum
from types import MappingProxyType
from typing import Final


class ConsumerGroupState(StrEnum):
    """The state of a consumer group, derived from the group epoch and the member epochs."""

    EMPTY = "Empty"
    """The group has no members, but may still have committed offsets."""
    ASSIGNING = "Assigning"
    """The target assignment is older than the group epoch."""
    RECONCILING = "Reconciling"
    """Some members have not reached the target assignment."""
    STABLE = "Stable"
    """Every member has reached its target assignment."""
    DEAD = "Dead"
    """The group was deleted."""


VALID_PREVIOUS: Final[Mapping[ConsumerGroupState, frozenset[ConsumerGroupState]]] = MappingProxyType(
    {
        ConsumerGroupState.EMPTY: frozenset({ConsumerGroupState.ASSIGNING, ConsumerGroupState.RECONCILING, ConsumerGroupState.STABLE}),
        ConsumerGroupState.ASSIGNING: frozenset({ConsumerGroupState.EMPTY, ConsumerGroupState.RECONCILING, ConsumerGroupState.STABLE}),
        ConsumerGroupState.RECONCILING: frozenset({ConsumerGroupState.EMPTY, ConsumerGroupState.ASSIGNING, ConsumerGroupState.STABLE}),
        ConsumerGroupState.STABLE: frozenset({ConsumerGroupState.EMPTY, ConsumerGroupState.ASSIGNING, ConsumerGroupState.RECONCILING}),
        ConsumerGroupState.DEAD: frozenset({ConsumerGroupState.EMPTY}),
    }
)
"""Maps each state to the states that can transition to it. The UI draws its state diagram from this table."""


class MemberState(IntEnum):
    """A member's reconciliation state. The enum values are the codes stored in the log."""

    STABLE = 0
    """The member owns all partitions assigned to it in its current epoch."""
    UNREVOKED_PARTITIONS = 1
    """The member must revoke partitions before it can move to the next epoch."""
    UNRELEASED_PARTITIONS = 2
    """The member is in the current epoch and is waiting for partitions that other members still own."""
    UNKNOWN = 127
    """An unrecognized state, written by a newer Kafka version."""

    @classmethod
    def of(cls, value: int) -> MemberState:
        """Return the member state that corresponds to a stored numeric code."""
        return cls(value) if value in _KNOWN else cls.UNKNOWN


_KNOWN = frozenset(MemberState)
