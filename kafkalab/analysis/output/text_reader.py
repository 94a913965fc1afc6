"""Finds the stack traces in the plain lines of one program."""

import re
from collections import deque
from itertools import islice
from typing import Final, NamedTuple

from kafkalab.analysis.output import go_traces, python_traces
from kafkalab.analysis.output.at_traces import DotnetTrace, JavaTrace, NodeTrace
from kafkalab.analysis.output.frames import FRAME_LENGTH_MAX
from kafkalab.analysis.output.log_lines import Prefix
from kafkalab.analysis.output.trace import Step, Trace, shortened
from kafkalab.analysis.telemetry.evidence import PrintedException

_LINE_LENGTH_MAX: Final = 4_000
_HEADING_LINES_MAX: Final = 60
_PAUSE_MS_MAX: Final = 1_000
"""A stack trace and its log line are printed at once, so a longer pause separates lines."""
_AT: Final = re.compile(r"(?:^ ?|\t ?|  )(?=at )")


class Found(NamedTuple):
    at_ms: float
    """When the first line of the stack trace was read."""
    exception: PrintedException


class _Line(NamedTuple):
    at_ms: float
    text: str


class _Reading(NamedTuple):
    trace: Trace
    prefix: Prefix
    started_ms: float


class TextReader:
    """Waits for a frame, looks back for its heading, and then gives lines to the language's parser until the stack trace ends."""

    def __init__(self) -> None:
        self._recent: deque[_Line] = deque(maxlen=_HEADING_LINES_MAX)
        self._reading: _Reading | None = None
        self._undecided: list[_Line] = []
        self._undecided_texts: list[str] = []
        self._taken_ms = 0.0

    def feed(self, at_ms: float, text: str) -> list[Found]:
        return self._read_all(deque([_Line(at_ms, shortened(text.rstrip(), _LINE_LENGTH_MAX))]))

    def flush(self) -> list[Found]:
        found: list[Found] = []
        while self._reading is not None:
            waiting: deque[_Line] = deque()
            found += self._finish(self._reading, waiting)
            found += self._read_all(waiting)
        self._recent.clear()
        return found

    def _read_all(self, waiting: deque[_Line]) -> list[Found]:
        found: list[Found] = []
        while waiting:
            line = waiting.popleft()
            if self._reading is None:
                self._look_for_frame(line)
            elif not self._continues(self._reading, line):
                waiting.appendleft(line)
                found += self._finish(self._reading, waiting)
        return found

    def _continues(self, reading: _Reading, line: _Line) -> bool:
        if len(self._undecided) >= _HEADING_LINES_MAX or (self._undecided and line.at_ms - self._taken_ms > _PAUSE_MS_MAX):
            return False
        text = reading.prefix.remove_from(line.text)
        step = reading.trace.read(text, self._undecided_texts)
        if step is Step.UNDECIDED:
            self._undecided.append(line)
            self._undecided_texts.append(text)
        elif step is Step.TAKEN:
            self._undecided.clear()
            self._undecided_texts.clear()
            self._taken_ms = line.at_ms
        return step is not Step.ENDED

    def _finish(self, reading: _Reading, waiting: deque[_Line]) -> list[Found]:
        """Ends the stack trace, and puts the lines that did not belong to it back."""
        waiting.extendleft(reversed(self._undecided))
        self._undecided.clear()
        self._undecided_texts.clear()
        self._reading = None
        exception = reading.trace.exception()
        return [Found(reading.started_ms, exception)] if exception else []

    def _look_for_frame(self, line: _Line) -> None:
        text = line.text
        may_be_frame = "at " in text or 'File "' in text or ".go:" in text or "│" in text
        started = self._start_trace(line) if may_be_frame and len(text) <= FRAME_LENGTH_MAX else None
        if started is None:
            self._recent.append(line)
            return
        trace, prefix = started
        first = self._recent[-trace.heading_lines] if trace.heading_lines else line
        self._reading = _Reading(trace, prefix, first.at_ms)
        self._recent.clear()
        self._taken_ms = line.at_ms
        trace.read(prefix.remove_from(text), ())

    def _start_trace(self, line: _Line) -> tuple[Trace, Prefix] | None:
        text = line.text
        if frame := python_traces.FRAME.search(text):
            prefix = Prefix(text[: frame.start()].rstrip(python_traces.MARGIN))
            return python_traces.PythonTrace(self._lines_before(line, prefix)), prefix
        for at in islice(_AT.finditer(text), 2):
            for kind in (JavaTrace, NodeTrace, DotnetTrace):
                if kind.parse_frame(text[at.end() :]):
                    prefix = Prefix(text[: at.start()])
                    return kind(self._lines_before(line, prefix)), prefix
        position = go_traces.POSITION.search(text) if ".go:" in text else None
        if position:
            prefix = Prefix(text[: position.start()])
            before = self._lines_before(line, prefix)
            if before and go_traces.is_function(before[-1]):
                return go_traces.GoTrace(before), prefix
        return None

    def _lines_before(self, line: _Line, prefix: Prefix) -> list[str]:
        return [prefix.remove_from(recent.text) for recent in self._recent if line.at_ms - recent.at_ms <= _PAUSE_MS_MAX]


def read_text(text: str) -> PrintedException | None:
    """The first exception in a text of several lines."""
    reader = TextReader()
    found: list[Found] = []
    for line in text.split("\n"):
        found += reader.feed(0, line)
    exceptions = (each.exception for each in (*found, *reader.flush()))
    return next((each for each in exceptions if each.type not in python_traces.INTERRUPTIONS), None)
