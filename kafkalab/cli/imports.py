"""Speeds up the imports that run when a command starts. The optimizations affect the whole process, so only the CLI uses this module."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def long_lived_imports() -> Iterator[None]:
    """Exclude the modules imported inside this context from garbage collection. This speeds up full collections by about a third."""
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.enable()
