"""Checks that the system can show the UI before it starts, because Qt aborts the process if it cannot."""

import ctypes
import shutil
import sys
from collections.abc import Mapping
from typing import Final

from kafkalab.cli.qt_libraries import PACKAGE_BY_LIBRARY, can_load_x11_plugin, missing_libraries
from kafkalab.common.old_macos import too_old_for_window

WAY_OUT: Final = "Start KafkaLab in a desktop session, or run a headless cluster: kafkalab {command}"


def no_display(environment: Mapping[str, str], headless_command: str = "serve") -> str | None:
    """Explain why the UI cannot be shown and how to fix the problem. Return None if the UI can be shown."""
    if (why := too_old_for_window(headless_command)) is not None:
        return why
    # Only Qt's xcb platform plugin on Linux needs an X server.
    if sys.platform != "linux" or environment.get("QT_QPA_PLATFORM", "") not in ("", "xcb") or environment.get("WAYLAND_DISPLAY"):
        return None
    display = environment.get("DISPLAY")
    if not display:
        return f"There is no display: DISPLAY is not set. {WAY_OUT.format(command=headless_command)}"
    if not _is_reachable(display):
        return f"The display {display} is not responding. {WAY_OUT.format(command=headless_command)}"
    return None if can_load_x11_plugin() else _what_to_install()


def no_qt(error: ImportError, headless_command: str = "serve") -> str | None:
    """If the error is caused by a missing system library that Qt needs, return instructions for the user. Otherwise, return None."""
    # Match on the "Qt" prefix. When an extension module fails to load, the error contains only its unqualified name, such as QtGui.
    if isinstance(error, ModuleNotFoundError) or not (error.name or "").startswith("Qt"):
        return None
    advice = f"Install the system package for that library, or run a headless cluster: kafkalab {headless_command}"
    return _what_to_install() or f"Qt cannot be loaded: {error}. {advice}"


def _what_to_install() -> str | None:
    """Name all missing system libraries at once. The loader stops at the first."""
    libraries = missing_libraries() if sys.platform == "linux" else set()
    if not libraries:
        return None
    problem = "Qt cannot be loaded, because system libraries are missing."
    packages = sorted({PACKAGE_BY_LIBRARY[name][-1] for name in libraries & PACKAGE_BY_LIBRARY.keys()})
    if packages and shutil.which("apt-get"):
        return f"{problem} Install them:\n  sudo apt-get update && sudo apt-get install {' '.join(packages)}"
    return f"{problem} Install the packages that provide them: {', '.join(sorted(libraries))}"


def _is_reachable(display: str) -> bool:
    try:
        xcb = ctypes.CDLL("libxcb.so.1")
    except OSError:
        return True  # Missing libraries are reported separately.
    xcb.xcb_connect.restype = ctypes.c_void_p
    connection = ctypes.c_void_p(xcb.xcb_connect(display.encode(), None))
    has_error = bool(xcb.xcb_connection_has_error(connection))
    xcb.xcb_disconnect(connection)
    return not has_error
