"""Diagnoses consumers that receive records but make no progress."""

from __future__ import annotations

import re
from collections import defaultdict
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.analysis.applications.deliveries import Inspection
from kafkalab.analysis.applications.state import Application, GroupSession, Progress, Reading
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import FINDINGS_PER_KIND_MAX, listed, seconds
from kafkalab.analysis.findings.outcome import AFTERMATH_MS, GROUP_FAILURES, REJECTIONS, OutcomeDiagnosis, client_key
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.engine.common.texts import joined, translatable
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.telemetry.findings import Finding

PARTITIONS_INSPECTED_MAX: Final = 16
_CODEC_NAMES: Final = {Codec.SNAPPY: "Snappy", Codec.LZ4: "LZ4", Codec.ZSTD: "Zstandard"}
"""The compression codecs that require an additional package in some client libraries. gzip is not listed, because every library supports
it.
"""
_RANDOM_PART: Final = re.compile(r"(?=[0-9a-f.-]*\d)[0-9a-f.-]{8,}")
_HANDLE_BAD_RECORDS: Final = translatable(
    "The consumer is probably failing to process that record. Catch the error, then skip the record or send it to a dead-letter topic."
)
_COMMIT_NEXT_OFFSET: Final = translatable(
    "Only the last record is uncommitted. If you commit offsets manually, commit the offset of the last processed record plus one."
)


def _resume_offset(progress: Progress) -> int:
    return progress.committed if progress.committed >= 0 else progress.first_offset


def _is_off_by_one(progress: Progress) -> bool:
    return progress.lag == 1 and progress.committed == progress.records_end - 1


def _commit_reports(reading: Reading, session: GroupSession) -> int:
    return sum(progress.commit_reports for progress in reading.partitions.values() if progress.session is session)


class _Basis(NamedTuple):
    """The state from which a finding about an ended group session was derived, and the earlier finding that it replaced."""

    reading: Reading
    session: GroupSession
    commit_reports: int
    replaced: Finding | None


