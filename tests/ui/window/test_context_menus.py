"""Tests that the menus of items and pages stay short, and that what they leave out can still be found."""

import pytest
from PySide6.QtWidgets import QMenu

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.frame.context_menus import ENTRIES_MAX
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

ITEMS = (
    Link.cluster(),
    Link.node(1),
    Link.node(101),
    Link.topic("orders"),
    Link.of_partition("orders", 0),
    Link.replica("orders", 0, 1),
    Link.group("billing"),
    Link.application("billing-1"),
)


def menu_of(window: MainWindow, link: Link) -> QMenu:
    """Open an item's page, and return its ⋯ menu."""
    window.show_link(link)
    window.registry.refresh()
    return window.context_menu(link)


def test_no_menu_has_more_than_ten_entries(window: MainWindow) -> None:
    places = [Link.place(key) for key, page in window.stage.pages.items() if not page.place]
    menus = {link: menu_of(window, link).actions() for link in (*ITEMS, *places)}
    lengths = {link: sum(action.isVisible() and not action.isSeparator() for action in actions) for link, actions in menus.items()}
    assert {link: length for link, length in lengths.items() if length > ENTRIES_MAX} == {}


def test_an_action_that_no_menu_lists_is_in_the_palette(window: MainWindow) -> None:
    menus = [menu_of(window, link) for link in ITEMS]
    listed = {action.objectName() for menu in menus for part in (menu, *menu.findChildren(QMenu)) for action in part.actions()}
    kinds = {link.kind for link in ITEMS}
    left_out = [spec for spec in window.registry if spec.menu and kinds & set(spec.on) and spec.id not in listed and spec.is_offered()]
    titles = {entry.title for entry in palette_entries(window.context)}
    assert left_out
    assert [spec.id for spec in left_out if window.registry[spec.id].text() not in titles] == []


def test_a_node_offers_only_the_removal_that_applies_to_it(window: MainWindow) -> None:
    assert menu_of(window, Link.node(1)).actions()[-1].objectName() == "broker.remove"
    assert menu_of(window, Link.node(101)).actions()[-1].objectName() == "quorum.remove"
