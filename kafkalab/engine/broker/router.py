"""Decodes requests and passes them to their handlers."""

import logging
from collections.abc import Callable, Mapping
from typing import Any, Final

from kafkalab.engine.broker.context import ConnectionInfo, RequestContext, ResponseChannel
from kafkalab.engine.broker.error_recorder import ErrorRecorder, Explain
from kafkalab.engine.broker.peers import release_for
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey, ApiSpec
from kafkalab.engine.protocol.releases import KafkaRelease
from kafkalab.engine.telemetry.events import RequestFailed
from kafkalab.engine.telemetry.hub import TelemetrySink

log = logging.getLogger(__name__)

Handler = Callable[[Any, RequestContext, Any], Mapping[str, Any] | None]
ErrorResponse = Callable[[Any, Errors, str | None, int], Mapping[str, Any]]
Forward = Callable[[RequestContext, bytes, Any], None]
"""A callback that forwards a request to the active controller. It receives the context, the raw frame and the decoded request."""


def _as(release: KafkaRelease | None) -> str:
    return "" if release is None else f" (the cluster advertises the API versions of Kafka {release.name})"


class Router:
    """Routes the requests on a broker's or controller's listeners.

    :param forward: forwards requests that only the active controller can handle.
    :param explain: collects details about the cause of each error returned to a client.
    :param release: the Kafka release that determines which APIs and versions the user's clients can use.
    """

    def __init__(
        self,
        services: Any,
        handlers: Mapping[ApiKey, tuple[Handler, ErrorResponse]],
        specs: list[ApiSpec],
        *,
        node_id: int,
        clock: Clock,
        sink: TelemetrySink,
        forward: Forward | None = None,
        explain: Explain | None = None,
        release: KafkaRelease | None = None,
    ) -> None:
        self.errors: Final = ErrorRecorder(clock, sink, explain)
        self.meter: Callable[[RequestContext, Callable[[RequestContext], None]], None] | None = None
        """A hook that measures quota usage. It is called with each request and its handler, and is installed only while client quotas
        exist.
        """
        self.intercept: Callable[[RequestContext, Callable[[RequestContext], None]], None] | None = None
        """A hook that is installed only while a fault rule is active. It runs before quota metering, and may delay or drop the request."""
        self._services = services
        self._specs: Final = {int(spec.key): spec for spec in specs}
        self._release = release
        self._handlers = handlers
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._forward = forward
        unanswered = [spec.name for spec in specs if spec.key not in handlers and not (forward and spec.forwarded_as_is)]
        assert not unanswered, f"there is no handler for {', '.join(unanswered)}"

    def route(
        self, channel: ResponseChannel, connection: ConnectionInfo, frame: bytes, offset: int, is_forwarded: bool = False
    ) -> RequestContext | None:
        """Validate the header of the request in ``frame[offset:]``, and return the request context.

        If the header is rejected, close the connection and return None.

        This method does not call the handler. The connection must first add the context to its response queue, and then call :meth:`run`.

        :param is_forwarded: whether a broker has already accepted the request and forwarded it. A forwarded request may use an API version
            that Kafka 4.0 removed.
        """
        try:
            header = codec.read_request_header(frame, offset)
        except codec.DecodeError as e:
            channel.close("malformed_header", str(e))
            return None
        release = self._release and release_for(self._release, header.client_id)
        spec = (self._specs if release is None else release.specs).get(header.api_key)
        if spec is None:
            connection.refused_client_id = header.client_id
            known = API_SPECS.get(header.api_key)
            name = known.name if known else str(header.api_key)
            channel.close("unknown_api", f"API key {name} is not supported on listener {connection.listener_name}{_as(release)}")
            return None
        version = header.version
        lowest = spec.oldest_version if is_forwarded else spec.min_version
        if not lowest <= version <= spec.max_version and header.api_key != ApiKey.API_VERSIONS:
            connection.refused_client_id = header.client_id
            connection.refused_version = (header.api_key, version)
            served = f"use a version from {spec.min_version} to {spec.max_version}{_as(release)}"
            channel.close("unsupported_version", f"{spec.name} version {version} is not supported; {served}")
            return None
        stats = connection.stats
        stats.requests += 1
        used = (header.api_key, version)
        stats.apis[used] = stats.apis.get(used, 0) + 1
        return RequestContext(
            channel, connection, spec.key, version, header.correlation_id, header.client_id, frame, offset, header.body_at
        )

    def run(self, ctx: RequestContext) -> None:
        """Decode the body and call the handler."""
        if self.intercept is not None:
            self.intercept(ctx, self._meter)
        elif self.meter is None:
            self._handle(ctx)
        else:
            self._meter(ctx)

    def error_response(self, ctx: RequestContext, request: Any, error: Errors) -> Any:
        """Build the response that fails a whole request, without handling it."""
        _, error_response = self._handlers[ctx.api_key]
        return error_response(request, error, None, ctx.version)

    def _meter(self, ctx: RequestContext) -> None:
        if self.meter is None:
            self._handle(ctx)
        else:
            self.meter(ctx, self._handle)

    def _handle(self, ctx: RequestContext) -> None:
        frame, offset, body_at = ctx.frame, ctx.frame_at, ctx.body_at
        ctx.frame = b""
        spec = self._specs[ctx.api_key]
        if ctx.version > spec.max_version:
            # Only an ApiVersions request can reach this point with an unsupported version. Respond in the version 0 format, and tell the
            # client which versions are supported (KIP-511).
            ctx.version = 0
            own = {"api_key": spec.key, "min_version": spec.min_version, "max_version": spec.max_version}
            ctx.respond({"error_code": Errors.UNSUPPORTED_VERSION, "api_keys": [own]})
            return
        try:
            request = ctx.request = codec.decode_request(ctx.api_key, ctx.version, frame, body_at)
        except codec.DecodeError as e:
            ctx.close("malformed_request", f"{spec.name} version {ctx.version}: {e}")
            return
        if spec.forwarded_as_is and self._forward is not None:
            self._forward(ctx, frame[offset:] if offset else frame, request)
            return
        handle, error_response = self._handlers[ctx.api_key]
        try:
            body = handle(self._services, ctx, request)
        except ApiError as e:
            ctx.connection.stats.last_error = e.error.name
            body = error_response(request, e.error, e.message, ctx.version)
        except AssertionError:
            # The node must not continue after an invariant violation.
            raise
        except Exception as e:
            log.exception("failed to handle %s version %d from client %s", spec.name, ctx.version, ctx.client_id)
            self._sink.emit(
                RequestFailed(at_ms=self._clock.wall_ms(), node_id=self._node_id, api=spec.name, detail=f"{type(e).__name__}: {e}")
            )
            ctx.connection.stats.last_error = Errors.UNKNOWN_SERVER_ERROR.name
            body = error_response(request, Errors.UNKNOWN_SERVER_ERROR, None, ctx.version)
        if body is not None:
            ctx.respond(body)
