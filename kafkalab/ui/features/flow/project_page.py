"""The Flow page's overview of all applications and topics. It contains the graph, a filter and zoom buttons."""

from PySide6.QtCore import QRectF
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from kafkalab.ui.features.flow.project_view import ProjectView
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.figures.shapes import MARGIN


class ProjectPage(QWidget):
    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self.filter = QLineEdit(placeholderText=tr("Filter topics and applications"), clearButtonEnabled=True)
        self.filter.setAccessibleName(self.filter.placeholderText())
        self.filter.setProperty("find", True)
        self.filter.setFixedWidth(230)
        self.back = LinkLabel(tr("All topics") + "  ›")
        self.path = LinkLabel("")
        self.note = ElidedLabel(role="muted")
        self.idle = LinkLabel(tr("Hide idle topics"))
        self.tools = LinkLabel(tr("Hide tools"))
        view = self.view = ProjectView(context)
        context.adopt(view)
        zoom_out, zoom_in, fit = QPushButton("−"), QPushButton("+"), QPushButton(tr("Fit"))
        zoom_out.setAccessibleName(tr("Zoom out"))
        zoom_in.setAccessibleName(tr("Zoom in"))
        fit.setToolTip(tr("Shrinks the graph until all of it is visible"))
        buttons = hbox(zoom_out, zoom_in, fit, spacing=6)
        foot = hbox(
            self.filter, self.back, self.path, self.tools, self.idle, (self.note, 1), buttons, margins=(MARGIN, 0, MARGIN, 8), spacing=14
        )
        vbox((view.with_bars, 1), foot, on=self, margins=0, spacing=0)
        self.filter.textChanged.connect(view.set_filter)
        self.filter.returnPressed.connect(view.setFocus)
        self.back.clicked.connect(lambda: view.open_bundle(None))
        self.path.clicked.connect(lambda: view.show_path(None))
        self.idle.clicked.connect(view.toggle_idle)
        self.tools.clicked.connect(view.toggle_tools)
        zoom_out.clicked.connect(lambda: view.zoom(-1, QRectF(view.rect()).center()))
        zoom_in.clicked.connect(lambda: view.zoom(1, QRectF(view.rect()).center()))
        fit.clicked.connect(view.fit)
        view.refreshed.connect(self._update_footer)
        self._update_footer()

    def _update_footer(self) -> None:
        view = self.view
        if view.opened_bundle is not None:
            self.note.set_text(view.opened_bundle.title)
        elif view.filter_text and not view.graph.nodes:
            self.note.set_text(tr("No topic or application matches this filter."))
        elif view.graph.prefix and any(key.name.startswith(view.graph.prefix) for key in view.graph.nodes):
            self.note.set_text(tr("Names are shown without the prefix {prefix}").format(prefix=view.graph.prefix))
        else:
            self.note.set_text("")
        self.back.setVisible(view.opened_bundle is not None)
        self.path.setVisible(view.path is not None)
        if view.path is not None:
            self.path.setText(caption(tr("Hide the path of {value}").format(value=short_name(view.path.value))))
        self.tools.setVisible(view.tool_count > 0)
        self.tools.setText(tr("Hide tools") if view.shows_tools else tr("Show tools"))
        self.idle.setVisible(view.idle_count > 0)
        self.idle.setText(
            tr("Hide idle topics") if view.shows_idle else trn("Show {n} idle topic", "Show {n} idle topics", view.idle_count)
        )
