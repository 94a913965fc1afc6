"""Learns each partition's role from what the application does with it."""

import math
from collections import defaultdict
from collections.abc import Collection, Mapping
from itertools import pairwise
from typing import Final

from kafkalab.analysis.applications.pace import PATIENCE_FACTOR_MAX
from kafkalab.analysis.applications.progress import Absence, Role
from kafkalab.analysis.applications.state import Application, GroupSession, Instance, Progress, Reading
from kafkalab.analysis.stacks.schedule import PAUSE_S_MAX
from kafkalab.engine.telemetry.levels import GroupLevel, PartitionKey
from kafkalab.engine.telemetry.view import LevelView

AWAY_AFTER_MS: Final = 5_000
"""How long a reader must be gone before it counts as away. A process that shuts down or restarts its consumer needs a moment."""
RETURN_MS_MAX: Final = 120_000
"""A reader without a group that has been away for this long has finished, unless it is known to stay away for longer."""
RETURNS_MIN: Final = 2
"""A reader without a group reads in batches once it has come back this often. A tool that browses can do so once by chance."""
RETURNS_REMEMBERED: Final = 3
REPLACEMENTS_MIN: Final = 2
"""A process that has replaced this many consumers, as a test suite does, also closes its other consumers on purpose."""


class RoleWatch:
    """Updates ``Progress.usage``."""

    def __init__(self, view: LevelView, groups: Mapping[str, GroupLevel]) -> None:
        self._view = view
        self._groups = groups

    def follow(self, application: Application, now_ms: float) -> None:
        histories: dict[Instance, _SessionHistory] = {}
        superseded = _superseded(application)
        for reading in application.open_readings:
            is_state = _is_own_state(application, reading)
            is_browsed = any(map(_was_left_after_seek, reading.partitions.values()))
            for progress in reading.partitions.values():
                self._follow_assignment(application, reading, progress)
                instance = progress.client.instance
                exists = self._view.get(PartitionKey(reading.topic, progress.partition)) is not None
                # The lag of an ambiguous reading is counted under the groups that it may belong to.
                if not exists or reading in superseded or reading.is_ambiguous or progress.usage.is_assigned is False:
                    progress.usage.role = Role.FINISHED
                elif is_state:
                    progress.usage.role = Role.OWN_STATE
                elif progress.is_standalone and not reading.is_shared:
                    progress.usage.role = self._role_without_group(reading, progress, now_ms, is_browsed=is_browsed)
                elif instance.ended_ms is not None and reading.group not in self._groups and not _starts_over(progress):
                    progress.usage.role = Role.FINISHED
                else:
                    if instance not in histories:
                        histories[instance] = _SessionHistory(instance)
                    progress.usage.role = _role_in_group(reading, progress, histories[instance])

    def _follow_assignment(self, application: Application, reading: Reading, progress: Progress) -> None:
        """Note whether the partition is the application's. While a group is empty or rebalancing, it waits for its last owner."""
        group = self._groups.get(reading.group)
        if group is None:
            return
        if progress.uncommitted and not any(member.assignment for member in group.members):
            # kafka-python first joins without partitions, and a crash loop can end its run before the next round sees them.
            return
        if (reading.topic, progress.partition) in application.assignments.get(reading.group, ()):
            progress.usage.is_assigned = True
        elif group.state == "Stable" and group.protocol_type and (reading.is_shared or not progress.is_standalone):
            progress.usage.is_assigned = False

    def _role_without_group(self, reading: Reading, progress: Progress, now_ms: float, *, is_browsed: bool) -> Role:
        if progress.client.instance.ended_ms is not None:
            return Role.BATCHES if _reads_in_batches(reading) else Role.FINISHED
        self._follow_absence(reading, progress, now_ms)
        absence = progress.usage.absence
        away_ms = 0.0 if absence is None else now_ms - absence.since_ms
        return_ms = progress.usage.return_ms
        if return_ms is None and away_ms >= AWAY_AFTER_MS:
            return_ms = reading.return_ms
        if away_ms >= max(RETURN_MS_MAX, PATIENCE_FACTOR_MAX * (return_ms or 0.0)) and not _is_found_busy(progress, now_ms):
            return Role.FINISHED
        if return_ms is not None and _reads_in_batches(reading) and not is_browsed:
            return Role.BATCHES
        has_left = away_ms >= AWAY_AFTER_MS or _was_left_after_seek(progress) or (is_browsed and absence is not None)
        return Role.UNKNOWN if has_left else Role.INPUT

    def _follow_absence(self, reading: Reading, progress: Progress, now_ms: float) -> None:
        usage = progress.usage
        offset = progress.fetched_offset
        # Only the brokers' report shows whether a fetch continued where the last one ended. A sampled request can arrive before it.
        if usage.absence is not None and usage.absence.position != progress.position:
            away_ms = now_ms - usage.absence.since_ms
            if _has_just_sought(progress):
                usage.return_ms = None
                usage.returns = 0
            elif away_ms >= AWAY_AFTER_MS:
                usage.returns += 1
                usage.return_ms = max(away_ms, usage.return_ms or 0.0)
            usage.absence = None
        replica = self._view.leader_replica(reading.topic, progress.partition)
        if usage.absence is None and offset is not None and replica is not None and offset < replica.last_stable_offset:
            usage.absence = Absence(_brief_visit_ms(progress) or now_ms, progress.position)


