"""The dialog that previews a record and moves a group past it."""

from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtGui import QTextOption
from PySide6.QtWidgets import QCheckBox, QPlainTextEdit, QWidget

from kafkalab.analysis.observations import sentences
from kafkalab.analysis.proof import is_disputed, proven_record
from kafkalab.analysis.ranking import blocks_next_start
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.client import tool_lines
from kafkalab.client.client import KafkaClient
from kafkalab.client.resets import Target
from kafkalab.common.amounts import parse_integer
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.previews import detail_of
from kafkalab.records.reading.shown import CELL_CHARACTERS, Detail
from kafkalab.records.times import format_time
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.features.groups.skipping import Skip, plan_skip
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.evidence import offsets_words
from kafkalab.ui.model.ranking.of_blockers import BlockerKey
from kafkalab.ui.shell.changes.members import RemoveMembersButton, advice_for
from kafkalab.ui.shell.changes.parts import chooser, text_field
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.changes.restart_offer import EmptyGroupDialog
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.fonts import MONO_FAMILY
from kafkalab.ui.theme.formats import format_offset, short_name
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import hbox

ASK_INTERVAL_S: Final = 1.0
RECORD_HEIGHT: Final = 150


class _Preview(NamedTuple):
    skip: Skip
    detail: Detail | None


