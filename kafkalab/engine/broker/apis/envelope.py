"""Envelope, version 0: wraps a client request that a broker forwards to the active controller (KIP-590)."""

from collections.abc import Mapping
from ipaddress import ip_address
from typing import TYPE_CHECKING, Any

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.security.principal import Principal

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import EnvelopeRequest, EnvelopeResponse


class _EnvelopeChannel:
    """Wraps the forwarded request's response in an Envelope response."""

    def __init__(self, outer: RequestContext[EnvelopeResponse.Body]) -> None:
        self._outer = outer

    def send_response(self, ctx: RequestContext, body: Mapping[str, Any] | None) -> None:
        assert body is not None, "only produce requests have no response, and they are not forwarded"
        if _is_not_controller_error(body):
            self._outer.respond({"response_data": None, "error_code": Errors.NOT_CONTROLLER})
            return
        frame = b"".join(codec.encode_response(ctx.api_key, ctx.version, ctx.correlation_id, body))
        self._outer.respond({"response_data": frame[4:], "error_code": Errors.NONE})

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        self._outer.respond({"response_data": frame, "error_code": Errors.NONE})

    def close(self, reason: str, detail: str) -> None:
        self._outer.respond({"response_data": None, "error_code": Errors.INVALID_REQUEST})


authorize = on_cluster(AclOperation.CLUSTER_ACTION)
"""Authorize the broker that forwarded the request. The original client is authorized separately, when the inner request is handled."""


def handle(services: ControllerServices, ctx: RequestContext, request: EnvelopeRequest) -> EnvelopeResponse.Body | None:
    """Handle the forwarded request as if the client had sent it to this controller."""
    if not services.raft.is_leader:
        return {"response_data": None, "error_code": Errors.NOT_CONTROLLER}
    assert services.router is not None
    try:
        principal = Principal.decode(bytes(request.request_principal or b""))
    except codec.DecodeError:
        return error_response(request, Errors.PRINCIPAL_DESERIALIZATION_FAILURE, None, ctx.version)
    try:
        client = ctx.connection.forwarded(principal, str(ip_address(bytes(request.client_host_address))))
        header = codec.read_request_header(request.request_data)
    except codec.DecodeError, ValueError:
        return error_response(request, Errors.INVALID_REQUEST, None, ctx.version)
    spec = API_SPECS.get(header.api_key)
    if spec is None or not spec.forwarded:
        return error_response(request, Errors.INVALID_REQUEST, None, ctx.version)
    inner = services.router.route(_EnvelopeChannel(ctx), client, request.request_data, 0, is_forwarded=True)
    if inner is not None:
        inner.is_forwarded = True
        services.router.run(inner)
    return None


def _is_not_controller_error(body: Mapping[str, Any]) -> bool:
    """Whether a response indicates that this node is no longer the active controller.

    In that case, the broker transparently forwards the request to the new controller.
    """
    if body.get("error_code") == Errors.NOT_CONTROLLER:
        return True
    parts = [part for name in ("topics", "responses", "results", "entries", "filter_results") for part in body.get(name) or ()]
    return any(part.get("error_code") == Errors.NOT_CONTROLLER for part in parts)


def error_response(request: EnvelopeRequest, error: Errors, message: str | None, version: int) -> EnvelopeResponse.Body:
    """Build an error response."""
    return {"response_data": None, "error_code": error}
