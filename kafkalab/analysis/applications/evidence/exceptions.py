"""Attributes each printed exception to an instance and a record, and counts its repeats."""

import re
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from kafkalab.analysis.applications.deliveries import Deliveries
from kafkalab.analysis.applications.evidence.drops import DropReader
from kafkalab.analysis.applications.evidence.fetched import (
    CommitHistory,
    fetched_ranges,
    has_unreported_fetch,
    partitions_read_by,
)
from kafkalab.analysis.applications.evidence.linker import Linker, stated_in
from kafkalab.analysis.applications.evidence.relevance import AUTO_COMMIT_MS, stack_of
from kafkalab.analysis.applications.evidence.runs import TrackedRun
from kafkalab.analysis.applications.evidence.steps import steps_before
from kafkalab.analysis.applications.failures import note_given_up
from kafkalab.analysis.applications.lifecycle import KnownApplications
from kafkalab.analysis.applications.links import Link, includes
from kafkalab.analysis.applications.printed import ErrorLines
from kafkalab.analysis.applications.services import assign_services
from kafkalab.analysis.applications.state import Application, Instance, SeenException, entry
from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.output.deferred import hides_callers, is_deferred
from kafkalab.analysis.output.later_lines import last_line_after
from kafkalab.analysis.output.log_formats import is_error_line
from kafkalab.analysis.output.notices import is_missing_flush
from kafkalab.analysis.stacks.python_code import POLL_NAMES
from kafkalab.analysis.telemetry.evidence import (
    READ_DELAY_MS,
    ExceptionPrinted,
    ExceptionSummary,
    Observation,
    OffsetRange,
    PrintedException,
    RecordPosition,
    StackSample,
    StackSampled,
)
from kafkalab.analysis.telemetry.runs import ENDED_FROM_OUTSIDE, OutputLine, OutputPrinted, Run, RunKey
from kafkalab.analysis.telemetry.stepping import StepDelivered, StepFailed
from kafkalab.engine.telemetry.identity import application_labels
from kafkalab.engine.telemetry.view import LevelChanges

EXCEPTIONS_MAX: Final = 5
"""How many different exceptions are kept for one application or service. Each is repeated in every update of its summary."""
WAITING_MAX: Final = 200
FETCH_REPORTED_MS: Final = 1_000
"""How much later than an exception the fetch that caused it may reach the analysis."""
LAST_LINES_MAX: Final = 100
STEPS_MAX: Final = 200
_POLL: Final = re.compile(rf"\.(?:{'|'.join(sorted(POLL_NAMES))})\(|, in (?:__a?next__|{'|'.join(sorted(POLL_NAMES))})$", re.MULTILINE)


@dataclass(slots=True)
class _Output:
    """A run, and its exceptions that have no application yet."""

    tracked: TrackedRun
    commits: dict[Instance, CommitHistory] = field(default_factory=dict)
    recent: deque[ExceptionPrinted] = field(default_factory=lambda: deque(maxlen=WAITING_MAX))
    """Those that wait for the brokers' reports."""
    unclaimed: deque[ExceptionPrinted] = field(default_factory=lambda: deque(maxlen=WAITING_MAX))
    """Those that no connected instance has printed. They are the stand-in's until the program connects."""
    shown_unclaimed: ExceptionPrinted | None = None
    """The last of them that the stand-in has been given."""
    earlier: _Output | None = None
    """A container's previous start. Under a restart policy, its last exception arrives together with the next start."""
    drops: DropReader = field(default_factory=DropReader)
    last_lines: deque[OutputLine] = field(default_factory=lambda: deque(maxlen=LAST_LINES_MAX))
    error_lines: ErrorLines = field(default_factory=ErrorLines)
    error_line_ms: float | None = None
    """When the first ERROR line was read that has not been compared with the steps."""
    has_news: bool = False
    """Whether a line or an exception has been added since the last round."""


