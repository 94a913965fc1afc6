"""Base classes for dialogs that send records. They provide topic selection, compression options and error reporting."""

from collections.abc import Callable

from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QDoubleSpinBox

from kafkalab.analysis.error_catalog import entry_for
from kafkalab.analysis.findings.partitioners import HASHES
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import BrokerError, Cancelled, ClientError, Throttled
from kafkalab.engine.record.compression import Codec
from kafkalab.records.writing.sending import CLIENT_ID, RETRY_S, Records, Sending
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.records_dialog import RecordsDialog, row_of
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.changes.consent import with_consent_to_write
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.conventions import survey_of
from kafkalab.ui.shell.services.records import show_written
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.form import reason_of


def explain(error: Exception) -> str:
    """Explain why sending stopped and what to do next."""
    if isinstance(error, Cancelled):
        return tr("Stopped.")
    cause = error.__cause__ or error
    advice = entry_for(cause.error).write_advice if isinstance(cause, BrokerError) else None
    return f"{reason_of(error)}\n{tr(advice)}" if advice else reason_of(error)


class SendingDialog(RecordsDialog):
    def __init__(self, context: WindowContext, title: str, verb: str, topic: str) -> None:
        super().__init__(context, title, verb)
        self.sending: Sending | None = None
        """The current send operation, if any. It is either running, or interrupted and ready to resume."""
        self.topic = Chooser(tr("Topic"))
        self.topic.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.topic.setPlaceholderText(tr("Choose a topic"))
        self.codec = Chooser(tr("Compression"))
        self.codec.addItems([codec.name.lower() for codec in Codec])
        row = row_of(self.topic, tr("Compression"), self.codec)
        row.setStretch(0, 4)
        self.form.addRow(tr("Topic"), row)
        known = context.cluster.topics.get(topic)
        self._update_topic_choices(topic if known is not None and not known.internal else "")
        context.changed.connect(self._on_cluster_changed)
        context.closing.connect(self.drop_sending)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._on_cluster_changed()

    def dispose(self) -> None:
        self.drop_sending()
        super().dispose()

    def drop_sending(self) -> None:
        if self.sending is not None and not self.is_running:
            self.sending.close()
            self.sending = None

    def submit(self) -> None:
        refusal = self.context.gateway.why_not() or self.context.gateway.why_no_address()
        if reason := refusal or ("" if self.topic.currentText() else tr("Choose a topic")):
            self.say(reason, "error")
        else:
            with_consent_to_write(self.context, self.topic.currentText(), self._send, self)

    def _send(self) -> None:
        try:
            sending = self.sending = self.next_sending()
        except ValueError as error:
            self.say_failure(error)
            return
        access, check = self.context.gateway.access(), self.last_check()

        def send(job: Job) -> None:
            check(job)
            sending.producer.on_retry = job.send
            with KafkaClient(
                access.bootstrap_servers, CLIENT_ID, timeout_s=RETRY_S, cancel=job.cancelled, security=access.security
            ) as client:
                sending.run(client, lambda count: job.report((count, sending.count)))

        self.start(self.context.jobs, send, tr("Writing to {topic}…").format(topic=sending.producer.topic), self._show_retry)

    def next_sending(self) -> Sending:
        """Return the send operation to run next.

        :raises ValueError: if the input is invalid.
        """
        raise NotImplementedError

    def last_check(self) -> Callable[[Job], None]:
        """Return a check that runs in the background before the first record is sent. It raises ValueError to send nothing."""
        return lambda job: None

    def place_keys(self, sending: Sending, hash_name: str = "") -> None:
        """Make a send operation use a hash function, by default the one that the topic's producers use."""
        if hash_name:
            sending.producer.key_partitioner = HASHES[hash_name]
        else:
            sending.survey = survey_of(self.context, sending.producer.topic)

    def report(self, sending: Sending, error: Exception | None) -> str:
        """Summarize which records were and were not written."""
        raise NotImplementedError

    def ended(self, error: Exception | None) -> None:
        sending = self.sending
        assert sending is not None
        if not isinstance(error, ClientError):
            self.drop_sending()
        if sending.producer.acknowledged:
            show_written(self.context, sending.producer.topic)
        if error is None:
            self.conclude(self.report(sending, None), "ok")
        else:
            self.conclude(f"{explain(error)}\n{self.report(sending, error)}", "warn" if isinstance(error, Cancelled) else "error")

    def _show_retry(self, error: Exception) -> None:
        reason = explain(error)
        self.say(reason if isinstance(error, Throttled) else tr("Retrying: {reason}").format(reason=reason), "warn")

    def _on_cluster_changed(self) -> None:
        if self.isVisible() and not self.topic.view().isVisible():
            self._update_topic_choices(self.topic.currentText())

    def _update_topic_choices(self, chosen: str) -> None:
        # Keep the topic selected even if it has been deleted. Otherwise, records could accidentally be sent to an adjacent topic in the
        # list.
        names = {name for name, topic in self.context.cluster.topics.items() if not topic.internal} | {chosen}
        self.topic.offer(sorted(names - {""}), chosen)


