"""Brokers of one process give way to each other when they open and close their logs."""

from __future__ import annotations

from unittest.mock import MagicMock

import pytest

from kafkalab import Lab
from kafkalab.engine.server import machine, node
from kafkalab.engine.server.shared_thread import LendableLoop


@pytest.mark.expects_warnings
def test_a_broker_takes_its_turn_after_a_clean_stop_but_not_for_a_recovery(monkeypatch: pytest.MonkeyPatch) -> None:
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


@pytest.mark.parametrize(("answers", "questions"), [([False], 1), ([True, False], 2), ([True] * 100, 3)])
def test_a_stopping_broker_waits_for_busy_ones_but_not_for_ever(
    monkeypatch: pytest.MonkeyPatch, answers: list[bool], questions: int
) -> None:
    serving = MagicMock(return_value=False)
    monkeypatch.setattr(LendableLoop, "are_others_serving", serving)
    monkeypatch.setattr(node, "GIVE_WAY_MS_PER_LOG", node.GIVE_WAY_STEP_MS)
    with Lab(brokers=2, controllers=1) as lab:
        lab.create_topic("orders", partitions=3, replication_factor=2)
        lab.wait_until_healthy(timeout=60)
        serving.side_effect = answers
        lab.stop(1)
        serving.side_effect = None
        assert serving.call_count == questions
