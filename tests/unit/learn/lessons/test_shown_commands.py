"""Runs the commands that each lesson shows, in both spellings, on the lesson's own cluster."""

import re
import subprocess
import sysconfig
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from kafkalab.learn.lessons.catalogue import course, find_lesson
from kafkalab.learn.lessons.play import LessonPlay
from kafkalab.learn.lessons.shell_scripts import UNTRANSLATED, to_powershell
from kafkalab.learn.lessons.stage import own_stage
from tests.support.shells import needs_powershell, needs_sh, run_powershell, run_sh
from tests.support.waiting import wait_for

COMMANDS = Path(sysconfig.get_path("scripts"))
LESSONS = [entry.id for entry in course() if entry.part != "java"]
"""The other lessons need Java and downloaded JARs. test_shell_scripts.py compares the two spellings of their commands."""
AFTER_THE_SOLUTION = {("start-order", "two"), ("rebalance", "incremental"), ("exactly-once", "abort")}
"""The first command needs the quorum that its step brings back. The second would disturb the rebalance that its step waits for. The third
would add orders to those that its step counts.
"""
MEANT_TO_FAIL = {("bootstrap", "restart")}
"""This step shows that a client cannot start while its only bootstrap server is down."""
in_both_shells = pytest.mark.parametrize("shell", [pytest.param("sh", marks=needs_sh), pytest.param("powershell", marks=needs_powershell)])


@contextmanager
def playing(name: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[LessonPlay]:
    """Play a lesson whose steps show the POSIX spelling on any system."""
    monkeypatch.setattr("kafkalab.learn.lessons.play.for_platform", str)
    lesson = find_lesson(name).read()
    with own_stage(lesson.options) as stage, closing(LessonPlay(lesson, stage, lambda view: None, threading.Event())) as play:
        play.set_up()
        yield play


def run(shell: str, script: str, directory: Path) -> subprocess.CompletedProcess[str]:
    if shell == "sh":
        return run_sh(script, directory, COMMANDS)
    translated = to_powershell(script)
    assert UNTRANSLATED not in translated
    return run_powershell(translated, directory, COMMANDS)


def has_commands(script: str) -> bool:
    return any(not line.startswith("#") for line in script.splitlines())


def with_an_end(script: str) -> str:
    """Make the consumers exit that a learner would stop with Ctrl+C."""
    endless = r"(?m)^(kafka-console-(?:share-)?consumer\.sh)(?!.*(?:--timeout-ms|--max-messages))"
    return re.sub(endless, r"\1 --max-messages 1 --timeout-ms 5000", script)


@pytest.mark.integration
@in_both_shells
@pytest.mark.parametrize("step", ["header", "topic"])
def test_a_command_solves_its_step(shell: str, step: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with playing("first-record", monkeypatch) as play:
        index = [each.id for each in play.view.steps].index(step)
        play.skip_to(index)
        done = run(shell, play.view.step.tools, tmp_path)
        assert done.returncode == 0, done.stderr

        def is_solved() -> bool:
            play.poll()
            return play.view.steps[index].is_done

        wait_for(is_solved, "the step to be solved")


@pytest.mark.thorough
@in_both_shells
@pytest.mark.parametrize("name", LESSONS)
def test_every_command_of_a_lesson_succeeds(name: str, shell: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.learn.lessons.client_code.ENDLESS_COUNT", 2)
    with playing(name, monkeypatch) as play:
        for index, step in enumerate(play.view.steps):
            play.skip_to(index)
            script = play.view.step.tools
            if (name, step.id) in AFTER_THE_SOLUTION:
                play.skip_to(index + 1)
            if has_commands(script):
                done = run(shell, with_an_end(script), tmp_path)
                expected = 1 if (name, step.id) in MEANT_TO_FAIL else 0
                assert done.returncode == expected, f"{step.id}: {script}\n{done.stdout}{done.stderr}"
