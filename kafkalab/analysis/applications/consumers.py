"""Follows each of an application's consumers: which partitions it owns, whether it is there, and what holds it up."""

import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from kafkalab.analysis.applications.faults import PROMPT_RECOVERY_MS, Faults
from kafkalab.analysis.applications.pace import PATIENCE_FACTOR_MIN, Clock, LagSample, Pace
from kafkalab.analysis.applications.roles import AWAY_AFTER_MS
from kafkalab.analysis.applications.service_parts import service_parts
from kafkalab.analysis.applications.state import WRITING_MS, Application, Consumer, Presence, Progress, Reading, TrackedClient
from kafkalab.analysis.applications.stoppages import StoppageJudge
from kafkalab.analysis.applications.trend import BACKLOG_MS_MIN
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.frameworks import connector_of
from kafkalab.engine.telemetry.levels import GroupLevel, GroupMemberLevel

Members = Mapping[str, Sequence[GroupMemberLevel]]
"""An application's group members, keyed by group."""

STREAMS_COMMIT_MS: Final = 30_000
CONNECT_COMMIT_MS: Final = 60_000
"""The default commit intervals of Kafka Streams and of sink connectors. Their first commits can be earlier, so the rhythm is misleading."""
REBALANCING: Final = ("PreparingRebalance", "CompletingRebalance")
_SINCE_FAULT: Final = translatable("It has made no progress since a cluster fault.")
_SINCE_SLEEP: Final = translatable("It has made no progress since the computer slept.")