class ExceptionTracker:
    """Writes ``Application.exceptions``, and the fields of applications and instances that come from their runs."""

    def __init__(self, known: KnownApplications, deliveries: Deliveries) -> None:
        self._known = known
        self._deliveries = deliveries
        self._outputs: dict[str, _Output] = {}

    def take_levels(self, changes: LevelChanges) -> None:
        for key, run in changes.of(RunKey):
            if run is None:
                if (output := self._outputs.pop(key.run_id, None)) is not None:
                    output.tracked.withdraw_stand_in(self._known)
            elif key.run_id in self._outputs:
                self._update(self._outputs[key.run_id], run)
            else:
                self._outputs[key.run_id] = _Output(TrackedRun(run))

    def take_exception(self, event: ExceptionPrinted) -> None:
        output = self._outputs.get(event.run_id)
        if output is not None and event.at_ms < output.tracked.run.started_ms:
            output = output.earlier
        if output is not None and event.at_ms >= output.tracked.run.started_ms:
            output.recent.append(event)

    def take_lines(self, event: OutputPrinted) -> None:
        if (output := self._outputs.get(event.run_id)) is not None:
            output.drops.take(event.lines)
            output.last_lines.extend(event.lines)
            output.error_lines.add(line for line in event.lines if line.at_ms >= output.tracked.run.started_ms)
            instances = output.tracked.instances
            # A line can be read before the run's instances are known.
            may_be_stepping = not instances or any(instance.steps for instance in instances)
            if output.error_line_ms is None and may_be_stepping:
                output.error_line_ms = next((line.at_ms for line in event.lines if is_error_line(line.text)), None)
            output.has_news = True

    def take_step(self, event: StepDelivered) -> None:
        for application in filter(None, map(self._known.by_name.get, event.applications)):
            for instance in application.instances:
                if instance.is_alive:
                    instance.steps = (*instance.steps, event)[-STEPS_MAX:]

    def take_step_failure(self, event: StepFailed) -> None:
        for application in filter(None, map(self._known.by_name.get, event.applications)):
            for instance in application.instances:
                if any(step.at_ms == event.delivered_ms for step in instance.steps):
                    instance.step_failure = event
                    self._observe_steps_again(instance, event)

    def _observe_steps_again(self, instance: Instance, event: StepFailed) -> None:
        """The failure of a process that ends at once can be attributed before stepping has seen it."""
        exceptions = instance.application.exceptions
        for key, seen in list(exceptions.items()):
            if seen.instance is instance and seen.link.step is not None and seen.summary.last_ms >= event.at_ms:
                step = steps_before(instance, self._deliveries, seen.summary.last_ms)
                exceptions[key] = seen._replace(link=seen.link._replace(step=step))
        if instance.steps_before_failure is not None:
            instance.steps_before_failure = steps_before(instance, self._deliveries, event.at_ms, event.failure)
        instance.application.is_changed = True

    def take_interruption(self, event: StackSampled) -> None:
        """Give the traceback of Ctrl+C to the run's only instance that may have stalled, unless its stack was sampled."""
        for output in self._outputs.values():
            tracked = output.tracked
            stalled = [each for each in tracked.instances if _may_have_stalled(each, event.sample)]
            if tracked.run.pid == event.pid and len(stalled) == 1 and stack_of(stalled[0]) is None:
                stalled[0].stack = event
                stalled[0].application.is_changed = True

    def clear(self) -> None:
        for run_id, output in self._outputs.items():
            run = output.tracked.run
            self._outputs[run_id] = _Output(TrackedRun(run, is_settled=not run.is_running))

    def settle(self, now_ms: float) -> None:
        linker = Linker(self._deliveries)
        for output in self._outputs.values():
            while output.earlier is not None and output.earlier.recent:
                self._attribute(output.earlier, output.earlier.recent.popleft(), linker)
            tracked = output.tracked
            tracked.follow(self._known, has_unclaimed_error=bool(output.unclaimed))
            output.drops.settle(tracked, now_ms)
            output.commits = {instance: output.commits.get(instance) or CommitHistory() for instance in tracked.instances}
            for instance, history in output.commits.items():
                history.follow(instance, now_ms)
            # A connection is reported as closed only after its last fetch.
            is_over = not tracked.run.is_running and not any(instance.connections for instance in tracked.instances)
            if output.recent:
                for application in {instance.application for instance in tracked.instances}:
                    assign_services(application, now_ms)
            while output.recent and (is_over or now_ms - output.recent[0].at_ms >= FETCH_REPORTED_MS):
                self._attribute(output, output.recent.popleft(), linker)
            if output.error_line_ms is not None and (is_over or now_ms - output.error_line_ms >= FETCH_REPORTED_MS):
                self._note_steps_before_line(tracked, output.error_line_ms)
                output.error_line_ms = None
            if output.unclaimed:
                self._place_unclaimed(output, now_ms)
            _share_error_lines(output)
            if output.has_news:
                _note_later_lines(output)
            if not self._awaits_report(tracked, now_ms):
                tracked.apply_exit()
                self._note_steps_before_exit(tracked)

    def _awaits_report(self, tracked: TrackedRun, now_ms: float) -> bool:
        """Whether it is too early for the exit status, which would make a diagnosis blame the fetch before the last one."""
        run = tracked.run
        if run.state != "exited" or run.ended_ms is None or now_ms - run.ended_ms > 2 * FETCH_REPORTED_MS:
            return False
        return any(has_unreported_fetch(instance, self._deliveries, tracked.since_ms) for instance in tracked.instances)

    def _update(self, output: _Output, run: Run) -> None:
        if run.started_ms != output.tracked.run.started_ms:
            if run.container:
                output.earlier = _Output(replace(output.tracked), output.commits, output.recent.copy())
                output.recent.clear()
            linker = Linker(self._deliveries)
            while output.recent:
                self._attribute(output, output.recent.popleft(), linker)
            output.unclaimed.clear()
            output.last_lines.clear()
            output.error_lines = ErrorLines()
        output.tracked.take(run)

    def _attribute(self, output: _Output, event: ExceptionPrinted, linker: Linker) -> None:
        output.has_news = True
        links = {}
        events = {}
        received = {}
        for instance in _among_services(_possible_sources(output.tracked, event)):
            received[instance] = fetched_ranges(instance, self._deliveries, CommitHistory(), output.tracked.since_ms, event.at_ms)
            ranges = received[instance]
            if not is_deferred(event.exception):
                ranges = fetched_ranges(instance, self._deliveries, output.commits[instance], output.tracked.since_ms, event.at_ms)
            events[instance] = _with_received_records(event, instance, received[instance], linker)
            step = steps_before(instance, self._deliveries, event.at_ms)
            links[instance] = linker.link(events[instance].exception, instance, ranges, step)
        if not links:
            output.unclaimed.append(event)
            return
        instance = max(links, key=lambda each: (*_strength(links[each]), each.started_ms))
        link = links[instance]
        if link.match is not None and sum(each.match is not None for each in links.values()) > 1:
            # Each of the instances has a record that fits.
            link = link._replace(match=link.match.doubted())
        if not link.observations and link.fetched and hides_callers(event.exception):
            link = Link(tuple(received[instance]), is_deferred=True)
        _count(instance, events[instance], link, output.tracked.run)

    def _note_steps_before_line(self, tracked: TrackedRun, at_ms: float) -> None:
        for instance in tracked.instances:
            if (observed := steps_before(instance, self._deliveries, at_ms, "line")) is not None:
                instance.steps_before_failure = observed
                instance.application.is_changed = True

    def _note_steps_before_exit(self, tracked: TrackedRun) -> None:
        main = tracked.main
        ended_ms = tracked.run.ended_ms
        if main is None or ended_ms is None or main.exit_status is None or not main.steps or main.steps_before_failure is not None:
            return
        if main.exit_status not in (0, *ENDED_FROM_OUTSIDE) and not main.was_stopped and not main.runs_tests:
            main.steps_before_failure = steps_before(main, self._deliveries, ended_ms, "exit")
            main.application.is_changed |= main.steps_before_failure is not None

    def _place_unclaimed(self, output: _Output, now_ms: float) -> None:
        tracked = output.tracked
        tracked.follow(self._known, has_unclaimed_error=True)
        main = tracked.main
        if main is None:
            return
        assign_services(main.application, now_ms)
        is_stand_in = main is tracked.stand_in
        for event in output.unclaimed:
            if not is_stand_in or output.shown_unclaimed is None or event.at_ms > output.shown_unclaimed.at_ms:
                unnamed = event.exception._replace(named_record=None)
                exception = event.exception if _was_delivered(main.application, event.exception.named_record) else unnamed
                _count(main, replace(event, exception=exception), Link(stated=stated_in(unnamed)), tracked.run)
        output.shown_unclaimed = output.unclaimed[-1]
        if not is_stand_in:
            output.unclaimed.clear()


