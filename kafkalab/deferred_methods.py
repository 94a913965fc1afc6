"""Compiles the methods of dataclasses when they are first called.

Python 3.11 and 3.12 compile each generated method by itself, at every start. A cluster loads 300 dataclasses, a third of them
kio's, and never prints, compares or hashes most of them. This affects the whole process, so only the program's entry point uses it.
"""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Callable
from functools import cache, partial
from typing import Any, Final

Method = Callable[..., Any]

DEFERRED: Final = frozenset({"__repr__", "__eq__", "__hash__", "__setattr__", "__delattr__"})
"""Not ``__init__``, whose signature is inspected."""


def defer_dataclass_methods() -> None:
    """Apply to the dataclasses that are defined from now on."""
    # The function is private, but these versions get only security fixes. Later ones compile a class in one step.
    if sys.version_info < (3, 13):
        names = vars(dataclasses)
        names["_create_fn"] = partial(_create, names["_create_fn"])


def _create(create: Callable[..., Method], name: str, *source: Any, **scope: Any) -> Method:
    if name not in DEFERRED:
        return create(name, *source, **scope)
    compiled = cache(partial(create, name, *source, **scope))

    def first_call(self: object, *arguments: Any) -> Any:
        for owner in type(self).__mro__:
            if vars(owner).get(name) is first_call:
                setattr(owner, name, compiled())
        return compiled()(self, *arguments)

    first_call.__name__ = name
    return first_call
