"""Recognizes and writes the layouts that a topic's keys or values can have without a schema, apart from text and compact JSON.

A key in another layout has other bytes, so it would go to another partition, and compaction would treat it as another key.
"""

import re
from collections import Counter
from collections.abc import Sequence
from enum import StrEnum
from typing import Final

from kafkalab.analysis.schema_ids import Part
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats import FormatKind
from kafkalab.records.formats.recognising import recognise

_GUESSED_SAMPLES_MIN: Final = 4
"""How many binary samples of one size are needed if only their size points to the layout. One of them may be just a malformed record."""
_INTEGER: Final = re.compile(r"0|-?[1-9][0-9]*")


class Layout(StrEnum):
    INT16 = "int16"
    INT32 = "int32"
    INT64 = "int64"
    MESSAGE_PACK = "messagepack"
    UUID = "uuid"
    """The 16 bytes of a UUID."""
    SPACED_JSON = "spaced-json"
    """JSON with a space after each colon and comma, as Python's ``json.dumps`` writes it."""

    @property
    def integer_kind(self) -> FormatKind | None:
        return FormatKind(self) if self in (Layout.INT16, Layout.INT32, Layout.INT64) else None

    def format_for(self, data: object) -> FormatKind | None:
        """Return the format that writes the data in this layout, or None if no format does. Digits count as an integer."""
        if self is Layout.MESSAGE_PACK:
            is_structured = isinstance(data, dict | list | tuple) or (isinstance(data, str) and data.startswith(("{", "[")))
            return FormatKind.MESSAGE_PACK if is_structured else None
        is_integer = type(data) is int or (isinstance(data, str) and _INTEGER.fullmatch(data))
        return self.integer_kind if is_integer else None


_BY_SIZE: Final = {2: Layout.INT16, 4: Layout.INT32, 8: Layout.INT64, 16: Layout.UUID}


def layout_of(contents: Sequence[bytes], part: Part) -> Layout | None:
    """Return the layout that most of a topic's latest keys or values have, if any."""
    votes: Counter[Layout] = Counter()
    recognized: set[Layout] = set()
    for content in contents:
        decoded = recognise(content)
        kind = decoded.choice.kind
        if kind in (FormatKind.INT32, FormatKind.INT64, FormatKind.MESSAGE_PACK):
            layout = Layout(kind)
            recognized.add(layout)
        elif kind is FormatKind.JSON and part == "key" and decoded.text == write_json(decoded.data):
            layout = Layout.SPACED_JSON
            recognized.add(layout)
        elif kind not in (FormatKind.TEXT, FormatKind.JSON) and len(content) in _BY_SIZE:
            layout = _BY_SIZE[len(content)]
        else:
            continue
        votes[layout] += 1
    for layout, count in votes.items():
        if 2 * count > len(contents) and (layout in recognized or count >= _GUESSED_SAMPLES_MIN):
            return layout
    return None
