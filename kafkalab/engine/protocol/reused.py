"""Caching for message parts that are sent repeatedly."""

from collections.abc import Callable, Hashable, Iterable
from typing import Any


class ReusedArray[Item](list[Item]):
    """An array of nested messages that is shared by many outgoing messages. The array caches its error codes and its encoding for each API
    version, so it must not be modified.
    """

    __slots__ = ("_derived",)

    def __init__(self, items: Iterable[Item]) -> None:
        super().__init__(items)
        self._derived: dict[Hashable, Any] = {}

    def derived[Result](self, key: Hashable, derive: Callable[[], Result]) -> Result:
        """Return the cached value for ``key``, calling ``derive`` to compute it on first use."""
        if key not in self._derived:
            self._derived[key] = derive()
        result: Result = self._derived[key]
        return result
