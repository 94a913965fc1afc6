"""Follows the paths in a filter through decoded data, and finds the path that was probably meant."""

import re
from collections import deque
from collections.abc import Iterator, Sequence
from typing import Any, Final, NamedTuple

from kafkalab.records.search.steps import opened
from kafkalab.records.search.syntax import QUOTED, member_path

ELEMENTS: Final = "[*]"
"""The step that stands for any array index."""
_NAME_LENGTH_MIN: Final = 4
"""Shorter names, such as ``x1`` and ``y1``, resemble each other by chance."""
_SKIPPED: Final = rf"{QUOTED}|'[^']*'|`[^`]*`|\[\?(?:[^\[\]]|\[[^\[\]]*\])*\]"
"""Literals, and conditions on array elements, whose paths start at an element."""
_PATH: Final = re.compile(rf"{_SKIPPED}|(?<![\w.&])(?P<root>key|value|headers)(?P<steps>(?:\.[\w-]+|\[[-\d:*]*\])+)")


class Path(NamedTuple):
    """The unquoted start of a path into a record."""

    root: str
    steps: tuple[str, ...]

    def __str__(self) -> str:
        return self.root + "".join(step if step == ELEMENTS else f".{step}" for step in self.steps)

    @property
    def parent(self) -> Path:
        return Path(self.root, self.steps[:-1])

    def follow(self, data: Any) -> list[Any]:
        """Return everything at this path, including nulls, given the data of its root."""
        level = [data]
        for step in self.steps:
            level = list(map(opened, level))
            if step == ELEMENTS:
                level = [element for found in level if isinstance(found, list) for element in found]
            else:
                level = [found[step] for found in level if isinstance(found, dict) and step in found]
        return level


class Member(NamedTuple):
    field: str
    name: str
    data: Any


def paths_in(field: str) -> Iterator[Path]:
    """Yield the paths into keys, values and headers that a field reads, each after its parents."""
    for found in _PATH.finditer(field):
        steps = tuple(name or ELEMENTS for name in re.findall(r"\.([\w-]+)|\[", found["steps"] or ""))
        if found["root"] == "headers" and steps and ELEMENTS not in steps:
            steps = (".".join(steps),)  # A header's name may contain dots.
        yield from (Path(found["root"], steps[: index + 1]) for index in range(len(steps)))


def members_of(field: str, samples: Sequence[Any]) -> Iterator[Member]:
    """Yield the members of the objects in a field's data, shallowest first."""
    waiting = deque((field, data) for data in samples)
    while waiting:
        parent, data = waiting.popleft()
        if isinstance(data, list):
            waiting += ((parent + ELEMENTS, element) for element in data)
        elif isinstance(data, dict):
            members = [Member(member_path(parent, name), name, content) for name, content in data.items()]
            yield from members
            waiting += ((member.field, member.data) for member in members)


def is_slip(typed: str, known: str) -> bool:
    """Whether two names differ only in case and separators, or by one added, dropped, changed or swapped letter."""
    typed, known = (re.sub(r"[-_.]", "", name.lower()) for name in (typed, known))
    if typed == known:
        return True
    if max(len(typed), len(known)) < _NAME_LENGTH_MIN:
        return False
    while typed and known and typed[0] == known[0]:
        typed, known = typed[1:], known[1:]
    while typed and known and typed[-1] == known[-1]:
        typed, known = typed[:-1], known[:-1]
    if any(map(str.isdigit, typed + known)):
        return False
    return max(len(typed), len(known)) == 1 or (len(typed) == 2 and typed == known[::-1])
