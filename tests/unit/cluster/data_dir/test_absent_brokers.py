"""Tests for starting a cluster with fewer brokers than its data directory contains."""

from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.cluster.data_dir.absent_brokers import AbsentBrokers
from kafkalab.engine.telemetry.events import BrokersAbsent

WAIT_S = 30.0


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_absent_brokers_and_data_stored_only_on_them_are_reported(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with Lab(brokers=3, controllers=1, data_dir=tmp_path) as lab:
        lab.create_topic("once", 6, 1)
        lab.wait_until_healthy(WAIT_S)
        elsewhere = sum(partition.replicas != (1,) for partition in lab.describe().topics["once"].partitions)
    assert "not started" not in caplog.text
    smaller = Lab(brokers=1, controllers=1, data_dir=tmp_path)
    reader = smaller.hub.open_reader()
    with smaller:
        events, _, _ = reader.drain()
        (event,) = [event for event in events if isinstance(event, BrokersAbsent)]
    assert elsewhere > 1, "brokers take turns"
    cost = f"{elsewhere} partitions have no replica on another broker"
    assert (event.broker_ids, event.cost) == ((2, 3), cost)
    assert f"brokers 2, 3 were not started: {cost}" in caplog.text


@pytest.mark.parametrize(
    ("absent", "said"),
    [
        (AbsentBrokers((2,)), ""),
        (AbsentBrokers((2,), 1), "1 partition has no replica on another broker"),
        (
            AbsentBrokers((2, 3), 4, 2),
            "4 partitions have no replica on another broker, and 2 partitions have no other replica eligible to become leader",
        ),
        (AbsentBrokers((2, 3), 0, 1), "1 partition has no other replica eligible to become leader"),
    ],
)
def test_absent_brokers_message_text(absent: AbsentBrokers, said: str) -> None:
    assert absent.cost == said
