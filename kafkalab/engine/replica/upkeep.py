"""Replica maintenance operations that are not part of the Kafka protocol: rolling a segment, cleaning the log, and reading records for
display.
"""

from dataclasses import replace
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.log.compaction.cleaner import CleaningRequest
from kafkalab.engine.log.pieces import LogPiece, read_piece
from kafkalab.engine.telemetry.cleaner_wording import why_limited, why_stopped
from kafkalab.engine.telemetry.voice import Voice

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.replica.partition import HostedPartition


class UpkeepRefused(Exception):
    """Raised when a maintenance operation is unnecessary or not allowed. The message gives the reason."""


class _ErrorFormatter(Voice):
    """Builds error messages that retain their format strings, so that the UI can translate the messages later."""

    def tr(self, text: str) -> str:
        return translatable(text)


_SAY: Final = _ErrorFormatter()


class ReplicaUpkeep:
    """Maintenance operations on one replica. All methods raise ``ApiError`` or ``OSError`` on a disk failure."""

    def __init__(self, partition: HostedPartition, logs: LogManager, clock: Clock) -> None:
        self._partition = partition
        self._log = partition.log
        self._logs = logs
        self._clock = clock

    def ends(self) -> tuple[int, int]:
        """The log end offset and the high watermark."""
        return self._log.log_end_offset, self._partition.high_watermark

    def read(self, offset: int, max_bytes: int) -> LogPiece:
        """Read batches starting at the given offset, including batches above the high watermark."""
        return read_piece(self._log, self._partition.high_watermark, offset, max_bytes)

    def roll(self) -> None:
        """Roll a new segment.

        :raises UpkeepRefused: when the active segment is empty.
        """
        segments = self._log.segment_count
        self._log.roll()
        if self._log.segment_count == segments:
            raise UpkeepRefused(translatable("The active segment is empty."))
        self._partition.host.mark_changed(self._partition)

    def clean(self) -> bool:
        """Delete expired segments and request a compaction. Return whether a compaction was scheduled.

        :raises UpkeepRefused: when there is nothing to delete or compact.
        """
        log, cleaner = self._log, self._logs.cleaner
        # Skip retention while the log is being compacted, because deleting segments would abort the compaction. The log cleaner follows the
        # same rule.
        is_free = cleaner.is_cleaning != log.topic_partition
        has_deleted = is_free and self._logs.delete_old(log, self._partition.high_watermark) > 0
        if (follows := cleaner.request(log)) or has_deleted:
            return follows
        raise UpkeepRefused(self._not_compacted_reason())

    def cleaning(self) -> CleaningRequest:
        """Return the progress of the compaction requested by :meth:`clean`.

        :raises UpkeepRefused: when the compaction stopped early.
        """
        request = self._logs.cleaner.requests.get(self._log.topic_partition)
        if request is not None and (request.is_open or request.is_complete):
            return replace(request)
        facts = self._logs.cleaner.facts(self._log)
        why = "" if facts is None else why_stopped(facts, _SAY)
        raise UpkeepRefused(why or translatable("The log changed during compaction. Try again."))

    def _not_compacted_reason(self) -> str:
        if (facts := self._logs.cleaner.facts(self._log)) is None:
            return translatable("The topic is not compacted (cleanup.policy), and no segments are eligible for deletion.")
        if why := why_stopped(facts, _SAY) or why_limited(facts, self._clock.wall_ms(), _SAY):
            return why
        if self._log.log_end_offset == self._log.log_start_offset:
            return translatable("The log is empty.")
        return translatable("All records are in the active segment, which is never cleaned. Roll the log first.")
