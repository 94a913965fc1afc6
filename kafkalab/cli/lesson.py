"""``kafkalab lesson``: lists the lessons, runs a lesson or a puzzle in the terminal, or checks lessons against real clusters.

The exit status is 1 if a lesson was left unfinished or failed its check. It is 2 if the lesson name is unknown or the lesson file is
invalid.
"""

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final, NoReturn

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE
from kafkalab.common.texts import one_line

if TYPE_CHECKING:
    from kafkalab.learn.lessons.catalogue import LessonEntry

ALL: Final = "all"
ALL_PUZZLES: Final = "puzzles"
EXIT_FAILED: Final = 1
EXIT_INTERRUPTED: Final = 130


def lesson(
    names: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[NAME|FILE|FOLDER]", help="Lesson or puzzle to run in the terminal. Omit it, or pass a directory, to list them."
        ),
    ] = None,
    check: Annotated[
        bool, typer.Option("--check", help="Test the given lessons (default: all) by running their correct and incorrect solutions.")
    ] = False,
    jobs: Annotated[int, typer.Option(min=1, max=64, help="With --check: number of lessons to run in parallel.")] = 1,
    runs: Annotated[int, typer.Option(min=1, max=1000, help="With --check: number of runs per lesson.")] = 1,
    verbose: Annotated[bool, typer.Option("--verbose", help="With --check: print the text that a learner would see.")] = False,
    language: Annotated[str, typer.Option(help="Lesson language: en, ko or the language code of a custom translation.")] = "en",
    download: Annotated[
        bool, typer.Option("--download", help="Do not ask for confirmation before downloading the JARs that a lesson needs.")
    ] = False,
) -> None:
    """Learn Kafka on a real cluster. The same lessons are available in the app under Learn."""
    from kafkalab.learn.lessons.errors import LessonError

    if not (len(language) == 2 and language.isascii() and language.isalpha() and language.islower()):
        _exit_with_errors(f"--language takes a code such as en or ko, not {language!r}.")
    if not check and (jobs > 1 or runs > 1 or verbose):
        _exit_with_errors("--jobs, --runs and --verbose need --check.")
    if not check and len(names or ()) > 1:
        _exit_with_errors("Specify one lesson. Multiple lessons require --check.")
    if names and not check and not os.path.exists(names[0]):
        _run_if_puzzle(names[0])
    entries = [entry for name in names or [ALL] for entry in _find(name, language)]
    try:
        if check:
            from kafkalab.cli.lesson_check import check_lessons, first_errors

            if mistakes := first_errors(entries):
                _exit_with_errors(*mistakes)
            is_done = check_lessons(entries, jobs=jobs, runs=runs, is_verbose=verbose, download=download, say=typer.echo)
        elif not names or _is_collection(names[0], entries[0]):
            _list(entries)
            if not names or names == [ALL]:
                _list_puzzles()
            return
        else:
            from kafkalab.cli.lesson_check import missing_java_requirement
            from kafkalab.cli.lesson_terminal import learn

            if problem := missing_java_requirement(entries[0].read(), download=download):
                _exit_with_errors(problem)
            is_done = learn(entries[0], sys.stdin or (), typer.echo)
    except LessonError as e:
        _exit_with_errors(str(e))
    except KeyboardInterrupt:
        raise typer.Exit(EXIT_INTERRUPTED) from None
    raise typer.Exit(0 if is_done else EXIT_FAILED)


def _run_if_puzzle(name: str) -> None:
    """If the name is a puzzle, play it and exit. The name ``puzzles`` lists them."""
    from kafkalab.learn.puzzles.catalogue import find_puzzle

    if name == ALL_PUZZLES:
        _list_puzzles()
        raise typer.Exit
    if (puzzle := find_puzzle(name)) is None:
        return
    from kafkalab.cli.puzzle_terminal import play_puzzle

    try:
        is_done = play_puzzle(puzzle, sys.stdin or (), typer.echo)
    except KeyboardInterrupt:
        raise typer.Exit(EXIT_INTERRUPTED) from None
    raise typer.Exit(0 if is_done else EXIT_FAILED)


def _exit_with_errors(*reasons: str) -> NoReturn:
    for reason in reasons:
        typer.echo(f"kafkalab lesson: {reason}", err=True)
    raise typer.Exit(EXIT_USAGE)


def _find(name: str, language: str) -> list[LessonEntry]:
    from kafkalab.learn.lessons.catalogue import course, find_lesson, lessons_in
    from kafkalab.learn.puzzles.catalogue import find_puzzle

    if named := [entry for entry in course(language) if name in (ALL, entry.id, entry.part)]:
        return named
    if os.path.isdir(name):
        return lessons_in(Path(name), language) or _exit_with_errors(f"The directory {name} contains no lessons (.md files).")
    try:
        return [find_lesson(name, language)]
    except ValueError as e:
        if find_puzzle(name) is not None:
            _exit_with_errors(f"{name} is a puzzle. --check is only for lessons.")
        _exit_with_errors(f"There is no such lesson or file. {e}")


def _is_collection(name: str, first: LessonEntry) -> bool:
    return name != first.id if first.part else os.path.isdir(name)


def _list(entries: list[LessonEntry]) -> None:
    from kafkalab.learn.lessons.catalogue import PARTS
    from kafkalab.learn.lessons.progress import LessonProgress

    progress, part, width = LessonProgress(), "", max(len(entry.id) for entry in entries)
    for entry in entries:
        if entry.part != part:
            part = entry.part
            typer.echo(PARTS[part])
        mark = "done" if progress.is_done(entry.key) else ""
        typer.echo(one_line(f"  {entry.id:{width}}  {mark:4}  " + (entry.problem or f"{entry.minutes:2} min  {entry.title}")))


def _list_puzzles() -> None:
    from kafkalab.learn.lessons.progress import LessonProgress
    from kafkalab.learn.puzzles.catalogue import PUZZLES
    from kafkalab.learn.puzzles.puzzle import MINUTES

    progress = LessonProgress()
    width = max(len(puzzle.id) for puzzle in PUZZLES)
    typer.echo("Puzzles: you are the network")
    for puzzle in PUZZLES:
        mark = "done" if progress.is_done(puzzle.key) else ""
        typer.echo(f"  {puzzle.id:{width}}  {mark:4}  {MINUTES:2} min  {puzzle.title}")
