"""The dialog that deletes a key from a compacted topic by writing a tombstone."""

from kafkalab.analysis.schema_ids import schema_header
from kafkalab.records.reading.shown import CELL_CHARACTERS, Detail
from kafkalab.records.writing.drafts import Draft
from kafkalab.records.writing.sending import Sending
from kafkalab.ui.features.writing.sending_dialog import SendingDialog
from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.consent import ConsentBox
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.formats import format_offset, join_names
from kafkalab.ui.widgets.basic import ElidedLabel, label, set_role


class DeleteKeyDialog(SendingDialog):
    """Writes the tombstone to the record's own partition, which may differ from the partition that the key hashes to."""

    help_page = "records.md#latest-value-per-key"

    def __init__(self, context: WindowContext, detail: Detail) -> None:
        record = detail.record
        super().__init__(context, tr("Delete key"), tr("Delete key"), record.topic)
        assert detail.key is not None
        self._record = record
        self._topic_id = context.cluster.topics[record.topic].topic_id
        self.is_worth_keeping = False
        self.form.setRowVisible(0, False)
        self.key = ElidedLabel("", "mono", fit_name)
        self.key.set_text(detail.key.text[:CELL_CHARACTERS])
        self.form.addRow(tr("Key"), self.key)
        text = tr(
            "This writes a tombstone to partition {partition} of {topic}. Consumers will see the key as deleted, and compaction will "
            "remove its values from that partition. This cannot be undone."
        )
        self.effect = label(text.format(partition=record.partition, topic=record.topic), wrap=True)
        self.body.addWidget(self.effect)
        if detail.other_partitions:
            names = join_names([f"{record.topic}-{partition}" for partition in detail.other_partitions])
            self.body.addWidget(label("▲ " + tr("The key keeps its value in {partitions}.").format(partitions=names), "warn", wrap=True))
        self.close_button.setText(tr("Cancel"))
        set_role(self.submit_button, "danger")
        self.consent_box = ConsentBox(context)
        self.body.addWidget(self.consent_box)
        self.consent_box.setVisible(context.consent.applies)
        self.consent_box.toggled.connect(self.submit_button.setEnabled)
        self.submit_button.setEnabled(not context.consent.applies)

    def submit(self) -> None:
        if self.consent_box.isChecked() or not self.context.consent.applies:
            self.context.consent.act(super().submit)

    def next_sending(self) -> Sending:
        record = self._record
        topic = self.context.cluster.topics.get(record.topic)
        if topic is None or topic.topic_id != self._topic_id:
            raise ValueError(tr("The topic {topic} does not exist, or was deleted.").format(topic=record.topic))
        if self.sending is not None:
            return self.sending
        # Consumers cannot decode the key without the header that names its schema.
        headers = tuple(header for header in record.headers if schema_header((header,), "key") is not None)
        return Sending(record.topic, Draft(record.key, None, headers, record.partition).records(), 1)

    def report(self, sending: Sending, error: Exception | None) -> str:
        if error is not None:
            return tr("The record may have been written.") if sending.producer.in_doubt else tr("Nothing was written.")
        partition, offset = sending.producer.last_written
        text = tr("Wrote a tombstone to {topic}, partition {partition}, at offset {offset}.")
        return text.format(topic=self._record.topic, partition=partition, offset=format_offset(offset))

    def ended(self, error: Exception | None) -> None:
        if error is None:
            self.hide()
        super().ended(error)
