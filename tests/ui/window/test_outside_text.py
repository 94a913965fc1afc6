"""Tests the whole UI with markup and control characters in every name that a client or user can choose."""

import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer
from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QAction, QGuiApplication, QHelpEvent, QKeySequence
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QApplication,
    QComboBox,
    QFileDialog,
    QHeaderView,
    QLabel,
    QLineEdit,
    QMenu,
    QStyleOptionComboBox,
    QTabBar,
    QToolTip,
    QWidget,
)
from shiboken6 import isValid

from kafkalab import Lab
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.saved.library import Library
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.bridge.saved_clusters import Switcher
from kafkalab.ui.features.clusters.switching import install_switching
from kafkalab.ui.features.records.saved_filters import SavedFilters
from kafkalab.ui.features.writing.import_dialog import ImportDialog
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.stage import CLUSTER, GROUP, TOPIC
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.theme.painter import TextDelegate
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.windows import visible_windows
from tests.support.clients.raw_client import RawClient
from tests.support.window.live_window import LiveWindow, open_window
from tests.support.window.schema_samples import register_versions, show_subject
from tests.support.window.shown_texts import painted_texts, tour

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.timeout(600)]

CONTROLS = re.compile("[\x00-\x1f\u2028-\u202e\u2066-\u2069]")
EXAMPLE_COLUMN = re.compile(r"\t(?=\{\{)")
"""The generator menu intentionally uses a tab to separate its examples."""
CONFIG = {"authorizer.class.name": STANDARD_AUTHORIZER, "allow.everyone.if.no.acl.found": True, "broker.session.timeout.ms": 60_000}
KINDS = ("group", "idle", "client", "instance", "txn", "key", "value", "header", "user", "refused", "rack", "setting", "filter", "layout")
TIP_STEP = QPoint(130, 24)


def odd(kind: str) -> str:
    """Build a name whose first word identifies where it came from, so that the name is recognizable even when elided."""
    return f"{kind}\u202e&Z\n<b>x</b><img src=red.png>\t\x1b[*]"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(1, 1, port=0, config=CONFIG, schema_registry=True) as lab:
        lab.set_rack(1, odd("rack"))
        lab.create_topic("orders", 2, 1)
        common = {"bootstrap.servers": lab.bootstrap_servers, "client.id": odd("client"), "log_level": "0"}
        producer = Producer({**common, "transactional.id": odd("txn"), "transaction.timeout.ms": 600_000})
        producer.init_transactions(60)
        producer.begin_transaction()
        for value in (odd("value"), '{"<b>value\\u202e\\n": "&Z\\u202e\\n<img src=red.png>"}'):
            producer.produce("orders", value, odd("key"), 0, headers={odd("header"): odd("header")})
        producer.flush(60)
        lab.set_offsets(odd("idle"), {"orders-0": (0, odd("metadata"))})
        lab.add_acl(f"User:{odd('user')}", "Read", "Group", odd("refused"))
        with (
            RawClient(lab.bootstrap_servers) as refused,
            closing(Consumer({**common, "group.id": odd("group"), "group.instance.id": odd("instance")})) as consumer,
        ):
            refused.ask(ApiKey.HEARTBEAT, 4, {"group_id": odd("refused")})
            consumer.subscribe(["orders"])
            while not consumer.assignment():
                consumer.poll(0.1)
            yield lab
        producer.abort_transaction(60)


@pytest.fixture
def live(qapp: QApplication, lab: Lab, tmp_path: Path) -> Iterator[LiveWindow]:
    with open_window(lab, tmp_path) as live:
        cluster = live.context.cluster
        live.context.saved.put(f"filters/{odd('filter')}", odd("filter"))
        live.window.layouts.save_as(odd("layout"))
        RecordReader.of(live.context).start()
        live.wait(lambda: {odd("group"), odd("idle")} <= cluster.groups.keys() and cluster.groups[odd("group")].members)
        live.wait(lambda: cluster.transactions and cluster.clients)
        yield live


