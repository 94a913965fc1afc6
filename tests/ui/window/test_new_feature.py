"""Tests that a self-contained feature package can add a sidebar entry, pages, a menu item, a marker and diagnoses without changes
elsewhere.
"""

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel

from kafkalab.ui import features
from kafkalab.ui.itemmodels.roles import RemarkRole
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from tests.support.window.clicks import click_in_sidebar
from tests.ui.window.test_main_window import MakeWindow, cluster, gateway, host, make_window, model

__all__ = ["cluster", "gateway", "host", "make_window", "model"]
pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

FEATURE = """
from PySide6.QtWidgets import QLabel
from kafkalab.analysis.ranking import Rank
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import Page
from kafkalab.ui.widgets.actions import Action

def install(context):
    context.add_page(Page("Quotas", "Quotas", lambda: Heading("Quotas"), order=40, primary="quotas.add"))
    context.add_page(Page("Throttled", "Throttled", lambda: Heading("Throttled"), order=41, place="Quotas", remark=lambda: "3"))
    for page in ("Quotas", "Throttled"):
        context.add_tab(page, "all", page, QLabel, order=10)
    context.registry.add(Action("quotas.add", "Add quota", print, menu="Cluster", bar="Cluster", order=45, on=["Throttled"]))
    headlines = {Link.topic("orders"): "It is throttled.", Link.place("Throttled"): "Three wait."}
    entries = [Entry(key=link, rank=Rank.ERROR, title="", headline=text, marked=frozenset({link})) for link, text in headlines.items()]
    context.findings.report("quotas", entries)
    context.top_bar.add_mark(QLabel("quotas are on", objectName="mark"))
"""


@pytest.fixture
def window(make_window: MakeWindow, cluster: object, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[MainWindow]:
    (folder := tmp_path / "features" / "scratch").mkdir(parents=True)
    (folder / "__init__.py").touch()
    (folder / "feature.py").write_text(FEATURE, encoding="utf-8")
    monkeypatch.setattr(features, "__path__", [*features.__path__, str(folder.parent)])
    yield make_window()
    for name in ("scratch", "scratch.feature"):
        del sys.modules[f"{features.__name__}.{name}"]


@pytest.mark.integration
def test_a_new_feature_needs_only_its_own_package(window: MainWindow) -> None:
    stage, throttled = window.stage, Link.place("Throttled")
    row = window.sidebar.model.index_of(throttled)
    assert (row.parent().data(), row.data(), row.data(RemarkRole)) == ("Quotas", "Throttled", "3")
    for link, headline in ((throttled, "Three wait."), (Link.topic("orders"), "It is throttled.")):
        click_in_sidebar(window, link)
        assert stage.page.subject == link and window.sidebar.tree.currentIndex() == window.sidebar.model.index_of(link)
        assert stage.diagnosis.shown is not None and stage.diagnosis.shown.headline == headline
    click_in_sidebar(window, Link.place("Quotas"))
    assert stage.current == "Quotas" and stage.diagnosis.shown is None
    entries = [action.objectName() for action in window.menus.by_title["Cluster"].actions()]
    assert entries[entries.index("quotas.add") - 1] == "quorum.add"
    assert window.registry["quotas.add"] in window.context_menu(throttled).actions()
    assert window.top_bar.findChild(QLabel, "mark").isVisible()
