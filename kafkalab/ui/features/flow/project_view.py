"""The widget that shows the graph of applications and topics. It filters the graph, schedules drawing, and handles input."""

from dataclasses import replace
from typing import Final, cast

from PySide6.QtCore import QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent

from kafkalab.analysis.remembered import Arrangement
from kafkalab.ui.features.flow.bundling import Bundle
from kafkalab.ui.features.flow.busiest_topics import BusiestTopics
from kafkalab.ui.features.flow.canvas import Canvas
from kafkalab.ui.features.flow.project_drawing import LINE_HEIGHT, OPEN, ProjectDrawing, node_size
from kafkalab.ui.features.flow.project_layout import Placement, ProjectLayout, Size
from kafkalab.ui.features.flow.project_markers import Markers
from kafkalab.ui.features.flow.project_order import extended
from kafkalab.ui.features.flow.project_scene import GRAPH_PARTS, NodeId, ProjectGraph, graph_readings, mark_paused_demo, project_graph
from kafkalab.ui.features.flow.summary_drawing import SummaryDrawing
from kafkalab.ui.features.flow.summary_scene import SEPARATE_MAX, TOPICS_MAX, Summary, is_too_large, summary_of
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.flow import TracedPath
from kafkalab.ui.widgets.figures.painting import measure_text
from kafkalab.ui.widgets.figures.shapes import Box
from kafkalab.ui.widgets.zoomable import SCALE_MIN

REFRESH_MS: Final = 1_000
"""The update interval for rates."""
REFRESH_MS_PER_TOPIC: Final = 1
"""Beyond a thousand topics, the interval grows with the cost of an update, so that its share of the CPU stays the same."""
IMMEDIATE_TOPICS_MAX: Final = 1_000
"""With more topics, the graph is not built in the same frame as the model's update."""
REFRESH_DELAY_MS: Final = 20
SMALL_PROJECT_TOPICS: Final = 8
"""If the graph has at most this many topics, idle topics are shown too."""


