"""Tests for background jobs in the UI."""

import threading

import pytest
import shiboken6
from PySide6.QtCore import QObject
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.jobs import Job, Jobs

pytestmark = pytest.mark.integration

WAIT_S = 60


def test_all_items_and_the_newest_progress_arrive_before_the_result(qtbot: QtBot) -> None:
    jobs, reported = Jobs(), threading.Event()
    seen: list[object] = []

    def work(job: Job) -> str:
        for step in range(3):
            job.report(f"step {step}")
            job.send(step)
        reported.set()
        return "done"

    jobs.start(work, on_result=seen.append, on_progress=seen.append, on_item=seen.append, on_end=lambda: seen.append(threading.get_ident()))
    assert reported.wait(WAIT_S)
    qtbot.waitUntil(lambda: not jobs.running, timeout=WAIT_S * 1000)
    assert seen == ["step 2", 0, 1, 2, "done", threading.get_ident()]


@pytest.mark.parametrize(("how", "expected"), [("cancel", ["end"]), ("owner", []), ("close", [])])
def test_a_cancelled_job_is_interrupted_and_delivers_nothing(qtbot: QtBot, how: str, expected: list[str]) -> None:
    jobs, owner = Jobs(), QObject()
    seen: list[object] = []
    job = jobs.start(lambda job: job.cancelled.wait(WAIT_S), owner=owner, on_result=seen.append, on_end=lambda: seen.append("end"))
    if how == "owner":
        shiboken6.delete(owner)
    else:
        (job.cancel if how == "cancel" else jobs.close)()
    assert job.cancelled.is_set()
    qtbot.waitUntil(lambda: not job.is_running, timeout=WAIT_S * 1000)
    assert seen == expected


@pytest.mark.expects_warnings
def test_an_error_without_a_handler_is_not_lost(qtbot: QtBot) -> None:
    jobs = Jobs()
    with qtbot.waitSignal(jobs.failed, timeout=WAIT_S * 1000) as failed:
        jobs.start(lambda _: int("x"))
    assert failed.args is not None and isinstance(failed.args[1], ValueError)
