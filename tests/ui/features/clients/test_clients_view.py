"""Tests for the Clients view with a real cluster and real clients."""

import runpy
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Producer
from PySide6.QtCore import QPointF, Qt
from PySide6.QtGui import QEnterEvent, QGuiApplication
from PySide6.QtTest import QAbstractItemModelTester, QTest
from PySide6.QtWidgets import QTableView

from kafkalab import Lab
from kafkalab.ui.features.clients.snippet_dialog import SnippetDialog
from kafkalab.ui.itemmodels.roles import LinkRole
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.application_errors import last_error
from kafkalab.ui.model.ranking.entry import FINDINGS
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS
from tests.support.waiting import wait_for
from tests.support.window.clicks import click_in_sidebar
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    """A cluster in which the ``strict`` topic has lost one of its two required replicas."""
    with Lab(brokers=3, controllers=1, port=0, identify_processes=False, config={"broker.session.timeout.ms": 30_000}) as lab:
        lab.create_topic("strict", partitions=1, replication_factor=2, config={"min.insync.replicas": 2})
        lab.reassign("strict", 0, [1, 3])
        lab.stop(3)
        lab.create_topic("plain", partitions=2, replication_factor=1)
        yield lab


def connect(lab: Lab, client_id: str, **settings: object) -> Producer:
    return Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": client_id, "log_level": 0, **settings})


def send(producer: Producer, topic: str, partition: int = 0) -> str:
    """Send a record. Return the error name, or an empty string on success."""
    errors: list[Any] = []
    producer.produce(topic, b"x", partition=partition, on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(60) == 0
    return "" if errors[0] is None else errors[0].name()


@pytest.fixture
def shop(live: LiveWindow) -> Iterator[Producer]:
    """An idempotent producer that has written to two brokers."""
    with connect(live.lab, "shop", **{"enable.idempotence": True}) as producer:
        assert [send(producer, "plain", partition) for partition in (0, 1)] == ["", ""]
        live.wait(
            lambda: (
                sum(
                    connection.level.client_id == "shop" and connection.level.produced_bytes > 0
                    for connection in live.context.cluster.connections.values()
                )
                == 2
            )
        )
        yield producer


def cells(table: QTableView, column: int) -> list[str]:
    return [table.model().index(row, column).data() for row in range(table.model().rowCount())]


def click_program(live: LiveWindow, name: str) -> QTableView:
    """Click Clients in the sidebar, and then double-click the client's row."""
    click_in_sidebar(live.window, Link.place(CLIENTS))
    table = live.context.content(CLIENTS, "all").panel.table
    live.wait(lambda: name in cells(table, 0))
    index = table.model().index(cells(table, 0).index(name), 0)
    QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=table.visualRect(index).center())
    QTest.mouseDClick(table.viewport(), Qt.MouseButton.LeftButton, pos=table.visualRect(index).center())
    assert live.context.stage.current == CLIENT
    return table


def tab(live: LiveWindow, key: str, page: str = CLIENT) -> Any:
    live.context.show_page(page, key)
    return live.context.content(page, key)


def test_errors_of_a_disconnected_client_are_explained_in_two_clicks(live: LiveWindow) -> None:
    with connect(live.lab, "checkout", retries=0) as producer:
        wait_for(lambda: send(producer, "strict") == "NOT_ENOUGH_REPLICAS", "the refusal")
    table, stage = click_program(live, "checkout"), live.context.stage
    live.wait(lambda: stage.head.facts.whole_text().startswith("▲ failed to start") and stage.diagnosis.shown)
    # The page first shows the error itself, and later replaces it with the corresponding finding.
    assert all(part in stage.diagnosis.shown.headline for part in ("NOT_ENOUGH_REPLICAS", "1 in sync, min.insync.replicas is 2"))
    tab(live, "all", CLIENTS)
    live.wait(lambda: cells(table, 1)[cells(table, 0).index("checkout")].startswith("▲"))
    page = tab(live, "all", FINDINGS)
    page.refresh()
    (entry,) = [card.entry for card in page.current.widgets if card.entry.title == "checkout" and card.entry.responses]
    assert "1 in sync, min.insync.replicas is 2" in entry.headline
    assert "broker 1 → checkout · Produce" in entry.responses[0]
    assert "lower min.insync.replicas" in entry.cause
    requests = tab(live, "requests").table
    live.wait(lambda: any(text.startswith("✕ NOT_ENOUGH_REPLICAS (strict-0)") for text in cells(requests, 5)))
    assert set(cells(requests, 1)) == {"checkout"}


