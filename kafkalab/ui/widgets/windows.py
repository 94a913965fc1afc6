"""Lists the app's top-level windows."""

import gc

from PySide6.QtWidgets import QApplication, QWidget


def visible_windows() -> list[QWidget]:
    """Return the visible top-level widgets. Use this function instead of ``QApplication.topLevelWidgets``.

    Python 3.11 can collect garbage while PySide6 is converting Qt's list of pointers. If that deletes a listed widget, the app crashes.
    """
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        return [window for window in QApplication.topLevelWidgets() if window.isVisible()]
    finally:
        if was_enabled:
            gc.enable()
