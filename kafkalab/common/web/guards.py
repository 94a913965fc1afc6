"""Checks requests to protect a local HTTP server against malicious web pages, other users and oversized input."""

import asyncio
import base64
import hmac
import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from ipaddress import ip_address
from typing import Final

from starlette.datastructures import Headers
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import ASGIApp, Receive, Scope, Send

from kafkalab.common.endpoints import is_loopback

BODY_BYTES_MAX: Final = 1 << 20
BODY_TIMEOUT_S: Final = 10.0
_HOST_HEADER: Final = re.compile(r"(?:\[(?P<ipv6>[0-9a-f:.]+)]|(?P<name>[\w.-]+))(?::\d+)?")


@dataclass(frozen=True, repr=False)
class Guard:
    """ASGI middleware that checks the ``Host``, ``Origin`` and ``Authorization`` headers of every request.

    :param render: builds the response for a rejected request, in the application's error format.
    :param token: the required bearer token, or None to require no authentication.
    :param public_names: the host names to accept if the server listens on a non-loopback address. In that case, any IP address is also
        accepted in the ``Host`` header, because a DNS rebinding attack requires a host name. Ports are ignored, so that port forwarding
        works.
    :param passwords: the users who may log in with HTTP basic authentication. If there are no users, no login is required.
    :param allows_private_names: also accept host names that cannot be registered in public DNS, such as ``schema-registry`` and
        ``host.docker.internal``. Containers connect with such names.
    """

    app: ASGIApp
    render: Callable[[HTTPException], Response]
    token: str | None = None
    public_names: Collection[str] = ()
    passwords: Mapping[str, str] = field(default_factory=dict)
    allows_private_names: bool = False

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        rejection = self._rejection(Headers(scope=scope))
        handler = self.app if rejection is None else self.render(rejection)
        await handler(scope, receive, send)

    def _rejection(self, headers: Headers) -> HTTPException | None:
        host = headers.get("host", "").lower()
        if not self._is_allowed_host(host):
            return HTTPException(HTTPStatus.FORBIDDEN, f"The host {host!r} is not allowed. Connect to this server by its IP address.")
        if any(origin.lower() != f"http://{host}" for origin in headers.getlist("origin")):
            return HTTPException(HTTPStatus.FORBIDDEN, "Requests from web pages are not allowed. Remove the Origin header.")
        scheme, _, token = headers.get("authorization", "").partition(" ")
        if self.passwords and (scheme.lower() != "basic" or not self._is_valid_login(token)):
            message = "The username or password is missing or wrong. Use HTTP basic authentication."
            return HTTPException(HTTPStatus.UNAUTHORIZED, message, {"WWW-Authenticate": 'Basic realm="KafkaLab"'})
        if self.token is None:
            return None
        if scheme.lower() != "bearer" or not hmac.compare_digest(token.strip().encode(), self.token.encode()):
            message = "The token is missing or wrong. Send it in the header 'Authorization: Bearer TOKEN'."
            return HTTPException(HTTPStatus.UNAUTHORIZED, message, {"WWW-Authenticate": "Bearer"})
        return None

    def _is_valid_login(self, encoded: str) -> bool:
        try:
            login = base64.b64decode(encoded)
        except ValueError:
            return False
        return any(hmac.compare_digest(login, f"{user}:{password}".encode()) for user, password in self.passwords.items())

    def _is_allowed_host(self, host: str) -> bool:
        match = _HOST_HEADER.fullmatch(host)
        if match is None:
            return False
        name = match["ipv6"] or match["name"]
        if is_loopback(name) or name in map(str.lower, self.public_names):
            return True
        if self.allows_private_names and ("." not in name or name.endswith(".internal")):
            return True
        try:
            ip_address(name)
        except ValueError:
            return False
        return bool(self.public_names)


async def read_body(request: Request) -> bytes:
    """Read a request's body.

    :raises HTTPException: if the body is too large, incomplete or sent too slowly.
    """
    body = bytearray()
    try:
        async with asyncio.timeout(BODY_TIMEOUT_S):
            async for chunk in request.stream():
                body += chunk
                if len(body) > BODY_BYTES_MAX:
                    raise HTTPException(HTTPStatus.REQUEST_ENTITY_TOO_LARGE, f"The request body exceeds {BODY_BYTES_MAX:,} bytes.")
    except TimeoutError, ClientDisconnect:
        raise HTTPException(HTTPStatus.REQUEST_TIMEOUT, f"The request body did not arrive within {BODY_TIMEOUT_S:g} s.") from None
    return bytes(body)
