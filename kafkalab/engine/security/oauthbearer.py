"""The SASL/OAUTHBEARER message exchange (RFC 7628, KIP-255). :mod:`~kafkalab.engine.security.jwt` validates the token."""

import json
import re
from collections.abc import Callable, Mapping
from typing import Final

from kafkalab.engine.security.failures import HandshakeError, Reason
from kafkalab.engine.security.mechanism import OAUTHBEARER, SaslStep, check_authorization_id, malformed, unescape_name
from kafkalab.engine.security.principal import USER, Principal

_FIRST: Final = re.compile(r"n,(?:a=(?P<as>[^,]*))?,\x01(?P<pairs>(?:[A-Za-z]+=[^\x01]+\x01)*+)\x01")
_BEARER: Final = re.compile(r"(?:^|\x01)auth=(?i:bearer) +([-_~+/.a-zA-Z0-9=]+)\x01")

Validate = Callable[[str], tuple[str, int]]
"""Returns a token's user and expiry time in milliseconds, or raises :class:`TokenRefused`."""


class TokenRefused(HandshakeError):
    """Raised when a token is rejected. The server sends the error as a challenge, and authentication fails once the client acknowledges
    that challenge (RFC 7628, 3.2.2).
    """

    def __init__(self, detail: str, *, user: str = "", scope: str = "") -> None:
        answer = f'{{"status":"insufficient_scope", "scope":{json.dumps(scope)}}}' if scope else '{"status":"invalid_token"}'
        super().__init__(Reason.TOKEN_REFUSED, detail, user=user, answer=answer)


class OAuthBearerClient:
    """The client side of OAUTHBEARER. It sends a token and any SASL extensions (KIP-342)."""

    def __init__(self, token: str, extensions: Mapping[str, str]) -> None:
        self._pairs = {"auth": f"Bearer {token}", **extensions}

    def first(self) -> bytes:
        return ("n,,\x01" + "".join(f"{key}={value}\x01" for key, value in self._pairs.items()) + "\x01").encode()

    def step(self, challenge: bytes) -> bytes | None:
        return b"\x01" if challenge else None


class OAuthBearerServer:
    """The server side of OAUTHBEARER, which extracts the token from the client's message. Like Kafka's validators, this class ignores SASL
    extensions.
    """

    def __init__(self, validate: Validate) -> None:
        self._validate = validate

    def step(self, message: bytes) -> SaslStep:
        first = _FIRST.fullmatch(message.decode(errors="replace"))
        if first is None or (bearer := _BEARER.search(first["pairs"])) is None:
            raise malformed(OAUTHBEARER)
        user, expires_ms = self._validate(bearer[1])
        check_authorization_id(unescape_name(first["as"] or ""), user)
        return SaslStep(b"", Principal(USER, user), expires_ms)
