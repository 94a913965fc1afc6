"""Messages for the loss of acknowledged records."""

from typing import Final

from kafkalab.analysis.telemetry.ledger import RecordsLost
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words


def _lost(event: RecordsLost, say: Voice) -> Words:
    headline = say.trn(
        "{name}: {n} acknowledged record lost",
        "{name}: {n} acknowledged records lost",
        event.records,
        name=f"{event.topic}-{event.partition}",
    )
    if event.cause == "not_on_disk":
        why = say.tr("{old} had not flushed the records to disk")
    elif event.cause == "unreplicated":
        why = say.tr("{old} acknowledged the records with acks=1 before they were replicated to the new leader, {new}")
    else:
        why = say.tr("{new} did not have these records when it became the leader")
    offsets = say.tr("offsets {first} to {last} in leader epoch {epoch}, written by {clients}").format(
        first=say.number(event.start_offset),
        last=say.number(event.end_offset - 1),
        epoch=event.leader_epoch,
        clients=say.names(event.client_ids),
    )
    return Words(headline, why.format(old=say.node(event.old_leader), new=say.node(event.new_leader)), offsets)


WORDINGS: Final[Wordings] = {RecordsLost: Wording(_lost)}
