"""The stored results of the search, in ``resources/puzzles``. The generator ``puzzle_solutions.py`` writes them."""

import json
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.common.resources import resources_dir
from kafkalab.learn.puzzles.puzzle import Fix, Puzzle

UNFIXED: Final = "unfixed"


class Solution(NamedTuple):
    """What the search found for a puzzle, or for one of its fixes. Positions are named by their digests, and moves by their ids."""

    safe_moves: int
    """Every sequence of up to this many moves was played, and none reached the goal."""
    shortest: list[str]
    """A shortest way to the goal. Empty for a fix that holds."""
    trail: list[str]
    """The positions along that way. For a fix that holds, those along the puzzle's own solution, as far as it can be played."""
    best_moves: dict[str, str]
    """The next move from each position that can still be won."""
    dead_ends: list[str]


def path_of(puzzle_id: str) -> Path:
    resources = resources_dir()
    assert resources is not None, "every installation that has the puzzles has their resources"
    return resources / "puzzles" / f"{puzzle_id}.json"


def solution_of(puzzle: Puzzle, fix: Fix | None = None) -> Solution:
    return _read(puzzle.id)[UNFIXED if fix is None else fix.id]


def file_text(solutions: Mapping[str, Solution]) -> str:
    return json.dumps({name: solution._asdict() for name, solution in solutions.items()}, indent=1) + "\n"


@cache
def _read(puzzle_id: str) -> Mapping[str, Solution]:
    stored = json.loads(path_of(puzzle_id).read_text(encoding="utf-8"))
    return {name: Solution(**fields) for name, fields in stored.items()}
