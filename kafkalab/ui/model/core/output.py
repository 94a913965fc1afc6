"""The latest output of one run."""

from collections import deque
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.evidence import ExceptionPrinted
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, OutputLine, OutputPrinted, RunStateChanged

OBJECT_BYTES: Final = 150
"""About how much memory a line or an event takes, apart from its text."""

OutputEvent = OutputPrinted | ExceptionPrinted | RunStateChanged


class RunOutput:
    """A run's latest lines, with the exceptions, starts and exits among them.

    It keeps the events themselves, because checkpoints share events instead of copying them.
    """

    __slots__ = ("_line_count", "_marks", "added", "events", "size_bytes")

    def __init__(self) -> None:
        self.events: deque[OutputEvent] = deque()
        """In the order of their arrival. An exception may arrive before or after its lines."""
        self.added = 0
        """How many events have been added, including those that have been dropped since."""
        self.size_bytes = 0
        self._line_count = 0
        self._marks = 0  # the events that are not lines

    @property
    def lines(self) -> list[OutputLine]:
        """The latest lines, oldest first."""
        return [line for event in self.events for line in lines_of(event)][-OUTPUT_LINES_MAX:]

    def add(self, event: OutputEvent) -> None:
        if isinstance(event, OutputPrinted) and len(event.lines) > OUTPUT_LINES_MAX:
            event = replace(event, lines=event.lines[-OUTPUT_LINES_MAX:])
        self.events.append(event)
        self.added += 1
        self._count(event, 1)
        while self._line_count - len(lines_of(self.events[0])) >= OUTPUT_LINES_MAX or self._marks > OUTPUT_LINES_MAX:
            self.drop_oldest()

    def drop_oldest(self) -> None:
        self._count(self.events.popleft(), -1)

    def _count(self, event: OutputEvent, sign: int) -> None:
        lines = lines_of(event)
        self._line_count += sign * len(lines)
        self._marks += sign * (not lines)
        self.size_bytes += sign * size_of(event)


def lines_of(event: OutputEvent) -> tuple[OutputLine, ...]:
    return event.lines if isinstance(event, OutputPrinted) else ()


def size_of(event: OutputEvent) -> int:
    """Estimate the memory that an event takes, in bytes."""
    if isinstance(event, ExceptionPrinted):
        exception = event.exception
        source = () if exception.location is None else exception.location.source
        return 3 * OBJECT_BYTES + len(exception.text) + len(exception.message) + sum(map(len, source))
    return OBJECT_BYTES + sum(OBJECT_BYTES + len(line.text) for line in lines_of(event))
