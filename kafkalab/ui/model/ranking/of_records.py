"""The entries about records: dead letters, and records that were lost, duplicated, reordered or skipped."""

from collections.abc import Iterator

from kafkalab.analysis.dead_letters import is_dead_letter_name
from kafkalab.analysis.ranking import DEAD_LETTERED, LEDGER_RANKS, dead_letter_rank
from kafkalab.analysis.telemetry.applications import ProducerSummary
from kafkalab.analysis.telemetry.ledger import GROUP_KINDS
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Topic
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.listings.built_in_groups import is_built_in_group
from kafkalab.ui.model.listings.findings import labeled_text
from kafkalab.ui.model.listings.ledger_words import COUNTS, cause_words, trouble_words
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.ranking.resent import ResentRecords
from kafkalab.ui.model.record_counts import RecordCount, count_records
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.theme.formats import join_names


def ledger_entries(cluster: ClusterModel) -> Iterator[Entry]:
    for kind in LEDGER_RANKS:
        if (entry := ledger_entry(cluster, CountOf(kind, Scope()))) is not None:
            yield entry


def ledger_entry(cluster: ClusterModel, count: CountOf) -> Entry | None:
    """Describe one kind of delivery problem in a part of the ledger, with the cause of its most recent occurrence."""
    ledger = cluster.ledger
    troubles = ledger.troubles(count.scope, count.kind)
    excused = {party for _, party in troubles if count.kind in GROUP_KINDS and is_built_in_group(cluster, party)}
    troubles = {(topic, party): records for (topic, party), records in troubles.items() if party not in excused}
    if not troubles:
        return None
    total = ledger.count(count.scope, count.kind)._replace(value=sum(troubles.values()))
    entries = [entry for entry in ledger.entries(count.scope, count.kind) if entry.group not in excused]
    cause = cause_words(cluster, entries[0]) if entries else ""
    if len({(item.cause, item.step.node_id, item.other.node_id, item.application, item.client_id) for item in entries}) > 1:
        cause = tr("Most recent cause: {cause}").format(cause=cause)
    lacks_idempotence = count.kind in ("duplicated", "reordered") and bool(entries) and not entries[0].is_idempotent
    remarks = (
        cause,
        tr("Set enable.idempotence=true to prevent this.") if lacks_idempotence else "",
        tr("The actual number may be higher.") if total.limits else "",
    )
    topics = sorted({topic for topic, _ in troubles})
    party_link = Link.group if count.kind in GROUP_KINDS else Link.application
    label = tr(COUNTS[count.kind].name)
    return Entry(
        key=CountOf(count.kind, Scope()),
        rank=LEDGER_RANKS[count.kind],
        title=join_names(topics),
        headline=trouble_words(count.kind, total.value),
        cause=" ".join(filter(None, remarks)),
        label=tr("records {state}").format(state=label),
        since_ms=entries[-1].step.at_ms if entries else 0.0,
        actions=(
            NoticeAction(tr("Show them"), "ledger.show", Link.cluster(), count),
            NoticeAction(tr("Why?"), "why", Link.cluster(), count),
        ),
        marked=frozenset(map(Link.topic, topics)),
        pages=frozenset(party_link(party) for _, party in troubles),
        events=total.value,
    )


def dead_letter_entries(cluster: ClusterModel, resent: ResentRecords) -> Iterator[Entry]:
    """Yield an entry for each dead-letter topic that is not empty. Such a topic is known by its name or by its records' headers."""
    summaries = (application.summary for application in cluster.applications.values())
    recognized = {topic for summary in summaries if summary is not None for topic in summary.dead_letter_topics}
    for topic in cluster.topics.values():
        if topic.name in recognized or (not topic.internal and is_dead_letter_name(topic.name)):
            held = count_records(topic, may_be_compacted=not cluster.can("see_logs"))
            if held.records > 0:
                yield _dead_letters(cluster, topic, held, resent.count(topic, cluster.now_ms))


def _has_other_records(topic: Topic, writers: list[Application], count: int) -> bool:
    """Whether a topic that is known only by its records' headers has more records than the failing applications wrote."""
    failing = [each.summary for each in writers if each.summary is not None and topic.name in each.summary.dead_letter_topics]
    written = sum(writes.records for summary in failing for writes in summary.writes if writes.topic == topic.name)
    return not is_dead_letter_name(topic.name) and 0 < written < count


def _dead_letters(cluster: ClusterModel, topic: Topic, held: RecordCount, resent: int) -> Entry:
    reports = [each for each in cluster.findings if each.kind == DEAD_LETTERED and each.subject.endswith(f" {topic.name}")]
    latest = max(reports, key=lambda finding: finding.last_ms, default=None)
    writers = [application for application in cluster.applications.values() if topic.name in application.writes]
    written = [writes for each in writers if each.summary is not None for writes in each.summary.writes if writes.topic == topic.name]
    records = sum(writes.records for writes in written)
    # Offsets also count transaction markers, so the writers' count is better if it covers the whole log.
    is_transactional = any(producer.transactional_id for each in writers for producer in _producers(each))
    count = min(held.records, records) if is_transactional and records else held.records
    if held.is_upper_bound or _has_other_records(topic, writers, count):
        headline = trn("{topic} holds up to {n} dead letter.", "{topic} holds up to {n} dead letters.", count, topic=topic.name)
        label = trn("up to {n} dead letter", "up to {n} dead letters", count)
    else:
        headline = trn("{topic} holds {n} dead letter.", "{topic} holds {n} dead letters.", count, topic=topic.name)
        label = trn("{n} dead letter", "{n} dead letters", count)
    # The records that compaction removed may be the resent ones.
    leaders = filter(None, (partition.leader_replica for partition in topic.partitions.values()))
    is_handled = resent >= count + sum(max(0, leader.empty_offsets) for leader in leaders)
    if resent:
        headline += " " + trn("{n} was resent from this app.", "{n} were resent from this app.", min(resent, count))
    show = NoticeAction(tr("Show them"), "record", topic.link, (topic.name,))
    if latest is not None:
        cause = tr("The latest: {finding}").format(finding=labeled_text(cluster, latest))
    elif writers:
        cause = tr("Written by {applications}.").format(applications=join_names(sorted(each.label for each in writers)))
    else:
        cause = ""
    failed = {Link.application(cluster.owner_of(finding)) for finding in reports}
    return Entry(
        key=(DEAD_LETTERED, topic.name),
        rank=dead_letter_rank(is_handled=is_handled),
        title=topic.name,
        headline=headline,
        cause=cause,
        label=label,
        since_ms=min((finding.first_ms for finding in reports), default=0.0),
        actions=(show,) if is_handled else (show, NoticeAction(tr("Resend…"), "dead_letters.resend", topic.link)),
        marked=frozenset({topic.link}),
        pages=frozenset(failed or (each.link for each in writers)),
        findings=tuple(reports),
        events=sum(partition.high_watermark for partition in topic.partitions.values()),
    )


def _producers(application: Application) -> Iterator[ProducerSummary]:
    for instance in () if application.summary is None else application.summary.instances:
        yield from instance.producers
