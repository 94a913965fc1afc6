"""The states of a transactional id and the valid transitions."""

from collections.abc import Mapping
from enum import IntEnum
from types import MappingProxyType
from typing import Final


class TransactionState(IntEnum):
    """The state of a transactional id. The values are the codes stored in ``__transaction_state``."""

    EMPTY = 0
    """The producer is initialized and has not started a transaction."""
    ONGOING = 1
    """A transaction is open, and partitions have been added to it."""
    PREPARE_COMMIT = 2
    """The decision to commit is final, and the commit markers are being written."""
    PREPARE_ABORT = 3
    """The decision to abort is final, and the abort markers are being written."""
    COMPLETE_COMMIT = 4
    """The transaction is committed, and all its markers have been written."""
    COMPLETE_ABORT = 5
    """The transaction is aborted, and all its markers have been written."""

    def __str__(self) -> str:
        """Return the state name used in responses, such as ``PrepareCommit``."""
        return "".join(word.capitalize() for word in self.name.split("_"))


_AT_REST: Final = frozenset({TransactionState.EMPTY, TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT})

VALID_PREVIOUS: Final[Mapping[TransactionState, frozenset[TransactionState]]] = MappingProxyType(
    {
        TransactionState.EMPTY: _AT_REST,
        TransactionState.ONGOING: _AT_REST | {TransactionState.ONGOING},
        TransactionState.PREPARE_COMMIT: frozenset({TransactionState.ONGOING}),
        # Starting with transaction version 2, a producer can also abort a transaction that has no partitions.
        TransactionState.PREPARE_ABORT: _AT_REST | {TransactionState.ONGOING},
        TransactionState.COMPLETE_COMMIT: frozenset({TransactionState.PREPARE_COMMIT}),
        TransactionState.COMPLETE_ABORT: frozenset({TransactionState.PREPARE_ABORT}),
    }
)
"""Maps each state to the states that can transition to it."""
