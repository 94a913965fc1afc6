"""Computes an application's record rates for each topic."""

from collections import Counter
from collections.abc import Mapping, Sequence

from kafkalab.ui.model.core.applications import Application, TopicTraffic
from kafkalab.ui.model.core.entities import Connection, Partition, Topic


def update_rates(application: Application, connections: Sequence[Connection], topics: Mapping[str, Topic], now_ms: float) -> None:
    """Compute an application's record rates from the counts in ``application.summary``. If there is no summary, estimate the rates from the
    bytes transferred on each connection.
    """
    summary = application.summary
    if summary is not None and connections:
        written = Counter({writes.topic: writes.records for writes in summary.writes})
        read: Counter[str] = Counter()
        for reads in summary.reads:
            read[reads.topic] += reads.records
        for traffic, counts in ((application.writes, written), (application.reads, read)):
            for topic in traffic.keys() & counts.keys():
                traffic[topic].count(counts[topic], now_ms)
        return
    for topic_traffic in (*application.writes.values(), *application.reads.values()):
        topic_traffic.rate, topic_traffic.counts = 0.0, ()
    for connection in connections:
        level = connection.level
        if connection.produced.rate:
            partitions = [partition for name in level.writes if name in topics for partition in topics[name].partitions.values()]
            _add_estimates(application.writes, partitions, connection.node_id, connection.produced.rate)
        if connection.fetched.rate:
            fetched = [topics[name].partitions.get(number) for name, number in level.reads if name in topics]
            _add_estimates(application.reads, list(filter(None, fetched)), connection.node_id, connection.fetched.rate)


def _add_estimates(traffic: Mapping[str, TopicTraffic], partitions: Sequence[Partition], node_id: int, byte_rate: float) -> None:
    """Estimate how a connection's byte rate is distributed across partitions. Each partition's share is proportional to its growth rate. If
    no partition is growing, the partition sizes are used instead.
    """
    hosted = [partition for partition in partitions if node_id in partition.replicas]
    served = [partition for partition in hosted if partition.leader == node_id] or hosted
    shares = [(partition.records.rate, partition.appended.rate) for partition in served]
    if not any(size for _, size in shares):
        replicas = [partition.replicas[node_id] for partition in served]
        shares = [(max(replica.log_end_offset - replica.log_start_offset, 0), replica.size_bytes) for replica in replicas]
    if total_size := sum(size for _, size in shares):
        for partition, (records, _) in zip(served, shares, strict=True):
            traffic[partition.topic].rate += byte_rate * records / total_size
            traffic[partition.topic].is_estimate = True
