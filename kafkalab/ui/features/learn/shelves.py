"""The tabs of the Learn page, which show lessons as cards."""

from collections.abc import Sequence
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QTimer
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.learn.lessons.catalogue import PARTS, LessonEntry
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.puzzles.puzzle import Puzzle
from kafkalab.ui.bridge.course import LessonCourse
from kafkalab.ui.features.learn.exercise_cards import card_of, exercise_tile, folder_cards, problem_text
from kafkalab.ui.features.learn.puzzle_shelf import puzzle_tile
from kafkalab.ui.features.learn.thumbnails import EXERCISE_SKETCHES, SKETCHES, Thumbnail
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.flow import TEXTBOOK, TEXTBOOK_FAILOVER
from kafkalab.ui.shell.services.lessons import FOLDER, LESSONS, MYSTERIES, lessons_of
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import LinkLabel, label
from kafkalab.ui.widgets.boxes import STRETCH, Part, hbox, scroll_area, vbox
from kafkalab.ui.widgets.tiles import Tile, TileSections

if TYPE_CHECKING:
    from kafkalab.learn.exercises.exercise import Exercise

TOUR: Final = "help.tour"


def facts_of(course: LessonCourse, entry: LessonEntry) -> str:
    """Format a lesson's summary line, for example ``Lesson 10 · 4 minutes``."""
    if entry.is_figure:
        return tr("Free play")
    name = (tr("Mystery {number}") if entry.is_mystery else tr("Lesson {number}")).format(number=course.number_of(entry))
    return f"{name} · {trn('{n} minute', '{n} minutes', entry.minutes)}"


