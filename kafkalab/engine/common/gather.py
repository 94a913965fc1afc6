"""Collects the results of several callback-based operations."""

from collections.abc import Callable, Iterable
from functools import partial


def gather[K, V](keys: Iterable[K], start: Callable[[K, Callable[[V], None]], None], on_done: Callable[[dict[K, V]], None]) -> None:
    """Start an asynchronous operation for each distinct key by calling ``start(key, callback)``.

    Once all operations have completed, ``on_done`` receives their results in key order. This can happen before ``gather`` returns.
    """
    ordered = dict.fromkeys(keys)
    answers: dict[K, V] = {}

    def answer(key: K, value: V) -> None:
        answers[key] = value
        if len(answers) == len(ordered):
            on_done({result_key: answers[result_key] for result_key in ordered})

    if not ordered:
        on_done({})
    for key in ordered:
        start(key, partial(answer, key))
