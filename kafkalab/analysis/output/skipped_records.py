"""Parses the "Skipping record" lines that Kafka Streams logs. They are found in any log format, including JSON."""

import re
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry import drops
from kafkalab.analysis.telemetry.drops import DroppedRecord, DroppingOperation, ExpiredWindow

_REASONS: Final = {
    "for expired window": drops.EXPIRED_WINDOW,
    "for expired segment": drops.EXPIRED_IN_STORE,
    "for expired put": drops.EXPIRED_IN_STORE,
    "for expired delete": drops.EXPIRED_IN_STORE,
    "due to null key": drops.NULL_KEY,
    "due to null key or value": drops.NULL_KEY_OR_VALUE,
    "due to null join key or value": drops.NULL_JOIN_KEY_OR_VALUE,
    "due to null foreign key": drops.NULL_FOREIGN_KEY,
    "due to negative extracted timestamp": drops.NEGATIVE_TIMESTAMP,
    "due to deserialization error": drops.DESERIALIZATION_ERROR,
    "as partitioner returned empty partitions": drops.NO_PARTITION,
}
_LOGGERS: Final[dict[DroppingOperation, re.Pattern[str]]] = {
    "table": re.compile(r"\bKTableSource\b"),
    "aggregate": re.compile(r"\bKStream(?:\w{0,20}Aggregate|Reduce)\b"),
    "join": re.compile(r"\b(?:KStreamK|KTableK|Foreign)\w{1,20}Join|\bSubscription(?:Send|Receive)Processor"),
}
_SKIPPING: Final = re.compile(r"Skipping record ([a-z ]{1,60})\.")
_POSITION: Final = re.compile(r"topic=\[([\w.-]{1,249})\] partition=\[(\d{1,9})\] offset=\[(\d{1,18})\]", re.ASCII)
_TIME: Final = r"-?\d{1,18}"
_WINDOW: Final = re.compile(
    rf" timestamp=\[(?P<timestamp>{_TIME})\] window=\[(?P<start>{_TIME}), ?(?P<end>{_TIME})(?P<bracket>[\])])"
    rf" expiration=\[(?P<expiration>{_TIME})\] streamTime=\[(?P<stream_time>{_TIME})\]",
    re.ASCII,
)


class LoggedDrop(NamedTuple):
    reason: str
    record: DroppedRecord | None
    """None if the line gives no position."""


def read_drop(line: str) -> LoggedDrop | None:
    """Return what a line says about a dropped record, or None for any other line."""
    skipping = _SKIPPING.search(line)
    if skipping is None:
        return None
    reason = _REASONS.get(skipping[1])
    # A key or value that is quoted before the position can contain anything.
    positions = list(_POSITION.finditer(line, skipping.end()))
    if not positions:
        return None if reason is None else LoggedDrop(reason, None)
    topic, partition, offset = positions[-1].groups()
    record = DroppedRecord(topic, int(partition), int(offset), operation=_operation(line))
    if times := _WINDOW.match(line, positions[-1].end()):
        window = ExpiredWindow(
            start_ms=int(times["start"]),
            end_ms=int(times["end"]),
            is_end_included=times["bracket"] == "]",
            expiration_ms=int(times["expiration"]),
            stream_time_ms=int(times["stream_time"]),
        )
        record = record._replace(timestamp_ms=int(times["timestamp"]), window=window)
    return LoggedDrop(reason or drops.OTHER, record)


def _operation(line: str) -> DroppingOperation | None:
    return next((operation for operation, logger in _LOGGERS.items() if logger.search(line)), None)
