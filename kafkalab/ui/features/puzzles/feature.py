"""Adds the page on which puzzles are played. The engine is loaded when the page is first shown."""

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QWidget

from kafkalab.learn.puzzles.catalogue import PUZZLES
from kafkalab.learn.puzzles.puzzle import Puzzle
from kafkalab.learn.puzzles.wording import setup_facts
from kafkalab.ui.features.puzzles.words import shown
from kafkalab.ui.itemmodels.palette_entry import PaletteEntry
from kafkalab.ui.itemmodels.sidebar import Place
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import Page
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.features.puzzles.page import PuzzlePage

PUZZLE: Final = "Puzzle"
HELP_PAGE: Final = "puzzles.md"


def install(context: WindowContext) -> None:
    """Add the puzzle page, unless the app is showing a recording."""
    if not context.has_cluster:
        return
    host = _Host(context)
    context.add_page(
        Page(
            PUZZLE,
            tr("Puzzles"),
            host.heading,
            order=3,
            remark=host.progress,
            rows=host.rows,
            is_listed=host.is_shown,
            help_page=HELP_PAGE,
            has_own_time=True,
        )
    )
    context.add_tab(PUZZLE, "board", tr("Puzzles"), host.build, order=10)
    context.registry.add(Action("puzzle.help", tr("How puzzles work"), partial(context.show_help, HELP_PAGE), menu="Help", on=[PUZZLE]))
    context.selection.changed.connect(lambda link: host.follow(link))
    lessons_of(context).puzzle_asked.connect(lambda puzzle: host.open(puzzle))
    context.palette_sources.append(host.palette_entries)


def _link_of(puzzle: Puzzle) -> Link:
    return Link(LinkKind.PLACE, PUZZLE, other_id=PUZZLES.index(puzzle))


class _Host:
    """Knows which puzzle is open."""

    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._course = lessons_of(context)
        self._puzzle = next((puzzle for puzzle in PUZZLES if not self._course.is_done(puzzle)), PUZZLES[0])
        self._page: PuzzlePage | None = None

    def build(self) -> QWidget:
        QApplication.setOverrideCursor(Qt.CursorShape.WaitCursor)
        try:
            from kafkalab.ui.features.puzzles.page import PuzzlePage

            self._page = PuzzlePage(self._context, self._puzzle)
        finally:
            QApplication.restoreOverrideCursor()
        return self._page

    def open(self, puzzle: Puzzle) -> None:
        self._context.show_link(_link_of(puzzle))
        if self._page is not None:
            self._page.focus_next_step()

    def follow(self, link: Link | None) -> None:
        if link is None or link.kind is not LinkKind.PLACE or link.name != PUZZLE or link.other_id < 0:
            return
        self._puzzle = PUZZLES[link.other_id]
        if self._page is not None:
            self._page.open(self._puzzle)

    def is_shown(self) -> bool:
        return self._context.stage.current == PUZZLE

    def heading(self) -> Heading:
        setup = self._puzzle.setup if self._page is None else self._page.play.setup
        return Heading(shown(self._puzzle.title), [shown(fact) for fact in setup_facts(setup)], entries=())

    def progress(self) -> str:
        return tr("{done} of {total}").format(done=sum(map(self._course.is_done, PUZZLES)), total=len(PUZZLES))

    def rows(self) -> list[Place]:
        if not self.is_shown():
            return []
        return [Place(_link_of(puzzle), shown(puzzle.title), glyph=self._glyph(puzzle)) for puzzle in PUZZLES]

    def _glyph(self, puzzle: Puzzle) -> str:
        if self._course.is_done(puzzle):
            return "✓"
        return "●" if puzzle is self._puzzle else "○"

    def palette_entries(self) -> Iterator[PaletteEntry]:
        for puzzle in PUZZLES:
            yield PaletteEntry(tr("Puzzle: {title}").format(title=shown(puzzle.title)), tr("puzzle"), partial(self.open, puzzle))
