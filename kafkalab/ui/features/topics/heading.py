"""Builds the headers of the topic pages."""

from dataclasses import replace

from kafkalab.ui.itemmodels.inspected_partitions import topic_size
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.record_counts import count_records
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.terms import with_terms
from kafkalab.ui.theme.formats import format_offset, format_record_rate


def all_topics_heading(context: WindowContext) -> Heading:
    """Build the header for the topic overview. Metrics are shown in the table below instead of in the header."""
    cluster = context.cluster
    is_affected = cluster.leaderless or cluster.under_replicated or cluster.waiting
    return Heading(tr("Topics"), entries=context.findings.about([Link.cluster()]) if is_affected else ())


def topic_heading(context: WindowContext) -> Heading:
    """Build the page header, with the topic's partition count, replication settings, size and traffic."""
    if (topic := context.cluster.topics.get(context.topic)) is None:
        return Heading(tr("Topic"))
    # For an external cluster, the count may be too high, because the cluster does not report which records compaction has removed.
    records, is_upper_bound = count_records(topic, may_be_compacted=not context.cluster.can("see_logs"))
    rate = sum(partition.records.rate for partition in topic.partitions.values())
    facts = (
        ("≤ " if is_upper_bound and records > 0 else "") + trn("{n} record", "{n} records", max(0, records)),
        (tr("compacted, with retention") if "delete" in topic.cleanup_policy else tr("compacted")) if topic.is_compacted else "",
        format_record_rate(rate) if rate else "",
        trn("{n} partition", "{n} partitions", len(topic.partitions)),
        trn("{n} replica", "{n} replicas", topic.replication_factor) if topic.has_known_replicas else tr("replicas not reported"),
        with_terms("min.insync.replicas ") + format_offset(topic.min_insync_replicas),
        topic_size(topic),
    )
    entries = {entry.key: entry for entry in context.findings.about([topic.link])}
    for entry in context.findings.entries:
        if any(action.action == "skip" for action in entry.actions) and entry.findings and entry.findings[0].topic == topic.name:
            entries.setdefault(entry.key, replace(entry, headline=entry.sentence))
    return Heading(topic.name, facts, entries=list(entries.values()))
