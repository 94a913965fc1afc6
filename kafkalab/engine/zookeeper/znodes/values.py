"""Encodes and decodes the data in broker, controller, topic and partition znodes.

Functions named ``*_value`` encode, and functions named ``*_of`` decode. Any ZooKeeper client can write arbitrary data, so decoders return
None for data that is invalid or cannot be represented in a metadata record.
"""

import json
import uuid
from collections.abc import Callable, Iterable, Mapping
from functools import wraps
from typing import Any, Final, NamedTuple

from kafkalab.engine.common.ids import uuid_from_text, uuid_to_text
from kafkalab.engine.metadata.image import PartitionRegistration, TopicImage
from kafkalab.engine.protocol.metadata_records import (
    LEADER_RECOVERED,
    LEADER_RECOVERING,
    NO_LEADER,
    BrokerEndpoint,
    RegisterBrokerRecord,
)
from kafkalab.engine.security.protocols import SecurityProtocol

INT_MAX: Final = 2**31 - 1
LONG_MAX: Final = 2**63 - 1
EPOCH_MAX: Final = INT_MAX - 2**20
"""The highest epoch that is accepted from a znode. A higher value can only result from a manual edit, and risks overflowing in later
elections.
"""
TEXT_BYTES_MAX: Final = 32_767
PRODUCER_ID_BLOCK_LENGTH: Final = 1_000


def or_none[**Arguments, Decoded](decode: Callable[Arguments, Decoded]) -> Callable[Arguments, Decoded | None]:
    """Decorate a decoder so that it returns None for malformed data instead of raising."""

    @wraps(decode)
    def lenient(*args: Arguments.args, **kwargs: Arguments.kwargs) -> Decoded | None:
        try:
            return decode(*args, **kwargs)
        except ValueError, LookupError, TypeError, AttributeError, RecursionError:
            return None

    return lenient


def to_json(fields: Mapping[str, Any]) -> bytes:
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False).encode()


def from_json(data: bytes | None) -> Any:
    return json.loads(data or b"")


def number(value: Any, low: int = 0, high: int = INT_MAX) -> int:
    """Validate and return an integer.

    :raises ValueError: if the value is not an integer between ``low`` and ``high``.
    """
    if type(value) is not int or not low <= value <= high:
        raise ValueError(f"not an integer from {low} to {high}")
    return value


def text(value: Any) -> str:
    """Validate and return a string.

    :raises ValueError: if the value is not a string that can be stored in a metadata record.
    """
    if not isinstance(value, str) or len(value.encode()) > TEXT_BYTES_MAX:
        raise ValueError("not a valid string for a metadata record")
    return value


def broker_ids(value: Any) -> tuple[int, ...]:
    """Validate and return a list of broker ids.

    :raises ValueError: if the value is not a list of distinct broker ids.
    """
    if not isinstance(value, list) or len(set(value)) < len(value):
        raise ValueError("not a list of distinct ids")
    return tuple(map(number, value))


# --- the cluster -------------------------------------------------------------------------------

FEATURE_VALUE: Final = to_json({"features": {}, "version": 2, "status": 1})
"""The contents of the ``/feature`` znode. It marks feature versioning as enabled but lists no features, because a ZooKeeper-mode cluster
has no finalized features.
"""


def cluster_id_value(cluster_id: str) -> bytes:
    return to_json({"version": "1", "id": cluster_id})


@or_none
def cluster_id_of(data: bytes | None) -> str:
    return text(from_json(data)["id"])


def controller_value(node_id: int, wall_ms: int, kraft_epoch: int = -1) -> bytes:
    """Encode the data of ``/controller``. ``kraft_epoch`` is the quorum epoch if a KRaft controller has taken over for a migration."""
    return to_json({"version": 2, "brokerid": node_id, "timestamp": str(wall_ms), "kraftControllerEpoch": kraft_epoch})


@or_none
def controller_of(data: bytes | None) -> tuple[int, int]:
    """Decode ``/controller`` into the controller's node id and its KRaft epoch. The epoch is -1 for a ZooKeeper-mode controller."""
    fields = from_json(data)
    return number(fields["brokerid"]), number(fields.get("kraftControllerEpoch", -1), -1)


@or_none
def controller_epoch_of(data: bytes | None) -> int:
    return number(int(data or b""), 0, EPOCH_MAX)


def producer_id_block_value(broker_id: int, next_producer_id: int) -> bytes:
    start = max(0, next_producer_id - PRODUCER_ID_BLOCK_LENGTH)
    return to_json({"version": 1, "broker": broker_id, "block_start": str(start), "block_end": str(next_producer_id - 1)})


@or_none
def next_producer_id_of(data: bytes | None) -> int:
    return number(int(text(from_json(data)["block_end"])), 0, LONG_MAX - 1) + 1


# --- brokers -----------------------------------------------------------------------------------


def broker_value(endpoints: Iterable[BrokerEndpoint], rack: str | None, wall_ms: int) -> bytes:
    """Encode a broker registration. ``host`` and ``port`` are set from the first plaintext listener, for compatibility with
    legacy tools.
    """
    points = list(endpoints)
    plain = next((point for point in points if point.security_protocol == SecurityProtocol.PLAINTEXT), None)
    return to_json(
        {
            "features": {},
            "listener_security_protocol_map": {point.name: SecurityProtocol(point.security_protocol).name for point in points},
            "endpoints": [f"{point.name}://{f'[{point.host}]' if ':' in point.host else point.host}:{point.port}" for point in points],
            **({} if rack is None else {"rack": rack}),
            "jmx_port": -1,
            "port": -1 if plain is None else plain.port,
            "host": None if plain is None else plain.host,
            "version": 5,
            "timestamp": str(wall_ms),
        }
    )


