"""Reading an exercise, generating its input, and creating a learner's folder."""

import json
import os
import re
import shutil
import sys
from pathlib import Path
from xml.etree import ElementTree

import pytest

from kafkalab.common.resources import resources_dir
from kafkalab.learn.exercises.exercise import BUILT_IN, find_exercise, read_exercise
from kafkalab.learn.exercises.folders import create_folder, starter_in
from kafkalab.learn.exercises.inputs import generate_input, parse_object
from kafkalab.learn.exercises.runtimes import invocation_of
from kafkalab.learn.lessons.errors import LessonError

FORMAT_1 = Path(__file__).with_name("format-1")


@pytest.fixture
def directory(tmp_path):
    return shutil.copytree(FORMAT_1, tmp_path / "count-items")


@pytest.mark.parametrize("name", BUILT_IN)
def test_a_built_in_exercise_is_complete_in_both_languages(name):
    english = find_exercise(name)
    korean = find_exercise(name, "ko")
    assert len(english.hints) == 3
    assert len(korean.hints) == 3
    assert len(korean.task) == len(english.task)
    assert korean.title != english.title
    assert list(english.spec.starters) == ["python", "java"]


def test_format_1_opens():
    exercise = read_exercise(FORMAT_1)
    record = generate_input(exercise.spec, "1")[0]
    assert record.expected == {"cart": 1, "items": sum(json.loads(record.value)["amounts"])}
    assert [case.fault for case in exercise.spec.cases] == ["none", "crash-after-commit"]


def test_the_example_in_the_manual_opens(tmp_path):
    section = (resources_dir() / "manual" / "writing-lessons.md").read_text(encoding="utf-8").partition("\n## Exercises")[2]
    for name, language in (("exercise.toml", "toml"), ("task.md", "markdown")):
        (tmp_path / name).write_text(re.search(rf"```{language}\n(.*?)```", section, re.DOTALL)[1], encoding="utf-8")
    assert read_exercise(tmp_path).title == "Count items"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_files_from_windows_open(directory, encoding):
    for path in directory.iterdir():
        path.write_text(path.read_text(encoding="utf-8"), encoding=encoding, newline="\r\n")
    assert read_exercise(directory).spec == read_exercise(FORMAT_1).spec


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("format = 1", "format = 2", "format = 1"),
        ("[input]", "[input", "line 4"),
        ("group =", "grup =", "grup"),
        ('group = "counters"', "", "input.group"),
        ('"offsets"', '"ofsets"', "offsets"),
        ('"counts"', '"carts"', "different names"),
        ('"crash"', '"../crash"', "name"),
        ('"crash"', '"plain"', "different name"),
        ('"crash"', '"other"', "{#other}"),
        ('"plain"', '"plain"\nfault = "slow-broker"', "first case"),
        ('"plain"', '"plain"\nmalformed_record = true', "dead_letter_topic"),
        ('"plain"', '"plain"\nevery_write = true', "crash-after-commit"),
        ('"plain"', '"plain"\nfirst_write = true', "rejected-write"),
        ("crash-after-commit", "full-queue", "input.topic"),
        ("crash-after-commit", "second-instance", "input.partitions"),
        ("{{seq 1}}", "1", "output.id"),
        ("{{seq 1}}", "{{sequence}}", "sequence"),
        ("{{seq 1}}", "A-{{seq}}", "JSON"),
        ("sum(amounts)", "sum(id)", "output.value"),
        ('id = "cart"', 'id = "basket"', "basket"),
    ],
)
def test_a_mistake_is_named(directory, old, new, named):
    path = directory / "exercise.toml"
    path.write_text(path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
    with pytest.raises(LessonError) as raised:
        read_exercise(directory)
    assert named in raised.value.reason


def test_a_teachers_copy_has_its_own_progress(tmp_path):
    built_in = find_exercise("send-orders")
    assert read_exercise(shutil.copytree(built_in.directory, tmp_path / built_in.id)).key != built_in.key


def test_the_seed_decides_the_input():
    spec = find_exercise("bill-every-order").spec
    assert generate_input(spec, "1") == generate_input(spec, "1")
    assert generate_input(spec, "1") != generate_input(spec, "2")


def test_a_malformed_record_is_not_json():
    record = generate_input(find_exercise("survive-a-bad-record").spec, "1")[0]
    assert parse_object(record.malformed().value) is None


def test_a_learners_file_is_never_overwritten(tmp_path):
    (tmp_path / "orders.py").write_text("mine", encoding="utf-8")
    files = create_folder(find_exercise("send-orders"), tmp_path, "python")
    assert (tmp_path / "orders.py").read_text(encoding="utf-8") == "mine"
    assert files.kept == [tmp_path / "orders.py"]
    assert files.created == [tmp_path / "TASK.md"]


def test_the_java_starter_has_a_project_with_the_client(tmp_path):
    create_folder(find_exercise("send-orders"), tmp_path, "java")
    artifacts = [element.text for element in ElementTree.parse(tmp_path / "pom.xml").iterfind(".//{*}artifactId")]
    assert "kafka-clients" in artifacts
    assert "rocksdbjni" not in artifacts


@pytest.mark.skipif(sys.platform == "win32", reason="symbolic links need a privilege")
def test_a_link_in_a_starter_is_not_followed(tmp_path):
    copy = shutil.copytree(find_exercise("send-orders").directory, tmp_path / "exercise")
    (tmp_path / "private").write_text("secret", encoding="utf-8")
    (copy / "python" / "notes").symlink_to(tmp_path / "private")
    files = create_folder(read_exercise(copy), tmp_path / "mine", "python")
    assert [path.name for path in files.created] == ["TASK.md", "orders.py"]


@pytest.mark.parametrize(("older", "starter"), [("orders.py", "java"), ("Orders.java", "python")])
def test_the_starter_that_was_changed_last_is_checked(tmp_path, older, starter):
    exercise = find_exercise("send-orders")
    create_folder(exercise, tmp_path, "python")
    create_folder(exercise, tmp_path, "java")
    os.utime(tmp_path / older, (1_000_000, 1_000_000))
    assert starter_in(exercise, tmp_path) == starter


def test_python_is_our_own_unless_the_folder_has_an_environment(tmp_path):
    assert invocation_of(["python", "a.py"], tmp_path).has_own_python
    python = tmp_path / ".venv" / ("Scripts/python.exe" if sys.platform == "win32" else "bin/python")
    python.parent.mkdir(parents=True)
    python.touch()
    assert invocation_of(["python", "a.py"], tmp_path).command == [str(python), "a.py"]
