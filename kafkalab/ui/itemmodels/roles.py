"""Roles of item models for what a cell has besides its text."""

from __future__ import annotations

from typing import Final, NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, Qt

Index = QModelIndex | QPersistentModelIndex
NO_PARENT: Final = QModelIndex()

LinkRole: Final = int(Qt.ItemDataRole.UserRole) + 10
"""The ``Link`` to the thing in the row."""
ToneRole: Final = int(Qt.ItemDataRole.UserRole) + 11
"""The ``Tone`` in which the text is drawn."""
MonoRole: Final = int(Qt.ItemDataRole.UserRole) + 12
"""Whether the cell holds figures, which are drawn in the monospaced font."""
GlyphRole: Final = int(Qt.ItemDataRole.UserRole) + 13
"""A sign drawn before the text."""
ColourRole: Final = int(Qt.ItemDataRole.UserRole) + 14
"""The index of a topic's colour, drawn as a small square before the text."""
NameRole: Final = int(Qt.ItemDataRole.UserRole) + 16
"""Whether the text is a name, which is elided in the middle."""
RemarkRole: Final = int(Qt.ItemDataRole.UserRole) + 17
"""The end of the text that follows a name, such as its state. It is left out before the name is shortened."""
BriefRemarkRole: Final = int(Qt.ItemDataRole.UserRole) + 18
"""What replaces a remark that has no room; empty if that is cut instead."""
SortRole: Final = int(Qt.ItemDataRole.UserRole) + 15
"""The value by which a column sorts."""


class Cell(NamedTuple):
    """All that is needed to draw a cell. A model with a method ``cell(index)`` is asked once for it, instead of once per role."""

    text: str
    tone: str
    is_mono: bool
    is_name: bool
    alignment: int
    colour: int | None = None
    glyph: str = ""
    remark: str = ""


LEFT: Final = Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft
RIGHT: Final = Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight
