"""Converts a theme to a Qt palette and style sheet, and follows the system's light or dark mode."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QColor, QPalette
from PySide6.QtWidgets import QApplication

from kafkalab.ui.language import translatable
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import load_fonts, ui_font
from kafkalab.ui.theme.panel_style import build_panel_sheet
from kafkalab.ui.theme.tokens import DARK, LIGHT, THEMES, Theme

CHOICES: Final = {
    "system": translatable("System"),
    "light": translatable("Light"),
    "dark": translatable("Dark"),
    "contrast-light": translatable("High contrast, light"),
    "contrast-dark": translatable("High contrast, dark"),
}


def system_theme() -> Theme:
    """The theme that matches the system's setting."""
    hints = QApplication.styleHints()
    is_dark = hints.colorScheme() == Qt.ColorScheme.Dark
    # The contrast preference is available in Qt 6.10 and later.
    if hasattr(hints, "accessibility") and hints.accessibility().contrastPreference() == Qt.ContrastPreference.HighContrast:
        return tokens.CONTRAST_DARK if is_dark else tokens.CONTRAST_LIGHT
    return DARK if is_dark else LIGHT


def chosen_theme(choice: str) -> Theme:
    """Return the theme with this name, or the system theme if the name is not recognized."""
    return THEMES.get(choice) or system_theme()


def build_palette(theme: Theme) -> QPalette:
    """Build the Qt palette, which is used by widgets that the style sheet does not cover."""
    palette = QPalette()
    roles = {
        QPalette.ColorRole.Window: theme.panel,
        QPalette.ColorRole.WindowText: theme.text,
        QPalette.ColorRole.Base: theme.panel,
        QPalette.ColorRole.AlternateBase: theme.raised,
        QPalette.ColorRole.Text: theme.text,
        QPalette.ColorRole.Button: theme.raised,
        QPalette.ColorRole.ButtonText: theme.text,
        QPalette.ColorRole.BrightText: theme.error,
        QPalette.ColorRole.ToolTipBase: theme.raised,
        QPalette.ColorRole.ToolTipText: theme.text,
        QPalette.ColorRole.PlaceholderText: theme.muted,
        QPalette.ColorRole.Highlight: theme.selection,
        QPalette.ColorRole.HighlightedText: theme.text,
        QPalette.ColorRole.Link: theme.accent,
        QPalette.ColorRole.LinkVisited: theme.accent,
        QPalette.ColorRole.Light: theme.raised,
        QPalette.ColorRole.Midlight: theme.line,
        QPalette.ColorRole.Mid: theme.line,
        QPalette.ColorRole.Dark: theme.line,
        QPalette.ColorRole.Shadow: theme.bg,
    }
    for role, colour in roles.items():
        palette.setColor(role, QColor(colour))
    for role in (QPalette.ColorRole.WindowText, QPalette.ColorRole.Text, QPalette.ColorRole.ButtonText):
        palette.setColor(QPalette.ColorGroup.Disabled, role, QColor(theme.off))
    return palette


