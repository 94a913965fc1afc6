"""Selects the lag that a page shows. This is the lag from an application's summary or, if there is none, the offset lag of its groups."""

from collections.abc import Iterable, Iterator, Sequence

from kafkalab.analysis.telemetry.applications import PartitionReads, TopicReads
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application, ShownStatus
from kafkalab.ui.model.core.entities import GroupPartition
from kafkalab.ui.model.core.lag import Lag, offset_lag_of


def application_lag(cluster: ClusterModel, application: Application, topic: str | None = None) -> Lag | None:
    """Return an application's lag on one topic or on all topics, or None if it is unknown."""
    if application.status is None:
        places = (place for group_id in application.groups for place in cluster.groups[group_id].partitions.values())
        lag = offset_lag_of(place for place in places if topic in (None, place.topic))
        # For an application that is only remembered, a zero would suggest that it keeps up.
        return lag if application.has_connected or (lag is not None and lag.records) else None
    if topic is None and not application.is_lag_known:
        return Lag(application.lag or 0, is_known=False)
    if topic is None:
        return None if application.lag is None else Lag(application.lag)
    return _total([application], [reads.lag for reads in _reads_of([application], topic)])


def readers_of(cluster: ClusterModel, group_id: str) -> list[Application]:
    """Return the running applications of a group or, if all have exited, the last one. Applications without a status are left out."""
    found = [application for application in cluster.applications.values() if application.status and group_id in application.groups]
    running = [application for application in found if application.is_running]
    return running or sorted(found, key=lambda application: application.seen_ms)[-1:]


def readers_status(cluster: ClusterModel, group_id: str) -> ShownStatus | None:
    """Return the most urgent status among a group's applications, or None if it is unknown."""
    statuses = (application.shown_status() for application in readers_of(cluster, group_id))
    return max(statuses, key=lambda status: status.urgency, default=None)


def topic_lag(cluster: ClusterModel, readers: Sequence[Application], group_id: str, topic: str) -> Lag | None:
    """Return the lag of some applications on a topic that they read in a group. An empty ``group_id`` selects reads without a group."""
    lag = _total(readers, [reads.lag for reads in _reads_of(readers, topic) if reads.group == group_id])
    return lag or offset_lag_of(_places(cluster, group_id, topic))


def partitions_lag(
    cluster: ClusterModel, readers: Sequence[Application], group_id: str, topic: str, partitions: Sequence[int]
) -> Lag | None:
    """Like :func:`topic_lag`, for some of the topic's partitions. A summary does not list all partitions of a large topic."""
    lags = {number: entry.lag for number, entry in listed_reads(readers, group_id, topic).items() if number in partitions}
    if len(lags) == len(partitions):
        return _total(readers, list(lags.values()))
    return offset_lag_of(place for place in _places(cluster, group_id, topic) if place.partition in partitions)


def listed_reads(readers: Sequence[Application], group_id: str, topic: str) -> dict[int, PartitionReads]:
    """Return what the summaries say about each partition. An entry's offsets were measured together with its lag."""
    return {entry.partition: entry for reads in _reads_of(readers, topic) if reads.group == group_id for entry in reads.partitions}


def _total(readers: Iterable[Application], lags: Sequence[int]) -> Lag | None:
    return Lag(sum(lags), is_known=all(reader.is_lag_known for reader in readers)) if lags else None


def _reads_of(applications: Iterable[Application], topic: str) -> Iterator[TopicReads]:
    for application in applications:
        if application.summary is not None and application.status is not None:
            yield from (reads for reads in application.summary.reads if reads.topic == topic)


def _places(cluster: ClusterModel, group_id: str, topic: str) -> list[GroupPartition]:
    group = cluster.groups.get(group_id)
    return [] if group is None else [place for place in group.partitions.values() if place.topic == topic]
