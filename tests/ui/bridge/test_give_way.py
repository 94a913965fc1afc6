"""Tests for the pauses that a worker thread makes for the UI."""

import subprocess
import sys
import threading

import pytest

from kafkalab.ui.bridge import give_way
from kafkalab.ui.bridge.give_way import GiveWay
from tests.support.waiting import WAIT_S

pytestmark = pytest.mark.integration

# With this switch interval, a worker keeps the GIL until it releases it inside Qt. The main thread therefore always destroys objects while
# signals are being emitted. Once the relay is closed, a worker no longer calls Qt, and only the interval makes it give up the GIL.
BUSY_WORKERS = """
import sys, threading
from PySide6.QtCore import QCoreApplication, QObject
from shiboken6 import delete
from kafkalab.ui.bridge import give_way
from kafkalab.ui.bridge.jobs import Jobs

def work(step):
    while not stopped.is_set():
        step()

def pause_often(window):
    threading.Thread(target=work, args=(give_way.GiveWay(),), daemon=True).start()

def send_often(window):
    Jobs(window).start(lambda job: work(lambda: job.send(1)), on_item=str)

app, stopped = QCoreApplication(), threading.Event()
give_way.TURN_S = give_way.WAIT_MAX_S = 0
sys.setswitchinterval(0.05)
for _ in range(8):
    window = QObject(app)
    globals()[sys.argv[1]](window)
    delete(window)
if sys.argv[2] == "workers end":
    stopped.set()
    for thread in set(threading.enumerate()) - {threading.current_thread()}:
        thread.join()
"""


def test_a_worker_waits_until_the_event_loop_has_run(qtbot, monkeypatch):
    monkeypatch.setattr(give_way, "WAIT_MAX_S", 10 * WAIT_S)
    worker = threading.Thread(target=GiveWay())
    worker.start()
    worker.join(0.05)
    assert worker.is_alive()
    qtbot.waitUntil(lambda: not worker.is_alive(), timeout=int(WAIT_S * 1000))


def test_a_worker_does_not_wait_during_its_turn(qtbot, monkeypatch):
    monkeypatch.setattr(give_way, "WAIT_MAX_S", 10 * WAIT_S)
    monkeypatch.setattr(give_way, "TURN_S", 10 * WAIT_S)
    pause = GiveWay()
    pause.begin_turn()
    worker = threading.Thread(target=pause, daemon=True)
    worker.start()
    worker.join(WAIT_S)
    assert not worker.is_alive()


@pytest.mark.parametrize("worker", ["pause_often", "send_often"])
@pytest.mark.parametrize("first", ["workers end", "process exits"])
def test_closing_a_window_during_background_work_does_not_crash(worker, first):
    command = [sys.executable, "-X", "faulthandler", "-c", BUSY_WORKERS, worker, first]
    ended = subprocess.run(command, capture_output=True, text=True, timeout=WAIT_S)
    assert (ended.returncode, ended.stderr) == (0, "")
