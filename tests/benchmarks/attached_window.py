"""Measures the app while it is attached to a synthetic cluster: CPU time, memory, and the longest time without handling input.

python -m tests.benchmarks.attached_window [TOPICS]

Each topic has four busy partitions, and every fifth has a group. Responses need no decoding, and the groups' statuses are not judged.
"""

import sys
import tempfile
import time
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import patch

import psutil
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication

from kafkalab.client.client import KafkaClient
from kafkalab.client.metadata import BrokerMetadata, ClusterMetadata
from kafkalab.cluster.attached import host
from kafkalab.cluster.attached.poller import Poller
from kafkalab.cluster.attached.statuses import StatusKeeper
from kafkalab.ui.model.core.attachment import Attachment
from tests.support.fakes.large_cluster_client import BROKERS, PARTITIONS, SyntheticClient
from tests.support.ports import free_port
from tests.support.window.whole_program import Condition, Steps, User, use_program

HOST = "127.0.0.1"
TOPICS = 5_000
TOPICS_PER_GROUP = 5
SETTLING_S = 3
WATCHED_S = 40
PROBE_MS = 5


class _RealTimeClient(SyntheticClient):
    """Follows the real clock. Its brokers have an unused local address, because the app's other clients connect to them."""

    def __init__(self, topics: int) -> None:
        super().__init__(topics, topics // TOPICS_PER_GROUP)
        self.port = free_port()

    def metadata(self, topics: Iterable[str] | None = None) -> ClusterMetadata:
        brokers = {node_id: BrokerMetadata(node_id, (HOST, self.port), None) for node_id in BROKERS}
        return super().metadata(topics)._replace(brokers=brokers)

    def pause(self, seconds: float) -> None:
        KafkaClient.pause(self, seconds)

    def send(self, *args: Any, **options: Any) -> Any:
        self.now_s = time.time()
        return super().send(*args, **options)


class _Phase:
    """Measures from its creation until :meth:`report`. A pause is the window thread's CPU time between two runs of a timer."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._began_s = time.monotonic()
        self._process_began_s = time.process_time()
        self._window_began_s = self._probed_s = time.thread_time()
        self._longest_s = 0.0
        self._timer = QTimer()
        self._timer.timeout.connect(self._probe)
        self._timer.start(PROBE_MS)

    def _probe(self) -> None:
        now_s = time.thread_time()
        self._longest_s = max(self._longest_s, now_s - self._probed_s)
        self._probed_s = now_s

    def report(self) -> None:
        self._timer.stop()
        self._probe()
        print(
            f"  {self._name}: {time.monotonic() - self._began_s:.0f} s; CPU time {time.process_time() - self._process_began_s:.1f} s, "
            f"{time.thread_time() - self._window_began_s:.1f} s of it in the window; longest pause {self._longest_s * 1000:.0f} ms; "
            f"{psutil.Process().memory_info().rss / 1e6:.0f} MB"
        )


def _after(seconds: float) -> Condition:
    end_s = time.monotonic() + seconds
    return lambda: time.monotonic() > end_s


def _watch(topics: int, user: User) -> Steps:
    user.session.window.resize(1440, 900)
    print(f"{topics} topics, {topics * PARTITIONS} partitions, {topics // TOPICS_PER_GROUP} groups")
    phase = _Phase("loading")
    yield lambda: len(user.session.cluster.groups) == topics // TOPICS_PER_GROUP
    yield _after(SETTLING_S)
    phase.report()
    phase = _Phase("loaded")
    yield _after(WATCHED_S)
    phase.report()


def measure(topics: int) -> None:
    client = _RealTimeClient(topics)
    with (
        tempfile.TemporaryDirectory() as home,
        patch.object(host, "Poller", partial(Poller, client=client)),
        patch.object(StatusKeeper, "start"),
    ):
        use_program(Attachment(f"{HOST}:{client.port}", is_read_only=True), Path(home), partial(_watch, topics))


if __name__ == "__main__":
    QApplication([])
    measure(int(sys.argv[1]) if len(sys.argv) > 1 else TOPICS)
