"""Summarizes a group in one line."""

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.state.group_statuses import problem_sign
from kafkalab.ui.terms import join_terms
from kafkalab.ui.theme.formats import format_ms


def group_line(group: Group, now_ms: float) -> str:
    """A one-line summary of a group."""
    coordinator = tr("coordinator: broker {id} (down)") if group.is_orphaned else tr("coordinator: broker {id}")
    idle = sum(not member.assignment for member in group.members)
    parts = [
        (problem_sign(group.status) or group.sign).word,
        trn("{n} member", "{n} members", len(group.members)) + (f" ({idle} {group.unassigned_word})" if idle else ""),
        group.epoch_words if group.generation >= 0 else "",
        _protocol_text(group),
        coordinator.format(id=group.coordinator_id) if group.coordinator_id >= 0 else "",
    ]
    # Show the elapsed time only if ``since_ms`` is set. External clusters do not report when a rebalance started.
    if group.is_rebalancing and not group.is_orphaned and group.since_ms:
        parts.append(tr("rebalancing for {span}").format(span=format_ms(now_ms - group.rebalance_began_ms)))
    elif group.last_rebalance_ms >= 0:
        parts.append(tr("last rebalance took {span}").format(span=format_ms(group.last_rebalance_ms)))
    return join_terms(parts, " · ")


def _protocol_text(group: Group) -> str:
    if group.group_type == "streams":
        return tr("streams protocol, {assignor}").format(assignor=group.protocol)
    if group.is_share_type:
        return tr("share group")
    if group.is_consumer_type:
        return tr("consumer protocol, {assignor}").format(assignor=group.protocol)
    if group.protocol_type == "consumer":
        return group.protocol and tr("{name} assignor").format(name=group.protocol)
    return " ".join(filter(None, (group.protocol_type, group.protocol)))
