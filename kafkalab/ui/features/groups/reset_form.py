"""The form for choosing the target of an offset reset."""

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Final, NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QButtonGroup, QFileDialog, QPushButton, QWidget

from kafkalab.client import tool_lines
from kafkalab.client.client import KafkaClient
from kafkalab.client.resets import OffsetChange, Target, plan_reset
from kafkalab.common.amounts import parse_integer
from kafkalab.records.times import parse_time
from kafkalab.ui.features.groups.offset_files import read_offsets
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.shell.changes.parts import padded_row, text_field
from kafkalab.ui.widgets.basic import Chooser, segment_button

_KINDS: Final = {
    "earliest": (translatable("Earliest"), ""),
    "latest": (translatable("Latest"), ""),
    "time": (translatable("By timestamp"), translatable("2 h ago, or 13:50")),
    "offset": (translatable("Offset"), "1500"),
    "shift": (translatable("Shift"), "-100"),
    "each": (translatable("From file"), "offsets.csv"),
}
"""The button label and example input for each type of reset target."""
_YEAR_9999_MS: Final = 253_370_764_800_000


class Reset(NamedTuple):
    """An offset reset as specified by the user."""

    group: str
    target: Target
    topic: str | None = None
    numbers: tuple[int, ...] = ()
    ago_ms: int = 0
    path: Path | None = None

    def plan(self, client: KafkaClient) -> list[OffsetChange]:
        """Compute how the offsets would change if the reset were applied now."""
        target = self.target
        if self.path is not None and not target.offsets:
            target = Target("each", offsets=read_offsets(self.path, self.group))
        return plan_reset(client, self.group, target, self.topic, self.numbers)

    def as_previewed(self, changes: Sequence[OffsetChange]) -> Reset:
        """If this reset reads its offsets from a file, return a copy that holds the previewed offsets instead. This ensures that the
        previewed offsets are applied even if the file changes in the meantime.
        """
        return (
            self
            if self.path is None
            else self._replace(target=Target("each", offsets={change.partition: change.wanted for change in changes}))
        )

    @property
    def tool(self) -> list[str]:
        """The equivalent Kafka CLI command."""
        if self.path is not None:
            return tool_lines.reset_from_file(self.group, str(self.path))
        return tool_lines.reset_offsets(self.group, self.target, self.topic, self.numbers, ago_ms=self.ago_ms)


class ResetForm(QWidget):
    """The form for choosing how to reset offsets, what value to reset them to, and which partitions to include. It remembers the last value
    entered for each type of reset.
    """

    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._kind = "time"
        self._typed: dict[str, str] = {}
        self._scopes: dict[str, tuple[str | None, tuple[int, ...]]] = {}
        self.kinds = {kind: segment_button(tr(title)) for kind, (title, _) in _KINDS.items()}
        self.field = text_field(tr("Reset to"))
        self.field.setMinimumWidth(110)
        self.scope = Chooser(tr("Partitions"))
        self.scope.setFixedWidth(150)
        self._browse = QPushButton(tr("Choose…"))
        exclusive = QButtonGroup(self)
        for button in self.kinds.values():
            exclusive.addButton(button)
        exclusive.buttonToggled.connect(self._show_kind)
        exclusive.buttonClicked.connect(lambda _: self.field.setFocus() if self.underMouse() else None)
        row = padded_row(*self.kinds.values(), self.field, self._browse, self.scope)
        row.setStretchFactor(self.field, 100)
        row.addStretch(1)
        self.setLayout(row)
        self.field.textChanged.connect(self.changed)
        self.scope.currentIndexChanged.connect(self.changed)
        self._browse.clicked.connect(self._choose_file)
        self.clear()

    def clear(self) -> None:
        """Restore the form's initial state: reset by time, with an empty time field. In this state, the form does not change any
        offsets.
        """
        self.kinds["time"].setChecked(True)
        self.field.clear()
        self._typed.clear()

    def offer(self, partitions: Sequence[tuple[str, int]], other_topics: Sequence[str]) -> None:
        """Populate the drop-down that selects what to reset. It lists the group's topics, their individual partitions, and any topics that
        the group has not consumed yet.
        """
        scopes: dict[str, tuple[str | None, tuple[int, ...]]] = {tr("All consumed topics"): (None, ())}
        scopes |= {topic: (topic, ()) for topic, _ in partitions}
        scopes |= {f"{topic}:{number}": (topic, (number,)) for topic, number in partitions}
        scopes |= {topic: (topic, ()) for topic in other_topics}
        # Keep the user's selection even if the topic has been deleted. Otherwise, the list would fall back to "All consumed topics", and
        # the reset would affect the other topics.
        if (chosen := self.scope.currentText()) in self._scopes:
            scopes.setdefault(chosen, self._scopes[chosen])
        if scopes != self._scopes:
            self._scopes = scopes
            self.scope.offer(list(scopes), chosen)
            if chosen != self.scope.currentText():
                self.changed.emit()

    def reset(self, group: str, now_ms: int) -> Reset | None:
        """Return the offset reset entered in the form, or None if the value field is empty. Raises ValueError with a user-facing message if
        the input is invalid.
        """
        kind, text = self._kind, self.field.text().strip()
        scope = self._scopes.get(self.scope.currentText(), (None, ()))
        if kind in ("earliest", "latest"):
            return Reset(group, Target(kind), *scope)
        if not text:
            return None
        if kind == "each":
            # Use os.path, because Path.expanduser fails on an unknown ~user.
            return Reset(group, Target(kind), path=Path(os.path.expanduser(text.strip('"'))))
        if kind != "time":
            return Reset(group, Target(kind, parse_integer(text)), *scope)
        at_ms = min(parse_time(text, now_ms), _YEAR_9999_MS)
        is_relative = parse_time(text, now_ms + 1) == at_ms + 1
        return Reset(group, Target(kind, at_ms), *scope, ago_ms=now_ms - at_ms if is_relative else 0)

    def _show_kind(self) -> None:
        self._typed[self._kind] = self.field.text()
        self._kind = next(kind for kind, button in self.kinds.items() if button.isChecked())
        example = _KINDS[self._kind][1]
        self.field.setPlaceholderText(tr(example))
        self.field.setEnabled(bool(example))
        self.setFocusProxy(self.field if example else self.kinds[self._kind])
        self.field.setText(self._typed.get(self._kind, ""))
        self._browse.setVisible(self._kind == "each")
        self.scope.setVisible(self._kind != "each")
        self.changed.emit()

    def _choose_file(self) -> None:
        dialog = QFileDialog(self, tr("From file"), str(Path.home()), "CSV (*.csv *.txt);;* (*)")
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.fileSelected.connect(self.field.setText)
        dialog.open()
