"""Decides an application's status, and gives the reason. The status is that of its worst partition or finding."""

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from kafkalab.analysis.applications.consumers import REBALANCING, offline_reason, rebalance_reason
from kafkalab.analysis.applications.evidence.relevance import held_topic
from kafkalab.analysis.applications.faults import AT_WORK_WITHIN_MS, RECOVERY_MS, Faults
from kafkalab.analysis.applications.identities import CANNOT_TELL_APART, may_be_several_programs
from kafkalab.analysis.applications.polling import describe_gap, may_be_held_at_end
from kafkalab.analysis.applications.progress import Role
from kafkalab.analysis.applications.state import Application, Consumer, Instance, Reading, Stoppage, Verdict
from kafkalab.analysis.applications.verdicts import urgency
from kafkalab.analysis.applications.wording import format_duration
from kafkalab.analysis.proof import place_of
from kafkalab.analysis.telemetry.runs import KILLED_STATUS
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.levels import GroupLevel

CRASH_LOOP_EXITS: Final = 2
CRASH_LOOP_MS: Final = 60_000
"""A container that has run for this long has left its crash loop."""


def judge(application: Application, groups: Mapping[str, GroupLevel], faults: Faults, now_ms: float) -> Verdict:
    if not application.is_alive:
        return _exited(application, faults)
    if faults.lacks_relay and application.latest.is_watched_container and not application.latest.connections:
        return Verdict("waiting", translatable("Its container is running, but a relay to the cluster is gone."))
    problems = list(_problems(application, groups, faults, now_ms))
    if all(faults.pauses.known_pause(instance) for instance in application.instances if instance.is_alive):
        # What is known outranks what was timed.
        problems = list(faults.pauses.verdicts(application)) or problems
    if any(each.status == "waiting" for each in problems):
        # While it is held up, its speed says nothing about it.
        problems = [each for each in problems if each.status != "falling-behind"]
    verdict = min(problems, key=lambda each: urgency(each.status, is_certain=each.is_certain), default=None)
    verdict = verdict or _possible_outage(application, faults) or _ok(application)
    if faults.is_overloaded and verdict.status != "failing" and not (verdict.status == "stuck" and verdict.is_certain):
        verdict = _doubted(
            verdict, translatable("KafkaLab is short of CPU time, so it cannot tell a slow application from a slow machine.")
        )
    verdict = faults.pauses.noted(verdict, application)
    if may_be_several_programs(application):
        return _doubted(verdict, CANNOT_TELL_APART)
    return verdict


def _doubted(verdict: Verdict, doubt: str) -> Verdict:
    return verdict._replace(reason=joined((verdict.reason, doubt), " "), is_certain=False) if doubt else verdict


def _problems(application: Application, groups: Mapping[str, GroupLevel], faults: Faults, now_ms: float) -> Iterator[Verdict]:
    yield from faults.pauses.verdicts(application)
    yield from application.causes
    yield from _crash_loop(application, now_ms)
    if application.is_running and (rule := faults.rule_against(application.name, now_ms, application.service)) is not None:
        yield Verdict("waiting", translatable("Rule {rule} is disrupting its {api} requests.").format(rule=rule.rule_id, api=rule.api))
    for consumer in application.consumers.values():
        yield from _consumer_problems(consumer, now_ms)
        if _is_held_at_end(consumer, faults, now_ms):
            doubt = translatable("Its handler may be blocked at the last records that it received, or it may be busy or have finished.")
            yield _doubted(Verdict("stuck", describe_gap(consumer)), doubt)
    if faults.down and _is_cut_off(application, faults):
        yield Verdict("waiting", translatable("It has had no connection since a node went down."))
    if application.is_running:
        # A member that is joining for the first time has no partitions yet, so it is not among the consumers.
        for group in application.assignments:
            if groups[group].state in REBALANCING:
                yield Verdict("waiting", rebalance_reason(group))
    if application.is_running or _has_lost_connections(application):
        for topic, partition in faults.offline_outputs(application):
            yield Verdict("waiting", offline_reason(topic, partition))


