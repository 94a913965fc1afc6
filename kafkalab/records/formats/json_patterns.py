"""Matches the patterns of JSON Schemas in bounded time.

Python's own engine can backtrack for hours, and holds the interpreter's lock meanwhile, which freezes the window.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache, partial
from importlib import import_module
from types import SimpleNamespace
from typing import Final

import re2

TIMEOUT_S: Final = 0.5


def use_in_jsonschema() -> None:
    """The library has no option for its engine, and its helpers call ``re.search`` for four keywords of each draft."""
    for name in ("_keywords", "_legacy_keywords", "_utils"):
        vars(import_module(f"jsonschema.{name}"))["re"] = SimpleNamespace(search=_search)


def _search(pattern: str, text: str) -> object:
    """:raises TimeoutError: with the pattern."""
    try:
        return _compiled(pattern)(text)
    except TimeoutError:
        raise TimeoutError(pattern) from None


@lru_cache(maxsize=256)
def _compiled(pattern: str) -> Callable[[str], object]:
    """RE2 takes linear time. It lacks look-around and back-references, which are left to an engine with a time-out."""
    options = re2.Options()
    options.log_errors = False
    try:
        search: Callable[[str], object] = re2.compile(pattern, options).search
    except re2.error:
        import regex

        try:
            search = partial(regex.compile(pattern).search, timeout=TIMEOUT_S, concurrent=True)
        except regex.error as error:
            raise ValueError(f"{pattern}: {error}") from None
    return search
