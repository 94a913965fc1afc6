"""Compares where each run of a consumer starts with where its previous run stopped."""

from collections import defaultdict, deque
from dataclasses import replace
from typing import Final, NamedTuple

from kafkalab.analysis.applications.state import Application, Instance, Stretch
from kafkalab.analysis.applications.tool_names import is_tool_name
from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.findings.instances import service_instances
from kafkalab.analysis.findings.outcome import OutcomeDiagnosis, client_key
from kafkalab.analysis.findings.skipped import added, without_read
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.telemetry.findings import Finding, SkippedRange
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.telemetry.identity import application_labels
from kafkalab.engine.telemetry.ledger_reports import LogPlace


class _Reason(NamedTuple):
    """Why a run had no offset to resume from."""

    title: str
    text: str
    advice: str
    setting: str


_USE_FIXED_GROUP: Final = translatable("If it needs those records, use a fixed {setting} and commit offsets.")
_NO_GROUP: Final = _Reason(
    translatable("Restarted without a group"),
    translatable("It reads without a group, so it had no committed offset to resume from."),
    _USE_FIXED_GROUP,
    "group.id",
)
_NEW_GROUP: Final = _Reason(
    translatable("Restarted with a new group"),
    translatable("It used a new group, {group}, which had no committed offset to resume from."),
    _USE_FIXED_GROUP,
    "group.id",
)
_NO_COMMIT: Final = _Reason(
    translatable("Restarted without a committed offset"),
    translatable("Group {group} had no committed offset for that partition."),
    translatable("If it needs those records, commit offsets before it exits, and configure {setting} to start from the earliest offset."),
    "auto.offset.reset",
)


class RestartSkipsRecords(OutcomeDiagnosis):
    """Detects records that no run of a consumer has fetched, because a run had no committed offset and started after them."""

    kind = "restart-skips-records"
    lesson = "offsets"
    title = translatable("Records skipped by a restart")
    advice = _USE_FIXED_GROUP
    setting = "group.id"
    severity = "hint"
    SETTLES_MS: Final = 2_000
    """How long a run may take to seek to its real start, and the brokers to report its group."""
    PENDING_MAX: Final = 10_000

    def __init__(self, cluster: ClusterMirror) -> None:
        super().__init__(cluster)
        self._pending: deque[tuple[LogPlace, Stretch]] = deque(maxlen=self.PENDING_MAX)

    def still_holds(self, finding: Finding) -> bool:
        """The finding stays active for as long as the run carries on without the records."""
        application = self.cluster.applications.by_name.get(finding.application)
        return application is not None and any(each.id in finding.instances and each.ended_ms is None for each in application.instances)

    def review(self) -> None:
        restarted = {application.name: application for application in self.cluster.applications.active if application.runs > 1}
        for application in restarted.values():
            self._collect(application)
        for _ in range(len(self._pending)):
            place, stretch = self._pending.popleft()
            if stretch.source.client.instance.has_exited or self.cluster.now_ms - stretch.source.at_ms >= self.SETTLES_MS:
                self._compare(place, stretch)
            else:
                self._pending.append((place, stretch))
        for key, finding in list(self.findings.items()):
            if finding.application in restarted and finding.skipped is not None:
                skipped = without_read(finding.skipped, _fetched(restarted[finding.application], finding))
                if skipped is None:
                    del self.findings[key]
                elif skipped != finding.skipped:
                    self.findings[key] = replace(finding, skipped=skipped)

    def _collect(self, application: Application) -> None:
        for instance in application.instances:
            for place, stretch in instance.stretches.items():
                if not stretch.is_compared and stretch.source.at_ms >= self.cleared_ms:
                    stretch.is_compared = True
                    self._pending.append((place, stretch))

    def _compare(self, place: LogPlace, stretch: Stretch) -> None:
        previous = _previous_run(place, stretch)
        replica = self.cluster.leader_replica(place.topic, place.partition)
        if previous is None or replica is None:
            return
        gap = SkippedRange(
            place.partition, max(previous.end_offset, replica.log_start_offset), min(stretch.start_offset, replica.high_watermark)
        )
        if not self.cluster.applications.counter.records_in(place, gap.start_offset, gap.end_offset):
            return
        client = client_key(stretch.source.client)
        group = _group_of(stretch)
        if group is None or is_tool_name(application_labels([client.application])[client.application]):
            return
        instance = stretch.source.client.instance
        if group == NO_GROUP:
            reason = _NO_GROUP
        elif (group, place) in instance.missing_offsets:
            reason = _NO_COMMIT if _group_of(previous) in (group, None) else _NEW_GROUP
        else:
            return  # It has resumed from a commit, or has chosen its own offset. The ledger counts what a group skips in those ways.
        text = translatable("{client} stopped before offset {stopped} of {partition}, and resumed at offset {resumed} after a restart.")
        text = text.format(
            client=client, partition=f"{place.topic}-{place.partition}", stopped=previous.end_offset, resumed=stretch.start_offset
        )
        subject = " ".join(filter(None, (group or instance.service, place.topic)))
        self.report(
            client,
            joined((text, reason.text.format(group=group)), " "),
            subject=subject,
            group=group,
            topic=place.topic,
            title=reason.title,
            advice=reason.advice,
            setting=reason.setting,
            skipped=added(self.cluster, self.findings.get((client, subject)), group, place.topic, gap),
            instances=(instance.id,),
        )


def _previous_run(place: LogPlace, stretch: Stretch) -> Stretch | None:
    """Return the earlier stretch that got furthest. Return None unless its instance had ended before this one fetched."""
    instance = stretch.source.client.instance
    others = (each.stretches.get(place) for each in instance.application.instances if _is_sibling(each, instance))
    earlier = (each for each in others if each is not None and each.source.at_ms <= stretch.source.at_ms)
    previous = max(earlier, key=lambda each: (each.end_offset, each.source.at_ms), default=None)
    if previous is None:
        return None
    ended_ms = previous.source.client.instance.ended_ms
    return previous if ended_ms is not None and ended_ms <= stretch.source.at_ms else None


def _is_sibling(other: Instance, instance: Instance) -> bool:
    return other is not instance and other.service == instance.service


def _group_of(stretch: Stretch) -> str | None:
    """Return None if it may be one of several groups."""
    groups = stretch.source.groups or (NO_GROUP,)
    return groups[0] if len(groups) == 1 else None


def _fetched(application: Application, finding: Finding) -> dict[int, list[tuple[int, int]]]:
    """Return the offsets of a finding's topic that its service has fetched, keyed by partition."""
    instances = service_instances(application, finding)
    stretches = [(place, stretch) for each in instances for place, stretch in each.stretches.items() if place.topic == finding.topic]
    stretches.sort(key=lambda each: each[1].source.at_ms)
    fetched = defaultdict(list)
    for place, stretch in stretches:
        # The topic may have been recreated.
        if place.topic_id == stretches[-1][0].topic_id:
            fetched[place.partition].append((stretch.start_offset, stretch.end_offset))
    return fetched


DIAGNOSES: Final = (RestartSkipsRecords,)
