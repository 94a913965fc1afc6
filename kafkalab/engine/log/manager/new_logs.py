"""Syncs new logs to disk. A partition's topic id must be on disk before its first record, so appends to a new log are blocked until the
sync completes.

If a broker is assigned a thousand replicas, it must sync thousands of files and directory entries. Worker threads therefore sync a few logs
at a time, starting with logs that have pending appends. A single sync of the parent log directory persists the directory entries of many
new logs.
"""

from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.manager.append_gate import AppendGate
from kafkalab.engine.log.partition.log import Log

SYNCING_MAX: Final = 6
"""The maximum number of logs synced concurrently. Each sync uses one thread and two file descriptors. The remaining threads stay free for
more urgent work.
"""


class NewLogs:
    """Syncs a broker's newly created logs in the background."""

    def __init__(self, storage: Storage, gate: AppendGate) -> None:
        self._storage = storage
        self._gate = gate
        # Logs waiting to be synced, and the number of syncs in progress.
        self._unsynced: dict[Log, None] = {}
        self._syncing_count = 0
        self._is_syncing_some = False
        # Partition logs that were created or renamed during a sync of their parent directory, keyed by that directory. The sync in progress
        # does not cover them, so another sync is needed.
        self._awaiting_dir_sync: dict[Path, list[Log]] = {}

    def add(self, log: Log) -> None:
        """Sync a log to disk, either because it is new or because a crash left it unsynced. Appends to the log are blocked until the sync
        completes.
        """
        self._gate.shut(log)
        self._unsynced[log] = None
        self._start_syncs()
        self.sync_directory_entry(log)

    def _start_syncs(self) -> None:
        if self._is_syncing_some:
            # The storage layer invoked a callback synchronously, so this is a reentrant call. The outer call will sync the remaining logs.
            return
        self._is_syncing_some = True
        while self._unsynced and self._syncing_count < SYNCING_MAX:
            log = next((log for log in self._gate.awaited if log in self._unsynced), None) or next(iter(self._unsynced))
            del self._unsynced[log]
            self._syncing_count += 1
            log.sync_topic_id_later(partial(self._synced, log))
        self._is_syncing_some = False

    def _synced(self, log: Log) -> None:
        self._syncing_count -= 1
        self._gate.open(log)
        self._start_syncs()

    def sync_directory_entry(self, log: Log) -> None:
        """Sync the parent directory of a new or renamed log, so that the log's directory entry is durable. A single sync covers every log
        that was created or renamed before the sync started.
        """
        if log.log_dir in self._awaiting_dir_sync:
            self._awaiting_dir_sync[log.log_dir].append(log)
        else:
            self._sync_directory(log.log_dir, [log])

    def _sync_directory(self, log_dir: Path, logs: list[Log]) -> None:
        self._awaiting_dir_sync[log_dir] = []

        def synced(error: OSError | None) -> None:
            later = self._awaiting_dir_sync.pop(log_dir)
            if error is None:
                for log in logs:
                    log.note_name_synced()
            # A failed sync is not retried here. Each log's next flush syncs the directory again, and reports the error if it persists.
            if later:
                self._sync_directory(log_dir, later)

        self._storage.sync_later((), (log_dir,), synced)
