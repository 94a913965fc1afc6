"""``kafkalab exercise``: lists the programming exercises, creates a learner's folder, and checks the program in it."""

import os
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE
from kafkalab.cli.exec import EXIT_NO_CLUSTER, fail
from kafkalab.cli.report_files import STANDARD_OUTPUT, JsonFile, JUnitFile, check_destinations, clear_reports, write_report
from kafkalab.cli.signals import EXIT_STOPPED, stopped_by_signals
from kafkalab.common.shell_lines import shell_line

if TYPE_CHECKING:
    from kafkalab.learn.exercises.exercise import Exercise

NAME: Final = "exercise"
NO_STARTER: Final = "none"
EXIT_FAILED: Final = 1

Language = Annotated[str, typer.Option(help="Language of the task and the hints, such as en or ko.")]
Selected = Annotated[
    str | None,
    typer.Option("--exercise", metavar="NAME|DIR", help="Built-in exercise, or a teacher's directory (default: the folder's name)."),
]

exercise_commands: Final = typer.Typer()


@exercise_commands.callback(invoke_without_command=True)
def _list(context: typer.Context) -> None:
    """Write a Kafka client, and have it checked under faults. Without a subcommand, list the exercises."""
    if context.invoked_subcommand is not None:
        return
    from kafkalab.learn.exercises.exercise import BUILT_IN, built_in_exercises
    from kafkalab.learn.lessons.progress import LessonProgress

    progress = LessonProgress()
    width = max(map(len, BUILT_IN))
    for exercise in built_in_exercises():
        mark = "done" if progress.is_done(exercise.key) else ""
        typer.echo(f"{exercise.id:{width}}  {mark:4}  {exercise.spec.minutes} min  {exercise.title}")
    typer.echo("\nTo begin one, run: kafkalab exercise start NAME")


@exercise_commands.command()
def start(
    name: Annotated[str, typer.Argument(metavar="NAME|DIR", help="Built-in exercise, or a teacher's directory.")],
    starter: Annotated[str | None, typer.Option(help="python (the default), java, or none for another language.")] = None,
    folder: Annotated[Path | None, typer.Option(metavar="DIR", help="Folder to create (default: kafka-exercises/NAME).")] = None,
    language: Language = "en",
) -> None:
    """Create a folder with the task and a starter. Existing files are kept."""
    from kafkalab.cli.exercise_output import exercise_option, wrapped
    from kafkalab.learn.exercises.folders import create_folder
    from kafkalab.learn.lessons.errors import LessonError
    from kafkalab.learn.lessons.text import plain

    exercise = _find(name, language)
    choices = [*exercise.spec.starters, NO_STARTER]
    starter = (starter or choices[0]).lower()
    if starter not in choices:
        fail(NAME, f"There is no starter {starter!r}. Choose one of: {', '.join(choices)}.", EXIT_USAGE)
    folder = folder or _default_parent() / exercise.id
    try:
        files = create_folder(exercise, folder, None if starter == NO_STARTER else starter)
    except LessonError as e:
        fail(NAME, str(e), EXIT_USAGE)
    except OSError as e:
        fail(NAME, f"{e.filename or folder} cannot be written: {e.strerror or e}.", EXIT_USAGE)
    typer.echo(f"{exercise.title}\n\n{wrapped(plain(exercise.task))}\n")
    for path in files.created:
        typer.echo(f"Created {path}")
    for path in files.kept:
        typer.echo(f"Kept    {path}")
    own_command = ["--", "YOUR-COMMAND"] if starter == NO_STARTER else []
    typer.echo(f"\nWrite the program, and check it:\n  {shell_line('cd', str(folder))}")
    typer.echo(f"  {shell_line('kafkalab', NAME, 'check', *exercise_option(exercise, folder), *own_command)}")


