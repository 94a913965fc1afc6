"""The nodes of the field tree shown next to a hex dump. Each node is a field with its byte range."""

import json
import uuid
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any, Final, NamedTuple

from kafkalab.common.texts import one_line
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.record.batch import Record

TEXT_SHOWN_MAX: Final = 200


class FieldNode(NamedTuple):
    """A node in a message's field tree. It represents a field, an array element, a record batch or a record."""

    name: str
    text: str  # the value formatted for display
    note: str  # an explanation of the value
    # The position in the original frame. For a field inside a compressed batch, the byte range is the entire compressed payload.
    start: int
    end: int
    children: Sequence[FieldNode] = ()
    value: Any = None
    record: Record | None = None  # set on a record's node and on its key, value and header nodes
    topic: str = ""  # the record's topic
    partition: int = -1  # set only on the record's root node


def path_at(nodes: Sequence[FieldNode], position: int) -> list[FieldNode]:
    """Return the field tree nodes that contain the byte at ``position``, from outermost to innermost."""
    node = next((node for node in nodes if node.start <= position < node.end), None)
    return [] if node is None else [node, *path_at(node.children, position)]


def shown_value(value: Any) -> str:
    """Format a value as one short line. Bytes are shown as text if possible, otherwise in hex."""
    if isinstance(value, bytes):
        try:
            text = value.decode()
        except UnicodeDecodeError:
            text = "\0"
        text = one_line(text) if "".join(text.split()).isprintable() else value[:TEXT_SHOWN_MAX].hex(" ")
    elif isinstance(value, uuid.UUID):
        text = uuid_to_text(value)
    else:
        text = one_line(json.dumps(value, ensure_ascii=False))
    return text if len(text) <= TEXT_SHOWN_MAX else text[:TEXT_SHOWN_MAX] + "…"


def local_time(value_ms: int) -> str:
    """Format a timestamp as local date and time; empty if it is not a valid timestamp."""
    try:
        return (
            datetime.fromtimestamp(value_ms / 1000, UTC).astimezone().replace(tzinfo=None).isoformat(" ", "milliseconds")
            if value_ms > 0
            else ""
        )
    except OverflowError, OSError, ValueError:
        return ""
