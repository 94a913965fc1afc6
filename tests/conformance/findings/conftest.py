"""Provides a new broker for each test. The broker forms groups without delay and allows short session timeouts.

Clusters are not shared, because a group member, transaction or connection left over from one test would cause a finding in a later test.
"""

from collections.abc import Iterator

import pytest

from kafkalab import Lab
from kafkalab.analysis.applications import consumers, pace, roles, trend
from kafkalab.analysis.findings.diagnoses import (
    commits,
    connections,
    latency,
    overhead,
    producers,
    reading,
    rebalances,
    records,
    typos,
    unfinished,
)
from kafkalab.cluster.nodes import starvation
from kafkalab.testing.pool import discard, start_lab
from tests.support.clients.patients import HOUR_MS, PATIENT_NODES, Patients
from tests.support.clusters.retention import LATE_RETENTION

QUICK_GROUPS = {
    **PATIENT_NODES,
    **LATE_RETENTION,
    "group.initial.rebalance.delay.ms": 0,
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": 200,
    "group.min.session.timeout.ms": 100,
    "group.consumer.min.heartbeat.interval.ms": 100,
    "group.consumer.heartbeat.interval.ms": 100,
    "group.streams.initial.rebalance.delay.ms": 0,
    "group.streams.assignment.interval.ms": 0,
    "group.streams.min.heartbeat.interval.ms": 100,
    "group.streams.min.session.timeout.ms": 100,
}
WINDOWS = (
    (commits.NeverCommits, "COMMITS_WITHIN_MS"),
    (commits.CommitsEachRecord, "SPACING_MS_MAX"),
    (connections.MetadataStorm, "WINDOW_MS"),
    (connections.ReconnectStorm, "WINDOW_MS"),
    (connections.LoginStorm, "WINDOW_MS"),
    (connections.LoginStorm, "FAILURES_WINDOW_MS"),
    (rebalances.RebalanceLoop, "WINDOW_MS"),
    (producers.ProducerPerRecord, "WINDOW_MS"),
    (producers.TinyBatches, "WINDOW_MS"),
    (reading.OpenTransaction, "SILENT_MS_MAX"),
    (records.HotPartition, "WINDOW_MS"),
    (records.HotPartition, "LEVELS_LATE_MS"),
    (typos.TopicByTypo, "CREATION_MS_MAX"),
)
TIME_LIMITS = (
    (commits.NeverCommits, "AUTO_COMMIT_MS"),
    (latency.SlowSend, "SINGLE_DELAY_MS_MIN"),
    (overhead.WaitsForEachRecord, "SPAN_MS_MIN"),
    (pace, "LATE_MS_MIN"),
    (rebalances.RebalanceBlocked, "RESPONDS_WITHIN_MS"),
    (typos.TopicByTypo, "READER_JOINS_WITHIN_MS"),
    (pace, "PATIENCE_MS_MIN"),
    (pace, "FIRST_PATIENCE_MS"),
    (trend, "GROWTH_MS_MIN"),
    (roles, "AWAY_AFTER_MS"),
    (consumers, "AWAY_AFTER_MS"),
    (unfinished.NeverFetched, "IDLE_MS"),
    (unfinished.UnreadRecords, "RUNNING_WAIT_MS_MIN"),
)
"""A correct client can exceed these limits on a busy machine. A test that expects the finding lowers the limit itself."""


@pytest.fixture
def wide_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    """Ensure that each test fits within a single analysis window and within every diagnosis's time limit, even on a slow machine."""
    for diagnosis, name in WINDOWS + TIME_LIMITS:
        monkeypatch.setattr(diagnosis, name, HOUR_MS)
    monkeypatch.setattr(starvation, "LOST_MAX_MS", HOUR_MS)


@pytest.fixture
def one_broker() -> Iterator[Lab]:
    lab = start_lab({"brokers": 1, "controllers": 1, "config": QUICK_GROUPS, "identify_processes": False})
    yield lab
    discard(lab)


@pytest.fixture
def lab(one_broker: Lab, topic: str, wide_windows: None) -> Lab:
    """A cluster with no findings and a single-partition topic for the test."""
    one_broker.create_topic(topic)
    one_broker.clear_findings()
    return one_broker


@pytest.fixture
def patients(lab: Lab, topic: str) -> Iterator[Patients]:
    with Patients(lab, topic) as clients:
        yield clients
