"""Schemas for the requests between the controller and brokers in ZooKeeper mode. Kafka 4 and kio no longer include these schemas.

Only the latest version of each API is declared. The declarations follow the schemas in ``common/message`` in kafka-clients 3.9.2.
"""

from collections.abc import Mapping
from dataclasses import field, make_dataclass
from types import GenericAlias
from typing import Any, Final

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.layout import Schema

_Declaration = tuple[Any, Mapping[str, Any]]
"""A field's type, and the keyword arguments to pass to :func:`dataclasses.field`."""


def _of(kafka_type: str, kind: Any = int, **more: Any) -> _Declaration:
    return kind, {"metadata": {"kafka_type": kafka_type}, **more}


def _message(name: str, **declared: _Declaration) -> Schema:
    fields = [(key, kind, field(**arguments)) for key, (kind, arguments) in declared.items()]
    return make_dataclass(name, fields, namespace={"__flexible__": True}, frozen=True, kw_only=True)


def _array(name: str, **declared: _Declaration) -> _Declaration:
    return GenericAlias(tuple, (_message(name, **declared), ...)), {}


_INT8, _INT16, _INT32, _ERROR = _of("int8"), _of("int16"), _of("int32"), _of("error_code")
_BOOL, _STRING, _UUID = _of("bool", bool), _of("string", str), _of("uuid", object)
_BROKER_IDS: Final = _of("int32", tuple[int, ...])
_BROKER_EPOCH: Final = _of("int64", default=-1)
_STATE: Final = {"partition_index": _INT32, "controller_epoch": _INT32, "leader": _INT32, "leader_epoch": _INT32, "isr": _BROKER_IDS}
_SENDER: Final = {"controller_id": _INT32, "is_kraft_controller": _BOOL, "controller_epoch": _INT32, "broker_epoch": _BROKER_EPOCH}

REQUESTS: Final[Mapping[int, Schema]] = {
    ApiKey.LEADER_AND_ISR: _message(
        "LeaderAndIsrRequest",
        **_SENDER,
        type_=_INT8,
        topic_states=_array(
            "LeaderAndIsrTopicState",
            topic_name=_STRING,
            topic_id=_UUID,
            partition_states=_array(
                "LeaderAndIsrPartitionState",
                **_STATE,
                partition_epoch=_INT32,
                replicas=_BROKER_IDS,
                adding_replicas=_BROKER_IDS,
                removing_replicas=_BROKER_IDS,
                is_new=_BOOL,
                leader_recovery_state=_INT8,
            ),
        ),
        live_leaders=_array("LeaderAndIsrLiveLeader", broker_id=_INT32, host_name=_STRING, port=_INT32),
    ),
    ApiKey.STOP_REPLICA: _message(
        "StopReplicaRequest",
        **_SENDER,
        topic_states=_array(
            "StopReplicaTopicState",
            topic_name=_STRING,
            partition_states=_array(
                "StopReplicaPartitionState", partition_index=_INT32, leader_epoch=_of("int32", default=-1), delete_partition=_BOOL
            ),
        ),
    ),
    ApiKey.UPDATE_METADATA: _message(
        "UpdateMetadataRequest",
        **_SENDER,
        topic_states=_array(
            "UpdateMetadataTopicState",
            topic_name=_STRING,
            topic_id=_UUID,
            partition_states=_array(
                "UpdateMetadataPartitionState", **_STATE, zk_version=_INT32, replicas=_BROKER_IDS, offline_replicas=_BROKER_IDS
            ),
        ),
        live_brokers=_array(
            "UpdateMetadataBroker",
            id_=_INT32,
            endpoints=_array("UpdateMetadataEndpoint", port=_INT32, host=_STRING, listener=_STRING, security_protocol=_INT16),
            rack=_of("string", str | None),
        ),
        type_=(int, {"metadata": {"kafka_type": "int8", "tag": 0}, "default": 0}),
    ),
    ApiKey.CONTROLLED_SHUTDOWN: _message("ControlledShutdownRequest", broker_id=_INT32, broker_epoch=_BROKER_EPOCH),
}

RESPONSES: Final[Mapping[int, Schema]] = {
    ApiKey.LEADER_AND_ISR: _message(
        "LeaderAndIsrResponse",
        error_code=_ERROR,
        topics=_array(
            "LeaderAndIsrTopicError",
            topic_id=_UUID,
            partition_errors=_array("LeaderAndIsrPartitionError", partition_index=_INT32, error_code=_ERROR),
        ),
    ),
    ApiKey.STOP_REPLICA: _message(
        "StopReplicaResponse",
        error_code=_ERROR,
        partition_errors=_array("StopReplicaPartitionError", topic_name=_STRING, partition_index=_INT32, error_code=_ERROR),
    ),
    ApiKey.UPDATE_METADATA: _message("UpdateMetadataResponse", error_code=_ERROR),
    ApiKey.CONTROLLED_SHUTDOWN: _message(
        "ControlledShutdownResponse",
        error_code=_ERROR,
        remaining_partitions=_array("RemainingPartition", topic_name=_STRING, partition_index=_INT32),
    ),
}
