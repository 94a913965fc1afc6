"""One broker for all diagnoses, on which groups form at once and sessions may be short."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from kafkalab import Lab
from kafkalab.testing.pool import discard, start_lab
from tests.support.clients.patients import Patients

QUICK_GROUPS = {
    "group.initial.rebalance.delay.ms": 0,
    "group.min.session.timeout.ms": 100,
    "group.consumer.min.heartbeat.interval.ms": 100,
    "group.consumer.heartbeat.interval.ms": 100,
}


@pytest.fixture(scope="module")
def one_broker() -> Iterator[Lab]:
    lab = start_lab({"brokers": 1, "controllers": 1, "config": QUICK_GROUPS})
    yield lab
    discard(lab)


@pytest.fixture
def lab(one_broker: Lab, topic: str) -> Lab:
    """Without findings, and with the test's topic of one partition."""
    one_broker.create_topic(topic)
    one_broker.clear_findings()
    return one_broker


@pytest.fixture
def patients(lab: Lab, topic: str) -> Iterator[Patients]:
    with Patients(lab, topic) as clients:
        yield clients
