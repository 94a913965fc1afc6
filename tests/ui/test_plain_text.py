"""Tests that untrusted text is shown as plain text. They cover the escaping function and the widgets that use it, and check that no code
bypasses the escaping.
"""

import ast
import unicodedata
from collections.abc import Iterator
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PySide6.QtGui import QGuiApplication, QKeySequence
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

import kafkalab.ui
from kafkalab.ui.theme.plain_text import LINES_MAX, caption, visible, visible_lines, window_title, without_mnemonic
from kafkalab.ui.widgets.basic import label

SOURCES = Path(kafkalab.ui.__file__).parent
REPLACED = {
    "QLabel": ("label() or Label", "widgets/basic.py"),
    "QComboBox": ("Chooser", "widgets/basic.py"),
    "QMessageBox": ("warning_box()", "widgets/basic.py"),
    "QCompleter": ("completer()", "widgets/basic.py"),
    "QPainter": ("Painter", "theme/painter.py"),
    "QStyledItemDelegate": ("TextDelegate", "theme/painter.py"),
    "showText": ("show_tip()", "theme/painter.py"),
}
"""Qt APIs that display text unescaped. Each entry gives the project's replacement for the API and the location where the replacement is
defined.
"""
ALWAYS_WRAPPED = {"setToolTip": "visible_lines", "setWindowTitle": "window_title"}
WITH_MNEMONIC = {"addAction", "addMenu", "addTab", "addButton", "QAction", "QMenu", "QPushButton", "QCheckBox", "QRadioButton"}


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("<b>주문</b> & 1\u2009000 \\ 👩\u200d💻", "<b>주문</b> & 1\u2009000 \\ 👩\u200d💻"),
        ("a\nb\r\tc\0\x1b[0m\x9c\u2028", r"a\nb\r\tc\x00\x1b[0m\x9c\u2028"),
        ("pay\u202etxt.exe\u2067\ud800", r"pay\u202etxt.exe\u2067\ud800"),
        ("e\u0323\u0302 e" + "\u0301" * 5, "e\u0323\u0302 e" + "\u0301" * 3 + r"\u0301" * 2),
        ("שלום עולם · 3 members", "\u200eשלום עולם\u200e · 3 members"),
    ],
)
def test_control_and_directional_characters_are_escaped(text: str, shown: str) -> None:
    assert visible(text) == shown


@given(st.text(st.characters() | st.sampled_from("\n\u202e\u200e\u0301שع 1&")))
def test_any_text_becomes_one_line_without_controls(text: str) -> None:
    shown = visible(text)
    assert visible(shown) == shown and len(shown.splitlines()) <= 1
    assert not {unicodedata.bidirectional(character) for character in shown} & {
        "B",
        "S",
        "LRE",
        "RLE",
        "LRO",
        "RLO",
        "PDF",
        "LRI",
        "RLI",
        "FSI",
        "PDI",
    }
    assert without_mnemonic(caption(text)) == shown


def test_paragraphs_captions_and_titles() -> None:
    assert visible_lines("a\u202e\nb") == "a\\u202e\nb"
    assert visible_lines("\n" * 1000).count("\n") == LINES_MAX - 1
    assert QKeySequence.mnemonic(caption("R&D")).isEmpty()
    assert window_title("a[*]\n") == "a[*][*]\\n"


@pytest.mark.parametrize(("start", "end", "copied"), [(0, 14, "😀a\nb\u202ecd"), (3, 12, "\nb\u202e"), (12, 13, "c")])
def test_copying_from_a_label_gives_the_original(qtbot: QtBot, start: int, end: int, copied: str) -> None:
    shown = label("😀a\nb\u202ecd", selectable=True)
    qtbot.addWidget(shown)
    shown.setSelection(start, end - start)
    QTest.keySequence(shown, QKeySequence(QKeySequence.StandardKey.Copy))
    assert QGuiApplication.clipboard().text() == copied


def _name(node: ast.AST) -> str:
    return _name(node.func) if isinstance(node, ast.Call) else getattr(node, "id", "") or getattr(node, "attr", "")


def _is_our_own(text: ast.expr) -> bool:
    return isinstance(text, ast.Constant) or (isinstance(text, ast.Call) and _name(text) == "tr")


def _is_composed(text: ast.expr) -> bool:
    return any(isinstance(part, ast.JoinedStr) or _name(part) in ("format", "trn") for part in ast.walk(text))


def faults_in(path: Path) -> Iterator[tuple[ast.expr, str]]:
    """Yield the expressions that could display unescaped text, each with a suggested fix."""
    for node in ast.walk(ast.parse(path.read_text("utf-8"))):
        for used in node.bases if isinstance(node, ast.ClassDef) else [node] if isinstance(node, ast.Call) else []:
            if _name(used) in REPLACED and path != SOURCES / REPLACED[_name(used)][1]:
                yield used, REPLACED[_name(used)][0]
        if not isinstance(node, ast.Call) or not node.args:
            continue
        text = node.args[-1 if _name(node) in ("setToolTip", "addTab") else 0]
        # Tree item methods take a column argument. Their tooltips are displayed by the tree's delegate.
        if (wrapper := ALWAYS_WRAPPED.get(_name(node))) and len(node.args) == 1 and _name(text) != wrapper and not _is_our_own(text):
            yield text, wrapper
        # A tab character separates a menu entry from its example.
        parts = (
            [piece.value for piece in text.values if isinstance(piece, ast.FormattedValue)] if isinstance(text, ast.JoinedStr) else [text]
        )
        is_wrapped = all(_name(part) == "caption" or _is_our_own(part) for part in parts)
        if _name(node) in WITH_MNEMONIC and _is_composed(text) and not is_wrapped:
            yield text, "caption"


@pytest.mark.integration
def test_no_ui_code_displays_unescaped_text() -> None:
    paths = sorted(SOURCES.rglob("*.py"))
    assert [f"{path.relative_to(SOURCES)}:{node.lineno}: use {remedy}" for path in paths for node, remedy in faults_in(path)] == []


def test_the_check_of_the_source_finds_each_kind_of_fault(tmp_path: Path) -> None:
    (path := tmp_path / "view.py").write_text(
        'QLabel(name)\nw.setToolTip(name)\nm.addAction(f"Go to {name}")\nw.setToolTip(tr("Ours"))', encoding="utf-8"
    )
    assert [remedy for _, remedy in faults_in(path)] == ["label() or Label", "visible_lines", "caption"]
