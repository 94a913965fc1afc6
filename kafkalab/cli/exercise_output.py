"""Prints an exercise's texts, and the progress and result of a check."""

import shutil
import textwrap
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import typer

from kafkalab.analysis.junit import printable_lines
from kafkalab.analysis.masking import masked
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.shell_lines import shell_line
from kafkalab.learn.exercises.exercise import BUILT_IN, Exercise
from kafkalab.learn.exercises.results import CaseResult, CheckResult, Failure

WIDTH_MAX: Final = 120
OUTPUT_LINES_SHOWN: Final = 12
OUTPUT_LINE_LENGTH_MAX: Final = 300
_INDENT: Final = "      "


def exercise_option(exercise: Exercise, folder: Path) -> list[str]:
    """Return the option that selects the exercise, unless the folder's name does."""
    return [] if folder.resolve().name == exercise.reference else ["--exercise", exercise.reference]


def wrapped(text: str, indent: str = "") -> str:
    width = min(shutil.get_terminal_size((WIDTH_MAX, 0)).columns, WIDTH_MAX)
    lines = []
    for line in text.splitlines():
        hanging = f"{indent}  " if line.startswith("- ") else indent
        lines += textwrap.wrap(
            line, width, initial_indent=indent, subsequent_indent=hanging, break_long_words=False, break_on_hyphens=False
        )
    return "\n".join(lines)


class CheckPrinter:
    """Prints each case's title when it starts, and its verdict on the same line when it ends."""

    def __init__(self, exercise: Exercise, command: Sequence[str], *, to_stderr: bool) -> None:
        self._exercise = exercise
        self._to_stderr = to_stderr
        self._started: set[str] = set()
        self._ended: set[str] = set()
        self._say(f"{exercise.title}: {shell_line(*own_secrets().mask_command(command))}\n")

    def show(self, result: CheckResult) -> None:
        for number, case in enumerate(masked(result.cases, result.secrets), 1):
            if case.state == "pending" or case.name in self._ended:
                continue
            if case.name not in self._started:
                self._started.add(case.name)
                typer.echo(f"[{number}/{len(result.cases)}] {case.title} ... ", nl=False, err=self._to_stderr)
            if case.state != "running":
                self._ended.add(case.name)
                self._say("FAILED" if case.failure else case.state)
            if case.note:
                self._say(wrapped(case.note, _INDENT))
            if case.failure is not None:
                self._explain(case, case.failure)

    def finish(self, result: CheckResult) -> None:
        exercise = self._exercise
        self.show(result)
        self._say(f"\n{result.passed_count} of {len(result.cases)} passed, in {result.duration_s:.0f} s (seed {result.seed}).")
        if not result.has_passed and exercise.hints:
            self._say(f"For a hint, run: {shell_line('kafkalab', 'exercise', 'hint', *exercise_option(exercise, Path()), '1')}")
        elif result.has_passed and exercise.reference in BUILT_IN[:-1]:
            self._say(f"Next: kafkalab exercise start {BUILT_IN[BUILT_IN.index(exercise.id) + 1]}")

    def _explain(self, case: CaseResult, failure: Failure) -> None:
        self._say(wrapped(f"{case.fault}\n{failure.problem}\n{failure.cause.text}", _INDENT))
        if failure.recording is not None:
            self._say(f"{_INDENT}Watch it happen: {shell_line('kafkalab', 'open', str(failure.recording))}")
        if failure.lesson:
            self._say(f"{_INDENT}Lesson: kafkalab lesson {failure.lesson}")
        if lines := printable_lines(case.output)[-OUTPUT_LINES_SHOWN:]:
            self._say(f"{_INDENT}The last lines that your program printed:")
            self._say("\n".join(f"{_INDENT}| {line[:OUTPUT_LINE_LENGTH_MAX]}" for line in lines))

    def _say(self, text: str) -> None:
        typer.echo(text, err=self._to_stderr)
