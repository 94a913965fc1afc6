"""The ASGI application that connects the HTTP server to the schema registry's REST API."""

import json
import logging
from collections.abc import Callable, Collection, Mapping
from functools import partial
from http import HTTPStatus
from typing import Final

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Receive, Scope, Send

from kafkalab.common.web.guards import Guard, read_body
from kafkalab.common.web.server import CONNECTIONS_MAX
from kafkalab.common.web.threads import CallThreads
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.notices import Notice
from kafkalab.registry.rest import RestApi
from kafkalab.registry.store import Store

_log = logging.getLogger(__name__)

CONTENT_TYPE: Final = "application/vnd.schemaregistry.v1+json"
_JSON: Final = "application/json"


def create_app(
    store: Store,
    cluster_id: str,
    passwords: Mapping[str, str],
    names: Collection[str],
    *,
    is_public: bool,
    on_error: Callable[[Request, RegistryError], None] = lambda request, error: None,
    on_notice: Callable[[Request, Notice], None] = lambda request, notice: None,
) -> ASGIApp:
    """Create the application.

    :param passwords: the users who may log in. If there are no users, no login is required.
    :param names: the host names that clients may use, in addition to loopback.
    :param is_public: whether other machines and containers can connect.
    :param on_error: called on a worker thread before an error response is sent.
    :param on_notice: called on a worker thread for each part of a request that is not handled as in Confluent's registry.
    """
    api = RestApi(store, cluster_id)
    # Reads have a separate concurrency limit, so that they are not blocked by writes that are waiting for the brokers.
    reads, writes = CallThreads(CONNECTIONS_MAX, "reads"), CallThreads(CONNECTIONS_MAX, "writes")

    def respond(request: Request, body: bytes) -> Response:
        try:
            # The raw path is needed, because a subject can contain an encoded slash.
            result = api.handle(request.method, request.scope["raw_path"], request.query_params, body, partial(on_notice, request))
        except RegistryError as e:
            on_error(request, e)
            raise
        media_type = _JSON if request.headers.get("accept", "").startswith(_JSON) else CONTENT_TYPE
        return Response(result if isinstance(result, str) else _to_json(result), media_type=media_type)

    async def app(scope: Scope, receive: Receive, send: Send) -> None:
        request = Request(scope, receive)
        try:
            body = await read_body(request)
            response = await (reads if request.method == "GET" else writes).run(partial(respond, request, body))
        except RegistryError as e:
            response = _error_response(e)
        except HTTPException as e:
            response = _rejection(e)
        except Exception:
            _log.exception("The schema registry failed to handle %s %r.", request.method, scope["path"])
            response = _rejection(HTTPException(HTTPStatus.INTERNAL_SERVER_ERROR, "Internal error. See KafkaLab's log for details."))
        await response(scope, receive, send)

    return Guard(app, _rejection, public_names=names, passwords=passwords, allows_private_names=is_public)


def _rejection(error: HTTPException) -> Response:
    if error.status_code == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
        return _error_response(RegistryError(Code.SCHEMA_TOO_LARGE, error.detail))
    return _error_response(RegistryError(error.status_code, error.detail), error.headers)


def _error_response(error: RegistryError, headers: Mapping[str, str] | None = None) -> Response:
    return Response(_to_json({"error_code": error.code, "message": str(error)}), error.status, headers, CONTENT_TYPE)


def _to_json(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))
