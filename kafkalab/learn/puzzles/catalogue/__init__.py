"""The built-in puzzles. Listing them does not load the engine. Start at sending.py."""

from typing import Final

from kafkalab.learn.puzzles.catalogue import billing, replication, sending
from kafkalab.learn.puzzles.puzzle import Puzzle

PUZZLES: Final = (
    sending.FALSE_FAILURE,
    sending.ORDER_TWICE,
    sending.TWICE_ANYWAY,
    billing.NEVER_BILL,
    billing.BILL_TWICE,
    billing.FAILED_COMMIT,
    replication.LOSE_AN_ORDER,
    replication.STOP_THE_SHOP,
    replication.STALE_LEADER,
    replication.LAST_REPLICA,
    sending.SWAP_ORDERS,
)
"""In the order of the course."""


def find_puzzle(puzzle_id: str) -> Puzzle | None:
    return next((puzzle for puzzle in PUZZLES if puzzle.id == puzzle_id), None)


def number_of(puzzle: Puzzle) -> int:
    return PUZZLES.index(puzzle) + 1


def puzzle_after(puzzle: Puzzle) -> Puzzle | None:
    return next(iter(PUZZLES[number_of(puzzle) :]), None)