def _crash_loop(application: Application, now_ms: float) -> Iterator[Verdict]:
    """A restart policy starts a failed container again at once, so it is rarely seen as exited."""
    latest = application.latest
    if not latest.is_watched_container or latest.has_connected or now_ms - latest.started_ms > CRASH_LOOP_MS:
        return
    earlier = [each for each in application.instances if each is not latest and each.run_id == latest.run_id][-CRASH_LOOP_EXITS:]
    if len(earlier) == CRASH_LOOP_EXITS and all(each.has_failed or each.ran_out_of_memory for each in earlier):
        text = translatable("Its container keeps exiting and restarting. The latest exit status was {status}.")
        yield Verdict("failing", text.format(status=earlier[-1].exit_status))


def _has_lost_connections(application: Application) -> bool:
    """Whether a process no longer counts as running only because it could not reconnect, as when its only broker is down."""
    return not application.is_running and any(each.is_alive and not each.has_disconnected for each in application.instances)


def _possible_outage(application: Application, faults: Faults) -> Verdict | None:
    """Return the verdict on an application that has used a partition which is now offline. Its attempts would reach no broker."""
    if not faults.down or (application.consumers and not _has_lost_connections(application)):
        return None
    for instance in application.instances:
        if instance.is_alive and (offline := next(faults.offline_partitions(instance), None)) is not None:
            doubt = translatable("It may be waiting for that partition, or may have nothing to do.")
            return _doubted(Verdict("waiting", offline_reason(*offline)), doubt)
    return None


def _is_held_at_end(consumer: Consumer, faults: Faults, now_ms: float) -> bool:
    """Whether only the gap in its polls shows that a consumer may hang. With auto-commit, a hang at the last record leaves no lag."""
    if not consumer.polling.is_held_at_end or consumer.stoppages or consumer.obstacle or consumer.presence.last_ms < now_ms:
        return False
    return not faults.down and not faults.excuses(consumer.client.instance.application.name, now_ms - RECOVERY_MS)


def _is_cut_off(application: Application, faults: Faults) -> bool:
    """Whether an application was at work when a node failed, and has no connection left. It may know only that node's address."""
    instance = application.latest
    since_ms = faults.failed_ms - AT_WORK_WITHIN_MS
    if instance.connections or instance.last_ms < since_ms:
        return False
    sessions = (session for client in instance.clients.values() for session in client.sessions)
    return any(session.has_joined and not session.has_left and session.ended_ms >= since_ms for session in sessions)


def _consumer_problems(consumer: Consumer, now_ms: float) -> Iterator[Verdict]:
    for stoppage in consumer.stoppages:
        if stoppage.status != "ok":
            reason = joined((_stoppage_reason(consumer, stoppage, now_ms), stoppage.assessment), " ")
            yield Verdict(stoppage.status, reason, is_certain=not stoppage.doubt)
    if consumer.obstacle:
        yield Verdict("waiting", consumer.obstacle)
    for reading in consumer.growth:
        text = translatable("Records arrive in {topic} faster than it processes them, and its lag has grown to {lag:,}.")
        yield Verdict("falling-behind", text.format(topic=reading.topic, lag=consumer.lag_on(reading)))


def _stoppage_reason(consumer: Consumer, stoppage: Stoppage, now_ms: float) -> str:
    topic = stoppage.reading.topic
    lag = consumer.lag_on(stoppage.reading)
    if stoppage.status == "stopped":
        text = translatable("It no longer consumes {topic} in group {group}, and has a lag of {lag:,}.")
        return text.format(topic=topic, group=consumer.group, lag=lag)
    if consumer.pace.topics[topic].is_commit:
        text = translatable("It has committed no new offset for {partition} in {span}, and has a lag of {lag:,} on {topic}.")
    elif not lag:
        text = translatable("It has stopped fetching {partition}, and has not committed the records that it received.")
    else:
        text = translatable("It has fetched no new records from {partition} in {span}, and has a lag of {lag:,} on {topic}.")
    span = format_duration(stoppage.stalled_ms(now_ms), is_growing=True)
    return text.format(partition=f"{topic}-{stoppage.suspect.progress.partition}", span=span, lag=lag, topic=topic)


