import pytest

from kafkalab import Lab
from kafkalab.testing.defaults import TEST_SETTINGS


@pytest.fixture(scope="module")
def lab():
    with Lab(brokers=1, controllers=1, combined=True, control=True, config=TEST_SETTINGS) as lab:
        lab.create_topic("orders", 1)
        yield lab
