"""The UI fonts: Inter for text, DejaVu Sans Mono for numbers, and fallback fonts for symbols and Hangul.

The font files are in ``resources/fonts``. That directory is next to the package in a source checkout, and inside the package after
installation. If the files are missing, system fonts are used.
"""

from functools import cache
from typing import Final

from PySide6.QtGui import QFont, QFontDatabase

from kafkalab.common.resources import resources_dir
from kafkalab.ui.theme import tokens

UI_FAMILY: Final = "Inter"
MONO_FAMILY: Final = "DejaVu Sans Mono"
SYMBOLS_FAMILY: Final = "KafkaLab Symbols"
HANGUL_FAMILIES: Final = ("KafkaLab Hangul", "KafkaLab Hangul Rare")
"""The Hangul font families. Common syllables are included in two weights. Rare syllables are included in only one weight, which saves a
megabyte.
"""


@cache
def load_fonts() -> tuple[str, ...]:
    """Register the fonts with Qt on the first call, and return their family names. Requires a QGuiApplication."""
    folder = resources_dir()
    if folder is None:
        return ()
    families: list[str] = []
    for path in sorted((folder / "fonts").iterdir()):
        if path.suffix in (".ttf", ".otf"):
            font_id = QFontDatabase.addApplicationFont(str(path))
            if font_id >= 0:
                families += QFontDatabase.applicationFontFamilies(font_id)
    # Register the Hangul fonts as substitutes. Qt uses substitutes for missing characters even when the font family is set by a style
    # sheet.
    for family in (UI_FAMILY, MONO_FAMILY, SYMBOLS_FAMILY):
        QFont.insertSubstitutions(family, list(HANGUL_FAMILIES))
    return tuple(dict.fromkeys(families))


def _font(families: list[str], size_px: int, weight: QFont.Weight) -> QFont:
    load_fonts()
    font = QFont(families)
    font.setPixelSize(size_px)
    font.setWeight(weight)
    font.setHintingPreference(QFont.HintingPreference.PreferNoHinting)
    return font


@cache
def ui_font(size_px: int = tokens.FONT_UI_PX, *, semibold: bool = False) -> QFont:
    """The standard font for UI text."""
    font = _font([UI_FAMILY, SYMBOLS_FAMILY, "sans-serif"], size_px, QFont.Weight.DemiBold if semibold else QFont.Weight.Normal)
    # Use tabular (equal-width) digits, so that text does not shift when a number changes. Check that ``fromString`` exists first, because
    # PySide 6.8.1 cannot create a QFont.Tag.
    if hasattr(QFont.Tag, "fromString") and (tag := QFont.Tag.fromString("tnum")) is not None:
        font.setFeature(tag, 1)
    return font


@cache
def mono_font(size_px: int = tokens.FONT_UI_PX, *, bold: bool = False) -> QFont:
    """The font for offsets, addresses, times and rates."""
    font = _font([MONO_FAMILY, SYMBOLS_FAMILY, "monospace"], size_px, QFont.Weight.Bold if bold else QFont.Weight.Normal)
    font.setStyleHint(QFont.StyleHint.Monospace)
    return font


@cache
def symbol_font(size_px: int = tokens.FONT_UI_PX) -> QFont:
    """The font for glyphs such as stars and crosses."""
    return _font([SYMBOLS_FAMILY, MONO_FAMILY, UI_FAMILY], size_px, QFont.Weight.Normal)
