"""The Topology tab: an application's graph above the store of the selected step, and on request its tasks."""

import math
from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QAbstractItemModel, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from kafkalab.records.streams.kinds import StoreKind
from kafkalab.ui.features.streams.compare_keys import open_comparison
from kafkalab.ui.features.streams.described_graph import described_graph
from kafkalab.ui.features.streams.drop_places import DropPlaces, most_telling_step, place_drops
from kafkalab.ui.features.streams.graph import GraphNode, TopologyGraph, TopologyInputs, topology_inputs
from kafkalab.ui.features.streams.graph_picture import GraphPicture
from kafkalab.ui.features.streams.inferred_graph import inferred_graph
from kafkalab.ui.features.streams.node_texts import COMPARE_KEYS, SELECT_STEP, SHOW_RECORDS, NodeTexts, drop_line
from kafkalab.ui.features.streams.store.panel import StorePanel
from kafkalab.ui.features.streams.tasks_picture import TasksPicture, task_cards
from kafkalab.ui.features.streams.words import ApplicationWords, part_title
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.listings.lags import readers_status
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, label
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.cards import GAP, card, splitter
from kafkalab.ui.widgets.status_label import StatusLabel

STORE_HEIGHT: Final = 330
"""The height that a tall graph leaves to the store, as long as the graph keeps ``GRAPH_SHARE`` of the tab."""
GRAPH_SHARE: Final = 0.5


