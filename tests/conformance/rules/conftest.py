"""One small cluster per test file. Each test starts with no rules."""

from collections.abc import Iterator

import pytest

from kafkalab import Lab
from kafkalab.testing.defaults import TEST_SETTINGS
from tests.support.clusters.retention import LATE_RETENTION

QUICK = {
    **TEST_SETTINGS,
    **LATE_RETENTION,
    "group.consumer.min.heartbeat.interval.ms": "100",
    "group.consumer.heartbeat.interval.ms": "100",
}


@pytest.fixture(scope="package")
def shared_lab() -> Iterator[Lab]:
    with Lab(brokers=1, controllers=1, config=QUICK) as running:
        yield running


@pytest.fixture
def lab(shared_lab: Lab) -> Iterator[Lab]:
    yield shared_lab
    shared_lab.clear_rules()
