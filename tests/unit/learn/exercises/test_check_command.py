"""``kafkalab exercise`` with real checks, and the cancellation of a check."""

import json
import os
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

import psutil
import pytest
from typer.testing import CliRunner

from kafkalab.analysis.recording.file import is_recording
from kafkalab.cli.main import commands
from kafkalab.learn.exercises.exercise import find_exercise
from kafkalab.learn.exercises.process import check_in_process
from kafkalab.learn.lessons import progress
from tests.support.exercise_solutions import Solution, job
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.integration, pytest.mark.real_timeouts]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.setattr(progress, "default_path", lambda: tmp_path / "progress.json")
    folder = tmp_path / "내 실습" / "kafka-exercises" / "send-orders"
    folder.mkdir(parents=True)
    monkeypatch.chdir(folder)
    return folder


def status_of(*words):
    return CliRunner().invoke(commands, ["exercise", *words], catch_exceptions=False).exit_code


def first_failure():
    return json.loads(Path("result.json").read_text(encoding="utf-8"))["cases"][0]["failure"]


def test_a_failure_is_reported_and_its_fix_is_saved_as_progress(folder):
    reports = ("--json", "result.json", "--junit", "result.xml")
    Solution("send-orders", "", None, job(orders="orders[1:]")).write(folder)
    assert status_of("check", *reports) == 1
    assert first_failure()["records"] == ["A-0"]
    recording = Path(first_failure()["recording"])
    assert is_recording(recording)
    assert ElementTree.parse("result.xml").find("testsuite").get("failures") == "1"
    assert not progress.LessonProgress().done

    program = folder / "orders.py"
    program.write_text(program.read_text(encoding="utf-8").replace("orders[1:]", "orders"), encoding="utf-8")
    assert status_of("check", *reports) == 0
    assert ElementTree.parse("result.xml").find("testsuite").get("failures") == "0"
    assert progress.LessonProgress().done == {"exercise:send-orders"}
    assert not recording.exists()


def test_a_crash_that_passes_for_a_reaction_is_told(folder):
    exercise = shutil.copytree(find_exercise("send-orders").directory, folder.parent / "rejecting")
    spec = exercise / "exercise.toml"
    text = spec.read_text(encoding="utf-8").replace('fault = "slow-broker"\noutlasts_s = 10', 'fault = "rejected-write"')
    spec.write_text(text, encoding="utf-8")
    Solution("send-orders", "", None, job(end="producer.flush()\nif errors: print('failed: ' + errors)")).write(folder)
    result = CliRunner().invoke(commands, ["exercise", "check", "--exercise", str(exercise), "--json", "result.json"])
    assert result.exit_code == 0
    assert result.output.count("TypeError at orders.py:") == 1
    assert "TypeError" in json.loads(Path("result.json").read_text(encoding="utf-8"))["cases"][1]["note"]


def test_a_missing_command_fails_the_check():
    assert status_of("check", "--json", "result.json", "--", "no-such-program") == 1
    assert first_failure()["kind"] == "not-started"


def test_a_starved_check_has_no_verdict(folder):
    starve = """
import psutil, time
check = psutil.Process().parent()
check.suspend()
time.sleep(1.6)
check.resume()
"""
    Solution("send-orders", "", None, starve + job()).write(folder)
    assert status_of("check", "--json", "result.json") == 125
    assert first_failure() is None
    assert "overloaded" in json.loads(Path("result.json").read_text(encoding="utf-8"))["error"]


def test_a_report_does_not_overwrite_the_program(folder):
    (folder / "orders.py").write_text("mine", encoding="utf-8")
    assert status_of("check", "--json", "orders.py") == 2
    assert (folder / "orders.py").read_text(encoding="utf-8") == "mine"


def test_the_next_exercise_is_created_beside_the_last(folder):
    assert status_of("start", "bill-every-order") == 0
    assert (folder.parent / "bill-every-order" / "invoices.py").is_file()


@pytest.mark.parametrize(
    "words",
    [
        "start send-order",
        "start send-orders --starter go",
        "check",
        "check --folder gone/send-orders true",
        "hint 4",
        "hint --language ../x",
    ],
)
def test_invalid_arguments(words):
    assert status_of(*words.split()) == 2


def test_a_canceled_check_leaves_no_process(folder):
    code = "import os, threading; os.mkdir(f'{os.getpid()}.pid'); threading.Event().wait()"
    cancel = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        arguments = (find_exercise("send-orders"), folder, ["python", "-c", code], os.environ)
        check = pool.submit(check_in_process, *arguments, cancel=cancel, on_progress=lambda result: None)
        wait_for(lambda: any(folder.glob("*.pid")), "the program's start")
        cancel.set()
    assert check.result().error
    assert [case.state for case in check.result().cases] == ["skipped", "skipped"]
    assert not psutil.pid_exists(int(next(folder.glob("*.pid")).stem))
