"""The exceptions raised by the Kafka client. Their messages are shown to the user."""

from typing import Final

from kafkalab.common.texts import joined
from kafkalab.engine.common.errors import Errors

NO_SUCH_TOPIC: Final = (Errors.UNKNOWN_TOPIC_OR_PARTITION,)
"""This error is retriable when it comes from a broker with stale metadata, but not when it comes from the active controller."""
MAYBE_APPENDED: Final = (
    Errors.REQUEST_TIMED_OUT,
    Errors.NETWORK_EXCEPTION,
    Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
    Errors.NOT_LEADER_OR_FOLLOWER,
    Errors.KAFKA_STORAGE_ERROR,
    Errors.UNKNOWN_SERVER_ERROR,
)
"""The errors that a producer can receive even though the leader has appended the batch."""


class ClientError(Exception):
    """Raised when a request fails or cannot be sent."""

    may_have_written = False
    """Set by an operation that writes records, if some of them may be in the topic although it failed."""


class Cancelled(ClientError):
    """The client was cancelled or closed. A request that was already sent may still take effect."""


class ConnectionFailed(ClientError):
    """The connection was lost or the response timed out. The request may have taken effect."""


class Unreachable(ConnectionFailed):
    """No connection was made, so the request was not sent."""


class NotKafka(Unreachable):
    """The server at the given address does not speak the Kafka protocol."""


class TlsRequired(NotKafka):
    """The listener at an address expects TLS."""


class AuthenticationFailed(ClientError):
    """Authentication between the client and broker failed. Retrying with the same config will not help."""


class TlsFailed(AuthenticationFailed):
    """The TLS handshake has failed."""


class Unsupported(ClientError):
    """The client and the broker do not support any common version of an API."""


class VoterError(ClientError):
    """A controller cannot be added to or removed from the voter set."""


class TimedOut(ClientError):
    """The operation was retried until the timeout expired. ``__cause__`` is the error from the last attempt."""


class Throttled(TimedOut):
    """Raised if a quota's throttle time exceeds the client's timeout. The request is not sent."""


class BrokerError(ClientError):
    """The broker returned an error code."""

    def __init__(self, error: Errors, message: str | None = None) -> None:
        super().__init__(error, message)
        self.error = error
        self.message = message

    def __str__(self) -> str:
        return joined((f"{self.error.name} ({self.error.value})", self.message), ": ")


def check(error_code: int, message: str | None = None) -> None:
    """Raise :class:`BrokerError` unless the code is 0."""
    if error_code:
        raise BrokerError(Errors.of(error_code), message)
