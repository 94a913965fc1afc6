"""Tests that brokers in one process yield to each other while opening and closing logs."""

from pathlib import Path
from unittest.mock import MagicMock

import pytest

from kafkalab import Lab
from kafkalab.engine.server import machine, neighbours, node
from kafkalab.engine.server.neighbours import Neighbour
from tests.support.clients import steady_load


@pytest.mark.expects_warnings
@pytest.mark.real_timeouts
def test_a_broker_serializes_log_loading_after_a_clean_stop_but_not_for_recovery(monkeypatch: pytest.MonkeyPatch) -> None:
    lock = MagicMock()
    monkeypatch.setattr(machine, "_OPENING_LOGS", lock)
    with Lab(brokers=1, controllers=1, config={"broker.session.timeout.ms": 1000, "broker.heartbeat.interval.ms": 200}) as lab:
        lab.create_topic("orders", partitions=1)
        for end, turns in ((lab.stop, 1), (lab.kill, 0)):
            end(1)
            lock.reset_mock()
            lab.restart(1)
            lab.wait_until_healthy(timeout=60)
            assert lock.__enter__.call_count == turns


@pytest.mark.integration
@pytest.mark.parametrize(("answers", "questions"), [([False], 1), ([True, False], 2), ([True] * 100, 3)])
def test_a_stopping_broker_waits_for_busy_ones_but_not_for_ever(
    monkeypatch: pytest.MonkeyPatch, answers: list[bool], questions: int
) -> None:
    serving = MagicMock(return_value=False)
    monkeypatch.setattr(Neighbour, "are_others_serving", serving)
    monkeypatch.setattr(node, "GIVE_WAY_MS_PER_LOG", node.GIVE_WAY_STEP_MS)
    with Lab(brokers=2, controllers=1) as lab:
        lab.create_topic("orders", partitions=3, replication_factor=2)
        lab.wait_until_healthy(timeout=60)
        serving.side_effect = answers
        lab.stop(1)
        serving.side_effect = None
        assert serving.call_count == questions


def test_a_node_knows_whether_others_are_serving(monkeypatch: pytest.MonkeyPatch) -> None:
    clock = MagicMock(return_value=0.0)
    monkeypatch.setattr(neighbours, "monotonic", clock)
    monkeypatch.setattr(neighbours, "_busy_at", {})
    busy, idle = Neighbour(Path("1"), MagicMock(), int), Neighbour(Path("2"), MagicMock(), int)
    busy.report_traffic()
    assert not idle.are_others_serving()
    busy.report_traffic()
    assert (busy.are_others_serving(), idle.are_others_serving()) == (False, True)
    clock.return_value = neighbours.SERVING_S
    assert not idle.are_others_serving()


@pytest.mark.expects_warnings
@pytest.mark.real_timeouts
def test_busy_nodes_of_one_process_are_paused_and_killed_one_by_one() -> None:
    with Lab(brokers=3, controllers=1, config={"broker.session.timeout.ms": 2_000, "broker.heartbeat.interval.ms": 200}) as lab:
        lab.create_topic("orders", partitions=3, replication_factor=3)
        with steady_load.Load(lab.bootstrap_servers, "orders") as load:
            for fail, mend in ((lab.pause, lab.resume), (lab.kill, lab.restart)):
                load.wait_for(50)
                fail(2)
                mend(2)
                lab.wait_until_healthy()
            load.wait_for(50)
        steady_load.check(lab.bootstrap_servers, "orders", load)
