"""Cuts a stored batch down to a range of offsets. To a client, the result looks like a compacted batch."""

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import VARLONG_BYTES_MAX, BatchHeader, read_header, read_varint, rebuild, records_payload, validate
from kafkalab.engine.record.compression import compress


def cut_batch(batch: bytes, start_offset: int, end_offset: int) -> bytes:
    """Return a batch with only the records from ``start_offset`` to before ``end_offset``, or nothing if it has none of them.

    A corrupt batch is returned unchanged, because a new checksum would hide the damage from the client.
    """
    header = read_header(batch)
    if header.base_offset >= end_offset:
        return b""
    if header.last_offset < end_offset:
        return batch
    try:
        validate(batch, 0, header)
        kept = _encoded_records(batch, header, range(start_offset, end_offset))
    except ApiError, IndexError:
        return batch
    if not kept:
        return b""
    # Clients continue after the header's last offset. With the stored one, they would skip the rest of the batch.
    header = header._replace(record_count=len(kept), last_offset_delta=max(kept) - header.base_offset)
    payload = b"".join(kept.values())
    if header.codec:
        payload = compress(header.codec, payload)
    return rebuild(header, payload, attributes=header.attributes, max_timestamp=header.max_timestamp)


def _encoded_records(batch: bytes, header: BatchHeader, offsets: range) -> dict[int, bytes]:
    """Return the bytes of a batch's records in a range, keyed by offset."""
    payload = bytes(records_payload(batch, 0, header))
    records = {}
    start = 0
    for _ in range(header.record_count):
        length, attributes_at = read_varint(payload, start)
        _, offset_at = read_varint(payload, attributes_at + 1, VARLONG_BYTES_MAX)
        offset_delta, _ = read_varint(payload, offset_at)
        offset = header.base_offset + offset_delta
        if offset >= offsets.stop:
            break
        end = attributes_at + length
        if offset in offsets:
            records[offset] = payload[start:end]
        start = end
    return records
