"""The log cleaner. It compacts one log at a time, dirtiest first, without blocking the node.

Compaction runs on the node's event loop in time slices of about a millisecond. Under client load, the cleaner sleeps between slices so that
it uses only a fixed share of the loop's time. On an idle node, the pauses are very short. Files are synced without blocking the loop.

A log with a corrupt batch is marked uncleanable, and the reason is reported. Disk errors are passed to the log manager. Each log's first
dirty offset is stored in ``cleaner-offset-checkpoint``. If that file is missing, the whole log is considered dirty.
"""

import contextlib
import logging
from collections.abc import Callable, Container, Iterator, Mapping
from dataclasses import dataclass
from typing import Final, Self

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.log.compaction.cleanable import LogToClean, log_to_clean
from kafkalab.engine.log.compaction.cleaner_pace import CleanerPace
from kafkalab.engine.log.compaction.cleaning import READ_BYTES, Cleaning, CleaningAborted, SyncFiles
from kafkalab.engine.log.compaction.cleaning_stats import CleaningStats
from kafkalab.engine.log.compaction.offset_map import OffsetMap
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.telemetry.outlines import CleanerFacts, CleanerState

_log: Final = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True, kw_only=True)
class CleanerConfig:
    """The broker's ``log.cleaner.*`` configs, with Kafka's defaults."""

    enabled: bool = True
    io_max_bytes_per_second: float = 1.7976931348623157e308
    dedupe_buffer_bytes: int = 134_217_728
    load_factor: float = 0.9
    read_bytes: int = READ_BYTES
    backoff_ms: int = 15_000

    @classmethod
    def from_broker(cls, config: BrokerConfig) -> Self:
        """Build the cleaner config from the broker config.

        KafkaLab compacts one log at a time, regardless of ``log.cleaner.threads``. The buffer sizes are still divided by the configured
        thread count, so a higher count only makes the buffers smaller. A count of 0 disables the cleaner.
        """
        threads = config.get_int("log.cleaner.threads")
        return cls(
            enabled=config.get_boolean("log.cleaner.enable") and threads > 0,
            io_max_bytes_per_second=config.get_double("log.cleaner.io.max.bytes.per.second"),
            dedupe_buffer_bytes=config.get_int("log.cleaner.dedupe.buffer.size") // max(1, threads),
            load_factor=config.get_double("log.cleaner.io.buffer.load.factor"),
            read_bytes=config.get_int("log.cleaner.io.buffer.size") // max(1, threads) // 2,
            backoff_ms=config.get_int("log.cleaner.backoff.ms"),
        )


@dataclass(slots=True)
class CleaningRequest:
    """An explicit request to compact a log regardless of its dirty ratio."""

    is_open: bool = True
    is_complete: bool = False
    """False if compaction stopped early because the log was truncated or can no longer be compacted."""
    records_dropped: int = 0


