"""A broker's current, future and offline logs, keyed by partition."""

from collections.abc import Iterator
from pathlib import Path

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.manager.offline_logs import ClosedLog, OfflineLogs
from kafkalab.engine.log.partition.log import Log


class BrokerLogs:
    """A broker's logs, populated by the log manager. The manager's components share these dictionaries, so the attributes must never be
    reassigned.
    """

    def __init__(self, storage: Storage) -> None:
        self.replicas: dict[TopicPartition, Log] = {}
        self.futures: dict[TopicPartition, Log] = {}
        """The future replicas, which are the copies created while replicas move to another log directory."""
        self.offline = OfflineLogs(storage)

    def __iter__(self) -> Iterator[Log]:
        """All open logs."""
        yield from self.replicas.values()
        yield from self.futures.values()

    def with_checkpoints(self, directory: Path) -> list[Log | ClosedLog]:
        """Return the logs to include in a log directory's checkpoint files. This includes offline logs, because their checkpointed offsets
        are needed to reopen them.
        """
        return [log for log in (*self.replicas.values(), *self.offline) if log.log_dir == directory]
