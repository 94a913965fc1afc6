"""Tests that the nodes' process detects CPU starvation."""

import time
from pathlib import Path

import psutil
import pytest

from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.cluster.nodes.starvation import LOST_MAX_MS, RECOVERY_MS, StarvationDetector
from kafkalab.cluster.options import ClusterOptions
from kafkalab.lab.remote_host import RemoteClusterHost
from tests.support.fakes.recording_sink import RecordingSink


class Sleeper:
    def __init__(self) -> None:
        self.sink = RecordingSink()
        self._judge = StarvationDetector(self.sink)
        self._now_ms = 0.0

    def wakes(self, times: int, *, late_ms: float, worked_ms: float = 0.0) -> None:
        for _ in range(times):
            self._now_ms += 200 + late_ms
            self._judge.woke(self._now_ms, late_ms=late_ms, worked_ms=worked_ms)


def test_short_waits_are_no_starvation() -> None:
    sleeper = Sleeper()
    sleeper.wakes(1_000, late_ms=60)
    sleeper.wakes(20, late_ms=0)
    sleeper.wakes(1, late_ms=900)
    assert not sleeper.sink.events


def test_waits_for_nodes_that_work_are_not_blamed_on_the_machine() -> None:
    sleeper = Sleeper()
    sleeper.wakes(100, late_ms=1_500, worked_ms=1_600)
    assert not sleeper.sink.events


def test_a_starvation_is_reported_once_and_ends_after_a_calm_time() -> None:
    sleeper = Sleeper()
    sleeper.wakes(10, late_ms=300)
    sleeper.wakes(25, late_ms=0)
    sleeper.wakes(1, late_ms=2_000, worked_ms=100)
    sleeper.wakes(int(RECOVERY_MS // 200), late_ms=0)
    assert [(type(event), event.wait_ms) for event in sleeper.sink.events] == [(StarvationBegan, 300)]
    sleeper.wakes(100, late_ms=0)
    assert [event.wait_ms for event in sleeper.sink.of(StarvationEnded)] == [1_900]
    sleeper.wakes(1, late_ms=1_000)
    assert [event.wait_ms for event in sleeper.sink.of(StarvationBegan)] == [300, 1_000]


@pytest.mark.integration
def test_the_engine_runs_at_app_priority_and_reports_cpu_starvation(tmp_path: Path) -> None:
    host = RemoteClusterHost(ClusterOptions(brokers=1, controllers=1, data_dir=tmp_path))
    try:
        reader = host.hub.open_reader()
        host.start()
        engine = psutil.Process(host.pid)
        assert engine.nice() == psutil.Process().nice()
        engine.suspend()
        time.sleep(2 * LOST_MAX_MS / 1000)  # Simulate CPU starvation.
        engine.resume()
        deadline = time.monotonic() + 60
        while not any(isinstance(event, StarvationBegan) for event in reader.drain()[0]):
            assert time.monotonic() < deadline
            reader.wait_changed(1.0)
    finally:
        host.close()
