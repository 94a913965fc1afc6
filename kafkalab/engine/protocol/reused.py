"""Parts of messages that are sent many times."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from typing import Any, TypeVar

_Item = TypeVar("_Item")
_Result = TypeVar("_Result")


class ReusedArray(list[_Item]):
    """An array of nested messages that is never changed. It is encoded once in each version, and searched for errors once."""

    __slots__ = ("_derived",)

    def __init__(self, items: Iterable[_Item]) -> None:
        super().__init__(items)
        self._derived: dict[Hashable, Any] = {}

    def derived(self, key: Hashable, derive: Callable[[], _Result]) -> _Result:
        """The result of ``derive``, which is called only at the first use of the key."""
        if key not in self._derived:
            self._derived[key] = derive()
        result: _Result = self._derived[key]
        return result
