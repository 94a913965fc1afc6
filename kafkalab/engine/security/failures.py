"""Why a TLS handshake or a SASL login has failed."""

from __future__ import annotations

from datetime import UTC, datetime
from enum import StrEnum, auto
from typing import Final

SHOWN_LENGTH_MAX: Final = 120


class Reason(StrEnum):
    """The kinds of failure, as telemetry names them."""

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
    """The text says what is wrong and how to mend it. It never contains a password or a token.

    :param user: the name that the client has claimed, if it got that far.
    :param answer: Kafka's message for the client, which is told less than the log; empty for the general one.
    """

    def __init__(self, reason: Reason, detail: str, *, user: str = "", answer: str = "") -> None:
        super().__init__(detail)
        self.reason = reason
        self.user = shown(user)
        self.answer = answer


def shown(value: object) -> str:
    """What the other end has sent, fit for one line of a log: short, and without control characters."""
    text = str(value)
    cut = "".join(char if char.isprintable() else "?" for char in text[:SHOWN_LENGTH_MAX])
    return cut if len(text) <= SHOWN_LENGTH_MAX else f"{cut}…"


def moment(seconds: float) -> str:
    """A time since 1970 for a message."""
    try:
        return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%d %H:%M:%S} UTC"
    except (OverflowError, OSError, ValueError):
        return f"{seconds:.0f} seconds after 1970"
