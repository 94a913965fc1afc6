"""Tests for the ``controls`` key of a lesson."""

import pytest

from kafkalab.learn.lessons.errors import LessonError
from kafkalab.learn.lessons.reader import read_lesson

ACTION = "do: kill 1\nuntil: state 1 = killed"


def controls(tmp_path, head, *steps):
    sections = [f"# Title\n\n```lesson\n{head}\n```\n"]
    sections += [f"## Step {number}\n\nText.\n\n```lesson\n{ACTION}\n{keys}\n```\n" for number, keys in enumerate(steps)]
    (path := tmp_path / "lesson.md").write_text("\n".join(sections), encoding="utf-8")
    lesson = read_lesson(path)
    return [" ".join(lesson.controls_of(index)) for index in range(len(steps))]


def test_all_controls_are_shown_by_default(tmp_path):
    assert controls(tmp_path, "minutes: 1", "", "") == ["all", "all"]


def test_the_header_applies_to_all_steps_except_a_task_without_a_form(tmp_path):
    assert controls(tmp_path, "controls: none", "", "controls: roll, clean", "") == ["none", "roll clean", "all"]
    assert controls(tmp_path, "controls: none", "form: kill 1") == ["none"]


def test_a_misspelled_control_is_rejected(tmp_path):
    with pytest.raises(LessonError, match="Did you mean segments"):
        controls(tmp_path, "controls: segmnts", "")