def _with_received_records(
    event: ExceptionPrinted, instance: Instance, received: Sequence[OffsetRange], linker: Linker
) -> ExceptionPrinted:
    """Drop the positions that are not of an instance's records. A program may log its next offset, or one that it has written."""
    exception = event.exception
    named = exception.named_record
    if named is not None and not (includes(received, named) and linker.has_record(instance, named)):
        exception = exception._replace(named_record=None)
    held = exception.last_held_record
    if held is not None and all(reading.topic != held.topic for reading in instance.application.readings.values()):
        exception = exception._replace(held_record=None, newer_held_record=None)
    return replace(event, exception=exception)


def _was_delivered(application: Application, record: RecordPosition | None) -> bool:
    """Whether any start of an application has read as far as a record."""
    if record is None:
        return False
    partitions = (reading.partitions.get(record.partition) for reading in application.readings.values() if reading.topic == record.topic)
    return any(each is not None and each.received is not None and record.offset < each.received.records_end for each in partitions)


def _strength(link: Link) -> tuple[bool, ...]:
    return bool(link.stated), link.step is not None, link.match is not None, bool(link.fetched or link.phase)


def _may_have_stalled(instance: Instance, sample: StackSample) -> bool:
    """Before its first commit, and while it is stepping, the brokers cannot tell that a consumer hangs."""
    if instance.halted_ms >= instance.last_ms - AUTO_COMMIT_MS:
        return True
    holds_records = any(progress.uncommitted for _, progress in partitions_read_by(instance))
    is_quiet_in_steps = bool(instance.steps) and instance.advanced_ms <= instance.last_ms - AUTO_COMMIT_MS
    may_hang = not instance.advanced_ms or is_quiet_in_steps
    return holds_records and may_hang and "joined" in instance.milestones and _POLL.search(sample.text) is None


