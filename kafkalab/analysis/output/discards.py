"""Reads the records that Spring's error handlers say they have discarded."""

import re
from typing import Final

from kafkalab.analysis.telemetry.evidence import OffsetRange

RANGES_MAX: Final = 50
ANNOUNCEMENT: Final = re.compile(r"Records discarded: |Backoff .{1,300}? exhausted for ")
"""Only the default recoverers log these. One that writes dead letters replaces them, and logs neither."""
_RECORD: Final = re.compile(r"([A-Za-z0-9._-]{1,249})-(\d{1,9})@(\d{1,18})(,|\s*$|\")")


def discarded_in(line: str, *, may_be_cut: bool) -> tuple[OffsetRange, ...]:
    """Return the records in a line such as ``Records discarded: orders-0@4,orders-0@5`` or ``Backoff … exhausted for orders-0@4``.

    :param may_be_cut: whether the line may have lost its end, and with it some digits of its last offset.
    """
    announcement = ANNOUNCEMENT.search(line)
    if announcement is None:
        return ()
    records = line[announcement.end() :]
    ranges: list[OffsetRange] = []
    position = 0
    while found := _RECORD.match(records, position):
        if may_be_cut and found.end() == len(records) and found[4] != ",":
            break
        offset = int(found[3])
        record = OffsetRange(found[1], int(found[2]), offset, offset + 1)
        last = ranges[-1] if ranges else None
        if last is not None and (last.topic, last.partition, last.end_offset) == (record.topic, record.partition, offset):
            record = record._replace(start_offset=ranges.pop().start_offset)
        ranges.append(record)
        position = found.end()
    return tuple(ranges[:RANGES_MAX])
