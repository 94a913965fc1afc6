"""Custom item data roles for cell attributes other than text."""

from typing import Final, NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, Qt

Index = QModelIndex | QPersistentModelIndex
NO_PARENT: Final = QModelIndex()

LinkRole: Final = int(Qt.ItemDataRole.UserRole) + 10
"""The ``Link`` to the row's entity."""
ToneRole: Final = int(Qt.ItemDataRole.UserRole) + 11
"""The text color, as a ``Tone`` value."""
MonoRole: Final = int(Qt.ItemDataRole.UserRole) + 12
"""Whether the cell holds numbers, which are drawn in the monospaced font."""
GlyphRole: Final = int(Qt.ItemDataRole.UserRole) + 13
"""A symbol drawn before the text."""
ColourRole: Final = int(Qt.ItemDataRole.UserRole) + 14
"""The topic's color index. The color is drawn as a small square before the text."""
NameRole: Final = int(Qt.ItemDataRole.UserRole) + 16
"""Whether the text is a name. Names that do not fit are elided in the middle."""
RemarkRole: Final = int(Qt.ItemDataRole.UserRole) + 17
"""Secondary text that follows the name in a cell, such as a status. If space is limited, this text is dropped before the name is
shortened.
"""
BriefRemarkRole: Final = int(Qt.ItemDataRole.UserRole) + 18
"""A shorter version of the cell's secondary text, used if the full text does not fit. If this is empty, the full text is elided instead."""
ExpandedRole: Final = int(Qt.ItemDataRole.UserRole) + 19
"""Whether a tree row expands automatically when its first child is added."""
SortRole: Final = int(Qt.ItemDataRole.UserRole) + 15
"""The cell's sort key."""


class Cell(NamedTuple):
    """All data needed to draw a cell. A model can return this from a ``cell(index)`` method, which saves a separate ``data()`` call for
    each Qt role.
    """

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
