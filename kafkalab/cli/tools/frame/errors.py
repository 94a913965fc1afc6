"""The errors that tools report. Each error has the same message as in Kafka, because scripts match on that text. An additional hint
explains the cause.
"""

from collections.abc import Iterable
from typing import Final

from kafkalab.analysis.error_catalog import entry_for
from kafkalab.cli.tools.frame.error_texts import default_message, exception_name
from kafkalab.client.errors import AuthenticationFailed, BrokerError, ClientError, TimedOut, TlsFailed, Unsupported
from kafkalab.engine.common.errors import Errors

CONFIG_EXCEPTION: Final = "org.apache.kafka.common.config.ConfigException"
ILLEGAL_ARGUMENT: Final = "java.lang.IllegalArgumentException"
SLOWED_BY_QUOTA: Final = (
    "This client is throttled by a quota. kafka-configs.sh --describe --entity-type clients (or users) shows the quotas."
)


class ToolError(Exception):
    """An error that makes a tool exit.

    :param exception: the Java exception class that Kafka's tool would report, if any.
    """

    def __init__(self, message: str, *, hint: str | None = None, exception: str = "", status: int = 1, error: Errors | None = None) -> None:
        super().__init__(message)
        self.message = message
        self.hint = hint
        self.exception = exception
        self.status = status
        self.error = error

    @property
    def java_text(self) -> str:
        """The error, formatted the way Java prints an exception."""
        return f"{self.exception}: {self.message}" if self.exception else self.message


class UsageError(ToolError):
    """An invalid command line."""


def refusal(error_code: int, message: str | None = None, *, hint: str | None = None) -> ToolError:
    """Convert a response's error code to the error that Kafka's admin client would report."""
    error = Errors.of(error_code)
    return ToolError(
        message or default_message(error), hint=hint or entry_for(error).tool_hint, exception=exception_name(error), error=error
    )


def as_tool_error(failure: ToolError | ClientError) -> ToolError:
    """Convert a protocol client failure to the error that Kafka's admin client would report."""
    if isinstance(failure, ToolError):
        return failure
    if isinstance(failure, BrokerError):
        return refusal(failure.error, failure.message)
    if isinstance(failure, TimedOut):
        return refusal(Errors.REQUEST_TIMED_OUT, str(failure))
    if isinstance(failure, Unsupported):
        return refusal(Errors.UNSUPPORTED_VERSION, str(failure))
    if isinstance(failure, TlsFailed):
        return ToolError(str(failure), exception="org.apache.kafka.common.errors.SslAuthenticationException")
    if isinstance(failure, AuthenticationFailed):
        return refusal(Errors.SASL_AUTHENTICATION_FAILED, str(failure))
    return ToolError(str(failure))


def did_you_mean(word: str, known: Iterable[str], prefix: str = "") -> str | None:
    """Suggest the closest known match for a misspelled word."""
    from difflib import get_close_matches

    by_lower = {candidate.lower(): candidate for candidate in known}
    near = get_close_matches(word.lower(), by_lower, 1, 0.7)
    return f"Did you mean {prefix}{by_lower[near[0]]}?" if near else None
