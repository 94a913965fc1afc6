"""Adds the exceptions and exits of the user's programs to the timeline. Their other output gets no rows."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, StackSampled
from kafkalab.analysis.telemetry.runs import RELAYS_RUN_ID, Run, RunStateChanged
from kafkalab.engine.telemetry.voice import Words
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.evidence import exception_words, stack_words
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import EventWriters, TimelineRows

REPEAT_MS: Final = 300_000.0
"""An exception gets a new row only after a restart, or after it has not been printed for this long."""
EXCEPTIONS_MAX: Final = 256


class _Repeated(NamedTuple):
    run_id: str
    exception: str


class RunNarrator:
    """Writes one row for an exception and its repeats, one for an exit, and one for a stack sample."""

    def __init__(self, timeline: TimelineRows, runs: Mapping[str, Run], applications: Mapping[str, Application]) -> None:
        self._timeline = timeline
        self._runs = runs
        self._applications = applications
        self._printed_ms: dict[_Repeated, float] = {}  # the least recent first
        self.event_writers: Final[EventWriters] = {
            ExceptionPrinted: self._exception_printed,
            RunStateChanged: self._state_changed,
            StackSampled: self._stack_sampled,
        }

    def _exception_printed(self, event: ExceptionPrinted) -> None:
        exception = event.exception
        key = _Repeated(event.run_id, exception.key)
        before_ms = self._printed_ms.pop(key, None)
        self._printed_ms[key] = event.at_ms
        if len(self._printed_ms) > EXCEPTIONS_MAX:
            del self._printed_ms[next(iter(self._printed_ms))]
        if before_ms is not None and event.at_ms - before_ms < REPEAT_MS:
            return
        run = self._runs.get(event.run_id)
        label, link = self._subject(event.run_id, tr("A program") if run is None else run.name, exception.pid)
        text = tr("{application} printed {exception}")
        # Rows are kept for much longer than output.
        brief = replace(event, exception=exception._replace(message="", text="", location=None))
        row = self._timeline.add(brief, "○", Tone.TEXT, Words(text.format(application=label, exception=exception_words(exception))), link)
        row.redacted_headline = text.format(application=label, exception=exception_words(exception._replace(message="")))

    def _state_changed(self, event: RunStateChanged) -> None:
        if event.state in ("running", "stopping"):
            return
        self._printed_ms = {key: at_ms for key, at_ms in self._printed_ms.items() if key.run_id != event.run_id}
        label, link = self._subject(event.run_id, event.name)
        if event.kill_reason:
            self._timeline.tell(replace(event, name=label), "✕", Tone.WARN, link)
        elif event.state == "exited" and event.exit_status:
            self._timeline.tell(replace(event, name=label), "✕", Tone.ERROR, link)
        else:
            self._timeline.tell(replace(event, name=label), "○", Tone.MUTED, link)

    def _stack_sampled(self, event: StackSampled) -> None:
        application = next((each for each in self._applications.values() if str(event.pid) in each.instances), None)
        if application is None or (application.summary is not None and application.summary.stack is not None):
            return
        headline = tr("{application} is at {place}").format(application=application.label, place=stack_words(event.sample))
        self._timeline.add(replace(event, sample=event.sample._replace(text="")), "○", Tone.TEXT, Words(headline), application.link)

    def _subject(self, run_id: str, name: str, pid: int | None = None) -> tuple[str, Link]:
        """Return the name and the link for a run's row. A command that has started several applications keeps its own name."""
        if run_id == RELAYS_RUN_ID:
            return tr("A relay"), Link.cluster()
        owners = [each for each in self._applications.values() if any(run.id == run_id for run in each.tracked_runs)]
        owners = [each for each in owners if str(pid) in (*each.instances, each.latest_instance)] or owners
        if len(owners) == 1:
            return owners[0].label, owners[0].link
        return name, owners[0].link if owners else Link.application(name)