class Reader:
    """Collects the text shown on screen and any problems found in that text."""

    def __init__(self) -> None:
        self.texts: set[str] = set()
        self.faults: set[str] = set()

    def note(self, where: object, text: str, *, has_lines: bool = False, has_mnemonic: bool = False) -> None:
        self.texts.add(text)
        if CONTROLS.search(text.replace("\n", "") if has_lines else text):
            self.faults.add(f"{where}: a control character in {text!r}")
        if has_mnemonic and QKeySequence.mnemonic(text) == QKeySequence("Alt+Z"):
            self.faults.add(f"{where}: a mnemonic in {text!r}")

    def read(self, root: QWidget) -> None:
        root.grab()
        of_qt = {child for dialog in root.findChildren(QFileDialog) for child in dialog.findChildren(QWidget)}
        for widget in {root, *root.findChildren(QWidget)} - of_qt:
            # Showing a tooltip deletes the previous one.
            if isValid(widget) and widget.windowType() is not Qt.WindowType.ToolTip:
                self._read_widget(widget)
                self._read_tips(widget)
        for action in root.findChildren(QAction):
            self.note("action", EXAMPLE_COLUMN.sub(" ", action.text()), has_mnemonic=True)
            self.note("tip of an action", EXAMPLE_COLUMN.sub(" ", action.toolTip()), has_lines=True)

    def _read_widget(self, widget: QWidget) -> None:
        kind = type(widget).__name__
        self.note(kind, widget.windowTitle())
        self.note(kind, widget.toolTip(), has_lines=True)
        if isinstance(widget, QLabel):
            self._read_label(widget, has_lines=widget.wordWrap())
        elif isinstance(widget, QAbstractButton):
            self.note(kind, widget.text(), has_mnemonic=True)
        elif isinstance(widget, QTabBar):
            for index in range(widget.count()):
                self.note(kind, widget.tabText(index), has_mnemonic=True)
        elif isinstance(widget, QComboBox):
            widget.initStyleOption(option := QStyleOptionComboBox())
            self.note(kind, option.currentText)
        elif isinstance(widget, QAbstractItemView) and not isinstance(widget, QHeaderView):
            if not isinstance(widget.itemDelegate(), TextDelegate):
                self.faults.add(f"{kind} has Qt's own delegate")

    def _read_label(self, label: QLabel, *, has_lines: bool) -> None:
        label.ensurePolished()
        self.note("label", QLabel.text(label), has_lines=has_lines)
        if label.textFormat() is not Qt.TextFormat.PlainText:
            self.faults.add(f"markup is on for {label.text()!r}")

    def _read_tips(self, widget: QWidget) -> None:
        """Hover over each part of a widget to trigger tooltips that are created on demand."""
        is_painted = "event" in vars(type(widget)) or isinstance(widget, PaintedView) or isinstance(widget.parent(), QAbstractItemView)
        if not is_painted or not widget.isVisible():
            return
        for y in range(10, widget.height(), TIP_STEP.y()):
            for x in range(30, widget.width(), TIP_STEP.x()):
                QApplication.sendEvent(widget, QHelpEvent(QEvent.Type.ToolTip, QPoint(x, y), widget.mapToGlobal(QPoint(x, y))))
                if QToolTip.text() and f"tooltip {QToolTip.text()}" not in self.texts:
                    self.texts.add(f"tooltip {QToolTip.text()}")
                    for tip in visible_windows():
                        if isinstance(tip, QLabel):
                            self._read_label(tip, has_lines=True)


