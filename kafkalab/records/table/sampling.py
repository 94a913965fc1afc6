"""Finds the fields that some records have."""

from collections import deque
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any, Final

from kafkalab.records.search.paths import ELEMENTS
from kafkalab.records.search.steps import opened
from kafkalab.records.search.syntax import member_path

MEMBERS_MAX: Final = 400
"""How many members of one key or value are looked at, shallowest first."""
FIELDS_MAX: Final = 2000
PATH_CHARACTERS_MAX: Final = 240


def sampled_fields(root: str, column: Sequence[Any]) -> dict[str, dict[int, Any]]:
    """Return the paths in some keys, values or headers. Each has the data at that path by row, unless it is null."""
    found: dict[str, dict[int, Any]] = {}
    for row, data in enumerate(column):
        for path, member in islice(_members(root, data), MEMBERS_MAX):
            if path in found or len(found) < FIELDS_MAX:
                values = found.setdefault(path, {})
                if member is not None:
                    values[row] = member
    return found


def _members(root: str, data: Any) -> Iterator[tuple[str, Any]]:
    """Yield the members of objects, also in JSON strings. An array's first element stands for all of them."""
    waiting = deque([(root, opened(data))])
    while waiting:
        parent, data = waiting.popleft()
        if isinstance(data, list) and data and len(parent) <= PATH_CHARACTERS_MAX:
            waiting.append((parent + ELEMENTS, data[0]))
        elif isinstance(data, dict):
            for name, member in data.items():
                if len(path := member_path(parent, name)) <= PATH_CHARACTERS_MAX:
                    waiting.append((path, opened(member)))
                    yield waiting[-1]
