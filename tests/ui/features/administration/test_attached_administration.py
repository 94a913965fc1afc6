"""Tests for managing topics and groups on an attached cluster."""

from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from kafkalab import Lab
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.changes.consent import ConsentDialog
from kafkalab.ui.shell.parts.stage import GROUP, TOPIC, TOPICS
from tests.support.clients.administration import CONFIG, HOUR_MS, hourly_topic, offsets_of
from tests.support.window.whole_program import Steps, User, use_program

pytestmark = [pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.thorough]


@pytest.mark.parametrize("is_read_only", [False, True])
def test_previews_work_and_changes_need_permission(qtbot: QtBot, tmp_path: Path, is_read_only: bool) -> None:
    def script(user: User) -> Steps:
        context = user.session.window.context
        yield lambda: "orders" in context.cluster.topics and "billing" in context.cluster.groups
        context.show_page(TOPICS)
        context.selection.select(Link.topic("orders"))
        page: Any = context.content(TOPICS)
        yield lambda: any(
            row.records.records == 100 and row.retention and HOUR_MS / 2 <= row.idle_ms < HOUR_MS for row in page.panel.model.rows
        )
        user.trigger("topics.settings")
        page = context.content(TOPIC)
        yield lambda: page.field.text() == "7 d"
        page.field.selectAll()
        page.field.insert("6 d")
        assert ("read-only" if is_read_only else "exceed the new retention limit") in page.note.whole_text()
        assert page.apply_button.isEnabled() != is_read_only == bool(user.why_not("topics.empty"))
        context.show_page(GROUP, "summary")
        page = context.content(GROUP).reset
        page.form.field.setText("2h")
        yield lambda: "20 records will be read again" in page.status.whole_text()
        assert page.button.isEnabled() != is_read_only
        page.button.click()
        if not is_read_only:
            dialog = user.dialog(ConsentDialog)
            dialog.consent_box.click()
            dialog.submit()
        yield lambda: is_read_only or "were reset" in context.stage.banner.text()

    with Lab(1, 1, config=CONFIG) as lab:
        hourly_topic(lab, "orders")
        lab.set_offsets("billing", {"orders-0": 50})
        use_program(Attachment(lab.bootstrap_servers, is_read_only), tmp_path, script)
        assert offsets_of(lab, "billing") == {"orders-0": 50 if is_read_only else 30}


@pytest.mark.parametrize("is_read_only", [False, True])
def test_skipping_needs_permission_and_deleting_everything_is_never_offered(qtbot: QtBot, tmp_path: Path, is_read_only: bool) -> None:
    def script(user: User) -> Steps:
        context = user.session.window.context
        yield lambda: context.cluster.brokers
        assert ("skip" in context.notice_handlers) != is_read_only
        assert user.why_not("topics.delete_all")
        assert not context.registry["topics.delete_all"].isVisible()
        context.order(call("delete_all_records"))
        assert QApplication.activeModalWidget() is None
        assert not context.gateway.under_way

    with Lab(1, 1, combined=True, config=CONFIG) as lab:
        use_program(Attachment(lab.bootstrap_servers, is_read_only), tmp_path, script)
