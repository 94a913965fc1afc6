"""A base for the many frozen dataclasses that each start imports."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields
from functools import cache
from operator import attrgetter
from typing import Any


class ByFields:
    """Equality, hash and text as a dataclass has them, for dataclasses with ``eq=False, repr=False``.

    ``dataclass`` compiles these three methods anew for each class, which is two fifths of the time that the class takes to import.
    """

    __slots__ = ()

    def __eq__(self, other: object) -> bool:
        if type(other) is not type(self):
            return NotImplemented
        kind: Any = type(self)
        compared = _compared(kind)
        return compared(self) == compared(other)

    def __hash__(self) -> int:
        kind: Any = type(self)
        return hash(_compared(kind)(self))

    def __repr__(self) -> str:
        kind: Any = type(self)
        return f"{kind.__qualname__}({', '.join(f'{one.name}={getattr(self, one.name)!r}' for one in fields(kind) if one.repr)})"


@cache
def _compared(kind: Any) -> Callable[[object], object]:
    names = [one.name for one in fields(kind) if one.compare]
    return attrgetter(*names) if names else lambda _: ()
