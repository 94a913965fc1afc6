"""Tunes Python's garbage collector for processes that run nodes."""

import atexit
import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

THRESHOLDS: Final = (10_000, 5, 5)
"""The garbage collection thresholds to pass to :func:`gc.set_threshold`, one per generation.

Deleted logs and closed connections are cyclic garbage that has often reached the oldest generation. With these thresholds, a full
collection is considered after about 360,000 new objects.
"""


def collect_rarely() -> None:
    """Freeze all existing objects, and run the garbage collector less often than by default.

    A node's objects are either long-lived (metadata, logs) or, for the most part, freed by reference counting. With the default
    thresholds, garbage collection took a seventh of the startup time for 1,000 partitions on three brokers, with pauses of up to 0.09 s.
    """
    gc.freeze()
    gc.set_threshold(*THRESHOLDS)
    # Skip the final garbage collection at exit. With 9,000 replicas, freeing each object would take more than a second.
    atexit.register(gc.freeze)


@contextmanager
def collecting_rarely() -> Iterator[None]:
    """Run the garbage collector less often within the ``with`` block. :func:`gc.freeze` is not used, because the process goes on to other
    work after the block and should then collect garbage normally.
    """
    before = gc.get_threshold()
    gc.set_threshold(*THRESHOLDS)
    try:
        yield
    finally:
        gc.set_threshold(*before)