class LogCleaner:
    """Compacts logs whose ``cleanup.policy`` includes ``compact``. The cleaner runs between calls to :meth:`start` and :meth:`stop`.

    :param moving: the logs that are being copied to another log directory. They must not be compacted, because the copy inherits the
        original's first dirty offset. If compaction advanced that offset, records that had already been copied would be treated as clean
        without ever having been compacted.
    """

    def __init__(
        self,
        logs: Mapping[TopicPartition, Log],
        clock: Clock,
        storage: Storage,
        config: CleanerConfig,
        *,
        moving: Container[TopicPartition] = frozenset(),
    ) -> None:
        self.config = config
        """The cleaner config, which can be replaced at any time. A new rate limit applies immediately. Other changes apply from the next
        compaction.
        """
        self.uncleanable: dict[TopicPartition, str] = {}
        """Maps each uncleanable partition to the reason why compaction failed. These partitions are not compacted again until the next
        restart.
        """
        self.on_compacted: Callable[[Log, CleaningStats], None] | None = None
        """Called after each compaction. The callback must checkpoint the log's new ``first_dirty_offset``."""
        self.on_uncleanable: Callable[[Log, str], None] | None = None
        self.on_state_changed: Callable[[TopicPartition], None] = lambda tp: None
        """Called when a log's compaction status (see :meth:`facts`) may have changed even though its records have not."""
        self.requests: dict[TopicPartition, CleaningRequest] = {}
        """The most recent manual compaction request for each log."""
        self._logs = logs
        self._moving = moving
        self._clock = clock
        self._storage = storage
        self._last_stable_offset: Callable[[Log], int | None] = lambda log: None
        self._delete_old: Callable[[Log], None] = lambda log: None
        self._activity: Callable[[], int] | None = None
        self._seen_activity = -1
        self._cleaning: Cleaning | None = None
        self._steps: Iterator[int | SyncFiles] = iter(())
        # The manual request that triggered the current compaction (if any), and the compaction's target offset. Compaction stops before the
        # target offset if the offset map fills up.
        self._request: CleaningRequest | None = None
        self._target_offset = 0
        self._timer = Alarm(clock)
        self._began_ms = 0.0
        self._pace = CleanerPace()
        # Identifies the current compaction run, so that file sync callbacks from an aborted run can be ignored.
        self._run = 0

    def start(
        self,
        *,
        last_stable_offset: Callable[[Log], int | None],
        delete_old: Callable[[Log], None],
        activity: Callable[[], int] | None = None,
    ) -> None:
        """Start looking for dirty logs.

        :param last_stable_offset: returns a log's last stable offset, or None if it is unknown.
        :param delete_old: applies retention to a compacted log that is not currently being cleaned.
        :param activity: returns a counter that changes whenever client requests are served. The cleaner uses it to detect load.
        """
        self._last_stable_offset = last_stable_offset
        self._delete_old = delete_old
        self._activity = activity
        self._timer.set(self.config.backoff_ms, self._select_next_log)

    def stop(self) -> None:
        """Abort the running compaction and remove its temporary files."""
        self._timer.cancel()
        self._abort()

    def abandon(self) -> None:
        """Stop without cleaning up any files, as if the process had been killed."""
        self._timer.cancel()
        self._cleaning = None
        self._steps = iter(())
        self._run += 1

    def forget(self, tp: TopicPartition) -> None:
        """Drop the state for a log that is about to be deleted or replaced."""
        self.uncleanable.pop(tp, None)
        self.requests.pop(tp, None)
        self.interrupt(tp)

    def interrupt(self, tp: TopicPartition) -> None:
        """Abort any compaction in progress for this partition, so that the cleaner stops modifying its log."""
        if self._cleaning is not None and self._cleaning.log.topic_partition == tp:
            self._abort()
            self._timer.set(0.0, self._select_next_log)

    @property
    def is_cleaning(self) -> TopicPartition | None:
        """The partition that is currently being compacted, if any."""
        return None if self._cleaning is None else self._cleaning.log.topic_partition

    def facts(self, log: Log) -> CleanerFacts | None:
        """Return the compaction status of a log, or None if its cleanup policy does not include compaction.

        :raises OSError: when a file cannot be read.
        """
        if not log.config.compacted:
            return None
        tp = log.topic_partition
        found = log_to_clean(log, self._last_stable_offset(log) or 0, self._clock.wall_ms())
        states = (
            (not self.config.enabled, CleanerState.OFF),
            (tp in self.uncleanable, CleanerState.FAILED),
            (tp in self._moving, CleanerState.MOVING),
            (self.is_cleaning == tp, CleanerState.RUNNING),
            (found.is_due, CleanerState.DUE),
        )
        return CleanerFacts(
            state=next((state for holds, state in states if holds), CleanerState.WAITING),
            first_uncleanable_offset=found.first_uncleanable_offset,
            limit=found.limit,
            limit_ends_ms=found.limit_ends_ms,
            clean_bytes=found.clean_bytes,
            cleanable_bytes=found.cleanable_bytes,
            min_dirty_ratio=log.config.min_cleanable_dirty_ratio,
            is_overdue=found.is_overdue,
            cause=self.uncleanable.get(tp, ""),
        )

    def request(self, log: Log) -> bool:
        """Schedule a log to be compacted next, regardless of its dirty ratio. Other restrictions, such as ``min.compaction.lag.ms``, still
        apply. Return False if there is nothing to compact.
        """
        if not self.config.enabled or self._requested_part(log) is None:
            return False
        self.requests[log.topic_partition] = CleaningRequest()
        if self._cleaning is None:
            self._timer.set(0.0, self._select_next_log)
        return True

    # --- selection -------------------------------------------------------------------------------------

    def _select_next_log(self) -> None:
        requested = self._next_requested()
        dirtiest = requested or (self._dirtiest() if self.config.enabled else None)
        if self.config.enabled:
            for log in [log for tp, log in self._logs.items() if self._is_cleanable(tp, log)]:
                if dirtiest is None or log is not dirtiest.log:
                    # Ignore disk errors, because they have already been reported to the log manager.
                    with contextlib.suppress(ApiError):
                        self._delete_old(log)
        if dirtiest is None:
            self._timer.set(self.config.backoff_ms, self._select_next_log)
            return
        log = dirtiest.log
        _log.debug(
            "%s: compacting from offset %d to %d", log.topic_partition, dirtiest.first_dirty_offset, dirtiest.first_uncleanable_offset
        )
        config = self.config
        self._cleaning = Cleaning(
            log,
            self._storage,
            first_dirty_offset=min(dirtiest.first_dirty_offset, dirtiest.first_uncleanable_offset),
            first_uncleanable_offset=dirtiest.first_uncleanable_offset,
            last_stable_offset=dirtiest.last_stable_offset,
            offset_map=OffsetMap(config.dedupe_buffer_bytes, config.load_factor),
            wall_ms=self._clock.wall_ms(),
            read_bytes=config.read_bytes,
        )
        self._steps = self._cleaning.steps()
        self._request = None if requested is None else self.requests[log.topic_partition]
        self._target_offset = dirtiest.first_uncleanable_offset
        self.on_state_changed(log.topic_partition)
        self._run += 1
        self._began_ms = self._clock.now_ms()
        self._pace.begin(self._began_ms)
        self._timer.set(0.0, self._work)

    def _is_cleanable(self, tp: TopicPartition, log: Log) -> bool:
        return log.config.compacted and tp not in self.uncleanable and tp not in self._moving

    def _candidate(self, log: Log) -> LogToClean | None:
        if not self._is_cleanable(log.topic_partition, log) or (last_stable_offset := self._last_stable_offset(log)) is None:
            return None
        try:
            return log_to_clean(log, last_stable_offset, self._clock.wall_ms())
        except OSError as error:
            self._disk_failed(log, error)
            return None

    def _requested_part(self, log: Log | None) -> LogToClean | None:
        found = None if log is None else self._candidate(log)
        return found if found is not None and found.has_segments else None

    def _next_requested(self) -> LogToClean | None:
        for tp, request in list(self.requests.items()):
            if request.is_open:
                if self.config.enabled and (found := self._requested_part(self._logs.get(tp))) is not None:
                    return found
                request.is_open = False
        return None

    def _dirtiest(self) -> LogToClean | None:
        found: LogToClean | None = None
        for tp, log in self._logs.items():
            if (candidate := self._candidate(log)) is None:
                continue
            if log.config.min_compaction_lag_ms or candidate.is_overdue:
                # Compaction lag limits are based on record age, so a log's compaction status can change over time even if the log is
                # unchanged.
                self.on_state_changed(tp)
            if candidate.is_due and (found is None or candidate.cleanable_ratio > found.cleanable_ratio):
                found = candidate
        return found

    # --- work ---------------------------------------------------------------------------------------

    def _work(self) -> None:
        """Run compaction steps until the time slice ends, the work is done, or files must be synced."""
        cleaning = self._cleaning
        if cleaning is None:
            return
        log = cleaning.log
        if self._logs.get(log.topic_partition) is not log or not log.config.compacted:
            # The log was deleted, or its cleanup.policy has changed.
            self._finish()
            return
        began_ms = self._clock.now_ms()
        slice_ms = self._pace.next_slice_ms(began_ms)
        slice_bytes = self._pace.slice_bytes(self.config.io_max_bytes_per_second)
        moved = 0
        try:
            for step in self._steps:
                if isinstance(step, SyncFiles):
                    self._wait_for(step)
                    return
                moved += step
                if moved >= slice_bytes or self._clock.now_ms() - began_ms >= slice_ms:
                    self._throttle(moved, began_ms)
                    return
        except CleaningAborted as why:
            _log.info("compaction aborted: %s", why)
            self._finish()
        except OSError as error:
            self._disk_failed(log, error)
            self._finish()
        except ApiError as error:
            if error.error is not Errors.KAFKA_STORAGE_ERROR:
                self._mark_uncleanable(log, error.message or error.error.name)
            self._finish()
        else:
            self._done(cleaning)

    def _throttle(self, moved: int, began_ms: float) -> None:
        """Pause for long enough to keep the cleaner within both of its limits: its share of the event loop's time, and its maximum I/O
        rate.
        """
        now_ms = self._clock.now_ms()
        activity = self._seen_activity if self._activity is None else self._activity()
        is_busy, self._seen_activity = activity != self._seen_activity, activity
        pause_ms = self._pace.next_pause_ms(
            now_ms,
            worked_ms=now_ms - began_ms,
            moved_bytes=moved,
            bytes_per_second=self.config.io_max_bytes_per_second,
            is_busy=is_busy,
        )
        self._timer.set(pause_ms, self._work)

    def _wait_for(self, step: SyncFiles) -> None:
        run = self._run

        def synced(error: OSError | None) -> None:
            if run != self._run or self._cleaning is None:
                return
            if error is not None:
                self._disk_failed(self._cleaning.log, error)
                self._finish()
            else:
                self._timer.set(0.0, self._work)

        self._storage.sync_later(step.files, (step.directory,), synced)

    def _done(self, cleaning: Cleaning) -> None:
        log, stats = cleaning.log, cleaning.stats
        stats.duration_ms = self._clock.now_ms() - self._began_ms
        log.first_dirty_offset = cleaning.end_offset
        if (request := self._request) is not None:
            request.records_dropped += stats.records_dropped
            request.is_complete = cleaning.end_offset >= self._target_offset
            request.is_open = not request.is_complete
        self._cleaning = None
        if stats.records_without_key:
            _log.warning("%s: removed %d records without a key", log.topic_partition, stats.records_without_key)
        if self.on_compacted is not None:
            self.on_compacted(log, stats)
        # Check again immediately, because there may be more logs to compact or old segments to delete.
        self._timer.set(0.0, self._select_next_log)

    def _finish(self) -> None:
        """Clean up after an aborted or failed compaction. The cleaner looks for dirty logs again after its backoff delay."""
        self._abort()
        is_asked = any(request.is_open for request in self.requests.values())
        self._timer.set(0.0 if is_asked else self.config.backoff_ms, self._select_next_log)

    def _abort(self) -> None:
        self._run += 1
        cleaning, self._cleaning = self._cleaning, None
        self._steps = iter(())
        if cleaning is not None:
            if self._request is not None:
                self._request.is_open = False
            self.on_state_changed(cleaning.log.topic_partition)
            # Ignore errors, because any leftover files are removed at the next startup.
            with contextlib.suppress(OSError):
                cleaning.discard()

    def _disk_failed(self, log: Log, error: OSError) -> None:
        if log.on_storage_error is not None:
            log.on_storage_error(log, error)
        else:
            self._mark_uncleanable(log, f"{error.filename or log.directory}: {error.strerror or error}")

    def _mark_uncleanable(self, log: Log, why: str) -> None:
        self.uncleanable[log.topic_partition] = why
        if self.on_uncleanable is not None:
            self.on_uncleanable(log, why)
