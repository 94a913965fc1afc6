"""The cards of the puzzles, and the tab of the Learn page that lists them."""

from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QWidget

from kafkalab.learn.puzzles.catalogue import PUZZLES, number_of
from kafkalab.learn.puzzles.puzzle import MINUTES, Puzzle
from kafkalab.ui.bridge.course import LessonCourse
from kafkalab.ui.features.learn.thumbnails import PUZZLE_SKETCHES, Thumbnail
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import scroll_area, vbox
from kafkalab.ui.widgets.tiles import Tile, TileSections


def puzzle_tile(course: LessonCourse, puzzle: Puzzle, title: str) -> Tile:
    is_done = course.is_done(puzzle)
    facts = [tr("Puzzle {number}").format(number=number_of(puzzle)), trn("{n} minute", "{n} minutes", MINUTES)]
    if is_done:
        facts.append(tr("done"))
    tile = Tile(title, tr_message(puzzle.goal.text), " · ".join(facts), "✓" * is_done, picture=Thumbnail(PUZZLE_SKETCHES[puzzle.id]))
    tile.clicked.connect(lambda: course.puzzle_asked.emit(puzzle))
    return tile


class PuzzleShelf(QWidget):
    """Reloads the progress whenever it is shown, because the CLI also records it."""

    def __init__(self, course: LessonCourse) -> None:
        super().__init__()
        self._course = course
        self._done: list[bool] = []
        self.tiles: dict[str, Tile] = {}
        self._scroll = scroll_area(QWidget())
        vbox(self._scroll, on=self, margins=0)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        course = self._course
        course.reload()
        done = [course.is_done(puzzle) for puzzle in PUZZLES]
        if done == self._done:
            return
        self._done = done
        self.tiles = {puzzle.id: puzzle_tile(course, puzzle, tr_message(puzzle.title)) for puzzle in PUZZLES}
        text = tr(
            "You are the network: deliver or drop each message to make something go wrong, and then fix it. Your cluster is not affected."
        )
        self._scroll.setWidget(TileSections([("", list(self.tiles.values()))], label(text, "muted", wrap=True)))
