"""The dialog that lists the differences between two points in time."""

from bisect import bisect_left
from typing import Final

from kafkalab.ui.features.recordings.differences import Difference, differences, value_words
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.rewind.history import Replay
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.theme.formats import format_clock
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.basic import Chooser, EmptyState
from kafkalab.ui.widgets.form import FormDialog

EVENTS_AROUND: Final = 150
"""The number of events that the dialog lists on either side of the current playback position."""
COLUMNS: Final[tuple[Column[Difference], ...]] = (
    Column(translatable("Applies to"), lambda difference: difference.fact.thing, name=True, width=170),
    Column(translatable("Property"), lambda difference: difference.fact.name, width=160),
    Column(translatable("First point in time"), lambda difference: value_words(difference.before), mono=True, width=220),
    Column(translatable("Second point in time"), lambda difference: value_words(difference.after), mono=True, width=220),
    Column(translatable("Difference"), lambda difference: difference.step_words, mono=True, tone=lambda _: Tone.MUTED, width=90),
)


class CompareDialog(FormDialog):
    """The dialog that compares the cluster at two points in time. By default, it compares the playback position with the end of the
    recording, or with the start if playback is already at the end.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context.window, tr("Compare points in time"), width=640)
        self._context = context
        self._history = history = context.player.history
        self.resize(900, 560)
        self.first, self.second = Chooser(tr("First point in time")), Chooser(tr("Second point in time"))
        shown_ms, moments = context.player.at_ms, self._moments()
        for chooser, chosen_ms in (
            (self.first, shown_ms if shown_ms < history.end_ms else history.start_ms),
            (self.second, history.end_ms),
        ):
            for at_ms, words in moments:
                chooser.addItem(visible(f"{format_clock(at_ms)}  {words}"), at_ms)
            chooser.setCurrentIndex([at_ms for at_ms, _ in moments].index(chosen_ms))
            chooser.setMaxVisibleItems(20)
            chooser.currentIndexChanged.connect(self._compare)
            self.form.addRow(chooser.accessibleName(), chooser)
        self.empty = EmptyState("")
        self.panel = TablePanel(context, "comparison", tr("Differences"), COLUMNS, lambda difference: difference.fact, empty=self.empty)
        self.panel.activated.connect(self._show_resource)
        self.body.addWidget(self.panel, 1)
        self._compare()

    def _moments(self) -> list[tuple[float, str]]:
        history, shown_ms = self._history, self._context.player.at_ms
        rows = history.rows
        middle = bisect_left(rows, shown_ms, key=lambda row: row.at_ms)
        named = {history.moment_of(row.at_ms): row.headline for row in rows[max(middle - EVENTS_AROUND, 0) : middle + EVENTS_AROUND]}
        named[shown_ms] = tr("the time you are viewing")
        named[history.start_ms] = tr("the start of the recording")
        named[history.end_ms] = tr("now") if self._context.has_cluster else tr("the end of the recording")
        return sorted(pair for pair in named.items() if history.start_ms <= pair[0] <= history.end_ms)

    def _compare(self) -> None:
        moments, history = (self.first.currentData(), self.second.currentData()), self._history
        if min(moments) < history.start_ms:
            self.empty.set_sentence(tr("{time} is outside the recording's time range.").format(time=format_clock(min(moments))))
            self.panel.set_rows([])
            return
        before, after = (Replay(history, at_ms).model for at_ms in moments)
        found = differences(before, after, with_internal=self._context.registry["view.internal"].isChecked())
        self.empty.set_sentence(tr("Leaders, ISRs, assignments, offsets and configs are the same at both points in time."))
        self.panel.set_rows(found, trn("{n} difference", "{n} differences", len(found)))

    def _show_resource(self, difference: Difference) -> None:
        if self._context.cluster.exists(difference.fact.link):
            self.accept()
            self._context.show_link(difference.fact.link)
