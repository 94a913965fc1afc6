"""Distinguishes interrupted appends from corruption of fully written records. Recovery can safely discard an interrupted append."""

from typing import Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.disk.storage import DataFile
from kafkalab.engine.log.files.damaged_files import chunks_from
from kafkalab.engine.record.batch import HEADER_BYTES, LENGTH_FIELD_END, MAGIC, read_header, validate

_TORN_BYTES_MAX: Final = 16 * 1024 * 1024
"""An interrupted append is assumed to leave at most this many invalid bytes at the end of a segment. If there are more, the data is treated
as corrupt and is backed up.
"""


def is_zero_filled(file: DataFile, position: int) -> bool:
    """Whether a file contains only zeros from ``position`` to the end."""
    return all(chunk.count(0) == len(chunk) for chunk in chunks_from(file, position))


def is_torn_tail(file: DataFile, position: int, size: int, expected_offset: int) -> bool:
    """Whether the last ``size`` bytes of a file look like an interrupted append: either all zeros, or an incomplete batch with the expected
    offset.
    """
    if size < HEADER_BYTES or is_zero_filled(file, position):
        return True
    if size > _TORN_BYTES_MAX:
        return False
    tail = file.read(position, size)
    header = read_header(tail)
    if header.magic != MAGIC or header.base_offset != expected_offset or header.size_bytes <= size or header.last_offset_delta < 0:
        return False
    # A corrupt length field can make a complete batch look truncated, and the checksum does not cover that field. To detect this case,
    # check whether another batch follows or whether the available bytes already form a valid batch.
    if tail.find(header.next_offset.to_bytes(8), HEADER_BYTES) >= 0:
        return False
    try:
        validate(tail, 0, header._replace(batch_length=size - LENGTH_FIELD_END))
    except ApiError:
        return True
    return False
