"""Validates batches before they are appended: client batches on the leader, and replicated batches on a follower.

The header and checksum of a client batch are always checked. Records are fully parsed if the batch is small or a config requires a
per-record check. Otherwise only their lengths and timestamps are parsed. An incorrect maximum timestamp in the header is corrected.
"""

from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.config import LONG_MAX, RECORD_BYTES_MAX, LogConfig
from kafkalab.engine.record.batch import (
    CODEC_MASK,
    DELETE_HORIZON_BIT,
    HEADER_BYTES,
    LENGTH_FIELD_END,
    LOG_APPEND_TIME_BIT,
    MAGIC,
    NO_TIMESTAMP,
    TRANSACTIONAL_BIT,
    BatchHeader,
    iter_headers,
    read_header,
    rebuild,
    validate,
    validate_client_batch,
)
from kafkalab.engine.record.checks import RecordShape, check_pieces, check_record_bounds, check_records, shapes_of
from kafkalab.engine.record.compression import (
    CODEC_BY_NAME,
    Codec,
    LargeRecords,
    compress,
    compress_pieces,
    decompress,
    decompressed_pieces,
)

RECORDS_WALKED_IN_FULL_MAX: Final = 24
WHOLE_BYTES_MAX: Final = 16 * 1024 * 1024
"""The size limit for decompressing a batch all at once. Larger batches are decompressed and validated in chunks to bound memory usage."""
RECORD_ERRORS_MAX: Final = 3
INVALID_TIMESTAMPS: Final = "One or more records have been rejected due to invalid timestamp"
MAGIC_AT: Final = 16
OLD_RECORD_BYTES_MIN: Final = 14
"""The record overhead in message format 0. Kafka uses this value as the minimum valid batch length in all formats."""


class InvalidRecords(ApiError):
    """Raised when a batch contains invalid records. Produce responses list these records in version 8 and later."""

    def __init__(self, error: Errors, message: str, record_errors: list[tuple[int, str]]) -> None:
        super().__init__(error, message)
        self.record_errors = record_errors


class NotOneBatch(ApiError):
    """Raised when a client's data for a partition does not consist of exactly one batch."""


class TrailingBytes(Exception):
    """Raised when a client's batch is followed by extra bytes that do not form a batch. Kafka ignores such bytes."""

    def __init__(self, batch_bytes: int) -> None:
        super().__init__(batch_bytes)
        self.batch_bytes = batch_bytes
        """The size of the batch, excluding the trailing bytes."""


class UnexpectedOffset(ApiError):
    """Raised when the offsets of fetched batches do not continue from the end of the follower's log. Retrying does not help, because the
    leader would return the same batches.
    """

    def __init__(self, message: str) -> None:
        super().__init__(Errors.CORRUPT_MESSAGE, message)


def check_client_batch(data: bytes, config: LogConfig, *, zstd_allowed: bool) -> BatchHeader:
    """Validate the header and checksum of the batch in ``data``, and return the header.

    :raises ApiError: with the error to return to the client.
    :raises TrailingBytes: if extra bytes follow the batch.
    """
    size = len(data)
    if size < HEADER_BYTES:
        raise _batch_count_error()
    header = read_header(data)
    if header.magic != MAGIC:
        _size_of_batch(data, 0)
        raise NotOneBatch(Errors.INVALID_RECORD, "Produce requests are only allowed to contain record batches with magic version 2")
    if LENGTH_FIELD_END + header.batch_length != size and header.batch_length >= HEADER_BYTES - LENGTH_FIELD_END:
        behind = header.size_bytes
        if behind < size and _size_of_batch(data, behind) is None:
            raise TrailingBytes(behind)
        raise _batch_count_error()
    if size > config.max_message_bytes:
        raise _too_large(size, config)
    validate(data, 0, header)
    validate_client_batch(header)
    codec = header.codec
    if codec and codec > Codec.ZSTD:
        raise ApiError(Errors.INVALID_RECORD, f"Unknown compression type id: {codec}")
    if not zstd_allowed and codec == Codec.ZSTD:
        raise ApiError(
            Errors.UNSUPPORTED_COMPRESSION_TYPE, "Produce requests with a version below 7 are not allowed to use ZStandard compression"
        )
    return header


