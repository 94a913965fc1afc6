"""Detects layout feedback loops, which keep a layout from ever stabilizing."""

from typing import Final

from PySide6.QtCore import QCoreApplication, QEvent, QObject

PASSES_MAX = 40
"""A layout request moves up one parent per pass, so this must exceed the depth of the widget tree."""


class _LayoutRequests(QObject):
    def __init__(self) -> None:
        super().__init__()
        self.receivers: set[str] = set()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.LayoutRequest:
            self.receivers.add(f"{type(watched).__name__} in {type(watched.parent()).__name__}")
        return False


LAPTOP_SIZE: Final = (1264, 624)
"""The first size of the window on a 1920 x 1080 screen at 150%: 1280 x 720, less the taskbar, the title bar and the borders."""


def unstable_layouts() -> list[str]:
    """Run all pending layout passes, and return the widgets that still request another one."""
    app, requests = QCoreApplication.instance(), _LayoutRequests()
    assert app is not None
    for _ in range(PASSES_MAX):
        app.sendPostedEvents(None, QEvent.Type.LayoutRequest.value)
    app.installEventFilter(requests)
    app.sendPostedEvents(None, QEvent.Type.LayoutRequest.value)
    app.removeEventFilter(requests)
    return sorted(requests.receivers)
