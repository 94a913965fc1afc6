"""Shows a topic's replica placement and reassignment progress."""

from __future__ import annotations

from functools import partial
from typing import Final

from kafkalab.client.configs import topic_values
from kafkalab.client.placement import Plan
from kafkalab.client.reassignments import THROTTLED_REPLICAS
from kafkalab.ui.features.topics.move_dialogs import MoveDialog
from kafkalab.ui.features.topics.replica_grid import ReplicaGrid, copied_share
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.shell.changes.parts import StatusLine, padded_row, stage_column
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.widgets.actions import ActionButton

ASK_INTERVAL_S: Final = 2.0


class ReplicasTab(StageView):
    """The Replicas tab, which shows action buttons above a grid of replicas."""

    PARTS = (Part.TOPICS, Part.PARTITIONS, Part.NODES, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._throttles: dict[str, dict[str, str]] = {}
        self._query = Query(context, self, lambda _: self._throttles.clear())
        self.status = StatusLine()
        self.grid = ReplicaGrid(context, [])
        self._column = stage_column(self)
        texts = {"add_partitions": None, "plan": None, "elect": tr("Elect preferred"), "throttle": None, "cancel_moves": None}
        head = padded_row(*(ActionButton(context.registry[f"topics.{name}"], text=text) for name, text in texts.items()))
        head.addStretch(1)
        self._column.addLayout(head)
        self._column.addLayout(padded_row(self.status))
        self._column.addWidget(self.grid, 1)
        context.selection.changed.connect(self._refresh_when_seen)

    def refresh(self) -> None:
        """Show the current state of the replicas."""
        super().refresh()
        cluster, name = self._context.cluster, self._context.topic
        partitions = cluster.topics[name].sorted_partitions if name else []
        brokers = sorted({node.node_id for node in cluster.brokers}.union(*(partition.replica_ids for partition in partitions)))
        if brokers != self.grid.brokers:
            old, self.grid = self.grid, ReplicaGrid(self._context, brokers)
            self.grid.move_requested.connect(self._ask_to_move)
            self._column.replaceWidget(old, self.grid)
            old.setParent(None)
            old.deleteLater()
        self.grid.source.set_rows(partitions)
        if name and not self._context.is_past and self._query.is_due(ASK_INTERVAL_S):
            self._query.ask(partial(topic_values, topics=[name], names=THROTTLED_REPLICAS), self._throttles.update)
        is_throttled = not self._context.is_past and any(self._throttles.get(name, {}).values())
        if moving := [partition for partition in partitions if partition.is_moving]:
            self.status.say(" · ".join([_progress(moving), *([tr("throttled")] if is_throttled else [])]), "strong")
        elif is_throttled:
            self.status.say(tr("No reassignment is in progress, but this topic's replicas are still throttled."), "warn")
        else:
            self.status.say(tr("Drag a replica to another broker, or open its context menu.") if name else tr("Select a topic first."))

    def _ask_to_move(self, plan: Plan) -> None:
        MoveDialog(self._context, plan).open()


def _progress(moving: list[Partition]) -> str:
    copies = [
        (max(0, partition.leader_replica.size_bytes), copied_share(partition, broker))
        for partition in moving
        if partition.leader_replica
        for broker in partition.adding
    ]
    return trn(
        "{n} partition is moving: {done} of {total} copied",
        "{n} partitions are moving: {done} of {total} copied",
        len(moving),
        done=format_bytes(sum(size * share for size, share in copies)),
        total=format_bytes(sum(size for size, _ in copies)),
    )
