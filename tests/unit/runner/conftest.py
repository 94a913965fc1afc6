"""One cluster for each module's programs."""

from contextlib import closing

import pytest

from kafkalab import Lab
from kafkalab.runner.background import BackgroundRuns
from kafkalab.testing.defaults import TEST_SETTINGS


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS) as lab:
        yield lab


@pytest.fixture
def background(lab):
    with closing(BackgroundRuns(lab.control_url, lab.control_token)) as runs:
        yield runs
