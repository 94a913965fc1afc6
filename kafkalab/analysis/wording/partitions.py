"""Messages for topic and partition events."""

import logging
from collections.abc import Sequence
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words, id_set

_ELECTED: Final = {
    "isr": translatable("elected from the ISR"),
    "elr": translatable("elected from the ELR"),
    "last known leader": translatable("the last known leader was elected because no other replica is known to have more records: {loss}"),
    "unclean": translatable("unclean: {loss}"),
    "preferred": translatable("preferred replica"),
}
"""A description of each way in which a leader can be elected."""


def _created(event: ev.TopicCreated, say: Voice) -> Words:
    partitions = say.trn("{n} partition", "{n} partitions", event.partitions)
    replicas = say.trn("{n} replica", "{n} replicas", event.replication_factor)
    size = partitions if event.replication_factor < 0 else f"{partitions} × {replicas}"
    return Words(say.tr("topic {topic} created").format(topic=event.topic), size)


def _creation_failed(event: ev.TopicCreationFailed, say: Voice) -> Words:
    headline = say.tr("topic {topic} was requested by a client but cannot be created").format(topic=event.topic)
    return Words(headline, event.error, say.message(event.cause))


def _deleted(event: ev.TopicDeleted, say: Voice) -> Words:
    return Words(say.tr("topic {topic} deleted").format(topic=event.topic))


def _partitions_added(event: ev.PartitionsAdded, say: Voice) -> Words:
    return Words(
        say.trn(
            "topic {topic}: {count} → {n} partition",
            "topic {topic}: {count} → {n} partitions",
            event.new_count,
            topic=event.topic,
            count=say.number(event.old_count),
        )
    )


def _reassignment_changed(event: ev.ReassignmentChanged, say: Voice) -> Words:
    name = f"{event.topic}-{event.partition}"
    if event.state in ("started", "changed"):
        new, old = (say.names(list(map(say.node, ids))) for ids in (event.adding, event.removing))
        if new and old:
            text = say.tr("{partition} is moving from {old} to {new}")
        else:
            text = say.tr("{partition} is moving to {new}") if new else say.tr("{partition} is moving away from {old}")
        return Words(text.format(partition=name, new=new, old=old), say.message(event.cause))
    text = say.tr("reassignment of {name} canceled") if event.state == "taken back" else say.tr("{name} was reassigned")
    headline = say.tr("{headline}: replicas {ids}").format(headline=text.format(name=name), ids=id_set(event.new_replicas))
    return Words(headline, say.message(event.cause))


def partition_changed(event: ev.PartitionChanged, say: Voice, *, gap: str = "", loss: str | None = None) -> Words:
    """Describe a leader or ISR change.

    :param gap: how long the partition had no leader, if observed.
    :param loss: the data lost in the election, if observed.
    """
    name, cause = f"{event.topic}-{event.partition}", say.message(event.cause)

    def change(text: str, old: Sequence[int], new: Sequence[int]) -> str:
        old_ids, new_ids = (", ".join(map(str, ids)) or say.tr("none") for ids in (old, new))
        return text.format(old=old_ids, new=new_ids) if old != new else ""

    isr = change(say.tr("ISR {old} → {new}"), event.old_isr, event.new_isr)
    has_new_elr = event.new_elr != event.old_elr
    eligible = say.tr("still eligible to lead: {ids}").format(ids=id_set(event.new_elr)) if event.new_elr and has_new_elr else ""
    epochs = say.tr("epoch {old_leader_epoch} → {new_leader_epoch}").format(
        old_leader_epoch=event.old_leader_epoch, new_leader_epoch=event.new_leader_epoch
    )
    if event.old_leader == event.new_leader:
        if isr:
            return Words(f"{name} {isr}", cause, eligible)
        return Words(f"{name} {change(say.tr('eligible leader replicas {old} → {new}'), event.old_elr, event.new_elr) or epochs}", cause)
    text = (
        say.tr("{name} has no leader, {epochs}{isr}")
        if event.new_leader < 0
        else say.tr("{name} leader {old_leader} → {new_leader}, {epochs}{isr}")
    )
    old_leader = say.tr("none") if event.old_leader < 0 else event.old_leader
    headline = text.format(name=name, old_leader=old_leader, new_leader=event.new_leader, epochs=epochs, isr=isr and f", {isr}")
    method = say.tr(_ELECTED.get(event.election, "")).format(loss=say.tr("records may be lost") if loss is None else loss)
    return Words(headline, cause, gap, method, eligible)


def _first_write(event: ev.FirstWriteAcknowledged, say: Voice) -> Words:
    headline = say.tr("{client}: first write acknowledged").format(client=say.client(event.application, event.writer) or say.tr("a client"))
    return Words(headline, f"{event.topic}-{event.partition} @ {say.number(event.offset)}")


WORDINGS: Final[Wordings] = {
    ev.TopicCreated: Wording(_created),
    ev.TopicCreationFailed: Wording(_creation_failed, lambda event: logging.WARNING if event.is_untold else logging.INFO),
    ev.TopicDeleted: Wording(_deleted),
    ev.PartitionsAdded: Wording(_partitions_added),
    ev.ReassignmentChanged: Wording(_reassignment_changed),
    ev.PartitionChanged: Wording(partition_changed),
    ev.FirstWriteAcknowledged: Wording(_first_write),
}
