"""Lets the user choose how much of an attached cluster a trace searches."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QMenu

from kafkalab.analysis.trace.results import Trace
from kafkalab.records.tracing.scope import AGES_MS, FIRST_SCOPE, SIZES_BYTES, TraceScope
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.theme.formats import format_bytes, format_count
from kafkalab.ui.widgets.basic import LinkLabel

_AGE_NAMES: Final = dict(
    zip(
        AGES_MS,
        (translatable("Last hour"), translatable("Last 24 hours"), translatable("Last 7 days"), translatable("Any time")),
        strict=True,
    )
)


class ScopeLink(LinkLabel):
    """Shows the time range and the byte budget, and opens a menu to change them."""

    chosen = Signal()

    def __init__(self) -> None:
        super().__init__("")
        self.value = FIRST_SCOPE
        self._show_value()
        self.clicked.connect(self._open_menu)

    def choose(self, scope: TraceScope) -> None:
        """Change the scope."""
        self.value = scope
        self._show_value()
        self.chosen.emit()

    def omissions(self, trace: Trace) -> list[str]:
        """Say what the scope has kept a finished search from reading."""
        if trace.is_searching:
            return []
        lines = []
        if trace.is_over_budget and self.value.size_bytes is not None:
            text = tr(
                "The search stopped after {size}. Offsets not searched in this time range: {count}. Raise the limit above to search them."
            )
            lines.append(text.format(size=format_bytes(self.value.size_bytes), count=format_count(trace.total - trace.searched)))
        if trace.older_offsets:
            text = tr("Older offsets not searched: {count}. Widen the time range above to search them.")
            lines.append(text.format(count=format_count(trace.older_offsets)))
        return lines

    def _show_value(self) -> None:
        self.setText(f"{tr(_AGE_NAMES[self.value.age_ms])} · {_size_name(self.value.size_bytes)} ▾")

    def _open_menu(self) -> None:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for age_ms, name in _AGE_NAMES.items():
            self._add_choice(menu, tr(name), self.value._replace(age_ms=age_ms))
        menu.addSeparator()
        for size_bytes in SIZES_BYTES:
            self._add_choice(menu, _size_name(size_bytes), self.value._replace(size_bytes=size_bytes))
        menu.popup(self.mapToGlobal(self.rect().bottomLeft()))

    def _add_choice(self, menu: QMenu, name: str, scope: TraceScope) -> None:
        action = menu.addAction(name, partial(self.choose, scope))
        action.setCheckable(True)
        action.setChecked(scope == self.value)


def _size_name(size_bytes: int | None) -> str:
    return tr("No size limit") if size_bytes is None else tr("Up to {size}").format(size=format_bytes(size_bytes))
