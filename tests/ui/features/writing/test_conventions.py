"""Tests that the app writes with a topic's schema and partitioner."""

import json
import zlib

import pytest
from confluent_kafka import Producer
from PySide6.QtTest import QTest

from kafkalab import Lab
from kafkalab.records.formats import FormatChoice, FormatKind, RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry
from kafkalab.records.record import ListedRecord
from kafkalab.ui.features.flow.send_form import SendForm
from kafkalab.ui.features.writing.generate_dialog import GenerateDialog
from kafkalab.ui.features.writing.import_dialog import ImportDialog
from kafkalab.ui.features.writing.write_dialog import ResendDialog, WriteDialog
from tests.support.window.live_window import live as live

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

ORDER = {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}]}
TEXT = FormatChoice(FormatKind.TEXT)


@pytest.fixture(scope="module")
def window_lab():
    with Lab(brokers=1, controllers=1, port=0, schema_registry=True) as lab:
        yield lab


@pytest.fixture
def topic(live, request):
    """A topic with Avro values, whose keys librdkafka has placed with CRC32."""
    name = request.node.name
    live.lab.create_topic(name, 6, 1)
    registry = SchemaRegistry(RegistryAddress(live.lab.schema_registry_url))
    prefix = registry.request("POST", f"/subjects/{name}-value/versions", {"schema": json.dumps(ORDER)})["id"].to_bytes(5)
    with Producer({**live.lab.client_config(), "log_level": 0}) as producer:
        for number in range(20):
            producer.produce(name, prefix + b"\2", f"old-{number}")
        assert producer.flush(60) == 0
    live.wait(lambda: name in live.context.cluster.topics and live.context.cluster.schema_registry)
    return name


def submit(live, dialog):
    live.wait(dialog.submit_button.isEnabled)
    dialog.submit_button.click()
    live.wait(lambda: not dialog.is_running)
    return dialog.status.text()


def written(live, topic):
    """Return whether each new record is in its CRC32 partition and has a schema id."""
    records = live.lab.find_records(topic, "not key ~ ^old")
    return [(record.partition == zlib.crc32(record.key) % 6, record.value[0] == 0) for record in records]


def test_writing_follows_the_topic_and_warns_about_plain_text(live, topic):
    live.lab.create_topic("plain", 1, 1)
    live.wait(lambda: "plain" in live.context.cluster.topics)
    dialog = WriteDialog(live.context, topic, None)
    dialog.present()
    form = dialog.record
    form.key.text.setPlainText("ORD-10013")
    form.value.text.setPlainText('{"id": 7}')
    # The dialog has not yet heard about the schema.
    assert "has a schema" in submit(live, dialog) and written(live, topic) == []
    live.wait(lambda: form.value.format.currentText() == f"{topic}-value")
    assert form.partition.currentText() == "By key (CRC32)" and form.key.format.choice() == TEXT
    submit(live, dialog)
    form.value.format.choose(TEXT)
    form.partition.setCurrentText("Hash with murmur2")
    live.wait(lambda: "have a schema" in form.value.problem.text())
    submit(live, dialog)
    assert written(live, topic) == [(True, True), (False, False)]
    dialog.topic.setCurrentText("plain")
    live.wait(lambda: form.conventions and form.value.problem.isHidden())


def test_a_preselected_schema_does_not_follow_to_another_topic(live, topic):
    live.lab.create_topic("other", 1, 1)
    live.wait(lambda: "other" in live.context.cluster.topics)
    dialog = WriteDialog(live.context, topic, None)
    dialog.present()
    live.wait(lambda: dialog.record.conventions)
    dialog.record.value.text.setPlainText('{"id": 7}')
    dialog.topic.setCurrentText("other")
    submit(live, dialog)
    assert [record.value for record in live.lab.find_records("other")] == [b'{"id": 7}']


def test_a_copy_with_a_new_key_goes_to_that_keys_partition(live, topic):
    original = ListedRecord(*live.lab.find_records(topic, limit=1)[0][:6])
    dialog = ResendDialog(live.context, original, FormatChoice(), FormatChoice())
    dialog.present()
    live.wait(lambda: not dialog.record.key.text.isReadOnly() and not dialog.record.value.text.isReadOnly())
    dialog.record.key.text.setPlainText("ORD-10013")
    submit(live, dialog)
    assert written(live, topic) == [(True, True)]


def test_generating_starts_with_a_template_for_the_schema(live, topic):
    dialog = GenerateDialog(live.context, topic, None)
    without_schema = dialog.record.value.text.toPlainText()
    dialog.present()
    live.wait(lambda: dialog.record.value.text.toPlainText() != without_schema)
    assert "{{" in dialog.record.value.text.toPlainText()
    dialog.count.setValue(10)
    dialog.rate.setValue(0)
    submit(live, dialog)
    assert written(live, topic) == [(True, True)] * 10


def test_an_import_preselects_the_schema_for_documents_and_warns_about_partitions(live, topic, tmp_path):
    (tmp_path / "dead.jsonl").write_text(
        "".join(f'{{"key": "k{number}", "value": "x", "partition": 0}}\n' for number in range(7)), encoding="utf-8"
    )
    (tmp_path / "orders.jsonl").write_text("".join(f'{{"id": {number}}}\n' for number in range(7)), encoding="utf-8")
    dialog = ImportDialog(live.context, topic, tmp_path / "dead.jsonl")
    dialog.present()
    live.wait(dialog.submit_button.isEnabled)
    assert "Turn off Keep partitions" in dialog.status.text() and "have a schema" in dialog.status.text()
    assert dialog.value_format.choice() == TEXT
    dialog.file.edit.setText(str(tmp_path / "orders.jsonl"))
    dialog.key_field.setText("id")
    submit(live, dialog)
    assert written(live, topic) == [(True, True)] * 7


def test_the_card_in_flow_follows_the_topic(live, topic):
    form = SendForm(live.context, live.window)
    form.topic = topic
    QTest.keyClicks(form.key, "ORD-10013")
    for value in ("plain text", '{"id": 7}'):
        form.value.setText(value)
        form.send()
        live.wait(lambda: form.button.text() == "Send")
    assert written(live, topic) == [(True, True)]


def test_integer_keys_are_preselected(live):
    live.lab.create_topic("counts", 1, 1)
    live.lab.produce("counts", "theirs", key=1, key_format="int64")
    live.wait(lambda: "counts" in live.context.cluster.topics)
    dialog = GenerateDialog(live.context, "counts", None)
    dialog.present()
    live.wait(lambda: dialog.record.key.format.choice().kind is FormatKind.INT64)
    dialog.count.setValue(1)
    submit(live, dialog)
    assert [len(record.key) for record in live.lab.find_records("counts")] == [8, 8]
    dialog.close()
