"""Implements ``kafkalab lesson --check``."""

import glob
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor

from kafkalab.cli.lesson_terminal import LessonPrinter
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import one_line
from kafkalab.learn.lessons.catalogue import LessonEntry, original_of
from kafkalab.learn.lessons.check import proofs
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.lesson import Lesson
from kafkalab.learn.lessons.reader import read_lesson
from kafkalab.learn.lessons.stage import own_stage
from kafkalab.learn.lessons.waits import silent_waits
from kafkalab.simulator.scenarios.stage import Violated


def first_errors(entries: Sequence[LessonEntry]) -> list[str]:
    """Validate each lesson and its translations, and return the first error for each lesson that is invalid."""
    mistakes = []
    for entry in entries:
        try:
            entry.read()
            for path in sorted(entry.path.parent.glob(f"{glob.escape(entry.id)}.[a-z][a-z]{entry.path.suffix}")):
                read_lesson(*original_of(path, entry.language))
        except LessonError as e:
            mistakes.append(str(e))
    return mistakes


def missing_java_requirement(lesson: Lesson, *, download: bool) -> str:
    """Explain why a lesson's Java processes cannot run. Return an empty string if they can run or the lesson does not use Java.

    Prompts on the terminal before downloading anything.
    """
    for kind in lesson.java_kinds:
        from kafkalab.cli.tools.java_programs import provide_jars

        try:
            provide_jars(kind, download=download)
        except HostError as e:
            return str(e)
    return ""


def check_lessons(
    entries: Sequence[LessonEntry], *, jobs: int, runs: int, is_verbose: bool, download: bool, say: Callable[[str], None]
) -> bool:
    """Run each lesson and print a line per run. Returns True if at least one lesson ran and all runs passed.

    :raises LessonError: when a lesson file is invalid. Raised before any cluster starts.
    """
    lessons = [entry.read() for entry in entries]
    ending, width = threading.Event(), max(len(lesson.id) for lesson in lessons)
    skip_reasons = [missing_java_requirement(lesson, download=download) for lesson in lessons]
    for lesson, reason in zip(lessons, skip_reasons, strict=True):
        if reason:
            say(one_line(f"{lesson.id:{width}}  not run: {reason}"))
    lessons = [lesson for lesson, reason in zip(lessons, skip_reasons, strict=True) if not reason]

    def play(lesson: Lesson) -> bool:
        began_s, outcome = time.monotonic(), "passed"
        try:
            if waits := silent_waits(lesson):
                raise Violated("; ".join(waits))
            for prove in proofs(lesson):
                printer = LessonPrinter(lambda line: say(f"{time.monotonic() - began_s:6.1f} s  {line}") if is_verbose and line else None)
                with own_stage(lesson.options) as stage:
                    prove(stage, printer.show, ending)
        except (Violated, HostError) as e:
            outcome = f"FAILED: {e}"
        say(one_line(f"{lesson.id:{width}}  {time.monotonic() - began_s:5.1f} s  {outcome}"))
        return outcome == "passed"

    with ThreadPoolExecutor(jobs, "kafkalab-lesson") as pool:
        try:
            passed = sum(pool.map(play, lessons * runs))
        finally:
            ending.set()
            pool.shutdown(cancel_futures=True)
    say(f"{passed} of {len(lessons) * runs} runs passed." + (f" Not run: {len(skip_reasons) - len(lessons)}." if any(skip_reasons) else ""))
    return bool(lessons) and passed == len(lessons) * runs
