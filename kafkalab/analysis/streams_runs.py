"""Tells a Streams application's current run from earlier ones, whose dropped records and changelogs outlive a fix."""

from collections.abc import Iterable, Sequence
from typing import Protocol

from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.drops import Drops
from kafkalab.engine.telemetry.client_reports import STREAMS_ENTRIES_MAX, SubtopologyItem
from kafkalab.engine.telemetry.frameworks import operation_of


class _Instance(Protocol):
    @property
    def started_ms(self) -> float: ...

    @property
    def ended_ms(self) -> float | None: ...


def run_started_ms(instances: Sequence[_Instance]) -> float:
    """Return when the oldest running instance started or, if none is running, the last one."""
    running = [instance.started_ms for instance in instances if instance.ended_ms is None]
    return min(running) if running else max((instance.started_ms for instance in instances), default=0.0)


def current_drops(summary: ApplicationSummary, application_id: str) -> list[Drops]:
    started_ms = run_started_ms(summary.instances)
    found = []
    for drops in summary.drops:
        if drops.group == application_id and drops.last_ms >= started_ms:
            records = tuple(record for record in drops.records if record.logged_ms >= started_ms)
            found.append(drops if records == drops.records else drops._replace(total=len(records), records=records))
    return found


def reported_items(summaries: Iterable[ApplicationSummary], application_id: str) -> tuple[SubtopologyItem, ...]:
    reports = (report for summary in summaries for report in summary.streams_reports if report.group == application_id)
    return tuple(sorted({item for report in reports for item in report.items}))


def current_changelogs(changelogs: Iterable[str], summaries: Sequence[ApplicationSummary], application_id: str) -> list[str]:
    """Leave out those of an earlier topology: the metrics do not name their stores, and the current run has not written to them."""
    items = reported_items(summaries, application_id)
    if not 0 < len(items) < STREAMS_ENTRIES_MAX:
        return list(changelogs)
    stores = {item.name for item in items if item.kind == "store"}
    written: set[str] = set()
    for summary in summaries:
        started_ms = run_started_ms(summary.instances)
        for instance in summary.instances:
            if instance.started_ms >= started_ms:
                written.update(*(producer.topics for producer in instance.producers))
    return [topic for topic in changelogs if topic in written or operation_of(topic, application_id) in stores]
