"""How a built-in consumer handles the records that it is set to fail on."""

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from confluent_kafka import Message

from kafkalab.lab.workload.programs.copier import Copier
from kafkalab.lab.workload.programs.spec import ProgramSpec

BACKOFF_S: Final = 0.3
_HEADERS: Final = ("original-topic", "original-partition", "original-offset", "error-message")


class _Attempts(NamedTuple):
    offset: int | None = None
    number: int = 0


class Failures:
    """Counts the attempts at each partition's failing record, and passes the record on after the last one."""

    def __init__(self, spec: ProgramSpec, connecting: Mapping[str, Any]) -> None:
        self._text = spec.failing_text.encode()
        self._attempts_max = spec.number("attempts")
        self._attempts: dict[int | None, _Attempts] = {}
        self._copier = Copier(spec, connecting, spec.text("failed_to")) if spec.text("failed_to") else None

    def fails(self, message: Message) -> bool:
        return any(self._text in (part or b"") for part in (message.key(), message.value()))

    def count_attempt(self, message: Message) -> bool:
        """Return whether this attempt was the last."""
        before = self._attempts.get(message.partition(), _Attempts())
        number = before.number + 1 if before.offset == message.offset() else 1
        self._attempts[message.partition()] = _Attempts(message.offset(), number)
        return 0 < self._attempts_max <= number

    def pass_on(self, message: Message) -> None:
        """Write the record to the topic for failures, if there is one, and wait until it is acknowledged."""
        if self._copier is None:
            return
        values = (message.topic(), message.partition(), message.offset(), f"cannot process {self._text.decode()}")
        set_failure_headers(message, values)
        self._copier.copy(message)
        self._copier.flush()


def set_failure_headers(message: Message, values: Sequence[object]) -> None:
    """Replace the headers of an earlier failure. A record that has succeeded must lose them, or its copy would look like a dead letter."""
    headers: list[Any] = [header for header in message.headers() or () if header[0] not in _HEADERS]
    headers += [(name, str(value).encode()) for name, value in zip(_HEADERS, values, strict=False)]
    message.set_headers(headers)
