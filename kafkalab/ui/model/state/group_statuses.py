"""Holds the statuses of an attached cluster's groups, and remembers the problems that have ended."""

from collections import deque
from collections.abc import Mapping
from typing import Final, NamedTuple

from kafkalab.analysis.ranking import Rank, group_rank
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, GroupStatusKey
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.language import translatable
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import MARKS, STATUS_SIGNS, UNCERTAIN_MARK, UNCERTAIN_SIGNS, Sign, Tone

PAST_MAX: Final = 100
_REBALANCING: Final = translatable("keeps rebalancing")


class PastStatus(NamedTuple):
    group_id: str
    status: GroupStatus
    until_ms: float
    worst_ms: float


class GroupStatuses:
    def __init__(self) -> None:
        self.by_group: Final[dict[str, GroupStatus]] = {}
        """Only the statuses that have something to report."""
        self.past: Final[deque[PastStatus]] = deque(maxlen=PAST_MAX)
        self._problems: dict[str, PastStatus] = {}
        """The errors and warnings that last. One that has become uncertain has not ended."""

    def apply_levels(self, levels: LevelChanges, groups: Mapping[str, Group], now_ms: float, change: ChangeSet) -> None:
        for key, level in levels.of(GroupStatusKey):
            group_id = key.group_id
            status = None if level == GroupStatus() else level
            if status == self.by_group.get(group_id):
                continue
            if status is None:
                del self.by_group[group_id]
            else:
                self.by_group[group_id] = status
            if group_id in groups:
                groups[group_id].status = status
                change.touch_group(group_id)
            change.parts.update((Part.STATUSES, Part.HEALTH))
            self._follow_problem(group_id, status, now_ms)

    def _follow_problem(self, group_id: str, status: GroupStatus | None, now_ms: float) -> None:
        rank = group_rank(status)
        if status is not None and rank in (Rank.ERROR, Rank.WARNING):
            best = self._problems.get(group_id)
            if best is None or _vagueness(status) <= _vagueness(best.status):
                self._problems[group_id] = PastStatus(group_id, status, 0.0, now_ms)
        elif rank is not Rank.UNCERTAIN and group_id in self._problems:
            self.past.append(self._problems.pop(group_id)._replace(until_ms=now_ms))


def _vagueness(status: GroupStatus) -> tuple[bool, bool]:
    """A problem is remembered as an error if it ever was one, and with the record at which the group was stuck."""
    return group_rank(status) is not Rank.ERROR, status.status != "stuck" or status.record is None


def problem_sign(status: GroupStatus | None) -> Sign | None:
    """Return the sign of a status that marks its group."""
    if status is None or status.status == "ok" or status.status == "abandoned":
        return None
    if status.status == "rebalancing":
        return Sign(MARKS[Tone.ERROR], _REBALANCING, Tone.ERROR) if status.is_certain else Sign(UNCERTAIN_MARK, _REBALANCING, Tone.MUTED)
    return (STATUS_SIGNS if status.is_certain else UNCERTAIN_SIGNS)[status.status]
