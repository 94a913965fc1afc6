"""Sends trackpad gestures to widgets."""

from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QNativeGestureEvent, QPointingDevice
from PySide6.QtWidgets import QApplication, QWidget


def pinch(
    widget: QWidget, growth: float, kind: Qt.NativeGestureType = Qt.NativeGestureType.ZoomNativeGesture, at: QPoint | None = None
) -> None:
    """Send one step of a pinch. A ``growth`` of 0.5 spreads the fingers by half."""
    point = QPointF(at or widget.rect().center())
    QApplication.sendEvent(
        widget, QNativeGestureEvent(kind, QPointingDevice.primaryPointingDevice(), 2, point, point, point, growth, QPointF())
    )
