"""Error types for failed TLS handshakes and SASL authentication."""

from datetime import UTC, datetime
from enum import StrEnum, auto
from typing import Final

SHOWN_LENGTH_MAX: Final = 120


class Reason(StrEnum):
    """The handshake failure categories reported in telemetry."""

    PLAINTEXT_TO_TLS = auto()
    TLS_TO_PLAINTEXT = auto()
    UNKNOWN_AUTHORITY = auto()
    WRONG_HOST_NAME = auto()
    CERTIFICATE_EXPIRED = auto()
    CERTIFICATE_NOT_YET_VALID = auto()
    CERTIFICATE_MISSING = auto()
    CERTIFICATE_REFUSED = auto()
    NO_MAPPING_RULE = auto()
    TLS_FAILED = auto()
    SASL_MISSING = auto()
    SASL_UNEXPECTED = auto()
    WRONG_MECHANISM = auto()
    UNKNOWN_USER = auto()
    WRONG_PASSWORD = auto()
    TOKEN_REFUSED = auto()
    SESSION_EXPIRED = auto()
    SASL_FAILED = auto()
    TIMED_OUT = auto()


class HandshakeError(Exception):
    """Raised when a handshake fails. The message explains the problem and how to fix it, and never contains a password or token.

    :param user: the user name that the client sent, if any.
    :param answer: the error message that Kafka sends to the client, which gives fewer details about the failure. If this is empty, the
        client gets the generic message.
    """

    def __init__(self, reason: Reason, detail: str, *, user: str = "", answer: str = "") -> None:
        super().__init__(detail)
        self.reason = reason
        self.user = shown(user)
        self.answer = answer


def shown(value: object) -> str:
    """Sanitize a value from the peer for a log line: keep it short and free of control characters."""
    text = str(value)
    cut = "".join(char if char.isprintable() else "?" for char in text[:SHOWN_LENGTH_MAX])
    return cut if len(text) <= SHOWN_LENGTH_MAX else f"{cut}…"


def moment(seconds: float) -> str:
    """Format a Unix timestamp for a message."""
    try:
        return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%d %H:%M:%S} UTC"
    except OverflowError, OSError, ValueError:
        return f"{seconds:.0f} seconds after 1970"
