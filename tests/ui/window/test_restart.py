"""End-to-end tests for the app's second start: it reopens the last cluster, and shows the same project."""

import json
import os
import socket
import sys
from dataclasses import replace
from pathlib import Path

import psutil
import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QTabBar
from pytestqt.qtbot import QtBot

from kafkalab import Lab
from kafkalab.analysis.incidents import StoredIncidents, StoredResolved, StoredText
from kafkalab.analysis.remembered import RememberedApplication, RememberedProject, RememberedRun
from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.data_dir import incidents_file
from kafkalab.cluster.data_dir.project_file import FILE_NAME, encode_project, read_project
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.saved.library import Library
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.ui.app.last_cluster import KEY_SETTING
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.features.clusters.forgetting import ForgetDialog
from kafkalab.ui.features.clusters.start_page import StartPage
from kafkalab.ui.features.groups.skip_dialog import SkipDialog
from kafkalab.ui.model.core.applications import NOT_RUNNING
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.entry import FINDINGS, Entry
from kafkalab.ui.model.ranking.of_skips import SkipKey
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.parts.stage import CLUSTER, FLOW
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.figures.shapes import Box
from tests.support.ports import free_port
from tests.support.window.pictures import flow_of
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

SMALL = ClusterOptions(brokers=1, controllers=1, combined=True, port=0, identify_processes=False)


@pytest.fixture
def home(qtbot: QtBot, tmp_path: Path) -> Path:
    (tmp_path / "window.ini").write_text("[General]\ntraffic=false\n[offers]\ntour=false\nconnect=false\nkill=false\n", encoding="utf-8")
    return tmp_path


def shop_options(home: Path) -> ClusterOptions:
    return ClusterOptions(brokers=1, controllers=1, combined=True, port=0, identify_processes=False, data_dir=home / "shop")


def stored_applications(home: Path) -> tuple[RememberedApplication, ...]:
    return (read_project(home / "shop") or RememberedProject()).applications


def places(user: User) -> dict[str, Box]:
    flow = flow_of(user.session.window)
    # The page follows the model with a delay. Until it shows the graph, grab() would lay the graph out beside the placeholder.
    flow.refresh()
    view = flow.project_page.view
    view.refresh()
    view.grab()
    return {f"{target.link.kind} {target.link.name}": target.box for target in view.drawing.targets}


def visible_tabs(user: User) -> list[str]:
    stage = user.session.window.stage
    stage.show_page(CLUSTER)
    stage.grab()  # Lays out the page.
    bars = stage.tab_row.findChildren(QTabBar)
    tabs = [bar.tabText(index) for bar in bars for index in range(bar.count()) if bar.visibleRegion().contains(bar.tabRect(index).center())]
    stage.show_page(FLOW)
    return tabs


def write_once(user: User, name: str, topic: str) -> Steps:
    """Run a service that joins a group, so that it is not taken for a script, and writes a record. Wait until Flow shows it."""
    config = {"bootstrap.servers": user.session.gateway.bootstrap_servers(), "client.id": name}
    applications = user.session.cluster.applications
    consumer = Consumer({**config, "group.id": f"{name}-group", "auto.offset.reset": "earliest"})
    producer = Producer(config)
    try:
        producer.produce(topic, b"1")
        producer.produce("orders", b"1")
        yield lambda: producer.flush(0) == 0
        consumer.subscribe(["orders"])
        yield lambda: consumer.poll(0) is not None
        consumer.commit(asynchronous=False)
        yield lambda: name in applications and "orders" in applications[name].reads and topic in applications[name].writes
        places(user)
    finally:
        consumer.close()
        producer.close()