def _share_error_lines(output: _Output) -> None:
    tracked = output.tracked
    for instance in filter(None, (*tracked.instances, tracked.stand_in)):
        instance.error_lines[tracked.run.id] = output.error_lines
        instance.application.is_changed |= output.has_news and output.error_lines.tally.total > 0


def _note_later_lines(output: _Output) -> None:
    """Give each exception the program's last line after it. If several consumers share the output, a line may be another one's."""
    output.has_news = False
    instances = output.tracked.instances
    for instance in instances:
        others = [each for each in instances if each is not instance and "fetched" in each.milestones]
        exceptions = instance.application.exceptions
        for key, seen in list(exceptions.items()):
            if seen.instance is not instance or any(each.last_ms >= seen.summary.last_ms for each in others):
                continue
            line = last_line_after(seen.summary.latest, seen.summary.last_ms, output.last_lines)
            if line is not None and line != seen.later_line:
                exceptions[key] = seen._replace(later_line=line)
                instance.application.is_changed = True


def _possible_sources(tracked: TrackedRun, event: ExceptionPrinted) -> Sequence[Instance]:
    """Return the connected instances that may have printed an exception. The processes of a run share its streams."""
    started = [instance for instance in tracked.instances if instance.started_ms <= event.at_ms]
    if event.exception.pid is not None:
        return [instance for instance in started if instance.pid == event.exception.pid]
    alive = [each for each in started if each is tracked.main or each.ended_ms is None or each.ended_ms >= event.at_ms]
    just_ended = [each for each in started if each.ended_ms is not None and each.ended_ms >= event.at_ms - READ_DELAY_MS]
    if is_missing_flush(event.exception):
        producers = [instance for instance in dict.fromkeys((*alive, *just_ended)) if instance.producer is not None]
        return producers if len(producers) == 1 else []
    named = [instance for instance in started if _is_named_in(event.exception, instance)]
    # A consumer that fails is closed first, whereas a script that has just fed it is not the source.
    closed = [instance for instance in just_ended if "fetched" in instance.milestones]
    return [instance for instance in named if instance in alive or instance in just_ended] or named[-1:] or [*alive, *closed]