class ConsumerWatch:
    """Updates ``Application.consumers`` and ``Progress.wait`` once the lag has been measured."""

    def __init__(self, groups: Mapping[str, GroupLevel], faults: Faults, judge: StoppageJudge) -> None:
        self._groups = groups
        self._faults = faults
        self._judge = judge

    def follow(self, application: Application, members: Members, now_ms: float) -> None:
        joined = _distribute_partitions(application, members, now_ms)
        held_services = {part.service for part in service_parts(application) if self._is_held(part, now_ms)}
        for key, consumer in application.consumers.items():
            is_held = consumer.client.instance.service in held_services
            consumer.obstacle = self._obstacle(consumer, is_member=key in joined)
            committed_ms = max((_committed_ms(consumer, reading, progress) for reading, progress in consumer.partitions), default=math.inf)
            is_recovering = self._faults.is_recovering(application.name, min(consumer.pace.advanced_ms, committed_ms), now_ms)
            is_excused = is_held or is_recovering or bool(self._faults.pauses.known_pause(consumer.client.instance))
            _check_presence(consumer, now_ms, has_member=consumer.group in members, is_excused=is_excused)
            if not consumer.client.is_polled_by_hand:
                self._observe(consumer, now_ms, is_held=is_held or bool(consumer.obstacle))
            if is_recovering and not consumer.obstacle and _is_overdue(consumer):
                consumer.obstacle = _SINCE_SLEEP if now_ms < self._faults.pauses.wake_ends_ms else _SINCE_FAULT
            self._judge.judge(consumer, now_ms)

    def _is_held(self, application: Application, now_ms: float) -> bool:
        if self._faults.is_overloaded or self._faults.rule_against(application.name, now_ms, application.service) is not None:
            return True
        if application.name in self._faults.pauses.stepping_applications:
            return True
        return any(cause.status == "waiting" for cause in application.causes)

    def _obstacle(self, consumer: Consumer, *, is_member: bool) -> str:
        """Return a sentence that says what, other than its own code, keeps a consumer from making progress, or an empty string."""
        instance = consumer.client.instance
        if pause := self._faults.pauses.known_pause(instance):
            return pause
        if is_member and instance.ended_ms is not None and instance.is_service_running:
            text = translatable("Group {group} is waiting for the session of an instance that has ended to expire.")
            return text.format(group=consumer.group)
        if instance.ended_ms is not None:
            return ""
        if self._faults.down:
            for reading, progress in consumer.partitions:
                if progress.usage.role.has_lag and self._faults.is_offline(reading.topic, progress.partition):
                    return offline_reason(reading.topic, progress.partition)
        group = self._groups.get(consumer.group)
        if group is None or not is_member:
            return ""
        if group.coordinator_id in self._faults.down:
            return translatable("The coordinator of group {group} is down.").format(group=consumer.group)
        return rebalance_reason(consumer.group) if group.state in REBALANCING else ""

    def _observe(self, consumer: Consumer, now_ms: float, *, is_held: bool) -> None:
        lag_samples = []
        for reading, partitions in consumer.readings.items():
            is_commit = _follows_commits(consumer, reading, partitions)
            for progress in partitions:
                if progress.usage.role.has_lag and progress.lag is not None:
                    offset = progress.committed if is_commit else progress.fetched_offset
                    backlog = progress.lag.records if is_commit else progress.lag.unfetched or _held_records(reading, progress, now_ms)
                    clock = self._clock(consumer, reading, progress, now_ms, is_held=is_held) if backlog else Clock.RUNNING
                    end = progress.lag.end_offset if is_commit else None
                    lag_samples.append(LagSample(reading.topic, progress.partition, offset, backlog, is_commit, clock, end=end))
        self._excuse_slow_fetches(consumer, now_ms)
        consumer.pace.observe(lag_samples, now_ms, interval_ms_min=self._interval_ms_min(consumer))
        for reading, progress in consumer.partitions:
            partition = consumer.pace.of(reading.topic, progress.partition)
            progress.wait = None if partition is None else partition.wait

    def _excuse_slow_fetches(self, consumer: Consumer, now_ms: float) -> None:
        """After a fault, a member can fetch now and then while it looks for its coordinator. Only a commit shows that it has recovered."""
        name = consumer.client.instance.application.name
        if not consumer.group or not self._faults.is_recovering(name, worked_ms=-math.inf, now_ms=now_ms):
            return
        for topic in consumer.pace.topics.values():
            if not topic.is_commit and topic.trend.growth is None:
                topic.trend.restart()

    def _clock(self, consumer: Consumer, reading: Reading, progress: Progress, now_ms: float, *, is_held: bool) -> Clock:
        if consumer.presence.last_ms < now_ms:
            return Clock.AWAY
        # After a failover, a client can be back at work on some partitions before it has found the new leaders of the others.
        partition = consumer.pace.of(reading.topic, progress.partition)
        advanced_ms = consumer.pace.advanced_ms if partition is None else partition.advanced_ms
        worked_ms = min(advanced_ms, _committed_ms(consumer, reading, progress))
        name = consumer.client.instance.application.name
        is_recovering = self._faults.is_recovering(name, worked_ms, now_ms, ready_ms=self._ready_ms(consumer, progress))
        return Clock.HELD if is_held or is_recovering else Clock.RUNNING

    def _ready_ms(self, consumer: Consumer, progress: Progress) -> float:
        """Return since when a member has had all that it needs to commit: records, its coordinator, and leaders for its output."""
        session = consumer.client.latest_session(consumer.group)
        if not progress.uncommitted or session is None or not session.has_joined or not session.is_active:
            return math.inf
        if consumer.client.instance.cut_off_ms - self._faults.failed_ms > PROMPT_RECOVERY_MS:
            # A client waits longer after each failed attempt to connect, and kafka-python up to 30 seconds.
            return math.inf
        return math.inf if any(self._faults.offline_outputs(consumer.client.instance.application)) else session.started_ms

    def _interval_ms_min(self, consumer: Consumer) -> float:
        if interval_ms := framework_commit_ms(self._groups.get(consumer.group), [consumer.client.id]):
            return interval_ms
        # A reader without a group gives no sign when it leaves, so its records also wait while it is away.
        without_group = (progress for _, progress in consumer.partitions if progress.is_standalone)
        return max((progress.usage.return_ms or 0.0 for progress in without_group), default=0.0)


def framework_commit_ms(group: GroupLevel | None, client_ids: Iterable[str]) -> float:
    """Return the default commit interval of the framework that a group's clients belong to, or 0."""
    if group is not None and group.streams is not None:
        return STREAMS_COMMIT_MS
    return CONNECT_COMMIT_MS if any(map(connector_of, client_ids)) else 0.0


def offline_reason(topic: str, partition: int) -> str:
    return translatable("Partition {partition} has no running leader.").format(partition=f"{topic}-{partition}")


def rebalance_reason(group: str) -> str:
    return translatable("Group {group} is rebalancing.").format(group=group)


