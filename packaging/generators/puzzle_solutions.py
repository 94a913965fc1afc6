"""Searches the puzzles, and writes ``resources/puzzles``: ``python packaging/generators/puzzle_solutions.py [ID ...]``."""

import argparse
import time

from kafkalab.learn.puzzles.catalogue import PUZZLES
from kafkalab.learn.puzzles.search import solve
from kafkalab.learn.puzzles.solutions import file_text, path_of


def main() -> None:
    by_id = {puzzle.id: puzzle for puzzle in PUZZLES}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ids", nargs="*", metavar="ID", help="default: all puzzles")
    ids = parser.parse_args().ids or list(by_id)
    if unknown := set(ids) - set(by_id):
        parser.error(f"there is no puzzle {min(unknown)}")
    for puzzle_id in ids:
        start_s = time.process_time()
        solutions = solve(by_id[puzzle_id])
        path_of(puzzle_id).write_text(file_text(solutions), encoding="utf-8", newline="\n")
        print(f"{puzzle_id}: {time.process_time() - start_s:.0f} s of CPU", flush=True)
        for name, solution in solutions.items():
            print(f"  {name}: {'; '.join(solution.shortest) or f'holds for {solution.safe_moves} moves'}", flush=True)


if __name__ == "__main__":
    main()
