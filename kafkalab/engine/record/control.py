"""Control records, which coordinators and quorum leaders write to the log.

A control batch contains one record, whose key specifies its type. Unknown types are decoded as None so that readers can skip them.
Malformed data raises an error.
"""

import struct
from dataclasses import dataclass
from enum import IntEnum
from typing import Final

from kio.schema.leader_change_message.v0.data import LeaderChangeMessage

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.protocol.compiler import compile_writer, write_with
from kafkalab.engine.protocol.layout import layout_of_schema
from kafkalab.engine.record.batch import Record, build_batch

_KEY: Final = struct.Struct(">hh")
_MARKER: Final = struct.Struct(">hi")


class ControlType(IntEnum):
    """The type of a control record. It is stored in the second field of the record's key."""

    ABORT = 0
    COMMIT = 1
    LEADER_CHANGE = 2
    SNAPSHOT_HEADER = 3
    SNAPSHOT_FOOTER = 4
    KRAFT_VERSION = 5
    KRAFT_VOTERS = 6


@dataclass(frozen=True, slots=True)
class LeaderChange:
    """The first record of each epoch in the metadata log. It lists the leader, all voters, and the voters that granted their vote."""

    leader_id: int
    voters: tuple[int, ...]
    granting_voters: tuple[int, ...]


def encode_key(control_type: ControlType) -> bytes:
    return _KEY.pack(0, control_type)


def decode_key(key: bytes | None) -> ControlType | None:
    """Decode the control record type from a key. Return None for an unknown (newer) type.

    :raises ApiError: INVALID_RECORD if the key is malformed.
    """
    if key is None or len(key) < _KEY.size:
        raise ApiError(Errors.INVALID_RECORD, "The key of a control record must have at least four bytes")
    _version, number = _KEY.unpack_from(key)
    return ControlType(number) if number in ControlType._value2member_map_ else None


def encode_leader_change(change: LeaderChange) -> bytes:
    body = {
        "leader_id": change.leader_id,
        "voters": [{"voter_id": voter_id} for voter_id in change.voters],
        "granting_voters": [{"voter_id": voter_id} for voter_id in change.granting_voters],
    }
    return write_with(compile_writer(layout_of_schema(LeaderChangeMessage)), body)


def encode_end_transaction_marker(coordinator_epoch: int) -> bytes:
    return _MARKER.pack(0, coordinator_epoch)


def end_transaction_batch(producer_id: int, producer_epoch: int, *, is_commit: bool, coordinator_epoch: int, timestamp_ms: int) -> bytes:
    """Build the control batch that commits or aborts a transaction in a partition."""
    key = encode_key(ControlType.COMMIT if is_commit else ControlType.ABORT)
    record = Record(0, timestamp_ms, key, encode_end_transaction_marker(coordinator_epoch))
    return build_batch([record], producer_id=producer_id, producer_epoch=producer_epoch, control=True, transactional=True)


def decode_end_transaction_marker(value: bytes | None) -> int:
    """Decode an ABORT or COMMIT marker and return its coordinator epoch.

    :raises ApiError: INVALID_RECORD when the value is malformed.
    """
    if value is None or len(value) < _MARKER.size:
        raise ApiError(Errors.INVALID_RECORD, "The value of a transaction marker must have six bytes")
    return int(_MARKER.unpack_from(value)[1])
