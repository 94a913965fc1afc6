"""Reports the records that Kafka Streams has dropped, according to its log or else to its metrics."""

from collections import defaultdict
from typing import Final

from kafkalab.analysis.applications.state import Application
from kafkalab.analysis.applications.streams_evidence import StreamsEvidence
from kafkalab.analysis.drop_reasons import reason_words
from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import NAMES_TOLD_MAX, listed, long_span
from kafkalab.analysis.findings.instances import is_same_start
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis, client_key
from kafkalab.analysis.streams_runs import run_started_ms
from kafkalab.analysis.telemetry.drops import DROPPED_RECORDS, DroppedRecord, Drops
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.common.texts import joined, translatable

COUNTER_LATE_MS_MAX: Final = 10_000
"""A counter that rises within this time after a logged drop is taken to be about that drop."""
_COUNTED: Final = "counted"


class DroppedRecords(OutcomeDiagnosis):
    """Gives one warning for each reason. It lasts until the instances that were running at the latest drop have ended."""

    kind = DROPPED_RECORDS
    lesson = "windows"
    title = translatable("Dropped records")
    advice = translatable(
        "Kafka Streams logs each reason as “Skipping record”, at the level WARN. To see the records here, run the application through "
        "KafkaLab with that level enabled."
    )

    def review(self) -> None:
        for application in self.cluster.applications.active:
            for evidence in application.streams.values():
                for drops in evidence.drops:
                    self._report_logged(application, drops, evidence.logged[drops.reason].last_ms)
                self._report_counted(application, evidence)

    def is_stale(self, finding: Finding) -> bool:
        """End the warning at a restart, which may be the fix."""
        application = self.cluster.applications.by_name.get(finding.application)
        has_restarted = application is not None and run_started_ms(application.instances) > finding.last_ms
        return has_restarted or super().is_stale(finding)

    def still_holds(self, finding: Finding) -> bool:
        return is_same_start(self.cluster.applications.by_name.get(finding.application), finding)

    def _report_logged(self, application: Application, drops: Drops, last_ms: float) -> None:
        subject = _subject(drops.group, drops.reason)
        client = self._client_with_news(application, drops.group, subject, last_ms)
        if client is None:
            return
        if counted := self._reported_client(application, _subject(drops.group, _COUNTED)):
            del self.findings[counted, _subject(drops.group, _COUNTED)]
        text = _headline(drops.group or str(client), drops)
        advice = reason_words(drops.reason).advice
        if not drops.records:
            self.report(client, text, subject=subject, group=drops.group, advice=advice)
            return
        latest = drops.records[-1]
        text = joined((text, _positions(drops), _lateness(latest)), " ")
        record = (latest.partition, latest.offset)
        self.report(client, text, subject=subject, group=drops.group, advice=advice, topic=latest.topic, record=record)

    def _report_counted(self, application: Application, evidence: StreamsEvidence) -> None:
        logs = (each for group, each in application.streams.items() if group in (evidence.group, NO_GROUP))
        logged_ms = max((drops.last_ms for each in logs for drops in each.logged.values()), default=None)
        is_output_read = bool(application.latest.run_id or application.latest.log_run_ids)
        if logged_ms is not None and (is_output_read or evidence.counted_ms <= logged_ms + COUNTER_LATE_MS_MAX):
            return
        subject = _subject(evidence.group, _COUNTED)
        client = self._client_with_news(application, evidence.group, subject, evidence.counted_ms)
        if client is None:
            return
        total = evidence.counted.total()
        if total == 1:
            count = translatable("{group} has dropped at least 1 record, according to its metrics.").format(group=evidence.group)
        else:
            count = translatable("{group} has dropped a record at least {count:,} times, according to its metrics.")
            count = count.format(group=evidence.group, count=total)
        topics = self._inputs_with_drops(evidence)
        place = translatable("The tasks that did so read {topics}.").format(topics=listed(topics)) if topics else ""
        reasons = translatable("The metrics give no reason. The usual ones are a null key or value, and a window that had already closed.")
        self.report(client, joined((count, place, reasons), " "), subject=subject, group=evidence.group)

    def _inputs_with_drops(self, evidence: StreamsEvidence) -> list[str]:
        group = self.cluster.groups.get(evidence.group)
        if group is None or group.streams is None:
            return []
        parts = (part for part in group.streams.subtopologies if evidence.counted[part.subtopology_id])
        return [topic for part in parts for topic in (*part.source_topics, *part.repartition_sources)]

    def _client_with_news(self, application: Application, group: str, subject: str, last_ms: float) -> Client | None:
        """Return the client to report, or None if nothing was dropped since the last report. All threads share one finding."""
        if reported := self._reported_client(application, subject):
            return reported if last_ms > self.findings[reported, subject].last_ms else None
        if last_ms <= self.cleared_ms:
            return None
        threads = [client for client in application.clients() if client.streams_group and group in (NO_GROUP, client.streams_group)]
        return client_key(threads[-1]) if threads else None

    def _reported_client(self, application: Application, subject: str) -> Client | None:
        return next((client for client, known in self.findings if known == subject and client.application == application.name), None)


def _subject(group: str, reason: str) -> str:
    return f"{group}/{reason}"


def _headline(name: str, drops: Drops) -> str:
    if not drops.is_exact:
        text = translatable("{name} dropped {count:,} or more records: {cause}.")
    elif drops.total == 1:
        text = translatable("{name} dropped {count:,} record: {cause}.")
    else:
        text = translatable("{name} dropped {count:,} records: {cause}.")
    return text.format(name=name, count=drops.total, cause=reason_words(drops.reason).cause)


def _positions(drops: Drops) -> str:
    shown = drops.records[-2 * NAMES_TOLD_MAX :]
    by_partition: defaultdict[str, list[str]] = defaultdict(list)
    for position in sorted(record.position for record in shown):
        by_partition[f"{position.topic}-{position.partition}"].append(str(position.offset))
    parts = []
    for partition, offsets in by_partition.items():
        part = translatable("offset {offsets} of {partition}") if len(offsets) == 1 else translatable("offsets {offsets} of {partition}")
        parts.append(part.format(offsets=", ".join(offsets), partition=partition))
    text = translatable("Its log names {records}.") if len(shown) == drops.total else translatable("The latest include {records}.")
    return text.format(records=joined(parts, "; "))


def _lateness(record: DroppedRecord) -> str:
    window = record.window
    if window is None or record.timestamp_ms is None:
        return ""
    text = translatable("The last was {lateness} behind stream time.")
    return text.format(lateness=long_span(window.stream_time_ms - record.timestamp_ms))


DIAGNOSES: Final = (DroppedRecords,)
