"""Calls one API's handler with an encoded request, and decodes its response."""

from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.broker.handlers import BROKER_HANDLERS, CONTROLLER_HANDLERS
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.principal import ANONYMOUS

LISTENER = "PLAINTEXT"


def ask(
    services: Any,
    api_key: ApiKey,
    version: int,
    body: Mapping[str, Any],
    *,
    on_controller: bool = False,
    is_forwarded: bool = False,
) -> Any:
    """Return the response as decoded by a client, or None if the handler has not responded yet."""
    answers: list[Mapping[str, Any]] = []
    ctx: Any = SimpleNamespace(
        api_key=api_key,
        version=version,
        client_id="t",
        connection=ConnectionInfo(1, LISTENER, "127.0.0.1", 1),
        principal=ANONYMOUS,
        is_forwarded=is_forwarded,
        access=None,
        quota=None,
        respond=answers.append,
    )
    request = codec.decode_request(api_key, version, codec.encode_request_body(api_key, version, body))
    handle, error_response = (CONTROLLER_HANDLERS if on_controller else BROKER_HANDLERS)[api_key]
    try:
        answer = handle(services, ctx, request)
    except ApiError as refusal:
        answer = error_response(request, refusal.error, refusal.message, version)
    if answer is None and answers:
        (answer,) = answers
    return None if answer is None else codec.decode_response(api_key, version, codec.encode_response_body(api_key, version, answer))
