"""The data of the painted views as tables, to be read, sorted and exported."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from PySide6.QtCore import QObject

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.entities import Group, GroupPartition, Partition, Replica
from kafkalab.ui.model.failover import Band
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.states import REPLICA_SIGNS
from kafkalab.ui.theme.formats import format_date


class ReplicaRow(NamedTuple):
    """One replica of one partition."""

    partition: Partition
    replica: Replica


class BandRow(NamedTuple):
    """A leadership band of one row of the failover view."""

    row: str
    partition: TopicPartition | None
    band: Band
    now_ms: float


REPLICAS: Final[tuple[Column[ReplicaRow], ...]] = (
    Column(translatable("Topic"), lambda one: one.partition.topic),
    Column(translatable("Partition"), lambda one: str(one.partition.partition)),
    Column(translatable("Broker"), lambda one: str(one.replica.node_id)),
    Column(translatable("Role"), lambda one: REPLICA_SIGNS[one.replica.role].word),
    Column(translatable("Leader"), lambda one: str(one.partition.serving_leader)),
    Column(translatable("Leader epoch"), lambda one: str(one.partition.leader_epoch)),
    Column("ISR", lambda one: " ".join(map(str, one.partition.isr))),
    Column("ELR", lambda one: " ".join(map(str, one.partition.elr))),
    Column(translatable("Elected"), lambda one: one.partition.election.method if one.partition.election is not None else ""),
    Column(translatable("Log start offset"), lambda one: str(one.replica.log_start_offset)),
    Column(translatable("Log end offset"), lambda one: str(one.replica.log_end_offset)),
    Column(translatable("High watermark"), lambda one: str(one.partition.high_watermark)),
    Column(translatable("Lag"), lambda one: str(one.replica.lag)),
    Column(translatable("Size bytes"), lambda one: str(one.replica.size_bytes) if one.replica.size_bytes >= 0 else ""),
    Column(translatable("Segments"), lambda one: str(one.replica.segments) if one.replica.segments >= 0 else ""),
)

GROUP_PARTITIONS: Final[tuple[Column[GroupPartition], ...]] = (
    Column(translatable("Topic"), lambda one: one.topic),
    Column(translatable("Partition"), lambda one: str(one.partition)),
    Column(translatable("Member"), lambda one: one.member_id),
    Column(translatable("Committed offset"), lambda one: str(one.committed)),
    Column(translatable("Committed at"), lambda one: format_date(one.commit_ms) if one.commit_ms > 0 else ""),
    Column(translatable("Lag records"), lambda one: str(one.lag)),
    Column(translatable("Lag ms"), lambda one: f"{one.lag_ms:.0f}"),
)

BANDS: Final[tuple[Column[BandRow], ...]] = (
    Column(translatable("Row"), lambda one: one.row),
    Column(translatable("Leader"), lambda one: tr("none") if one.band.is_gap else str(one.band.leader)),
    Column(translatable("Epoch"), lambda one: str(one.band.epoch)),
    Column(translatable("From"), lambda one: format_date(one.band.start_ms)),
    Column(translatable("To"), lambda one: format_date(one.band.end_ms) if one.band.end_ms >= 0 else ""),
    Column(translatable("Length ms"), lambda one: f"{one.band.length_ms(one.now_ms):.1f}"),
)


def text_table(headers: Sequence[str], rows: Sequence[Sequence[str]], parent: QObject | None = None) -> TableModel[Sequence[str]]:
    """A table of texts."""
    columns = [Column[Sequence[str]](header, lambda row, at=at: row[at]) for at, header in enumerate(headers)]  # type: ignore[misc]
    model: TableModel[Sequence[str]] = TableModel(columns, tuple, lambda _: None, parent)
    model.set_rows(rows)
    return model


def replica_table(cluster: ClusterModel, topic_name: str, parent: QObject | None = None) -> TableModel[ReplicaRow]:
    """A topic's replicas."""
    topic = cluster.topics.get(topic_name)
    partitions = [] if topic is None else topic.sorted_partitions
    rows = [ReplicaRow(partition, replica) for partition in partitions for replica in partition.replicas.values()]
    model: TableModel[ReplicaRow] = TableModel(
        REPLICAS,
        lambda one: (one.partition.topic, one.partition.partition, one.replica.node_id),
        lambda one: Link.replica(one.partition.topic, one.partition.partition, one.replica.node_id),
        parent,
    )
    model.set_rows(rows)
    return model


def group_table(group: Group, parent: QObject | None = None) -> TableModel[GroupPartition]:
    """The partitions of a group with offsets and lag."""
    model: TableModel[GroupPartition] = TableModel(
        GROUP_PARTITIONS,
        lambda one: (one.topic, one.partition),
        lambda one: Link.of_partition(one.topic, one.partition),
        parent,
    )
    model.set_rows([entry for _, entry in sorted(group.partitions.items())])
    return model


def band_table(cluster: ClusterModel, parent: QObject | None = None) -> TableModel[BandRow]:
    """Leadership over time, the quorum first."""
    rows = [BandRow(tr("quorum"), None, band, cluster.now_ms) for band in cluster.failover.quorum]
    for tp, bands in sorted(cluster.failover.bands.items()):
        rows += [BandRow(str(tp), tp, band, cluster.now_ms) for band in bands]
    model: TableModel[BandRow] = TableModel(
        BANDS,
        lambda one: (one.row, one.band.start_ms, one.band.leader),
        lambda one: Link.quorum() if one.partition is None else Link.of_partition(*one.partition),
        parent,
    )
    model.set_rows(rows)
    return model
