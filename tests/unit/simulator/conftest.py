"""Fixtures for the simulator tests."""

from collections.abc import Iterator

import pytest

from kafkalab.cluster.loggers import silent_cluster


@pytest.fixture
def quiet_nodes() -> Iterator[None]:
    """Silence the verbose logs of failing nodes. The run's outcomes contain the relevant information."""
    with silent_cluster():
        yield
