"""What clusters for tests have in common, whether pytest or ``kafkalab exec`` starts them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final, NamedTuple

TEST_SETTINGS: Final[Mapping[str, str]] = {"offsets.topic.num.partitions": "1", "transaction.state.log.num.partitions": "1"}
"""With Kafka's 50 partitions each, creating the internal topics would take longer than most tests."""


class NewTopic(NamedTuple):
    """The arguments of ``create_topic``; -1 takes the broker's default."""

    name: str
    partitions: int = -1
    replication_factor: int = -1


def parse_topic(text: str) -> NewTopic:
    """Read ``NAME[:PARTITIONS[:REPLICAS]]``.

    :raises ValueError: when the text has another form.
    """
    if not re.fullmatch(r"[\w.-]+(:[1-9]\d{0,3}){0,2}", text, re.ASCII):
        raise ValueError(f"{text!r} is no topic. Write NAME, NAME:PARTITIONS or NAME:PARTITIONS:REPLICAS, such as orders:3.")
    name, *numbers = text.split(":")
    return NewTopic(name, *map(int, numbers))
