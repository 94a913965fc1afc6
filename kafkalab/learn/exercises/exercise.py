"""Reads an exercise from its directory, and lists the built-in ones."""

import os
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import msgspec

from kafkalab.common.resources import resources_dir
from kafkalab.common.texts import translatable
from kafkalab.learn.exercises.spec import CONSUMER_FAULTS, FORMAT, HOLDING_FAULTS, ExerciseSpec
from kafkalab.learn.lessons.catalogue import course
from kafkalab.learn.lessons.errors import LessonError, at_line, unknown_word
from kafkalab.learn.lessons.exercise_names import BUILT_IN as BUILT_IN
from kafkalab.learn.lessons.exercise_names import progress_key
from kafkalab.learn.lessons.outline import SourceText, is_in_its_folder, read_lines, read_outline, translation_of
from kafkalab.learn.lessons.text import Paragraph, Text, read_spans

SPEC_FILE: Final = "exercise.toml"
TASK_FILE: Final = "task.md"


@dataclass(frozen=True, slots=True, kw_only=True)
class Exercise:
    directory: Path
    language: str
    spec: ExerciseSpec
    title: str
    task: Text
    """The first paragraph states the goal, and the rest has the details."""
    hints: tuple[Text, ...]
    case_titles: Mapping[str, str]
    task_markdown: str

    @property
    def id(self) -> str:
        return self.directory.name

    @property
    def is_built_in(self) -> bool:
        return self.directory.parent == _built_in_directory()

    @property
    def reference(self) -> str:
        """The name with which :func:`find_exercise` finds it."""
        return self.id if self.is_built_in else str(self.directory)

    @property
    def key(self) -> str:
        """The key under which it is saved in the lesson progress."""
        return progress_key(self.reference)


def built_in_exercises(language: str = "en") -> list[Exercise]:
    directory = _built_in_directory()
    return [] if directory is None else [read_exercise(directory / name, language) for name in BUILT_IN]


def is_exercise(directory: Path) -> bool:
    return os.path.isfile(directory / SPEC_FILE)


def find_exercise(name: str, language: str = "en") -> Exercise:
    """Read a built-in exercise by its id, or any other by its directory.

    :raises ValueError: if there is no such exercise.
    :raises LessonError: if its files are invalid.
    """
    if name in BUILT_IN and (directory := _built_in_directory()) is not None:
        return read_exercise(directory / name, language)
    if os.path.isdir(name):
        return read_exercise(Path(name), language)
    raise unknown_word(name, BUILT_IN)


def read_exercise(directory: Path, language: str = "en") -> Exercise:
    """Read and validate an exercise.

    :raises LessonError: if its files are invalid.
    """
    directory = directory.resolve()
    for name in (SPEC_FILE, TASK_FILE):
        if not is_in_its_folder(directory / name):
            raise LessonError(directory / name, 0, translatable("The file does not exist."))
    with at_line(directory / SPEC_FILE, 0):
        spec = _read_spec(directory / SPEC_FILE)
    path = translation_of(directory / TASK_FILE, language) or directory / TASK_FILE
    head, *sections = read_outline(path)
    if head.blocks or not head.body:
        raise LessonError(path, head.title.line, translatable("A task must have at least one paragraph, and no code blocks."))
    case_titles = {section.id: section.title.text for section in sections}
    for case in spec.cases:
        if case.name not in case_titles:
            heading = f"## … {{#{case.name}}}"
            raise LessonError(path, 0, translatable("Each case needs a title. Add this heading: {heading}").format(heading=heading))
    return Exercise(
        directory=directory,
        language=language,
        spec=spec,
        title=head.title.text,
        task=_text(path, head.body),
        hints=tuple(_text(path, hint.paragraphs) for hint in head.labelled("Hint")),
        case_titles=case_titles,
        task_markdown="\n\n".join(f"- {part.text}" if part.is_item else part.text for part in head.body),
    )


def _built_in_directory() -> Path | None:
    resources = resources_dir()
    return None if resources is None else (resources / "exercises").resolve()


def _text(path: Path, paragraphs: Sequence[SourceText]) -> Text:
    text = []
    for paragraph in paragraphs:
        with at_line(path, paragraph.line):
            # As in a lesson, nothing links to the outside.
            spans = [span._replace(link="") for span in read_spans(paragraph.text)]
        text.append(Paragraph(tuple(spans), paragraph.is_item))
    return tuple(text)


def _read_spec(path: Path) -> ExerciseSpec:
    from kafkalab.learn.exercises.inputs import generate_input

    try:
        table = tomllib.loads("\n".join(read_lines(path)))
        if table.get("format", FORMAT) != FORMAT:
            raise ValueError(translatable("This version of KafkaLab reads only exercises with format = {format}.").format(format=FORMAT))
        spec = msgspec.convert(table, ExerciseSpec)
    except (msgspec.ValidationError, RecursionError) as e:
        raise ValueError(str(e)) from None
    lessons = [entry.id for entry in course()]
    if spec.lesson and spec.lesson not in lessons:
        raise unknown_word(spec.lesson, lessons)
    _check_topics(spec)
    _check_cases(spec)
    generate_input(spec, seed="")
    return spec


def _check_topics(spec: ExerciseSpec) -> None:
    if bool(spec.input.topic) != bool(spec.input.group):
        raise ValueError(translatable("Set both input.topic and input.group, or neither."))
    topics = [topic for topic in (spec.input.topic, spec.output.topic, spec.output.dead_letter_topic) if topic]
    if len(set(topics)) < len(topics):
        raise ValueError(translatable("The input, output and dead-letter topics must have different names."))


def _check_cases(spec: ExerciseSpec) -> None:
    if spec.cases[0].fault != "none":
        raise ValueError(translatable("The first case must not have a fault."))
    if len({case.name for case in spec.cases}) < len(spec.cases):
        raise ValueError(translatable("Each case must have a different name."))
    for case in spec.cases:
        if (case.fault in CONSUMER_FAULTS or case.first_write) and not spec.is_service:
            need = "input.topic"
        elif case.fault == "full-queue" and spec.is_service:
            need = 'input.topic = ""'
        elif case.fault == "second-instance" and spec.input.partitions < 2:
            need = "input.partitions >= 2"
        elif case.malformed_record and not spec.output.dead_letter_topic:
            need = "output.dead_letter_topic"
        elif case.every_write and case.fault != "crash-after-commit":
            need = 'fault = "crash-after-commit"'
        elif case.first_write and case.fault != "rejected-write":
            need = 'fault = "rejected-write"'
        elif case.outlasts_s and case.fault not in HOLDING_FAULTS:
            need = "fault = " + " | ".join(f'"{fault}"' for fault in HOLDING_FAULTS)
        else:
            continue
        raise ValueError(translatable("The case {name} needs {setting}.").format(name=case.name, setting=need))
