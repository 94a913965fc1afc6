"""Judges a consumer that leaves records waiting: whether it is stuck or has stopped, where, and whether that is certain.

The status and the finding both put the same :class:`Stoppage` into words.
"""

from collections.abc import Callable, Iterator
from typing import Final

from kafkalab.analysis.applications.evidence.relevance import held_topic
from kafkalab.analysis.applications.measured import PollEvidence
from kafkalab.analysis.applications.parts import separate_groups
from kafkalab.analysis.applications.pauses import Pauses
from kafkalab.analysis.applications.polling import follow_polls, poll_evidence
from kafkalab.analysis.applications.state import Consumer, Instance, Progress, Reading, Stoppage, TrackedClient
from kafkalab.analysis.applications.suspects import Suspects
from kafkalab.analysis.applications.verdicts import MAY_COME_BACK, MAY_TAKE_TURNS, judge_stall
from kafkalab.analysis.guesses import guess
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.frameworks import connector_of
from kafkalab.engine.telemetry.levels import PartitionKey
from kafkalab.engine.telemetry.share import InFlightKey
from kafkalab.engine.telemetry.view import LevelView

STEADY_MS_MIN: Final = 60_000
"""A consumer that ran for this long without a break was not a batch or a test. Nor is a connector's task."""
SHUTDOWN_MS_MAX: Final = 30_000
"""How long a process that is shutting down may outlive its consumer. It is the grace period that Kubernetes gives by default."""