def places(live: LiveWindow, folder: Path) -> Iterator[tuple[str, QWidget]]:
    """Each view, dialog and menu that shows a name."""
    context, window, cluster = live.context, live.window, live.context.cluster
    # The timeline and the rebalance history include only events that occur after the window opens.
    with closing(Consumer({"bootstrap.servers": live.lab.bootstrap_servers, "group.id": odd("late"), "client.id": odd("client")})) as late:
        late.subscribe(["orders"])
        live.wait(lambda: (late.poll(0), late.assignment())[1] and window.timeline.model.rowCount())
        context.selection.select(Link.group(odd("late")))
        context.show_page(GROUP, "rebalances")
        yield "rebalances", window
        context.show_page(GROUP, "summary")
        context.registry["application.details"].trigger()
        yield "details", window
    links = [Link.node(1), Link.group(odd("idle")), Link.group(odd("group")), Link.of_partition("orders", 0), Link.topic("orders")]
    links += [item.link for things in (cluster.clients, cluster.transactions) for item in things.values()]
    links.append(next(connection.link for connection in cluster.connections.values() if connection.level.client_id == odd("client")))
    for link in links:
        yield "menu", window.context_menu(link)
    # The registry rejects ASCII control characters in a subject.
    subject = re.sub("[\x00-\x1f]", "", odd("subject"))
    register_versions(live.lab, subject)
    show_subject(live, subject)
    yield from tour(live, links)

    context.show_page(CLUSTER, "acls")
    live.wait(lambda: context.content(CLUSTER, "acls").panel.model.rowCount())
    window.context.read_order(f"alter-topic orders 'compression.type={odd('setting')}'").run()
    live.wait(window.stage.banner.text)
    yield "refused setting", window
    window.stage.banner.dismiss()

    show_records(context, "orders")
    view = context.content(TOPIC, "records")
    live.wait(lambda: view.records.rowCount() == 2 and view.records.line(0) and view.records.line(1))
    for row in range(2):
        view.table.selectRow(row)
        live.wait(lambda row=row: view.selected.detail and view.selected.detail.record.offset == view.records.line(row).row.offset)
        for part in view.selected.pane.parts.buttons():
            part.click()
            yield f"record-{row}-{part.text()}", window
    yield "filters", SavedFilters(context, QLineEdit()).build_menu()
    window.layouts.menu.aboutToShow.emit()
    yield "layouts", window.layouts.menu

    window.open_palette()
    window.palette_panel.field.setText("img")
    yield "palette", window
    window.palette_panel.hide()
    library = Library(folder / "list", folder / "data")
    install_switching(context, Switcher(library, library.create(odd("cluster"), ClusterOptions(), "")))
    yield "title", window
    context.registry["clusters.show"].trigger()
    page = QApplication.activeModalWidget()
    live.wait(lambda: page.list.current)
    yield "clusters", page
    page.reject()
    # Windows allows only a few of these characters in file names.
    (path := folder / "file\u202e&Z.jsonl").write_text('{"key": "import\\u202e\\n<b>x</b>", "value": "v"}\n', encoding="utf-8")
    dialog = ImportDialog(context, "orders", path)
    dialog.present()
    live.wait(lambda: dialog.preview.model().rowCount())
    yield "import", dialog
    dialog.reject()


@pytest.mark.thorough
def test_names_stay_text_in_every_widget(live: LiveWindow, tmp_path: Path) -> None:
    reader = Reader()
    with painted_texts() as painted:
        for _, widget in places(live, tmp_path):
            QApplication.processEvents()
            reader.read(widget)
    QToolTip.hideText()
    for text in painted:
        reader.note("painted", text)
    assert not reader.faults
    assert [
        kind for kind in (*KINDS, "late", "cluster", "import", "subject") if not any(rf"{kind}\u202e" in text for text in reader.texts)
    ] == []
    tips = [text for text in reader.texts if text.startswith("tooltip ") and "<img src=red.png>" in text]
    assert [kind for kind in ("group", "client", "txn", "key") if not any(rf"{kind}\u202e" in tip for tip in tips)] == []


@pytest.mark.integration
def test_copying_gives_the_name_itself(live: LiveWindow) -> None:
    menu: QMenu = live.window.context_menu(Link.group(odd("group")))
    next(action for action in menu.actions() if action.text().startswith("Copy “")).trigger()
    assert QGuiApplication.clipboard().text() == odd("group")
    live.context.tell(odd("message"), error=True)
    next(button for button in live.window.stage.banner.findChildren(QAbstractButton) if button.text() == "Copy details").click()
    assert QGuiApplication.clipboard().text() == odd("message")