class Shelf(QWidget):
    """Shows one collection of lessons: the course, the mystery lessons, or the lessons in a teacher's directory. Each time the widget is
    shown, it reloads the learner's progress and rescans the directory.
    """

    def __init__(self, context: WindowContext, key: str) -> None:
        super().__init__()
        self._context = context
        self._course = lessons_of(context)
        self._key = key
        self._shown: object = None
        self.tiles: dict[str, Tile] = {}
        self._scroll = scroll_area(QWidget())
        vbox(self._scroll, on=self, margins=0)
        # Defer the rebuild, because it may delete the button that triggered the change.
        self._course.changed.connect(lambda: QTimer.singleShot(0, self, self._fill))

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._course.reload()
        self._course.start_likely.emit()
        self._fill()

    def show_card(self, entry: LessonEntry) -> None:
        """Highlight a lesson's tile in the lesson list, and scroll to it."""
        for key, tile in self.tiles.items():
            tile.setCheckable(key == entry.key)
            tile.setChecked(key == entry.key)
        QTimer.singleShot(0, self, lambda: self._scroll.ensureWidgetVisible(self.tiles[entry.key]))

    def _fill(self) -> None:
        course, is_folder = self._course, self._key == FOLDER
        entries = course.of_folder if is_folder else [entry for entry in course.own if entry.is_mystery == (self._key == MYSTERIES)]
        problems = {entry.key: _problem_of(entry) for entry in entries} if is_folder and self.isVisible() else {}
        exercises = folder_cards(course) if is_folder and self.isVisible() else []
        if any(card.directory == course.folder for card in exercises):
            # The directory is one exercise, whose task is not a lesson.
            entries = []
        items = course.with_practice(entries)
        state = (
            exercises,
            entries,
            problems,
            [course.is_done(item) for item in items],
            [course.resumed(entry).first_step for entry in entries],
            is_folder and course.folder,
        )
        if state == self._shown or not self.isVisible():
            return
        self._shown = state
        self.tiles = {item.key: self._tile(item, problems.get(item.key, "")) for item in items}
        parts = groupby(entries, lambda entry: tr_message(PARTS[entry.part]) if self._key == LESSONS else "")
        sections = [(title, [self.tiles[item.key] for item in course.with_practice(part)]) for title, part in parts]
        if exercises:
            tiles = {str(card.directory): exercise_tile(course, card) for card in exercises}
            self.tiles |= tiles
            sections.append((tr("Write it"), list(tiles.values())))
        self._scroll.setWidget(TileSections(sections, *(self._directory_header() if is_folder else self._head(entries))))

    def _tile(self, entry: LessonEntry | Puzzle | Exercise, problem: str) -> Tile:
        course = self._course
        if isinstance(entry, Puzzle):
            return puzzle_tile(course, entry, tr("Puzzle: {title}").format(title=tr_message(entry.title)))
        if not isinstance(entry, LessonEntry):
            card = card_of(course, entry, course.exercises.index(entry) + 1, names_lesson=False)
            card = card._replace(title=tr("Write it: {title}").format(title=entry.title))
            return exercise_tile(course, card, Thumbnail(EXERCISE_SKETCHES[entry.id]))
        if problem:
            tile = Tile(entry.title or entry.path.name, f"✕ {problem}", tr("Fix the file, then click here to reload it."), tone="error")
        else:
            is_done = course.is_done(entry)
            state = tr("click to resume") if course.resumed(entry).first_step else tr("done") if is_done else ""
            facts = " · ".join(filter(None, (facts_of(course, entry), state)))
            picture = Thumbnail(SKETCHES[entry.id]) if self._key == LESSONS else None
            tile = Tile(entry.title, entry.intro, facts, "✓" * is_done, picture=picture)
        tile.clicked.connect(course.reload if problem else partial(self._start, entry))
        return tile

    def _start(self, entry: LessonEntry, *_: object) -> None:
        self._course.start_asked.emit(self._course.resumed(entry))

    def _head(self, entries: Sequence[LessonEntry]) -> list[Part]:
        if self._key == MYSTERIES:
            text = tr("Each mystery lesson starts a cluster with a hidden fault. Use the symptoms to find the root cause, and then fix it.")
        else:
            text = tr("Each lesson starts its own small cluster. Your cluster and its clients keep running.")
        row = hbox((label(text, "muted", wrap=True), 1), spacing=8)
        if self._key != MYSTERIES and TOUR in self._context.registry:
            row.addWidget(ActionButton(self._context.registry[TOUR]))
        if self._key != MYSTERIES:
            row.addWidget(ActionButton(self._context.registry[TEXTBOOK]))
            row.addWidget(ActionButton(self._context.registry[TEXTBOOK_FAILOVER]))
        if (due := next((entry for entry in entries if not self._course.is_done(entry)), None)) is not None:
            text = tr("Resume “{title}”") if self._course.resumed(due).first_step else tr("Start “{title}”")
            button = QPushButton(caption(text.format(title=due.title)))
            button.setProperty("role", "primary")
            button.clicked.connect(partial(self._start, due))
            row.addWidget(button)
        return [row]

    def _directory_header(self) -> list[Part]:
        course, how = self._course, LinkLabel(tr("How to write a lesson"))
        how.clicked.connect(lambda: self._context.show_help("writing-lessons.md"))
        buttons = hbox(ActionButton(self._context.registry["learn.folder"]), spacing=8)
        if course.folder is None:
            text = tr("Lessons are Markdown files and cannot run code. Open a directory of lessons written by you or your instructor.")
        else:
            text = str(course.folder) if self.tiles else tr("No lessons found in {folder}.").format(folder=course.folder)
            for title, run in ((tr("Reload"), course.reload), (tr("Close directory"), partial(course.choose_folder, None))):
                buttons.addWidget(button := QPushButton(title))
                button.clicked.connect(lambda _=False, run=run: run())
        sentence = label(text, "muted", wrap=True)
        sentence.setMinimumWidth(1)
        return [hbox(buttons, STRETCH, how), sentence]


def _problem_of(entry: LessonEntry) -> str:
    """Return the error found in a lesson file, including the line number, or an empty string if the file is valid."""
    try:
        entry.read()
    except LessonError as error:
        return problem_text(error) if error.line else tr_message(error.reason)
    return ""