@or_none
def broker_of(name: str, data: bytes | None, czxid: int) -> RegisterBrokerRecord:
    """Decode a znode under ``/brokers/ids`` into a broker registration record. The broker is initially fenced.

    The znode's creation zxid is used as the broker epoch.
    """
    fields = from_json(data)
    protocols = fields.get("listener_security_protocol_map", {})
    points = []
    for endpoint in fields["endpoints"]:
        listener, address = text(endpoint).split("://")
        host, port = address.rsplit(":", 1)
        protocol = SecurityProtocol[protocols.get(listener, listener)]
        points.append(
            BrokerEndpoint(name=listener, host=host.strip("[]"), port=number(int(port), 0, 65_535), security_protocol=int(protocol))
        )
    if not points or str(int(name)) != name:
        raise ValueError("not a valid broker registration")
    rack = fields.get("rack")
    return RegisterBrokerRecord(
        broker_id=number(int(name)),
        incarnation_id=uuid.UUID(int=czxid),
        broker_epoch=czxid,
        end_points=tuple(points),
        rack=None if rack is None else text(rack),
    )


@or_none
def log_dir_event_of(data: bytes | None) -> int:
    """Decode a log directory failure notification, and return the id of the broker that sent it."""
    return number(from_json(data)["broker"])


# --- topics and partitions ---------------------------------------------------------------------


class StoredReplicas(NamedTuple):
    """A partition's replica assignment, as stored in the topic znode."""

    replicas: tuple[int, ...]
    adding: tuple[int, ...] = ()
    removing: tuple[int, ...] = ()

    @classmethod
    def of(cls, partition: PartitionRegistration) -> StoredReplicas:
        return cls(partition.replicas, partition.adding_replicas, partition.removing_replicas)


class StoredTopic(NamedTuple):
    """The decoded contents of a topic znode."""

    topic_id: uuid.UUID | None
    """The topic id. None for format versions before 3, which legacy tools still write."""
    partitions: tuple[StoredReplicas, ...]

    @classmethod
    def of(cls, topic: TopicImage) -> StoredTopic:
        return cls(topic.topic_id, tuple(StoredReplicas.of(partition) for _, partition in sorted(topic.partitions.items())))


class StoredState(NamedTuple):
    """The decoded contents of a partition's state znode. The znode's version serves as the partition epoch."""

    leader: int
    leader_epoch: int
    isr: tuple[int, ...]
    recovery_state: int = LEADER_RECOVERED

    @classmethod
    def of(cls, partition: PartitionRegistration) -> StoredState:
        return cls(partition.leader, partition.leader_epoch, partition.isr, partition.leader_recovery_state)


def topic_value(topic: StoredTopic) -> bytes:
    assert topic.topic_id is not None, "a topic is written with its id"
    rows = list(enumerate(topic.partitions))
    return to_json(
        {
            "partitions": {index: row.replicas for index, row in rows},
            "topic_id": uuid_to_text(topic.topic_id),
            "adding_replicas": {index: row.adding for index, row in rows if row.adding},
            "removing_replicas": {index: row.removing for index, row in rows if row.removing},
            "version": 3,
        }
    )


@or_none
def topic_of(data: bytes | None) -> StoredTopic:
    fields = from_json(data)
    lists = fields["partitions"], fields.get("adding_replicas", {}), fields.get("removing_replicas", {})
    rows = tuple(
        StoredReplicas(*(broker_ids(by_partition.get(str(index), [])) for by_partition in lists)) for index in range(len(lists[0]))
    )
    if not rows or not all(row.replicas and {*row.adding, *row.removing} <= {*row.replicas} for row in rows):
        raise ValueError("partitions must be numbered from 0, and each must have replicas")
    return StoredTopic(uuid_from_text(fields["topic_id"]) if "topic_id" in fields else None, rows)


def state_value(state: StoredState, controller_epoch: int) -> bytes:
    fields = {"controller_epoch": controller_epoch, "leader": state.leader, "version": 1, "leader_epoch": state.leader_epoch}
    recovery = {} if state.recovery_state == LEADER_RECOVERED else {"leader_recovery_state": state.recovery_state}
    return to_json({**fields, "isr": state.isr, **recovery})


@or_none
def state_of(data: bytes | None) -> StoredState:
    fields = from_json(data)
    return StoredState(
        number(fields["leader"], NO_LEADER),
        number(fields["leader_epoch"], 0, EPOCH_MAX),
        broker_ids(fields["isr"]),
        number(fields.get("leader_recovery_state", LEADER_RECOVERED), LEADER_RECOVERED, LEADER_RECOVERING),
    )


@or_none
def listed_partitions_of(data: bytes | None) -> dict[tuple[str, int], tuple[int, ...]]:
    """Decode a request znode under ``/admin``. Return the requested replicas for each partition in the request."""
    rows = from_json(data)["partitions"]
    return {(text(row["topic"]), number(row["partition"])): broker_ids(row.get("replicas", [])) for row in rows}
