"""Tells from a record's format which of Kafka Connect's internal topics it is in. The topics' names are configurable."""

import json
import re
from contextlib import suppress
from enum import StrEnum
from typing import Any, Final

import msgspec

CONFIG_KEY: Final = re.compile(r"(connector|target-state|commit|restart-connector|task)-(.+)|session-key", re.DOTALL)
STATUS_KEY: Final = re.compile(r"status-(?:connector-(.+)|task-(.+)-(\d{1,9})|topic-([^:]+):connector-(.+))", re.DOTALL)
MALFORMED: Final = (ValueError, OverflowError, TypeError, KeyError, AttributeError, RecursionError, msgspec.DecodeError)
"""What reading a record in another format can raise."""


class Store(StrEnum):
    """Identifies one of Connect's internal topics. The enum value is the suffix of the client id that workers use to access the topic.

    The config topic is listed first, because its records determine which passwords must be masked.
    """

    CONFIGS = "configs"
    STATUSES = "statuses"
    OFFSETS = "offsets"


def store_of(key: bytes | None, value: bytes | None) -> Store | None:
    """Determine from a record's format which internal topic it belongs to."""
    text = (key or b"").decode(errors="replace")
    with suppress(*MALFORMED):
        if STATUS_KEY.fullmatch(text):
            return Store.STATUSES
        if CONFIG_KEY.fullmatch(text):
            fields = json.loads(value or b"{}").keys()
            return Store.CONFIGS if fields & {"properties", "algorithm", "tasks", "state", "include-tasks"} else None
        read_offset_key(text)
        return Store.OFFSETS
    return None


def read_offset_key(key: str) -> tuple[str, dict[str, Any] | None]:
    """Return the connector and the source partition that a key of the offset topic names."""
    return msgspec.json.decode(key, type=tuple[str, dict[str, Any] | None])
