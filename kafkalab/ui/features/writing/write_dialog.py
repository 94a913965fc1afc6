"""Dialogs that send a single record: either a new record or an edited copy of an existing record."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from PySide6.QtWidgets import QCheckBox

from kafkalab.analysis.dead_letters import Origin, dead_letter_of, failure_headers_of, guessed_topic, kept_headers
from kafkalab.analysis.findings.partitioners import HASHES
from kafkalab.analysis.schema_ids import schema_header
from kafkalab.client.client import KafkaClient
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.lab.workload.orders import draft_of
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice
from kafkalab.records.record import ListedRecord
from kafkalab.records.times import format_time
from kafkalab.records.writing.drafts import Draft
from kafkalab.records.writing.lookups import Candidate, find_candidate
from kafkalab.records.writing.overwrites import compaction_of, find_latest
from kafkalab.records.writing.resending import Resend, Resending
from kafkalab.records.writing.sending import CLIENT_ID, RETRY_S, Sending
from kafkalab.records.writing.value_kinds import KindMismatch, UsualValues, usual_values
from kafkalab.records.writing.wrappers import find_wrapper
from kafkalab.ui.bridge.calls import Call
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.record_form import RecordForm
from kafkalab.ui.features.writing.resend_rows import guess_text, removal_text
from kafkalab.ui.features.writing.sending_dialog import SendingDialog
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.conventions import survey_of
from kafkalab.ui.shell.services.dead_letters import candidate_lookup, note_resent
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.trace import trace_source
from kafkalab.ui.theme.formats import format_offset, short_name
from kafkalab.ui.theme.plain_text import visible, visible_lines
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import LatestCheck, reason_of


class WriteDialog(SendingDialog):
    """The dialog for writing a record. It stays open after sending, so that the user can write another record."""

    keeps_page_visible = True

    def __init__(self, context: WindowContext, topic: str, partition: int | None) -> None:
        super().__init__(context, tr("Write record"), tr("Send"), topic)
        self.record = RecordForm(self, partition)
        self.record.value.text.setMinimumHeight(self.record.key.text.minimumHeight())
        self._sent_input: object = None
        self.resize(680, 560)

    def present(self) -> None:
        self.record.follow_formats()
        super().present()

    def prefill(self, command: Call) -> None:
        values = command.values
        if command.name != "write" or values["topic"] != self.topic.currentText():
            return
        example = next(draft_of(None if values["tombstone"] else values["value"], values["key"], values["headers"]).records())
        for editor, content in ((self.record.key, example.key), (self.record.value, example.value)):
            editor.text.setPlainText((content or b"").decode())
            editor.null.setChecked(content is None)
        self.record.headers.load(example.headers)
        self.record.set_partition(values["partition"])
        self.say("")

    def draft(self) -> Draft:
        return self.record.draft()

    def next_sending(self) -> Sending:
        draft, topic, codec = self.draft(), self.topic.currentText(), self.codec.currentIndex()
        # Detect whether this is a retry of the previous input. Compare the timestamp's text rather than its value, because a relative time
        # such as "-2h" resolves differently on each attempt.
        typed = (
            topic,
            codec,
            replace(draft, timestamp_ms=None),
            self.record.timestamp.text(),
            self.record.timestamp.isEnabled(),
            self.record.hash_name(),
        )
        if self.sending is not None and self.sending.producer.in_doubt and typed == self._sent_input:
            return self.sending
        self._sent_input = typed
        sending = Sending(topic, draft.records(), 1, codec=codec)
        sending.producer.partitioner = self.context.services.programs.roster.hand_partitioners[topic]
        self.place_keys(sending, self.record.hash_name())
        return sending

    def last_check(self) -> Callable[[Job], None]:
        return self.record.schema_check()

    def report(self, sending: Sending, error: Exception | None) -> str:
        producer = sending.producer
        if error is None:
            partition, offset = producer.last_written
            text = tr("Written to {topic}, partition {partition}, at offset {offset}.")
            return text.format(topic=producer.topic, partition=partition, offset=format_offset(offset))
        if producer.in_doubt:
            return tr("The record may already have been written. Resending it unchanged will not create a duplicate.")
        return tr("Nothing was written.")


class _NeedsConfirmation(ValueError):
    """Raised to ask before a value in another format is sent, or one that replaces another value of its key in a compacted topic."""


def _source_of(client: KafkaClient, record: ListedRecord) -> Origin | None:
    """Return where a record's contents were first written, as far as that is known."""
    if (letter := dead_letter_of(record.topic, record.headers)) is None:
        return Origin(record.topic, record.partition, record.offset)
    candidate = find_candidate(client, record)
    if letter.origin is not None and candidate is not None and candidate.match.verdict != "original":
        return letter.origin._replace(offset=None)
    return letter.origin


