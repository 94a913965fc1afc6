"""A pytest plugin that keeps the warnings of other packages from failing a test.

Every warning is an error, unless another installed package causes it: the package issues it about its own code, raises an exception in its
own thread or finalizer, or drops a socket that it opened. A warning about how we call a package is attributed to our code, and still fails.
"""

import importlib.metadata
import inspect
import re
import socket
import sys
import threading
import traceback
import warnings
from collections.abc import Callable, Iterable
from functools import cache
from types import FrameType
from typing import Any, Final

import pytest

OURS: Final = frozenset({"kafkalab", "tests"})
REPORTERS: Final = frozenset({"pytest", "_pytest"})
"""pytest warns about our tests, and on behalf of any thread or finalizer."""
_sockets_of_others: set[int] = set()
"""Object IDs, because the garbage collector clears weak references before it finalizes a socket."""


class OtherPackageWarning(Warning):
    """Another package raised an exception that no caller could catch."""


@cache
def other_packages() -> frozenset[str]:
    """The import names of the installed packages, except KafkaLab and pytest."""
    names = filter(str.isidentifier, importlib.metadata.packages_distributions())
    return frozenset(names) - OURS - REPORTERS


def is_opened_by_other_package(opened: socket.socket) -> bool:
    return id(opened) in _sockets_of_others


def _package(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__", "")).partition(".")[0]


def _is_called_by_other_package(frame: FrameType | None) -> bool:
    """Whether the nearest caller outside the standard library belongs to another package."""
    while frame is not None and _package(frame) in sys.stdlib_module_names:
        frame = frame.f_back
    return frame is not None and _package(frame) in other_packages()


def _are_all_of_other_packages(frames: Iterable[FrameType]) -> bool:
    packages = set(map(_package, frames)) - sys.stdlib_module_names
    return bool(packages) and packages <= other_packages()


def _sparing_other_packages(hook: Callable[[Any], object]) -> Callable[[Any], None]:
    """Wrap the hook for uncaught exceptions in threads or finalizers."""

    def report(uncaught: Any) -> None:
        frames = (frame for frame, _ in traceback.walk_tb(uncaught.exc_traceback))
        # The filters have judged a warning already, and its traceback is only that of the code that the collector interrupted.
        if not issubclass(uncaught.exc_type, Warning) and _are_all_of_other_packages(frames):
            text = "".join(traceback.format_exception(uncaught.exc_type, uncaught.exc_value, uncaught.exc_traceback))
            warnings.warn(text, OtherPackageWarning, stacklevel=1)
        else:
            hook(uncaught)

    return report


def _track_sockets(patches: pytest.MonkeyPatch) -> None:
    """Close the sockets that other packages drop. Python would blame whichever code happens to run during the collection."""
    initialize = socket.socket.__init__
    finalize = socket.socket.__del__

    def initialize_and_note(self: socket.socket, *args: Any, **named: Any) -> None:
        _sockets_of_others.discard(id(self))
        initialize(self, *args, **named)
        if _is_called_by_other_package(inspect.currentframe().f_back):
            _sockets_of_others.add(id(self))

    def close_or_finalize(self: socket.socket) -> None:
        if is_opened_by_other_package(self):
            _sockets_of_others.discard(id(self))
            self.close()
        finalize(self)

    patches.setattr(socket.socket, "__init__", initialize_and_note)
    patches.setattr(socket.socket, "__del__", close_or_finalize)


# Last, so that pytest has installed its own hooks.
@pytest.hookimpl(trylast=True)
def pytest_sessionstart(session: pytest.Session) -> None:
    config = session.config
    names = "|".join(map(re.escape, sorted(other_packages())))
    config.addinivalue_line("filterwarnings", rf"default:::({names})(\.|$)")
    config.addinivalue_line("filterwarnings", f"default::{__name__}.{OtherPackageWarning.__name__}")
    # kafka-python reads its schemas with a deprecated function, whose second warning Python attributes to the standard library.
    config.addinivalue_line("filterwarnings", "ignore:(read|open)_text is deprecated:DeprecationWarning")
    config.addinivalue_line("filterwarnings", "error:unclosed <(socket|ssl):ResourceWarning")
    patches = pytest.MonkeyPatch()
    config.add_cleanup(patches.undo)
    patches.setattr(sys, "unraisablehook", _sparing_other_packages(sys.unraisablehook))
    patches.setattr(threading, "excepthook", _sparing_other_packages(threading.excepthook))
    _track_sockets(patches)
