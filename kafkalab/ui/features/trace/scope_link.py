"""Lets the user choose how much of an attached cluster a trace searches."""

from typing import Final

from PySide6.QtCore import Signal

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
    """Shows the time range and the byte budget."""

    chosen = Signal()

    def __init__(self) -> None:
        super().__init__("")
        self.choose(FIRST_SCOPE)

    def choose(self, scope: TraceScope) -> None:
        """Change the scope."""
        self.value = scope
        self.setText(f"{tr(_AGE_NAMES[scope.age_ms])} · {_size_name(scope.size_bytes)} ▾")
        self.chosen.emit()

    def choices(self) -> list[dict[TraceScope, str]]:
        """Return the names of the time ranges and of the budgets."""
        ages = {self.value._replace(age_ms=age_ms): tr(name) for age_ms, name in _AGE_NAMES.items()}
        return [ages, {self.value._replace(size_bytes=size_bytes): _size_name(size_bytes) for size_bytes in SIZES_BYTES}]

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


def _size_name(size_bytes: int | None) -> str:
    return tr("No size limit") if size_bytes is None else tr("Up to {size}").format(size=format_bytes(size_bytes))
