"""Reports what became of a record that a consumer failed on."""

from dataclasses import replace
from typing import ClassVar, Final, NamedTuple

from kafkalab.analysis.applications.failures import failed_reading, holds_failures, note_letter, writes_dead_letters
from kafkalab.analysis.applications.state import Application, Reading, Retry, Writing, entry
from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import listed
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis, client_key
from kafkalab.analysis.findings.recent import FINDINGS_PER_KIND_MAX, Recent
from kafkalab.analysis.findings.sampling import Seen
from kafkalab.analysis.findings.skipped import added, without
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import SkippedRange, SkippedRecords
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.protocol.apis import ApiKey

LASTS_MS: Final = 300_000
_CHECK_ERROR_HANDLER: Final = translatable(
    "The application writes dead letters for other records. Check why its error handler did not write one for this record."
)
_MAYBE_DROPPED: Final = translatable(
    "{client} fetched offset {offset} of {partition} at least {times} times. Group {group} then committed past it, and no dead "
    "letter was seen. Unless the last attempt succeeded, the record was dropped."
)
_GIVEN_UP: Final = translatable(
    "{client} fetched offset {offset} of {partition} at least {times} times, and its output says that it gave up. Group {group} then "
    "committed past it, and no dead letter was seen."
)
_KEEP_RECORDS: Final = translatable("To keep such records, send them to a dead-letter topic.")
SPRING_RETRIES: Final = 9
"""Spring's default error handler gives up after this many. After fewer, the last attempt has probably succeeded."""


class _Target(NamedTuple):
    topic: str
    writing: Writing


class _Forwarded(OutcomeDiagnosis):
    """Reports the latest failed record that a consumer wrote to another topic. Handling a failure is correct, so this is a hint."""

    severity = "hint"
    lasts_ms = LASTS_MS
    apis = (ApiKey.PRODUCE,)
    includes_faulted_requests = True
    is_for_retries: ClassVar[bool]

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._targets: Recent[tuple[Client, str], _Target] = Recent(FINDINGS_PER_KIND_MAX)

    def on_request(self, seen: Seen) -> None:
        applications = self.cluster.applications.by_name
        if (writer := applications.get(seen.row.application)) is None:
            return
        for topic in {part.topic for part, _ in seen.records} - {part.topic for part, _ in seen.dead_letters}:
            writer.writing(topic).has_ordinary_records = True
        for part, letter in seen.dead_letters:
            is_written = part.offset >= 0 or seen.request.acks == 0
            if letter.is_retry == self.is_for_retries and is_written and holds_failures(part.topic, writing := writer.writing(part.topic)):
                if (failed := failed_reading(applications, writer, letter)) is not None:
                    note_letter(failed[0], failed[1].group, part.topic, writing, letter, seen.at_ms)
                    self._report(seen, *failed, _Target(part.topic, writing), letter)

    def review(self) -> None:
        for key, target in list(self._targets.items()):
            if not holds_failures(*target):
                del self._targets[key]
                self.findings.pop(key, None)

    def _report(self, seen: Seen, application: Application, reading: Reading, target: _Target, letter: DeadLetter) -> None:
        origin = letter.origin or Origin(reading.topic)
        reader = next(iter(reading.partitions.values()), None)
        client = seen.client if reader is None else client_key(reader.client)
        record = (-1, -1)
        text = translatable("{client} failed on a record of {origin} and sent it to {topic}.")
        if origin.partition is not None and origin.offset is not None:
            record = origin.partition, origin.offset
            text = translatable("{client} failed on offset {offset} of {origin} and sent the record to {topic}.")
        text = text.format(client=client, offset=record[1], origin=origin._replace(offset=None), topic=target.topic)
        retry = application.retries.get(origin)
        attempts = "" if retry is None else translatable("It had fetched the record at least {times} times.").format(times=retry.times)
        # A recording without record contents redacts the placeholder that is named "key".
        error = letter.error and translatable("Error: {key}").format(key=letter.error.rstrip(".") + ".")
        subject = f"{origin.topic} {target.topic}"
        self._targets[client, subject] = target
        text = joined((text, attempts, error), " ")
        self.report(client, text, subject=subject, group=reading.group, topic=origin.topic, proof=[seen.id], record=record)


class DeadLettered(_Forwarded):
    kind = "dead-lettered"
    lesson = "dead-letters"
    title = translatable("Record sent to a dead-letter topic")
    advice = translatable("Fix the cause, then resend the dead letter to its original topic.")
    is_for_retries = False


