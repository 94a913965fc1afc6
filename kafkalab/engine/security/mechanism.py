"""What the two halves of every SASL mechanism have in common. They exchange bytes and do no input or output."""

from __future__ import annotations

from typing import Final, NamedTuple, Protocol

from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.principal import Principal

PLAIN: Final = "PLAIN"
OAUTHBEARER: Final = "OAUTHBEARER"
MECHANISMS: Final = (PLAIN, "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTHBEARER)


class SaslClient(Protocol):
    """The client's half of one login."""

    def first(self) -> bytes:
        """The first message."""

    def step(self, challenge: bytes) -> bytes | None:
        """The next message after the server's; None when the login is complete.

        :raises HandshakeError: when the server's message is not acceptable.
        """


class SaslStep(NamedTuple):
    """The server's reaction to a message."""

    challenge: bytes
    principal: Principal | None = None
    """Set when the login is complete."""
    expires_ms: int | None = None
    """When the credential ends, on the wall clock."""


class SaslServer(Protocol):
    """The server's half of one login."""

    def step(self, message: bytes) -> SaslStep:
        """Check the client's next message.

        :raises HandshakeError: when the login has failed.
        """


def malformed(mechanism: str, answer: str = "") -> HandshakeError:
    """The failure for a message that breaks the mechanism's grammar. The message may hold a secret and is not shown."""
    return HandshakeError(Reason.SASL_FAILED, f"The other end sent a message that is not valid {mechanism}.", answer=answer)


def check_authorization_id(authorization_id: str, user: str) -> None:
    """Kafka lets no user act as another.

    :raises HandshakeError: when the client asks for that.
    """
    if authorization_id and authorization_id != user:
        raise HandshakeError(
            Reason.SASL_FAILED,
            f"User {shown(user)} asks to act as {shown(authorization_id)}. Leave the client's authorization id empty.",
            user=user,
            answer="Authentication failed: Client requested an authorization id that is different from username",
        )


def escape_name(name: str) -> str:
    """A name as a ``saslname`` of RFC 5801."""
    return name.replace("=", "=3D").replace(",", "=2C")


def unescape_name(name: str) -> str:
    """The name in a ``saslname``."""
    return name.replace("=2C", ",").replace("=3D", "=")