def _ok(application: Application) -> Verdict:
    """Say what an application without a problem is doing. The least reassuring of the statements that hold is chosen."""
    consumers = [consumer for consumer in application.consumers.values() if consumer.client.instance.ended_ms is None]
    if not application.latest.has_connected:
        return Verdict("ok", translatable("It has not connected to this cluster since its latest start."), is_certain=False)
    nothing_yet = Verdict("ok", translatable("It has not sent or received records yet."))
    if application.milestones <= {"connected", "authenticated"}:
        return nothing_yet
    if doubt := next(_doubts(application, consumers), ""):
        return Verdict("ok", doubt, is_certain=False)
    reason = next(_reassurances(application, consumers), "")
    return Verdict("ok", reason) if reason else nothing_yet


def _doubts(application: Application, consumers: Sequence[Consumer]) -> Iterator[str]:
    """Yield what keeps KafkaLab from saying that the application keeps up."""
    lag = application.known_lag
    present = [consumer for consumer in consumers if consumer.presence.last_ms == application.refreshed_ms]
    yield from _repeated_failures(application)
    if any(wait.is_delayed for consumer in present for wait in consumer.pace.waits()):
        if lag:
            yield translatable("It has a lag of {lag:,}, and has not made progress lately. It may be busy, or stuck.").format(lag=lag)
        else:
            yield translatable("It has not made progress since it fetched its first records. It may be busy, or stuck.")
    for consumer in filter(may_be_held_at_end, present):
        doubt = translatable("It may be waiting inside one long poll(), or be busy or blocked at the last records that it received.")
        yield joined((describe_gap(consumer), doubt), " ")
    for reading in _readings_with(consumers, Role.UNKNOWN):
        text = translatable("It read {topic} without joining a group, and has left records unread. It may have finished, or may come back.")
        if any(held_topic(consumer.client.instance) == reading.topic for consumer in consumers):
            text = translatable("It reads {topic} without a group, and has stopped fetching with records unread. It may be busy, or stuck.")
        yield text.format(topic=reading.topic)
    for consumer in application.consumers.values():
        if application.is_running and consumer.client.instance.has_exited and consumer.presence.has_stopped:
            for reading in filter(consumer.lag_on, consumer.readings):
                text = translatable("An instance that read {topic} in group {group} has exited, and no other has taken over its records.")
                yield text.format(topic=reading.topic, group=consumer.group)
    for consumer in present:
        for reading, partitions in consumer.readings.items():
            topic = consumer.pace.topics.get(reading.topic)
            if topic is None or reading.is_shared or all(progress.is_standalone for progress in partitions):
                continue
            if not topic.is_commit and any(progress.uncommitted for progress in partitions):
                text = translatable("It has fetched records from {topic} and has not committed them, so it may not have processed them.")
                yield text.format(topic=reading.topic)
            elif topic.is_commit and not topic.rhythm.is_known and consumer.lag_on(reading):
                yield translatable("It has a lag of {lag:,}, and has not committed often enough to show whether it keeps up.").format(
                    lag=lag
                )


def _repeated_failures(application: Application) -> Iterator[str]:
    """Yield the positions that its exceptions keep naming, but not yet for long enough to be a finding."""
    for instance in application.instances:
        for position, mentions in instance.printed.mentions.items():
            if instance.is_alive and mentions.is_ongoing(application.refreshed_ms):
                text = translatable("It has repeatedly printed {exception} for {place}. It may be retrying, or stuck.")
                yield text.format(exception=mentions.type, place=place_of(position))


def _reassurances(application: Application, consumers: Sequence[Consumer]) -> Iterator[str]:
    """Yield what is known to be true of the application, most informative first."""
    lag = application.known_lag
    present = [consumer for consumer in consumers if consumer.presence.last_ms == application.refreshed_ms]
    away = [consumer for consumer in application.consumers.values() if consumer not in present]
    for reading in _readings_with(away, Role.BATCHES):
        if lag and reading.has_commits:
            text = translatable("Its consumer of {topic} has left, but has come back before. It has a lag of {lag:,}.")
            yield text.format(topic=reading.topic, lag=lag)
    if not application.is_running:
        yield translatable("Its process is running, but it has closed its connections.")
    if consumers and not present:
        if application.latest.pid is None:
            yield translatable("It is still connected, but its consumer has left.")
        else:
            yield translatable("Its process is running, but its consumer has left.")
    yield from _progress_reports(present, lag)
    if any(instance.ended_ms is None and instance.written_ms > 0 for instance in application.instances):
        # Records that fail in the client never reach a broker, so this says nothing about all of its records.
        yield translatable("It has written records.")
    if lag:
        yield translatable("It has a lag of {lag:,}.").format(lag=lag)
    if any("fetched" in instance.milestones for instance in application.instances if instance.is_alive):
        yield translatable("No records are waiting for it.") if application.is_lag_known else translatable("It has received records.")


