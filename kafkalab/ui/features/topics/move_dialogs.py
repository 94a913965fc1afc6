"""Dialogs for previewing, starting and throttling partition reassignments."""

import re
from collections import Counter
from typing import Final, NamedTuple

from PySide6.QtWidgets import QLineEdit

from kafkalab.client.client import KafkaClient
from kafkalab.client.placement import Plan
from kafkalab.client.reassignments import propose_plan
from kafkalab.common.amounts import parse_integer, parse_size
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.diagnoses.retention import plain_span
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.changes.parts import PlainTable, text_field
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_byte_rate, format_bytes
from kafkalab.ui.widgets.basic import Chooser


class PlannedMove(NamedTuple):
    """The planned reassignment of one partition."""

    partition: TopicPartition
    old: tuple[int, ...]
    new: tuple[int, ...]
    size_bytes: int
    bytes_per_second: float
    min_insync_replicas: int

    @property
    def adding(self) -> set[int]:
        """The brokers that gain a replica and therefore have to copy the log."""
        return set(self.new) - set(self.old)

    @property
    def copied_bytes(self) -> int:
        """The total bytes that the new replicas must copy."""
        return self.size_bytes * len(self.adding)


_MOVES: Final[tuple[Column[PlannedMove], ...]] = (
    Column(translatable("Partition"), lambda row: str(row.partition), name=True, width=220),
    Column(translatable("Brokers"), lambda row: " → ".join(", ".join(map(str, ids)) for ids in (row.old, row.new)), mono=True, width=220),
    Column(translatable("Data to copy"), lambda row: format_bytes(row.copied_bytes), lambda row: row.copied_bytes, mono=True),
)


def _throttle_field(dialog: ChangeDialog) -> QLineEdit:
    return dialog.add_field(tr("Throttle"), text_field(tr("Throttle"), tr("optional, e.g. 10 MB/s")))


def _rate(field: QLineEdit) -> int | None:
    if (text := field.text().strip().removesuffix("/s")) in ("", "none"):
        return None
    if (rate := parse_size(text)) < 1:
        raise ValueError(tr("A throttle must be at least 1 byte per second."))
    return rate


class MoveDialog(ChangeDialog):
    """Previews a reassignment plan, and executes it with a replication throttle."""

    def __init__(self, context: WindowContext, plan: Plan) -> None:
        note = tr(
            "Old replicas are removed after the new replicas catch up. The throttle applies per broker and is removed when the "
            "reassignment completes."
        )
        super().__init__(context, tr("Move replicas"), tr("Move"), note)
        self._failure = ""
        self.throttle = _throttle_field(self)
        self.preview = PlainTable(tr("Preview"), _MOVES, lambda row: row.partition)
        self.add_preview(self.preview)
        self._show(plan)

    def _show(self, plan: Plan, failure: str = "") -> None:
        cluster, rows = self._context.cluster, []
        for name, new in plan.items():
            if (partition := cluster.partition(*name)) is not None:
                size = max([0, *(replica.size_bytes for replica in partition.replicas.values())])
                rows.append(
                    PlannedMove(
                        name,
                        partition.replica_ids,
                        tuple(new),
                        size,
                        partition.appended.rate,
                        cluster.topics[name.topic].min_insync_replicas,
                    )
                )
        self._failure = failure
        self.preview.source.set_rows(rows)
        self.check()

    def read(self) -> Call:
        if not self.preview.source.rows:
            raise ValueError(self._failure)
        return self._move({row.partition: row.new for row in self.preview.source.rows})

    def undo(self) -> Call:
        return self._move({row.partition: row.old for row in self.preview.source.rows})

    def _move(self, plan: Plan) -> Call:
        return call("move_replicas", {str(name): list(ids) for name, ids in plan.items()}, throttle=_rate(self.throttle), background=True)

    def check(self) -> None:
        self.effect.setText(" " if self.fault() else "\n".join(self._effects()))
        super().check()

    def _effects(self) -> list[str]:
        rows = self.preview.source.rows
        copied, written = Counter[int](), Counter[int]()
        for row in rows:
            copied.update(dict.fromkeys(row.adding, row.size_bytes))
            written.update(dict.fromkeys(row.adding, round(row.bytes_per_second)))
        lines = [
            trn(
                "{n} partition will be reassigned, and {size} will be copied.",
                "{n} partitions will be reassigned, and {size} will be copied.",
                len(rows),
                size=format_bytes(copied.total()),
            )
        ]
        if (rate := _rate(self.throttle)) is not None and copied:
            if (fastest := max(written.values())) >= rate:
                lines.append(
                    "▲ "
                    + tr(
                        "The reassignment will never finish with this throttle because it cannot catch up with producers, which "
                        "are writing at {rate}."
                    ).format(rate=format_byte_rate(fastest))
                )
            else:
                seconds = max(size / (rate - written[broker]) for broker, size in copied.items())
                lines.append(tr("Estimated time: {span}.").format(span=plain_span(max(1, seconds) * 1000)))
        if any(len(row.new) < min(len(row.old), row.min_insync_replicas) for row in rows):
            lines.append("▲ " + tr("After this change, the number of replicas will be below min.insync.replicas."))
        return lines