def _among_services(instances: Sequence[Instance]) -> Sequence[Instance]:
    """Prefer a consumer that has ended to the other services of its program. They have the same files, and often the same records."""
    ended = [each for each in instances if each.service and each.ended_ms is not None and "fetched" in each.milestones]
    return [each for each in instances if each in ended or all(each.application is not other.application for other in ended)]


def _is_named_in(exception: PrintedException, instance: Instance) -> bool:
    name = instance.application.name
    label = application_labels([name])[name].rpartition("/")[2]
    return re.search(rf"(?<![\w-]){re.escape(label)}\.\w+\"?[:,]", exception.text) is not None


def _repeats_last_message(instance: Instance, event: ExceptionPrinted) -> bool:
    """Whether a library only reports the last exception again in its own wrapper, as KafkaJS does when its consumer crashes."""
    last = next(reversed(instance.application.exceptions.values()), None)
    if last is None or last.instance is not instance or event.exception.location is not None or last.summary.latest.location is None:
        return False
    return bool(event.exception.message) and event.exception.message == last.summary.latest.message


def _is_of_earlier_start(seen: SeenException, instance: Instance, run: Run) -> bool:
    """The processes of one start of a command count together. A log file does not show the starts, so each process is one."""
    if seen.instance is instance or seen.instance.is_alive:
        return False
    return run.origin == "log" or seen.summary.last_ms < run.started_ms


def _has_no_new_step(step: Observation, earlier: Observation) -> bool:
    return all(includes(earlier.records, RecordPosition(each.topic, each.partition, each.end_offset - 1)) for each in step.records)


def _count(instance: Instance, event: ExceptionPrinted, link: Link, run: Run) -> None:
    application = instance.application
    exception = event.exception
    if exception.is_given_up and exception.named_record is not None:
        note_given_up(application, Origin(*exception.named_record))
    if _repeats_last_message(instance, event):
        return
    instance.printed.add(event)
    summary = ExceptionSummary(exception, 0, event.at_ms, event.at_ms)
    since_ms = event.at_ms
    for key, seen in _exceptions_of_service(instance).items():
        if seen.summary.latest.key == exception.key:
            del application.exceptions[key]
            summary = seen.link.added_to(seen.summary)
            if _is_of_earlier_start(seen, instance, run):
                summary = summary._replace(occurrences=0, first_ms=event.at_ms)
            since_ms = seen.since_ms if seen.instance is instance else since_ms
            if seen.instance is instance and summary.latest.is_fatal:
                # The shutdown can print it again.
                exception = exception._replace(is_fatal=True)
            if seen.instance is instance and link.step and seen.link.step and _has_no_new_step(link.step, seen.link.step):
                # A retry says less about the step than the first failure did.
                link = link._replace(step=seen.link.step)
    summary = summary._replace(latest=exception, occurrences=summary.occurrences + event.repeats, last_ms=event.at_ms)
    entry(application.exceptions, (exception.key, instance), lambda: SeenException(summary, instance, link, since_ms))
    for key in list(_exceptions_of_service(instance))[:-EXCEPTIONS_MAX]:
        del application.exceptions[key]
    application.is_changed = True


def _exceptions_of_service(instance: Instance) -> dict[tuple[str, Instance], SeenException]:
    return {key: seen for key, seen in instance.application.exceptions.items() if seen.instance.service == instance.service}
