"""The list in which the user chooses a web page's frames and edits their captions."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSignalBlocker, Qt, QTimer, Signal
from PySide6.QtWidgets import QListWidget, QListWidgetItem

from kafkalab.ui.features.sharing.story import Frame, Moment
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import format_clock_second
from kafkalab.ui.theme.painter import TextDelegate


class FrameList(QListWidget):
    """Each caption needs a rewind, so the rows are added one at a time. A frame that repeats the previous caption starts unchecked."""

    completed = Signal()
    edited = Signal()

    def __init__(self, caption_of: Callable[[Moment], str], events_of: Callable[[Moment], str]) -> None:
        super().__init__()
        self._caption_of = caption_of
        self._events_of = events_of
        self._moments: Sequence[Moment] = ()
        self._drafts: list[str] = []
        # The user's changes, by the frame's time.
        self._captions: dict[float, str] = {}
        self._checks: dict[float, bool] = {}
        self._timer = QTimer(self)
        self._timer.timeout.connect(self._add_row)
        self.itemChanged.connect(self._note_check)
        self.setAccessibleName(tr("Frames"))
        self.setItemDelegate(TextDelegate(self))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setWordWrap(True)
        self.setSpacing(3)

    @property
    def is_complete(self) -> bool:
        return self.count() == len(self._moments)

    def offer(self, moments: Sequence[Moment]) -> None:
        """List other moments. The user's changes stay with theirs."""
        self.clear()
        self._moments = moments
        self._drafts = []
        if moments:
            self._timer.start()
        else:
            self._timer.stop()

    def forget_changes(self) -> None:
        self._captions.clear()
        self._checks.clear()

    def caption(self, row: int) -> str:
        return self._captions.get(self._moments[row].at_ms) or self._drafts[row]

    def set_caption(self, row: int, text: str) -> None:
        """Replace a caption. An empty text restores the original."""
        self._captions[self._moments[row].at_ms] = " ".join(text.split())
        self._show_row(row)
        self.edited.emit()

    def chosen(self) -> list[Frame]:
        return [Frame(self._moments[row], self.caption(row)) for row in range(self.count()) if self._is_chosen(row)]

    def _is_chosen(self, row: int) -> bool:
        is_repeat = row > 0 and self.caption(row) == self._drafts[row - 1]
        return self._checks.get(self._moments[row].at_ms, not is_repeat)

    def _add_row(self) -> None:
        row = self.count()
        self._drafts.append(self._caption_of(self._moments[row]))
        self.addItem("")
        self._show_row(row)
        if not row:
            self.setCurrentRow(0)
        if self.is_complete:
            self._timer.stop()
            self.completed.emit()

    def _show_row(self, row: int) -> None:
        moment = self._moments[row]
        item = self.item(row)
        with QSignalBlocker(self):
            item.setText(f"{format_clock_second(moment.at_ms)}  {self.caption(row)}")
            item.setData(Qt.ItemDataRole.ToolTipRole, self._events_of(moment))
            item.setCheckState(Qt.CheckState.Checked if self._is_chosen(row) else Qt.CheckState.Unchecked)

    def _note_check(self, item: QListWidgetItem) -> None:
        self._checks[self._moments[self.row(item)].at_ms] = item.checkState() is Qt.CheckState.Checked
        self.edited.emit()
