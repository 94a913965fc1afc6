"""Tests for writing, resending, generating, exporting and importing records in the UI, verified with librdkafka on a real cluster."""

import json
from contextlib import closing

import pytest
from confluent_kafka import Consumer, Producer, TopicPartition
from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMessageBox, QPushButton

from kafkalab import Lab
from kafkalab.records.formats import FormatChoice, FormatKind
from kafkalab.ui.features.writing import sending_dialog
from kafkalab.ui.features.writing.export_dialog import ExportDialog
from kafkalab.ui.features.writing.generate_dialog import GenerateDialog
from kafkalab.ui.features.writing.import_dialog import ImportDialog
from kafkalab.ui.features.writing.write_dialog import ResendDialog, WriteDialog
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.changes.consent import ConsentDialog
from kafkalab.ui.shell.parts.stage import TOPIC
from kafkalab.ui.shell.services.records import focus_of, show_records
from kafkalab.ui.widgets.format_chooser import ASK_REGISTRY
from kafkalab.ui.widgets.schema_dialogs import RegistryDialog
from tests.support.clients.consuming import read_to_end, take
from tests.support.fakes.schema_registry import registry as registry
from tests.support.thorough import thorough
from tests.support.timeouts import expire_session
from tests.support.window.live_window import live as live
from tests.support.window.live_window import open_window

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

HEADERS = [("trace", b"a"), ("trace", b""), ("none", None), ("raw", b"\xff\x00\n")]


@pytest.fixture(scope="module")
def window_lab():
    with Lab(brokers=1, controllers=1, port=0) as lab:
        yield lab


def select_new_topic(live, name, partitions=1, **options):
    live.lab.create_topic(name, partitions, 1, **options)
    topics = live.context.cluster.topics
    live.wait(lambda: name in topics and len(topics[name].partitions) == partitions)
    live.context.selection.select(Link.topic(name))


def produce(live, topic, *records):
    settings = {"partitioner": "murmur2_random", "enable.idempotence": True, "log_level": 0}
    producer = Producer({"bootstrap.servers": live.lab.bootstrap_servers, **settings})
    for record in records:
        producer.produce(topic, **record)
    assert producer.flush(60) == 0


def consume(live, topic, count):
    """Return each record's key, value, headers, partition and timestamp. The records are sorted by partition and offset."""
    settings = {"bootstrap.servers": live.lab.bootstrap_servers, "group.id": "judge", "enable.auto.commit": False, "log_level": 0}
    with closing(Consumer({**settings, "fetch.wait.max.ms": 20})) as consumer:
        consumer.assign([TopicPartition(topic, partition, 0) for partition in live.context.cluster.topics[topic].partitions])
        messages = sorted(take(consumer, count), key=lambda message: (message.partition(), message.offset()))
    return [(m.key(), m.value(), m.headers() or [], m.partition(), m.timestamp()[1]) for m in messages]


def shown(live, kind):
    (dialog,) = (dialog for dialog in live.window.findChildren(kind) if dialog.isVisible())
    return dialog


def opened(live, action, kind):
    live.trigger(action)
    return shown(live, kind)


def click(live, button):
    live.wait(lambda: button.isVisible() and button.isEnabled())
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)


def submit(live, dialog):
    click(live, dialog.submit_button)
    live.wait(lambda: not dialog.is_running)
    return dialog.status.text()


def resend_by_two_clicks(live, topic):
    def buttons():
        title = live.context.registry["records.resend"].text()
        return [button for button in live.window.findChildren(QPushButton) if button.accessibleName() == title and button.isVisible()]

    show_records(live.context, topic)
    view = live.context.content(TOPIC, "records")
    live.wait(lambda: view.records.rowCount() and not view.records.is_busy)
    QTest.mouseClick(view.table.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(20, 8))
    live.wait(lambda: focus_of(live.context).record and buttons())
    click(live, buttons()[0])
    dialog = shown(live, ResendDialog)
    live.wait(lambda: not dialog.record.key.text.isReadOnly() and not dialog.record.value.text.isReadOnly())
    return dialog


