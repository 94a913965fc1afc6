"""Feeds a recorded run to the judges, and collects what they say about each service."""

import math
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from operator import itemgetter
from typing import Final, NamedTuple
from unittest.mock import patch

from kafkalab.analysis.applications import tracker
from kafkalab.analysis.applications.polled.lookups import find_waiting_record
from kafkalab.analysis.applications.polled.state import Lookup, Position
from kafkalab.analysis.findings.examiner import Examiner
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, GroupStatusKey
from kafkalab.client.metadata import ClusterMetadata
from kafkalab.cluster.attached.rounds import Round
from kafkalab.cluster.attached.statuses import FETCH_INTERVAL_S, StatusKeeper
from kafkalab.cluster.watchers.findings import ROUND_S
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import iter_headers
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.identity import summary_name
from kafkalab.engine.telemetry.view import LevelView
from tests.conformance.status.run import Sample, sample_of
from tests.replays.run_file import RecordedRun, Subject

INPUTS: Final = ("requests", "events", "gauges", "ledger")


class PolledSample(NamedTuple):
    at_s: float
    status: GroupStatus


def replay_local(run: RecordedRun, delayed: str = "") -> dict[str, list[Sample]]:
    """Return each service's status after every round, with wall-clock times.

    :param delayed: the one of :data:`INPUTS` that arrives a round late.
    """
    examiner = Examiner()
    samples: dict[str, list[Sample]] = {subject.name: [] for subject in run.subjects}
    for now_ms in examined_rounds(examiner, run, delayed):
        for subject, sample in _local_samples(examiner, run.subjects, now_ms):
            samples[subject.name].append(sample)
    return samples


def examined_rounds(examiner: Examiner, run: RecordedRun, delayed: str = "") -> Iterator[float]:
    """Give the examiner each round's inputs, and then yield the round's time."""
    requests = [inputs.requests for inputs in run.local_inputs]
    no_requests = requests[0]._replace(finished=(), matches=())
    rounds = zip(
        _late(requests, no_requests, is_late=delayed == "requests"),
        _late([frame.events for frame in run.local_frames], (), is_late=delayed == "events"),
        _late([frame.levels for frame in run.local_frames], {}, is_late=delayed == "gauges"),
        _late([inputs.ledger for inputs in run.local_inputs], (), is_late=delayed == "ledger"),
        run.local_frames,
        run.local_inputs,
        strict=True,
    )
    exited_pids: set[int] = set()
    for update, events, levels, ledger, frame, inputs in rounds:
        exited_pids.update(inputs.exited_pids)
        with patch.object(tracker, "is_process_alive", lambda pid: pid not in exited_pids):
            examiner.examine(update, events, levels, frame.at_ms, ledger)
        yield frame.at_ms


def _late[T](items: Sequence[T], nothing: T, *, is_late: bool) -> Sequence[T]:
    return [nothing, *items[:-1]] if is_late else items


def _local_samples(examiner: Examiner, subjects: Sequence[Subject], now_ms: float) -> Iterator[tuple[Subject, Sample]]:
    summaries = examiner.summaries()
    findings = examiner.findings()
    for subject in subjects:
        summary = next((each for each in summaries.values() if _describes(each, subject)), None)
        if summary is None:
            continue
        own = tuple(each for each in findings if summary_name(each.application, each.group, summaries) == summary.name)
        # A round looks up processes, and publishes its result, some time after it began.
        index = min(bisect_left(subject.truths, now_ms + ROUND_S * 1000, key=itemgetter(0)), len(subject.truths) - 1)
        _, truth = subject.truths[index]
        yield subject, sample_of(summary, now_ms / 1000, truth)._replace(findings=own)


def _describes(summary: ApplicationSummary, subject: Subject) -> bool:
    return summary.name in subject.summary_names if subject.summary_names else subject.group in summary.groups


class _RecordedLogs:
    """Stands in for ``RecordFinder``. It returns only the batches that existed at the time of the round."""

    def __init__(self, logs: Mapping[TopicPartition, bytes], view: LevelView) -> None:
        self._logs = logs
        self._view = view

    def keep_only(self, positions: Sequence[Position]) -> None:
        pass

    def look_up(self, leader: int, positions: Sequence[Position]) -> dict[Position, Lookup]:
        recorded = (each for each in positions if (each.topic, each.partition) in self._logs)
        return {each: find_waiting_record(self._batches(each), (), each.offset) for each in recorded}

    def _batches(self, position: Position) -> bytes:
        log = self._logs[position.topic, position.partition]
        replica = self._view.leader_replica(position.topic, position.partition)
        if replica is None:
            return b""
        end = replica.high_watermark if replica.last_stable_offset < 0 else replica.last_stable_offset
        return log[: next((at for at, header in iter_headers(log) if header.base_offset >= end), len(log))]


def replay_polled(run: RecordedRun) -> dict[str, list[PolledSample]]:
    """Return the status of each service's group after every round in which an attached cluster knew the group."""
    hub = TelemetryHub()
    keeper = StatusKeeper(hub)
    levels = {}
    fetched_ms = -math.inf
    samples: dict[str, list[PolledSample]] = {subject.name: [] for subject in run.subjects}
    for frame, inputs in zip(run.polled_frames, run.polled_inputs, strict=True):
        levels = {key: level for key, level in (levels | frame.levels).items() if level is not None}
        metadata = ClusterMetadata(None, -1, dict.fromkeys(inputs.broker_ids), {})
        keeper.take_round(Round(frame.at_ms, metadata, levels, inputs.groups_read, inputs.members_read, inputs.partitions_read))
        is_due = frame.at_ms - fetched_ms >= FETCH_INTERVAL_S * 1000
        if is_due and keeper.fetch_once(_RecordedLogs(run.logs, LevelView(levels))):
            fetched_ms = frame.at_ms
        statuses = hub.levels()
        for subject in run.subjects:
            if (status := statuses.get(GroupStatusKey(subject.group))) is not None:
                samples[subject.name].append(PolledSample(frame.at_ms / 1000, status))
    return samples