class SkipDialog(EmptyGroupDialog):
    """Moves a group past one record. By default, this is the next record in the partition that has waited longest.

    If it is opened for a problem in a partition, it preselects only a proven record, even if the proof arrives later.

    :param is_chosen: whether the user has picked the record at ``offset``.
    """

    def __init__(
        self,
        context: WindowContext,
        group_id: str,
        partition: TopicPartition | None = None,
        offset: int | None = None,
        *,
        is_chosen: bool = False,
    ) -> None:
        note = tr("The record stays in the topic, and other groups are not affected. Undo restores the offset while the group is empty.")
        super().__init__(context, tr("Skip a record for {group}").format(group=group_id), tr("Skip"), note)
        self._group_id = group_id
        self._skip: Skip | None = None
        self._confirmed: Skip | None = None
        self._failure = ""
        self._refusal = ""
        self._asked_at_state: object = None
        self._query = Query(context, self, self._show_failure)
        self._partitions = _partitions_to_offer(context.cluster, group_id, partition)

        self.partition = chooser(tr("Partition"))
        self.partition.addItems([str(each) for each in self._partitions])
        self.partition.setCurrentIndex(self._partitions.index(partition or _longest_waiting(self._group, self._partitions)))
        was_proven = offset is not None and BlockerKey(group_id, *self._partition, offset) in context.findings.memory.blockers
        self._suspect = offset
        self._suspect_partition = self._partition
        self._proven_at_opening = _proven_offsets(context.cluster, group_id, self._partition)
        is_preselected = is_chosen or was_proven or offset in self._proven_at_opening
        self._needs_offset = partition is not None and not is_preselected
        self.offset = text_field(tr("Offset"), tr("Offset to skip") if self._needs_offset else tr("Next record"))
        self.offset.setText(str(offset) if is_preselected else "")
        self.record = QPlainTextEdit(readOnly=True, tabChangesFocus=True)
        self.record.setAccessibleName(tr("Record"))
        self.record.setMinimumHeight(RECORD_HEIGHT)
        self.record.setWordWrapMode(QTextOption.WrapMode.WrapAnywhere)
        self.record.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; }}')
        self.guess = label("", "warn", wrap=True)
        self.warning = label("", "warn", wrap=True)
        self.consent = QCheckBox(tr("Skip the earlier records too"))
        self.members = label("", "warn", wrap=True)
        self.remove_button = RemoveMembersButton(context, self.refused)

        self.partition.currentIndexChanged.connect(self._edited)
        self.offset.textChanged.connect(self._edited)
        self.add_field(tr("Partition"), self.partition)
        self.add_field(tr("Offset"), self.offset)
        self.add_preview(self.record)
        self.body.addWidget(self.guess)
        self.guess.setVisible(not is_preselected)
        self.body.addWidget(self.warning)
        self.body.addWidget(self.consent)
        self.body.addWidget(self.restart)
        self.body.addLayout(hbox((self.members, 1), self.remove_button))
        self.consent.toggled.connect(self.check)
        context.changed.connect(self._follow_proof)
        context.changed.connect(self._follow_cluster)
        self._follow_proof()
        self._follow_cluster()

    @property
    def _group(self) -> Group | None:
        return self._context.cluster.groups.get(self._group_id)

    @property
    def _partition(self) -> TopicPartition:
        return self._partitions[self.partition.currentIndex()]

    def tab_order(self) -> list[QWidget]:
        return [*super().tab_order(), self.record, self.consent, self.restart, self.remove_button]

    # --- previewing ------------------------------------------------------------------------------

    def _edited(self) -> None:
        self._query.cancel()
        self._skip = None
        self._failure = ""
        self._refusal = ""
        self._asked_at_state = None
        self.record.clear()
        self.guess.setVisible(self._needs_offset)
        self.consent.setChecked(False)
        self._follow_cluster()

    def _follow_proof(self) -> None:
        """A program's exit can be known before the exception that proves its record."""
        cluster, partition = self._context.cluster, self._suspect_partition
        self.guess.setText(f"▲ {_doubt_words(cluster, self._group_id, partition, self._suspect)}")
        if not self._needs_offset or self.offset.text() or self._partition != partition:
            return
        proven = _proven_offsets(cluster, self._group_id, partition) - self._proven_at_opening
        if len(proven) == 1:
            self._needs_offset = False
            self.offset.setPlaceholderText(tr("Next record"))
            self.offset.setText(str(proven.pop()))
            # If the user is just about to type, the digits replace this offset.
            self.offset.selectAll()

    def _follow_cluster(self) -> None:
        """Read the record again if the group's position has changed, or if there was no record to show."""
        if self.is_running or not self._is_open:
            return
        group = self._group
        place = None if group is None else group.partitions.get(self._partition)
        partition = self._context.cluster.partition(*self._partition)
        has_record = self._skip is not None and self._skip.record is not None
        state = (place and place.committed, None if has_record or partition is None else partition.high_watermark)
        if self._needs_offset and not self.offset.text().strip():
            self._failure = tr("Enter the offset of the record to skip.")
        elif (state != self._asked_at_state or self._failure) and self._query.is_due(ASK_INTERVAL_S):
            self._asked_at_state = state
            self._ask(self._show)
        self.check()

    def _ask(self, on_result: Callable[[_Preview], object]) -> None:
        text = self.offset.text().strip()
        group_id = self._group_id
        partition = self._partition
        formats = formats_of(self._context)
        choices = [formats.choice(partition.topic, part) for part in ("key", "value")]

        def read(client: KafkaClient) -> _Preview:
            skip = plan_skip(client, group_id, partition, parse_integer(text) if text else None)
            return _Preview(skip, skip.record and detail_of(skip.record, Decoder(partition.topic, *choices)))

        self._query.ask(read, on_result)

    def _show(self, preview: _Preview) -> None:
        if self._skip is None or preview.skip.earlier > self._skip.earlier:
            self.consent.setChecked(False)
        self._skip = preview.skip
        self._failure = ""
        text = "" if preview.detail is None else _record_text(preview.detail)
        if text != self.record.toPlainText():
            self.record.setPlainText(text)
        self.check()

    def _show_failure(self, reason: str) -> None:
        self._skip = None
        self._failure = reason
        self._end_interruption(is_changed=False)
        self.is_running = False
        self.content.setEnabled(True)
        self.record.clear()
        self.check()

    def check(self) -> None:
        skip = self._skip if self.problem() is None else None
        self.effect.setText("" if skip is None else self._effect(skip))
        self.warning.setText("" if skip is None else _earlier_words(skip))
        self.warning.setVisible(bool(self.warning.text()))
        self.consent.setVisible(bool(self.warning.text()))
        if not self.is_running:
            self._show_members()
        super().check()
        if self.is_stopping_programs:
            self.say(tr("Waiting for the clients to stop…"))
        elif self._refusal:
            self.say(f"✕ {self._refusal}", "error")

    def _show_members(self) -> None:
        groups = [] if self._group is None else [self._group]
        self.restart.offer([self._group_id])
        plan = self.restart.plan
        in_the_way = plan.remaining(member for group in groups for member in group.members)
        advice = advice_for(self._context.cluster, in_the_way)
        self.members.setText(f"▲ {advice}" if advice else "")
        self.members.setVisible(bool(advice))
        self.remove_button.offer(groups if in_the_way else [])
        self.submit_button.setText(tr("Skip and restart") if plan.running else tr("Skip and start") if plan.crashed else tr("Skip"))

    def _effect(self, skip: Skip) -> str:
        if skip.old is None:
            text = tr("{group} has no committed offset in {partition}. It will start at offset {new}, after this record.")
        else:
            text = tr("Moves {group} from offset {old} to {new} in {partition}, so that it continues after this record.")
        old = "" if skip.old is None else format_offset(skip.old.offset)
        return text.format(group=short_name(self._group_id), partition=self._partition, old=old, new=format_offset(skip.new_offset))

    # --- skipping --------------------------------------------------------------------------------

    def read(self) -> Call:
        skip = self._skip
        if skip is None:
            raise ValueError(self._failure)
        names = {"group": short_name(self._group_id), "partition": self._partition, "offset": format_offset(skip.offset)}
        if skip.is_passed:
            raise ValueError(tr("{group} is already past offset {offset} in {partition}, so there is nothing to skip.").format(**names))
        if skip.record is None and self.offset.text().strip():
            raise ValueError(tr("{partition} has no record at offset {offset}.").format(**names))
        if skip.record is None:
            raise ValueError(tr("{group} has no record left to read in {partition}.").format(**names))
        return call("set_offsets", self._group_id, {str(self._partition): skip.new_offset})

    def fault(self) -> str:
        needs_consent = bool(self.warning.text()) and not self.consent.isChecked()
        return super().fault() or self.members.text() or (self.warning.text() if needs_consent else "")

    def tool(self) -> Sequence[str]:
        assert self._skip is not None
        topic, number = self._partition
        return tool_lines.reset_offsets(self._group_id, Target("offset", self._skip.new_offset), topic, [number])

    def undo(self) -> Call:
        assert self._skip is not None
        old = self._skip.old
        return call("set_offsets", self._group_id, {str(self._partition): None if old is None else tuple(old)})

    def execute(self, asked: Call) -> None:
        self._query.cancel()
        self._confirmed = self._skip
        self._refusal = ""
        super().execute(asked)

    def send(self, asked: Call) -> None:
        """Read the offset once more, because a member may have committed since the preview, for example as it left."""
        self.content.setEnabled(False)

        def send_if_unchanged(preview: _Preview) -> None:
            self._show(preview)
            if self._is_confirmed(preview.skip):
                super(SkipDialog, self).send(asked)
            else:
                self.refused(tr("Nothing was skipped, because the group's position has changed. Review the new preview."))

        self._ask(send_if_unchanged)

    def _is_confirmed(self, skip: Skip) -> bool:
        """Whether the user has agreed to this. A program that is stopped for the change may commit the earlier records as it closes."""
        confirmed = self._confirmed
        if confirmed is None or not self.restart.plan.running:
            return skip == confirmed
        return skip.record == confirmed.record and not skip.is_passed and skip.earlier <= confirmed.earlier

    def refused(self, reason: str) -> None:
        self._refusal = reason
        super().refused(reason)

    def done(self, result: int) -> None:
        self._query.cancel()
        super().done(result)

    def succeed(self, result: object) -> None:
        assert self._skip is not None
        names = {"group": short_name(self._group_id), "offset": format_offset(self._skip.offset), "partition": self._partition}
        text = tr("{group} has skipped offset {offset} in {partition}.").format(**names)
        if self.restart.plan.is_empty:
            _tell_with_undo(self._context, text)
        else:
            self._context.tell(text)
        super().succeed(result)


