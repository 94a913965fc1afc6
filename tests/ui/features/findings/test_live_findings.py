"""Tests for how the UI shows findings about real clients."""

from collections.abc import Iterator
from typing import Any

import pytest
from confluent_kafka import Consumer, Producer
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from kafkalab import Lab
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.entry import FINDINGS, Entry
from kafkalab.ui.shell.changes.change_dialog import ConfirmDialog
from kafkalab.ui.shell.services.requests import REQUESTS
from tests.support.clients.patients import Patients
from tests.support.window.clicks import click, click_in_sidebar
from tests.support.window.findings import choose_in_banner, first_about
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    small = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}
    with Lab(
        brokers=1,
        controllers=1,
        port=0,
        identify_processes=False,
        config={**small, "group.initial.rebalance.delay.ms": 0, "group.min.session.timeout.ms": 100},
    ) as lab:
        yield lab


def settings(live: LiveWindow, client_id: str, **more: object) -> dict[str, Any]:
    own = {name.replace("_", "."): value for name, value in more.items()}
    return {"bootstrap.servers": live.lab.bootstrap_servers, "client.id": client_id, "log_level": 0, **own}


def warning_of(live: LiveWindow, group: str, words: str) -> Entry | None:
    """Return the group's sidebar marker if it is a warning containing this text."""
    found = first_about(live.context.findings, Link.group(group))
    return found if found is not None and found.is_problem and words in found.headline else None


def button(box: QWidget, text: str) -> QPushButton:
    QApplication.processEvents()
    return next(candidate for candidate in box.findChildren(QPushButton) if candidate.text() == text and not candidate.isHidden())


def test_one_click_says_that_a_consumer_polls_too_late(live: LiveWindow) -> None:
    def poll_too_late(timeout_ms: int) -> None:
        patients.read_one(patients.consumer("slowpoke", max_poll_interval_ms=timeout_ms, session_timeout_ms=timeout_ms))
        patients.found("max-poll-interval", polls=False)
        assert "missed-heartbeats" not in patients.kinds()

    live.lab.create_topic("billing", partitions=1)
    stage = live.window.stage
    with Patients(live.lab, "billing") as patients:
        patients.with_short_session(poll_too_late)
        live.wait(lambda: warning_of(live, "billing", "max.poll.interval.ms"))
        click_in_sidebar(live.window, Link.group("billing"))
        shown = stage.diagnosis.shown
        assert shown is not None and "slowpoke" in shown.headline and "Increase max.poll.interval.ms" in shown.cause
        assert "session.timeout.ms" not in shown.headline + shown.cause
        live.wait(lambda: "c:slowpoke" in live.context.cluster.clients)
        click_in_sidebar(live.window, Link.application("slowpoke"))
        assert stage.diagnosis.shown is not None and "max.poll.interval.ms" in stage.diagnosis.shown.headline

        choose_in_banner(stage.diagnosis, "proof")
        assert stage.current == REQUESTS and stage.diagnosis.shown is not None
        rows = live.context.content(REQUESTS).model
        live.wait(lambda: rows.rows)
        assert {row.client_id for row in rows.rows} == {"slowpoke"} and "LeaveGroup" in {row.api for row in rows.rows}

    live.wait(lambda: stage.pages[FINDINGS].remark())
    click_in_sidebar(live.window, Link.place(FINDINGS))
    view = live.context.content(FINDINGS)
    assert "max.poll.interval.ms" in view.current.widgets[0].entry.headline
    assert stage.diagnosis.shown is None
    live.trigger("findings.clear")
    live.wait(lambda: not view.current.widgets and view.resolved_section.isHidden())


def test_one_click_names_the_open_transaction_and_two_more_abort_it(live: LiveWindow) -> None:
    live.lab.create_topic("invoices", partitions=1)
    writer = Producer(settings(live, "invoicer", transactional_id="invoice-tx", transaction_timeout_ms=600_000))
    writer.init_transactions(60)
    writer.begin_transaction()
    writer.produce("invoices", b"open")
    writer.flush(60)
    with Producer(settings(live, "shop")) as producer:
        producer.produce("invoices", b"behind")
    box = live.window.stage.diagnosis
    with Consumer(settings(live, "mailer-1", group_id="mailer", auto_offset_reset="earliest")) as consumer:
        consumer.subscribe(["invoices"])
        live.wait(lambda: consumer.poll(0) is None and warning_of(live, "mailer", "invoice-tx"))
        click_in_sidebar(live.window, Link.group("mailer"))
        assert box.shown is not None and "mailer-1 is blocked at offset 0 of invoices-0" in box.shown.headline
        assert "isolation.level" in box.shown.cause
        click(button(box, "Abort transaction"))
        click(live.window.findChild(ConfirmDialog).submit_button)
        read: list[Any] = []
        live.wait(lambda: read.extend(consumer.consume(1, 0)) or (read and box.shown is None))
    assert [message.value() for message in read] == [b"behind"]


def test_the_selected_transaction_is_aborted_without_a_finding(live: LiveWindow) -> None:
    live.lab.create_topic("ledger", partitions=1)
    writer = Producer(settings(live, "clerk", transactional_id="ledger-tx", transaction_timeout_ms=600_000))
    writer.init_transactions(60)
    writer.begin_transaction()
    writer.produce("ledger", b"open")
    writer.flush(60)
    known = live.context.cluster.transactions
    live.wait(lambda: "ledger-tx" in known and known["ledger-tx"].is_open)
    live.context.show_link(Link.transaction("ledger-tx"))
    live.trigger("transactions.abort")
    click(live.window.findChild(ConfirmDialog).submit_button)
    live.wait(lambda: not known["ledger-tx"].is_open)
