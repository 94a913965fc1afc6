"""Measures the time from a click in a puzzle until its result is painted: ``python -m tests.benchmarks.puzzle_moves``.

It plays every puzzle's shortest solution in the real app. A move after an undo is the slowest kind, because the game is replayed first.
"""

import os
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QApplication

from kafkalab.cluster.options import ClusterOptions
from kafkalab.learn.puzzles.catalogue import PUZZLES
from kafkalab.ui.features.puzzles.board import TRAVEL_MS
from tests.support.window.puzzles import click_move, open_puzzle
from tests.support.window.whole_program import Steps, User, use_program


def measure(user: User) -> Steps:
    window = user.session.window
    window.resize(1366, 768)
    window.context.appearance.set_reduced_motion(True)
    yield user.sees("Default")
    times_ms: defaultdict[str, list[float]] = defaultdict(list)

    def timed(kind: str, click: Callable[[], object]) -> Steps:
        start_s = time.perf_counter()
        click()
        window.repaint()
        times_ms[kind].append((time.perf_counter() - start_s) * 1000)
        yield lambda: True

    for puzzle in PUZZLES:
        yield from timed("opening a puzzle", partial(open_puzzle, window, puzzle.id))
        page = open_puzzle(window, puzzle.id)
        for move_id in page.play.solution.shortest:
            yield from timed("a move", partial(click_move, page, move_id))
            yield from timed("undo", page.undo.click)
            yield from timed("a move after an undo", partial(click_move, page, move_id))
    for kind, values in times_ms.items():
        print(f"{kind:24}median {statistics.median(values):4.0f} ms, slowest {max(values):4.0f} ms, of {len(values)}")
    print(f"Unless motion is reduced, a message travels for {TRAVEL_MS} ms before its result appears.")


def main() -> None:
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    QApplication([])
    with tempfile.TemporaryDirectory() as home:
        use_program(ClusterOptions(port=0), Path(home), measure)


if __name__ == "__main__":
    main()
