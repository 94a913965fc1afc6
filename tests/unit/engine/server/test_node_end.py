"""Tests for a node's graceful shutdown, a kill during shutdown, and pausing."""

import logging
import socket
import threading
from collections.abc import Callable

import pytest

from kafkalab import Lab
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.server import node_runner
from kafkalab.engine.server.disk_worker import DiskWorker
from kafkalab.engine.server.node_runner import NodeRunner

pytestmark = pytest.mark.integration

WAIT_S = 20.0


def test_clients_of_a_node_that_stops_do_not_wait_for_its_disk(monkeypatch: pytest.MonkeyPatch) -> None:
    was_hung_up: list[bool] = []
    close = LogManager.close

    def close_slowly(manager: LogManager, broker_epoch: int, done: Callable[[str], None]) -> None:
        # Block the disk until the client has noticed that the node is shutting down.
        try:
            was_hung_up.append(client.recv(1) == b"")
        except TimeoutError:
            was_hung_up.append(False)
        close(manager, broker_epoch, done)

    with Lab(brokers=1, controllers=1, combined=True) as lab:
        host, _, port = lab.bootstrap_servers.rpartition(":")
        with socket.create_connection((host, int(port)), WAIT_S) as client:
            monkeypatch.setattr(LogManager, "close", close_slowly)
            lab.stop(1)
    assert was_hung_up == [True]


def test_shutdown_waits_for_a_node_to_flush_its_logs(monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture) -> None:
    is_told = threading.Event()
    close = LogManager.close

    def close_slowly(manager: LogManager, broker_epoch: int, done: Callable[[str], None]) -> None:
        assert is_told.wait(WAIT_S)
        close(manager, broker_epoch, done)

    class Listening(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            if "still writing" in record.getMessage():
                is_told.set()

    handler = Listening()
    logger = logging.getLogger("kafkalab.engine.server.node_runner")
    logger.addHandler(handler)
    monkeypatch.setattr(logger, "level", logging.INFO)
    try:
        with Lab(brokers=1, controllers=1, combined=True) as lab:
            monkeypatch.setattr(LogManager, "close", close_slowly)
            lab.stop(1, timeout=2.0)
    finally:
        logger.removeHandler(handler)
    assert is_told.is_set()
    assert "killing it" not in caplog.text


@pytest.mark.expects_warnings  # The node does not stop in time.
@pytest.mark.real_timeouts
def test_a_node_that_is_killed_while_it_closes_its_files_ends_quietly(monkeypatch: pytest.MonkeyPatch) -> None:
    uncaught: list[object] = []
    began: list[int] = []
    with Lab(brokers=1, controllers=1, combined=True) as lab:
        lab.create_topic("orders", partitions=3)
        monkeypatch.setattr(threading, "excepthook", uncaught.append)
        with monkeypatch.context() as patch:
            # The disk does not respond any more.
            patch.setattr(DiskWorker, "__call__", lambda worker, work, done: began.append(1))
            patch.setattr(node_runner, "FILES_WAIT_S", 0.1)
            lab.stop(1, timeout=2.0)
        assert began
        lab.restart(1)
        lab.wait_until_healthy()
    assert uncaught == []


def test_pause_returns_only_after_the_node_has_paused(monkeypatch: pytest.MonkeyPatch) -> None:
    post = NodeRunner._post
    is_told = threading.Event()
    was_told_first: list[bool] = []

    def post_behind_work(runner: NodeRunner, callback: Callable[[], None]) -> None:
        # The node is still busy with a task when the command arrives.
        post(runner, lambda: was_told_first.append(is_told.wait(0.2)))
        post(runner, callback)

    with Lab(brokers=1, controllers=1, combined=True) as lab:
        with monkeypatch.context() as patch:
            patch.setattr(NodeRunner, "_post", post_behind_work)
            lab.pause(1)
            is_told.set()
        lab.resume(1)
        lab.wait_until_healthy()
    assert was_told_first == [False]
