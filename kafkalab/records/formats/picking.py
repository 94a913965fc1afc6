"""The types of the quick path, which decodes only the wanted fields of a key or value.

A *picker* returns data in which each wanted path leads to the same as in the full decoder's data. It checks the structure of the other
fields, but not the limits on their size. Whenever it is unsure, it returns ``UNREAD``.
"""

from collections.abc import Callable, Iterable
from typing import Any, Final

from kafkalab.analysis.schema_ids import SchemaHeader

type Wanted = dict[str, Wanted]
"""The wanted members of an object. A member that wants nothing in particular is wanted as a whole."""

Picker = Callable[[bytes, SchemaHeader | None], Any]
"""Takes a key or value, and the header that names its schema. Never raises."""
PayloadPicker = Callable[[bytes], Any]
"""Takes the data without its schema id. It raises ``FormatError`` only if the full decoder would too."""

UNREAD: Final = object()
"""The full decoder must read this key or value."""
DEPTH_MAX: Final = 8
"""Anything below this depth is decoded as a whole."""


def wanted_by(paths: Iterable[tuple[str, ...]]) -> Wanted:
    """Merge paths, none of which is empty."""
    wanted: Wanted = {}
    # A shorter path comes later, and replaces the parts that longer paths want of its member.
    for path in sorted(paths, key=len, reverse=True):
        *parents, name = path[:DEPTH_MAX]
        level = wanted
        for parent in parents:
            level = level.setdefault(parent, {})
        level[name] = {}
    return wanted


def pick_nothing(content: bytes, header: SchemaHeader | None = None) -> Any:
    return UNREAD
