"""Tests for the Connect page, its form and the map, with a real cluster and a fake worker."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary
from kafkalab.common.passwords import MASK
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel
from kafkalab.ui.features.connect.form import ConnectorDialog, WorkerQuestion
from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.model.core.states import STATUS_SIGNS
from kafkalab.ui.model.ranking.of_applications import latest_error
from kafkalab.ui.shell.parts.stage import CLUSTER
from kafkalab.ui.shell.services.flow import show_flow
from tests.support.clients.wire import Wire, fetch, produce
from tests.support.fakes.connect_worker import FILE_SOURCE, LAB_SETTINGS, PASSWORDS, FakeWorker, join_as_worker, write_records
from tests.support.window.accessibility import obstacles
from tests.support.window.flow_samples import texts_of
from tests.support.window.live_window import LiveWindow, open_window
from tests.support.window.pictures import flow_of, map_of
from tests.support.window.shown_texts import written_texts
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support propagateSizeHints", extend=True)]


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(1, 1, combined=True, port=0, config=LAB_SETTINGS) as made:
        yield made


@pytest.fixture(scope="module")
def worker(lab: Lab) -> Iterator[FakeWorker]:
    with FakeWorker(lab.cluster_id) as made:
        write_records(lab, made.records)
        join_as_worker(lab, "workers", made.url)
        yield made


@pytest.fixture
def live(qapp: QApplication, lab: Lab, worker: FakeWorker, tmp_path: Path) -> Iterator[LiveWindow]:
    with open_window(lab, tmp_path) as shown:
        shown.context.show_page(CONNECT)
        shown.wait(lambda: shown.context.content(CONNECT).runs.rows and shown.context.findChild(ConnectWatch).state.can_be_called)
        yield shown


def test_a_failed_task_is_shown_with_its_trace_and_can_be_restarted(live: LiveWindow, worker: FakeWorker) -> None:
    context, tab, box = live.context, live.context.content(CONNECT), live.window.stage.diagnosis
    assert [(row.connector.name, row.task, row.sign.word) for row in tab.runs.rows] == [
        ("bad", -1, "running"), ("bad", 0, "failed"), ("src", -1, "running"), ("src", 0, "running")
    ]  # fmt: skip
    live.wait(lambda: box.shown)
    assert box.shown.headline == "Task 0 of bad has failed." and box.shown.cause.startswith("java.nio.file.NoSuchFileException")
    assert tab.trace.isVisible() and "FileStreamSinkTask.start" in tab.trace.toPlainText()
    assert tab.cause.text() in tab.trace.toPlainText().rpartition("Caused by: ")[2].splitlines()
    context.take_notice_action(box.shown.actions[0])
    live.wait(lambda: ("POST /connectors/bad/restart?includeTasks=true&onlyFailed=true", None) in worker.calls)
    live.wait(lambda: live.window.stage.banner.text() == "Not found")

    context.show_link(Link.connector("src"))
    assert ("db.password", MASK) in tab.settings.rows and tab.topics.rows == ["lines"] and not tab.trace.isVisible()
    live.trigger("connect.pause")
    live.wait(lambda: ("PUT /connectors/src/pause", None) in worker.calls)
    worker.answers["DELETE /connectors/src"] = 204, b""
    live.trigger("connect.delete")
    assert ("DELETE /connectors/src", None) not in worker.calls
    live.window.findChild(WorkerQuestion).submit()
    live.wait(lambda: not QApplication.activeModalWidget())
    assert ("DELETE /connectors/src", None) in worker.calls
    for key in ("connectors", "workers", "history"):
        context.show_page(CONNECT, key)
        assert not obstacles(context.stage.tab)
    assert len(context.content(CONNECT).source.rows) > 30
    assert not any(password in text for password in PASSWORDS for text in written_texts(live.window))


def test_the_form_shows_errors_at_their_fields_and_keeps_passwords(live: LiveWindow, worker: FakeWorker) -> None:
    worker.answers["POST /connectors"] = 201, {}
    live.trigger("connect.create")
    dialog = live.window.findChild(ConnectorDialog)
    live.wait(lambda: dialog.fields)
    assert [name for name, field in dialog.fields.items() if field.isVisibleTo(dialog)] == ["name", "file", "topic", "tasks.max"]
    assert not obstacles(dialog)
    dialog.fields["name"].input.setText("50%")
    dialog.submit()
    assert "Choose a name without" in dialog.status.text()
    dialog.fields["name"].input.setText(" <b>new<b ")
    dialog.fields["batch.size"].input.setText("many")
    dialog.submit()
    live.wait(lambda: "Invalid value many" in dialog.fields["batch.size"].error.text())
    assert dialog.fields["batch.size"].isVisible() and not any(call == "POST /connectors" for call, _ in worker.calls)
    dialog.fields["batch.size"].input.clear()
    dialog.search.setText("topic.creation.default.partitions")
    dialog.add_own.click()
    dialog.fields["topic.creation.default.partitions"].input.setText("3")
    dialog.submit()
    live.wait(lambda: not QApplication.activeModalWidget())
    settings = {"name": "<b>new<b", "connector.class": FILE_SOURCE, "topic": "connect-test", "topic.creation.default.partitions": "3"}
    assert dict(worker.calls)["POST /connectors"] == {"name": "<b>new<b", "config": settings}

    stored = {**settings, "name": "src", "db.password": "swordfish9", "url": "x://a:hunter22@old/", "query": "two\nlines", "empty": ""}
    worker.answers |= {"GET /connectors/src/config": stored, "PUT /connectors/src/config": {}}
    live.context.show_link(Link.connector("src"))
    live.trigger("connect.edit")
    dialog = QApplication.activeModalWidget()
    live.wait(lambda: dialog.fields)
    assert [dialog.fields[name].input.text() for name in ("db.password", "url")] == [MASK, f"x://a:{MASK}@old/"]
    dialog.fields["url"].input.setText(f"x://a:{MASK}@new/")
    dialog.submit()
    live.wait(lambda: not QApplication.activeModalWidget())
    assert dict(worker.calls)["PUT /connectors/src/config"] == {**stored, "url": "x://a:hunter22@new/"}


def test_the_map_has_one_card_for_each_connector_and_one_for_the_workers(live: LiveWindow, lab: Lab) -> None:
    lab.create_topic("lines", 1, 1)
    live.context.show_page(CLUSTER, "main")
    view, address = map_of(live.window), lab.bootstrap_servers

    def cards() -> list[tuple[str, int, str]]:
        places = [place for place in view.places.clients if place.client.connections or place.sign]
        return [(place.client.title, len(place.client.connections), place.sign.words if place.sign else "") for place in places]

    with Wire(address, "connector-producer-src-0") as first, Wire(address, "connector-producer-src-1") as other:
        with Wire(address, "workers-configs") as internal:
            for wire, request in ((first, produce("lines", b"a")), (other, produce("lines", b"b")), (internal, fetch("connect-configs"))):
                wire.ask(request)
            live.wait(
                lambda: cards() == [("src (source)", 2, "● running"), ("bad (sink)", 0, "✕ 1 task failed"), ("workers (1 worker)", 1, "")]
            )
        live.wait(lambda: view.places.clients[0].client.subtitle == "writes to lines")
    assert Link.connector("bad") in [region.link for region in view.regions]


def test_flow_shows_a_connector_that_failed_before_it_connected(live, lab):
    show_flow(live.context)
    view = flow_of(live.window).project_page.view
    live.wait(lambda: {"bad", "✕ 1 task failed"} <= set(texts_of(view)))


def test_a_source_has_no_warning_once_the_topic_that_it_asked_for_exists(live: LiveWindow, lab: Lab) -> None:
    cluster = live.context.cluster

    def warnings() -> list[str]:
        return [
            found.headline
            for name in cluster.applications
            if (found := latest_error(cluster, cluster.applications[name])) and "UNKNOWN_TOPIC" in found.headline
        ]

    with Wire(lab.bootstrap_servers, "connector-producer-src-0") as wire:
        wire.ask(produce("connect-status", b"a"))
        wire.ask((ApiKey.METADATA, 8, {"topics": [{"name": "late"}], "allow_auto_topic_creation": False}))
        live.wait(warnings)
        lab.create_topic("late", 1, 1)
        live.wait(lambda: not warnings(), 20)


@pytest.mark.thorough
def test_a_worker_is_found_on_an_attached_cluster_which_may_be_read_only(
    qapp: QApplication, lab: Lab, worker: FakeWorker, tmp_path: Path
) -> None:
    def script(user: User) -> Steps:
        context = user.session.window.context
        context.show_page(CONNECT)
        watch = context.findChild(ConnectWatch)
        yield lambda: watch.state and watch.state.can_be_called and watch.state.history
        assert [process.url for process in watch.state.workers] == [worker.url] and [*watch.state.connectors] == ["bad", "src"]
        assert "read-only" in user.why_not("connect.create") and "read-only" in user.why_not("connect.pause")
        status = {"state": "RUNNING", "worker_id": "gone:8083", "generation": 99}
        write_records(lab, [("connect-status", "status-task-src-0", json.dumps(status))])
        yield lambda: context.content(CONNECT).runs.rows[-1].sign.word == "worker unavailable"

    use_program(Attachment(lab.bootstrap_servers, is_read_only=True), tmp_path, script)


def test_a_sink_shows_the_status_of_its_application_unless_that_contradicts_a_failed_task(live: LiveWindow) -> None:
    window, label = live.window, live.context.content(CONNECT).chosen_status
    live.context.show_link(Link.connector("bad"))
    group = GroupLevel(coordinator_id=1, state="Empty", generation=1, protocol_type="consumer", protocol="", leader_id="", members=())
    for status in ("stuck", "ok", "falling-behind"):
        summary = ApplicationSummary(name="bad", status=status, status_reason="A reason.", groups=("connect-bad",))
        window.apply(window.history.apply([], {GroupKey("connect-bad"): group, ApplicationKey("bad"): summary}, 0, window.cluster.now_ms))
        window.refresh()
        assert label.isVisible() == (status != "ok")
        assert status == "ok" or label.whole_text() == f"{STATUS_SIGNS[status].text} · A reason."
    live.context.show_link(Link.connector("src"))
    assert not label.isVisible()
