"""Brokers of one process open their logs one after the other."""

from __future__ import annotations

from unittest.mock import MagicMock

import pytest

from kafkalab import Lab
from kafkalab.engine.server import machine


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