def prepare_client_batch(data: bytes, header: BatchHeader, config: LogConfig, now_ms: int, where: object = "") -> tuple[bytes, BatchHeader]:
    """Validate the records and return the batch to append. If necessary, the batch is recompressed or stamped with the log append time.

    :param where: identifies the partition in error messages.
    :raises ApiError: with the error to return to the client.
    """
    log_append_time = config.log_append_time
    compacted = config.compacted
    # A client should not set the LogAppendTime bit. As in Kafka, the bit is cleared if the topic uses CreateTime, and the batch is rejected
    # if the topic uses LogAppendTime.
    claims_append_time = header.is_log_append_time
    timestamp_min: int | None = None
    if not log_append_time and not claims_append_time and now_ms > config.message_timestamp_before_max_ms:
        timestamp_min = now_ms - config.message_timestamp_before_max_ms

    codec = header.codec
    # Uncompressed records are validated in place to avoid a copy.
    payload, at = (_decompressed(codec, data), 0) if codec else (data, HEADER_BYTES)
    if codec and (limit := config.max_decompressed_message_bytes) < (RECORD_BYTES_MAX if payload is None else len(payload)):
        _reject_large_records(data, header, limit)
    must_reject = False
    in_full = compacted or timestamp_min is not None or header.record_count <= RECORDS_WALKED_IN_FULL_MAX
    if payload is None:
        pieces = decompressed_pieces(codec, data[HEADER_BYTES:])
        max_timestamp, must_reject = check_pieces(pieces, header, in_full=in_full, keys_required=compacted, timestamp_min=timestamp_min)
    elif in_full:
        max_timestamp, must_reject = check_records(payload, header, at=at, keys_required=compacted, timestamp_min=timestamp_min)
    else:
        max_timestamp = check_record_bounds(payload, header, at)
    if claims_append_time:
        max_timestamp = header.max_timestamp
        must_reject = True
    elif max_timestamp > LONG_MAX:
        raise ApiError(Errors.INVALID_RECORD, f"Invalid record: it cannot have the timestamp {max_timestamp}")
    if must_reject or (not log_append_time and max_timestamp > now_ms + config.message_timestamp_after_max_ms):
        _reject_invalid_records(data, header, config, now_ms, where)

    wanted = config.compression_type
    recompress = wanted != "producer" and CODEC_BY_NAME[wanted] != codec
    if not recompress and not log_append_time and not claims_append_time and max_timestamp == header.max_timestamp:
        return data, header
    # Clear all other attribute bits, which have no meaning in a client batch.
    attributes = header.attributes & (CODEC_MASK | TRANSACTIONAL_BIT | DELETE_HORIZON_BIT)
    block = data[HEADER_BYTES:]
    if recompress:
        codec = CODEC_BY_NAME[wanted]
        attributes = attributes & TRANSACTIONAL_BIT | codec
        block = _recompressed(payload if header.codec else block, codec, header, block, config)
    if log_append_time:
        attributes |= LOG_APPEND_TIME_BIT
        max_timestamp = now_ms
    prepared = rebuild(header, block, attributes=attributes, max_timestamp=max_timestamp)
    if len(prepared) > config.max_message_bytes:
        raise _too_large(len(prepared), config)
    return prepared, read_header(prepared)


def check_leader_batches(data: bytes | memoryview, next_offset: int, tp: TopicPartition) -> list[tuple[int, BatchHeader]]:
    """Validate the batches that a follower fetched, and return their positions and headers. A trailing partial batch is ignored.

    :raises ApiError: CORRUPT_MESSAGE for an invalid batch.
    :raises UnexpectedOffset: if the offsets are below ``next_offset`` or are not increasing.
    """
    batches = []
    for pos, header in iter_headers(data):
        validate(data, pos, header)
        if header.base_offset < next_offset:
            raise UnexpectedOffset(f"{tp}: out-of-order offset {header.base_offset} after offset {next_offset - 1}")
        next_offset = header.next_offset
        if next_offset > LONG_MAX:
            raise UnexpectedOffset(f"{tp}: offset overflow after offset {header.last_offset}")
        batches.append((pos, header))
    return batches


def _decompressed(codec: int, data: bytes) -> bytes | None:
    """Decompress a batch's records. Return None if they are too large to hold in memory."""
    try:
        return decompress(codec, data[HEADER_BYTES:], bytes_max=WHOLE_BYTES_MAX)
    except LargeRecords:
        return None


def _recompressed(payload: bytes | None, codec: int, header: BatchHeader, block: bytes, config: LogConfig) -> bytes:
    """Recompress the records with a different codec. ``payload`` is None if the batch is too large to decompress all at once."""
    level = _level(codec, config)
    if payload is not None:
        return compress(codec, payload, level=level)
    packed = compress_pieces(codec, decompressed_pieces(header.codec, block), level=level, bytes_max=config.max_message_bytes)
    if packed is None:
        raise _too_large(f"more than {config.max_message_bytes}", config)
    return packed


