"""Tests a window that already shows topics while its cluster has no address, as when the brokers are still loading their logs."""

import socket

import pytest

from kafkalab.ui.features.copying.dialog import CopyDialog
from kafkalab.ui.features.writing.write_dialog import WriteDialog
from kafkalab.ui.model.core.links import Link
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def window(qapp, tmp_path):
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, SampleCluster(topics=[TopicSpec("orders", 3)]), 1_000, 250)
        flow_of(window).refresh()
        yield window


def test_the_form_in_flow_refuses_a_record_and_keeps_it(window):
    form = flow_of(window).topic_page.view.form
    form.value.setText("early")
    form.send()
    assert window.stage.banner.is_error
    assert form.value.text() == "early"


def test_the_write_dialog_refuses_a_record(window):
    dialog = WriteDialog(window.context, "orders", None)
    dialog.submit()
    assert dialog.sending is None
    assert dialog.status.text() == window.context.gateway.why_no_address()


def test_records_cannot_be_exported(window):
    window.registry.refresh()
    assert not window.registry["records.export"].isEnabled()


def test_dead_letters_are_not_resent(window):
    window.context.notice_handlers["dead_letters.resend"](Link.topic("orders"))
    assert window.stage.banner.text() == window.context.gateway.why_no_address()


@pytest.mark.parametrize("is_outgoing", [True, False])
def test_nothing_is_copied(window, is_outgoing):
    dialog = CopyDialog(window.context, is_outgoing=is_outgoing)
    with socket.create_server(("127.0.0.1", 0)) as other_cluster:
        dialog.address.setText(f"127.0.0.1:{other_cluster.getsockname()[1]}")
        dialog.execute(dialog.read())
    assert dialog.status.text() == window.context.gateway.why_no_address()
