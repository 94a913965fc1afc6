"""Detects delivery problems in share groups. These checks do not depend on sampled requests, because partition leaders report deliveries
directly.
"""

from typing import Final

from kafkalab.analysis.findings.clients import Client
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis, seconds
from kafkalab.analysis.findings.skipped import added
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import SkippedRange, SkippedRecords
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.share import InFlightKey, InFlightLevel, Setback

_REJECT_SOONER: Final = translatable("If a record can never be processed, reject it instead of releasing it.")


class _FailedDeliveryDiagnosis(ClientDiagnosis):
    """Base class that processes each failed delivery once. Failures that occurred before this object was created are ignored."""

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._read = {key: level.setbacks for key, level in cluster.in_flight.items()}

    def review(self) -> None:
        before, self._read = self._read, {key: level.setbacks for key, level in self.cluster.in_flight.items() if level.setbacks}
        for key, setbacks in self._read.items():
            for setback in setbacks if setbacks != before.get(key) else ():
                if setback not in before.get(key, ()):
                    self._take(key, self.cluster.in_flight[key], setback)

    def _take(self, key: InFlightKey, level: InFlightLevel, setback: Setback) -> None:
        raise NotImplementedError

    def _skipped(self, client: Client, subject: str, key: InFlightKey, level: InFlightLevel, setback: Setback) -> SkippedRecords | None:
        """Return the records that were archived without a dead letter, including those of earlier reports."""
        before = self.findings.get((client, subject))
        if setback.is_final and (level.dead_letter_error or not level.dead_letter_topic):
            archived = SkippedRange(key.partition, setback.first_offset, setback.last_offset + 1)
            return added(self.cluster, before, key.group_id, key.topic, archived)
        return before.skipped if before is not None and before.group == key.group_id else None


class PoisonRecord(_FailedDeliveryDiagnosis):
    """Detects a record that reached its delivery limit.

    Failures caused by expired locks are reported by :class:`LocksExpire` instead, because a lock can expire even if nothing is wrong with
    the record.
    """

    kind = "poison-record"
    lesson = "queue"
    title = translatable("Poison record")
    advice = translatable(
        "If a record can never be processed, reject it instead of releasing it. Set the group's "
        "errors.deadletterqueue.topic.name to keep such records for inspection."
    )
    lasts_ms = 300_000

    def _take(self, key: InFlightKey, level: InFlightLevel, setback: Setback) -> None:
        if not setback.is_final or setback.cause not in ("released", "closed"):
            return
        client = self.cluster.client_in(key.group_id, setback.client_id)
        place = f"{key.topic}-{key.partition}"
        text = (
            translatable(
                "Group {group} archived offset {offset} of {partition} after {count} delivery attempts because {client} released the "
                "record again."
            )
            if setback.cause == "released"
            else translatable(
                "Group {group} archived the record at offset {offset} of {partition} after {count} delivery attempts. {client} did "
                "not acknowledge the record before the share session ended."
            )
        ).format(group=key.group_id, offset=setback.first_offset, partition=place, count=setback.delivery_count, client=client)
        if level.dead_letter_error:
            fate = translatable("Copying the record to {topic} failed: {reason}").format(
                topic=level.dead_letter_topic, reason=level.dead_letter_error
            )
        elif level.dead_letter_topic:
            fate = translatable("The record is copied to {topic}.").format(topic=level.dead_letter_topic)
        else:
            fate = translatable("The record will not be redelivered.")
        record = key.partition, setback.first_offset
        advice = _REJECT_SOONER if level.dead_letter_topic else None
        skipped = self._skipped(client, place, key, level, setback)
        text = joined((text, fate), " ")
        self.report(client, text, subject=place, group=key.group_id, topic=key.topic, advice=advice, record=record, skipped=skipped)


class LocksExpire(_FailedDeliveryDiagnosis):
    """Detects a share consumer that held records until their acquisition locks expired.

    An expired lock implies that the consumer was still connected, because a disconnect releases its records immediately.
    """

    kind = "locks-expire"
    lesson = "queue"
    title = translatable("Locks expire during processing")
    advice = translatable(
        "Reduce max.poll.records, renew the locks during processing, or increase the group's share.record.lock.duration.ms."
    )

    def _take(self, key: InFlightKey, level: InFlightLevel, setback: Setback) -> None:
        if setback.cause != "expired":
            return
        client = self.cluster.client_in(key.group_id, setback.client_id)
        if self.cluster.excuses(client.application, level.lock_duration_ms):
            return
        text = (
            translatable(
                "{client} did not acknowledge the records at offsets {offsets} in {partition} within the lock duration ({span}), so "
                "group {group} archived them."
            )
            if setback.is_final
            else translatable(
                "{client} did not acknowledge records in {partition} (offsets: {offsets}) within the lock duration of {span}, so they"
                " will be redelivered."
            )
        ).format(
            client=client,
            partition=f"{key.topic}-{key.partition}",
            offsets="–".join(map(str, dict.fromkeys((setback.first_offset, setback.last_offset)))),
            span=seconds(level.lock_duration_ms),
            group=key.group_id,
        )
        subject = key.group_id
        before = self.findings.get((client, subject))
        if before is not None and before.skipped is not None and before.topic != key.topic:
            # That finding must keep the records of its own topic.
            subject = f"{key.group_id} {key.topic}"
        skipped = self._skipped(client, subject, key, level, setback)
        self.report(client, text, subject=subject, group=key.group_id, topic=key.topic, skipped=skipped)


DIAGNOSES: Final = (PoisonRecord, LocksExpire)