@pytest.mark.parametrize("is_maximized", [False, True])
def test_a_second_start_shows_the_tabs_and_the_same_graph(home: Path, is_maximized: bool) -> None:
    before = {}

    def first(user: User) -> Steps:
        window = user.session.window
        window.setWindowState(Qt.WindowState.WindowMaximized if is_maximized else Qt.WindowState.WindowNoState)
        yield user.sees("shop")
        for topic in ("orders", "parcels", "invoices"):
            assert not (yield from user.do(call("create_topic", topic, 1, 1)))
        # They appear in an order that a new layout would not choose.
        yield from write_once(user, "shipping", "parcels")
        yield from write_once(user, "billing", "invoices")
        yield lambda: not any(application.is_running for application in window.cluster.applications.values())
        grown = places(user)
        user.trigger("flow.rearrange")
        assert places(user) != grown
        window.context.undo.undo()
        assert places(user) == grown
        before.update(places=places(user), tabs=visible_tabs(user))

    def second(user: User) -> Steps:
        yield user.sees("shop")
        window = user.session.window
        yield lambda: len(window.cluster.groups) == 2 and all(each.groups for each in window.cluster.applications.values())
        assert window.isMaximized() is is_maximized
        assert places(user) == before["places"]
        assert "Nodes" in visible_tabs(user)
        assert visible_tabs(user) == before["tabs"]
        assert {name: each.shown_status().sign for name, each in window.cluster.applications.items()} == {
            "shipping": NOT_RUNNING,
            "billing": NOT_RUNNING,
        }
        assert not user.session.host.forward("applications")

        window.show_link(Link.application("billing"))
        user.trigger("application.forget")
        window.stage.banner.findChild(ActionButton).click()
        user.dialog(ConfirmDialog).submit()
        yield lambda: window.cluster.groups.keys() == {"shipping-group"}

    use_program(shop_options(home), home, first)
    use_program(SMALL, home, second, reopens_last=True)


def test_skipped_records_and_resolved_problems_are_listed_again_until_they_are_cleared(home: Path) -> None:
    path = home / "shop" / incidents_file.FILE_NAME
    path.parent.mkdir()
    ended = StoredResolved(rank="error", since_ms=1_000.0, until_ms=2_000.0, text=StoredText("It crashed."))
    path.write_bytes(incidents_file.encode_incidents(StoredIncidents(resolved=(ended,))))

    def skips(user: User) -> list[Entry]:
        return [entry for entry in user.session.window.context.findings.entries if isinstance(entry.key, SkipKey)]

    def first(user: User) -> Steps:
        yield user.sees("shop")
        assert not (yield from user.do(call("create_topic", "orders", 1, 1)))
        config = {"bootstrap.servers": user.session.gateway.bootstrap_servers()}
        producer = Producer(config)
        consumer = Consumer({**config, "group.id": "billing"})
        try:
            producer.produce("orders", b"1")
            yield lambda: producer.flush(0) == 0
            yield lambda: user.session.cluster.partition("orders", 0).high_watermark == 1
            consumer.subscribe(["orders"])
            yield lambda: consumer.poll(0) is None and bool(skips(user))
            consumer.commit(offsets=[TopicPartition("orders", 0, 1)], asynchronous=False)
        finally:
            consumer.close()
            producer.close()

    def second(user: User) -> Steps:
        yield user.sees("shop")
        yield lambda: bool(skips(user))
        window = user.session.window
        window.context.show_page(FINDINGS)
        window.context.content(FINDINGS).resolved_section.heading.click()
        window.refresh()
        (row,) = (row for row in window.context.content(FINDINGS).resolved.widgets if row.entry.text == "It crashed.")
        assert row.rewind.isHidden()
        user.trigger("findings.clear")

    use_program(shop_options(home), home, first)
    use_program(shop_options(home), home, second)
    assert incidents_file.read_incidents(path) == StoredIncidents()


RETRIES_FOR_EVER = """
import os, time, traceback
from confluent_kafka import Consumer
consumer = Consumer({"bootstrap.servers": os.environ["BROKERS"], "group.id": "billing", "auto.offset.reset": "earliest",
                     "enable.auto.commit": False})
consumer.subscribe(["orders"])
try:
    while True:
        message = consumer.poll(1)
        while message is not None and message.value() == b"bad":
            try:
                raise ValueError(f"cannot bill orders-0@{message.offset()}")
            except ValueError:
                traceback.print_exc()
            time.sleep(0.5)
        if message is not None:
            consumer.commit(asynchronous=False)
finally:
    consumer.close()
"""