def correct(dialog, wrong, right):
    editor = dialog.focusWidget()
    assert editor is dialog.record.value.text and editor.find(wrong)
    QTest.keyClicks(editor, right)


def drop(live, path):
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(path))])
    for kind in (QDragEnterEvent, QDropEvent):
        event = kind(QPointF(600, 300), Qt.DropAction.CopyAction, data, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
        QApplication.sendEvent(live.window, event)


def test_a_record_is_resent_corrected_in_three_clicks(live):
    select_new_topic(live, "orders", 5)
    produce(live, "orders", {"key": b"\xfe\x01", "value": b'{"total": 1.50,  "state": "piad"}', "headers": HEADERS, "partition": 3})
    dialog = resend_by_two_clicks(live, "orders")
    correct(dialog, "piad", "paid")
    submit(live, dialog)
    assert dialog.isHidden() and live.window.stage.banner.text() == "Written to orders, partition 3, at offset 1."
    assert consume(live, "orders", 2)[1][:4] == (b"\xfe\x01", b'{"total": 1.50,  "state": "paid"}', HEADERS, 3)
    live.wait(lambda: live.context.content(TOPIC, "records").records.rowCount() == 2)


def test_a_record_goes_unchanged_to_another_topic_and_to_javas_partition(live):
    select_new_topic(live, "retries", 7)
    select_new_topic(live, "dead-letters")
    record = {"key": "주문-17".encode(), "value": bytes(range(256)) * 1000, "headers": HEADERS}
    produce(live, "dead-letters", record)
    produce(live, "retries", record | {"timestamp": consume(live, "dead-letters", 1)[0][4]})
    dialog = resend_by_two_clicks(live, "dead-letters")
    dialog.topic.setCurrentText("retries")
    dialog.keep_timestamp.setChecked(True)
    submit(live, dialog)
    by_librdkafka, by_window = consume(live, "retries", 2)
    assert by_window == by_librdkafka


def test_errors_and_rejections_lose_nothing_that_was_typed(live):
    select_new_topic(live, "compacted", 2, config={"cleanup.policy": "compact"})
    dialog = opened(live, "records.write", WriteDialog)
    form = dialog.record
    form.value.format.choose(FormatChoice(FormatKind.JSON))
    QTest.keyClicks(form.value.text, '{"a": 1')
    live.wait(lambda: "line 1, column 8" in form.value.problem.text())
    assert submit(live, dialog).startswith("Value: Invalid JSON")
    dialog.reject()
    assert opened(live, "records.write", WriteDialog) is dialog
    QTest.keyClicks(form.value.text, "}")
    form.timestamp.setText("soon")
    assert "not a valid time" in submit(live, dialog)
    form.timestamp.setText("2020-01-01 00:00 UTC")
    assert "without key" in submit(live, dialog)
    QTest.keyClicks(form.key.text, "k")
    form.partition.setCurrentText("1")
    dialog.codec.setCurrentText("zstd")
    click(live, form.headers.add_button)
    QTest.keyClicks(dialog.focusWidget(), "source")
    assert submit(live, dialog) == "Written to compacted, partition 1, at offset 0."
    form.value.null.setChecked(True)
    form.key.text.setPlainText("gone")
    submit(live, dialog)
    rest = [("source", b"")], 1, 1_577_836_800_000
    assert consume(live, "compacted", 2) == [(b"k", b'{"a": 1}', *rest), (b"gone", None, *rest)]


def test_a_record_is_written_and_corrected_with_a_registrys_schema(live, registry):
    registry.credentials = "app:secret"
    registry.add("users-value", {"type": "record", "name": "User", "fields": [{"name": "age", "type": "int"}]})
    select_new_topic(live, "users")
    dialog = opened(live, "records.write", WriteDialog)
    value = dialog.record.value
    value.format.activated.emit(value.format.findData(ASK_REGISTRY))
    asking = shown(live, RegistryDialog)
    assert asking.url.text() == ""
    asking.url.setText(registry.url)
    click(live, asking.connect_button)
    live.wait(lambda: "denied access" in asking.status.text())
    asking.user.setText("app")
    asking.password.setText("secret")
    click(live, asking.connect_button)
    click(live, asking.submit_button)
    click(live, value.example_button)
    live.wait(value.text.toPlainText)
    submit(live, dialog)
    dialog.reject()
    dialog = resend_by_two_clicks(live, "users")
    correct(dialog, "0", "21")
    submit(live, dialog)
    assert [record[1] for record in consume(live, "users", 2)] == [b"\0\0\0\0\1\0", b"\0\0\0\0\1\x2a"]


@pytest.mark.parametrize("name", ["dump.csv", thorough("dump.jsonl")])
def test_an_export_is_dropped_on_the_window_and_imported(live, tmp_path, name):
    select_new_topic(live, name, 2)
    produce(live, name, {"key": b"", "headers": HEADERS}, {"value": b"=1\r\n"}, {"key": b"\xff", "value": b"", "partition": 1})
    export = opened(live, "records.export", ExportDialog)
    export.file.edit.setText(str(tmp_path / name))
    (tmp_path / name).write_text("older", encoding="utf-8")
    assert "exists" in submit(live, export) and (tmp_path / name).read_text(encoding="utf-8") == "older"
    assert submit(live, export).startswith("Exported 3 records")
    select_new_topic(live, f"copy-{name}", 2)
    select_new_topic(live, f"narrow-{name}")
    drop(live, tmp_path / name)
    live.wait(lambda: live.window.findChild(ImportDialog))
    dialog = shown(live, ImportDialog)
    live.wait(lambda: "Turn off Keep partitions" in dialog.status.text())
    assert not dialog.submit_button.isEnabled()
    dialog.topic.setCurrentText(f"copy-{name}")
    assert submit(live, dialog) == f"Wrote 3 records to copy-{name}."
    assert consume(live, f"copy-{name}", 3) == consume(live, name, 3)


def import_dialog(live, path, content):
    path.write_text(content, encoding="utf-8")
    dialog = opened(live, "records.import", ImportDialog)
    dialog.file.edit.setText(str(path))
    return dialog


def test_the_import_says_how_it_reads_a_table_and_lets_the_user_choose(live, tmp_path):
    select_new_topic(live, "towns")
    dialog = import_dialog(live, tmp_path / "towns.csv", "Ida;Rome\nJo;Bern\n")
    live.wait(lambda: "Line 1 is used as the header, but it may be a data row" in dialog.status.text())
    assert dialog.reading.text().startswith("The delimiter is a semicolon. The header is on line 1.")
    dialog.header.setCurrentText("No header")
    dialog.layout_chooser.setCurrentText("Records with key and value")
    live.wait(lambda: dialog.status.text() == "2 records are ready to import.")
    assert submit(live, dialog) == "Wrote 2 records to towns."
    assert [record[:2] for record in consume(live, "towns", 2)] == [(b"Ida", b"Rome"), (b"Jo", b"Bern")]


def test_a_record_that_is_too_large_stops_the_import_before_it_starts(live, tmp_path):
    select_new_topic(live, "small", config={"max.message.bytes": "1000"})
    dialog = import_dialog(live, tmp_path / "lines.txt", f"a\n{'x' * 5000}\nb\n")
    live.wait(lambda: dialog.status.text().startswith("Line 2: The record is 5,070 bytes"))
    assert not dialog.submit_button.isEnabled()
    dialog.codec.setCurrentText("gzip")
    assert submit(live, dialog) == "Wrote 3 records to small."


def test_records_that_are_past_the_retention_need_new_timestamps(live, tmp_path):
    select_new_topic(live, "expiring")
    dialog = import_dialog(live, tmp_path / "old.csv", "key,value,timestamp\na,b,2020-01-01T00:00:00Z\n")
    live.wait(lambda: "retention.ms" in dialog.status.text())
    assert not dialog.submit_button.isEnabled()
    dialog.keep_timestamps.setChecked(False)
    assert submit(live, dialog) == "Wrote 1 record to expiring."


def test_generating_is_stopped_and_continued(live):
    select_new_topic(live, "generated")
    dialog = opened(live, "records.generate", GenerateDialog)
    live.wait(lambda: dialog.preview.records.rowCount() == 3)
    dialog.count.setValue(2)
    dialog.rate.setValue(0.01)
    click(live, dialog.submit_button)
    live.wait(lambda: dialog.status.text() == "1 of 2 records written.")
    click(live, dialog.stop_button)
    live.wait(lambda: dialog.submit_button.text() == "Continue")
    assert submit(live, dialog) == "Wrote 2 records to generated."
    records = consume(live, "generated", 2)
    assert [(json.loads(value)["id"], json.loads(value)["customer"] == key.decode()) for key, value, *_ in records] == [
        (1, True),
        (2, True),
    ]

    live.context.cluster.attachment = Attachment(live.lab.bootstrap_servers, is_read_only=True)
    assert "read-only" in submit(live, dialog)


def test_an_attached_cluster_is_written_to_only_after_consent(live):
    select_new_topic(live, "foreign")
    live.context.cluster.attachment = Attachment(live.lab.bootstrap_servers)
    dialog = opened(live, "records.generate", GenerateDialog)
    click(live, dialog.submit_button)
    shown(live, ConsentDialog).reject()
    assert dialog.sending is None and not dialog.is_running
    click(live, dialog.submit_button)
    question = shown(live, ConsentDialog)
    question.consent_box.click()
    question.submit()
    assert consume(live, "foreign", 1)
    live.wait(lambda: not dialog.is_running)


@pytest.mark.parametrize(("answer", "leaves"), [("Keep working", False), ("Stop and leave", True)])
def test_quitting_asks_before_it_stops_the_sending(live, answer, leaves):
    select_new_topic(live, f"quit-{leaves}")
    dialog = opened(live, "records.generate", GenerateDialog)
    dialog.rate.setValue(0.01)
    click(live, dialog.submit_button)
    (job,) = (job for job in live.context.jobs.running if job.text)
    live.trigger("app.quit")
    question = shown(live, QMessageBox)
    assert f"Writing to quit-{leaves}" in question.text() and not job.cancelled.is_set()
    click(live, next(button for button in question.buttons() if button.text() == answer))
    assert job.cancelled.is_set() == leaves


@pytest.mark.expects_warnings
def test_the_only_broker_dies_in_the_middle(qapp, tmp_path, monkeypatch):
    (tmp_path / "lines.txt").write_text("first\nsecond\n", encoding="utf-8")
    with Lab(brokers=1, controllers=1, port=0) as lab, open_window(lab, tmp_path) as live:
        select_new_topic(live, "fragile")
        writing, importing = opened(live, "records.write", WriteDialog), opened(live, "records.import", ImportDialog)
        QTest.keyClicks(writing.record.value.text, "typed")
        importing.file.edit.setText(str(tmp_path / "lines.txt"))
        importing.rate.setValue(0.01)
        click(live, importing.submit_button)
        live.wait(lambda: importing.status.text() == "1 of 2 records written.")
        export = opened(live, "records.export", ExportDialog)
        export.file.edit.setText(str(tmp_path / "out.jsonl"))
        lab.kill(1)
        click(live, export.submit_button)
        click(live, importing.stop_button)
        with monkeypatch.context() as patch:
            patch.setattr(sending_dialog, "RETRY_S", 0.1)
            assert "1 of 2 records written." in submit(live, importing) and importing.submit_button.text() == "Continue"
            assert submit(live, writing).endswith("Nothing was written.")
        live.wait(lambda: not export.is_running)
        assert export.status.text().endswith("No file was written.") and not list(tmp_path.glob("out*"))

        expire_session(lab, 1)
        lab.restart(1)
        lab.wait_until_healthy()
        submit(live, importing)
        submit(live, writing)
        assert read_to_end(lab.bootstrap_servers, "fragile") == [b"first", b"second", b"typed"]
        assert submit(live, export).startswith("Exported 3 records")
