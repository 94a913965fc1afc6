"""Caching for message parts that are sent repeatedly."""

from collections.abc import Callable, Hashable, Iterable
from typing import Any, TypeVar

_Item = TypeVar("_Item")
_Result = TypeVar("_Result")


class ReusedArray(list[_Item]):
    """An array of nested messages that is shared by many outgoing messages. The array caches its error codes and its encoding for each API
    version, so it must not be modified.
    """

    __slots__ = ("_derived",)

    def __init__(self, items: Iterable[_Item]) -> None:
        super().__init__(items)
        self._derived: dict[Hashable, Any] = {}

    def derived(self, key: Hashable, derive: Callable[[], _Result]) -> _Result:
        """Return the cached value for ``key``, calling ``derive`` to compute it on first use."""
        if key not in self._derived:
            self._derived[key] = derive()
        result: _Result = self._derived[key]
        return result