class PlanDialog(MoveDialog):
    """A dialog that proposes a plan for moving one topic, or all topics, to the selected brokers. The plan can also change the replication
    factor.
    """

    def __init__(self, context: WindowContext, topic: str) -> None:
        super().__init__(context, {})
        self._query = Query(context, self, lambda reason: self._show({}, reason))
        self.scope = Chooser(tr("Topic"))
        self.scope.addItem(topic, topic)
        self.scope.addItem(tr("All topics"), None)
        self.scope.currentIndexChanged.connect(self._ask)
        self.brokers = text_field(tr("Brokers"), tr("e.g. 1, 3 (default: all online)"))
        self.factor = text_field(tr("Replication factor"), tr("unchanged"))
        self.brokers.textChanged.connect(self._ask)
        self.factor.textChanged.connect(self._ask)
        for row, field in enumerate((self.scope, self.brokers, self.factor)):
            self.form.insertRow(row, field.accessibleName(), field)
        self._ask()

    def _ask(self) -> None:
        topic, brokers, factor = self.scope.currentData(), re.findall(r"[^\s,;]+", self.brokers.text()), self.factor.text().strip()

        def propose(client: KafkaClient) -> Plan:
            return propose_plan(
                client, topic, [parse_integer(broker) for broker in brokers] or None, parse_integer(factor) if factor else None
            )

        self._show({})
        self._query.ask(propose, self._proposed)

    def _proposed(self, plan: Plan) -> None:
        self._show(plan)
        if not plan:
            self.effect.setText("✓ " + tr("The replicas are already balanced."))


class ThrottleDialog(ChangeDialog):
    """Changes the throttle rate for ongoing reassignments."""

    def __init__(self, context: WindowContext) -> None:
        note = tr(
            "This per-broker rate limit applies to all reassignments in progress. Leave the field empty to remove all replication "
            "throttles."
        )
        super().__init__(context, tr("Throttle reassignments"), tr("Apply"), note)
        self.throttle = _throttle_field(self)

    def read(self) -> Call:
        return call("throttle_moves", _rate(self.throttle))


class ReassignDialog(ChangeDialog):
    """Asks which brokers should host a partition's replicas."""

    def __init__(self, context: WindowContext, partition: Partition) -> None:
        self._brokers = sorted(node.node_id for node in context.cluster.brokers)
        note = tr(
            "Brokers: {brokers}. The first replica is the preferred leader. Old replicas are removed once the new ones are in sync."
        ).format(brokers=", ".join(map(str, self._brokers)))
        title = tr("Move replicas of {topic}-{partition}").format(topic=partition.topic, partition=partition.partition)
        super().__init__(context, title, tr("Move"), note)
        self._name = partition.topic_partition
        self._before = [node_id for node_id in partition.replica_ids if node_id not in partition.removing]
        self.replicas = text_field(tr("Replicas (preferred leader first)"))
        self.replicas.setText(", ".join(map(str, self._before)))
        self.add_field(tr("&Replicas"), self.replicas)

    def read(self) -> Call:
        if not (parts := self.replicas.text().replace(",", " ").split()):
            raise ValueError(tr("Enter at least one broker id."))
        if wrong := next((part for part in parts if not part.isascii() or not part.isdigit()), ""):
            raise ValueError(tr("{wrong} is not a broker id.").format(wrong=wrong))
        ids = [int(part) for part in parts]
        if unknown := [node_id for node_id in ids if node_id not in self._brokers]:
            raise ValueError(tr("There is no broker {id}.").format(id=unknown[0]))
        if len(set(ids)) < len(ids):
            raise ValueError(tr("A broker can host only one replica of a partition."))
        if ids == self._before:
            raise ValueError(tr("The partition already has this replica assignment."))
        return call("reassign", *self._name, ids)

    def is_untouched(self) -> bool:
        return not self.replicas.isModified()
