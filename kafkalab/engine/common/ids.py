"""Identifiers: topic partitions and Kafka's 128-bit ids."""

import base64
import uuid
from typing import TYPE_CHECKING, Final, NamedTuple

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random

ZERO_UUID: Final = uuid.NIL
METADATA_TOPIC_ID: Final = uuid.UUID(int=1)
"""The topic id of ``__cluster_metadata``."""
METADATA_TOPIC: Final = "__cluster_metadata"
OFFSETS_TOPIC: Final = "__consumer_offsets"
TRANSACTIONS_TOPIC: Final = "__transaction_state"
SHARE_GROUP_STATE_TOPIC: Final = "__share_group_state"
OWN_TOPIC_PREFIX: Final = "__kafkalab"
"""The prefix of the hidden topics that KafkaLab creates for its own checks."""
INTERNAL_TOPICS: Final = frozenset({OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARE_GROUP_STATE_TOPIC})

_RESERVED_UUID_COUNT: Final = 100


class TopicPartition(NamedTuple):
    """A partition, identified by topic name."""

    topic: str
    partition: int

    def __str__(self) -> str:
        return f"{self.topic}-{self.partition}"


TopicIdPartition = tuple[uuid.UUID, int]
"""A partition, identified by topic id."""

METADATA_PARTITION: Final = TopicPartition(METADATA_TOPIC, 0)


def uuid_to_text(value: uuid.UUID) -> str:
    """Format a UUID as Kafka does: its 16 bytes in URL-safe base64 without padding (22 characters)."""
    return base64.urlsafe_b64encode(value.bytes).rstrip(b"=").decode()


def uuid_from_text(text: str) -> uuid.UUID:
    """The inverse of :func:`uuid_to_text`.

    :raises ValueError: if the string is not a valid Kafka UUID.
    """
    raw = base64.b64decode(text + "=" * (-len(text) % 4), altchars=b"-_", validate=True)
    if len(raw) != 16:
        raise ValueError(f"{text!r} decodes to {len(raw)} bytes, but an id must have 16")
    return uuid.UUID(bytes=raw)


def random_uuid(rng: Random) -> uuid.UUID:
    """Return a random id that is not reserved and whose string form does not start with ``-``."""
    while True:
        value = uuid.UUID(int=rng.getrandbits(128), version=4)
        if value.int >= _RESERVED_UUID_COUNT and not uuid_to_text(value).startswith("-"):
            return value
