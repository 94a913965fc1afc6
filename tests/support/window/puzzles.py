"""Plays puzzles in the window, through its buttons."""

from kafkalab.learn.puzzles.catalogue import find_puzzle
from kafkalab.ui.features.puzzles.feature import PUZZLE
from kafkalab.ui.features.puzzles.page import PuzzlePage
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.services.lessons import lessons_of


def open_puzzle(window: MainWindow, puzzle_id: str) -> PuzzlePage:
    lessons_of(window.context).puzzle_asked.emit(find_puzzle(puzzle_id))
    page = window.context.content(PUZZLE)
    assert isinstance(page, PuzzlePage)
    return page


def click_move(page: PuzzlePage, move_id: str) -> None:
    buttons = {move.id: button for move, button in page.board.buttons.items()}
    buttons[move_id].click()