def _reject_large_records(data: bytes, header: BatchHeader, limit: int) -> None:
    for record in shapes_of(data, 0, header):
        if record.size_bytes > limit:
            message = f"Invalid record size: {record.size_bytes} exceeds the configured maximum record size of {limit}."
            raise ApiError(Errors.INVALID_RECORD, message)


def _reject_invalid_records(data: bytes, header: BatchHeader, config: LogConfig, now_ms: int, where: object) -> None:
    """Validate each record's key and then its timestamp, and reject the batch if any record is invalid.

    :raises InvalidRecords: listing the invalid records.
    """
    log_append_time, compacted = config.log_append_time, config.compacted
    earliest = now_ms - config.message_timestamp_before_max_ms
    latest = now_ms + config.message_timestamp_after_max_ms
    error = Errors.INVALID_RECORD
    errors: list[tuple[int, str]] = []
    for index, record in enumerate(shapes_of(data, 0, header)):
        if compacted and record.key_bytes < 0:
            errors.append((index, f"Compacted topic cannot accept message without key in topic partition {where}"))
        elif not log_append_time and record.timestamp != NO_TIMESTAMP:
            if not earliest <= record.timestamp <= latest:
                error = Errors.INVALID_TIMESTAMP
                message = f"Timestamp {record.timestamp} of message with offset {record.offset} is out of range."
                errors.append((index, f"{message} The timestamp should be within [{earliest}, {latest}]"))
        elif header.is_log_append_time:
            error = Errors.INVALID_TIMESTAMP
            message = f"Invalid timestamp type in message {_shown(record)}."
            errors.append((index, f"{message} Producer should not set timestamp type to LogAppendTime."))
    if error == Errors.INVALID_TIMESTAMP:
        raise InvalidRecords(error, INVALID_TIMESTAMPS, errors)
    if errors:
        shown = ", ".join(f"RecordError(batchIndex={index}, message='{sentence}')" for index, sentence in errors[:RECORD_ERRORS_MAX])
        raise InvalidRecords(
            error,
            f"One or more records have been rejected due to {len(errors)} record errors in total, "
            f"and only showing the first three errors at most: [{shown}]",
            errors,
        )


def _shown(record: RecordShape) -> str:
    sizes = f"key={max(0, record.key_bytes)} bytes, value={max(0, record.value_bytes)} bytes"
    return f"DefaultRecord(offset={record.offset}, timestamp={record.timestamp}, {sizes})"


def _size_of_batch(data: bytes, position: int) -> int | None:
    """Return the size of the batch at ``position``, or None if the batch is incomplete. This applies the same checks that Kafka applies to
    the records in a request.

    :raises ApiError: CORRUPT_MESSAGE if the batch length or magic byte is invalid.
    """
    left = len(data) - position
    if left < LENGTH_FIELD_END:
        return None
    length = int.from_bytes(data[position + LENGTH_FIELD_END - 4 : position + LENGTH_FIELD_END], "big", signed=True)
    if length < OLD_RECORD_BYTES_MIN:
        raise ApiError(Errors.CORRUPT_MESSAGE, f"Record size {length} is less than the minimum record overhead ({OLD_RECORD_BYTES_MIN})")
    if left <= MAGIC_AT:
        return None
    magic = int.from_bytes(data[position + MAGIC_AT : position + MAGIC_AT + 1], "big", signed=True)
    if not 0 <= magic <= MAGIC:
        raise ApiError(Errors.CORRUPT_MESSAGE, f"Invalid magic found in record: {magic}")
    size = LENGTH_FIELD_END + length
    return size if size <= left else None


def _level(codec: int, config: LogConfig) -> int | None:
    if codec == Codec.GZIP:
        return config.compression_gzip_level
    if codec == Codec.LZ4:
        return config.compression_lz4_level
    if codec == Codec.ZSTD:
        return config.compression_zstd_level
    return None


def _batch_count_error() -> ApiError:
    return NotOneBatch(Errors.INVALID_RECORD, "Produce requests must have exactly one record batch per partition")


def _too_large(size: int | str, config: LogConfig) -> ApiError:
    return ApiError(
        Errors.MESSAGE_TOO_LARGE,
        f"The record batch size in the append is {size} bytes which exceeds the maximum configured value of {config.max_message_bytes}.",
    )
