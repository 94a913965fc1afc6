"""Fixtures for all UI tests."""

import gc
from collections.abc import Iterator

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget

from kafkalab.ui.language import ENGLISH, current_language
from kafkalab.ui.theme.style import apply_theme
from kafkalab.ui.theme.tokens import LIGHT
from kafkalab.ui.theme.translator import apply_language
from tests.support.leaks import has_passed
from tests.support.window.catalogs import load_cached


@pytest.fixture(autouse=True, scope="session")
def _catalogs_are_parsed_once() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patches:
        patches.setattr("kafkalab.ui.language._load", load_cached)
        yield


@pytest.fixture(autouse=True, scope="module")
def _closed_widgets_are_deleted(qapp: QApplication) -> Iterator[None]:
    """Delete closed widgets. Without a running event loop Qt keeps them, and every later theme change restyles thousands of them.

    Requesting ``qapp`` also creates it before a module's fixtures run. Qt crashes if text is measured without it.
    """
    # What has outlived the earlier modules is mostly imports, caches and pytest's reports. Do not scan it again after every module.
    gc.collect()
    gc.freeze()
    yield
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)
    # Qt objects without a parent must be destroyed in this thread. A later automatic collection could run in a broker's thread.
    gc.collect()


@pytest.fixture(autouse=True, scope="module")
def _theme_is_light(qapp: QApplication) -> None:
    """Start each module in the same theme. Doing so for each test would be slow, because a theme change restyles every widget."""
    if qapp.property("theme") != LIGHT.name:
        apply_theme(qapp, LIGHT)


@pytest.fixture(autouse=True)
def _no_double_clicks(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a test repeat a finished command at once. Otherwise, that would count as a double click on a fast machine."""
    monkeypatch.setattr("kafkalab.ui.bridge.repeats.DOUBLE_CLICK_S", 0)


@pytest.fixture(autouse=True)
def _pointer_is_in_the_corner(qapp: QApplication) -> None:
    """Reset the pointer position. A page's layout is frozen while the pointer is over the page, so a position left over from an earlier
    test would affect the layout.
    """
    QCursor.setPos(0, 0)


@pytest.fixture(autouse=True)
def _no_modifier_is_down(qapp: QApplication) -> None:
    """After a simulated shortcut, Qt takes Ctrl for pressed until the next key. Selecting a selected row would then deselect it."""
    if qapp.keyboardModifiers():
        QTest.keyClick(QWidget(), Qt.Key.Key_Escape)


@pytest.fixture(autouse=True)
def _application_is_left_unchanged(request: pytest.FixtureRequest, qapp: QApplication) -> Iterator[None]:
    """Fail a test that leaves a window open, shares one, or leaves the application changed."""
    yield
    windows = [widget for widget in qapp.topLevelWidgets() if widget.isVisible()]
    left = [f"an open {type(window).__name__}" for window in windows]
    for window in windows:
        window.hide()
    if current_language() != ENGLISH:
        left.append(f"the language {current_language()}")
        apply_language(qapp, ENGLISH)
    while qapp.overrideCursor() is not None:
        left.append("an override cursor")
        qapp.restoreOverrideCursor()
    assert not (left and has_passed(request.node)), f"the test left {', '.join(left)}"