@exercise_commands.command(context_settings={"allow_interspersed_args": False})
def check(
    command: Annotated[
        list[str] | None, typer.Argument(metavar="[-- COMMAND...]", help="Command that runs your program (default: the starter's).")
    ] = None,
    name: Selected = None,
    folder: Annotated[Path, typer.Option(metavar="DIR", help="Folder with your program.")] = Path(),
    seed: Annotated[int | None, typer.Option(metavar="N", help="Seed for the input (default: a new one for each check).")] = None,
    json: JsonFile = None,
    junit: JUnitFile = None,
    download: Annotated[bool, typer.Option("--download", help="Download the Java client's JARs without asking.")] = False,
) -> None:
    """Run your program on a temporary cluster, first without faults and then under each of the exercise's faults.

    The exit status is 1 if a case fails, and 125 if the check could not run.
    """
    from kafkalab.cli.exercise_output import CheckPrinter
    from kafkalab.cli.tools.java_programs import download_jars
    from kafkalab.cluster.errors import HostError
    from kafkalab.learn.exercises.process import check_in_process
    from kafkalab.learn.exercises.reports import as_json, as_junit, is_report
    from kafkalab.learn.exercises.runtimes import jars_to_download
    from kafkalab.learn.lessons.progress import LessonProgress

    if not os.path.isdir(folder):
        fail(NAME, f"{folder} is not a directory.", EXIT_USAGE)
    exercise = _exercise_in(folder, name, "en")
    words = command or _starter_command(exercise, folder)
    check_destinations(NAME, json, junit)
    files = {path: form for path, form in ((json, as_json), (junit, as_junit)) if path is not None}
    clear_reports(NAME, files, is_report)
    printer = CheckPrinter(exercise, words, to_stderr=STANDARD_OUTPUT in files)
    try:
        download_jars(jars_to_download(words), is_allowed=download)
        with stopped_by_signals() as cancel:
            result = check_in_process(exercise, folder, words, os.environ, cancel=cancel, on_progress=printer.show, seed=seed)
    except HostError as e:
        fail(NAME, str(e), EXIT_NO_CLUSTER)
    for path, form in files.items():
        write_report(NAME, path, form(result))
    if result.error:
        fail(NAME, result.error, EXIT_STOPPED if cancel.is_set() else EXIT_NO_CLUSTER)
    printer.finish(result)
    if not result.has_passed:
        raise typer.Exit(EXIT_FAILED)
    LessonProgress().mark_done(exercise.key)


@exercise_commands.command()
def hint(
    number: Annotated[int, typer.Argument(min=1, help="Number of the hint. Each one gives away more.")] = 1,
    name: Selected = None,
    language: Language = "en",
) -> None:
    """Print a hint."""
    from kafkalab.cli.exercise_output import wrapped
    from kafkalab.learn.lessons.text import plain

    hints = _exercise_in(Path(), name, language).hints
    if number > len(hints):
        fail(NAME, f"There is no hint {number}. This exercise has {len(hints)}.", EXIT_USAGE)
    typer.echo(f"Hint {number} of {len(hints)}\n{wrapped(plain(hints[number - 1]))}")


def _default_parent() -> Path:
    """Put the next exercise beside the last one, also if the learner is still in its folder."""
    from kafkalab.learn.exercises.exercise import BUILT_IN
    from kafkalab.learn.exercises.folders import PARENT_NAME

    current = Path.cwd()
    if current.name in BUILT_IN or current.parent.name == PARENT_NAME:
        return Path(os.pardir)
    return Path() if current.name == PARENT_NAME else Path(PARENT_NAME)


def _find(name: str, language: str) -> Exercise:
    from kafkalab.learn.exercises.exercise import find_exercise
    from kafkalab.learn.lessons.errors import LessonError

    if not (len(language) == 2 and language.isalpha()):
        fail(NAME, f"--language takes a code such as en or ko, not {language!r}.", EXIT_USAGE)
    try:
        return find_exercise(name, language)
    except ValueError as e:
        fail(NAME, f"There is no such exercise or directory. {e}", EXIT_USAGE)
    except LessonError as e:
        fail(NAME, str(e), EXIT_USAGE)


def _exercise_in(folder: Path, name: str | None, language: str) -> Exercise:
    from kafkalab.learn.exercises.exercise import BUILT_IN

    if name is None and folder.resolve().name not in BUILT_IN:
        fail(NAME, "This folder is not named after an exercise. Change to the exercise's folder, or add --exercise NAME.", EXIT_USAGE)
    return _find(name or folder.resolve().name, language)


def _starter_command(exercise: Exercise, folder: Path) -> list[str]:
    from kafkalab.learn.exercises.folders import starter_in

    starter = starter_in(exercise, folder)
    if starter is None:
        fail(NAME, "The folder has no starter. Add your program's command, as in: kafkalab exercise check -- node main.js", EXIT_USAGE)
    return list(exercise.spec.starters[starter])
