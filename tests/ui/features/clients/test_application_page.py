"""Tests that an application's page covers only that application, even if other processes use the same client id."""

import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from confluent_kafka import Producer
from PySide6.QtCore import QSettings

from kafkalab import Lab
from kafkalab.analysis.recording.file import open_recording
from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.features.ledger.counts import LedgerLine
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.client_entries import client_entries
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS
from tests.support.window.clicks import click, click_in_menu, click_in_sidebar
from tests.support.window.findings import first_about
from tests.support.window.live_window import LiveWindow, live
from tests.ui.features.clients.test_clients_view import send, tab

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

IMPORTER = """
import sys
from confluent_kafka import Producer
producer = Producer({"bootstrap.servers": sys.argv[1], "log_level": 0})
for size in (1, 2, 5000):
    producer.produce("orders", bytes(size))
    producer.flush(60)
"""


@pytest.fixture
def window_lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    """A cluster on which importer.py has run twice. The broker rejected one record in each run."""
    script = tmp_path_factory.mktemp("scripts") / "importer.py"
    script.write_text(IMPORTER, encoding="utf-8")
    with Lab(brokers=1, controllers=1, port=0, record=script.with_name("whole.kafkalab")) as lab:
        for topic in ("orders", "refunds"):
            lab.create_topic(topic, partitions=1, config={"max.message.bytes": 1_000})
        for _ in range(2):
            subprocess.run([sys.executable, script, lab.bootstrap_servers], check=True)
        yield lab


@pytest.fixture
def bystander(window_lab: Lab) -> Iterator[Producer]:
    with Producer({**window_lab.client_config(), "log_level": 0}) as producer:
        assert not send(producer, "orders")
        yield producer
        window_lab.clear_rules()


def test_the_page_of_an_exited_script_shows_only_its_own_activity(live: LiveWindow, bystander: Producer) -> None:
    link, stage = Link.application("importer.py"), live.context.stage
    live.wait(lambda: len(live.context.cluster.applications) == 2)
    next(entry for entry in palette_entries(live.context) if entry.title == "importer.py").run()
    page = tab(live, "summary")
    live.trigger("application.details")
    details = live.context.inspector.detail
    live.wait(lambda: "2 runs" in stage.head.facts.whole_text() and "2 rejected" in details.summary.text())
    live.wait(lambda: [(row.partition, row.amount) for row in page.writes.source.rows] == [(("orders", 0), 4)])
    counts = stage.findChild(LedgerLine)
    live.wait(lambda: stage.diagnosis.shown and "MESSAGE_TOO_LARGE" in stage.diagnosis.shown.headline)
    live.wait(lambda: counts.verdict.whole_text().startswith("4 acknowledged") and counts.links["rejected"].text() == "▲ 2 rejected")
    live.wait(lambda: [(row.role, *row.topics) for row in details.rows] == [("producer", "orders")] * 2)
    assert [found.link for found in live.context.cluster.applications.values() if first_about(live.context.findings, found.link)] == [link]
    requests = tab(live, "requests").model
    live.wait(lambda: sum(row.api == "Produce" for row in requests.rows) == 6)

    click(stage.head.button_of("rules.break"))
    click_in_menu("Hold the next Produce")
    live.wait(lambda: live.context.cluster.rules)
    assert not send(bystander, "orders")
    assert [(state.rule.app, state.hits) for state in live.lab.rules()] == [("importer.py", 0)]


def test_connections_and_cards_show_the_label(live: LiveWindow, bystander: Producer) -> None:
    cluster = live.context.cluster
    live.context.show_page(CLIENTS, "connections")
    model = live.context.stage.tab.content().panel.model
    live.wait(lambda: any(each.connections and each.summary for each in cluster.applications.values()))
    (application,) = (each for each in cluster.applications.values() if each.is_running)
    level = replace(application.summary, label="till", status="stuck")  # A new status is shown at once.
    live.window.apply(live.window.history.apply([], {ApplicationKey(application.name): level}, 0, cluster.now_ms))
    live.context.stage.tab.content().refresh()
    assert {model.index(row, 0).data() for row in range(model.rowCount())} == {"till"}
    assert {client.title for client in cluster.clients.values() if client.connections} == {"till"}


def test_one_of_two_producers_in_a_process_can_be_held(live: LiveWindow, bystander: Producer) -> None:
    cluster = live.context.cluster

    def applications_writing_only_refunds() -> list[str]:
        return [key.application for key, entry in client_entries(cluster).items() if entry.writes == ["refunds"]]

    with Producer({**live.lab.client_config(), "log_level": 0}) as chosen:
        live.wait(lambda: send(chosen, "refunds") or send(bystander, "orders") or applications_writing_only_refunds())
        click_in_sidebar(live.window, Link.application(applications_writing_only_refunds()[0]))
        click(live.context.stage.head.button_of("rules.break"))
        click_in_menu("Specific client", "producer · refunds", "Hold the next Produce")
        live.wait(lambda: cluster.rules)
        assert not send(bystander, "orders")
        chosen.produce("refunds", b"held")
        live.wait(lambda: cluster.held)
        live.lab.clear_rules()


def test_the_recording_of_a_failure_opens_on_the_application_involved(live: LiveWindow, bystander: Producer, tmp_path: Path) -> None:
    path = tmp_path / "failed.kafkalab"
    live.wait(lambda: len(live.context.cluster.applications) == 2)
    live.wait(lambda: all(application.summary for application in live.context.cluster.applications.values()))
    live.lab.note_failure("test_import", "assert 4 == 6")
    live.lab.save_recording(path)
    opened = RecordingWindow(path, open_recording(path), QSettings(str(tmp_path / "viewer.ini"), QSettings.Format.IniFormat))
    try:
        live.wait(lambda: not opened.feed.is_reading)
        stage = opened.window.stage
        assert (stage.current, stage.head.title.whole_text()) == (CLIENT, "importer")
        assert stage.banner.text().splitlines()[:2] == ["failed: test_import", "assert 4 == 6"]
    finally:
        closed = []
        opened.closed.connect(lambda: closed.append(True))
        opened.window.leave()
        live.wait(lambda: closed)
