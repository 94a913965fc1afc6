"""Collects what the telemetry says about a Streams application, for the app and for the cluster's own query."""

from collections.abc import Collection, Iterable, Mapping

from kafkalab.analysis.joins.inputs import changelogs_of
from kafkalab.analysis.streams_runs import current_changelogs, current_drops, reported_items
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.drops import EXPIRED_WINDOW
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.streams import StreamsFacts
from kafkalab.records.streams.results import StreamsEvidence


def evidence_of(
    application_id: str,
    facts: StreamsFacts,
    *,
    topics: Iterable[str],
    groups: Collection[str],
    summaries: Iterable[ApplicationSummary],
    committed_at_ms: Mapping[TopicPartition, int],
) -> StreamsEvidence:
    """Select an application's part of the cluster's topics and summaries."""
    own = [summary for summary in summaries if application_id in summary.groups]
    if declared := {topic for part in facts.subtopologies for topic in part.changelogs}:
        changelogs = sorted(declared.intersection(topics))
    else:
        changelogs = current_changelogs(changelogs_of(application_id, topics, groups), own, application_id)
    logged = [drops for summary in own for drops in current_drops(summary, application_id) if drops.reason == EXPIRED_WINDOW]
    late = [record for drops in logged for record in drops.records]
    return StreamsEvidence(
        application_id,
        facts._replace(members=()),
        tuple(changelogs),
        committed_at_ms={partition: at_ms for partition, at_ms in committed_at_ms.items() if at_ms >= 0},
        late_records=tuple(sorted(late, key=lambda record: record.logged_ms)),
        reported=tuple(item for item in reported_items(own, application_id) if item.kind == "store"),
        has_uncommitted_input=any(reads.lag for summary in own for reads in summary.reads if reads.group == application_id),
    )
