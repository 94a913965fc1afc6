"""Failed TLS handshakes and SASL logins in the timeline."""

from __future__ import annotations

from typing import Final

from kafkalab.engine.security.failures import Reason
from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows, dots

CAUSES: Final[dict[str, str]] = {
    Reason.PLAINTEXT_TO_TLS: translatable("plaintext to a TLS port"),
    Reason.TLS_TO_PLAINTEXT: translatable("TLS to a plaintext port"),
    Reason.UNKNOWN_AUTHORITY: translatable("unknown authority"),
    Reason.WRONG_HOST_NAME: translatable("wrong host name"),
    Reason.CERTIFICATE_EXPIRED: translatable("certificate expired"),
    Reason.CERTIFICATE_NOT_YET_VALID: translatable("certificate not valid yet"),
    Reason.CERTIFICATE_MISSING: translatable("no client certificate"),
    Reason.CERTIFICATE_REFUSED: translatable("certificate refused"),
    Reason.NO_MAPPING_RULE: translatable("no rule for its certificate"),
    Reason.TLS_FAILED: translatable("TLS handshake failed"),
    Reason.SASL_MISSING: translatable("request without a login"),
    Reason.SASL_UNEXPECTED: translatable("login at a port without SASL"),
    Reason.WRONG_MECHANISM: translatable("wrong SASL mechanism"),
    Reason.UNKNOWN_USER: translatable("unknown user"),
    Reason.WRONG_PASSWORD: translatable("wrong password"),
    Reason.TOKEN_REFUSED: translatable("token refused"),
    Reason.SESSION_EXPIRED: translatable("login expired"),
    Reason.SASL_FAILED: translatable("login failed"),
    Reason.TIMED_OUT: translatable("handshake not completed"),
}


class HandshakeNarrator:
    """A client tries one broker after another, so the same failure at several of them is one row."""

    def __init__(self, timeline: TimelineRows) -> None:
        self._timeline = timeline
        self.event_writers: Final[EventWriters] = {ev.HandshakeFailed: self._failed}

    def _failed(self, event: ev.HandshakeFailed) -> None:
        host = event.peer.rpartition(":")[0] or event.peer
        name = tr("node {id}").format(id=event.node_id) if event.is_outgoing else event.client_id or host
        headline = f"{name}: {tr(CAUSES.get(event.reason, event.reason))}"
        key = ("handshake", headline, host, event.listener, event.detail)
        joined = self._timeline.joinable(key, event)
        total = event.count + (0 if joined is None else joined.total)
        way = f"{event.listener} {event.peer}" if event.is_outgoing else f"{host} → {event.listener}"
        detail = dots(tr_message(event.detail), way, trn("{n} attempt", "{n} attempts", total) if total > 1 else "")
        if joined is None:
            row = self._timeline.add(event, "✕", Tone.ERROR, headline, detail, Link.node(event.node_id))
            self._timeline.keep_joinable(key, row, name, total=total)
        else:
            joined.total = total
            self._timeline.rewrite(joined.row, headline, detail)
