"""Tests for the dialog that shows the manual."""

from pathlib import Path

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QColor, QImage
from pytestqt.qtbot import QtBot

from kafkalab.common.resources import manual_dir
from kafkalab.ui.shell.actions.manual import ManualDialog


def test_pages_open_and_lead_back(qtbot: QtBot) -> None:
    folder = manual_dir()
    assert folder is not None
    dialog = ManualDialog(None, folder)
    qtbot.addWidget(dialog)
    assert "runs a Kafka cluster on your machine" in dialog.browser.toPlainText()
    dialog.follow(QUrl("commands-and-faults.md"))
    assert "lab.delay" not in dialog.browser.toPlainText() and "delay A B MS" in dialog.browser.toPlainText()
    dialog.follow(QUrl("python-api.md"))
    dialog.browser.backward()
    assert dialog.browser.source().fileName() == "commands-and-faults.md"


@pytest.mark.parametrize(("link", "heading"), [("window.md#failover", "Failover"), ("languages.md", "Languages")])
def test_a_former_page_name_opens_the_current_page(qtbot: QtBot, link: str, heading: str) -> None:
    folder = manual_dir()
    assert folder is not None
    dialog = ManualDialog(None, folder)
    qtbot.addWidget(dialog)
    dialog.show_page(link)
    assert (dialog.browser.source().fileName(), dialog.browser.textCursor().block().text()) == ("app.md", heading)


@pytest.mark.qt_log_ignore("This plugin does not support propagateSizeHints", extend=True)
def test_a_wide_picture_is_shown_within_the_page(qtbot: QtBot, tmp_path: Path) -> None:
    picture = QImage(2_000, 800, QImage.Format.Format_RGB32)
    picture.fill(QColor("magenta"))
    (tmp_path / "pictures").mkdir()
    assert picture.save(str(tmp_path / "pictures" / "wide.png"))
    (tmp_path / "index.md").write_text("![A wide one](pictures/wide.png)\n\n![A lost one](pictures/lost.png)\n", encoding="utf-8")
    dialog = ManualDialog(None, tmp_path)
    qtbot.addWidget(dialog)
    dialog.show()
    assert dialog.browser.viewport().grab().toImage().pixelColor(400, 150) == QColor("magenta")
    assert dialog.browser.horizontalScrollBar().maximum() == 0


def test_other_addresses_open_elsewhere(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = manual_dir()
    assert folder is not None
    opened: list[str] = []
    monkeypatch.setattr("kafkalab.ui.shell.actions.manual.QDesktopServices.openUrl", lambda url: opened.append(url.toString()))
    dialog = ManualDialog(None, folder)
    qtbot.addWidget(dialog)
    dialog.follow(QUrl("https://kafka.apache.org/"))
    assert opened == ["https://kafka.apache.org/"] and dialog.browser.source().fileName() == "index.md"
