"""Messages about the client connection that KafkaLab uses to monitor an external cluster."""

from typing import Final

from kafkalab.analysis.telemetry.membership import ContactLost, ContactMade, NodeSighted
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

_PRESENCES: Final = {"in_service": translatable("online"), "fenced": translatable("fenced"), "unreached": translatable("unreachable")}


def _connected(event: ContactMade, say: Voice) -> Words:
    gaps = (f"{gap(api, say)} ({error})" for api, error in event.gaps)
    cluster_id = say.tr("cluster id {id}").format(id=event.cluster_id or "–")
    return Words(say.tr("connected to {address}").format(address=say.cluster), cluster_id, *gaps)


def gap(api: str, say: Voice) -> str:
    """Return a message stating that the data from a Kafka API is unavailable."""
    return say.tr("data from {api} is not available").format(api=api)


def _disconnected(event: ContactLost, say: Voice) -> Words:
    return Words(say.tr("no connection to {address}").format(address=say.cluster), say.message(event.cause))


def _presence_changed(event: NodeSighted, say: Voice) -> Words:
    return Words(f"{say.node(event.node_id)}: {say.tr(_PRESENCES[event.presence])}", say.message(event.cause))


WORDINGS: Final[Wordings] = {ContactMade: Wording(_connected), ContactLost: Wording(_disconnected), NodeSighted: Wording(_presence_changed)}
