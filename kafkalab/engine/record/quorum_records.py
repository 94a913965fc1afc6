"""The control records KRAFT_VERSION and KRAFT_VOTERS, which keep the voter set in the metadata log (KIP-853)."""

import uuid
from collections.abc import Sequence
from typing import Any, NamedTuple

from kio.schema.k_raft_version_record.v0.data import KRaftVersionRecord
from kio.schema.voters_record.v0.data import VotersRecord

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import ZERO_UUID
from kafkalab.engine.protocol.compiler import compile_reader, compile_writer, read_with, write_with
from kafkalab.engine.protocol.layout import Schema, layout_of_schema
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.control import ControlType, encode_key


class VoterRecord(NamedTuple):
    """One voter in a KRAFT_VOTERS record."""

    voter_id: int
    directory_id: uuid.UUID
    endpoints: tuple[tuple[str, str, int], ...]
    """The voter's endpoints, as (listener name, host, port) tuples."""
    min_version: int
    max_version: int


def encode_kraft_version(level: int) -> bytes:
    """Encode the value of a KRAFT_VERSION record."""
    return write_with(compile_writer(layout_of_schema(KRaftVersionRecord)), {"k_raft_version": level})


def decode_kraft_version(value: bytes | None) -> int:
    """Decode the value of a KRAFT_VERSION record.

    :raises ApiError: INVALID_RECORD when the value is malformed.
    """
    return int(_decode(KRaftVersionRecord, value).k_raft_version)


def encode_voters(voters: Sequence[VoterRecord]) -> bytes:
    """Encode the value of a KRAFT_VOTERS record."""
    rows = [
        {
            "voter_id": voter.voter_id,
            "voter_directory_id": voter.directory_id,
            "endpoints": [{"name": name, "host": host, "port": port} for name, host, port in voter.endpoints],
            "k_raft_version_feature": {"min_supported_version": voter.min_version, "max_supported_version": voter.max_version},
        }
        for voter in voters
    ]
    return write_with(compile_writer(layout_of_schema(VotersRecord)), {"voters": rows})


def decode_voters(value: bytes | None) -> list[VoterRecord]:
    """Decode the value of a KRAFT_VOTERS record.

    :raises ApiError: INVALID_RECORD when the value is malformed.
    """
    return [
        VoterRecord(
            voter.voter_id,
            voter.voter_directory_id or ZERO_UUID,
            tuple((endpoint.name, endpoint.host, endpoint.port) for endpoint in voter.endpoints),
            voter.k_raft_version_feature.min_supported_version,
            voter.k_raft_version_feature.max_supported_version,
        )
        for voter in _decode(VotersRecord, value).voters
    ]


def _decode(schema: Schema, value: bytes | None) -> Any:
    if value is None:
        raise ApiError(Errors.INVALID_RECORD, f"A {schema.__name__} must have a value")
    try:
        return read_with(compile_reader(layout_of_schema(schema)), value)[0]
    except DecodeError as error:
        raise ApiError(Errors.INVALID_RECORD, f"A {schema.__name__} cannot be decoded: {error}") from None


def control_batch(controls: Sequence[tuple[ControlType, bytes]], *, base_offset: int, epoch: int, timestamp_ms: int) -> bytes:
    """Encode the given control records as a batch for the metadata log."""
    records = [Record(base_offset + index, timestamp_ms, encode_key(kind), value) for index, (kind, value) in enumerate(controls)]
    return build_batch(records, base_offset=base_offset, leader_epoch=epoch, control=True)
