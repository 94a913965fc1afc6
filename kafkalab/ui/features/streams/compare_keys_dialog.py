"""The dialog that says which keys of a join have no partner, and why."""

from contextlib import suppress
from functools import partial
from typing import Final

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QLineEdit

from kafkalab.analysis.joins.inputs import JoinClues, changelogs_of, find_joins
from kafkalab.analysis.joins.results import STATUS_WORDS, ComparedKey, JoinInput, JoinReport, KeyComparison, KeyPosition
from kafkalab.records.times import parse_duration
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.features.streams.gap_picture import GapPicture, GapScene
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.trace import trace_source
from kafkalab.ui.widgets.basic import Chooser, announce, label, release_focus, set_role
from kafkalab.ui.widgets.form import FormDialog, reason_of

TYPING_PAUSE_MS: Final = 400


class CompareKeysDialog(FormDialog):
    """Starts to compare as soon as it is created."""

    def __init__(self, context: WindowContext, application_id: str, topics: tuple[str, ...]) -> None:
        super().__init__(context.window, tr("Compare keys…"), width=640)
        self._context = context
        self._asked_topics = {application_id: topics}
        self._entered_windows: dict[tuple[str, str], str] = {}
        """The text of the window field for each application and pair of topics."""
        self._shown_pair = ""
        self._asked_window_ms: int | None = None
        self._requests = 0
        self.report: JoinReport | None = None
        self.headline = label("", "heading", selectable=True, wrap=True)
        self.advice = label("", selectable=True, wrap=True)
        self.inputs = label("", "muted", selectable=True, wrap=True)
        self.application = Chooser(tr("Application"))
        self.application.addItems(sorted({application_id, *context.cluster.streams.by_id}))
        self.application.setCurrentText(application_id)
        self.application.currentIndexChanged.connect(lambda _: self._choose_application())
        self.join = Chooser(tr("Joined topics"))
        self.join.activated.connect(lambda _: self._show_comparison())
        for chooser in (self.application, self.join):
            chooser.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
            chooser.setMinimumContentsLength(20)
        self.panel = TablePanel(context, "compared_keys", tr("Compared keys"), _columns(), lambda key: key, role="panel")
        self._build_window_field()
        self.picture = GapPicture(context.cluster)
        context.adopt(self.picture)
        self.panel.head.addWidget(label(tr("Application"), "muted"))
        self.panel.head.addWidget(self.application)
        self.panel.current_changed.connect(lambda _: self._show_key())
        self.panel.activated.connect(lambda key: self._show_record(is_left=key.left is not None))
        self.body.setSpacing(8)
        for widget in (self.headline, self.advice, self.join, self.inputs):
            self.body.addWidget(widget)
        self.body.addWidget(self.panel, 1)
        self.body.addWidget(self.picture)
        self._offer_window(is_offered=False)
        self.again = self.add_button(tr("Compare again"), self.compare)
        self.show_left = self.add_button(tr("Show left record"), partial(self._show_record, is_left=True))
        self.show_right = self.add_button(tr("Show right record"), partial(self._show_record, is_left=False))
        self.resize(940, 620)
        self.panel.table.setFocus()
        self.compare()

    @property
    def comparison(self) -> KeyComparison | None:
        """The comparison that is shown."""
        return self.report.comparisons[self.join.currentIndex()] if self.report and self.report.comparisons else None

    def compare(self) -> None:
        """Read the topics in the record reader's process."""
        context = self._context
        application_id = self.application.currentText()
        topics = self._asked_topics.get(application_id, ())
        clues = _clues(context.cluster, application_id)
        source = trace_source(context, set(topics).union(*(join.topics for join in find_joins(clues))))
        self._asked_window_ms = self._entered_window_ms()
        answer = RecordReader.of(context).call("compare_keys", source, clues, topics, self._asked_window_ms)
        self._requests += 1
        self._show_report(None)
        on_result = partial(self._take_report, self._requests)
        context.jobs.start(lambda _: answer.result(), owner=self, on_result=on_result, on_error=partial(self._take_error, self._requests))

    def _build_window_field(self) -> None:
        self.window_label = label(tr("Join window"), "muted")
        self.window_field = QLineEdit(placeholderText=tr("such as 10 s"))
        self.window_field.setAccessibleName(tr("Join window"))
        self.window_field.setToolTip(tr("Enter the time difference that the application passes to JoinWindows."))
        self.window_field.setMaximumWidth(110)
        self.window_field.textEdited.connect(self._enter_window)
        self._typing = QTimer(self, singleShot=True, interval=TYPING_PAUSE_MS)
        self._typing.timeout.connect(self._apply_window)
        self.panel.head.addWidget(self.window_label)
        self.panel.head.addWidget(self.window_field)

    def _offer_window(self, *, is_offered: bool) -> None:
        for widget in (self.window_label, self.window_field, self.picture):
            widget.setVisible(is_offered)

    def _enter_window(self, text: str) -> None:
        self._entered_windows[self.application.currentText(), self._shown_pair] = text
        self._typing.start()

    def _entered_window_ms(self) -> int | None:
        with suppress(ValueError):
            return parse_duration(self.window_field.text())
        return None

    def _apply_window(self) -> bool:
        """Compare again if the field has another window than the last comparison had, and return whether it has."""
        window_ms = self._entered_window_ms()
        set_role(self.window_field, "invalid" if self.window_field.text().strip() and window_ms is None else "")
        is_changed = window_ms != self._asked_window_ms
        if is_changed:
            self.compare()
        return is_changed

    def _choose_application(self) -> None:
        self._shown_pair = ""
        self.window_field.clear()
        self._offer_window(is_offered=False)
        self.compare()

    def _take_report(self, request: int, report: JoinReport) -> None:
        if request == self._requests:
            self._show_report(report)

    def _take_error(self, request: int, error: Exception) -> None:
        if request == self._requests:
            self._show_report(JoinReport((), (f"✕ {reason_of(error)}",)))
            set_role(self.headline, "error")

    def _show_report(self, report: JoinReport | None) -> None:
        self.report = report
        for control in (self.again, self.application):
            release_focus(control, self.panel.table)
            control.setEnabled(report is not None)
        self.join.clear()
        if report is not None:
            self.join.addItems([f"{found.left.topic} + {found.right.topic}" for found in report.comparisons])
            self.join.setCurrentText(self._shown_pair)
        self.join.setVisible(self.join.count() > 1)
        self._show_comparison()

    def _show_comparison(self) -> None:
        if self.comparison is not None and self.join.currentText() != self._shown_pair:
            # Each join has its own window.
            self._shown_pair = self.join.currentText()
            self.window_field.setText(self._entered_windows.get((self.application.currentText(), self._shown_pair), ""))
            if self._apply_window():
                return
        notes = [] if self.report is None else [tr_message(note) for note in self.report.notes]
        set_role(self.headline, "heading")
        if (found := self.comparison) is None:
            self.headline.setText(" ".join(notes) or tr("Reading…"))
            for line in (self.advice, self.inputs, self.note):
                line.setText("")
            self.panel.set_rows([])
        else:
            self.headline.setText(tr_message(found.headline))
            self.advice.setText(tr_message(found.advice))
            sides = tr("Left: {input}").format(input=_input(found.left)), tr("Right: {input}").format(input=_input(found.right))
            self.inputs.setText("\n".join(sides))
            self.note.setText("\n".join([*map(tr_message, found.notes), *notes]))
            self.panel.set_rows(found.keys, " · ".join(f"{tr(STATUS_WORDS[status])}: {count:,}" for status, count in found.counts.items()))
            self._offer_window(is_offered=any(key.timing for key in found.keys))
            if found.keys:
                self.panel.select_key(found.keys[0])
        for line in (self.advice, self.inputs, self.note):
            line.setVisible(bool(line.text()))
        self._show_key()
        announce(self, self.headline.text())

    def _show_key(self) -> None:
        key = self.panel.current
        self.picture.show_scene(GapScene.of(self.comparison, key))
        self.show_left.setEnabled(key is not None and key.left is not None)
        self.show_right.setEnabled(key is not None and key.right is not None)

    def _show_record(self, *, is_left: bool) -> None:
        key = self.panel.current
        found = self.comparison
        if key is not None and found is not None and (position := key.left if is_left else key.right) is not None:
            show_records(self._context, found.left.topic if is_left else found.right.topic, position.partition, position.offset)


