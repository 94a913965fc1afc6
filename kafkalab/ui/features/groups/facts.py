"""A group's partitions as a table, to be read, sorted and exported."""

from __future__ import annotations

from typing import Final

from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import translatable
from kafkalab.ui.model.entities import Group, GroupPartition
from kafkalab.ui.model.links import Link
from kafkalab.ui.theme.formats import format_date

GROUP_PARTITIONS: Final[tuple[Column[GroupPartition], ...]] = (
    Column(translatable("Topic"), lambda one: one.topic),
    Column(translatable("Partition"), lambda one: str(one.partition)),
    Column(translatable("Member"), lambda one: one.member_id),
    Column(translatable("Committed offset"), lambda one: str(one.committed)),
    Column(translatable("Committed at"), lambda one: format_date(one.commit_ms) if one.commit_ms > 0 else ""),
    Column(translatable("Lag records"), lambda one: str(one.lag)),
    Column(translatable("Lag ms"), lambda one: f"{one.lag_ms:.0f}"),
)


def group_table(group: Group) -> TableModel[GroupPartition]:
    """The partitions of a group with offsets and lag."""
    model: TableModel[GroupPartition] = TableModel(
        GROUP_PARTITIONS,
        lambda one: (one.topic, one.partition),
        lambda one: Link.of_partition(one.topic, one.partition),
    )
    model.set_rows([entry for _, entry in sorted(group.partitions.items())])
    return model
