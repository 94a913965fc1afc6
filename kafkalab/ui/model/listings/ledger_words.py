"""Formats ledger counts and entries for display."""

from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.analysis.why.faults import link_faults
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import short_client_name
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.state.ledger import Count
from kafkalab.ui.theme.formats import format_count


class CountSign(NamedTuple):
    """How to display a nonzero record count in the ledger, such as the number of lost records."""

    name: str
    meaning: str
    tone: Tone


COUNTS: Final = {
    "acknowledged": CountSign(
        translatable("acknowledged"), translatable("A successful response was delivered to the producer."), Tone.TEXT
    ),
    "lost": CountSign(
        translatable("lost", "records"),
        translatable("These records were acknowledged but are missing from the current leader's log."),
        Tone.ERROR,
    ),
    "duplicated": CountSign(
        translatable("duplicated"),
        translatable("The producer retried after an error or a lost response, so the records were written again."),
        Tone.WARN,
    ),
    "reordered": CountSign(translatable("reordered"), translatable("Written out of order, after a batch that was sent later."), Tone.WARN),
    "in_doubt": CountSign(
        translatable("in doubt"), translatable("Written to the log, but the producer received no acknowledgment."), Tone.TEXT
    ),
    "fetched_again": CountSign(translatable("fetched again"), translatable("Delivered to a group more than once."), Tone.TEXT),
    "skipped": CountSign(
        translatable("skipped", "records"),
        translatable("A group either skipped these records or did not read them before they were deleted."),
        Tone.WARN,
    ),
}
REJECTED: Final = CountSign(
    translatable("rejected", "records"),
    translatable("A broker returned an error for these records, and they have not been successfully retried."),
    Tone.WARN,
)
GIVEN_UP: Final = CountSign(
    translatable("archived"),
    translatable("These records were rejected by a consumer or reached the delivery limit. They will not be redelivered."),
    Tone.WARN,
)
_LIMITS: Final = {
    "share_reloaded": translatable("The count for a partition is reset when its leader changes or when the last member leaves the group."),
    "acks_0": translatable("Records sent with acks=0 are never acknowledged, so they are not counted as lost."),
    "unreported": translatable("A leader exited before it had reported all of its activity, so some events may be missing."),
    "broken_connection": translatable("A connection was lost, so some requests or responses may not have been received."),
    "untraced_retry": translatable("After a failed write, the producer may have resent records that the ledger cannot tell from new ones."),
    "bounds": translatable("The ledger reached its size limit, so some events were not tracked in detail."),
    "shared_client_id": translatable(
        "Consumers in different groups use the same client ID. Fetch requests do not name the group, so the ledger cannot tell "
        "these consumers apart."
    ),
}
_CAUSES: Final = {
    "unreplicated": translatable(
        "Broker {old} accepted the records with acks=1, but broker {new} had not replicated them when it was elected leader."
    ),
    "incomplete_leader": translatable(
        "Broker {old} acknowledged the records, but broker {new} did not have them when it was elected leader."
    ),
    "not_on_disk": translatable("Broker {old} acknowledged the records, but they were not on its disk after it restarted."),
    "error": translatable("Producer {client} received {error}."),
    "no_answer": translatable("Producer {client} received no response."),
    "acks_0": translatable("Producer {client} uses acks=0, so it receives no response."),
    "new_consumer": translatable("Consumer {client} started from the committed offset."),
    "seek": translatable("Consumer {client} in group {group} changed its position."),
    "not_accepted": translatable(
        "Share group {group} had not accepted the records. They were released, their lock expired, or the session ended."
    ),
    "commit": translatable("The committed offset for group {group} was moved past these records."),
    "deleted": translatable("The records were deleted before group {group} fetched them."),
}


def given_up_count(cluster: ClusterModel, group: Group) -> Count:
    """Count the records that a share group has stopped delivering because they were rejected or reached the delivery limit. The counts come
    from the current partition leaders.
    """
    partitions = [partition for tp in group.partitions if (partition := cluster.partition(*tp)) is not None]
    flights = [cluster.group_tracker.in_flight_records(group.group_id, partition) for partition in partitions]
    total = sum(flight.counts.rejected + flight.counts.exhausted for flight in flights if flight is not None)
    is_exact = all(flight is not None and flight.has_complete_counts for flight in flights)
    return Count(total, () if is_exact else ("share_reloaded",))


def count_words(count: Count) -> str:
    """Format a count as ``5`` or ``at least 5``. A lower bound of 0 is shown as ``0``, and its tooltip explains the uncertainty."""
    number = format_count(count.value)
    return tr("at least {count}").format(count=number) if count.limits and count.value else number


def count_tip(sign: CountSign, count: Count) -> str:
    """Build the tooltip for one of the ledger's record counts. If the count is only a lower bound, the tooltip explains why."""
    lines = [tr(sign.meaning)]
    if count.limits:
        lines.append(tr("The actual number may be higher."))
    return "\n".join([*lines, *limit_words(count.limits)])


def limit_words(limits: Iterable[str]) -> list[str]:
    """Explain each reason why a count may be too low."""
    return [tr(_LIMITS[limit]) for limit in limits if limit in _LIMITS]


def trouble_words(kind: str, records: int) -> str:
    """The summary line that reports lost, duplicated, reordered or skipped records."""
    match kind:
        case "lost":
            return trn(
                "{n} acknowledged record is not in the leader's log.", "{n} acknowledged records are not in the leader's log.", records
            )
        case "duplicated":
            return trn("{n} record was duplicated.", "{n} records were duplicated.", records)
        case "reordered":
            return trn("{n} record was written out of order.", "{n} records were written out of order.", records)
        case _:
            return trn("{n} record was never delivered to the group.", "{n} records were never delivered to the group.", records)


def cause_words(cluster: ClusterModel, entry: LedgerEntry) -> str:
    """Describe the cause of a ledger entry in one sentence."""
    old, new, text = entry.step, entry.other, tr(_CAUSES.get(entry.cause, ""))
    if entry.cause == "unreplicated":
        faults = link_faults(cluster.events, old.node_id, [new.node_id], old.at_ms, max(old.at_ms, entry.last_ms))
        if any(isinstance(fault, ev.LinkCut) for fault in faults):
            text = tr(
                "Broker {old} accepted the records with acks=1 while it was isolated from broker {new}, which then became the leader."
            )
    client = short_client_name(entry.application, entry.client_id, cluster.label_of(entry.application))
    return text.format(old=old.node_id, new=new.node_id, client=client, error=entry.error, group=entry.group)