class _ProgressDiagnosis(OutcomeDiagnosis):
    """Base class for the checks that detect stuck consumers. Each check reports at most one partition per group and topic."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._inspections: Recent[tuple[str, int, int, int], Inspection] = Recent()
        self._reported_ms: Recent[tuple[Client, str], float] = Recent()
        self._bases: Recent[tuple[Client, str], _Basis] = Recent(FINDINGS_PER_KIND_MAX)

    def _inspect(self, reading: Reading, progress: Progress) -> Inspection:
        """Inspect the record at which the consumer would resume."""
        name, offset = progress.client.instance.application.name, _resume_offset(progress)
        key = (name, reading.topic_id, progress.partition, offset)
        if key not in self._inspections:
            self._inspections[key] = self.cluster.applications.deliveries.inspect(name, reading.topic, progress.partition, offset)
        return self._inspections[key]

    def _main_suspect(self, reading: Reading, candidates: list[Progress]) -> tuple[Progress, Inspection]:
        """Choose which partition to report. Partitions that contain an unusual record take priority."""
        inspected = [(progress, self._inspect(reading, progress)) for progress in candidates[:PARTITIONS_INSPECTED_MAX]]
        return min(inspected, key=lambda pair: (pair[1].odd is None, pair[0].partition))

    def _is_new(self, reading: Reading, progress: Progress) -> bool:
        """Whether the consumer has received any records since this problem was last reported."""
        return progress.delivered_ms > self._reported_ms.get((client_key(progress.client), _subject(reading)), self.cleared_ms)

    def _report(self, reading: Reading, progress: Progress, text: str, advice: str | None, *, is_warning: bool) -> None:
        client, subject = client_key(progress.client), _subject(reading)
        self._reported_ms[client, subject] = max(other.delivered_ms for other in reading.partitions.values())
        self._keep_basis((client, subject), reading, progress.session)
        self.report(
            client,
            text,
            subject=subject,
            group=reading.group,
            topic=reading.topic,
            proof=self._inspect(reading, progress).requests,
            severity=self.graded(client, subject, is_warning=is_warning),
            advice=advice,
            setting="" if advice else None,
        )

    def _keep_basis(self, key: tuple[Client, str], reading: Reading, session: GroupSession | None) -> None:
        earlier = self._bases.pop(key, None)
        if session is not None and not session.is_active:
            replaced = earlier.replaced if earlier is not None and earlier.session is session else self.findings.get(key)
            self._bases[key] = _Basis(reading, session, _commit_reports(reading, session), replaced)

    def _withdraw_outdated(self) -> None:
        """Undo the reports that were made before a consumer's last commits were known, so that the consumer is examined again.

        Commits come from the brokers' periodic ledger reports, which can arrive after the captured request that ended the session.
        """
        for key, basis in list(self._bases.items()):
            if _commit_reports(basis.reading, basis.session) > basis.commit_reports:
                del self._bases[key]
                self._reported_ms.pop(key, None)
                self.findings.pop(key, None)
                if basis.replaced is not None:
                    self.findings[key] = basis.replaced

    def _resolve(self, reading: Reading) -> None:
        for client in {client_key(progress.client) for progress in reading.partitions.values()} if self.findings else ():
            self.resolve(client, _subject(reading))


def _subject(reading: Reading) -> str:
    return f"{reading.group} {reading.topic}"


class NoProgress(_ProgressDiagnosis):
    """Detects a consumer that has lag but whose committed offset is not advancing."""

    kind = "no-progress"
    title = translatable("Consumer not making progress")
    advice = translatable("Check whether the consumer is blocked, has paused the partition, or has stopped polling or committing.")
    lasts_ms = 0
    explains = ("never-commits",)
    explained_by = (*REJECTIONS, *GROUP_FAILURES, "same-offset", "open-transaction", "throttled")
    ODD_STALL_MS: Final = 10_000
    """How long to wait before reporting a stuck consumer if the record that it is stuck on looks different from the surrounding records.
    The value is twice the usual auto-commit interval.
    """
    STALL_MS: Final = 30_000
    RECOVERY_MS: Final = 45_000
    """How long a member can keep its partitions after a fault disconnects it from its coordinator. This equals the longest default session
    timeout.
    """

    def review(self) -> None:
        for reading, partitions in self.group_readings():
            stalled = [progress for progress in partitions if self._stalled_ms(reading, progress) >= self.ODD_STALL_MS]
            if stalled:
                self._examine(reading, stalled)
            elif all(not progress.lag or progress.stalled_since_ms is not None for progress in partitions):
                if self._undisturbed_ms(reading) >= self.STALL_MS:
                    self._resolve(reading)

    def _stalled_ms(self, reading: Reading, progress: Progress) -> float:
        if progress.stalled_since_ms is None:
            return -1.0
        stalled_ms = self.cluster.now_ms - max(progress.stalled_since_ms, self.cleared_ms)
        return min(stalled_ms, self._undisturbed_ms(reading))

    def _undisturbed_ms(self, reading: Reading) -> float:
        """Return how long the group has been able to consume without interruption by a fault or a rebalance."""
        return min(self.cluster.calm_ms - self.RECOVERY_MS, self.cluster.stable_ms(reading.group))

    def _examine(self, reading: Reading, stalled: list[Progress]) -> None:
        progress, inspection = self._main_suspect(reading, stalled)
        odd, stalled_ms = inspection.odd, self._stalled_ms(reading, progress)
        is_at_odd_record = odd is not None and odd.offset == progress.committed
        # Check for progress in any partition, because a slow consumer may be processing one partition's records while its other partitions
        # wait.
        is_busy = self.cluster.now_ms - progress.client.instance.advanced_ms < min(stalled_ms, self.STALL_MS) / 2
        if is_busy:
            is_stuck = is_at_odd_record and stalled_ms >= self.STALL_MS
        else:
            is_stuck = is_at_odd_record or stalled_ms >= self.STALL_MS
        # Ignore a lag of 1 if the lag is only an estimate, because the remaining offset may be a transaction marker.
        if not is_stuck or (progress.lag == 1 and not reading.is_exact):
            return
        text = translatable("{client} has been stuck at offset {offset} of {partition} for {span}, with a lag of {lag:,}.").format(
            client=client_key(progress.client),
            offset=progress.stalled_offset,
            partition=f"{reading.topic}-{progress.partition}",
            span=seconds(stalled_ms // 10_000 * 10_000),
            lag=progress.lag,
        )
        if odd is not None:
            self._report(reading, progress, joined((text, odd.description), " "), _HANDLE_BAD_RECORDS, is_warning=is_at_odd_record)
        else:
            self._report(reading, progress, text, _COMMIT_NEXT_OFFSET if _is_off_by_one(progress) else None, is_warning=False)


class QuitsAfterBatch(_ProgressDiagnosis):
    """Detects a group member that stops right after receiving records and appears to have failed while processing them."""

    kind = "quits-after-batch"
    title = translatable("Stopped after fetching a batch")
    advice = translatable(
        "Check the consumer's log for an error. If the consumer was meant to stop, commit its offsets and close it before the "
        "application exits."
    )
    explains = ("never-commits",)
    explained_by = (*REJECTIONS, "max-poll-interval", "missed-heartbeats", "same-instance-id", "same-offset", "no-progress")
    WITHIN_MS: Final = 3_000

    def review(self) -> None:
        self._withdraw_outdated()
        if self.cluster.calm_ms < AFTERMATH_MS:
            return
        for reading, partitions in self.group_readings():
            if abandoned := [progress for progress in partitions if self._is_abandoned(progress) and self._is_new(reading, progress)]:
                self._examine(reading, abandoned)
            elif all(progress.committed >= progress.records_end for progress in partitions):
                self._resolve(reading)

    def _is_abandoned(self, progress: Progress) -> bool:
        session = progress.session
        if session is None or not session.has_joined or not (session.has_left or progress.client.instance.has_exited):
            return False
        return session.ended_ms - progress.delivered_ms <= self.WITHIN_MS and _resume_offset(progress) < progress.records_end

    def _examine(self, reading: Reading, abandoned: list[Progress]) -> None:
        progress, inspection = self._main_suspect(reading, abandoned)
        assert progress.session is not None
        offset, odd = _resume_offset(progress), inspection.odd
        has_advanced = any(other.committed > other.first_offset >= 0 for other in reading.partitions.values())
        text = translatable(
            "{client} received the record at offset {offset} of {partition}, then immediately stopped without committing the offset."
        ).format(client=client_key(progress.client), offset=offset, partition=f"{reading.topic}-{progress.partition}")
        if odd is not None and (odd.offset == offset or not has_advanced):
            self._report(reading, progress, joined((text, odd.description), " "), _HANDLE_BAD_RECORDS, is_warning=odd.offset == offset)
        elif inspection.codec in _CODEC_NAMES and progress.requested_offset <= offset == progress.last_fetch_offset:
            codec = _CODEC_NAMES[inspection.codec]
            text = joined((text, translatable("That batch is compressed with {codec}.").format(codec=codec)), " ")
            advice = translatable(
                "Check that the client library supports this compression codec. Some libraries need an additional package."
            )
            self._report(reading, progress, text, advice, is_warning=False)
        elif not has_advanced and not progress.session.has_left and progress.last_fetch_offset == progress.first_offset:
            self._report(reading, progress, text, None, is_warning=False)


class LagAtExit(_ProgressDiagnosis):
    """Detects a consumer that still has lag when it exits, either because it stalled or because its commits are off by one.

    The stall threshold is shorter than for running consumers, because a consumer that has exited can no longer catch up.
    """

    kind = "lag-at-exit"
    title = translatable("Exited with unconsumed records")
    advice = NoProgress.advice
    severity = "hint"
    explained_by = (*NoProgress.explained_by, "no-progress", "quits-after-batch", "same-records-each-start", "commits-backwards")
    STALL_MS: Final = 7_000
    """The usual auto-commit interval, plus a margin."""

    def review(self) -> None:
        self._withdraw_outdated()
        for reading, partitions in self.group_readings():
            committed = [progress for progress in partitions if progress.committed >= 0]
            if not any(progress.lag for progress in committed):
                self._resolve(reading)
            elif reading.is_exact and all(progress.client.instance.has_exited for progress in committed):
                if self.cluster.calm_ms >= AFTERMATH_MS and any(self._is_new(reading, progress) for progress in committed):
                    self._examine(reading, committed)

    def _stalled_ms(self, reading: Reading, progress: Progress) -> float:
        if not progress.lag or progress.committed != progress.stalled_offset:
            return -1.0
        instance = progress.client.instance
        without_commit_ms = max(0.0, instance.last_ms - instance.advanced_ms)
        return min(progress.stalled_ms, without_commit_ms, self.cluster.stable_ms(reading.group))

    def _examine(self, reading: Reading, committed: list[Progress]) -> None:
        stalled = [progress for progress in committed if self._stalled_ms(reading, progress) >= self.STALL_MS]
        # Report off-by-one commits only after the consumer has stalled or left the group. A lag of one is not enough evidence, because a
        # correct consumer has the same lag if it is killed while processing the last record.
        has_finished = bool(stalled) or all(progress.session is not None and progress.session.has_left for progress in committed)
        is_off_by_one = has_finished and all(map(_is_off_by_one, committed))
        if not stalled and not is_off_by_one:
            return
        progress, inspection = self._main_suspect(reading, stalled or committed)
        text = translatable("{client} exited with a lag of {lag:,} on {partition}. Its committed offset stayed at {offset}.").format(
            client=client_key(progress.client),
            lag=progress.lag,
            partition=f"{reading.topic}-{progress.partition}",
            offset=progress.committed,
        )
        advice = _COMMIT_NEXT_OFFSET if is_off_by_one else self.advice
        if inspection.odd is not None:
            text, advice = joined((text, inspection.odd.description), " "), _HANDLE_BAD_RECORDS
        self._report(reading, progress, text, advice, is_warning=False)


class CommitsPastEnd(_ProgressDiagnosis):
    """Detects a consumer that exits after committing an offset past the end of the partition."""

    kind = "commits-past-end"
    title = translatable("Committed offset beyond log end")
    advice = translatable(
        "On its next run, the consumer will skip records or reset its offset. To avoid this, commit the last processed offset + 1 for"
        " each partition."
    )
    explains = ("lag-at-exit",)

    def review(self) -> None:
        for reading, partitions in self.group_readings():
            progress = next((progress for progress in partitions if self._is_past_end(reading, progress)), None)
            if progress is None:
                self._resolve(reading)
            elif progress.client.instance.has_exited and self._is_new(reading, progress):
                text = translatable("{client} committed offset {offset} for {partition}, which is past the end of that partition.").format(
                    client=client_key(progress.client), offset=progress.committed, partition=f"{reading.topic}-{progress.partition}"
                )
                self._report(reading, progress, text, None, is_warning=True)

    def _is_past_end(self, reading: Reading, progress: Progress) -> bool:
        """Whether the committed offset is past both the log end and the offsets that the client has fetched. The second check excludes
        commits that were valid until the log was truncated.
        """
        replica = self.cluster.leader_replica(reading.topic, progress.partition)
        is_calm = self.cluster.calm_ms > self.cluster.now_ms - progress.client.instance.started_ms
        return is_calm and replica is not None and progress.committed > max(replica.log_end_offset, progress.next_offset)


class SameRecordsEachStart(_ProgressDiagnosis):
    """Detects a consumer that receives the same records after each restart."""

    kind = "same-records-each-start"
    title = translatable("Records reprocessed on every start")
    advice = translatable(
        "Commit offsets after processing, or enable auto-commit (see {setting}). Close the consumer before the application exits."
    )
    setting = "enable.auto.commit"
    explains = ("never-commits", "quits-after-batch")
    explained_by = (*REJECTIONS, "max-poll-interval", "same-instance-id")
    STARTS_MIN: Final = 3
    """Report a consumer once it has started from the same offset this many times. A second start is normal after a crash, so it is reported
    only if the consumer stops again without making progress.
    """

    def review(self) -> None:
        self._withdraw_outdated()
        for reading, partitions in self.group_readings():
            repeated = [progress for progress in partitions if self._is_repeated(progress)]
            if not repeated and all(progress.committed > progress.first_offset for progress in partitions):
                self._resolve(reading)
            elif self.cluster.calm_ms >= AFTERMATH_MS and any(self._is_new(reading, progress) for progress in repeated):
                self._examine(reading, repeated)
        for application in self.cluster.applications.active:
            if application.runs > 1:
                self._examine_group_ids(application)

    def _is_repeated(self, progress: Progress) -> bool:
        if progress.starts < 2 or progress.session is None:
            return False
        if progress.ignores_commits:
            return progress.starts >= self.STARTS_MIN
        is_final = progress.session.has_left or progress.client.instance.has_exited
        return (
            progress.committed <= progress.first_offset and (is_final or progress.starts >= self.STARTS_MIN) and progress.session.has_joined
        )

    def _examine(self, reading: Reading, repeated: list[Progress]) -> None:
        progress, inspection = self._main_suspect(reading, repeated)
        text = translatable(
            "{client} started reading {partition} from offset {offset} on {count} consecutive attempts and received the same records "
            "each time."
        )
        text = text.format(
            client=client_key(progress.client),
            offset=progress.first_offset,
            partition=f"{reading.topic}-{progress.partition}",
            count=progress.starts,
        )
        advice = None
        if progress.ignores_commits:
            advice = translatable(
                "The consumer starts reading at an offset lower than the group's committed offset. Do not seek at startup unless you "
                "want to reprocess records."
            )
        elif inspection.odd is not None:
            text, advice = joined((text, inspection.odd.description), " "), _HANDLE_BAD_RECORDS
        elif _is_off_by_one(progress):
            advice = _COMMIT_NEXT_OFFSET
        is_certain = progress.starts >= self.STARTS_MIN or inspection.odd is not None
        self._report(reading, progress, text, advice, is_warning=is_certain and not progress.ignores_commits)

    def _examine_group_ids(self, application: Application) -> None:
        """Detect an application that generates a new group id on every run."""
        alike: defaultdict[tuple[str, str, int, int], list[tuple[Reading, Progress]]] = defaultdict(list)
        for reading in application.readings.values():
            pattern = _RANDOM_PART.sub("*", reading.group)
            for progress in reading.partitions.values() if pattern != reading.group else ():
                if progress.committed > progress.first_offset >= 0 and progress.delivered_ms > self.cleared_ms:
                    alike[pattern, reading.topic, progress.partition, progress.first_offset].append((reading, progress))
        for (pattern, topic, _, _), runs in alike.items():
            instances = sorted({progress.client.instance for _, progress in runs}, key=lambda instance: instance.started_ms)
            # Do not report application instances that run at the same time. They use separate groups on purpose, so that each instance
            # receives every record.
            if len(instances) < 2 or any(run.ended_ms is None or run.ended_ms > later.started_ms for run, later in pairwise(instances)):
                continue
            client = client_key(min(runs, key=lambda run: run[1].delivered_ms)[1].client)
            text = translatable("{client} used a new group for each run ({groups}), so every run read the same records from {topic}.")
            text = text.format(client=client, groups=listed(sorted(reading.group for reading, _ in runs)), topic=topic)
            advice = translatable("Use a fixed {setting} to resume from the committed offsets.")
            self.report(client, text, subject=pattern, topic=topic, severity="hint", advice=advice, setting="group.id")


DIAGNOSES: Final = (NoProgress, QuitsAfterBatch, LagAtExit, CommitsPastEnd, SameRecordsEachStart)