def _clues(cluster: ClusterModel, application_id: str) -> JoinClues:
    application = cluster.streams.by_id.get(application_id)
    group = cluster.groups.get(application_id)
    if application is None or group is None:
        return JoinClues(application_id)
    return JoinClues(
        application_id,
        application.facts,
        declares_joins=group.group_type == "streams" and cluster.can("see_node_states"),
        changelogs=changelogs_of(application_id, cluster.topics, cluster.groups),
        committed=tuple({partition.topic for partition in group.partitions}),
        written=tuple(sorted(application.written)),
    )


def _columns() -> list[Column[ComparedKey]]:
    return [
        Column(tr("Key"), lambda key: "(null)" if key.key is None else key.key, mono=True),
        Column(tr("Result"), lambda key: tr_message(key.result), tone=_tone),
        Column(tr("Left record"), lambda key: _position(key.left), term=""),
        Column(tr("Right record"), lambda key: _position(key.right), term=""),
        Column(tr("Details"), lambda key: tr_message(key.detail), stretches=True),
    ]


def _tone(key: ComparedKey) -> Tone:
    if key.is_checked:
        return Tone.OK
    if key.timing is not None and key.timing.outside:
        return Tone.WARN
    return Tone.WARN if key.status in ("other-partition", "null-key", "other-bytes") else Tone.TEXT


def _position(position: KeyPosition | None) -> str:
    return (
        ""
        if position is None
        else tr("partition {partition}, offset {offset}").format(partition=position.partition, offset=position.offset)
    )


def _input(side: JoinInput) -> str:
    role = {"stream": tr("read as a stream"), "table": tr("read as a table")}.get(side.role)
    facts = (side.topic, role, trn("{n} record", "{n} records", side.records), trn("{n} key", "{n} keys", side.keys), side.partitioner)
    return " · ".join(filter(None, facts))
