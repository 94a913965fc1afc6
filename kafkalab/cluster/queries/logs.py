"""Queries that read the log of a single replica."""

from typing import TYPE_CHECKING

from kafkalab.cluster.query import query
from kafkalab.engine.log.pieces import LogPiece

if TYPE_CHECKING:
    from kafkalab.analysis.log_cells import Cells
    from kafkalab.cluster.nodes.log_access import LogAccess


class LogQueries:
    """A mixin that gives :class:`ClusterHost` the methods for reading a replica's log."""

    _logs: LogAccess

    @query()
    def read_records(self, node_id: int, topic: str, partition: int, first_offset: int, end_offset: int) -> "Cells":
        """Read a range of up to 256 offsets from one replica's local log. The replica can be a follower, and the range can extend beyond
        the high watermark.

        :raises HostError: if the broker is not running, has no such replica, or cannot read it.
        """
        return self._logs.cells(node_id, topic, partition, first_offset, end_offset)

    @query()
    def read_batch(self, node_id: int, topic: str, partition: int, offset: int) -> LogPiece:
        """Read the batch that contains the given offset, using one replica's local log. Return the batch's bytes, its file and position,
        and its index entry.
        """
        return self._logs.batch(node_id, topic, partition, offset)
