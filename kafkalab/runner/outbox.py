"""Holds the lines and exceptions that wait for the next report, and decides what is left out of a flood."""

from collections import deque
from collections.abc import Callable, Hashable, Iterable
from typing import Final

from kafkalab.analysis.output.discards import RANGES_MAX
from kafkalab.analysis.telemetry.evidence import OffsetRange, PrintedException
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, OutputLine
from kafkalab.cluster.runs.limits import EXCEPTIONS_MAX, shortened
from kafkalab.cluster.runs.reports import ReportedException

BURST_BYTES: Final = 200_000
BYTES_PER_S: Final = 10_000
BLOCK_BYTES: Final = 20_000
"""In a flood, the latest lines are sent in blocks of this size, so that a stack trace stays in one piece."""
FINAL_BYTES: Final = 50_000
"""How much is always sent of the lines before an exit."""
LINE_OVERHEAD_BYTES: Final = 30
KINDS_MAX: Final = 100


def _size_of(line: OutputLine) -> int:
    return len(line.text.encode()) + LINE_OVERHEAD_BYTES


class LineOutbox:
    """Limits lines to a burst and a steady rate, and prefers the latest ones."""

    def __init__(self) -> None:
        self._lines: deque[OutputLine] = deque()
        self._size = 0
        self._omitted_bytes = 0
        self._allowance = float(BURST_BYTES)
        self._refilled_s: float | None = None

    def __bool__(self) -> bool:
        return bool(self._lines)

    def add(self, lines: Iterable[OutputLine]) -> None:
        for line in lines:
            text = shortened(line.text)
            self._lines.append(line if text is line.text else line._replace(text=text))
            self._size += _size_of(self._lines[-1])
        self._trim(BURST_BYTES)

    def take(self, now_s: float, *, is_final: bool = False) -> tuple[OutputLine, ...]:
        """Return the lines that may be sent now.

        :param is_final: whether the program has exited, so that no line can wait.
        """
        if self._refilled_s is not None:
            self._allowance = min(BURST_BYTES, self._allowance + (now_s - self._refilled_s) * BYTES_PER_S)
        self._refilled_s = now_s
        self._trim(max(self._allowance, FINAL_BYTES if is_final else BLOCK_BYTES))
        if not self._lines or (self._size > self._allowance and not is_final):
            return ()
        first, *rest = self._lines
        first = first._replace(omitted_bytes=first.omitted_bytes + self._omitted_bytes)
        self._allowance = max(0.0, self._allowance - self._size)
        self._lines.clear()
        self._size = 0
        self._omitted_bytes = 0
        return (first, *rest)

    def _trim(self, size_max: float) -> None:
        while self._size > size_max or len(self._lines) > OUTPUT_LINES_MAX:
            line = self._lines.popleft()
            size = _size_of(line)
            self._size -= size
            self._omitted_bytes += line.omitted_bytes + size - LINE_OVERHEAD_BYTES + 1


class ExceptionOutbox:
    """Keeps each occurrence while there are few. In a flood, the latest occurrence of each kind stands for the others.

    :param on_loss: called if there are too many kinds, so that some are dropped.
    """

    def __init__(self, on_loss: Callable[[], None] = lambda: None) -> None:
        self._on_loss = on_loss
        self._waiting: list[ReportedException] = []
        self._is_flooded = False

    def __bool__(self) -> bool:
        return bool(self._waiting)

    def add(self, occurrences: Iterable[ReportedException]) -> None:
        self._waiting += occurrences
        if len(self._waiting) > EXCEPTIONS_MAX or self._is_flooded:
            self._is_flooded = True
            self._merge()

    def take(self) -> list[ReportedException]:
        """Return as many as fit in a report, oldest first."""
        taken = self._waiting[:EXCEPTIONS_MAX]
        del self._waiting[:EXCEPTIONS_MAX]
        self._is_flooded = False
        return taken

    def _merge(self) -> None:
        latest: dict[Hashable, ReportedException] = {}
        for occurrence in self._waiting:
            kind = _kind_of(occurrence.exception)
            earlier = latest.pop(kind, None)
            merged = occurrence if earlier is None else _merged(earlier, occurrence)
            if earlier is not None and len(merged.exception.discarded) > RANGES_MAX:
                latest[object()] = earlier
                merged = occurrence
            latest[kind] = merged
        self._waiting = list(latest.values())
        if len(self._waiting) > KINDS_MAX:
            self._on_loss()
            # One of each kind is kept in preference to those that only add more discarded records.
            kept = set(sorted(latest, key=lambda kind: isinstance(kind, tuple))[-KINDS_MAX:])
            self._waiting = [occurrence for kind, occurrence in latest.items() if kind in kept]


def _merged(earlier: ReportedException, later: ReportedException) -> ReportedException:
    exception = later.exception
    if earlier.exception.discarded:
        exception = exception._replace(discarded=_joined((*earlier.exception.discarded, *exception.discarded)))
    return ReportedException(later.at_ms, exception, earlier.repeats + later.repeats)


def _joined(ranges: Iterable[OffsetRange]) -> tuple[OffsetRange, ...]:
    joined: list[OffsetRange] = []
    for each in sorted(ranges):
        last = joined[-1] if joined else None
        if last is not None and (last.topic, last.partition) == (each.topic, each.partition) and each.start_offset <= last.end_offset:
            joined[-1] = last._replace(end_offset=max(last.end_offset, each.end_offset))
        else:
            joined.append(each)
    return tuple(joined)


def _kind_of(exception: PrintedException) -> Hashable:
    location = exception.location
    return exception.type, location and (location.path, location.line), exception.is_fatal
