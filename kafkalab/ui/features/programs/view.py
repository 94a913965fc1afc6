"""Lists the built-in clients, and shows the internal state of the selected one."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QPushButton, QScrollArea, QSplitter, QWidget

from kafkalab.ui.bridge.program_states import state_words
from kafkalab.ui.bridge.programs import PRESETS, Programs, ProgramStatus
from kafkalab.ui.features.programs.gauges import Gauges
from kafkalab.ui.features.programs.lanes import Lanes
from kafkalab.ui.features.programs.words import batch_words, lost_of, note_on
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_count, join_names
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, EmptyState, label, set_role
from kafkalab.ui.widgets.boxes import hbox, scroll_area, vbox


def _activity(program: ProgramStatus) -> str:
    spec = program.spec
    if spec.kind == "producer":
        return tr("writes to {topics}").format(topics=spec.topic)
    assigned = join_names([str(tp.partition) for tp in sorted(program.report.partitions)]) if program.is_alive else ""
    topics = f"{spec.topic} [{assigned}]" if assigned else spec.topic
    if "copy_to" in spec.topics:
        return tr("copies {topics} to {topic}").format(topics=topics, topic=spec.text("copy_to"))
    return tr("reads {topics} in group {group}").format(topics=topics, group=spec.text("group.id"))


class ProgramsView(StageView):
    """The Built-in clients tab, which displays the status that the clients themselves report. The only cluster changes that affect this tab
    are ledger updates.
    """

    PARTS = (Part.LEDGER,)

    def __init__(self, context: WindowContext, programs: Programs) -> None:
        super().__init__()
        self._context = context
        self._programs = programs
        self._is_refreshing = False
        self._buttons = {
            "programs.start": tr("Start"),
            "programs.stop": tr("Stop"),
            "programs.crash": tr("Crash"),
            "programs.edit": tr("Settings…"),
            "programs.requests": tr("Requests"),
            "programs.duplicate": tr("Duplicate"),
            "programs.remove": tr("Remove"),
        }
        self.panel = self._make_table()
        self._title = ElidedLabel("", "heading")
        self.note = label("", "muted", selectable=True, wrap=True)
        self.gauges = Gauges(context)
        self.lanes = Lanes(context)
        self._inside = self._make_details_pane()
        splitter = QSplitter(Qt.Orientation.Vertical)
        splitter.setHandleWidth(1)
        splitter.setChildrenCollapsible(False)
        splitter.addWidget(self.panel)
        splitter.addWidget(self._inside)
        splitter.setSizes([4_300, 5_700])
        vbox(splitter, on=self, margins=0)
        programs.changed.connect(self._refresh_when_seen)

    def _make_table(self) -> TablePanel[ProgramStatus]:
        registry, cluster = self._context.registry, self._context.cluster
        columns: list[Column[ProgramStatus]] = [
            Column(tr("Client"), lambda program: program.spec.name, name=True, width=110),
            Column(tr("State"), lambda program: state_words(program)[0], tone=lambda program: state_words(program)[1], width=96),
            Column(tr("Activity"), _activity, width=190),
            Column(
                tr("Records"), lambda program: format_count(program.report.done), lambda program: program.report.done, mono=True, width=76
            ),
            Column(
                tr("Failed"),
                lambda program: format_count(program.report.failed),
                lambda program: program.report.failed,
                mono=True,
                tone=lambda program: Tone.WARN if program.report.failed else Tone.MUTED,
                width=58,
            ),
            Column(
                tr("Lost", "records"),
                lambda program: (
                    format_count(lost_of(program, cluster)) if program.spec.kind == "producer" and cluster.can("see_requests") else ""
                ),
                lambda program: lost_of(program, cluster),
                mono=True,
                tone=lambda program: Tone.ERROR if lost_of(program, cluster) else Tone.MUTED,
                tip=tr("These records were acknowledged but are missing from the current leader's log."),
                width=54,
            ),
            Column(
                tr("Buffer"),
                lambda program: format_count(program.report.buffered) if program.is_alive else "",
                lambda program: program.report.buffered,
                mono=True,
                width=64,
            ),
            Column(tr("Avg. batch size"), lambda program: batch_words(program.history), mono=True, tip=tr("Records per batch"), width=128),
        ]
        sentence = tr(
            "Add real producers and consumers, or start from an example. You can then watch their buffers and batches, and simulate "
            "crashes."
        )
        empty = EmptyState(sentence, registry["programs.preset.keys"])
        panel = TablePanel(self._context, "programs", tr("Built-in clients"), columns, lambda program: program.spec.name, empty=empty)
        panel.table.horizontalHeader().setStretchLastSection(True)
        panel.table.menu_opening.connect(self._fill_menu)
        panel.current_changed.connect(self._row_selected)
        panel.activated.connect(lambda _: registry["programs.edit"].trigger())
        examples = QPushButton(tr("Examples", "sets of programs"))
        menu = QMenu(examples)
        menu.setToolTipsVisible(True)
        menu.addActions([registry[f"programs.preset.{key}"] for key in PRESETS])
        examples.setMenu(menu)
        panel.head.addWidget(examples)
        return panel

    def _make_details_pane(self) -> QScrollArea:
        head = hbox((self._title, 1), margins=(DOCK_PADDING, 0, DOCK_PADDING, 0))
        for name, text in self._buttons.items():
            head.addWidget(ActionButton(self._context.registry[name], text=text))
        self.note.setContentsMargins(DOCK_PADDING, 0, DOCK_PADDING, 0)
        self.note.setMinimumWidth(1)
        content = QWidget()
        content.setProperty("role", "stage")
        vbox(head, self.note, self.gauges, (self.lanes, 1), on=content, margins=(0, 8, 0, 2), spacing=5)
        return scroll_area(content, tr("Selected client"))

    def refresh(self) -> None:
        super().refresh()
        everyone, selected = self._programs.statuses(), self._programs.selected
        summary = tr("{running} of {total} running").format(
            running=sum(program.is_alive for program in everyone.values()), total=len(everyone)
        )
        self._is_refreshing = True
        self.panel.set_rows(list(everyone.values()), summary)
        self.panel.select_key(None if selected is None else selected.spec.name)
        self._is_refreshing = False
        self._show_selected(None if selected is None else everyone[selected.spec.name])

    def _show_selected(self, program: ProgramStatus | None) -> None:
        self._inside.setVisible(program is not None)
        if program is not None:
            note, tone = note_on(program, self._context.cluster)
            self._title.set_text(program.spec.name)
            self.note.setText(note)
            set_role(self.note, tone.value)
            self.gauges.show_program(program)
            self.lanes.show_program(program)

    def _row_selected(self, program: ProgramStatus | None) -> None:
        if program is not None and not self._is_refreshing:
            self._programs.selected = self._programs.named(program.spec.name)
            self._context.registry.refresh()
            self._show_selected(program)

    def _fill_menu(self, menu: QMenu) -> None:
        menu.addActions([self._context.registry[name] for name in (*self._buttons, "programs.stop_all")])