def test_a_record_that_blocks_a_service_can_be_skipped_after_a_restart(home: Path) -> None:
    (home / "billing.py").write_text(RETRIES_FOR_EVER, encoding="utf-8")

    def first(user: User) -> Steps:
        yield user.sees("shop")
        assert not (yield from user.do(call("create_topic", "orders", 1, 1)))
        servers = user.session.gateway.bootstrap_servers()
        producer = Producer({"bootstrap.servers": servers})
        for value in (b"good", b"bad", b"good"):
            producer.produce("orders", value)
        yield lambda: producer.flush(0) == 0
        launcher = user.session.window.context.services.launcher
        yield lambda: not launcher.why_not
        saved = SavedRun(RememberedRun(command=(sys.executable, "billing.py"), directory=str(home)))
        launcher.add([saved])
        launcher.launch(saved, dict(os.environ), {"BROKERS": servers})
        yield lambda: any(finding.kind == "repeated-exception" and finding.group for finding in user.session.cluster.findings)

    def second(user: User) -> Steps:
        yield user.sees("shop")
        context = user.session.window.context
        yield lambda: context.findings.earlier and "billing" in context.cluster.groups and context.cluster.groups["billing"].partitions
        assert not context.findings.resolved()
        (skipping,) = (action for action in context.findings.earlier[0].actions if action.action == "skip")
        context.notice_handlers["skip"](skipping.subject)
        dialog = user.dialog(SkipDialog)
        assert dialog.offset.text() == "1"
        dialog.reject()

    options = replace(shop_options(home), identify_processes=True)
    use_program(options, home, first)
    use_program(options, home, second)


def test_an_attached_cluster_keeps_its_resolved_problems_beside_its_entry(home: Path) -> None:
    library = Library(home / "saved-clusters", home / "data" / "cluster")
    ended = StoredResolved(rank="error", since_ms=1_000.0, until_ms=2_000.0, text=StoredText("It was stuck."))

    def script(user: User) -> Steps:
        yield lambda: bool(user.session.cluster.brokers)
        assert [entry.text for entry in user.session.window.context.findings.resolved()] == ["It was stuck."]
        user.trigger("findings.clear")

    with Lab(1, 1, combined=True) as lab:
        path = library.incidents_file(library.attach("staging", lab.bootstrap_servers, is_read_only=True))
        path.write_bytes(incidents_file.encode_incidents(StoredIncidents(resolved=(ended,))))
        use_program(Attachment(lab.bootstrap_servers, is_read_only=True), home, script)
    assert incidents_file.read_incidents(path) == StoredIncidents()


def test_an_application_is_forgotten_from_its_menu_or_the_palette(home: Path) -> None:
    folder = home / "shop"
    folder.mkdir()
    applications = tuple(RememberedApplication(name=name, writes=("orders",)) for name in ("a", "b", "c"))
    (folder / FILE_NAME).write_bytes(encode_project(RememberedProject(applications=applications)))

    def script(user: User) -> Steps:
        yield user.sees("shop")
        window = user.session.window
        user.trigger("application.forget")
        dialog = user.dialog(ForgetDialog)
        dialog.application.setCurrentText("b")
        dialog.submit()
        yield lambda: window.cluster.applications.keys() == {"a", "c"}
        window.context.undo.undo()
        yield lambda: window.cluster.applications.keys() == {"a", "b", "c"}
        window.show_link(Link.application("a"))
        assert window.registry["application.forget"] in window.context_menu(Link.application("a")).actions()
        user.trigger("application.forget")
        yield lambda: window.cluster.applications.keys() == {"b", "c"}

    use_program(shop_options(home), home, script)
    assert {application.name for application in stored_applications(home)} == {"b", "c"}