class ProjectView(Canvas):
    """Shows which applications write and read which topics, or a summary if there are too many to draw."""

    topic_opened = Signal(str)
    refreshed = Signal()
    narrowed = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context.cluster, tr("Applications and topics"))
        self.graph = ProjectGraph({}, {})
        self.filter_text = ""
        self.opened_bundle: Bundle | None = None
        """The nodes whose neighborhood is displayed."""
        self.summary: Summary | None = None
        """What is displayed instead of the graph."""
        self.path: TracedPath | None = None
        self.shows_idle = False
        self.idle_count = 0
        """The number of idle topics. They are displayed only if ``shows_idle`` is set."""
        self.shows_tools = False
        self.tool_count = 0
        """The number of tools and one-shot scripts that ``shows_tools`` reveals. A running one with a problem is always displayed."""
        self.fitted_min = 1.0
        self.markers = Markers(self)
        self._context = context
        self._once_active: set[NodeId] = set()
        self._busiest = BusiestTopics()
        self._shape: object = None
        self._layout: ProjectLayout | None = None
        self._placement: Placement | None = None
        self._placed: object = None
        self._drawn: object = None
        self._seen: object = None
        self._kept: object = None
        self._boxes: dict[NodeId, Box] = {}
        self._due_ms = 0.0
        self._statuses: object = None
        self._leaderless: set[tuple[str, int]] = set()
        self._readings: object = None
        """The readings from which the graph was built, or None if its other inputs have changed since."""
        self._refresh_timer = QTimer(self, singleShot=True, interval=REFRESH_DELAY_MS)
        self._refresh_timer.timeout.connect(self.refresh)
        self.hovered.connect(self._draw)
        self.painted.connect(self._remember_setting)
        self.across.valueChanged.connect(self._place_markers)
        self.down.valueChanged.connect(self._place_markers)
        context.hiding_changed.connect(self.refresh)
        context.services.connector_listeners.append(self.refresh)

    def set_filter(self, text: str) -> None:
        self.filter_text, self.opened_bundle = text, None
        self._reset_zoom(1.0)

    def open_bundle(self, bundle: Bundle | None) -> None:
        self.opened_bundle = bundle
        self._reset_zoom(1.0)
        self.down.setValue(0)
        self.narrowed.emit()

    def show_neighborhood(self, key: NodeId) -> None:
        """Draw only an application or a group, and its topics. A group is drawn as its applications, if they are known."""
        if key.kind == "application":
            self.open_bundle(Bundle(self.model.label_of(key.name), frozenset({key})))
            return
        owners = {NodeId("application", name) for name, application in self.model.applications.items() if key.name in application.groups}
        self.open_bundle(Bundle(key.name, frozenset({key, *owners})))

    def show_path(self, path: TracedPath | None) -> None:
        self.path = path
        self.open_bundle(None)

    def on_path(self, graph: ProjectGraph) -> ProjectGraph | None:
        """Return the part of a graph that the traced value has passed through, or None if no value is traced."""
        if self.path is None:
            return None
        links = {key: key.link for key in graph.nodes}
        edges = {edge: traffic for edge, traffic in graph.edges.items() if (links[edge[0]], links[edge[1]]) in self.path.steps}
        topics = (key for key, link in links.items() if link in self.path.topics)
        return graph._replace(edges=edges).only({*topics, *(end for edge in edges for end in edge)})

    def toggle_idle(self) -> None:
        self.shows_idle = not self.shows_idle
        self._reset_zoom(1.0)

    def toggle_tools(self) -> None:
        self.shows_tools = not self.shows_tools
        before = set(self._boxes)
        self.refresh()
        if added := [self.on_screen(QRectF(*box)) for key, box in self._boxes.items() if key not in before]:
            last = max(added, key=QRectF.bottom)
            if not QRectF(self.rect()).contains(last):
                self.scroll_by(last.center() - QRectF(self.rect()).center())

    def fit(self) -> None:
        """Show the whole graph, even if its text becomes small."""
        self._reset_zoom(SCALE_MIN)

    def rearrange(self, arrangement: Arrangement) -> None:
        """Replace the arrangement that the layout preserves. With an empty one, the layout is chosen afresh."""
        self._context.services.arrangement = arrangement
        self._shape = None
        self._reset_zoom(1.0)

    def _reset_zoom(self, scale_min: float) -> None:
        self.fitted_min = scale_min
        self.refresh()
        super().fit()

    def facts(self) -> tuple[list[str], list[list[str]]]:
        return self._filtered().table()

    def _filtered(self) -> ProjectGraph:
        graph = project_graph(self.model, self._context.findings, self._context.services.connectors)
        workload = None if self._context.is_past else self._context.gateway.workload_status()
        if workload is not None and workload.is_paused:
            mark_paused_demo(graph, workload)
        if self.path is None and (unlisted := self._context.services.unlisted()):
            graph = graph.only({key for key in graph.nodes if key.link not in unlisted})
        if len(graph.nodes) > SEPARATE_MAX and (path := self.on_path(graph)) is not None:
            # In a large project, the path would disappear in the summary.
            graph = path
        if words := self.filter_text.casefold().split():
            graph = graph.around(graph.matching(words))
        return graph if self.opened_bundle is None else graph.around(self.opened_bundle.members)

    def apply_change(self, change: ChangeSet) -> None:
        if change.touches(Part.APPLICATIONS, Part.TOPICS, Part.PARTITIONS, Part.FINDINGS):
            self._due_ms = 0.0
        if change.touches(*GRAPH_PARTS):
            self._readings = None
        # Refresh only when the traffic rates are updated. This way, a burst of changes, such as creating many topics, causes a single
        # refresh.
        is_due = Part.RATES in change and self.model.now_ms >= self._due_ms
        if not self.is_displayed:
            return
        has_other_leaders = self._shown_leaderless() != self._leaderless
        if has_other_leaders or (is_due and self._is_outdated()) or (Part.STATUSES in change and self._shown_statuses() != self._statuses):
            self.request_refresh()
        elif is_due:
            self._postpone()

    def _is_outdated(self) -> bool:
        # The busiest topics are ranked by averages, which keep changing after the rates have settled.
        has_ranking = self.summary is not None and bool(self.summary.busiest)
        return has_ranking or self._readings != graph_readings(self.model, self._context.findings)

    def _shown_leaderless(self) -> set[tuple[str, int]]:
        """Return the drawn topics' partitions without a leader. They are updated in the same frame as the caption, which names them."""
        if self.summary is not None:
            return set()
        return {partition for partition in self.model.leaderless if NodeId("topic", partition.topic) in self.graph.nodes}

    def _postpone(self) -> None:
        self._due_ms = self.model.now_ms + max(REFRESH_MS, REFRESH_MS_PER_TOPIC * len(self.model.topics))

    def _shown_statuses(self) -> dict[str, tuple[object, ...]]:
        """Return the statuses and lags that nodes display. They are updated at once, so that they match the sidebar. The lags in a large
        project are left out, because they change all the time.
        """
        has_lags = len(self.model.topics) <= 2 * SEPARATE_MAX
        notable = (application for application in self.model.applications.values() if application.shown_status().sign.tone is not Tone.OK)
        return {application.name: application.status_key if has_lags else (application.shown_status().sign,) for application in notable}

    def request_refresh(self) -> None:
        if len(self.model.topics) <= IMMEDIATE_TOPICS_MAX:
            self.refresh()
        elif not self._refresh_timer.isActive():
            self._refresh_timer.start()

    def refresh(self) -> None:
        self._refresh_timer.stop()
        if not self.is_displayed:
            return
        self._postpone()
        self._readings = graph_readings(self.model, self._context.findings)
        self._statuses = self._shown_statuses()
        whole = self._filtered()
        if sum(key.kind == "topic" for key in whole.nodes) > TOPICS_MAX:
            self.idle_count = self.tool_count = 0
            self._summarize(whole)
        else:
            self._arrange(whole)
        self._leaderless = self._shown_leaderless()
        self._draw()
        self.refreshed.emit()

    @property
    def _is_narrowed(self) -> bool:
        return bool(self.filter_text.strip()) or self.opened_bundle is not None

    def _summarize(self, graph: ProjectGraph) -> None:
        self.graph = graph
        self._shape = self._layout = None
        is_whole = not self._is_narrowed and self.path is None
        if is_whole:
            rates = {key: node.rate for key, node in graph.nodes.items() if key.kind == "topic"}
            self._busiest.update(rates, self.model.now_ms, may_move=self._hover is None)
        busiest = self._busiest.ranked if is_whole else []
        self.summary = summary_of(graph, self.model, self._context.findings.entries, busiest, is_whole=is_whole)

    def _arrange(self, whole: ProjectGraph) -> None:
        project, tools = self._shown_parts(whole)
        graph = ProjectGraph(tools.nodes | project.nodes, project.edges | tools.edges, project.prefix, project.folded)
        if is_too_large(graph):
            # A summary has room for everything, so a link is needed only to return to the graph.
            self.idle_count *= self.shows_idle
            self.tool_count *= self.shows_tools
            self._summarize(whole)
            return
        self.graph = graph
        self.summary = None
        if (shape := (project.shape, tools.shape)) != self._shape:
            self._shape = shape
            earlier = self._context.services.arrangement
            self._layout = ProjectLayout(project, tools, lambda key, style: node_size(key, graph.nodes[key], style, measure_text), earlier)

    def _shown_parts(self, graph: ProjectGraph) -> tuple[ProjectGraph, ProjectGraph]:
        """Return the project and the tools to draw. If there are only tools, they are the project."""
        clients = {key for key in graph.nodes if key.kind != "topic"}
        tools = {key for key in clients if graph.nodes[key].is_tool}
        if tools == clients:
            tools = set()
        is_narrowed = self._is_narrowed
        optional = set() if is_narrowed else {key for key in tools if not (graph.nodes[key].is_active and graph.nodes[key].warning)}
        if (path := self.on_path(graph)) is not None:
            optional -= path.nodes.keys()
        self.tool_count = len(optional)
        topics = graph.nodes.keys() - clients - {end for edge in graph.folded for end in edge}
        project = graph.only(topics | (clients - tools))

        # A topic with unknown writers is active while it has traffic. It stays in the graph afterward, or the graph would keep changing.
        used = {end for edge in graph.edges for end in edge}
        self._once_active = (self._once_active | {key for key in topics if graph.nodes[key].is_active}) - used
        idle = topics - {end for edge in project.edges for end in edge} - self._once_active
        self.idle_count = 0 if is_narrowed or len(topics) <= SMALL_PROJECT_TOPICS or idle == topics else len(idle)
        if self.idle_count and not self.shows_idle:
            project = project.only(project.nodes.keys() - idle)
        return project, graph.around(tools if self.shows_tools else tools - optional)

    def _highlighted_node(self) -> NodeId | None:
        region = self._focus if self._uses_keyboard and self.hasFocus() else self._hover
        link = self.selection if region is None else region.link
        return next((key for key in self.graph.nodes if link is not None and (key.kind, key.name) == (link.kind.value, link.name)), None)

    def _draw(self) -> None:
        if self.is_displayed and self.summary is not None:
            self._draw_summary(self.summary)
        elif self.is_displayed and self._layout is not None:
            self._draw_graph(self._layout)

    def _draw_summary(self, summary: Summary) -> None:
        width = self.width() // self.zoom_level
        if (summary, width) != self._drawn:
            self._drawn = summary, width
            self._boxes = {}
            self.set_drawing(SummaryDrawing(summary, width, self.model.now_ms, measure_text).drawing)
            self._place_markers()

    def _draw_graph(self, layout: ProjectLayout) -> None:
        size, is_shrunk = Size(self.width(), self.height()), self.fitted_min < 1
        if self._placement is None or (self._layout, size, is_shrunk) != self._placed:
            self._placed = self._layout, size, is_shrunk
            # A banner or the inspector must not turn a graph that the user is looking at.
            is_down = self._placement.style.is_down if self._placement and self._seen == self._setting() else None
            earlier = self._context.services.arrangement
            was_down = earlier.is_down if earlier.window_size == self._window_size() else None
            self._placement = layout.place(size, is_down=is_down, was_down=was_down, is_shrunk=is_shrunk)
        if (state := (self.graph, self._placed, self._highlighted_node(), self.path)) != self._drawn:
            self._drawn = state
            drawn = ProjectDrawing(self.graph, self._placement, state[2], measure_text, self.on_path(self.graph))
            self._boxes = drawn.boxes
            self.set_drawing(drawn.drawing)
            self._place_markers()

    def _setting(self) -> object:
        return self._layout, self._window_size(), self.fitted_min

    def _window_size(self) -> tuple[int, int]:
        return self.window().width(), self.window().height()

    def _remember_setting(self) -> None:
        """Note what has been painted. If it is the whole, current graph, later layouts preserve its arrangement."""
        self._seen = self._setting()
        is_whole = not (self.filter_text.strip() or self.opened_bundle or self.path or self._context.is_past)
        if is_whole and self._kept != self._seen and self._layout is not None and self._placement is not None:
            self._kept = self._seen
            shown = replace(self._layout.arrangement, is_down=self._placement.style.is_down, window_size=self._window_size())
            self._context.services.arrangement = extended(self._context.services.arrangement, shown)

    def content_changed(self) -> None:
        super().content_changed()
        self._place_markers()

    def _place_markers(self) -> None:
        nodes = ((self.graph.nodes.get(key), box) for key, box in self._boxes.items() if key.kind != "topic")
        self.markers.point_to([(node, box) for node, box in nodes if node is not None and node.warning])

    def selection_changed(self) -> None:
        self._draw()

    def scale_for(self, content_width: float) -> float:
        """Return a scale at which both the width and the height of the graph fit in the view."""
        return super().scale_for(max(content_width, self.drawing.height * self.width() / max(self.height(), 1)))

    def radius_of(self, button: QRectF) -> float:
        is_topic = self._hover is not None and self._hover.link.kind is LinkKind.TOPIC and button.height() <= LINE_HEIGHT * self.scale
        return button.height() / 2 if is_topic else super().radius_of(button)

    def _act(self, action: NoticeAction) -> None:
        subject = cast("Bundle | NodeId", action.subject)
        if action.action != OPEN:
            super()._act(action)
        elif isinstance(subject, Bundle):
            self.open_bundle(subject)
        elif subject.kind == "topic":
            self.topic_opened.emit(subject.name)
        else:
            self.show_neighborhood(subject)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Backspace and self.opened_bundle is not None:
            self.open_bundle(None)
        else:
            super().keyPressEvent(event)
            self._draw()
