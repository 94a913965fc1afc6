"""Tests for how the controller handles requests that brokers forward in envelopes."""

from types import SimpleNamespace
from typing import Any, cast

from kafkalab.engine.broker.apis import envelope
from kafkalab.engine.broker.context import ConnectionInfo, RequestContext, ResponseChannel
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.principal import ANONYMOUS

CONNECTION = ConnectionInfo(1, "CONTROLLER", "127.0.0.1", 5_000)


class StubRouter:
    """Records the requests to run."""

    def __init__(self) -> None:
        self.ran: list[RequestContext] = []

    def route(
        self, channel: ResponseChannel, connection: ConnectionInfo, frame: bytes, offset: int, *, is_forwarded: bool
    ) -> RequestContext:
        assert is_forwarded
        header = codec.read_request_header(frame, offset)
        return RequestContext(channel, connection, ApiKey(header.api_key), header.version, header.correlation_id, header.client_id)

    def run(self, ctx: RequestContext) -> None:
        self.ran.append(ctx)


def test_a_request_in_an_envelope_is_marked_as_forwarded() -> None:
    router = StubRouter()
    services = cast(ControllerServices, SimpleNamespace(raft=SimpleNamespace(is_leader=True), router=router))
    answers: list[Any] = []
    channel = cast(ResponseChannel, SimpleNamespace(send_response=lambda _ctx, body: answers.append(body)))
    outer = RequestContext(channel, CONNECTION, ApiKey.ENVELOPE, 0, 7, "broker")
    body = {"resources": [], "validate_only": False}
    frame = b"".join(codec.encode_request(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, 9, "client", body))[4:]
    assert (
        envelope.handle(
            services, outer, SimpleNamespace(request_data=frame, request_principal=ANONYMOUS.encode(), client_host_address=bytes(4))
        )
        is None
    )
    (inner,) = router.ran
    assert (inner.api_key, inner.client_id, inner.is_forwarded, outer.is_forwarded) == (
        ApiKey.INCREMENTAL_ALTER_CONFIGS,
        "client",
        True,
        False,
    )
    inner.respond({"error_code": Errors.NOT_CONTROLLER})
    assert answers == [{"response_data": None, "error_code": Errors.NOT_CONTROLLER}]
