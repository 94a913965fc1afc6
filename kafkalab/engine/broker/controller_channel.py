"""Sends requests to the active controller, and switches to the new controller after a failover."""

from collections.abc import Callable, Mapping
from ipaddress import ip_address
from typing import TYPE_CHECKING, Any, Final, Protocol

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import DecodeError, decode_response, encode_request, read_response_header
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.protocol.network import Network

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, BodyFor, EnvelopeRequest, EnvelopeResponse

RETRY_BACKOFF_MS: Final = 50.0
LEADER_CHECK_MS: Final = 100.0
"""How often to check whether the active controller has changed while a request is in flight.

The request is resent only after two consecutive checks show that the controller has changed. If the old controller is still alive, this
delay gives it time to respond with NOT_CONTROLLER.
"""
FORWARD_TIMEOUT_MS: Final = 30_000.0
FRAME_SIZE_BYTES: Final = 4

type OnResponse[DecodedT = Any] = Callable[[DecodedT | None], None]


class LeaderSource(Protocol):
    """Provides the id of the active controller."""

    @property
    def leader_id(self) -> int:
        """The active controller's node id; -1 if there is none."""


class ControllerChannel:
    """Sends requests to the active controller, and retries them until their deadline expires."""

    def __init__(self, *, clock: Clock, network: Network, raft: LeaderSource) -> None:
        self._clock = clock
        self._network = network
        self._raft = raft
        self._closed = False

    def send(
        self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], on_response: OnResponse[DecodedT], *, timeout_ms: float = 10_000.0
    ) -> None:
        """Send a request. ``on_response`` is called with None if no controller responds before the deadline.

        NOT_CONTROLLER is the only error code that causes a retry. Responses with other errors are passed to the callback. A missing
        response does not mean that the request failed: in a failover, the old controller may have executed it without responding.
        """
        self._attempt(api_key, body, on_response, self._clock.now_ms() + timeout_ms)

    def _attempt(self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], on_response: OnResponse[DecodedT], deadline_ms: float) -> None:
        if self._closed:
            return
        left_ms = deadline_ms - self._clock.now_ms()

        def again() -> None:
            if deadline_ms - self._clock.now_ms() <= RETRY_BACKOFF_MS:
                on_response(None)
            else:
                self._attempt(api_key, body, on_response, deadline_ms)

        leader_id = self._raft.leader_id
        if leader_id < 0 or left_ms <= 0:
            self._clock.call_later(RETRY_BACKOFF_MS, again)
            return
        is_over = is_replaced = False
        timer: Timer

        def answered(response: DecodedT | None) -> None:
            nonlocal is_over
            if self._closed or is_over:
                return
            is_over = True
            timer.cancel()
            if response is None or _is_not_controller(api_key, response):
                self._clock.call_later(RETRY_BACKOFF_MS, again)
            else:
                on_response(response)

        def look() -> None:
            nonlocal is_over, is_replaced, timer
            if self._closed or is_over:
                return
            was_replaced, is_replaced = is_replaced, self._raft.leader_id not in (leader_id, -1)
            if was_replaced and is_replaced:
                is_over = True
                again()
            else:
                timer = self._clock.call_later(LEADER_CHECK_MS, look)

        timer = self._clock.call_later(LEADER_CHECK_MS, look)
        self._network.send(leader_id, api_key, body, answered, timeout_ms=max(1.0, left_ms))

    def forward(self, ctx: RequestContext, frame: bytes, *, refuse: Callable[[Errors, str], None]) -> None:
        """Forward a client's request to the active controller in an envelope (KIP-590).

        :param frame: the request without the size prefix.
        :param refuse: called if no controller responds before the deadline.
        """
        self._forward(ctx, (ctx.api_key, ctx.version), frame, ctx.respond_encoded, refuse)

    def forward_body(
        self,
        ctx: RequestContext,
        body: Mapping[str, Any],
        *,
        on_response: Callable[[Any], None],
        refuse: Callable[[Errors, str], None],
        api: tuple[ApiKey, int] | None = None,
    ) -> None:
        """Like :meth:`forward`, but sends a different body and passes the decoded response to the handler.

        :param api: the API key and version, if they differ from the client's request.
        """
        api = api or (ctx.api_key, ctx.version)
        frame = b"".join(encode_request(*api, ctx.correlation_id, ctx.client_id, body))[FRAME_SIZE_BYTES:]

        def answered(data: bytes) -> None:
            _, body_at = read_response_header(*api, data)
            try:
                response = decode_response(*api, data, body_at)
            except DecodeError:
                refuse(Errors.UNKNOWN_SERVER_ERROR, "The response from the active controller could not be decoded.")
                return
            on_response(response)

        self._forward(ctx, api, frame, answered, refuse)

    def _forward(
        self,
        ctx: RequestContext,
        api: tuple[ApiKey, int],
        frame: bytes,
        on_answer: Callable[[bytes], None],
        refuse: Callable[[Errors, str], None],
    ) -> None:
        address = _packed(ctx.connection.client_host)
        body: EnvelopeRequest.Body = {"request_data": frame, "request_principal": ctx.principal.encode(), "client_host_address": address}

        def answered(response: EnvelopeResponse | None) -> None:
            if (
                response is not None
                and response.error_code == Errors.NONE
                and not _matches_correlation_id(ctx, api, response.response_data)
            ):
                refuse(Errors.UNKNOWN_SERVER_ERROR, "The response from the active controller could not be decoded.")
            elif response is None:
                refuse(Errors.REQUEST_TIMED_OUT, "Timed out waiting for a response from the active controller.")
            elif response.error_code != Errors.NONE:
                refuse(Errors.of(response.error_code), "The active controller could not read the forwarded request.")
            else:
                assert response.response_data is not None, "it was checked above"
                on_answer(response.response_data)

        self.send(ApiKey.ENVELOPE, body, answered, timeout_ms=FORWARD_TIMEOUT_MS)

    def close(self) -> None:
        """Stop retrying. No callbacks are invoked after this call."""
        self._closed = True


def _packed(host: str) -> bytes:
    try:
        return ip_address(host).packed
    except ValueError:
        # The client disconnected before its address was read. Use the unspecified address, which matches no host-specific ACL.
        return bytes(16)


def _matches_correlation_id(ctx: RequestContext, api: tuple[ApiKey, int], data: bytes | None) -> bool:
    """Whether the payload of an Envelope response has the correlation id of the forwarded request."""
    try:
        return data is not None and read_response_header(*api, data)[0] == ctx.correlation_id
    except DecodeError:
        return False


def _is_not_controller(api_key: ApiKey, response: Any) -> bool:
    if getattr(response, "error_code", Errors.NONE) == Errors.NOT_CONTROLLER:
        return True
    # CreateTopics and DeleteTopics responses have only per-topic error codes.
    return any(getattr(topic, "error_code", 0) == Errors.NOT_CONTROLLER for topic in _topics(api_key, response))


def _topics(api_key: ApiKey, response: Any) -> tuple[Any, ...]:
    if api_key is ApiKey.CREATE_TOPICS:
        return tuple(response.topics)
    if api_key is ApiKey.DELETE_TOPICS:
        return tuple(response.responses)
    return ()