def build_style_sheet(theme: Theme) -> str:
    """The application's style sheet."""
    t = theme
    return f"""
* {{ outline: none; }}
/* Qt would take a name such as <img src=…> for markup, also in the labels that it makes itself. */
QLabel, QToolTip {{ qproperty-textFormat: PlainText; }}
QDialogButtonBox {{ dialogbuttonbox-buttons-have-icons: 0; }}
QMainWindow, QDialog {{ background: {t.panel}; color: {t.text}; }}
QMainWindow::separator {{ background: {t.line}; width: 1px; height: 1px; }}
QMainWindow::separator:hover {{ background: {t.accent}; }}
QWidget {{ color: {t.text}; }}
QToolTip {{ background: {t.raised}; color: {t.text}; border: 1px solid {t.line}; padding: 4px 6px; }}
QMenuBar {{ background: {t.panel}; color: {t.text}; padding: 2px 6px; }}
QMenuBar::item {{ padding: 4px 10px; border-radius: {tokens.RADIUS_FIELD}px; background: transparent; }}
QMenuBar::item:selected {{ background: {t.selection}; }}
QMenu {{ background: {t.panel}; color: {t.text}; border: 1px solid {t.line}; padding: 4px; }}
QMenu::item {{ padding: 5px 24px 5px 12px; border-radius: {tokens.RADIUS_FIELD}px; }}
QMenu::item:selected {{ background: {t.selection}; }}
QMenu::item:disabled {{ color: {t.off}; }}
QMenu::separator {{ height: 1px; background: {t.line}; margin: 4px 8px; }}
QDockWidget {{ color: {t.muted}; font-size: {tokens.FONT_CAPITALS_PX}px; font-weight: 600; }}
QDockWidget > QWidget {{ background: {t.panel}; }}
QDockWidget::title {{ background: {t.panel}; padding: 8px {tokens.DOCK_PADDING}px 4px {tokens.DOCK_PADDING}px; text-align: left; }}
QTabBar {{ background: {t.panel}; }}
QTabBar::tab {{ background: transparent; color: {t.muted}; padding: 8px 14px 7px 14px; border: none;
    border-bottom: 2px solid transparent; }}
QTabBar::tab:selected {{ color: {t.text}; font-weight: 600; border-bottom: 2px solid {t.accent}; }}
QTabBar::tab:hover:!selected {{ color: {t.text}; }}
QTabBar::tab:focus {{ background: {t.selection}; }}
QTabWidget::pane {{ border: none; border-top: 1px solid {t.line}; background: {t.bg}; }}
QPushButton, QToolButton {{ background: {t.raised}; color: {t.text}; border: 1px solid {t.line};
    border-radius: {tokens.RADIUS_FIELD}px; padding: 0 12px; min-height: {tokens.BUTTON_HEIGHT - 2}px; }}
QToolButton {{ padding: 0 6px; }}
QLineEdit QToolButton {{ min-height: 0; padding: 0; border: none; background: transparent; }}
QPushButton:hover, QToolButton:hover {{ border-color: {t.muted}; }}
QPushButton:pressed, QToolButton:pressed {{ background: {t.selection}; }}
QPushButton:focus, QToolButton:focus {{ border: 2px solid {t.accent}; padding: 0 11px; }}
QToolButton:focus {{ padding: 0 5px; }}
QPushButton:disabled, QToolButton:disabled {{ color: {t.off}; background: transparent; }}
QPushButton:default {{ border-color: {t.accent}; }}
QToolButton[flat="true"], QPushButton[flat="true"] {{ background: transparent; border-color: transparent; }}
QLineEdit, QPlainTextEdit, QTextEdit, QComboBox, QAbstractSpinBox {{ background: {t.raised}; color: {t.text};
    border: 1px solid {t.line}; border-radius: {tokens.RADIUS_FIELD}px; padding: 0 8px; selection-background-color: {t.accent};
    selection-color: {t.panel}; placeholder-text-color: {t.off if t in (tokens.CONTRAST_DARK, tokens.CONTRAST_LIGHT) else t.muted}; }}
QLineEdit, QComboBox, QAbstractSpinBox {{ min-height: {tokens.FIELD_HEIGHT - 2}px; }}
QLineEdit:focus, QPlainTextEdit:focus, QTextEdit:focus, QComboBox:focus, QAbstractSpinBox:focus {{ border-color: {t.accent}; }}
QComboBox QAbstractItemView {{ background: {t.panel}; border: 1px solid {t.line}; selection-background-color: {t.selection}; }}
QAbstractItemView {{ background: {t.panel}; color: {t.text}; border: none; alternate-background-color: {t.panel};
    selection-background-color: {t.selection}; selection-color: {t.text}; }}
QAbstractItemView::item {{ min-height: {tokens.ROW_HEIGHT}px; }}
QAbstractItemView::item:hover {{ background: {t.raised}; }}
QAbstractItemView::item:selected {{ background: {t.selection}; color: {t.text}; }}
QHeaderView {{ background: {t.panel}; }}
QHeaderView::section {{ background: {t.panel}; color: {t.muted}; border: none; border-bottom: 1px solid {t.line}; padding: 4px 8px; }}
QScrollBar:vertical {{ background: transparent; width: 10px; margin: 0; }}
QScrollBar:horizontal {{ background: transparent; height: 10px; margin: 0; }}
QScrollBar::handle {{ background: {t.line}; border-radius: 3px; min-height: 24px; min-width: 24px; margin: 2px; }}
QScrollBar::handle:hover {{ background: {t.off}; }}
QScrollBar::add-line, QScrollBar::sub-line {{ width: 0; height: 0; }}
QScrollBar::add-page, QScrollBar::sub-page {{ background: transparent; }}
QAbstractScrollArea::corner {{ background: transparent; border: none; }}
QStatusBar {{ background: {t.panel}; border-top: 1px solid {t.line}; }}
QStatusBar::item {{ border: none; }}
QSplitter::handle {{ background: {t.line}; width: 1px; height: 1px; }}
QCheckBox, QRadioButton {{ spacing: 8px; }}
QCheckBox:focus, QRadioButton:focus {{ color: {t.accent}; }}
QGroupBox {{ border: 1px solid {t.line}; border-radius: {tokens.RADIUS_CARD}px; margin-top: 8px; padding-top: 8px; }}
QProgressBar {{ background: {t.raised}; border: 1px solid {t.line}; border-radius: {tokens.RADIUS_FIELD}px; text-align: center; }}
QProgressBar::chunk {{ background: {t.accent}; border-radius: 3px; }}
*[tone="muted"] {{ color: {t.muted}; }}
*[tone="accent"] {{ color: {t.accent}; }}
*[tone="ok"] {{ color: {t.ok}; }}
*[tone="warn"] {{ color: {t.warn}; }}
*[tone="error"] {{ color: {t.error}; }}
"""


def apply_theme(app: QApplication, theme: Theme) -> None:
    """Set the application's font, palette and style sheet. This restyles every widget, so it shows the wait cursor meanwhile."""
    sheet = build_style_sheet(theme) + build_panel_sheet(theme)
    if sheet == app.styleSheet():
        return
    load_fonts()
    QApplication.setOverrideCursor(Qt.CursorShape.WaitCursor)
    try:
        # When one style sheet replaces another, Qt restyles each widget once for each of its ancestors. Removing the old one avoids that.
        app.setStyleSheet("")
        app.setProperty("theme", theme.name)
        app.setFont(ui_font())
        app.setPalette(build_palette(theme))
        app.setStyleSheet(sheet)
    finally:
        QApplication.restoreOverrideCursor()


def applied_theme() -> Theme:
    """Return the currently applied theme. A widget that calls this while painting needs no ``set_theme`` method."""
    app = QApplication.instance()
    return DARK if app is None else THEMES.get(app.property("theme"), DARK)