class ResendDialog(WriteDialog):
    """The dialog for resending a record. It closes once the copy has been written.

    By default, the copy of a dead letter goes to the partition in which the record failed, without the error headers.
    """

    def __init__(self, context: WindowContext, original: ListedRecord, key_format: FormatChoice, value_format: FormatChoice) -> None:
        letter = dead_letter_of(original.topic, original.headers)
        origin = None if letter is None else letter.origin
        guessed = guessed_topic(original.topic, original.headers, context.cluster.topics) if origin is None else ""
        self._target = Origin(guessed) if guessed else origin or Origin(original.topic, original.partition)
        headers = kept_headers(original.topic, original.headers)
        text = tr("This is a copy of the record at offset {offset} in partition {partition} of {topic}. The original stays in the log.")
        if letter is not None:
            text = tr("This is a copy of the dead letter at offset {offset} in partition {partition} of {topic}, without error headers.")
        super().__init__(context, self._target.topic, self._target.partition)
        self._selected = original
        self._original = original
        self._offered: ListedRecord | None = None
        self._offered_target = self._target
        self._warned_input: object = None
        self._is_partition_chosen = False
        self.setWindowTitle(tr("Edit and resend"))
        notes = " " + guess_text(guessed, original) if guessed else ""
        if removed := failure_headers_of(original.topic, original.headers):
            notes += " " + removal_text(removed)
        if letter is not None and original.key is None and original.value is None:
            self.say(tr("This dead letter has no key or value.") + notes, "warn")
        else:
            self.say(text.format(topic=original.topic, partition=original.partition, offset=format_offset(original.offset)) + notes)
        record = self.record
        self.keep_timestamp = QCheckBox(tr("Keep the original"))
        self.keep_timestamp.setToolTip(visible_lines(format_time(original.timestamp_ms)))
        self.keep_timestamp.toggled.connect(record.timestamp.setDisabled)
        record.place_row.addWidget(self.keep_timestamp)
        self.setTabOrder(record.timestamp, self.keep_timestamp)
        self.codec.setCurrentIndex(original.batch.codec if original.batch else 0)
        self._load(original._replace(headers=headers), key_format, value_format)
        record.key.changed.connect(self._suggest_partition)
        record.partition.activated.connect(self._mark_partition_chosen)
        for signal in (record.changed, self.topic.currentIndexChanged):
            signal.connect(lambda *_: self._name_submit_button())
        self.original_note = label("", "warn", wrap=True)
        self.original_note.hide()
        self.body.insertWidget(0, self.original_note)
        self.load_button = self.add_button(tr("Load the original"), self._load_original)
        self.load_button.hide()
        self._lookup = LatestCheck(self, context.jobs, self._find_original)
        if not context.gateway.why_not():
            self._find_original()

    def prefill(self, command: Call) -> None:
        """Do nothing, so that the input fields keep the original record's values."""

    def draft(self) -> Draft:
        draft = super().draft()
        return replace(draft, timestamp_ms=self._original.timestamp_ms) if self.keep_timestamp.isChecked() else draft

    def last_check(self) -> Callable[[Job], None]:
        check_schema = super().last_check()
        if self._input() == self._warned_input or (self.sending is not None and self.sending.producer.in_doubt):
            return check_schema
        survey = survey_of(self.context, self.topic.currentText())
        draft = self.draft()
        hash_name = self.record.hash_name()
        edited = self._original
        formats = trace_source(self.context, [survey.topic])

        def doubts(client: KafkaClient, job: Job) -> Iterator[str]:
            new = next(draft.records())
            if survey.topic != edited.topic:
                mismatch = usual_values(client, survey.topic, formats.decoder(survey.topic)).mismatch(new.value, new.headers)
                if mismatch is not None:
                    yield mismatch.text
                if isinstance(mismatch, KindMismatch):
                    yield translatable("Choose the topic's format or schema next to the value.")
            if new.key is None or compaction_of(client, [survey.topic])[survey.topic] is False:
                return
            if (partition := new.partition) is None:
                place = HASHES[hash_name] if hash_name else survey.placement(job.cancelled).partition_of
                partition = place(new.key, len(client.retry(lambda: client.topic(survey.topic)).partitions))
            source = _source_of(client, edited) if new.key == edited.key else None
            latest = find_latest(client, TopicPartition(survey.topic, partition), {new.key})
            if (overwrite := latest.overwritten_by(new.key, new.value, source)) is not None:
                yield overwrite.text
                yield translatable("In a compacted topic, this record becomes the key's latest value.")

        def check(job: Job) -> None:
            check_schema(job)
            with KafkaClient(survey.bootstrap, CLIENT_ID, timeout_s=RETRY_S, cancel=job.cancelled, security=survey.security) as client:
                if sentences := tuple(doubts(client, job)):
                    raise _NeedsConfirmation(joined(sentences, " "))

        return check

    def ended(self, error: Exception | None) -> None:
        if isinstance(error, _NeedsConfirmation):
            self.drop_sending()
            self._warned_input = self._input()
            self._name_submit_button()
            self.show()
            self.say(f"▲ {reason_of(error)} {tr('Nothing was written.')}", "warn")
            return
        if error is None:
            note_resent(self.context, [self._selected])
            self.is_worth_keeping = False
            self.hide()
        super().ended(error)

    def _input(self) -> object:
        """The input that a confirmation applies to."""
        return self.topic.currentText(), self.record.partition.currentIndex(), self.record.key.content(), self.record.value.content()

    def _name_submit_button(self) -> None:
        is_warned = self._warned_input is not None and self._warned_input == self._input()
        self.submit_button.setText(tr("Send anyway") if is_warned else tr("Send"))

    def _load(self, record: ListedRecord, key_format: FormatChoice, value_format: FormatChoice) -> None:
        self.record.key.load(record.key, key_format, schema_header(record.headers, "key"))
        self.record.value.load(record.value, value_format, schema_header(record.headers, "value"))
        self.record.headers.load(record.headers)

    def _find_original(self) -> None:
        def fail(error: Exception) -> None:
            self._note_original(tr("The original could not be read: {reason}").format(reason=reason_of(error)))

        record = self._selected
        source = trace_source(self.context, self.context.cluster.topics)
        look_up_candidate = candidate_lookup(self.context, record)

        def look_up(job: Job) -> Resend | Candidate | None:
            if find_wrapper(record, source.decoder(record.topic)) is not None:
                with KafkaClient(source.bootstrap, CLIENT_ID, timeout_s=RETRY_S, cancel=job.cancelled, security=source.security) as client:
                    (resend,) = Resending(client, [record], decoder_of=source.decoder).resends
                if resend.wrapper is not None:
                    return resend
            return None if dead_letter_of(record.topic, record.headers) is None else look_up_candidate(job)

        self._lookup.run(look_up, self._offer_original, fail)

    def _offer_original(self, found: Resend | Candidate | None) -> None:
        if isinstance(found, Resend):
            self._offer_wrapped(found)
        elif found is not None:
            self._offer_candidate(found)

    def _offer_wrapped(self, resend: Resend) -> None:
        assert resend.wrapper is not None
        if resend.is_original and resend.candidate is not None:
            self._offered = resend.candidate.record
        else:
            no_values = UsualValues("", (), Decoder(""))
            self._offered = resend.unwrapped or resend.wrapper.original(resend.selected, no_values)
        if resend.origin is not None:
            self._offered_target = resend.origin
        text = tr("This value is a wrapper. The record that failed is in its field {name}.")
        self._note_original(text.format(name=visible(short_name(resend.wrapper.field))))
        self.load_button.show()

    def _offer_candidate(self, candidate: Candidate) -> None:
        is_same = (candidate.record.key, candidate.record.value) == (self._original.key, self._original.value)
        if is_same or candidate.match.verdict == "other":
            return
        if candidate.match.verdict == "original":
            text = tr("The dead letter differs from its original at {position}, so it may have lost data.")
        else:
            text = tr("The dead letter differs from the record at {position}, which may be its original. {reason}")
        self._offered = candidate.record
        self._note_original(text.format(position=self._target, reason=tr_message(candidate.match.reason)))
        self.load_button.show()

    def _note_original(self, text: str) -> None:
        self.original_note.setText(text)
        self.original_note.show()

    def _load_original(self) -> None:
        assert self._offered is not None
        original = self._original = self._offered
        if self._offered_target != self._target:
            self._target = self._offered_target
            self.topic.setCurrentText(self._target.topic)
        formats = formats_of(self.context)
        self._load(original, formats.choice(self._target.topic, "key"), formats.choice(self._target.topic, "value"))
        self._suggest_partition()
        self.keep_timestamp.setToolTip(visible_lines(format_time(original.timestamp_ms)))
        self.original_note.hide()
        self.load_button.hide()
        text = tr("This is a copy of the record at offset {offset} in partition {partition} of {topic}. The original stays in the log.")
        self.say(text.format(topic=original.topic, partition=original.partition, offset=format_offset(original.offset)))

    def _mark_partition_chosen(self) -> None:
        self._is_partition_chosen = True

    def _suggest_partition(self) -> None:
        # If the topic and key are unchanged, send the copy to the original record's partition. Hashing the key again could pick another
        # partition, because the original may have been placed explicitly.
        if not self._is_partition_chosen:
            is_same = (self.topic.currentText(), self.record.key.content()) == (self._target.topic, self._original.key)
            self.record.set_partition(self._target.partition if is_same else None)
