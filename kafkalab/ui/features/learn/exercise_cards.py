"""The cards that list programming exercises."""

from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from PySide6.QtWidgets import QWidget

from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.text import plain
from kafkalab.ui.bridge.course import LessonCourse
from kafkalab.ui.language import current_language, tr, tr_message, trn
from kafkalab.ui.widgets.tiles import Tile

if TYPE_CHECKING:
    from kafkalab.learn.exercises.exercise import Exercise


class ExerciseCard(NamedTuple):
    directory: Path
    title: str
    text: str
    facts: str
    is_done: bool = False
    is_invalid: bool = False


def card_of(course: LessonCourse, exercise: Exercise, number: int, *, names_lesson: bool = True) -> ExerciseCard:
    is_done = course.is_done(exercise)
    facts = [tr("Exercise {number}").format(number=number), trn("{n} minute", "{n} minutes", exercise.spec.minutes)]
    if is_done:
        facts.append(tr("done"))
    lines = [" · ".join(facts)]
    if names_lesson and (lesson := course.title_of(exercise.spec.lesson)):
        lines.append(tr("After the lesson “{title}”").format(title=lesson))
    return ExerciseCard(exercise.directory, exercise.title, plain(exercise.task[:1]), "\n".join(lines), is_done)


def folder_cards(course: LessonCourse) -> list[ExerciseCard]:
    """Read the exercises in the teacher's directory. The card of an invalid one shows its error."""
    return [_read_card(course, directory, number) for number, directory in enumerate(course.exercise_directories(), 1)]


def exercise_tile(course: LessonCourse, card: ExerciseCard, picture: QWidget | None = None) -> Tile:
    tile = Tile(card.title, card.text, card.facts, "✓" * card.is_done, tone="error" if card.is_invalid else "muted", picture=picture)
    if card.is_invalid:
        tile.clicked.connect(course.reload)
    else:
        tile.clicked.connect(lambda: course.exercise_asked.emit(card.directory))
    return tile


def problem_text(error: LessonError) -> str:
    place = f"{error.path.name}:{error.line}" if error.line else error.path.name
    return f"{place}: {tr_message(error.reason)}"


def _read_card(course: LessonCourse, directory: Path, number: int) -> ExerciseCard:
    from kafkalab.learn.exercises.exercise import read_exercise

    try:
        return card_of(course, read_exercise(directory, current_language()), number)
    except LessonError as error:
        advice = tr("Fix the file, then click here to reload it.")
        return ExerciseCard(directory, directory.name, f"✕ {problem_text(error)}", advice, is_invalid=True)