def _tell_with_undo(context: WindowContext, text: str) -> None:
    """Show a message with an *Undo* button, until another change takes its place in the undo history."""

    def withdraw() -> None:
        if context.stage.banner.text() == text:
            context.stage.banner.dismiss()

    context.tell(text, action=context.registry["edit.undo"])
    context.undo.recorded.connect(withdraw, Qt.ConnectionType.SingleShotConnection)


def _summaries_in(cluster: ClusterModel, group_id: str) -> list[ApplicationSummary]:
    summaries = (application.summary for application in cluster.applications.values())
    return [summary for summary in summaries if summary is not None and group_id in summary.groups]


def _proven_offsets(cluster: ClusterModel, group_id: str, partition: TopicPartition) -> set[int]:
    summaries = _summaries_in(cluster, group_id)
    records = [proven_record(exception) for summary in summaries for exception in summary.exceptions if exception.may_be_cause]
    records += [summary.stack.record for summary in summaries if summary.stack is not None]
    blocking = (finding for finding in cluster.findings if finding.group == group_id and blocks_next_start(finding))
    records += [RecordPosition(each.topic, each.partition, each.offset) for each in blocking if each.is_record_proven]
    in_partition = [record for record in records if record is not None and (record.topic, record.partition) == partition]
    return {record.offset for record in in_partition if not any(is_disputed(record, summary.observations) for summary in summaries)}