class StoppageJudge:
    """Updates ``Consumer.stoppages`` once the consumer's pace and presence are known.

    :param prefetches: whether a client's library keeps fetching while the application is not polling.
    """

    def __init__(self, view: LevelView, suspects: Suspects, pauses: Pauses, prefetches: Callable[[TrackedClient], bool]) -> None:
        self._view = view
        self._suspects = suspects
        self._pauses = pauses
        self._prefetches = prefetches

    def judge(self, consumer: Consumer, now_ms: float) -> None:
        follow_polls(consumer, now_ms, prefetches=self._prefetches(consumer.client))
        consumer.stoppages = sorted(filter(None, self._stoppages(consumer, now_ms)), key=_likelihood, reverse=True)
        if any(stoppage.status != "ok" for stoppage in consumer.stoppages):
            consumer.client.instance.halted_ms = now_ms

    def _stoppages(self, consumer: Consumer, now_ms: float) -> Iterator[Stoppage | None]:
        if self._pauses.known_pause(consumer.client.instance):
            return
        for reading, partitions in consumer.readings.items():
            if consumer.presence.has_stopped:
                yield self._stop(consumer, reading, partitions, now_ms)
            elif consumer.client.instance.is_alive:
                yield self._stall(consumer, reading, partitions, now_ms) or self._passed_over(reading, partitions)

    def _stop(self, consumer: Consumer, reading: Reading, partitions: list[Progress], now_ms: float) -> Stoppage | None:
        presence = consumer.presence
        waiting = [progress for progress in partitions if progress.known_lag]
        application = consumer.client.instance.application
        if not waiting or not any(_has_outlived(instance, consumer) for instance in application.instances):
            return None
        if consumer.group in separate_groups(application):
            # The clients that are still connected may belong to other programs, so this group counts as exited.
            return None
        suspect = self._suspects.main(reading, partitions, looks_back=True)
        was_steady = presence.last_ms - presence.since_ms >= STEADY_MS_MIN
        may_be_shutting_down = now_ms - presence.last_ms < SHUTDOWN_MS_MAX
        is_certain = bool(connector_of(consumer.client.id)) or (was_steady and not may_be_shutting_down)
        if suspect.inspection.odd is None:
            suspect = self._suspects.main(reading, waiting)
        return Stoppage("stopped", reading, waiting, suspect, "" if suspect.has_failed or is_certain else MAY_COME_BACK)

    def _stall(self, consumer: Consumer, reading: Reading, partitions: list[Progress], now_ms: float) -> Stoppage | None:
        late = [progress for progress in partitions if progress.wait is not None and progress.wait.is_late]
        if not late:
            return None
        stalled = [progress for progress in late if progress.wait is not None and progress.wait.is_stalled]
        suspect = self._suspects.main(reading, late)
        if stalled and not suspect.is_adjacent:
            # A library that commits before processing has already committed the record, which may be the last of its partition.
            is_only_part = any(progress.wait is not None and progress.wait.is_overtaken for progress in stalled)
            suspect = self._suspects.main(reading, late if is_only_part else partitions, looks_back=True)
        if stalled and not suspect.is_adjacent and all(_may_be_done(consumer, reading, progress) for progress in stalled):
            return Stoppage("ok", reading, stalled, suspect, "")
        rhythm = consumer.pace.topics[reading.topic].rhythm
        has_lost_locks = reading.is_shared and rhythm.is_known and any(self._has_lost_locks(consumer, reading, each) for each in stalled)
        waits = [progress.wait for progress in late if progress.wait is not None]
        polls = poll_evidence(consumer, waits)
        if polls is not None and polls.is_polling:
            doubt = self._doubt_while_polling(consumer, reading, stalled, now_ms)
        else:
            doubt = self._doubt(consumer, reading, stalled, polls, now_ms)
        stall = judge_stall(rhythm, waits, has_proof=suspect.is_adjacent or has_lost_locks, doubt=doubt)
        if stall is None:
            return None
        return Stoppage("stuck", reading, late, suspect, self._pauses.doubt(consumer.client.instance, now_ms) or guess(stall.doubt), polls)

    def _passed_over(self, reading: Reading, partitions: list[Progress]) -> Stoppage | None:
        """Report a partition whose wait the pace keeps forgiving, because the consumer has a backlog in another one."""
        left_out = [progress for progress in partitions if progress.wait is not None and progress.wait.is_left_out]
        if not left_out or reading.is_shared:
            return None
        return Stoppage("stuck", reading, left_out, self._suspects.main(reading, left_out), guess(MAY_TAKE_TURNS))

    def _doubt(self, consumer: Consumer, reading: Reading, stalled: list[Progress], polls: PollEvidence | None, now_ms: float) -> str:
        """Return the harmless explanation for a consumer that does not poll, or is not known to, if its fetches and writes allow one."""
        if not reading.is_shared and any(progress.may_be_at_first_record for progress in stalled):
            return translatable("Its handler may be blocked at its first records, or it may be busy or have finished.")
        is_commit = consumer.pace.topics[reading.topic].is_commit
        holds_records = any(self._holds_records(consumer, progress, now_ms) for progress in stalled)
        if polls is not None and not (is_commit and holds_records):
            return translatable("It may be blocked, or it may be busy with a long task or have finished.")
        if not is_commit:
            return translatable("Only its fetches show its progress, so it may also be busy, or have paused or finished.")
        if not holds_records:
            return translatable("It no longer fetches from there. It may have stopped polling, or have paused the partition on purpose.")
        return _doubt_from_writes(consumer, stalled, now_ms)

    def _doubt_while_polling(self, consumer: Consumer, reading: Reading, stalled: list[Progress], now_ms: float) -> str:
        """Return the harmless explanation for a consumer that polls, if its fetches and writes allow one."""
        if not any(progress.is_fetched(now_ms) for progress in stalled):
            if any(progress.uncommitted for progress in stalled):
                return translatable("It no longer fetches from there, so it has paused the partition or is working through what it has.")
            return translatable("It no longer fetches from there, so it has probably paused the partition.")
        holds_records = any(self._holds_records(consumer, progress, now_ms) for progress in stalled)
        if not (consumer.pace.topics[reading.topic].is_commit and holds_records) or any(each.may_be_at_first_record for each in stalled):
            return translatable("It may commit later, or may have paused the partition.")
        return _doubt_from_writes(consumer, stalled, now_ms)

    def _has_lost_locks(self, consumer: Consumer, reading: Reading, progress: Progress) -> bool:
        """Whether a share consumer has kept its latest records until their acquisition locks expired."""
        partition = self._view.get(PartitionKey(reading.topic, progress.partition))
        if partition is None or progress.received is None:
            return False
        in_flight = self._view.get(InFlightKey(partition.leader, reading.group, reading.topic, progress.partition))
        setbacks = () if in_flight is None else in_flight.setbacks
        expired = (setback for setback in setbacks if setback.cause == "expired" and setback.client_id == consumer.client.id)
        return any(setback.at_ms > progress.received.at_ms for setback in expired)

    def _holds_records(self, consumer: Consumer, progress: Progress, now_ms: float) -> bool:
        """Whether the consumer has records that it has not finished, and shows no sign of having paused their partition."""
        if progress.received is None:
            # The client's fetches cannot be told from those for another group.
            return any(reading.is_ambiguous for reading in consumer.client.instance.application.readings.values())
        has_paused = not progress.is_fetched(now_ms) and self._prefetches(consumer.client)
        return bool(progress.uncommitted) and not has_paused


def _likelihood(stoppage: Stoppage) -> tuple[bool, bool, int]:
    """Rate a topic as the one in which the handler is. A blocked handler stalls all of its consumer's topics."""
    suspect = stoppage.suspect
    is_held = held_topic(suspect.progress.client.instance) == stoppage.reading.topic
    first_records = sum(len(progress.uncommitted) for progress in stoppage.partitions if progress.may_be_at_first_record)
    return is_held, suspect.inspection.odd is not None, first_records


def _doubt_from_writes(consumer: Consumer, stalled: list[Progress], now_ms: float) -> str:
    is_overtaken = any(progress.wait is not None and progress.wait.is_overtaken for progress in stalled)
    if consumer.is_writing(now_ms) and not is_overtaken:
        return translatable("It still writes records, so it may be working through a long batch.")
    return ""


def _has_outlived(instance: Instance, consumer: Consumer) -> bool:
    """Whether an instance that is still alive ran the consumer, or was in its group with it."""
    if not instance.is_alive or instance.started_ms > consumer.presence.last_ms:
        return False
    return instance is consumer.client.instance or any(client.latest_session(consumer.group) for client in instance.clients.values())


def _may_be_done(consumer: Consumer, reading: Reading, progress: Progress) -> bool:
    if progress.known_lag != 1:
        return False
    return not reading.is_exact or (progress.is_off_by_one and not consumer.pace.has_caught_up)
