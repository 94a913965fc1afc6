"""Helpers that navigate the UI with simulated mouse clicks."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu, QWidget

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link


def click_in_sidebar(window: MainWindow, link: Link) -> None:
    # Process pending events first, because they can insert or remove rows and make the index stale.
    QApplication.processEvents()
    index = window.sidebar.model.index_of(link)
    assert index.isValid(), f"the sidebar has no row for {link}"
    window.sidebar.reveal(index)
    tree = window.sidebar.tree_of(index)
    QTest.mouseClick(tree.viewport(), Qt.MouseButton.LeftButton, pos=tree.visualRect(index).center())


def click_tab(window: MainWindow, key: str, page: str = "") -> None:
    """Click a tab. A tab inside a group may need two clicks."""
    stage, wanted = window.stage, (page or window.stage.current, key)
    for _ in range(2):
        QApplication.processEvents()
        target = stage.tab_row.next_click(*wanted)
        assert target is not None, f"the page has no tab {key}"
        bar, index = target
        QTest.mouseClick(bar, Qt.MouseButton.LeftButton, pos=bar.tabRect(index).center())
        if (stage.current, stage.tab.key) == wanted:
            return


def click(widget: QWidget | None) -> None:
    QApplication.processEvents()
    assert widget is not None and widget.isVisible() and widget.isEnabled()
    QTest.mouseClick(widget, Qt.MouseButton.LeftButton)


def open_menu() -> QMenu:
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu), "no menu is open"
    return menu


def entries_of(menu: QMenu) -> list[str]:
    return [action.text() for action in menu.actions() if not action.isSeparator()]


def click_in_menu(*path: str) -> None:
    """Click an entry in the open menu. ``path`` lists any submenus, followed by the entry itself."""
    for text in path:
        menu = open_menu()
        action = next(candidate for candidate in menu.actions() if candidate.text() == text)
        assert action.isEnabled(), action.toolTip()
        if text == path[-1]:
            QTest.mouseClick(menu, Qt.MouseButton.LeftButton, pos=menu.actionGeometry(action).center())
        else:
            menu.setActiveAction(action)
