"""SASL/PLAIN (RFC 4616). Users are defined by ``user_<name>="<password>"`` options in the listener's login module."""

import hmac
from collections.abc import Mapping
from typing import Final

from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.mechanism import PLAIN, SaslStep, check_authorization_id, malformed
from kafkalab.engine.security.principal import USER, Principal

_INVALID: Final = "Authentication failed: Invalid username or password"


class PlainClient:
    """The client side of SASL/PLAIN. It sends the user name and password."""

    def __init__(self, user: str, password: str) -> None:
        self._message = f"\0{user}\0{password}".encode()

    def first(self) -> bytes:
        return self._message

    def step(self, challenge: bytes) -> bytes | None:
        return None


class PlainServer:
    """Checks the user name and password against a login module's options. ``source`` identifies the module in error messages."""

    def __init__(self, options: Mapping[str, str], source: str) -> None:
        self._options = options
        self._source = source

    def step(self, message: bytes) -> SaslStep:
        parts = message.split(b"\0", 3)
        if len(parts) != 3:
            raise malformed(PLAIN, f"Invalid SASL/PLAIN response: expected 3 tokens, got {len(parts)}")
        authorization_id, user, password = parts[0].decode(errors="replace"), parts[1].decode(errors="replace"), parts[2]
        if not user or not password:
            reason, what = (Reason.WRONG_PASSWORD, "password") if user else (Reason.UNKNOWN_USER, "username")
            detail = f"The client sent an empty {what}. Set it in the client's SASL config."
            raise HandshakeError(reason, detail, user=user, answer=f"Authentication failed: {what} not specified")
        expected, name = self._options.get(f"user_{user}"), shown(user)
        if expected is None:
            detail = f"There is no PLAIN user {name}. Correct the client's user name, or add user_{name} to {self._source}."
            raise HandshakeError(Reason.UNKNOWN_USER, detail, user=user, answer=_INVALID)
        if not hmac.compare_digest(password, expected.encode()):
            detail = f"Wrong password for user {name}. The client's password must match user_{name} in {self._source}."
            raise HandshakeError(Reason.WRONG_PASSWORD, detail, user=user, answer=_INVALID)
        check_authorization_id(authorization_id, user)
        return SaslStep(b"", Principal(USER, user))
