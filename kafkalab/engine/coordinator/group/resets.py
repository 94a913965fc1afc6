"""Distinguishes offset resets from ordinary commits, so that resets can be shown in the event timeline and the diagnostic log.

The protocol has no reset request. A tool resets offsets by committing them without joining the group, but consumers with manual assignment
commit in the same way. A commit that moves an offset backward is always reported as a reset. A commit that moves offsets forward is
reported only if it does not look like one of a consumer's periodic commits.
"""

from collections.abc import Mapping
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.group.offset_commit import OffsetCommit
from kafkalab.engine.protocol.offsets_topic import OffsetCommitValue
from kafkalab.engine.telemetry.events import OffsetMove
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

SERIES_GAP_MS: Final = 60_000
"""Consecutive commits that are at most this far apart are assumed to be a consumer's periodic commits."""
SERIES_REPORTED_MAX: Final = 3
SERIES_KEPT_MAX: Final = 1_000


class Resets:
    """Detects offset resets by tracking recent commits made by clients outside the group."""

    def __init__(self) -> None:
        self._series: dict[str, tuple[float, int]] = {}  # group id -> (time of the last commit, number of consecutive periodic commits)

    def end_series(self, group_id: str) -> None:
        """Note a commit by a group's real consumer, which shows that the commits from outside were not its periodic ones."""
        self._series.pop(group_id, None)

    def moves(
        self, commit: OffsetCommit, before: Mapping[TopicPartition, OffsetCommitValue], *, had_members: bool, now_ms: float
    ) -> list[OffsetMove]:
        """Detect an offset reset in a commit from outside the group, and return the changed offsets. Return an empty list if the commit
        appears to come from an ordinary consumer.
        """
        new = {entry.topic_partition: entry.offset for entry in commit.partitions}
        moves = [OffsetMove(*tp, before[tp].offset if tp in before else -1, offset) for tp, offset in sorted(new.items())]
        moves = [move for move in moves if move.old != move.new]
        if not moves or commit.client_id.startswith(OWN_CLIENT_PREFIXES) or any(move.new < move.old for move in moves):
            return moves
        # If a commit includes a leader epoch, treat it as a normal consumer commit rather than a reset. A client learns the epoch only by
        # fetching records.
        if not had_members and any(entry.leader_epoch >= 0 for entry in commit.partitions):
            return []
        last_ms, length = self._series.pop(commit.group_id, (now_ms, 0))
        length = length + 1 if now_ms - last_ms < SERIES_GAP_MS else 1
        if len(self._series) >= SERIES_KEPT_MAX:
            del self._series[next(iter(self._series))]
        self._series[commit.group_id] = now_ms, length
        return moves if length <= SERIES_REPORTED_MAX else []
