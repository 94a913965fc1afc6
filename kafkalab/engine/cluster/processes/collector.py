"""Tunes Python's garbage collector for processes that run nodes."""

from __future__ import annotations

import atexit
import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

THRESHOLDS: Final = (20_000, 20, 100)
"""How many new objects start a collection of the youngest generation, and how many of those one of the next, and so on."""


def collect_rarely() -> None:
    """Exclude all present objects from collections, and collect less often than Python's default.

    The objects of a node live long (metadata, logs) or are freed by their reference count; cycles are rare. With Python's
    thresholds, a start with 1,000 partitions on three brokers spent a seventh of its time on collections, the longest 0.09 s.
    """
    gc.freeze()
    gc.set_threshold(*THRESHOLDS)
    # The last collection would free the objects of 9,000 replicas one by one, which delays the exit by more than a second.
    atexit.register(gc.freeze)


@contextmanager
def collecting_rarely() -> Iterator[None]:
    """Collect less often while the block runs. No objects are excluded, because the process does other things afterwards."""
    before = gc.get_threshold()
    gc.set_threshold(*THRESHOLDS)
    try:
        yield
    finally:
        gc.set_threshold(*before)
