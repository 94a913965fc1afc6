"""Interfaces and helpers for the client and server sides of SASL mechanisms. The mechanisms only consume and produce bytes, and perform no
I/O.
"""

from typing import Final, NamedTuple, Protocol

from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.principal import Principal

PLAIN: Final = "PLAIN"
OAUTHBEARER: Final = "OAUTHBEARER"
MECHANISMS: Final = (PLAIN, "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTHBEARER)


class SaslClient(Protocol):
    """The client side of one SASL exchange."""

    def first(self) -> bytes:
        """Return the client's initial message."""

    def step(self, challenge: bytes) -> bytes | None:
        """Return the response to a server challenge, or None when authentication is complete.

        :raises HandshakeError: if the challenge is invalid.
        """


class SaslStep(NamedTuple):
    """The result of processing one SASL message on the server."""

    challenge: bytes
    principal: Principal | None = None
    """The authenticated principal, or None until authentication is complete."""
    expires_ms: int | None = None
    """The wall-clock time at which the credential expires."""


class SaslServer(Protocol):
    """The server side of one SASL exchange."""

    def step(self, message: bytes) -> SaslStep:
        """Process the client's next SASL message.

        :raises HandshakeError: if authentication fails.
        """


def malformed(mechanism: str, answer: str = "") -> HandshakeError:
    """Build the error for a malformed SASL message. The message itself is left out, because it may contain a secret."""
    return HandshakeError(Reason.SASL_FAILED, f"The peer sent an invalid {mechanism} message.", answer=answer)


def check_authorization_id(authorization_id: str, user: str) -> None:
    """Reject impersonation, which Kafka does not allow.

    :raises HandshakeError: if the client asks to act as another user.
    """
    if authorization_id and authorization_id != user:
        raise HandshakeError(
            Reason.SASL_FAILED,
            f"User {shown(user)} tried to act as {shown(authorization_id)}. Leave the client's authorization id empty.",
            user=user,
            answer="Authentication failed: Client requested an authorization id that is different from username",
        )


def escape_name(name: str) -> str:
    """Escape a name as an RFC 5801 ``saslname``."""
    return name.replace("=", "=3D").replace(",", "=2C")


def unescape_name(name: str) -> str:
    """Unescape a ``saslname``."""
    return name.replace("=2C", ",").replace("=3D", "=")
