"""Tests that lesson progress is saved, and that an unreadable progress file is never overwritten."""

import json

import pytest

from kafkalab.learn.lessons.progress import LessonProgress

FORMAT_1 = '{\n  "format": 1,\n  "done": [\n    "keys"\n  ]\n}'


def test_a_file_of_format_1_opens_and_two_processes_share_it(tmp_path):
    (path := tmp_path / "progress.json").write_text(FORMAT_1, encoding="utf-8")
    window, terminal = LessonProgress(path), LessonProgress(path)
    terminal.mark_done("groups")
    window.mark_done("quorum")
    assert json.loads(path.read_text(encoding="utf-8")) == {"format": 1, "done": ["groups", "keys", "quorum"]}


def test_the_first_lesson_makes_the_directory(tmp_path):
    LessonProgress(tmp_path / "new" / "progress.json").mark_done("keys")
    assert (tmp_path / "new" / "progress.json").read_text(encoding="utf-8") == FORMAT_1


@pytest.mark.expects_warnings
@pytest.mark.parametrize(
    "content", [b'{"format": 2, "done": ["keys"]}', b'{"format": 1, "done": [1]}', b'{"format": 1, "do', b"[]", b"\xff"]
)
def test_a_damaged_or_newer_file_stays(tmp_path, content):
    (path := tmp_path / "progress.json").write_bytes(content)
    progress = LessonProgress(path)
    progress.mark_done("groups")
    assert (progress.done, path.read_bytes()) == ({"groups"}, content)


def test_a_step_to_resume_is_added_to_format_1_and_forgotten_at_the_end(tmp_path):
    (path := tmp_path / "progress.json").write_text(FORMAT_1, encoding="utf-8")
    LessonProgress(path).mark_step("keys", "task")
    assert json.loads(path.read_text(encoding="utf-8")) == {"format": 1, "done": ["keys"], "steps": {"keys": "task"}}
    progress = LessonProgress(path)
    assert progress.steps == {"keys": "task"}
    progress.mark_done("keys")
    assert path.read_text(encoding="utf-8") == FORMAT_1


@pytest.mark.parametrize("steps", [[], {"keys": 3}, None])
def test_unreadable_steps_do_not_cost_the_finished_lessons(tmp_path, steps):
    (path := tmp_path / "progress.json").write_text(json.dumps({"format": 1, "done": ["keys"], "steps": steps}), encoding="utf-8")
    progress = LessonProgress(path)
    assert (progress.done, progress.steps) == ({"keys"}, {})
