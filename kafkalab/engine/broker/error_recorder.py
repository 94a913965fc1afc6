"""Records the errors returned to a client, and their causes, in the connection's error history."""

import logging
from collections.abc import Callable, Mapping
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.context import ConnectionInfo, RequestContext
from kafkalab.engine.broker.response_errors import FoundError, find_errors
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.requests import CONNECTION_CLOSED, RULE_NUMBER, TEXT_KEPT_MAX, GivenError, Number

log = logging.getLogger(__name__)

_BY_RULE: Final = translatable("injected by rule {rule}")

Explain = Callable[[RequestContext, FoundError], tuple[str, Mapping[str, Number]]]
"""A callback that returns the resource that an error refers to, along with details about the cause."""


class ErrorRecorder:
    """Records the errors that a request router returns to clients. The optional ``explain`` callback adds details about each error's
    cause.
    """

    def __init__(self, clock: Clock, sink: TelemetrySink, explain: Explain | None) -> None:
        self._clock = clock
        self._sink = sink
        self._explain = explain

    def responded(self, ctx: RequestContext, response: Any) -> int:
        """Record the errors in a response. The response may already be encoded as a frame. Return the first error code, or 0 if there is no
        error.
        """
        stats = ctx.connection.stats
        stats.last_error = ""
        if not self._sink.keeps_levels:
            return 0
        try:
            if type(response) is bytes:
                _, body_at = codec.read_response_header(ctx.api_key, ctx.version, response)
                response = codec.decode_response(ctx.api_key, ctx.version, response, body_at)
            errors = find_errors(ctx.api_key, ctx.version, response)
            # For followers, record only the first error. During a failover, followers receive errors for thousands of partitions, and
            # recording them all would slow the failover down.
            for found in errors if stats.peer_node_id < 0 else errors[:1]:
                self._record(ctx, found)
        except Exception:
            # A failure to record errors must not prevent the response from being sent.
            log.exception("the errors in a response to %s could not be recorded", API_SPECS[ctx.api_key].name)
            return 0
        return errors[0].code if errors else 0

    def closed(self, connection: ConnectionInfo, ctx: RequestContext | None, detail: str) -> None:
        """Record why the node closed a connection. ``ctx`` is the request that was in progress, if any."""
        now_ms = self._clock.wall_ms()
        api = "" if ctx is None else API_SPECS[ctx.api_key].name
        connection.stats.trail.add_error(GivenError(CONNECTION_CLOSED, api, "", detail[:TEXT_KEPT_MAX], (), now_ms, now_ms))

    def _record(self, ctx: RequestContext, found: FoundError) -> None:
        subject, numbers = (found.name, {}) if self._explain is None else self._explain(ctx, found)
        if ctx.rule is not None and ctx.rule.detail == Errors.name_of(found.code):
            # A fault rule injected this error, so report the rule as the cause. The broker's state is irrelevant.
            found, numbers = found._replace(message=_BY_RULE.format(rule=ctx.rule.rule_id)), {RULE_NUMBER: ctx.rule.rule_id}
        now_ms = self._clock.wall_ms()
        ctx.connection.stats.trail.add_error(
            GivenError(
                error=Errors.name_of(found.code),
                api=API_SPECS[ctx.api_key].name,
                subject=subject[:TEXT_KEPT_MAX],
                # Slice the message only if it is too long. Slicing returns a plain string, which the UI cannot translate.
                message=found.message if len(found.message) <= TEXT_KEPT_MAX else found.message[:TEXT_KEPT_MAX],
                numbers=tuple(numbers.items()),
                first_ms=now_ms,
                last_ms=now_ms,
            )
        )