def test_a_program_with_several_connections_is_one_entry(live: LiveWindow, shop: Producer) -> None:
    table = click_program(live, "shop")
    assert cells(table, 0).count("shop") == 1
    assert live.context.selection.link == Link.application("shop")
    page = tab(live, "summary")
    page.details.click()
    details = live.context.inspector.detail
    facts = {fact.label: fact.value for fact in details.client.facts()}
    assert details.isVisible() and facts["writes"] == "plain · acks=all"
    assert facts["producer id"].endswith(", epoch 0")
    assert {"Produce", "Metadata"} <= {fact.label.split()[0] for fact in details.versions.facts()}
    assert {fact.link.node_id for fact in details.connections.facts()} == {1, 2}


def test_the_latency_of_a_producer_includes_a_delay_at_the_broker(live: LiveWindow, shop: Producer) -> None:
    click_program(live, "shop")
    page = tab(live, "summary")
    live.wait(lambda: page.latency.isVisible() and page.latency.chart.plot.curves[0].steps)
    assert [tab.key for tab in live.context.stage.tab_row.tabs] == ["summary", "requests"]
    assert live.context.stage.head.button_of("groups.reset") is None
    live.lab.add_rule(api="Produce", delay_ms=300)
    try:
        live.wait(lambda: send(shop, "plain") or page.latency.chart.plot.curves[0].steps[-1][1] >= 290)
    finally:
        live.lab.clear_rules()


def test_an_error_that_a_retry_has_overcome_marks_nothing(live: LiveWindow) -> None:
    live.lab.add_rule(api="Produce", error="NOT_ENOUGH_REPLICAS", times=1)
    with connect(live.lab, "patient") as producer:
        assert not send(producer, "plain")
        live.lab.clear_rules()
        view = tab(live, "all", FINDINGS)
        view.resolved_section.heading.click()
        rows = view.resolved
        live.wait(lambda: any(row.entry.text.startswith("patient recovered from NOT_ENOUGH_REPLICAS") for row in rows.widgets))
        assert last_error(live.context.cluster, live.context.cluster.applications["patient"]) is None


def test_new_requests_arrive_in_order_also_under_the_pointer(live: LiveWindow, shop: Producer) -> None:
    click_program(live, "shop")
    panel = tab(live, "requests")
    live.wait(lambda: panel.model.rows)
    QGuiApplication.sendEvent(panel.table.viewport(), QEnterEvent(QPointF(5, 5), QPointF(5, 5), QPointF(5, 5)))
    newest_ms = max(row.arrived_ms for row in panel.model.rows)
    send(shop, "plain")
    live.wait(lambda: any(row.arrived_ms > newest_ms for row in panel.model.rows))
    times_ms = [row.arrived_ms for row in panel.model.rows]
    assert times_ms == sorted(times_ms)


def test_the_table_of_connections_follows_the_selection_and_the_cluster(live: LiveWindow, shop: Producer) -> None:
    page = tab(live, "connections", CLIENTS)
    table = page.panel.table
    QAbstractItemModelTester(table.model(), QAbstractItemModelTester.FailureReportingMode.Warning)
    assert "shop" in cells(table, 0) and not any(name.startswith(("broker", "kafkalab")) for name in cells(table, 0))
    live.window.resize(1366, 768)
    live.wait(lambda: live.window.width() == 1366 and not table.horizontalScrollBar().maximum())
    live.context.selection.select(table.model().index(1, 0).data(LinkRole))
    assert table.currentIndex().row() == 1
    with connect(live.lab, "another") as another:
        send(another, "plain")
        live.wait(lambda: cells(table, 0)[0] == "another")
    live.wait(lambda: "another" not in cells(table, 0))
    page.everything.click()
    assert any(name.startswith("broker") for name in cells(table, 0))


def test_the_copied_snippet_uses_the_topic_of_the_selected_client(
    live: LiveWindow, shop: Producer, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    click_program(live, "shop")
    live.trigger("clients.copy_as")
    dialog = live.window.findChild(SnippetDialog)
    assert dialog.topic.text() == "plain"
    dialog.submit_button.click()
    (tmp_path / "copied.py").write_text(QGuiApplication.clipboard().text(), encoding="utf-8")
    runpy.run_path(str(tmp_path / "copied.py"))["producer"].close()
    assert capsys.readouterr().out.startswith("written to partition")


def test_the_heading_counts_clients_and_not_rows(live: LiveWindow) -> None:
    with connect(live.lab, "twin") as first, connect(live.lab, "twin") as second:
        cluster = live.context.cluster
        live.wait(lambda: send(first, "plain") or send(second, "plain") or any(client.count == 2 for client in cluster.clients.values()))
        live.context.show_page(CLIENTS, "all")
        live.wait(lambda: live.context.stage.head.facts.whole_text().startswith("1 running · 2 clients"))
