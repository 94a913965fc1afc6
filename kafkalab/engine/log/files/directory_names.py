"""Partition directory names, such as ``orders-0``, and the suffixed names that Kafka uses while moving or deleting a partition."""

import re
import uuid
from typing import Final

from kafkalab.engine.common.ids import METADATA_TOPIC, TopicPartition

DELETE_SUFFIX: Final = "-delete"
"""The suffix added to a deleted partition's directory name. The files are removed after ``file.delete.delay.ms`` or at the next startup."""
FUTURE_SUFFIX: Final = "-future"
"""The directory name suffix for a future replica, which is the copy created while a replica moves to another log directory."""
STRAY_SUFFIX: Final = "-stray"
"""The directory name suffix for a replica whose topic is not in the cluster metadata. Its files are never removed."""

NAME_LENGTH_MAX: Final = 255
"""The maximum file name length on common file systems."""

# These patterns match only the names that a broker generates. They have to be strict, because unrelated directories may have similar names.
_DELETED: Final = re.compile(r".+-\d+\.[0-9a-f]{32}-delete")
_FUTURE: Final = re.compile(r"(?P<partition>.+-\d+)\.[0-9a-f]{32}-future")
_NO_TOPIC_ID: Final = uuid.NIL


def parse_partition_name(name: str) -> TopicPartition | None:
    """Parse a partition directory name. Return None for any other name, including names with a special suffix."""
    topic, separator, number = name.rpartition("-")
    if not separator or not topic or not (number.isascii() and number.isdecimal()):
        return None
    return TopicPartition(topic, int(number))


def parse_replica_name(name: str) -> TopicPartition | None:
    """Like :func:`parse_partition_name`, but return None for the metadata log, which is managed by the Raft layer rather than the log
    manager.
    """
    tp = parse_partition_name(name)
    return None if tp is None or tp.topic == METADATA_TOPIC else tp


def parse_future_name(name: str) -> TopicPartition | None:
    """Parse the directory name of a future replica. Return None for any other name."""
    match = _FUTURE.fullmatch(name)
    return None if match is None else parse_replica_name(match["partition"])


def is_deleted_name(name: str) -> bool:
    """Whether this is the directory of a deleted partition."""
    return _DELETED.fullmatch(name) is not None


def future_name(tp: TopicPartition, topic_id: uuid.UUID | None, seed: str) -> str:
    """Generate a directory name for a future replica. The unique id in the name is derived from ``seed``, so that simulations are
    reproducible.
    """
    return f"{tp}.{_unique_id(topic_id, seed)}{FUTURE_SUFFIX}"


def retired_name(tp: TopicPartition, topic_id: uuid.UUID | None, seed: str, suffix: str) -> str:
    """Generate the directory name for a deleted or stray partition. Long topic names are truncated."""
    end = f"-{tp.partition}.{_unique_id(topic_id, seed)}{suffix}"
    return tp.topic[: NAME_LENGTH_MAX - len(end)] + end


def _unique_id(topic_id: uuid.UUID | None, seed: str) -> str:
    return uuid.uuid5(topic_id or _NO_TOPIC_ID, seed).hex
