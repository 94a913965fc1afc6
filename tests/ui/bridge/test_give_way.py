"""Tests for the pauses that a worker thread makes for the UI."""

import threading

from kafkalab.ui.bridge import give_way
from kafkalab.ui.bridge.give_way import GiveWay
from tests.support.waiting import WAIT_S


def test_a_worker_waits_until_the_event_loop_has_run(qtbot, monkeypatch):
    monkeypatch.setattr(give_way, "WAIT_MAX_S", 10 * WAIT_S)
    worker = threading.Thread(target=GiveWay())
    worker.start()
    worker.join(0.05)
    assert worker.is_alive()
    qtbot.waitUntil(lambda: not worker.is_alive(), timeout=int(WAIT_S * 1000))
