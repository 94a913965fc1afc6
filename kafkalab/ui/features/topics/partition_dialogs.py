"""The dialogs that add partitions and delete records."""

from collections.abc import Sequence
from math import gcd
from typing import Final, NamedTuple

from kafkalab.client import tool_lines
from kafkalab.client.client import KafkaClient
from kafkalab.client.offsets import list_offsets, log_ranges, partitions_of
from kafkalab.common.amounts import is_integer, parse_integer
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.records.times import parse_time
from kafkalab.ui.bridge.calls import Call, call
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.diagnoses.forecast import deletion_words, unread_words
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.changes.parts import PlainTable, text_field
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.basic import Chooser

ASK_AGAIN_S: Final = 2.0


class AddPartitionsDialog(ChangeDialog):
    """Asks for the new number of partitions."""

    def __init__(self, context: WindowContext, topic: str) -> None:
        note = tr(
            "Existing records are not moved, so ordering is not preserved for keys that now map to a different partition. You cannot "
            "remove partitions later."
        )
        super().__init__(context, tr("Add partitions to {topic}").format(topic=topic), tr("Add partitions"), note)
        self._topic, self._count = topic, len(context.cluster.topics[topic].partitions)
        self.total = text_field(tr("Total partitions"))
        self.total.setText(str(self._count + 1))
        self.add_field(tr("Total partitions"), self.total)

    def read(self) -> Call:
        if (total := parse_integer(self.total.text())) <= self._count:
            raise ValueError(
                trn(
                    "{topic} has {n} partition. The partition count can only be increased.",
                    "{topic} has {n} partitions. The partition count can only be increased.",
                    self._count,
                    topic=self._topic,
                )
            )
        return call("add_partitions", self._topic, total)

    def tool(self) -> Sequence[str]:
        return tool_lines.add_partitions(self._topic, parse_integer(self.total.text()))

    def check(self) -> None:
        self.effect.clear()
        if not self.fault():
            total = parse_integer(self.total.text())
            # With uniform hashing, when a topic grows from m to n partitions, the fraction of keys that stay on the same partition is
            # gcd(m, n) / n.
            percent = round(100 - 100 * gcd(self._count, total) / total)
            text = tr("{old} → {new} partitions. About {percent}% of keys will map to a different partition.")
            self.effect.setText(text.format(old=self._count, new=total, percent=percent))
        super().check()


class Deletion(NamedTuple):
    """A plan to delete all of a partition's records with offsets below ``start``."""

    partition: TopicPartition
    log: range
    start: int


_DELETIONS: Final[tuple[Column[Deletion], ...]] = (
    Column(translatable("Partition"), lambda row: str(row.partition), lambda row: row.partition.partition, name=True, width=160),
    Column(
        translatable("Log start"),
        lambda row: f"{format_count(row.log.start)} → {format_count(row.start)}",
        lambda row: row.start,
        mono=True,
        width=190,
    ),
    Column(
        translatable("To delete"),
        lambda row: format_count(row.start - row.log.start),
        lambda row: row.start - row.log.start,
        mono=True,
        width=100,
    ),
    Column(translatable("Remaining"), lambda row: format_count(row.log.stop - row.start), lambda row: row.log.stop - row.start, mono=True),
)


class DeleteRecordsDialog(ChangeDialog):
    """Deletes the records before an offset or time, or all records if ``everything`` is set."""

    def __init__(self, context: WindowContext, topic: str, *, everything: bool) -> None:
        title = tr("Empty topic {topic}") if everything else tr("Delete records from {topic}")
        note = tr(
            "This cannot be undone. Configs and committed offsets are kept. Offsets for new records continue from the current end offset."
        )
        super().__init__(context, title.format(topic=topic), tr("Delete records"), note, confirm=topic)
        self._topic, self._everything = topic, everything
        self._failure = ""
        self._keeps_counting = everything
        """Whether to keep refreshing the record count. The count must stay current when emptying a topic, because records written while the
        dialog is open are deleted too.
        """
        self._query = Query(context, self, lambda reason: self._show([], reason))
        self.before = text_field(tr("Delete before"), tr("an offset, or a time such as 2 h ago"), 300)
        self.partition = Chooser(tr("Partition"))
        self.partition.addItem(tr("All partitions"), None)
        for number in sorted(context.cluster.topics[topic].partitions):
            self.partition.addItem(f"{topic}-{number}", number)
        if not everything:
            if (link := context.selection.link) is not None and link.topic_partition is not None:
                self.partition.setCurrentText(str(link.topic_partition))
            self.form.addRow(tr("Delete before"), self.before)
            self.form.addRow(tr("Partition"), self.partition)
        self.preview = PlainTable(tr("Preview"), _DELETIONS, lambda row: row.partition)
        self.add_preview(self.preview)
        self.before.textChanged.connect(self._edited)
        self.partition.currentIndexChanged.connect(self._edited)
        context.changed.connect(self._refresh_if_due)
        self._ask()

    def read(self) -> Call:
        before = {str(row.partition): row.start for row in self.preview.source.rows if row.start > row.log.start}
        if not before:
            raise ValueError(self._failure)
        return call("empty_topic", self._topic) if self._everything else call("delete_records", before)

    def refused(self, reason: str) -> None:
        if self._keeps_counting:
            # Stop refreshing the count, because a refresh would clear the error message from the dialog.
            self._keeps_counting = False
            self._query.cancel()
        super().refused(reason)

    def _edited(self) -> None:
        self._query.cancel()
        self._show([])
        self._ask()

    def _refresh_if_due(self) -> None:
        if (self._failure or self._keeps_counting) and self._query.is_due(ASK_AGAIN_S):
            self._ask()

    def _ask(self) -> None:
        topic, number, text, everything = self._topic, self.partition.currentData(), self.before.text().strip() or "0", self._everything
        now_ms = int(self._context.cluster.now_ms)
        self._query.ask(lambda client: _deletions(client, topic, number, None if everything else text, now_ms), self._show)

    def _show(self, rows: list[Deletion], failure: str = "") -> None:
        self._failure = failure
        self.preview.source.set_rows(rows)
        count = deletion_words(sum(row.start - row.log.start for row in rows), [self._context.cluster.topics.get(self._topic)])
        unread = unread_words(
            self._context.cluster.groups.values(), {row.partition: row.start for row in rows if row.start > row.log.start}
        )
        self.effect.setText(f"▲ {count} {unread}".strip() if rows else " ")
        self.check()


def _deletions(client: KafkaClient, topic: str, number: int | None, before: str | None, now_ms: int) -> list[Deletion]:
    """Determine which records to delete from each partition, given the cutoff offset or time in ``before``. If ``before`` is None, all
    records are included.
    """
    logs = log_ranges(client, partitions_of(client, topic) if number is None else [TopicPartition(topic, number)])
    starts = {partition: log.stop for partition, log in logs.items()}
    if before is not None and is_integer(before):
        # Reject offsets past the log end, so that an accidental extra digit or a Unix timestamp does not delete every record.
        if not 0 <= (offset := parse_integer(before)) <= (end := max(starts.values())):
            raise ValueError(tr("The offset must be between 0 and {end}.").format(end=format_count(end)))
        starts = dict.fromkeys(logs, offset)
    elif before is not None:
        found = list_offsets(client, dict.fromkeys(logs, parse_time(before, now_ms)))
        starts |= {partition: result.offset for partition, result in found.items() if result.offset >= 0}
    return [Deletion(partition, log, max(log.start, min(starts[partition], log.stop))) for partition, log in logs.items()]
