"""Lists what an application has printed, with marks for gaps, starts and exits."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from heapq import merge
from operator import attrgetter
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.run_states import state_mark
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, PrintedException
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, OutputPrinted, RunStateChanged
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.output import OutputEvent, RunOutput
from kafkalab.ui.theme.formats import format_bytes


class OutputRow(NamedTuple):
    at_ms: float
    text: str
    source: Literal["stdout", "stderr", "mark"]
    """A ``mark`` is not the program's text."""
    is_exception: bool = False


def outputs_of(cluster: ClusterModel, application: Application) -> list[RunOutput]:
    return [cluster.runs.outputs[run.id] for run in application.tracked_runs if run.id in cluster.runs.outputs]


def output_rows(cluster: ClusterModel, application: Application) -> list[OutputRow]:
    """Return the latest lines of all of an application's runs, oldest first."""
    rows = merge(*map(_rows, outputs_of(cluster, application)), key=attrgetter("at_ms"))
    return list(rows)[-OUTPUT_LINES_MAX:]


def printed_exceptions(cluster: ClusterModel, application: Application) -> list[ExceptionPrinted]:
    """Return the exceptions in the output that is kept, oldest first."""
    events = (event for output in outputs_of(cluster, application) for event in output.events)
    return sorted((event for event in events if isinstance(event, ExceptionPrinted)), key=attrgetter("at_ms"))


class StackTraces:
    """Recognizes the lines of the exceptions that were found in a run's output, also in repeats that have no event."""

    def __init__(self, events: Iterable[OutputEvent]) -> None:
        self._exceptions: defaultdict[float, list[PrintedException]] = defaultdict(list)  # keyed by the time of the first line
        texts = set()
        for event in events:
            if isinstance(event, ExceptionPrinted):
                self._exceptions[event.at_ms].append(event.exception)
                texts.add(event.exception.text)
        self._lines = {line for text in texts for line in text.splitlines() if any(map(str.isalnum, line))}
        self.first_lines: Final = {text.partition("\n")[0] for text in texts}

    def starting_at(self, at_ms: float) -> Sequence[PrintedException]:
        return self._exceptions.get(at_ms, ())

    def marked(self, rows: Iterable[OutputRow]) -> Iterator[OutputRow]:
        """Set ``is_exception`` in consecutive rows."""
        is_inside: dict[str, bool] = {}  # keyed by stream
        for row in rows:
            if self._exceptions and row.source != "mark":
                is_continued = is_inside.get(row.source, False) and row.text[:1].isspace()
                # A log entry may have a prefix, or hold the whole exception as JSON.
                names_type = any(exception.short_type in row.text for exception in self.starting_at(row.at_ms))
                is_inside[row.source] = is_continued or names_type or row.text in self._lines
            yield row._replace(is_exception=True) if is_inside.get(row.source) else row


def _rows(output: RunOutput) -> Iterator[OutputRow]:
    return StackTraces(output.events).marked(row for event in output.events for row in rows_of(event))


def rows_of(event: OutputEvent) -> Iterator[OutputRow]:
    if isinstance(event, OutputPrinted):
        for line in event.lines:
            if line.omitted_bytes:
                yield OutputRow(line.at_ms, gap_words(line.omitted_bytes), "mark")
            yield OutputRow(line.at_ms, line.text, line.stream)
    elif isinstance(event, RunStateChanged) and event.state != "stopping":
        yield OutputRow(event.at_ms, tr_message(state_mark(event)), "mark")


def gap_words(size_bytes: int) -> str:
    return tr("{size} of output left out").format(size=format_bytes(size_bytes))
