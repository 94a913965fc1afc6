"""Makes the imports at the start of a command cheaper. This affects the whole process, so only the command line uses it."""

from __future__ import annotations

import builtins
import gc
import importlib
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def modules_that_stay() -> Iterator[None]:
    """Exclude modules that are imported here from garbage collection, which makes full collections a third faster."""
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.enable()


def import_qt_without_hook() -> None:
    """Import PySide6, and remove its hook for ``from __feature__ import …``, which KafkaLab does not use.

    The hook reads and keeps the source of every module that is imported later: 0.1 s and 9 MB before the window is painted.
    """
    plain_import = builtins.__import__
    importlib.import_module("PySide6.QtCore")
    builtins.__import__ = plain_import
