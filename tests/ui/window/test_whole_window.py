"""Tests every tab and dialog for accessible names, keyboard access, size and help."""

from collections.abc import Iterator

import pytest
from PySide6.QtWidgets import QApplication, QDialog, QFileDialog

from kafkalab import Lab
from kafkalab.common.resources import manual_dir
from kafkalab.ui.model.core.links import Link
from tests.support.window.accessibility import obstacles
from tests.support.window.live_window import LiveWindow, live
from tests.support.window.schema_samples import register_versions, show_subject

__all__ = ["live"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

ROOM_WIDTH, ROOM_HEIGHT = 1366, 690
"""The usable area of a 1366 x 768 screen, excluding the taskbar and the title bar."""


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    with Lab(brokers=3, controllers=1, port=0, schema_registry=True) as lab:
        yield lab


def populate(live: LiveWindow) -> list[Link]:
    """Register a schema, start the demo traffic, and return a link to one entity of each kind."""
    cluster = live.context.cluster
    register_versions(live.lab, "payments-value")
    show_subject(live, "payments-value")
    live.context.gateway.start_workload()
    live.wait(lambda: "demo-billing" in cluster.groups and cluster.groups["demo-billing"].partitions and cluster.clients)
    return [Link.node(1), next(iter(cluster.clients.values())).link, Link.group("demo-billing"), Link.of_partition("demo-orders", 0)]


def each_dialog(live: LiveWindow, things: list[Link]) -> Iterator[tuple[str, QDialog]]:
    """Open each action's dialog once, after selecting the first item that enables the action."""
    registry = live.context.registry
    names = [entry.id for entry in registry if entry.title.endswith("…") and entry.id != "go.palette"]
    names += ["help.keys", "help.manual", "help.about", "view.table"]
    for link in things:
        live.context.show_link(link)
        for name in [name for name in names if registry[name].isEnabled()]:
            names.remove(name)
            registry[name].trigger()
            QApplication.processEvents()
            for dialog in [candidate for candidate in live.window.findChildren(QDialog) if candidate.isVisible()]:
                if not isinstance(dialog, QFileDialog):
                    yield name, dialog
                dialog.reject()


@pytest.mark.integration
def test_every_tab_and_dialog_is_accessible_and_fits_a_laptop(live: LiveWindow) -> None:
    things, window, manual = populate(live), live.window, manual_dir()
    assert manual is not None
    problems: set[str] = set()
    for link in things:
        window.show_link(link)
        problems |= obstacles(window.inspector)
        assert window.context_menu(link).sizeHint().height() <= ROOM_HEIGHT
    for key, tabs in window.stage.tabs.items():
        for tab, view in tabs.items():
            window.stage.show_page(key, tab)
            QApplication.processEvents()
            problems |= obstacles(window)
            if not (manual / window.help.page_here().partition("#")[0]).exists():
                problems.add(f"{key}/{tab} has no page in the manual")
            assert window.stage.bar.sizeHint().width() <= window.stage.width()
            needed = view.minimumSizeHint()
            if needed.width() > window.stage.width() or needed.height() > view.height() - (window.height() - ROOM_HEIGHT):
                problems.add(f"{key}/{tab} needs {needed.toTuple()}")
    opened = set()
    for name, dialog in each_dialog(live, things):
        opened.add(name)
        problems |= {f"{name}: {problem}" for problem in obstacles(dialog)}
        if dialog.width() > ROOM_WIDTH or dialog.minimumSizeHint().height() > ROOM_HEIGHT:
            problems.add(f"{name} needs {dialog.size().toTuple()}")
    assert opened >= {"topic.create", "topic.delete", "link.delay", "edit.preferences", "view.table", "schemas.check"}
    assert not problems, "\n".join(sorted(problems))
