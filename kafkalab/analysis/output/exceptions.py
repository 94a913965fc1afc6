"""Finds the exceptions in a stream of a program's output."""

from typing import Final

from kafkalab.analysis.output.log_lines import split_source
from kafkalab.analysis.output.python_traces import CTRL_C, INTERRUPTIONS
from kafkalab.analysis.output.start_failures import StartFailureReader
from kafkalab.analysis.output.structured import exception_in_entry
from kafkalab.analysis.output.text_reader import Found as Found
from kafkalab.analysis.output.text_reader import TextReader
from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine

_SOURCES_MAX: Final = 32
_SILENCE_MS: Final = 1_000
_FAILED_CHILD: Final = ("org.apache.commons.exec.", "org.gradle.process.")
"""The packages of the exceptions with which Maven and Gradle report a program's exit status."""


class _SourceReader:
    """Reads the lines of one program."""

    def __init__(self) -> None:
        self._traces = TextReader()
        self._start_failures = StartFailureReader()

    def feed(self, at_ms: float, text: str) -> list[Found]:
        if exception := exception_in_entry(text):
            return [*self.flush(), Found(at_ms, exception._replace(is_caught=True))]
        return self._start_failures.feed(at_ms, text) + self._traces.feed(at_ms, text)

    def flush(self) -> list[Found]:
        return self._traces.flush() + self._start_failures.flush()


class ExceptionReader:
    """Reads one stream. Each printed stack trace gives one ``Found``, which describes its root cause."""

    def __init__(self) -> None:
        # Compose mixes the lines of its containers, so each has a reader. They are in the order of their latest lines.
        self._readers: dict[str, _SourceReader] = {}
        self._latest_ms: dict[str, float] = {}
        self.interruption: Found | None = None
        """The latest traceback of Ctrl+C."""

    def feed(self, line: OutputLine) -> list[Found]:
        """Reads a line, and returns the exceptions that are now known to be complete."""
        found = self.flush() if line.omitted_bytes else []
        source, text = split_source(line.text.rstrip())
        reader = self._readers.pop(source, None) or _SourceReader()
        found += self._flush_silent_sources(line.at_ms)
        self._readers[source] = reader
        self._latest_ms[source] = line.at_ms
        return self._failures(found + reader.feed(line.at_ms, text))

    def flush(self) -> list[Found]:
        """Ends the stack trace that is being read. Call it when the stream has been silent for a moment, and at its end."""
        found = [each for reader in self._readers.values() for each in reader.flush()]
        self._readers.clear()
        self._latest_ms.clear()
        return self._failures(found)

    def _flush_silent_sources(self, now_ms: float) -> list[Found]:
        found: list[Found] = []
        while self._readers:
            oldest = next(iter(self._readers))
            if len(self._readers) < _SOURCES_MAX and now_ms - self._latest_ms[oldest] <= _SILENCE_MS:
                break
            del self._latest_ms[oldest]
            found += self._readers.pop(oldest).flush()
        return found

    def _failures(self, found: list[Found]) -> list[Found]:
        for each in found:
            if each.exception.type == CTRL_C:
                self.interruption = each
        return [each for each in found if _is_failure(each.exception)]


def _is_failure(exception: PrintedException) -> bool:
    """A build tool's report that the program has failed does not count. It comes last, and would be taken for the cause."""
    is_build_report = exception.location is None and exception.type.startswith(_FAILED_CHILD)
    return not is_build_report and exception.type not in INTERRUPTIONS
