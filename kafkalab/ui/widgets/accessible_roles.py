"""Gives custom-painted widgets a role for screen readers, which skip a plain ``QWidget`` as filler."""

from functools import cache
from typing import Final

from PySide6.QtCore import QObject
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QAccessibleWidget, QWidget

_ROLE: Final = "accessible_role"


def set_accessible_role(widget: QWidget, role: QAccessible.Role) -> None:
    """Set a widget's role. Call this before setting its accessible name, because Qt asks for the role only once."""
    _install_factory()
    widget.setProperty(_ROLE, role.value)


@cache
def _install_factory() -> None:
    QAccessible.installFactory(_interface_of)


def _interface_of(_class_name: str, target: QObject) -> QAccessibleWidget | None:
    role = target.property(_ROLE)
    return QAccessibleWidget(target, QAccessible.Role(role)) if role is not None and isinstance(target, QWidget) else None
