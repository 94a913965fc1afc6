"""Waiting for several answers that come by callback."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from typing import TypeVar

K = TypeVar("K")
V = TypeVar("V")


def gather(keys: Iterable[K], start: Callable[[K, Callable[[V], None]], None], on_done: Callable[[dict[K, V]], None]) -> None:
    """Call ``start(key, answer)`` once for each distinct key. ``on_done`` gets all answers in the order of the keys, possibly at once."""
    ordered = dict.fromkeys(keys)
    answers: dict[K, V] = {}

    def answer(key: K, value: V) -> None:
        answers[key] = value
        if len(answers) == len(ordered):
            on_done({one: answers[one] for one in ordered})

    if not ordered:
        on_done({})
    for key in ordered:
        start(key, partial(answer, key))
