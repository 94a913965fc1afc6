"""Sample logs for the log view. They are supplied as telemetry for partition orders-0 of a sample cluster."""

from typing import Any, Final

from kafkalab.analysis.log_cells import RecordCell
from kafkalab.analysis.telemetry.ledger import LedgerEntriesKey, LedgerEntriesLevel, LedgerEntry, LedgerKind, LedgerStep
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.outlines import EpochStart, OutlineKey, OutlineLevel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.log_view.lanes import Scene
from kafkalab.ui.model.log_view.scenes import replica_scene
from tests.support.window import telemetry_samples as samples

ORDERS: Final = TopicPartition("orders", 0)
BROKERS: Final = (1, 2, 3)


def quiet(model: ClusterModel) -> samples.SampleCluster:
    """Create a healthy cluster with no write traffic. Broker 1 leads orders-0 in epoch 0."""
    return samples.running(model, records_per_second=0)


def scene_of(model: ClusterModel) -> Scene:
    return replica_scene(model, model.topics[ORDERS.topic].partitions[ORDERS.partition])


def tell_log(
    model: ClusterModel,
    end: int,
    *,
    on: tuple[int, ...] = BROKERS,
    start: int = 0,
    high_watermark: int | None = None,
    segments: tuple[lv.SegmentFacts, ...] = (),
    stable: tuple[int, int] = (-1, -1),
    **outline: Any,
) -> ChangeSet:
    """Report the state of a replica's log.

    :param stable: the last stable offset, and the producer whose transaction is holding that offset back.
    """
    partition, levels = model.topics[ORDERS.topic].partitions[ORDERS.partition], dict[Any, Any]()
    committed = end if high_watermark is None else high_watermark
    for node_id in on:
        leads = node_id == partition.leader
        offsets = lv.ReplicaLevel(leads, partition.leader_epoch, start, end, committed, 100 * end, len(segments), (), *stable)
        levels[lv.ReplicaKey(node_id, *ORDERS)] = offsets
        levels[lv.SegmentsKey(node_id, *ORDERS)] = lv.SegmentsLevel(segments=segments, omitted=0, first_dirty_offset=-1)
        levels[OutlineKey(node_id, *ORDERS)] = OutlineLevel(**{"epochs": (EpochStart(0, 0),), **outline})
    return model.apply([], levels, 0, model.now_ms)


def even_segments(end: int, count: int) -> tuple[lv.SegmentFacts, ...]:
    size = end // count
    return tuple(lv.SegmentFacts(at * size, (at + 1) * size, 100 * size, 1_000, at == count - 1) for at in range(count))


def cell(offset: int, **fields: Any) -> RecordCell:
    return RecordCell(offset, 1_000, b"key", b"value")._replace(**fields)


def tell_entry(model: ClusterModel, kind: LedgerKind, first: int, end: int) -> None:
    """Report a ledger entry for records that broker 1 accepted in epoch 0."""
    entry = LedgerEntry(kind, *ORDERS, first, end, end - first, "unreplicated", LedgerStep(model.now_ms, 1, 0, first))
    model.apply([], {LedgerEntriesKey(*ORDERS): LedgerEntriesLevel(entries=(entry,))}, 0, model.now_ms)


def diverge(model: ClusterModel) -> None:
    """Make two replicas diverge. Broker 1 has offsets 8 to 12 from epoch 0. Broker 2, the new leader, has written offsets 8 to 10 in epoch
    1.
    """
    tell_log(model, 8)
    tell_log(model, 13, on=(1,), high_watermark=8)
    level = lv.PartitionLevel(2, 1, model.topics[ORDERS.topic].partitions[0].partition_epoch + 1, BROKERS, (2, 3))
    model.apply([], {lv.PartitionKey(*ORDERS): level}, 0, model.now_ms)
    tell_log(model, 11, on=(2, 3), high_watermark=10, epochs=(EpochStart(0, 0), EpochStart(1, 8)))
