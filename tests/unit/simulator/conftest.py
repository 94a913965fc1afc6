"""Fixtures for the simulator tests."""

import logging
from collections.abc import Iterator

import pytest


@pytest.fixture
def quiet_nodes() -> Iterator[None]:
    """Silence the verbose logs of failing nodes. The run's outcomes contain the relevant information."""
    logger = logging.getLogger("kafkalab.engine")
    level = logger.level
    logger.setLevel(logging.CRITICAL + 1)
    yield
    logger.setLevel(level)
