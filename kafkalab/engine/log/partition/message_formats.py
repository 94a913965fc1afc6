"""Detects records in message formats that KafkaLab does not support, so that recovery does not mistake them for corruption.

In every format, a log entry starts with an offset and a length, and stores its format version (the magic byte) at the same position.
"""

import struct
import zlib
from contextlib import closing
from pathlib import Path
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.log.disk.storage import Storage, UnreadableLog
from kafkalab.engine.log.partition.swap import OFFSET_DIGITS, offset_of
from kafkalab.engine.log.segments.segment import LOG_SUFFIX, RELATIVE_OFFSET_MAX, SWAP_SUFFIX, Segment
from kafkalab.engine.record.batch import LENGTH_FIELD_END, MAGIC

_PREFIX: Final = struct.Struct(">qiIb")
"""The start of a log entry: offset, length, CRC-32 (in formats 0 and 1) and magic byte."""
_MAGIC_POSITION: Final = _PREFIX.size - 1
_LENGTH_MIN: Final = 14
"""The length of a format 0 message that has no key or value."""

_OLD_FORMAT: Final = translatable(
    "{path} contains records in message format {magic} at byte {position}. KafkaLab reads only format 2, so this replica will remain "
    "offline. The records have not been modified. Use Apache Kafka to read them or to copy them to a new topic."
)
_UNKNOWN_FORMAT: Final = translatable(
    "{path} contains an unknown message format ({magic}) at byte {position}, so this replica will remain offline. Its records have "
    "not been modified. To read them, use the Kafka version that wrote them."
)


def check_segment_formats(storage: Storage, directory: Path) -> None:
    """Check the message format of each segment's first entry, without modifying any files. Checking the first entry is sufficient, because
    old-format records always come first in an upgraded log.

    :raises UnreadableLog: if an entry uses an unsupported message format.
    """
    for name in sorted(storage.list_dir(directory)):
        offset, suffix = offset_of(name), name[OFFSET_DIGITS:]
        if offset is None or suffix not in (LOG_SUFFIX, LOG_SUFFIX + SWAP_SUFFIX):
            continue
        size = storage.size(directory / name)
        if size and not storage.is_dir(directory / name):
            with closing(Segment(storage, directory, offset, size=size, created_ms=0, suffix=suffix.removeprefix(LOG_SUFFIX))) as segment:
                check_entry_format(segment, 0, size)


def check_entry_format(segment: Segment, position: int, file_size: int) -> None:
    """Check the message format of the entry at ``position``. Incomplete or corrupt entries are ignored, because recovery handles them.

    :raises UnreadableLog: if the entry is complete and uses an unsupported message format.
    """
    prefix = segment.file.read(position, _PREFIX.size)
    if len(prefix) < _PREFIX.size:
        return
    offset, length, checksum, magic = _PREFIX.unpack(prefix)
    size = LENGTH_FIELD_END + length
    if length < _LENGTH_MIN or position + size > file_size:
        return
    if 0 <= magic < MAGIC and zlib.crc32(segment.file.read(position + _MAGIC_POSITION, size - _MAGIC_POSITION)) == checksum:
        raise UnreadableLog(_OLD_FORMAT.format(path=segment.path(LOG_SUFFIX), magic=magic, position=position))
    if magic > MAGIC and position + size + _PREFIX.size <= file_size:
        # An unknown magic byte means either a newer format or corruption. The checksum cannot tell these apart, because it cannot be
        # verified for an unknown format. Assume a newer format only if the next entry has the same magic byte.
        next_offset, _, _, next_magic = _PREFIX.unpack(segment.file.read(position + size, _PREFIX.size))
        if next_magic == magic and segment.base_offset <= offset < next_offset <= segment.base_offset + RELATIVE_OFFSET_MAX:
            raise UnreadableLog(_UNKNOWN_FORMAT.format(path=segment.path(LOG_SUFFIX), magic=magic, position=position))
