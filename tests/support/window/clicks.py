"""Moves through a window with the mouse, as a user does."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.links import Link


def click_in_sidebar(window: MainWindow, link: Link) -> None:
    # First, because pending events can insert or remove rows, which would leave the index on another one.
    QApplication.processEvents()
    tree, index = window.sidebar.tree, window.sidebar.model.index_of(link)
    assert index.isValid(), f"the sidebar has no row for {link}"
    tree.scrollTo(index)
    QTest.mouseClick(tree.viewport(), Qt.MouseButton.LeftButton, pos=tree.visualRect(index).center())


def click_tab(window: MainWindow, key: str) -> None:
    stage = window.stage
    QApplication.processEvents()
    QTest.mouseClick(stage.bar, Qt.MouseButton.LeftButton, pos=stage.bar.tabRect(list(stage.tabs[stage.current]).index(key)).center())
