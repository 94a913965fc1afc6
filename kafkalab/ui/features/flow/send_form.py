"""The form in the topic diagram that lets the user send a single record."""

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPushButton, QSizePolicy, QStyleOptionComboBox, QWidget

from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.flow.card_notes import placement_note
from kafkalab.ui.features.flow.topic_clients import USER
from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.consent import with_consent_to_write
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.form import reason_of

if TYPE_CHECKING:
    from kafkalab.records.writing.producer import Producer


class _PartitionChooser(Chooser):
    """Shows only its arrow, because the Send button names the chosen partition."""

    def __init__(self) -> None:
        super().__init__(tr("Partition"))
        self.setFixedWidth(tokens.FIELD_HEIGHT)
        self.setToolTip(visible_lines(tr("By default, the key decides. Records without a key stick to one partition for 16 KiB.")))

    def initStyleOption(self, option: QStyleOptionComboBox) -> None:
        super().initStyleOption(option)
        option.currentText = ""

    def showPopup(self) -> None:
        self.view().setMinimumWidth(self.view().sizeHintForColumn(0) + tokens.FIELD_HEIGHT)
        super().showPopup()


class SendForm(QWidget):
    """Sends the key and value with acks=all, following the topic's schemas and partitioner. An empty key is sent as null."""

    sent = Signal(str, int, object, str)  # topic, partition, offset and the reason for the partition; an offset may not fit in a C int

    def __init__(self, context: WindowContext, parent: QWidget) -> None:
        super().__init__(parent)
        self.topic = ""
        self._context = context
        self._job: Job | None = None
        self._scale, self._plain_height = 1.0, 0
        self._producers: dict[str, Producer] = {}  # keyed by topic id
        self.key = QLineEdit(placeholderText=tr("Key"))
        self.value = QLineEdit(placeholderText=tr("Value"))
        for field in (self.key, self.value):
            field.setAccessibleName(field.placeholderText())
        self.button = QPushButton(tr("Send"))
        self.button.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.button.clicked.connect(self.send)
        self.partition = _PartitionChooser()
        self.partition.currentIndexChanged.connect(self._label_button)
        vbox(self.key, self.value, hbox((self.button, 1), self.partition, margins=0, spacing=4), on=self, margins=0, spacing=5)
        self.offer_partitions(0)

    def plain_height(self) -> int:
        """Return the height that the form needs when it is not enlarged."""
        if self._scale == 1:
            self._plain_height = self.sizeHint().height()
        return self._plain_height

    def set_scale(self, scale: float) -> None:
        """Enlarge the form along with the diagram."""
        if (scale := max(scale, 1.0)) != self._scale:
            self._scale = scale
            sizes = f"font-size: {round(tokens.FONT_UI_PX * scale)}px; min-height: {int(tokens.FIELD_HEIGHT * scale) - 2}px;"
            self.setStyleSheet(f"QLineEdit, QComboBox, QPushButton {{ {sizes} }}" if scale > 1 else "")

    def offer_partitions(self, count: int) -> None:
        """List the topic's partitions, keeping the user's choice."""
        if self.partition.count() != count + 1:
            names = [tr("Any partition"), *(tr("Partition {number}").format(number=number) for number in range(count))]
            self.partition.offer(names, self.partition.currentText())
            self._label_button()

    @property
    def _chosen_partition(self) -> int | None:
        return self.partition.currentIndex() - 1 if self.partition.currentIndex() > 0 else None

    def _label_button(self) -> None:
        if self._job is not None:
            self.button.setText(tr("Sending…"))
        elif self._chosen_partition is None:
            self.button.setText(tr("Send"))
        else:
            self.button.setText(tr("Send to P{number}").format(number=self._chosen_partition))

    @property
    def is_offered(self) -> bool:
        return self._context.has_cluster and self._context.cluster.can("change")

    @property
    def is_edited(self) -> bool:
        return bool(self.key.text() or self.value.text())

    def set_disabled_reason(self, reason: str) -> None:
        """Disable the form and give ``reason`` as the explanation. An empty ``reason`` enables the form again."""
        self.setEnabled(not reason)
        self.setToolTip(visible_lines(reason))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        # Pass only the Escape key on to the diagram. If Return were passed on, it would also activate the diagram's focused button, which
        # could be the Kill button.
        if event.key() == Qt.Key.Key_Escape:
            event.ignore()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.send()

    def send(self) -> None:
        if self.topic in self._context.cluster.topics and self._job is None and self.is_offered and not self._context.gateway.why_not():
            with_consent_to_write(self._context, self.topic, partial(self._write, self.topic))

    def _write(self, topic: str) -> None:
        from kafkalab.client.client import KafkaClient
        from kafkalab.records.writing.conventions import Conventions
        from kafkalab.records.writing.encoding import SchemaMismatch, encode_content
        from kafkalab.records.writing.producer import NewRecord, Producer
        from kafkalab.records.writing.sending import RETRY_S
        from kafkalab.ui.shell.services.conventions import survey_of

        gateway = self._context.gateway
        if (known := self._context.cluster.topics.get(topic)) is None:
            return
        if reason := gateway.why_no_address():
            self._context.tell(f"{reason}\n{tr('Nothing was written.')}", error=True)
            return
        key, value, survey = self.key.text() or None, self.value.text(), survey_of(self._context, topic)
        partition = self._chosen_partition
        # Reuse the producer so that its producer id stays the same, as in a real application. The producer is returned to the cache only
        # after a successful send, because a failed producer still holds its unsent record.
        producer = self._producers.pop(known.topic_id, None) or Producer(topic, codec=0)
        producer.partitioner = self._context.services.programs.roster.hand_partitioners[topic]

        def work(job: Job) -> str:
            access = gateway.access()
            with KafkaClient(access.bootstrap_servers, USER, timeout_s=RETRY_S, cancel=job.cancelled, security=access.security) as client:
                metadata = producer.metadata(client)
                conventions = survey.conventions(job.cancelled) if key or survey.registry else Conventions(topic)
                producer.key_partitioner = conventions.placement.partition_of
                key_bytes = encode_content(key, "key", "auto", conventions, survey.registry)
                value_bytes = encode_content(value, "value", "auto", conventions, survey.registry)
                producer.add([NewRecord(key_bytes, value_bytes, partition=partition)], metadata)
                producer.flush(client)
            is_hashed = key_bytes not in conventions.placement.unexplained
            return placement_note(producer.last_written[0], is_chosen=partition is not None, has_key=key is not None, is_hashed=is_hashed)

        def succeed(note: str) -> None:
            self._producers[known.topic_id] = producer
            self.sent.emit(topic, *producer.last_written, note)

        def report(error: Exception) -> None:
            outcome = tr("The record may have been stored.") if producer.in_doubt else tr("Nothing was written.")
            if isinstance(error, SchemaMismatch):
                outcome = tr("The topic has a schema. Use Write record to see an example or choose another format.")
            self._context.tell(f"{reason_of(error)}\n{outcome}", error=True)

        self._job = self._context.jobs.start(
            work,
            text=tr("Writing to {topic}…").format(topic=topic),
            owner=self,
            on_result=succeed,
            on_error=report,
            on_end=self._ended,
        )
        self._label_button()

    def _ended(self) -> None:
        self._job = None
        self._label_button()
