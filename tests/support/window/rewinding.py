"""Helpers for rewind tests: a window whose telemetry is supplied by the test, and a checker that compares each rewound page with the
original live page.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from inspect import isfunction
from pathlib import Path
from random import Random
from zlib import crc32

from PySide6.QtCore import QAbstractItemModel, QCoreApplication, QEvent, QModelIndex, QSettings
from PySide6.QtWidgets import QAbstractButton, QAbstractItemView, QHeaderView, QLabel, QWidget

from kafkalab.ui.bridge.command_gateway import CommandGateway, Host
from kafkalab.ui.itemmodels.roles import RemarkRole
from kafkalab.ui.itemmodels.tables import SortedTable
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.shell.services.requests import REQUESTS
from kafkalab.ui.widgets.painted_view import PaintedView
from tests.support.window.pictures import flow_of
from tests.support.window.telemetry_samples import SampleCluster

LAYOUT_ROUNDS = 8
Place = tuple[str, str, Link | None]
"""A page, its tab, and what is selected."""


@contextmanager
def hand_fed_window(host: Host, folder: Path, model: ClusterModel | None = None) -> Iterator[MainWindow]:
    """A 1366 x 768 window without a telemetry pump. Time advances only through :func:`feed`."""
    model = model or ClusterModel()
    settings = QSettings(str(folder / "window.ini"), QSettings.Format.IniFormat)
    for offer in ("connect", "kill"):
        settings.setValue(f"offers/{offer}", False)
    gateway = CommandGateway(host, node_name=model.node_name)
    window = MainWindow(model, gateway, settings)
    window.resize(1366, 768)
    window.show()
    try:
        yield window
    finally:
        window.finish_closing()
        gateway.close()
        window.deleteLater()
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)


def feed(window: MainWindow, cluster: SampleCluster, span_ms: float, step_ms: float = 125) -> float:
    """Advance the sample cluster's clock, and return the time of the last frame."""
    for _ in range(round(span_ms / step_ms)):
        cluster.advance(step_ms)
        window.apply(window.history.apply(*cluster.drain(), cluster.now_ms))
    return window.history.end_ms


def _cells(model: QAbstractItemModel, parent: QModelIndex) -> Iterator[str]:
    for row in range(model.rowCount(parent)):
        first = model.index(row, 0, parent)
        cells = [model.index(row, column, parent).data() for column in range(model.columnCount(parent))]
        yield " | ".join(map(str, [*cells, first.data(RemarkRole)]))
        yield from _cells(model, first)


def _texts(root: QWidget) -> list[str]:
    """Collect labels, buttons, rows in order, and the pixels of custom-painted widgets."""
    texts = []
    for widget in filter(QWidget.isVisible, root.findChildren(QWidget)):
        if isinstance(widget, QLabel | QAbstractButton):
            texts.append(getattr(widget, "whole_text", widget.text)())
        elif isinstance(widget, QAbstractItemView):
            rows = [] if isinstance(widget, QHeaderView) else list(_cells(widget.model(), QModelIndex()))
            # Rows with equal values in the sort column keep their previous order.
            texts.append("\n".join(sorted(rows) if isinstance(widget.model(), SortedTable) else rows))
        elif isfunction(type(widget).paintEvent) and not widget.findChildren(QWidget):
            if isinstance(widget, PaintedView):
                widget.invalidate()
            image = widget.grab().toImage()
            texts.append(f"{type(widget).__name__} of {widget.size().toTuple()}: {crc32(image.constBits())}")
    return sorted(texts)


@dataclass
class RewindJudge:
    """Records what the window shows live, and compares it with the rewound view of the same moments."""

    window: MainWindow
    seen: dict[float, dict[Place, list[str]]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        # The replay bar replaces the address when rewound. Keep the address instead, so that it is compared too.
        self.window.past_bar.setVisible = self.window.top_bar.set_replaying = lambda _: None
        # Flow offers its edit mode only live.
        edit = flow_of(self.window).topic_page.edit
        edit.hide()
        edit.setVisible = lambda _: None
        self.window.context.appearance.set_reduced_motion(True)

    def _places(self) -> list[Place]:
        """Return every tab that can be rewound. Requests load from the cluster in the background, and are tested separately."""
        cluster, stage = self.window.cluster, self.window.stage
        topic = next((topic_entry for topic_entry in cluster.sorted_topics if not topic_entry.internal and topic_entry.partitions), None)
        application = max(cluster.applications.values(), key=lambda application: len(application.client_ids), default=None)
        things = {
            LinkKind.NODE: cluster.brokers[0].link,
            LinkKind.TOPIC: topic and topic.link,
            LinkKind.GROUP: next((group.link for group in cluster.groups.values()), None),
            LinkKind.APPLICATION: application and application.link,
        }
        places: list[Place] = [(CLUSTER, "main", partition.link) for partition in (topic.sorted_partitions[:1] if topic else ())]
        for key, page in stage.pages.items():
            for kind in (kind for kind in page.kinds if kind is LinkKind.PLACE or things.get(kind)):
                tabs = [tab for tab in stage.tabs[key].values() if not tab.asks_cluster and key != REQUESTS and tab.key != "requests"]
                places += [(key, tab.key, things.get(kind)) for tab in tabs]
        return places

    def _look(self, place: Place) -> list[str]:
        window, (page, tab, link) = self.window, place
        window.show_link(link or Link.place(page))
        window.stage.show_page(page, tab)
        window.refresh()
        # New widgets are shown through a queued call. Each layout then requests an update of its parent layout.
        for kind in (QEvent.Type.MetaCall, QEvent.Type.LayoutRequest) * LAYOUT_ROUNDS:
            QCoreApplication.sendPostedEvents(None, kind.value)
        window.stage.banner.dismiss()
        parts = (window.stage, window.sidebar, window.top_bar, window.inspector)
        return [*(text for part in parts for text in _texts(part)), window.strip.newest.whole_text()]

    def watch(self) -> None:
        """Record the current state of all pages. No telemetry may be fed during this call."""
        assert not self.window.context.is_past
        self.seen[self.window.history.end_ms] = {place: self._look(place) for place in self._places()}

    def compare(self, rng: Random) -> int:
        """Rewind to each recorded time in random order, and compare the pages. Returns the number of pages compared."""
        problems = []
        for at_ms in rng.sample(list(self.seen), len(self.seen)):
            self.window.context.player.show(at_ms)
            for place, live in self.seen[at_ms].items():
                if (past := self._look(place)) != live:
                    lines = [{line for text in texts for line in text.split("\n")} for texts in (live, past)]
                    problems.append(f"{at_ms} {place}: only live {lines[0] - lines[1]}, only in the past {lines[1] - lines[0]}")
        self.window.context.player.go_live()
        assert not problems, "\n".join(problems)
        return sum(map(len, self.seen.values()))
