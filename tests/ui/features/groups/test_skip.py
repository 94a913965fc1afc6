"""Tests for moving a group past one record."""

from collections.abc import Iterator
from contextlib import closing

import pytest
from confluent_kafka import Producer
from PySide6.QtWidgets import QApplication

from kafkalab import Lab
from kafkalab.client.groups import Committed, committed_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.groups import skipping
from kafkalab.ui.features.groups.skip_dialog import SkipDialog
from kafkalab.ui.features.groups.skipping import Skip, plan_skip
from kafkalab.ui.model.core.links import Link
from tests.support.clients.administration import CONFIG, client_of, consumer, offsets_of
from tests.support.clients.consumer_process import CLASSIC, LONG_SESSIONS, consumer_process, wait_for_owner
from tests.support.waiting import WAIT_S
from tests.support.window.accessibility import obstacles
from tests.support.window.live_window import LiveWindow, live

__all__ = ["live"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(scope="module")
def window_lab() -> Iterator[Lab]:
    """``orders-1`` has five records. ``payments-0`` has a record at 0, an aborted record at 2 and a record at 4, each with its marker."""
    with Lab(1, 1, combined=True, config={**CONFIG, **LONG_SESSIONS, "transaction.state.log.num.partitions": 1}) as lab:
        lab.create_topic("orders", 2, 1)
        for number in range(5):
            lab.produce("orders", f"order {number}", partition=1)
        lab.create_topic("payments", 1, 1)
        producer = Producer({**lab.client_config(), "transactional.id": "payer"})
        producer.init_transactions(WAIT_S)
        for end in (producer.commit_transaction, producer.abort_transaction, producer.commit_transaction):
            producer.begin_transaction()
            producer.produce("payments", b"payment")
            producer.flush(WAIT_S)
            end(WAIT_S)
        del producer, end
        lab.wait_for_records("payments", count=2)
        yield lab


def plan(lab: Lab, committed: int, offset: int | None) -> Skip:
    lab.set_offsets("planned", {"payments-0": committed})
    with client_of(lab) as client:
        return plan_skip(client, "planned", TopicPartition("payments", 0), offset)


def previewed(live: LiveWindow) -> SkipDialog:
    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, SkipDialog)
    live.wait(lambda: dialog.effect.text() or dialog.status.text())
    return dialog


def open_at(live: LiveWindow, group: str, offset: int, topic: str = "orders", partition: int = 1) -> SkipDialog:
    live.context.notice_handlers["skip"]((group, topic, partition, offset))
    QApplication.activeModalWidget().offset.setText(str(offset))
    return previewed(live)


def skip(live: LiveWindow, dialog: SkipDialog) -> None:
    dialog.submit_button.click()
    live.wait(lambda: live.context.undo.undo_text)


def test_a_suspect_is_not_preselected(live: LiveWindow) -> None:
    live.lab.set_offsets("suspicious", {"orders-1": 2})
    live.wait(lambda: "suspicious" in live.context.cluster.groups)
    live.context.notice_handlers["skip"](("suspicious", "orders", 1, 2))
    dialog = previewed(live)
    assert not dialog.offset.text()
    assert not dialog.submit_button.isEnabled()
    dialog.reject()


def test_the_next_record_is_not_a_marker_or_an_aborted_record(window_lab: Lab) -> None:
    assert plan(window_lab, 1, None).offset == 4


def test_markers_and_aborted_records_do_not_count_as_earlier_records(window_lab: Lab) -> None:
    assert plan(window_lab, 0, 4).earlier == 1


