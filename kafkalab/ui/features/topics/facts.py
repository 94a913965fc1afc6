"""A topic's replicas as a table, to be read, sorted and exported."""

from __future__ import annotations

from typing import Final, NamedTuple

from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.entities import Partition, Replica
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.picture.scenes import replica_scene
from kafkalab.ui.model.states import REPLICA_SIGNS


class ReplicaRow(NamedTuple):
    """One replica of one partition."""

    partition: Partition
    replica: Replica
    offsets: str  # what the Log picture shows of it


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
    Column(translatable("Offsets"), lambda one: one.offsets),
)


def replica_table(cluster: ClusterModel, topic_name: str) -> TableModel[ReplicaRow]:
    """A topic's replicas."""
    topic = cluster.topics.get(topic_name)
    partitions = [] if topic is None else topic.sorted_partitions
    rows = []
    for partition in partitions:
        words = {lane.node_id: words for lane, words in replica_scene(cluster, partition).facts()}
        rows += [ReplicaRow(partition, replica, words[replica.node_id]) for replica in partition.replicas.values()]
    model: TableModel[ReplicaRow] = TableModel(
        REPLICAS,
        lambda one: (one.partition.topic, one.partition.partition, one.replica.node_id),
        lambda one: Link.replica(one.partition.topic, one.partition.partition, one.replica.node_id),
    )
    model.set_rows(rows)
    return model
