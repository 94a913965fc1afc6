"""Runs a loop of uvloop one turn at a time, with libuv's functions for embedding a loop in another.

uvloop hands out the address of its ``uv_loop_t``, but has no methods for these functions.
"""

from __future__ import annotations

import asyncio
import ctypes
import sys
from collections.abc import Callable
from functools import partial
from typing import Final, NamedTuple

_RUN_NOWAIT: Final = 2
_VERSION_MIN: Final = 0x01_2D_00
"""From 1.45 on the timeout is zero while a new socket is not watched yet."""


class Embedding(NamedTuple):
    """A loop that is not running, for one thread at a time."""

    descriptor: int
    """Readable when a socket of the loop is ready, or another thread has posted a callback."""
    run_turn: Callable[[], object]
    """Runs what is due, without waiting."""
    timeout_ms: Callable[[], int]
    """The time until the next turn is due although no socket is ready; -1 for never."""


def embedding_of(loop: asyncio.AbstractEventLoop) -> Embedding | None:
    """None for other loops, and outside Linux: not every system can wait for a loop's descriptor."""
    uvloop = sys.modules.get("uvloop.loop") if sys.platform == "linux" else None
    if uvloop is None or not isinstance(loop, uvloop.Loop):
        return None
    try:
        # PyDLL keeps Python's global lock, which each callback would otherwise have to take again.
        library = ctypes.PyDLL(uvloop.__file__)
        if library.uv_version() < _VERSION_MIN:
            return None
        pointer_in = ctypes.PYFUNCTYPE(ctypes.c_void_p, ctypes.py_object, ctypes.c_char_p)(("PyCapsule_GetPointer", ctypes.pythonapi))
        address = ctypes.c_void_p(pointer_in(uvloop.libuv_get_loop_t_ptr(loop), None))
        return Embedding(
            library.uv_backend_fd(address), partial(library.uv_run, address, _RUN_NOWAIT), partial(library.uv_backend_timeout, address)
        )
    except (AttributeError, OSError, ValueError):
        return None  # This build does not export the functions.