class SentToRetryTopic(_Forwarded):
    kind = "sent-to-retry-topic"
    lesson = "dead-letters"
    title = translatable("Record sent to a retry topic")
    advice = translatable("Check the error if it keeps occurring. A retried record is processed after later records with the same key.")
    is_for_retries = True


class SkippedAfterRetries(OutcomeDiagnosis):
    """Detects a consumer that retries a record and then commits past it without writing a dead letter, as Spring does by default."""

    kind = "skipped-after-retries"
    lesson = "dead-letters"
    title = translatable("Committed past a failing record")
    advice = translatable("Check the consumer's log for the error. To keep such records, send them to a dead-letter topic.")
    lasts_ms = LASTS_MS
    REVISABLE_MAX: Final = 20
    """How many of a finding's latest records can still turn out not to be skipped."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._reported: Recent[tuple[Client, str], dict[Origin, Retry]] = Recent(FINDINGS_PER_KIND_MAX)

    def review(self) -> None:
        for key, retries in list(self._reported.items()):
            finding = self.findings.get(key)
            if finding is None or finding.skipped is None:
                del self._reported[key]
            elif any(retry.fate != "skipped" for retry in retries.values()):
                self._withdraw(key, finding.skipped)
            elif finding.advice is not _CHECK_ERROR_HANDLER and self._writes_dead_letters(key[0]):
                self.findings[key] = replace(finding, advice=_CHECK_ERROR_HANDLER)
        for application in self.cluster.applications.active:
            for place, retry in application.retries.items():
                if retry.fate == "skipped" and not retry.is_reported and retry.last_ms > self.cleared_ms:
                    retry.is_reported = True
                    self._add(Client(application.name, retry.client_id), place, retry)

    def _writes_dead_letters(self, client: Client) -> bool:
        return writes_dead_letters(self.cluster.applications.by_name.get(client.application))

    def _add(self, client: Client, place: Origin, retry: Retry) -> None:
        assert place.partition is not None and place.offset is not None
        key = (client, place.topic)
        record = SkippedRange(place.partition, place.offset, place.offset + 1)
        skipped = added(self.cluster, self.findings.get(key), retry.group, place.topic, record)
        retries = self._reported.get(key, {}) if skipped.records > 1 else {}
        entry(retries, place, lambda: retry, self.REVISABLE_MAX)
        self._reported[key] = retries
        self._report(client, place, retry, skipped)

    def _withdraw(self, key: tuple[Client, str], skipped: SkippedRecords) -> None:
        """Take back each record whose dead letter was late, or that the consumer has gone back to."""
        retries = self._reported[key]
        remaining: SkippedRecords | None = skipped
        for place, retry in list(retries.items()):
            if retry.fate != "skipped" and remaining is not None:
                assert place.partition is not None and place.offset is not None
                del retries[place]
                remaining = without(remaining, place.partition, place.offset)
        if remaining is None:
            del self.findings[key]
        elif retries:
            self._report(key[0], *next(reversed(retries.items())), remaining)
        else:
            self.findings[key] = replace(self.findings[key], skipped=remaining)

    def _report(self, client: Client, place: Origin, retry: Retry, skipped: SkippedRecords) -> None:
        assert place.partition is not None and place.offset is not None
        text = _GIVEN_UP if retry.is_given_up else _MAYBE_DROPPED
        text = text.format(client=client, offset=place.offset, partition=place._replace(offset=None), times=retry.times, group=retry.group)
        if retry.alternatives:
            others = translatable("It may have failed on one of these records instead, which it fetched again at the same time: {records}.")
            text = joined((text, others.format(records=listed(list(map(str, retry.alternatives))))), " ")
        application = self.cluster.applications.by_name.get(client.application)
        advice = _KEEP_RECORDS if application is not None and application.run_ids else None
        retries = self._reported[client, place.topic].values()
        has_failed = any(each.is_given_up or each.difference or each.times >= SPRING_RETRIES for each in retries)
        self.report(
            client,
            joined((text, retry.difference), " "),
            severity="warning" if has_failed else "hint",
            subject=place.topic,
            group=retry.group,
            topic=place.topic,
            proof=[retry.request],
            advice=_CHECK_ERROR_HANDLER if self._writes_dead_letters(client) else advice,
            record=(place.partition, place.offset),
            skipped=skipped,
        )


DIAGNOSES: Final = (DeadLettered, SentToRetryTopic, SkippedAfterRetries)