class _SessionHistory:
    """How one process has opened and closed its consumers."""

    def __init__(self, instance: Instance) -> None:
        sessions = [session for client in instance.clients.values() for session in client.sessions]
        sessions.sort(key=lambda session: session.started_ms)
        self._by_group: defaultdict[str, list[GroupSession]] = defaultdict(list)
        for session in sessions:
            self._by_group[session.group].append(session)
        members = [session for session in sessions if session.protocol != "manual"]
        # A member's first JoinGroup request is seen only once it has been answered.
        is_joining = instance.requested_group in instance.application.assignments and instance.requested_group not in self._by_group
        self._last_join_ms = math.inf if is_joining else max((session.started_ms for session in members), default=-math.inf)
        replaced = [group for group in self._by_group if self._closed_ms(group) <= self._last_join_ms and self._has_left(group)]
        self._has_habit = len(replaced) >= REPLACEMENTS_MIN

    def was_replaced(self, group: str) -> bool:
        """Whether the process has closed its consumer for a group, and gone on with another group."""
        return self._has_left(group) and (self._has_habit or self._closed_ms(group) <= self._last_join_ms)

    def return_ms(self, group: str) -> float | None:
        """How long the process has lately stayed away from a group before it came back. None if it never has."""
        absences_ms = []
        for earlier, later in pairwise(self._by_group.get(group, ())):
            if (earlier.has_left or earlier.protocol == "manual") and earlier.ended_ms < later.started_ms:
                absences_ms.append(later.started_ms - earlier.ended_ms)
        return max(absences_ms[-RETURNS_REMEMBERED:], default=None)

    def _has_left(self, group: str) -> bool:
        sessions = [session for session in self._by_group.get(group, ()) if session.has_joined]
        return bool(sessions) and sessions[-1].has_left

    def _closed_ms(self, group: str) -> float:
        return max(session.ended_ms for session in self._by_group[group])


def _brief_visit_ms(progress: Progress) -> float | None:
    """When a reader that fetched only briefly was last seen. Its absence counts from then, because it has not shown that it keeps fetching.

    Records can start to wait much later, for example after a failover.
    """
    received = progress.received
    if received is None:
        return None
    seen_ms = max(received.at_ms, progress.polls.requested_ms or 0.0)
    return seen_ms if seen_ms - received.start.at_ms < AWAY_AFTER_MS and progress.usage.returns == 0 else None


def _is_found_busy(progress: Progress, now_ms: float) -> bool:
    """Whether stack samples keep finding a reader in its own code since its last records, so that it may not have finished."""
    stack = progress.client.instance.stack
    if stack is None or progress.received is None or stack.at_ms < progress.received.at_ms:
        return False
    # A sample that finds nothing is not reported, so the time counts from when the next one was due.
    return now_ms - (stack.at_ms + PAUSE_S_MAX * 1000) < RETURN_MS_MAX


def _starts_over(progress: Progress) -> bool:
    """Whether a reader keeps restarting without a commit. Its group has no offsets, and so can expire between two runs."""
    return progress.committed is None and progress.attempts > 1


def _reads_in_batches(reading: Reading) -> bool:
    return any(progress.usage.returns >= RETURNS_MIN for progress in reading.partitions.values())


def _has_just_sought(progress: Progress) -> bool:
    """Whether the reader's latest fetches began with a seek. A tool that browses a topic comes back too, but not where it left off."""
    received = progress.received
    return received is not None and received.seek_ms is not None and received.at_ms - received.seek_ms < AWAY_AFTER_MS


def _was_left_after_seek(progress: Progress) -> bool:
    return progress.usage.absence is not None and _has_just_sought(progress)


def _role_in_group(reading: Reading, progress: Progress, history: _SessionHistory) -> Role:
    usage = progress.usage
    is_member = reading.group in progress.client.instance.application.assignments
    usage.was_replaced = not is_member and (usage.was_replaced or history.was_replaced(reading.group))
    if usage.was_replaced:
        return Role.FINISHED
    usage.return_ms = history.return_ms(reading.group)
    return Role.INPUT if usage.return_ms is None or not reading.has_commits else Role.BATCHES


def _is_own_state(application: Application, reading: Reading) -> bool:
    """Whether the application writes a topic that it reads, and never commits it although it commits its other input."""
    if reading.topic not in application.writings or reading.is_shared or reading.has_commits:
        return False
    if any(progress.client.tries_commits(reading.group, reading.topic) for progress in reading.partitions.values()):
        return False
    others = [other for other in application.readings.values() if other.topic != reading.topic and other.group]
    if reading.group:
        return any(other.group == reading.group and other.has_commits for other in others)
    return bool(others)


def _superseded(application: Application) -> set[Reading]:
    """Return the readings of instances that have ended, if another instance has taken over their topic in another group."""
    if application.runs == 1:
        return set()
    in_groups = [reading for reading in application.readings.values() if reading.group]
    readers: defaultdict[str, set[Instance]] = defaultdict(set)
    for reading in in_groups:
        readers[reading.topic].update(progress.client.instance for progress in reading.partitions.values())
    former = [reading for reading in in_groups if reading.group not in application.assignments]
    return {each for each in former if all(_is_succeeded(progress, readers[each.topic]) for progress in each.partitions.values())}


def _is_succeeded(progress: Progress, readers: Collection[Instance]) -> bool:
    """Whether a partition's reader has ended before another started, or has left its group while another went on."""
    ended_ms = progress.client.instance.ended_ms
    if ended_ms is None:
        return False
    has_left = progress.session is not None and progress.session.has_left
    return any(ended_ms < other.started_ms or (has_left and ended_ms + AWAY_AFTER_MS < other.last_ms) for other in readers)