class RateField(QDoubleSpinBox):
    def __init__(self) -> None:
        super().__init__(maximum=1_000_000, decimals=2)
        self.setSpecialValueText(tr("No limit"))
        self.setAccessibleName(tr("Records per second"))
        self.setToolTip(tr("Enter 0 to send as fast as the cluster allows."))

    def textFromValue(self, value: float) -> str:
        return super().textFromValue(value).rstrip("0").removesuffix(self.locale().decimalPoint())


class BulkDialog(SendingDialog):
    """A dialog that sends records in bulk. After an interruption, the inputs are locked until the user resumes or starts over."""

    def __init__(self, context: WindowContext, title: str, verb: str, topic: str) -> None:
        super().__init__(context, title, verb, topic)
        self._verb = verb
        self.rate = RateField()
        self.start_over_button = self.add_button(tr("Start over"), self.start_over)
        self.start_over_button.setToolTip(tr("Records that were already written remain in the topic."))
        self.start_over_button.hide()

    def to_send(self) -> tuple[Records, int]:
        """Return the records to send and their count."""
        raise NotImplementedError

    def next_sending(self) -> Sending:
        self.start_over_button.hide()
        if self.sending is not None:
            return self.sending
        records, count = self.to_send()
        codec, rate = self.codec.currentIndex(), self.rate.value()
        sending = Sending(self.topic.currentText(), self.give_way.between(records), count, codec=codec, per_second=rate)
        self.place_keys(sending, self.hash_name())
        return sending

    def hash_name(self) -> str:
        """The hash function that the user has chosen for keys, if any."""
        return ""

    def start_over(self) -> None:
        self.drop_sending()
        self._lock()
        self.say("")

    def progressed(self, done: int, total: int) -> None:
        super().progressed(done, total)
        self.say(_progress_text(done, total))

    def report(self, sending: Sending, error: Exception | None) -> str:
        producer = sending.producer
        if error is None:
            return trn("Wrote {n} record to {topic}.", "Wrote {n} records to {topic}.", producer.acknowledged, topic=producer.topic)
        sentences = [_progress_text(producer.acknowledged, sending.count)]
        if producer.in_doubt:
            sentences.append(tr("Additional records that may have been written: {count}.").format(count=format_count(producer.in_doubt)))
        if self.sending is not None:
            sentences.append(tr("Click Continue to send the remaining records without duplicates."))
        return " ".join(sentences)

    def ended(self, error: Exception | None) -> None:
        super().ended(error)
        self._lock()

    def _lock(self) -> None:
        is_interrupted = self.sending is not None
        self.content.setEnabled(not is_interrupted)
        self.start_over_button.setVisible(is_interrupted)
        self.submit_button.setText(tr("Continue") if is_interrupted else self._verb)


def _progress_text(done: int, total: int) -> str:
    return tr("{done} of {total} records written.").format(done=format_count(done), total=format_count(total))