def _progress_reports(consumers: Sequence[Consumer], lag: int) -> Iterator[str]:
    for reading in _readings_with(consumers, Role.BATCHES):
        if not reading.has_commits:
            yield translatable("It reads {topic} in batches, and has a lag of {lag:,}.").format(topic=reading.topic, lag=lag)
    topics = [topic for consumer in consumers for topic in consumer.pace.topics.values()]
    backlogs = [topic.trend for topic in topics if lag and topic.trend.has_backlog]
    if any(trend.is_shrinking for trend in backlogs):
        yield translatable("It is working through a lag of {lag:,}.").format(lag=lag)
    # A partition that has just moved to a consumer may bring a backlog that no commit has shown yet.
    partitions = (partition for topic in topics if topic.is_commit for partition in topic.partitions.values())
    if backlogs or any(partition.wait is not None and partition.advanced_ms == -math.inf for partition in partitions):
        yield translatable("It has a lag of {lag:,}.").format(lag=lag)
    if any(consumer.committed_topics for consumer in consumers) or any(topic.is_commit and topic.rhythm.commits for topic in topics):
        yield translatable("Its commits keep up with the records that arrive.")
    for consumer in consumers:
        for reading, progress in consumer.partitions:
            if progress.received is None:
                continue
            is_browsing = progress.is_standalone and not reading.is_shared and progress.received.seek_ms is not None
            if progress.usage.role.has_lag and is_browsing:
                yield translatable("It reads parts of {topic} without joining a group.").format(topic=reading.topic)
            elif progress.usage.role.has_lag:
                yield translatable("It fetches the records that arrive.")
    for reading in _readings_with(consumers, Role.FINISHED):
        if any(progress.usage.absence is not None for progress in reading.partitions.values()):
            yield translatable("It no longer fetches {topic}, which it read without joining a group.").format(topic=reading.topic)


def _readings_with(consumers: Sequence[Consumer], role: Role) -> Iterator[Reading]:
    for consumer in consumers:
        for reading, partitions in consumer.readings.items():
            if any(progress.usage.role is role for progress in partitions):
                yield reading


def _exited(application: Application, faults: Faults) -> Verdict:
    instance = max(application.instances, key=lambda instance: instance.last_ms)
    verdict = Verdict("exited", _exit_reason(application, instance))
    offline = next(faults.offline_partitions(instance), None) if faults.down else None
    if offline is not None and instance.written_ms > 0 and not instance.has_disconnected:
        text = translatable("It had lost its connection, and {partition} had no running leader. Records that it sent later may be missing.")
        verdict = verdict._replace(reason=joined((verdict.reason, text.format(partition=str(offline))), " "))
    if instance.may_be_stray and not instance.has_exited:
        return _doubted(verdict, translatable("KafkaLab has not found its process, which may connect again."))
    return verdict


def _has_fatal_error(application: Application, instance: Instance) -> bool:
    return any(seen.instance is instance and seen.summary.latest.is_fatal for seen in application.exceptions.values())


def _exit_reason(application: Application, instance: Instance) -> str:
    if instance.was_stopped:
        ending = translatable("It was stopped")
    elif instance.ran_out_of_memory:
        ending = translatable("It ran out of memory")
    elif instance.exit_status == 0 and _has_fatal_error(application, instance):
        ending = translatable("It exited after an error had shut down Kafka Streams")
    elif instance.exit_status == KILLED_STATUS:
        ending = translatable("It exited with status 137, as a process does after kill -9 or when the system runs out of memory")
    elif instance.exit_status is not None:
        ending = translatable("It exited with status {status}").format(status=instance.exit_status)
    else:
        ending = translatable("It exited") if instance.has_exited else translatable("It closed its connections")
    if application.known_lag:
        return translatable("{ending}, and has a lag of {lag:,}.").format(ending=ending, lag=application.known_lag)
    return translatable("{ending}.").format(ending=ending)
