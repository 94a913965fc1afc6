"""The types of the quick path, which decodes only the wanted fields of many keys or values at a time.

A *picker* returns data in which each wanted path leads to the same as in the full decoder's data. It checks the structure of the other
fields, but not the limits on their size. Whenever it is unsure, it returns ``UNREAD``.
"""

from collections.abc import Callable, Hashable, Iterable
from typing import Any, Final

from kafkalab.analysis.schema_ids import SchemaHeader

type Wanted = dict[str, Wanted]
"""The wanted members of an object. A member that wants nothing in particular is wanted as a whole."""

Picker = Callable[[list[bytes], SchemaHeader | None], list[Any]]
"""Takes keys or values, and the header that names the schema of them all. Returns one result for each, and never raises."""
PayloadPicker = Callable[[list[bytes]], list[Any]]
"""Like a picker, for data without its schema id. A result may also be ``MISMATCH``."""

UNREAD: Final = object()
"""The full decoder must read this key or value."""
MISMATCH: Final = object()
"""The data does not fit the schema, and the full decoder would say so too."""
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


def pick_nothing(contents: list[bytes]) -> list[Any]:
    return [UNREAD] * len(contents)


def pick_by_start(contents: list[bytes], size: int, pick: Callable[[list[bytes], bytes], list[Any]]) -> list[Any]:
    """Call ``pick`` once for all the contents that start with the same ``size`` bytes."""
    # Usually all of them do, and comparing them is faster than slicing each.
    if contents and (start := min(contents)[:size]) == max(contents)[:size]:
        return pick(contents, start)
    return pick_in_groups(contents, [content[:size] for content in contents], pick)


def pick_in_groups[Item, Key: Hashable](items: list[Item], keys: list[Key], pick: Callable[[list[Item], Key], list[Any]]) -> list[Any]:
    """Call ``pick`` once for all the items that have the same key, and return its results in the items' order."""
    if not keys:
        return []
    if keys.count(keys[0]) == len(keys):
        return pick(items, keys[0])
    groups: dict[Key, list[Item]] = {}
    for item, key in zip(items, keys, strict=True):
        groups.setdefault(key, []).append(item)
    results = {key: iter(pick(group, key)) for key, group in groups.items()}
    return [next(results[key]) for key in keys]
