"""Tests for simulator runs with the consumer protocol (KIP-848) or streams protocol (KIP-1071), using the standard faults and checks."""

from dataclasses import replace

import pytest

from kafkalab.engine.coordinator.group.consumer.groups import ConsumerGroups
from kafkalab.engine.telemetry.events import GroupStateChanged
from kafkalab.simulator.run import RunSettings, run_seed
from tests.support.thorough import thorough_except

pytestmark = [pytest.mark.integration, pytest.mark.usefixtures("quiet_nodes")]

SETTINGS = RunSettings(minutes=0.6, partitions=6, members=3, group_protocol="consumer")


@pytest.mark.parametrize("seed", thorough_except(range(1, 5), 1))
def test_runs_succeed_with_the_consumer_protocol(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    heartbeats = 0
    handle = ConsumerGroups.heartbeat

    def count(*arguments: object) -> None:
        nonlocal heartbeats
        heartbeats += 1
        handle(*arguments)  # type: ignore[arg-type]

    monkeypatch.setattr(ConsumerGroups, "heartbeat", count)
    outcomes = run_seed(seed, replace(SETTINGS, is_wide=seed > 2))
    assert outcomes.is_right, f"kafkalab simulate --seed {seed} --group-protocol consumer: {outcomes.detail}"
    assert heartbeats > 10


@pytest.mark.parametrize("seed", thorough_except(range(1, 4), 1))
def test_runs_succeed_with_the_streams_protocol(seed: int) -> None:
    outcomes = run_seed(seed, replace(SETTINGS, group_protocol="streams", is_wide=seed > 1))
    assert outcomes.is_right, f"kafkalab simulate --seed {seed} --group-protocol streams: {outcomes.detail}"
    states = [timed.event for timed in outcomes.events if isinstance(timed.event, GroupStateChanged)]
    assert ("streams", "Stable") in {(event.group_type, event.new_state) for event in states}


@pytest.mark.parametrize("seed", thorough_except(range(1, 4), 1))
def test_runs_succeed_with_a_share_group(seed: int) -> None:
    outcomes = run_seed(seed, replace(SETTINGS, minutes=0.4, partitions=2, producers=1, group_protocol="share", is_wide=seed > 1))
    assert outcomes.is_right, f"kafkalab simulate --seed {seed} --group-protocol share: {outcomes.detail}"
    states = [timed.event for timed in outcomes.events if isinstance(timed.event, GroupStateChanged)]
    assert ("share", "Stable") in {(event.group_type, event.new_state) for event in states}
