"""Cluster fixtures for third-party clients. Tests that kill nodes use short sessions to reduce waiting."""

import itertools
from collections.abc import Iterator

import pytest

from kafkalab import Lab
from tests.support.clusters.retention import LATE_RETENTION

SESSION_TIMEOUT_MS = 2_000
FAST_FAILOVER = {
    "broker.session.timeout.ms": str(SESSION_TIMEOUT_MS),
    "broker.heartbeat.interval.ms": "250",
    "replica.lag.time.max.ms": "3000",
}
PATIENT_SESSION_MS = 6_000
PATIENT_FAILOVER = {**FAST_FAILOVER, "broker.session.timeout.ms": str(PATIENT_SESSION_MS)}
"""Settings for tests in which live brokers must not be fenced. On a busy machine, a process can go two seconds without being scheduled."""
SHORT_SESSIONS = {
    **FAST_FAILOVER,
    "min.insync.replicas": "2",
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.num.partitions": "3",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
    "group.consumer.min.session.timeout.ms": "6000",
    "group.consumer.session.timeout.ms": "6000",
    "group.consumer.min.heartbeat.interval.ms": "500",
    "group.consumer.heartbeat.interval.ms": "500",
}
"""For tests that also kill group members and transactional producers."""
_numbers = itertools.count()


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    """Three brokers and three controllers, shared by the tests in a file. Tests must not stop these nodes."""
    with Lab(config=LATE_RETENTION) as running:
        yield running


@pytest.fixture
def topic() -> str:
    """A name that no other test uses."""
    return f"topic-{next(_numbers)}"