def _distribute_partitions(application: Application, members: Members, now_ms: float) -> set[tuple[str, TrackedClient]]:
    """Give each partition to the member that owns it, or else to its last reader. Return the consumers that are group members."""
    joined = set()
    owners: dict[tuple[str, str, int], TrackedClient] = {}
    for group, own in members.items():
        for member in own:
            if (client := _client_of(application, member)) is not None:
                joined.add((group, client))
                for topic, partition in member.assignment:
                    owners.setdefault((group, topic, partition), client)
    before = application.consumers
    application.consumers = {}
    for reading in application.open_readings:
        for progress in reading.partitions.values():
            client = owners.get((reading.group, reading.topic, progress.partition), progress.client)
            key = (reading.group, client)
            if key not in application.consumers:
                consumer = before.get(key) or Consumer(reading.group, client, Pace(now_ms), Presence(now_ms, now_ms))
                consumer.readings = {}
                application.consumers[key] = consumer
            application.consumers[key].readings.setdefault(reading, []).append(progress)
    return joined


def _client_of(application: Application, member: GroupMemberLevel) -> TrackedClient | None:
    """Return a member's client. After a failover, the new coordinator knows only the client id until the next heartbeat."""
    instances = (each for each in reversed(application.instances) if member.instance in ("", each.id))
    return next((each.clients[member.client_id] for each in instances if member.client_id in each.clients), None)


def _check_presence(consumer: Consumer, now_ms: float, *, has_member: bool, is_excused: bool) -> None:
    presence = consumer.presence
    sessions = [session for session in consumer.client.sessions if session.group == consumer.group]
    if not sessions:
        # A client remembers only its latest sessions.
        sessions = [progress.session for _, progress in consumer.partitions if progress.session is not None]
    if memberships := [session for session in sessions if session.has_joined]:
        # A member that hangs is removed from its group without noticing. It is stuck, because it never chose to stop.
        is_unaware = memberships[-1].is_active and not memberships[-1].has_left
        is_present = is_unaware or (has_member and consumer.client.instance.is_service_running)
    else:
        is_present = not sessions or sessions[-1].is_active
    # A fault can disconnect a member, but it does not make the member leave.
    if is_present or (is_excused and not presence.has_stopped and not sessions[-1].has_left):
        if now_ms - presence.last_ms >= AWAY_AFTER_MS:
            presence.since_ms = now_ms
        presence.last_ms = now_ms
        presence.has_stopped = False
        return
    latest = sessions[-1]
    if presence.last_ms < latest.started_ms and not latest.is_active:
        # The session began and ended between two rounds.
        presence.since_ms = latest.started_ms
        presence.last_ms = latest.ended_ms
    presence.has_stopped = now_ms - presence.last_ms >= max(AWAY_AFTER_MS, PATIENCE_FACTOR_MIN * _return_ms(consumer))


def _return_ms(consumer: Consumer) -> float:
    return max(progress.usage.return_ms or 0.0 for _, progress in consumer.partitions)


def _committed_ms(consumer: Consumer, reading: Reading, progress: Progress) -> float:
    """Return when a partition was last committed. Infinite if that is unknown, or if the consumer is judged by its fetches."""
    if reading.topic not in consumer.committed_topics or progress.commits.stored_ms is None:
        return math.inf
    return progress.commits.stored_ms


def _is_overdue(consumer: Consumer) -> bool:
    """Whether the consumer has been held up for clearly longer than it usually takes to make progress."""
    intervals_ms = [topic.rhythm.interval_ms for topic in consumer.pace.topics.values()]
    limit_ms = max(BACKLOG_MS_MIN, 1.5 * max([_return_ms(consumer), *intervals_ms]))
    return any(wait.held_ms >= limit_ms for wait in consumer.pace.waits())


def _held_records(reading: Reading, progress: Progress, now_ms: float) -> int:
    """Count the first records of a member that has stopped fetching. They are not lag, but nothing shows that it has processed them."""
    is_held = progress.may_be_at_first_record and not reading.is_shared and not progress.is_fetched(now_ms)
    return len(progress.uncommitted) if is_held else 0


def _follows_commits(consumer: Consumer, reading: Reading, partitions: list[Progress]) -> bool:
    """Whether the committed offsets show a consumer's progress in a topic. If they do not, its fetches are the only evidence."""
    if reading.is_shared:
        return False
    if reading.topic in consumer.committed_topics:
        return True
    starts = []
    for progress in partitions:
        if progress.client is consumer.client and progress.received is not None:
            starts.append(progress.received.start)
            if progress.has_advanced and not progress.received.start.ignores_commits:
                consumer.committed_topics.add(reading.topic)
                return True
    if consumer.client.tries_commits(consumer.group, reading.topic):
        return True
    # The group may have offsets from an earlier run, although this run never commits. Its output shows that it is working.
    has_output = any(consumer.client.instance.written_ms > start.at_ms + WRITING_MS for start in starts)
    return reading.has_commits and not has_output
