"""Inspector content for transactions and the partitions that they block."""

from kafkalab.ui.itemmodels.inspected import ROWS_LISTED_MAX, Fact, Inspection
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Transaction
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import UNKNOWN, format_ago, format_clock, format_count, format_offset, format_span


def inspect_transaction(model: ClusterModel, transaction: Transaction, now_ms: float) -> Inspection:
    """Build the inspector content for a transactional id, including the partitions in its open transaction."""
    sign = transaction.sign
    shown = Inspection(transaction.transactional_id, f"{sign.glyph} {sign.word}", sign.tone)
    coordinator = model.nodes.get(transaction.coordinator_id)
    is_away = coordinator is None or coordinator.is_down
    shown.facts = [
        Fact(tr("state"), transaction.state),
        Fact(
            tr("since"),
            f"{format_clock(transaction.changed_ms)} · {format_ago(now_ms - transaction.changed_ms)}"
            if transaction.changed_ms >= 0
            else UNKNOWN,
        ),
    ]
    if transaction.is_open:
        shown.facts.append(Fact(tr("open for"), format_span(now_ms - transaction.started_ms)))
    shown.facts += [
        Fact(tr("timeout"), format_span(transaction.timeout_ms), tip=tr("the producer's transaction.timeout.ms")),
        Fact(tr("producer id"), str(transaction.producer_id)),
        Fact(tr("producer epoch"), str(transaction.producer_epoch)),
        Fact(
            tr("coordinator"),
            tr("broker {id}, unavailable").format(id=transaction.coordinator_id)
            if is_away
            else tr("broker {id}").format(id=transaction.coordinator_id),
            Tone.WARN if is_away else Tone.TEXT,
            Link.node(transaction.coordinator_id),
        ),
    ]
    held = {blocked.topic_partition: blocked for blocked in model.held_back_by(transaction)}
    listed = dict.fromkeys((*held, *transaction.partitions))
    shown.more_title = tr("Partitions") if listed else ""
    for tp in list(listed)[:ROWS_LISTED_MAX]:
        waits = _waiting(held[tp]) if tp in held else ""
        tone = Tone.WARN if waits else Tone.MUTED
        shown.more.append(Fact(str(tp), waits or tr("no records blocked"), tone, Link.of_partition(*tp), prose=True))
    if len(listed) > ROWS_LISTED_MAX:
        shown.more.append(Fact(tr("and {count} more").format(count=format_count(len(listed) - ROWS_LISTED_MAX)), "", Tone.MUTED))
    shown.actions = [("transactions.show", tr("Open"))]
    return shown


def stable_offset_facts(model: ClusterModel, partition: Partition, now_ms: float) -> list[Fact]:
    """Return inspector rows for the last stable offset, which limits how far READ_COMMITTED consumers can read. The rows also identify the
    open transaction that prevents this offset from advancing.
    """
    if partition.open_producer_id < 0:
        return []
    tone = Tone.WARN if partition.is_held_long else Tone.TEXT
    facts = [
        Fact(
            tr("last stable offset"),
            f"{format_offset(partition.last_stable_offset)} (−{format_count(partition.high_watermark - partition.last_stable_offset)})",
            tone,
        )
    ]
    holder = model.transaction_of(partition)
    span = format_span(now_ms - partition.held_since_ms)
    if not model.can("see_node_states"):
        # The duration is only a lower bound, because the transaction may have started before the app connected to the cluster.
        span = f"≥ {span}"
    if holder is None:
        tip = tr(
            "No coordinator is tracking this transaction. Find it with kafka-transactions find-hanging, then run kafka-transactions abort."
        )
        facts.append(
            Fact(
                tr("blocked by"),
                tr("producer {open_producer_id} for {span}").format(open_producer_id=partition.open_producer_id, span=span),
                tone,
                tip=tip,
            )
        )
    elif holder.is_open:
        if holder.started_ms >= 0:
            span = format_span(max(0.0, now_ms - holder.started_ms))
        facts.append(
            Fact(
                tr("blocked by"),
                tr("{transactional_id}, open for {span}").format(transactional_id=holder.transactional_id, span=span),
                tone,
                holder.link,
            )
        )
    else:
        tip = tr(
            "The coordinator ended the transaction, but this partition has no marker. Run kafka-transactions abort to write an "
            "abort marker."
        )
        facts.append(
            Fact(
                tr("blocked by"),
                tr("{transactional_id}, hanging for {span}").format(transactional_id=holder.transactional_id, span=span),
                tone,
                holder.link,
                tip=tip,
            )
        )
    return facts


def _waiting(partition: Partition) -> str:
    records = partition.high_watermark - partition.last_stable_offset
    return trn("{n} record blocked", "{n} records blocked", max(records, 1))
