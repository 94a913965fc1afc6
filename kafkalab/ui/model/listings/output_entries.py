"""Groups a run's lines into entries: a message with its stack trace or other details, and its direct repeats."""

import re
from collections import deque
from collections.abc import Hashable, Iterable, Iterator
from functools import cached_property
from itertools import islice
from typing import Final

from kafkalab.analysis.output.build_reports import BuildReport, is_report_line
from kafkalab.analysis.output.log_formats import Level, parse_log_line
from kafkalab.analysis.output.positions import record_named_in
from kafkalab.analysis.output.text_reader import read_text
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, PrintedException, RecordPosition
from kafkalab.ui.model.core.output import RunOutput
from kafkalab.ui.model.listings.output import OutputRow, StackTraces, rows_of

ENTRY_LINES_MAX: Final = 1_000
REPEATS_MS_MAX: Final = 60_000
"""A line that keeps repeating gets a new entry after this long, so that it stays among the latest output of all services."""
SAME_MOMENT_MS: Final = 1_000
CONFIG_DUMP_END: Final = "Config values:"
_NUMBER: Final = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d+")


class Message:
    """A line, and the lines that continue it."""

    def __init__(self, number: int, row: OutputRow) -> None:
        self.number: Final = number
        """The first line's position in its run."""
        self.rows: Final = [row]
        self.log: Final = None if row.source == "mark" else parse_log_line(row.text)
        self.text: Final = row.text if self.log is None else self.log.message
        self.level = None if self.log is None else self.log.level
        self.is_exception = row.is_exception
        self.reported: PrintedException | None = None
        """The exception as the runner has reported it. In a flood, it reports only some."""
        self.build_report: Final = BuildReport(row.text) if is_report_line(row.text) else None

    def add(self, row: OutputRow) -> None:
        self.rows.append(row)
        self.is_exception |= row.is_exception
        if self.build_report is not None:
            self.build_report.add(row.text)

    @property
    def is_config_dump(self) -> bool:
        return self.text.rstrip().endswith(CONFIG_DUMP_END)

    @cached_property
    def details(self) -> list[str]:
        """The lines after the first, without blank ones at the end."""
        lines = [*(self.log.details if self.log else ()), *(row.text for row in self.rows[1:])]
        while lines and not lines[-1].strip():
            lines.pop()
        return lines

    @cached_property
    def exception(self) -> PrintedException | None:
        if self.reported is None and self.is_exception:
            return read_text("\n".join([self.text, *self.details]))
        return self.reported

    @cached_property
    def record(self) -> RecordPosition | None:
        """The record that the message names, or on which the program has failed."""
        exception = self.exception
        if exception is None:
            return record_named_in(self.text)
        # With a newer record, it is unknown which of the two this stack trace is about.
        held = exception.held_record if exception.newer_held_record is None else None
        return held or exception.named_record or record_named_in(self.text)

    def is_continued_by(self, row: OutputRow, traces: StackTraces) -> bool:
        if row.source == "mark" or len(self.rows) >= ENTRY_LINES_MAX:
            return False
        if self.build_report is not None:
            return self.build_report.is_continued_by(row.text)
        if row.source != self.rows[0].source:
            return False
        is_recent = row.at_ms - self.rows[-1].at_ms <= SAME_MOMENT_MS
        if self.log is not None and not self.text.strip():
            # The message starts with a line break.
            return is_recent and parse_log_line(row.text) is None
        if not row.text[:1].strip():
            takes_details = self.log is not None or self.is_exception or self.is_config_dump
            return (is_recent and takes_details) or (row.is_exception and bool(self.text.strip()))
        if not (row.is_exception and self.is_exception) or parse_log_line(row.text) is not None:
            return False
        if row.text not in traces.first_lines:
            return True
        # Python introduces the next traceback of a chain with a sentence.
        return any(earlier.text.endswith(("following exception:", "exception occurred:")) for earlier in self.rows[-2:])

    def repeats(self, other: Message) -> bool:
        if self.text != other.text or self.level != other.level or self.rows[0].source != other.rows[0].source:
            return False
        return self.details == other.details and (self.log and self.log.logger) == (other.log and other.log.logger)


