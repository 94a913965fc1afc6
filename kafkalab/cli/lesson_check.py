"""``kafkalab lesson --check``."""

from __future__ import annotations

import glob
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor

from kafkalab.cli.lesson_terminal import LessonPrinter
from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.texts import one_line
from kafkalab.lessons.catalogue import LessonEntry, original_of
from kafkalab.lessons.check import prove
from kafkalab.lessons.lesson import Lesson
from kafkalab.lessons.reader import read_lesson
from kafkalab.lessons.stage import own_stage
from kafkalab.scenarios.stage import Violated


def check_lessons(entries: Sequence[LessonEntry], *, jobs: int, runs: int, is_verbose: bool, say: Callable[[str], None]) -> bool:
    """Play each lesson, and print a line for each run. Returns whether all have passed.

    :raises LessonError: for a mistake in a file or in any of its translations, before a cluster is started.
    """
    lessons = [entry.read() for entry in entries]
    for entry in entries:
        for path in entry.path.parent.glob(f"{glob.escape(entry.id)}.[a-z][a-z]{entry.path.suffix}"):
            read_lesson(*original_of(path, entry.language))
    ending, width = threading.Event(), max(len(lesson.id) for lesson in lessons)

    def play(lesson: Lesson) -> bool:
        began_s, outcome = time.monotonic(), "passed"
        printer = LessonPrinter(lambda line: say(f"{time.monotonic() - began_s:6.1f} s  {line}") if is_verbose and line else None)
        try:
            with own_stage(lesson.options) as stage:
                prove(lesson, stage, printer.show, ending)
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
    say(f"{passed} of {len(lessons) * runs} runs passed.")
    return passed == len(lessons) * runs
