"""The Flow tab's overview of all applications and topics. It contains the graph, a filter, a legend and zoom buttons."""

from __future__ import annotations

from PySide6.QtCore import QRectF
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from kafkalab.ui.features.flow.project_view import ProjectView
from kafkalab.ui.features.flow.shapes import MARGIN
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, label
from kafkalab.ui.widgets.boxes import hbox, vbox


class ProjectPage(QWidget):
    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self.filter = QLineEdit(placeholderText=tr("Filter topics and applications"), clearButtonEnabled=True)
        self.filter.setAccessibleName(self.filter.placeholderText())
        self.filter.setProperty("find", True)
        self.filter.setFixedWidth(230)
        self.back = LinkLabel(tr("All topics") + "  ›")
        self.note = ElidedLabel(role="muted")
        self.idle = LinkLabel(tr("Hide idle topics"))
        view = self.view = ProjectView(context)
        context.adopt(view)
        zoom_out, zoom_in, fit = QPushButton("−"), QPushButton("+"), QPushButton(tr("Fit"))
        zoom_out.setAccessibleName(tr("Zoom out"))
        zoom_in.setAccessibleName(tr("Zoom in"))
        fit.setToolTip(tr("Rearranges the graph and fits it to the view"))
        hint = ElidedLabel(tr("Click a topic to see its partitions, or an application to see its data flow."), "small")
        legend = hbox(label(f"→ {tr('writes')}", "accent"), label(f"→ {tr('reads')}", "ok"), (hint, 1), spacing=16)
        head = hbox(self.filter, self.back, (self.note, 1), self.idle, margins=(MARGIN, 10, MARGIN, 4), spacing=14)
        foot = hbox((legend, 1), zoom_out, zoom_in, fit, margins=(MARGIN, 0, MARGIN, 8), spacing=6)
        vbox(head, (view.with_bars, 1), foot, on=self, margins=0, spacing=0)
        self.filter.textChanged.connect(view.set_filter)
        self.filter.returnPressed.connect(view.setFocus)
        self.back.clicked.connect(lambda: view.open_bundle(None))
        self.idle.clicked.connect(view.toggle_idle)
        zoom_out.clicked.connect(lambda: view.zoom(-1, QRectF(view.rect()).center()))
        zoom_in.clicked.connect(lambda: view.zoom(1, QRectF(view.rect()).center()))
        fit.clicked.connect(view.fit)
        view.refreshed.connect(self._update_header)
        self._update_header()

    def _update_header(self) -> None:
        view = self.view
        if view.opened_bundle is not None:
            self.note.set_text(view.opened_bundle.title)
        elif view.filter_text and not view.graph.nodes:
            self.note.set_text(tr("No topic or application matches this filter."))
        else:
            self.note.set_text(
                tr("Names are shown without the prefix {prefix}").format(prefix=view.graph.prefix) if view.graph.prefix else ""
            )
        self.back.setVisible(view.opened_bundle is not None)
        self.idle.setVisible(view.idle_count > 0)
        self.idle.setText(
            tr("Hide idle topics") if view.shows_idle else trn("Show {n} idle topic", "Show {n} idle topics", view.idle_count)
        )
