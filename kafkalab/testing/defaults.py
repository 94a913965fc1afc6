"""Defaults for the test clusters started by pytest and ``kafkalab exec``."""

from collections.abc import Mapping
from typing import Final

TEST_SETTINGS: Final[Mapping[str, str]] = {"offsets.topic.num.partitions": "1", "transaction.state.log.num.partitions": "1"}
"""Broker configs that make the internal topics small. With Kafka's default of 50 partitions each, creating these topics would take longer
than most tests.
"""
