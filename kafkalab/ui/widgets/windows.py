"""Lists the app's top-level windows."""

from PySide6.QtWidgets import QApplication, QWidget


def visible_windows() -> list[QWidget]:
    """Return the visible top-level widgets."""
    return [window for window in QApplication.topLevelWidgets() if window.isVisible()]
