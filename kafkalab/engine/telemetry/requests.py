"""Tracks the errors returned to the client on each connection."""

from typing import Final, NamedTuple

ERRORS_KEPT_MAX: Final = 16
TEXT_KEPT_MAX: Final = 400
"""The maximum stored length of a name or message. A limit is needed because clients control these strings."""
RULE_NUMBER: Final = "rule"
"""The key in ``GivenError.numbers`` that holds the id of the fault rule that injected the error. Injected errors have no other keys."""
CONNECTION_CLOSED: Final = "CONNECTION_CLOSED"
"""A placeholder error name, used when the broker closed the connection instead of responding."""
_ROUTINE: Final = frozenset({"MEMBER_ID_REQUIRED", "REBALANCE_IN_PROGRESS", "COORDINATOR_LOAD_IN_PROGRESS", "CONCURRENT_TRANSACTIONS"})
_ROUTINE_FOR_API: Final = frozenset(
    {("ApiVersions", "UNSUPPORTED_VERSION"), ("PushTelemetry", "UNKNOWN_SUBSCRIPTION_ID"), ("zk.exists", "NO_NODE")}
)

Number = int | str | tuple[int, ...]
"""A diagnostic value attached to an error, such as a count, an offset, a state or a list of broker ids."""


class GivenError(NamedTuple):
    """An error that was returned to a client, with the relevant broker state from the last time the error occurred."""

    error: str  # the Kafka error name, such as NOT_ENOUGH_REPLICAS
    api: str
    subject: str  # the affected partition, topic, group or transactional id; empty for a request-level error
    message: str  # the error message in the response, if any
    numbers: tuple[tuple[str, Number], ...]  # (name, value) pairs; see kafkalab.engine.broker.error_numbers
    first_ms: float
    last_ms: float
    times: int = 1

    @property
    def is_routine(self) -> bool:
        """Whether this error is a normal part of the protocol, meaning that even healthy clients receive it."""
        if self.error in ("COORDINATOR_NOT_AVAILABLE", "NOT_COORDINATOR"):
            # These errors are normal until this broker knows about the coordinator's internal topic. The topic is created on first use, and
            # the coordinator may be the last broker to learn about it.
            return ("coordinator_topic_exists", 0) in self.numbers
        return is_routine_error(self.api, self.error)


def is_routine_error(api: str, error: str) -> bool:
    """Whether an error is a normal part of the protocol, regardless of the broker's state."""
    return error in _ROUTINE or (api, error) in _ROUTINE_FOR_API


class ErrorTrail:
    """Stores the most recent errors on one connection."""

    __slots__ = ("_errors",)

    def __init__(self) -> None:
        self._errors: dict[tuple[str, str, str], GivenError] = {}

    @property
    def errors(self) -> tuple[GivenError, ...]:
        """The stored errors, oldest first."""
        return tuple(self._errors.values())

    def add_error(self, given: GivenError) -> None:
        """Record an error. If the same error has already occurred for this API and resource (``subject``), increment its count and update
        ``numbers``.
        """
        key = (given.error, given.api, given.subject)
        earlier = self._errors.pop(key, None)
        self._errors[key] = given if earlier is None else given._replace(first_ms=earlier.first_ms, times=earlier.times + 1)
        if len(self._errors) > ERRORS_KEPT_MAX:
            del self._errors[next(iter(self._errors))]
