"""A cluster whose schema registry is emptied before each test."""

from contextlib import closing

import pytest

from kafkalab.testing.pool import start_lab
from tests.support.clients.registry_calls import RegistryCalls


@pytest.fixture(scope="module")
def lab():
    with closing(start_lab({"brokers": 1, "controllers": 1, "schema_registry": True})) as lab:
        yield lab


@pytest.fixture
def api(lab):
    assert lab.reset()
    return RegistryCalls(lab)
