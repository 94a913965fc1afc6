"""The status bar: size of the cluster, work in progress, dropped events, the frame rate, and layouts."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QMenu, QWidget

from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, LinkLabel, set_role

HEIGHT = 26
DROPPED_TIP: Final = translatable("Events that arrived faster than the window could take them. Rates and offsets are never dropped.")
FRAMES_TIP: Final = translatable("Frames per second while something moves, and the 99th percentile of the time that a frame takes.")


class StatusLine(QWidget):
    """Three texts, from left to right."""

    def __init__(self, context: WindowContext, layouts: QMenu) -> None:
        super().__init__()
        self._context = context
        self.setProperty("role", "status")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setFixedHeight(HEIGHT)
        self._counts = ElidedLabel("", "muted")
        self._dropped = ElidedLabel("", "muted")
        self._frames = ElidedLabel("", "mono-muted")
        self._dropped.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._frames.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        row = QHBoxLayout(self)
        row.setContentsMargins(DOCK_PADDING, 0, DOCK_PADDING, 0)
        row.addWidget(self._counts, 1)
        row.addWidget(self._dropped, 1)
        self.cancel = LinkLabel(tr("Cancel"))
        self.cancel.clicked.connect(self._cancel_job)
        row.addWidget(self.cancel)
        row.addWidget(self._frames, 1)
        switcher = LinkLabel(f"{layouts.title()} ▾")
        switcher.setProperty("role", "hint")
        switcher.setMenu(layouts)
        row.addSpacing(8)
        row.addWidget(switcher)
        context.gateway.busy_changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Show the present counts."""
        cluster = self._context.cluster
        clients = tr("1 client") if cluster.client_words == "1" else tr("{count} clients").format(count=cluster.client_words)
        parts = trn("{n} broker", "{n} brokers", len(cluster.brokers)), trn("{n} partition", "{n} partitions", cluster.partition_count)
        self._counts.set_text(" · ".join(parts if cluster.attachment else (*parts, clients)))
        jobs = self._named_jobs()
        busy = [job.text for job in jobs] + [command.text for command in self._context.gateway.under_way]
        texts = [busy[0].removesuffix("…") + "…" + (f" (+{len(busy) - 1})" if busy[1:] else "")] if busy else []
        texts.append(trn("{n} event dropped", "{n} events dropped", cluster.dropped))
        self._dropped.set_text(" · ".join(texts), tr(DROPPED_TIP))
        set_role(self._dropped, "warn" if cluster.dropped else "muted")
        self.cancel.setVisible(bool(jobs))

    def _named_jobs(self) -> list[Job]:
        return [job for job in self._context.jobs.running if job.text and not job.cancelled.is_set()]

    def _cancel_job(self) -> None:
        if jobs := self._named_jobs():
            jobs[0].cancel()
        self.refresh()

    def show_frames(self, per_second: float, p99_ms: float) -> None:
        """Show the frame rate; 0 per second shows none."""
        self._frames.set_text((f"{per_second:.0f} fps · " if per_second else "") + f"p99 {p99_ms:.0f} ms", tr(FRAMES_TIP))

    def texts(self) -> tuple[str, str, str]:
        """The three texts."""
        return self._counts.whole_text(), self._dropped.whole_text(), self._frames.whole_text()
