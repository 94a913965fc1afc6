"""Creates the folder in which a learner writes the program. An existing file is never changed."""

import os
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.runtimes import is_java_source, maven_project
from kafkalab.learn.lessons.errors import LessonError

PARENT_NAME: Final = "kafka-exercises"
STARTER_FILES_MAX: Final = 100
STARTER_FILE_BYTES_MAX: Final = 1 << 20


class CreatedFolder(NamedTuple):
    created: list[Path]
    kept: list[Path]
    """The files that were already there."""


def create_folder(exercise: Exercise, folder: Path, starter: str | None) -> CreatedFolder:
    """Write the task and a starter's files. With None, write only the task.

    :raises OSError: if a file cannot be written.
    :raises LessonError: if the starter's files are missing or too large.
    """
    files = {Path("TASK.md"): _task_text(exercise).encode()}
    if starter is not None:
        if is_java_source(exercise.spec.starters[starter]):
            files[Path("pom.xml")] = maven_project().encode()
        files |= _starter_files(exercise.directory / starter)
    result = CreatedFolder([], [])
    for name, content in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        try:
            with path.open("xb") as file:
                file.write(content)
        except FileExistsError:
            result.kept.append(path)
        else:
            result.created.append(path)
    return result


def starter_in(exercise: Exercise, folder: Path) -> str | None:
    """Return the starter whose files in the folder were changed last, or None if the folder has none."""
    changed: dict[str, float] = {}
    for starter in exercise.spec.starters:
        paths = [folder / name for name in islice(_names_in(exercise.directory / starter), STARTER_FILES_MAX)]
        if times := [os.path.getmtime(path) for path in paths if os.path.isfile(path)]:
            changed[starter] = max(times)
    return max(changed, key=changed.__getitem__, default=None)


def _task_text(exercise: Exercise) -> str:
    cases = "\n".join(f"- [ ] {exercise.case_titles[case.name]}" for case in exercise.spec.cases)
    return f"# {exercise.title}\n\n{exercise.task_markdown}\n\n---\n\n{cases}\n"


def _starter_files(directory: Path) -> dict[Path, bytes]:
    names = list(islice(_names_in(directory), STARTER_FILES_MAX + 1))
    if not 0 < len(names) <= STARTER_FILES_MAX or any(os.path.getsize(directory / name) > STARTER_FILE_BYTES_MAX for name in names):
        problem = translatable("A starter must be a directory with 1 to {count} files of at most {size} KiB each.")
        raise LessonError(directory, 0, problem.format(count=STARTER_FILES_MAX, size=STARTER_FILE_BYTES_MAX // 1024))
    return {name: (directory / name).read_bytes() for name in sorted(names)}


def _names_in(directory: Path) -> Iterator[Path]:
    for path in directory.rglob("*"):
        # A link could copy one of the learner's private files into a folder that is handed in.
        if path.is_file() and path.resolve() == path and "__pycache__" not in path.parts:
            yield path.relative_to(directory)