def _doubt_words(cluster: ClusterModel, group_id: str, partition: TopicPartition, suspect: int | None) -> str:
    for summary in _summaries_in(cluster, group_id):
        if summary.observations:
            return f"{tr_message(sentences(summary.observations))} {tr('Check the record before you skip it.')}"
    if suspect is not None:
        return tr("Offset {offset} may be the cause, but nothing proves it. Check the record before you skip it.").format(offset=suspect)
    findings = (finding for problem in cluster.problems for finding in problem.findings if finding.group == group_id)
    for offsets in (offsets for finding in findings for offsets in finding.candidates):
        if (offsets.topic, offsets.partition) == partition:
            text = tr("The consumer may have stopped at any of the offsets {offsets}. Check the record before you skip it.")
            return text.format(offsets=offsets_words(offsets))
    return tr("Nothing proves which record is the cause. Check the record before you skip it.")


def _partitions_to_offer(cluster: ClusterModel, group_id: str, given: TopicPartition | None) -> list[TopicPartition]:
    """Return all partitions of the group's topics. A consumer that fails at its first record has no offset in that partition."""
    group = cluster.groups.get(group_id)
    known = set() if group is None else set(group.partitions)
    if given is not None:
        known.add(given)
    names = {partition.topic for partition in known}
    names.update(reads.topic for summary in _summaries_in(cluster, group_id) for reads in summary.reads if reads.group == group_id)
    topics = [cluster.topics[name] for name in names if name in cluster.topics]
    return sorted(known.union(partition.topic_partition for topic in topics for partition in topic.partitions.values()))


def _longest_waiting(group: Group | None, partitions: Sequence[TopicPartition]) -> TopicPartition:
    places = {} if group is None else group.partitions
    waits = {partition: (place.lag > 0, place.lag_ms) for partition, place in places.items()}
    return max(partitions, key=lambda partition: waits.get(partition, (False, 0.0)))


def _earlier_words(skip: Skip) -> str:
    if not skip.earlier:
        return ""
    if skip.is_earlier_exact:
        count = trn("This also skips {n} earlier record.", "This also skips {n} earlier records.", skip.earlier)
    else:
        count = trn("This also skips up to {n} earlier record.", "This also skips up to {n} earlier records.", skip.earlier)
    return f"▲ {count} {tr('The group has not committed that far, so it is unknown what the application has processed.')}"


def _record_text(detail: Detail) -> str:
    """Return the record's position, key and headers, followed by its value."""
    record = detail.record
    title = f"{record.topic}-{record.partition} @ {format_offset(record.offset)}"
    lines = [title if record.timestamp_ms < 0 else f"{title} · {format_time(record.timestamp_ms)}"]
    lines.append(f"{tr('Key')}: {'∅ null' if detail.key is None else visible(detail.key.text[:CELL_CHARACTERS])}")
    if headers := detail.headers.children:
        lines.append(f"{tr('Headers')}: {visible(', '.join(f'{header.name}={header.text}' for header in headers))}")
    if detail.value is None:
        return "\n".join([*lines, "", "∅ null"])
    if detail.value.problem:
        lines.append(f"▲ {tr_message(detail.value.problem)}")
    return "\n".join([*lines, "", detail.value.text])
