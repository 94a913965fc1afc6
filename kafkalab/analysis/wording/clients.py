"""Messages for failed connections and requests."""

import logging
from typing import Final

from kafkalab.analysis.telemetry.schema_failures import (
    RegistryOptionIgnored,
    SchemaAccepted,
    SchemaNotFound,
    SchemaRejected,
    SchemaTolerated,
)
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Voice, Wording, Wordings, Words

HANDSHAKE_CAUSES: Final[dict[str, str]] = {
    "plaintext_to_tls": translatable("plaintext connection to a TLS port"),
    "tls_to_plaintext": translatable("TLS connection to a plaintext port"),
    "unknown_authority": translatable("unknown CA"),
    "wrong_host_name": translatable("wrong host name"),
    "certificate_expired": translatable("certificate expired"),
    "certificate_not_yet_valid": translatable("certificate not valid yet"),
    "certificate_missing": translatable("no client certificate"),
    "certificate_refused": translatable("certificate rejected"),
    "no_mapping_rule": translatable("no matching principal mapping rule"),
    "tls_failed": translatable("TLS handshake failed"),
    "sasl_missing": translatable("unauthenticated request"),
    "sasl_unexpected": translatable("SASL login on a non-SASL port"),
    "wrong_mechanism": translatable("wrong SASL mechanism"),
    "unknown_user": translatable("unknown user"),
    "wrong_password": translatable("wrong password"),
    "token_refused": translatable("token rejected"),
    "session_expired": translatable("login expired"),
    "sasl_failed": translatable("login failed"),
    "timed_out": translatable("handshake not completed"),
}
"""The message for each cause of a failed handshake. The keys are ``security.failures.Reason`` values."""


def _handshake_failed(event: ev.HandshakeFailed, say: Voice) -> Words:
    host = event.peer.rpartition(":")[0] or event.peer
    name = say.tr("node {id}").format(id=event.node_id) if event.is_outgoing else event.client_id or host
    return Words(
        f"{name}: {say.tr(HANDSHAKE_CAUSES.get(event.reason, event.reason))}",
        say.message(event.detail),
        f"{event.listener} {event.peer}" if event.is_outgoing else f"{host} → {event.listener}",
        say.trn("{n} attempt", "{n} attempts", event.count) if event.count > 1 else "",
    )


def _bad_input(event: ev.BadInput, say: Voice) -> Words:
    text = say.tr("{name} rejected {peer}: {words}")
    return Words(text.format(name=say.node(event.node_id), peer=event.peer, words=event.reason.replace("_", " ")), event.detail)


def _request_failed(event: ev.RequestFailed, say: Voice) -> Words:
    text = say.tr("{name} failed to handle {api}: UNKNOWN_SERVER_ERROR (-1)")
    return Words(text.format(name=say.node(event.node_id), api=event.api), event.detail)


def _consumer_protocol_rejected(event: ev.ConsumerProtocolRefused, say: Voice) -> Words:
    text = say.tr("{client} cannot join {group_id} with group.protocol={protocol}")
    client = event.client_id or say.tr("a client")
    return Words(text.format(client=client, group_id=event.group_id, protocol=event.protocol), say.message(event.cause))


def _schema_rejected(event: SchemaRejected, say: Voice) -> Words:
    text = say.tr("{client}: schema rejected for {subject}")
    return Words(text.format(client=say.client(event.application), subject=event.subject), say.message(event.detail))


def _schema_accepted(event: SchemaAccepted, say: Voice) -> Words:
    if not event.application:
        return Words(say.tr("The rejected schema for {subject} is now allowed").format(subject=event.subject))
    return Words(say.tr("{client}: schema accepted for {subject}").format(client=say.client(event.application), subject=event.subject))


def _schema_not_found(event: SchemaNotFound, say: Voice) -> Words:
    return Words(say.tr("{client}: unknown schema ID {id}").format(client=say.client(event.application), id=event.schema_id), event.subject)


def _schema_tolerated(event: SchemaTolerated, say: Voice) -> Words:
    text = say.tr("{client}: invalid schema accepted for {subject}")
    return Words(text.format(client=say.client(event.application), subject=event.subject), say.message(event.detail))


def _registry_option_ignored(event: RegistryOptionIgnored, say: Voice) -> Words:
    text = say.tr("{client}: the schema registry ignores {option}")
    return Words(text.format(client=say.client(event.application), option=event.option), event.subject)


WORDINGS: Final[Wordings] = {
    SchemaRejected: Wording(_schema_rejected),
    SchemaAccepted: Wording(_schema_accepted, logging.INFO),
    SchemaNotFound: Wording(_schema_not_found),
    SchemaTolerated: Wording(_schema_tolerated, logging.WARNING),
    RegistryOptionIgnored: Wording(_registry_option_ignored, logging.WARNING),
    ev.HandshakeFailed: Wording(_handshake_failed),
    ev.BadInput: Wording(_bad_input),
    ev.ConsumerProtocolRefused: Wording(_consumer_protocol_rejected, logging.WARNING),
    # Use DEBUG, because the router already logs this error with its traceback.
    ev.RequestFailed: Wording(_request_failed, logging.DEBUG),
}