class OutputEntry:
    """A message and its direct repeats."""

    def __init__(self, run_id: str, first: Message) -> None:
        self.run_id: Final = run_id
        self.first: Final = first
        self.messages: Final = [first]
        self.at_ms: Final = first.rows[0].at_ms
        self.is_mark: Final = first.rows[0].source == "mark"
        self.level: Final = first.level or (Level.ERROR if first.is_exception else None)
        self.line_count = len(first.rows)

    @property
    def rows(self) -> list[OutputRow]:
        """The lines as they were printed."""
        return [row for message in self.messages for row in message.rows]

    @cached_property
    def searchable(self) -> str:
        """The printed text and the messages, which differ in JSON, in lower case."""
        first = self.first
        if self.line_count == 1 and first.text in first.rows[0].text and not (first.log and first.log.details):
            return lowered(first.rows[0].text)
        return lowered("\n".join([first.text, *first.details, *(row.text for row in self.rows)]))

    @cached_property
    def content(self) -> Hashable:
        """What the entry says, without its times."""
        return self._content(self.first.text, *self.first.details)

    @cached_property
    def pattern(self) -> Hashable:
        """The content without numbers and UUIDs. Indented lines keep theirs, because those of frames say where the code is."""
        return self._content(*(line if line[:1].isspace() else _NUMBER.sub("0", line) for line in (self.first.text, *self.first.details)))

    def _content(self, *lines: str) -> Hashable:
        first = self.first
        return "\n".join(lines), first.level, first.rows[0].source, first.log and first.log.logger, len(self.messages)

    def is_repeated_by(self, message: Message) -> bool:
        has_room = self.line_count + len(message.rows) <= ENTRY_LINES_MAX and message.rows[0].at_ms - self.at_ms <= REPEATS_MS_MAX
        return has_room and not self.is_mark and bool(message.text.strip()) and message.repeats(self.first)


class RunEntries:
    """The entries of one run. An update reads only the new lines, and the last entries that these may change."""

    def __init__(self, run_id: str, output: RunOutput) -> None:
        self.output: Final = output
        self.entries: Final[deque[OutputEntry]] = deque()
        self._run_id = run_id
        self._traces = StackTraces(())
        self._read_events = 0
        self._next_number = 0
        self._event_starts: deque[int] = deque()  # the number of each kept event's first row

    def update(self) -> int:
        """Return the number of new rows."""
        number_before = self._next_number
        events = self.output.events
        new_events = list(islice(events, max(0, len(events) - (self.output.added - self._read_events)), None))
        if self.output.added - self._read_events > len(events):
            self.entries.clear()
        self._read_events = self.output.added
        exception_times = [event.at_ms for event in new_events if isinstance(event, ExceptionPrinted)]
        if exception_times:
            self._traces = StackTraces(events)
        if new_events:
            rows = self._reopen(min(exception_times, default=float("inf")))
            first_number = self._next_number - len(rows)
            for event in new_events:
                self._event_starts.append(first_number + len(rows))
                rows += rows_of(event)
            self._next_number = first_number + len(rows)
            self._add(_messages(self._traces.marked(rows), first_number, self._traces))
        self._drop_old()
        return self._next_number - number_before

    def _reopen(self, since_ms: float) -> list[OutputRow]:
        """Remove the entries that may change, and return their rows.

        The last entry may continue, and then turn out to repeat the one before it. An exception may be reported after its lines.
        """
        reopened: list[OutputEntry] = []
        while self.entries and (len(reopened) < 2 or reopened[-1].messages[-1].rows[-1].at_ms >= since_ms):
            reopened.append(self.entries.pop())
        return [row for entry in reversed(reopened) for row in entry.rows]

    def _add(self, messages: Iterable[Message]) -> None:
        for message in messages:
            last = self.entries[-1] if self.entries else None
            if message.is_exception:
                self._describe_exception(message, last)
            if last is not None and last.is_repeated_by(message):
                last.messages.append(message)
                last.line_count += len(message.rows)
            else:
                self.entries.append(OutputEntry(self._run_id, message))

    def _describe_exception(self, message: Message, before: OutputEntry | None) -> None:
        at_ms = message.rows[0].at_ms
        text = "\n".join(row.text for row in message.rows)
        # Several exceptions may have been read at once. Taking the wrong one would link to the wrong record.
        fitting = {each for each in self._traces.starting_at(at_ms) if each.short_type in text and each.message.partition("\n")[0] in text}
        message.reported = fitting.pop() if len(fitting) == 1 else None
        if message.log is None and before is not None and (logged := before.messages[-1]).log is not None:
            is_its_log_line = at_ms - logged.rows[-1].at_ms <= SAME_MOMENT_MS and (logged.level or 0) >= Level.WARN
            message.level = logged.level if is_its_log_line else None

    def _drop_old(self) -> None:
        while len(self._event_starts) > len(self.output.events):
            self._event_starts.popleft()
        first_number = self._event_starts[0] if self._event_starts else self._next_number
        while self.entries and self.entries[0].first.number + self.entries[0].line_count <= first_number:
            self.entries.popleft()


def _messages(rows: Iterable[OutputRow], first_number: int, traces: StackTraces) -> Iterator[Message]:
    message: Message | None = None
    for number, row in enumerate(rows, first_number):
        if message is not None and message.is_continued_by(row, traces):
            message.add(row)
            continue
        if message is not None:
            yield message
        message = Message(number, row)
    if message is not None:
        yield message


def lowered(text: str) -> str:
    """Return a text in lower case, with the same length."""
    # The dotted capital I is the only letter that becomes longer in lower case.
    return text.replace("İ", "i").lower()