@pytest.mark.parametrize(
    ("name", "content"),
    [(FILE_NAME, b'{"version": 1, "applic'), (FILE_NAME, b'{"version": 2}'), (incidents_file.FILE_NAME, b'{"version": 2}')],
    ids=["damaged", "newer", "newer incidents"],
)
def test_an_unusable_file_is_reported_and_left_alone(home: Path, name: str, content: bytes) -> None:
    path = home / "shop" / name
    path.parent.mkdir()
    path.write_bytes(content)

    def script(user: User) -> Steps:
        yield user.sees("shop")
        assert name in user.banner
        for topic in ("orders", "invoices"):
            assert not (yield from user.do(call("create_topic", topic, 1, 1)))
        yield lambda: len(places(user)) == 2

    use_program(shop_options(home), home, script)
    assert path.read_bytes() == content


@pytest.mark.expects_warnings
def test_the_applications_outlive_a_crash_of_the_clusters_process(home: Path) -> None:
    def script(user: User) -> Steps:
        yield user.sees("shop")
        session = user.session
        for topic in ("orders", "invoices"):
            assert not (yield from user.do(call("create_topic", topic, 1, 1)))
        yield from write_once(user, "billing", "invoices")
        yield lambda: any(each.reads and "invoices" in each.writes for each in stored_applications(home))
        psutil.Process(DirLock.holder(home / "shop").pid).kill()
        yield lambda: session.host.may_start and user.banner
        session.start_cluster()
        yield user.sees("shop")
        yield lambda: "application billing" in places(user)

    use_program(shop_options(home), home, script)
    assert [(each.name, each.writes) for each in stored_applications(home)] == [("billing", ("invoices", "orders"))]


def test_a_compose_cluster_is_reopened_without_running_the_files_commands(home: Path) -> None:
    path = home / "store" / "compose.yml"
    path.parent.mkdir()
    marker = home / "marker"
    kafka = {"image": "bitnami/kafka", "ports": [f"{free_port()}:9092"], "environment": ["KAFKA_CFG_NODE_ID=0"]}
    setup = {"image": "bitnami/kafka", "depends_on": ["kafka"], "command": ["sh", "-c", f"touch {marker.as_posix()}"]}
    path.write_text(json.dumps({"services": {"kafka": kafka, "setup": setup}}), encoding="utf-8")

    def script(user: User) -> Steps:
        yield user.sees("store")

    use_program(read_compose([path])[0], home, script)
    use_program(SMALL, home, script, reopens_last=True)
    assert not marker.exists()


def make_last(home: Path, key: str) -> None:
    with (home / "window.ini").open("a", encoding="utf-8") as settings:
        section, name = KEY_SETTING.split("/")
        settings.write(f"[{section}]\n{name}={key}\n")


def test_the_default_cluster_opens_if_the_last_one_is_gone(home: Path) -> None:
    library = Library(home / "saved-clusters", home / "data" / "cluster")
    gone = library.of_options(shop_options(home))
    library.note_opened(gone)
    make_last(home, gone.key)

    def script(user: User) -> Steps:
        yield user.sees("Default")
        assert str(gone.folder) in user.banner

    use_program(SMALL, home, script, reopens_last=True)
    assert not gone.folder.exists()


def test_an_unreachable_last_cluster_leads_to_the_list_of_clusters(home: Path) -> None:
    def script(user: User) -> Steps:
        yield lambda: user.session.cluster.loss is not None and user.banner
        assert user.session.switcher.current.name == "Staging"
        yield from user.start_page("Default")
        user.dialog(StartPage).reject()

    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        library = Library(home / "saved-clusters", home / "data" / "cluster")
        make_last(home, library.attach("Staging", f"127.0.0.1:{closed.getsockname()[1]}", is_read_only=False).key)
        use_program(SMALL, home, script, reopens_last=True)
