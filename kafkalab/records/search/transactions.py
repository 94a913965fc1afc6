"""Finds out whether a filter asks for records that a ``read_committed`` consumer never receives."""

from typing import Final

from kafkalab.records.record import TransactionStatus
from kafkalab.records.search.fields import TRANSACTION_WORDS
from kafkalab.records.search.syntax import Comparison, Junction

_UNCOMMITTED: Final = {word: status for status, word in TRANSACTION_WORDS.items() if status is not TransactionStatus.COMMITTED}


def statuses_asked_for(node: Comparison | Junction, *, is_negated: bool = False) -> list[TransactionStatus]:
    """Return those of aborted, undecided and control that a filter names in a condition that is not negated."""
    if isinstance(node, Junction):
        is_negated = is_negated != (node.kind == "none_of")
        return [status for part in node.parts for status in statuses_asked_for(part, is_negated=is_negated)]
    return [_UNCOMMITTED[node.text]] if node.field == "transaction" and node.text in _UNCOMMITTED and not is_negated else []
