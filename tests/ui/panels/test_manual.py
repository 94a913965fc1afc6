"""The manual's dialog."""

from __future__ import annotations

import pytest
from PySide6.QtCore import QUrl
from pytestqt.qtbot import QtBot

from kafkalab.ui.shell.dialogs.manual import ManualDialog, manual_dir


def test_pages_open_and_lead_back(qtbot: QtBot) -> None:
    folder = manual_dir()
    assert folder is not None
    dialog = ManualDialog(None, folder)
    qtbot.addWidget(dialog)
    assert "the whole cluster from a seed" in dialog.browser.toPlainText()
    dialog.follow(QUrl("faults.md"))
    assert "lab.delay" not in dialog.browser.toPlainText() and "delay A B MS" in dialog.browser.toPlainText()
    dialog.follow(QUrl("python.md"))
    dialog.browser.backward()
    assert dialog.browser.source().fileName() == "faults.md"


def test_other_addresses_open_elsewhere(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = manual_dir()
    assert folder is not None
    opened: list[str] = []
    monkeypatch.setattr("kafkalab.ui.shell.dialogs.manual.QDesktopServices.openUrl", lambda url: opened.append(url.toString()))
    dialog = ManualDialog(None, folder)
    qtbot.addWidget(dialog)
    dialog.follow(QUrl("https://kafka.apache.org/"))
    assert opened == ["https://kafka.apache.org/"] and dialog.browser.source().fileName() == "index.md"
