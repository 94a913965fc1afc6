"""Messages for group and transaction coordinator events."""

import logging
from typing import Final

from kafkalab.analysis.telemetry.exited_members import ExitedMemberRemoved
from kafkalab.common.texts import counted
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES
from kafkalab.engine.telemetry.rebalances import RebalanceStepped
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

MOVES_SHOWN_MAX: Final = 6


def _state_changed(event: ev.GroupStateChanged, say: Voice) -> Words:
    headline = f"{group_in_state(event, say)}, {generation(event, say)}"
    members = say.trn("{n} member", "{n} members", event.members)
    return Words(headline, say.message(event.cause), members, f"{event.old_state} → {event.new_state}")


def group_in_state(event: ev.GroupStateChanged, say: Voice) -> str:
    """Describe a group's new state, such as ``billing is empty``. States other than Empty, Stable and Dead are described as rebalancing."""
    texts = {"Empty": say.tr("{group} is empty"), "Stable": say.tr("{group} is stable"), "Dead": say.tr("{group} was removed")}
    return texts.get(event.new_state, say.tr("{group} is rebalancing")).format(group=event.group_id)


def generation(event: ev.GroupStateChanged, say: Voice, span: str = "") -> str:
    """Return text such as ``generation 3``, or ``epoch 3`` for the consumer protocol. If given, ``span`` replaces the number."""
    text = say.tr("epoch {number}") if event.group_type != "classic" else say.tr("generation {number}")
    return text.format(number=span or event.generation)


def _stepped(event: RebalanceStepped, say: Voice) -> Words:
    """Describe a rebalance step. The text is not translated, because the UI shows these steps graphically instead of listing them in the
    timeline.
    """
    if event.removal:
        gone = say.names([step.member_id for step in event.members if step.phase == "gone"])
        return Words(f"member {gone} removed from group {event.group_id}", event.removal)
    steps = say.names([f"{step.member_id} {step.phase} with {counted(len(step.owned), 'partition')}" for step in event.members])
    return Words(f"group {event.group_id}, generation {event.generation}", steps, event.cause)


def _offsets_reset(event: ev.OffsetsReset, say: Voice) -> Words:
    if all(move.new < 0 for move in event.moves):
        headline = say.tr("offsets deleted for group {group_id}")
    elif all(move.old < 0 for move in event.moves):
        headline = say.tr("offsets set for group {group_id}")
    else:
        headline = say.tr("offsets reset for group {group_id}")

    def offset(value: int) -> str:
        return say.tr("none") if value < 0 else say.number(value)

    moves = [f"{move.topic}-{move.partition}: {offset(move.old)} → {offset(move.new)}" for move in event.moves[:MOVES_SHOWN_MAX]]
    if more := len(event.moves) - len(moves):
        moves.append(say.trn("{n} more partition", "{n} more partitions", more))
    return Words(headline.format(group_id=event.group_id), _reset_by(event.client_id, say), ", ".join(moves))


def _reset_by(client_id: str, say: Voice) -> str:
    if client_id.startswith(OWN_CLIENT_PREFIXES):
        return say.tr("by a KafkaLab command")
    return say.tr("by client {client}").format(client=client_id) if client_id else say.tr("from outside the group")


def _coordinator_loaded(event: ev.CoordinatorLoaded, say: Voice) -> Words:
    contents = say.tr("loaded {groups} and {offsets} in {span}").format(
        groups=say.trn("{n} group", "{n} groups", event.groups),
        offsets=say.trn("{n} offset", "{n} offsets", event.offsets),
        span=say.span(event.took_ms),
    )
    text = say.tr("{name} is the coordinator for __consumer_offsets-{partition}")
    return Words(text.format(name=say.node(event.node_id), partition=event.partition), contents)


def _coordinator_stalled(event: ev.CoordinatorStalled, say: Voice) -> Words:
    headline = say.tr("{name} is the coordinator for {topic}-{partition} but can only serve reads")
    detail = say.tr("the latest records cannot be committed because the ISR is below min.insync.replicas")
    return Words(headline.format(name=say.node(event.node_id), topic=event.topic, partition=event.partition), detail)


def _transaction_timed_out(event: ev.TransactionTimedOut, say: Voice) -> Words:
    return Words(
        say.tr("transaction for {transactional_id} timed out and was aborted").format(transactional_id=event.transactional_id),
        say.tr("open for {span}").format(span=say.span(event.open_ms)),
        f"transaction.timeout.ms {say.span(event.timeout_ms)}",
    )


def _exited_member_removed(event: ExitedMemberRemoved, say: Voice) -> Words:
    return Words(
        say.tr("KafkaLab removed {application} from group {group}").format(application=say.client(event.application), group=event.group_id),
        say.tr("process {pid} has exited").format(pid=event.instance),
        say.tr("Kafka would have waited up to {span}").format(span=say.span(event.session_timeout_ms)),
    )


WORDINGS: Final[Wordings] = {
    ev.GroupStateChanged: Wording(_state_changed),
    RebalanceStepped: Wording(_stepped, lambda event: logging.INFO if event.removal else logging.DEBUG),
    ev.CoordinatorLoaded: Wording(_coordinator_loaded, lambda event: logging.INFO if event.groups else logging.DEBUG),
    ev.OffsetsReset: Wording(_offsets_reset),
    ExitedMemberRemoved: Wording(_exited_member_removed),
    ev.CoordinatorStalled: Wording(_coordinator_stalled),
    ev.TransactionTimedOut: Wording(_transaction_timed_out),
}
