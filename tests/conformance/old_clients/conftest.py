"""Cluster fixtures for testing the API versions removed in Kafka 4.0. There is one cluster for each mode that supports those versions."""

from collections.abc import Iterator

import pytest

from kafkalab import Lab
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clusters.retention import LATE_RETENTION

MODES = {"zookeeper": {"zookeeper": 1}, "kraft": {"controllers": 1, "kafka_version": "2.8"}}


@pytest.fixture(scope="module", params=MODES)
def mode(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture(scope="module")
def shared_lab(mode: str) -> Iterator[Lab]:
    with Lab(brokers=1, config={**TEST_SETTINGS, **LATE_RETENTION}, **MODES[mode]) as running:
        yield running


@pytest.fixture
def lab(shared_lab: Lab, topic: str) -> Iterator[Lab]:
    shared_lab.create_topic(topic, partitions=1)
    yield shared_lab
    shared_lab.clear_rules()