def test_many_earlier_records_are_given_as_an_upper_bound(window_lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(skipping, "COUNTED_OFFSETS_MAX", 3)
    planned = plan(window_lab, 0, 4)
    assert planned.earlier == 4
    assert not planned.is_earlier_exact


def test_the_action_skips_the_next_record_and_undo_restores_the_offset(live: LiveWindow) -> None:
    live.lab.set_offsets("billing", {"orders-0": 0, "orders-1": (2, "note")})
    live.wait(lambda: "billing" in live.context.cluster.groups and live.context.cluster.groups["billing"].lag)
    live.context.show_link(Link.group("billing"))
    live.trigger("groups.skip")
    dialog = previewed(live)
    assert "order 2" in dialog.record.toPlainText()
    assert not obstacles(dialog)
    skip(live, dialog)
    assert offsets_of(live.lab, "billing") == {"orders-0": 0, "orders-1": 3}
    live.context.undo.undo()
    live.wait(lambda: live.context.undo.redo_text)
    with client_of(live.lab) as client:
        assert committed_offsets(client, "billing")[TopicPartition("orders", 1)] == Committed(2, "note")


def test_earlier_records_are_skipped_only_with_consent(live: LiveWindow, snapshot: object) -> None:
    live.lab.set_offsets("batches", {"orders-1": 1})
    dialog = open_at(live, "batches", 3)
    assert [dialog.effect.text(), dialog.warning.text()] == snapshot
    assert not dialog.submit_button.isEnabled()
    dialog.consent.click()
    skip(live, dialog)
    assert offsets_of(live.lab, "batches") == {"orders-1": 4}


def test_the_offer_to_undo_ends_with_the_next_change(live: LiveWindow) -> None:
    skip(live, open_at(live, "offered", 0))
    assert live.window.stage.banner.isVisible()
    live.context.undo.push_irreversible("Another change")
    assert not live.window.stage.banner.isVisible()


def test_undo_deletes_the_offset_of_a_group_that_had_none(live: LiveWindow) -> None:
    skip(live, open_at(live, "new", 0))
    assert offsets_of(live.lab, "new") == {"orders-1": 1}
    live.context.undo.undo()
    live.wait(lambda: live.context.undo.redo_text)
    assert offsets_of(live.lab, "new") == {}


@pytest.mark.parametrize("offset", [1, 5], ids=["already passed", "not written"])
def test_there_is_nothing_to_skip(live: LiveWindow, offset: int, snapshot: object) -> None:
    live.lab.set_offsets("ahead", {"orders-1": 3})
    dialog = open_at(live, "ahead", offset)
    assert dialog.status.text() == snapshot
    assert not dialog.submit_button.isEnabled()
    dialog.reject()


def test_nothing_is_skipped_if_the_offset_has_changed_since_the_preview(live: LiveWindow) -> None:
    live.lab.set_offsets("moved", {"orders-1": 3})
    dialog = open_at(live, "moved", 3)
    live.lab.set_offsets("moved", {"orders-1": 0})
    dialog.submit_button.click()
    live.wait(lambda: not dialog.is_running)
    assert offsets_of(live.lab, "moved") == {"orders-1": 0}
    assert dialog.consent.isVisible()
    dialog.reject()


def test_the_button_becomes_usable_when_the_last_member_leaves(live: LiveWindow) -> None:
    with closing(consumer(live.lab, "running", "orders", "worker")) as member:
        live.wait(lambda: member.poll(0) or member.assignment())
        dialog = open_at(live, "running", 0)
        live.wait(lambda: dialog.members.isVisible() and not dialog.remove_button.isVisible())
        assert not dialog.submit_button.isEnabled()
    live.wait(dialog.submit_button.isEnabled)
    dialog.reject()


def test_a_crashed_member_can_be_removed_from_the_dialog(live: LiveWindow) -> None:
    live.lab.create_topic("crashed", 1, 1)
    with consumer_process(live.lab, "crashed", CLASSIC):
        wait_for_owner(live.lab, "crashed")
    live.lab.produce("crashed", "bad")
    dialog = open_at(live, "crashed", 0, "crashed", 0)
    live.wait(dialog.remove_button.isVisible)
    assert not dialog.submit_button.isEnabled()
    dialog.remove_button.click()
    live.wait(dialog.submit_button.isEnabled)
    skip(live, dialog)
    assert offsets_of(live.lab, "crashed") == {"crashed-0": 1}
