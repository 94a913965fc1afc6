"""Reads the report that Spring Boot prints instead of a stack trace if it knows why a start has failed."""

from typing import Final

from kafkalab.analysis.output.log_lines import starts_entry
from kafkalab.analysis.output.text_reader import Found
from kafkalab.analysis.output.trace import MESSAGE_LENGTH_MAX, TraceText, shortened
from kafkalab.analysis.telemetry.evidence import PrintedException

_HEADING: Final = "APPLICATION FAILED TO START"
_DESCRIPTION: Final = "Description:"
_ACTION: Final = "Action:"
_LINES_MAX: Final = 60


class StartFailureReader:
    """Reads the lines of one program."""

    def __init__(self) -> None:
        self._started_ms = 0.0
        self._lines: list[str] = []

    def feed(self, at_ms: float, text: str) -> list[Found]:
        found = self.flush() if self._lines and (starts_entry(text) or len(self._lines) >= _LINES_MAX) else []
        if self._lines:
            self._lines.append(text)
        elif text == _HEADING:
            self._started_ms = at_ms
            self._lines = [text]
        return found

    def flush(self) -> list[Found]:
        lines = self._lines
        self._lines = []
        if _DESCRIPTION not in lines:
            return []
        end = lines.index(_ACTION) if _ACTION in lines else len(lines)
        description = " ".join(" ".join(lines[lines.index(_DESCRIPTION) + 1 : end]).split())
        text = TraceText()
        for line in lines:
            text.add(line)
        error = PrintedException("error", shortened(description, MESSAGE_LENGTH_MAX), None, text=str(text))
        return [Found(self._started_ms, error)] if description else []


def report_lines(exception: PrintedException) -> list[str]:
    """Return the description and the action of a failed start, without the heading and the empty lines."""
    return [line for line in exception.text.splitlines() if line.strip(" *") and line not in (_HEADING, _DESCRIPTION)]


def is_start_failure(exception: PrintedException) -> bool:
    return exception.language is None and exception.text.startswith(_HEADING)
