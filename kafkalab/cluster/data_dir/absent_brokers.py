"""Finds the brokers that exist in a data directory but will not be started. Also finds the partitions that are unavailable without those
brokers.
"""

from dataclasses import dataclass
from pathlib import Path

from kafkalab.cluster.data_dir.stored_metadata import StoredMetadata, metadata_directory, read_stored_metadata
from kafkalab.cluster.plan.layout import ClusterPlan, remembered_plan
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.files.meta_properties import log_directories
from kafkalab.engine.log.reader import PartitionReader


@dataclass(frozen=True, slots=True)
class AbsentBrokers:
    """The brokers that exist in the data directory but will not be started, with counts of the affected partitions."""

    broker_ids: tuple[int, ...]
    only_there: int = 0
    """The number of partitions whose replicas are all on brokers that will not be started."""
    without_leader: int = 0
    """The number of partitions that will have no leader even though some of their replicas will be online. Those replicas cannot be elected
    because they may be missing records.
    """

    @property
    def cost(self) -> str:
        """A description of the unavailable partitions; empty if there are none."""
        found = []
        if count := self.only_there:
            text = (
                translatable("1 partition has no replica on another broker")
                if count == 1
                else translatable("{count} partitions have no replica on another broker")
            )
            found.append(text.format(count=count))
        if count := self.without_leader:
            singular = translatable("1 partition has no other replica eligible to become leader")
            found.append(
                singular
                if count == 1
                else translatable("{count} partitions have no other replica eligible to become leader").format(count=count)
            )
        return translatable("{first}, and {second}").format(first=found[0], second=found[1]) if len(found) == 2 else joined(found)


def find_absent_brokers(data_dir: Path, cluster: ClusterPlan) -> AbsentBrokers | None:
    """Return the brokers that exist in the data directory but will not be started. Return None if there are no such brokers.

    :raises HostError: if ``cluster.json`` is invalid.
    """
    started = {node.node_id for node in cluster.brokers}
    known = remembered_plan(data_dir) or cluster
    absent = {node.node_id for node in known.brokers if not node.has_left} - started
    if not absent and not cluster.is_left_by_kafka:
        return None
    stored = _newest_metadata(data_dir, known)
    if cluster.is_left_by_kafka and stored is not None:
        absent = stored.image.brokers.keys() - started
    if not absent:
        return None
    return AbsentBrokers(tuple(sorted(absent)), *((0, 0) if stored is None else stored.partitions_out_of_reach(absent)))


def _newest_metadata(data_dir: Path, known: ClusterPlan) -> StoredMetadata | None:
    """Return the metadata from the controller that has the longest metadata log, or None if no log is readable."""
    found: list[tuple[int, Path]] = []
    for node in known.controllers:
        folder = data_dir / node.directory_name
        # The metadata log is in the first log directory, whose path depends on whether the node has one log directory or several.
        for log_dir in (log_directories(folder, 1)[0], log_directories(folder, 2)[0]):
            if metadata_directory(log_dir).is_dir():
                found.append((PartitionReader(metadata_directory(log_dir)).end_offset, log_dir))
    try:
        return read_stored_metadata(max(found)[1]) if found else None
    except StorageError:
        return None  # Ignore the error here. The node will report it at startup.
