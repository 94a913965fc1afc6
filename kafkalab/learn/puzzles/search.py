"""Searches a puzzle's moves. A running game cannot be copied, so every branch is replayed from the start.

Hints and dead ends come from a search that visits each position once. That ignores the age of the running timers, so it is not a proof.
Whatever a puzzle calls proven comes from playing every sequence of moves, up to a stated length.
"""

from collections import deque
from collections.abc import Iterable
from contextlib import closing
from typing import Final, NamedTuple

from kafkalab.learn.puzzles.goals import Goal
from kafkalab.learn.puzzles.moves import moves_in
from kafkalab.learn.puzzles.position import Move, Position
from kafkalab.learn.puzzles.puzzle import Puzzle
from kafkalab.learn.puzzles.setup import Setup
from kafkalab.learn.puzzles.solutions import UNFIXED, Solution
from kafkalab.learn.puzzles.world.game import Game

EXTRA_MOVES: Final = 2
"""A fix must hold for this many moves more than the puzzle's shortest solution has."""
CHOICES_MAX: Final = 7
POSITIONS_MAX: Final = 2_000


class BrokenPuzzle(Exception):
    """The search contradicts what a puzzle claims."""


class _Node(NamedTuple):
    path: tuple[Move, ...]
    is_won: bool
    successors: dict[Move, Position]


def solve(puzzle: Puzzle) -> dict[str, Solution]:
    """Search a puzzle and each of its fixes.

    :raises BrokenPuzzle: if the puzzle has no solution, or a fix does not behave as declared.
    """
    unfixed = solve_winnable(puzzle.setup, puzzle.goal)
    solutions = {UNFIXED: unfixed}
    for fix in puzzle.fixes:
        if fix.holds:
            length = len(unfixed.shortest) + EXTRA_MOVES
            prove_safe(fix.setup, puzzle.goal_with(fix), length)
            solutions[fix.id] = Solution(length, [], trail_of(fix.setup, unfixed.shortest), {}, [])
        else:
            solutions[fix.id] = solve_winnable(fix.setup, puzzle.goal_with(fix))
    return solutions


def solve_winnable(setup: Setup, goal: Goal) -> Solution:
    """Find the best move in every position, and prove the shortest solution."""
    nodes = _explore(setup, goal)
    winning_path = next((node.path for node in nodes.values() if node.is_won), None)
    if winning_path is None:
        raise BrokenPuzzle(f"nothing reaches the goal: {setup}")
    prove_safe(setup, goal, len(winning_path) - 1)
    best_moves = _best_moves(nodes)
    shortest = [move.id for move in winning_path]
    return Solution(
        safe_moves=len(shortest) - 1,
        shortest=shortest,
        trail=trail_of(setup, shortest),
        best_moves={position.digest: move.id for position, move in best_moves.items()},
        dead_ends=[position.digest for position, node in nodes.items() if not node.is_won and position not in best_moves],
    )


def prove_safe(setup: Setup, goal: Goal, length: int) -> None:
    """Play every sequence of up to ``length`` moves.

    :raises BrokenPuzzle: if one reaches the goal.
    """
    branches: list[tuple[Move, ...]] = [()]
    while branches:
        path = branches.pop()
        with closing(Game(setup, path)) as game:
            while not goal.is_reached(game.position) and len(path) < length and (moves := _choices(game.position, setup)):
                branches += [(*path, move) for move in moves[1:]]
                path = (*path, moves[0])
                game.make(moves[0])
            if goal.is_reached(game.position):
                raise BrokenPuzzle(f"these moves reach the goal: {[move.id for move in path]}")


def trail_of(setup: Setup, move_ids: Iterable[str]) -> list[str]:
    """Return the digests of the positions that the moves pass through, until one of them is not possible."""
    with closing(Game(setup)) as game:
        trail = [game.position.digest]
        for move_id in move_ids:
            move = next((move for move in moves_in(game.position, setup) if move.id == move_id), None)
            if move is None:
                break
            game.make(move)
            trail.append(game.position.digest)
    return trail


def _choices(position: Position, setup: Setup) -> tuple[Move, ...]:
    moves = moves_in(position, setup)
    if len(moves) > CHOICES_MAX:
        raise BrokenPuzzle(f"a position has {len(moves)} choices: {position}")
    return moves


def _position_after(setup: Setup, path: Iterable[Move]) -> Position:
    with closing(Game(setup, path)) as game:
        return game.position


def _explore(setup: Setup, goal: Goal) -> dict[Position, _Node]:
    """Visit every position, breadth first."""
    start = _position_after(setup, ())
    nodes = {start: _Node((), goal.is_reached(start), {})}
    unvisited = deque([start])
    while unvisited:
        if len(nodes) > POSITIONS_MAX:
            raise BrokenPuzzle(f"there are more than {POSITIONS_MAX} positions: {setup}")
        position = unvisited.popleft()
        node = nodes[position]
        if node.is_won:
            continue
        for move in _choices(position, setup):
            path = (*node.path, move)
            successor = _position_after(setup, path)
            node.successors[move] = successor
            if successor not in nodes:
                nodes[successor] = _Node(path, goal.is_reached(successor), {})
                unvisited.append(successor)
    return nodes


def _best_moves(nodes: dict[Position, _Node]) -> dict[Position, Move]:
    """Work backward from the won positions, one move at a time."""
    best_moves: dict[Position, Move] = {}
    closer = {position for position, node in nodes.items() if node.is_won}
    while closer:
        found: dict[Position, Move] = {}
        for position, node in nodes.items():
            move = next((move for move, successor in node.successors.items() if successor in closer), None)
            if move is not None and position not in best_moves:
                found[position] = move
        best_moves |= found
        closer = set(found)
    return best_moves