class TopologyTab(StageView):
    """The Topology tab.

    :param chosen: returns the id of the displayed application, or an empty string.
    """

    PARTS = (Part.GROUPS, Part.TOPICS, Part.RATES)

    def __init__(self, context: WindowContext, chosen: Callable[[], str]) -> None:
        super().__init__()
        self._context = context
        self._chosen = chosen
        self._inputs = TopologyInputs("")
        self._graph = TopologyGraph()
        self._clicked_step: GraphNode | None = None
        self._shown_store: tuple[str, tuple[str, ...]] = ("", ())
        self._is_split_by_user = False
        self._suppressions: set[str] = set()
        self.picture = GraphPicture(context.cluster)
        self.exported_picture = self.picture
        self.store = StorePanel(context)
        self.tasks = TasksPicture(context.cluster)
        self.tasks_link = LinkLabel("")
        self.unplaced_drops = label(role="warn")
        self.note = ElidedLabel(role="muted")
        self.status = StatusLabel()
        self._arrange()
        for view in (self.picture, self.tasks):
            context.adopt(view)
        self.picture.clicked.connect(self._act)
        self.tasks_link.clicked.connect(self._toggle_tasks)
        self.store.changed.connect(self._refresh_when_seen, Qt.ConnectionType.QueuedConnection)
        self._halves.splitterMoved.connect(self._keep_split)
        context.selection.changed.connect(self._refresh_when_seen)

    def _arrange(self) -> None:
        footer = hbox(self.unplaced_drops, (self.note, 1), self.tasks_link, margins=(GAP, 0, GAP, 2), spacing=GAP)
        content = QWidget()
        vbox((self.picture.with_bars, 1), footer, on=content, margins=0, spacing=0)
        self._graph_card = card(content)
        self._halves = splitter(Qt.Orientation.Vertical, (self._graph_card, 1), (self.store, 2))
        self._tasks_pane = QWidget()
        vbox(self.tasks.with_bars, on=self._tasks_pane, margins=0)
        body = hbox((self._halves, 1), self._tasks_pane, spacing=GAP)
        vbox(self.status, (body, 1), on=self, margins=(DOCK_PADDING, 8, DOCK_PADDING, 8), spacing=6)
        self._tasks_pane.hide()

    def refresh(self) -> None:
        super().refresh()
        cluster = self._context.cluster
        name = self._chosen()
        self._follow(topology_inputs(cluster, name) if name else TopologyInputs(""))
        drops: DropPlaces = {}
        if name:
            words = ApplicationWords(cluster, name)
            if not self._context.hides_diagnoses:
                drops = place_drops(self._graph, name, words.summaries)
            self.picture.show_graph(self._graph, NodeTexts(words, self._graph, drops, self.store.caption).by_node())
            self.tasks.cards = task_cards(words, cluster.now_ms)
            self.tasks_link.setText(f"{words.tasks()} {'▸' if self._tasks_pane.isHidden() else '◂'}")
            self.note.set_text(words.note())
        else:
            self.picture.show_graph(self._graph, {})
            self.tasks.cards = []
        self.unplaced_drops.setText(drop_line(drops[None], has_place=False).text if None in drops else "")
        self.unplaced_drops.setVisible(None in drops)
        status = None if self._context.hides_diagnoses else readers_status(cluster, name)
        self.status.show_status(status if status is not None and status.is_notable else None)
        if self._context.stage.diagnosis.isVisible():
            self.status.hide()
        self.tasks.content_changed()
        changelogs = [topic for step in self._graph.steps.values() for topic in step.changelogs]
        # The panel forgets the kinds during a key search, which must not move the selection.
        self._suppressions = {each for each in changelogs if each in self._suppressions or self.store.kind(each) is StoreKind.SUPPRESSION}
        self.store.setVisible(bool(changelogs))
        self._share_height()
        is_clicked = self._clicked_step in self._graph.steps
        self._select(self._clicked_step if is_clicked else most_telling_step(self._graph, drops, self._suppressions))

    def facts_table(self) -> QAbstractItemModel:
        """Return a table with a row for each graph node and each application instance."""
        names = {node: ", ".join(text.titles) for node, text in self.picture.texts.items()}
        rows = []
        for node in self.picture.placed.boxes:
            text = self.picture.texts[node]
            state = "; ".join(line.text for line in text.lines)
            downstream = "; ".join(names[end] for end in self._graph.successors.get(node, ()))
            rows.append([node.part and part_title(node.part), names[node], state, downstream, text.tip.replace("\n", "; ")])
        rows += [["", each.title, "; ".join(each.sentences), "", ""] for each in self.tasks.cards]
        return text_table([tr("Sub-topology"), tr("Name"), tr("State"), tr("Downstream"), tr("Details")], rows)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._share_height()

    def _follow(self, inputs: TopologyInputs) -> None:
        if inputs.application_id != self._inputs.application_id:
            self._clicked_step = None
            self.picture.selected_step = None
            self.picture.scroll_by(-self.picture.scrolled)
        if inputs != self._inputs:
            self._inputs = inputs
            self._graph = described_graph(inputs) if inputs.processors else inferred_graph(inputs)

    def _select(self, node: GraphNode | None) -> None:
        if node is not None and node != self.picture.selected_step:
            self.picture.reveal(node)
        self.picture.selected_step = node
        store = (self._inputs.application_id, () if node is None else self._graph.steps[node].changelogs)
        if store != self._shown_store:
            self._shown_store = store
            self.store.show_store(*store)

    def _share_height(self) -> None:
        if self._is_split_by_user:
            return
        total = self._halves.height() - self._halves.handleWidth()
        around = self._graph_card.sizeHint().height() - self.picture.sizeHint().height()
        wanted = math.ceil(self.picture.placed.height * self.picture.scale) + around
        height = min(wanted, max(total - STORE_HEIGHT, int(total * GRAPH_SHARE)))
        self._halves.setSizes([height, total - height])

    def _keep_split(self) -> None:
        self._is_split_by_user = True

    def _toggle_tasks(self) -> None:
        self._tasks_pane.setVisible(self._tasks_pane.isHidden())
        self.refresh()

    def _act(self, action: NoticeAction) -> None:
        node = action.subject
        assert isinstance(node, GraphNode)
        if action.action == SHOW_RECORDS:
            show_records(self._context, action.link.name)
        elif action.action == COMPARE_KEYS and node in self._graph.steps:
            open_comparison(self._context, self._inputs.application_id, self._graph.steps[node].joined)
        elif action.action == SELECT_STEP:
            self._clicked_step = node
            self.refresh()
