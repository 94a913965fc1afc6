"""Diagnoses consumers that receive the same records after each restart."""

import re
from collections import defaultdict
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.analysis.applications.progress import Received
from kafkalab.analysis.applications.state import Application, Progress, Reading, TrackedClient, Verdict
from kafkalab.analysis.findings.culprits import unusual_sentence
from kafkalab.analysis.findings.diagnoses.progress import QuitsAfterBatch
from kafkalab.analysis.findings.diagnosis import listed
from kafkalab.analysis.findings.outcome import client_key
from kafkalab.analysis.findings.suspects import CHECK_CODEC, COMMIT_NEXT_OFFSET, HANDLE_BAD_RECORDS, RecordDiagnosis, partition_name
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.common.texts import joined, translatable

_RANDOM_PART: Final = re.compile(r"(?=[0-9a-f.-]*\d)[0-9a-f.-]{8,}")


class _StartingPoint(NamedTuple):
    group_pattern: str
    topic: str
    partition: int
    offset: int


class _Run(NamedTuple):
    group: str
    client: TrackedClient
    received: Received


class SameRecordsEachStart(RecordDiagnosis):
    """Detects a consumer that receives the same records after each restart."""

    kind = "same-records-each-start"
    lesson = "offsets"
    title = translatable("Records reprocessed on every start")
    advice = translatable(
        "Unless it fails on these records, commit offsets after processing (see {setting}). Close the consumer before the application "
        "exits."
    )
    setting = "enable.auto.commit"
    outlasts_restarts = True
    checks_later_fields = True
    STARTS_MIN: Final = 3
    """Report a consumer once it has started from the same offset this many times. A second start is normal after a crash, so it is reported
    only if the consumer stops again without making progress.
    """

    def still_holds(self, finding: Finding) -> bool:
        return finding.is_warning and self.has_not_moved(finding)

    def review(self) -> None:
        self.withdraw_outdated()
        for reading, partitions in self.group_readings():
            repeated = [progress for progress in partitions if self._is_repeated(progress) or self._fails_again(reading, progress)]
            if not repeated and all(progress.has_advanced for progress in partitions):
                self.resolve_reading(reading)
            elif any(self.is_new(reading, progress) for progress in repeated):
                self._examine(reading, repeated)
        for application in self.cluster.applications.active:
            if application.runs > 1:
                self._examine_group_ids(application)

    def _is_repeated(self, progress: Progress) -> bool:
        if progress.received is None or progress.attempts < 2 or progress.session is None:
            return False
        if progress.received.start.ignores_commits:
            return progress.attempts >= self.STARTS_MIN
        is_final = progress.session.has_left or progress.client.instance.has_exited
        return progress.session.has_joined and not progress.has_advanced and (is_final or progress.attempts >= self.STARTS_MIN)

    def _fails_again(self, reading: Reading, progress: Progress) -> bool:
        """Whether the first restart after a crash has also died, having received an unusual record."""
        if progress.received is None or progress.received.start.crashed_after_ms is None:
            return False
        if not progress.committed or progress.has_advanced or not _has_died_soon(progress):
            return False
        return self.suspects.at(reading, progress, progress.resume_offset).inspection.odd is not None

    def _examine(self, reading: Reading, repeated: list[Progress]) -> None:
        suspect = self.suspects.main(reading, repeated)
        progress = suspect.progress
        odd = suspect.inspection.odd
        assert progress.received is not None
        start = progress.received.start
        partition = partition_name(reading, progress)
        text = translatable(
            "{client} started reading {partition} from offset {offset} on {count} consecutive attempts and received the same records "
            "each time."
        )
        if start.attempts < 2:
            text = translatable("{client} was restarted, received the same records of {partition} from offset {offset}, and exited again.")
        text = text.format(client=client_key(progress.client), offset=start.offset, partition=partition, count=start.attempts)
        is_frequent = start.attempts >= self.STARTS_MIN
        # The group has committed before, so the consumer knows how to. It now dies too soon after each fetch.
        died_soon_before = start.crashed_after_ms is not None and start.crashed_after_ms <= QuitsAfterBatch.WITHIN_MS
        dies_soon = _has_died_soon(progress) or (died_soon_before and is_frequent)
        is_crashing = bool(progress.committed) and dies_soon and not progress.is_off_by_one
        advice = None
        culprit = None
        if start.ignores_commits:
            advice = translatable(
                "The consumer starts reading at an offset lower than the group's committed offset. Do not seek at startup unless you "
                "want to reprocess records."
            )
        elif odd is not None:
            culprit = self.culprit(reading, suspect)
            text = joined((text, unusual_sentence(suspect, culprit)), " ")
            advice = HANDLE_BAD_RECORDS
        elif suspect.compression:
            text = joined((text, suspect.compression), " ")
            advice = CHECK_CODEC
        elif progress.is_off_by_one:
            advice = COMMIT_NEXT_OFFSET
        elif is_crashing:
            advice = translatable("Its process ends right after it receives them. Check its log for an error with one of these records.")
        verdict = None
        if is_crashing or (is_frequent and (odd is not None or suspect.compression)):
            reason = translatable("It keeps restarting, and does not get past offset {offset} of {partition}.")
            verdict = Verdict("stuck", reason.format(offset=start.offset, partition=partition))
        is_certain = is_frequent or odd is not None or is_crashing
        self.report_at(
            reading, suspect, text, advice, is_warning=is_certain and not start.ignores_commits, verdict=verdict, culprit=culprit
        )

    def _examine_group_ids(self, application: Application) -> None:
        """Detect an application that generates a new group id on every run."""
        alike: defaultdict[_StartingPoint, list[_Run]] = defaultdict(list)
        for reading in application.readings.values():
            pattern = _RANDOM_PART.sub("*", reading.group)
            if pattern == reading.group:
                continue
            for progress in reading.partitions.values():
                received = progress.received
                if received is not None and progress.has_advanced and received.at_ms > self.cleared_ms:
                    point = _StartingPoint(pattern, reading.topic, progress.partition, received.start.offset)
                    alike[point].append(_Run(reading.group, progress.client, received))
        for point, runs in alike.items():
            instances = sorted({run.client.instance for run in runs}, key=lambda instance: instance.started_ms)
            # Instances that run at the same time use separate groups on purpose, so that each receives every record.
            if len(instances) < 2 or any(run.ended_ms is None or run.ended_ms > later.started_ms for run, later in pairwise(instances)):
                continue
            client = client_key(min(runs, key=lambda run: run.received.at_ms).client)
            text = translatable("{client} used a new group for each run ({groups}), so every run read the same records from {topic}.")
            text = text.format(client=client, groups=listed(sorted(run.group for run in runs)), topic=point.topic)
            advice = translatable("Use a fixed {setting} to resume from the committed offsets.")
            self.report(client, text, subject=point.group_pattern, topic=point.topic, severity="hint", advice=advice, setting="group.id")


def _has_died_soon(progress: Progress) -> bool:
    """Whether the reader's process exited soon after its first records, without leaving its group."""
    instance = progress.client.instance
    if progress.received is None or progress.session is None or progress.session.has_left or not instance.has_exited:
        return False
    return instance.last_ms - progress.received.start.at_ms <= QuitsAfterBatch.WITHIN_MS


DIAGNOSES: Final = (SameRecordsEachStart,)
