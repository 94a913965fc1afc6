"""Shows a dead letter next to the record that may be its original, and asks which of them to send."""

from collections.abc import Iterator
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QButtonGroup, QPlainTextEdit, QRadioButton, QWidget

from kafkalab.analysis.dead_letters import Origin
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import Decoded, guess
from kafkalab.records.record import ListedRecord
from kafkalab.records.times import format_time
from kafkalab.records.writing.resending import Choice, Resend
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.theme.fonts import MONO_FAMILY
from kafkalab.ui.theme.plain_text import caption, visible
from kafkalab.ui.widgets.basic import LinkLabel, label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox

SHOWN_CHARACTERS: Final = 4_000
SHOWN_HEADERS: Final = 50
_CHOICES: Final[tuple[Choice | None, ...]] = ("original", "selected", None)


def record_text(record: ListedRecord, decoder: Decoder, hidden_headers: frozenset[str] = frozenset()) -> str:
    """Describe a record in a few lines. This call may block."""

    def shown(decoded: Decoded | None) -> str:
        text = "null" if decoded is None else decoded.text
        return text if len(text) <= SHOWN_CHARACTERS else text[:SHOWN_CHARACTERS] + "…"

    def lines() -> Iterator[tuple[str, str]]:
        yield tr("time"), format_time(record.timestamp_ms)
        yield tr("key"), shown(decoder.decode(record, "key"))
        yield tr("value"), shown(decoder.decode(record, "value"))
        for name, content in [header for header in record.headers if header[0] not in hidden_headers][:SHOWN_HEADERS]:
            yield name, shown(None if content is None else guess(content))

    return "\n".join(visible(f"{name}: {text}") for name, text in lines())


class OriginalChoice(QWidget):
    """Hidden unless it shows a record."""

    chosen = Signal(object)
    """Emits the :data:`Choice` for the record that is shown, or None to leave it out."""
    chosen_for_all = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.reason = label("", "warn", wrap=True)
        self.original = QRadioButton()
        self.selected = QRadioButton()
        self.neither = QRadioButton(tr("Send neither"))
        self.for_all = LinkLabel("")
        self.original_text = _text_box(tr("Possible original"))
        self.selected_text = _text_box(tr("Dead letter"))
        self._buttons = QButtonGroup(self)
        for number, button in enumerate((self.original, self.selected, self.neither)):
            self._buttons.addButton(button, number)
        self._buttons.idClicked.connect(lambda number: self.chosen.emit(_CHOICES[number]))
        self.for_all.clicked.connect(lambda: self.chosen_for_all.emit(_CHOICES[self._buttons.checkedId()]))
        sides = hbox((vbox(self.original, self.original_text), 1), (vbox(self.selected, self.selected_text), 1), spacing=12)
        vbox(self.reason, (sides, 1), hbox(self.neither, STRETCH, self.for_all), on=self, margins=(0, 4, 0, 4))
        self.hide()

    def show_choice(self, resend: Resend, original_text: str, selected_text: str, count: int) -> None:
        """Show one of the ``count`` records that need a choice."""
        assert resend.candidate is not None
        original = _position(resend.candidate.record)
        question = tr("{position} may not be the record that failed.").format(position=original)
        self.reason.setText(f"{question} {tr_message(resend.candidate.match.reason)}")
        self.original.setText(caption(tr("Send the record at {position}").format(position=original)))
        self.selected.setText(caption(tr("Send the dead letter") if resend.unwrapped is None else tr("Send the unwrapped original")))
        self.original.setEnabled("original" in resend.versions)
        self.selected.setEnabled("selected" in resend.versions)
        for box, text in ((self.original_text, original_text), (self.selected_text, selected_text)):
            if box.toPlainText() != text:
                box.setPlainText(text)
        self._buttons.button(_CHOICES.index(resend.choice)).setChecked(True)
        self.for_all.setText(trn("Apply to {n} uncertain record", "Apply to all {n} uncertain records", count))
        self.for_all.setVisible(count > 1)
        self.show()


def _position(record: ListedRecord) -> Origin:
    return Origin(record.topic, record.partition, record.offset)


def _text_box(name: str) -> QPlainTextEdit:
    box = QPlainTextEdit(readOnly=True, tabChangesFocus=True)
    box.setAccessibleName(name)
    box.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; }}')
    box.setMinimumHeight(90)
    return box
