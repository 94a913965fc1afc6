"""Keeps the commands that report to the cluster, and their latest output."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from operator import attrgetter
from typing import Final

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted
from kafkalab.analysis.telemetry.runs import RELAYS_RUN_ID, OutputPrinted, Run, RunKey, RunStateChanged
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.output import OutputEvent, RunOutput, size_of
from kafkalab.ui.model.state.remembered_services import service_of

OUTPUT_BYTES_MAX: Final = 6_000_000
"""The limit for the output of all runs together. The run with the most output loses its oldest lines first."""
UNKNOWN_RUN_MS: Final = 60_000.0
"""How long output waits for its run's gauge. Output can also arrive after its run was removed."""


class Runs:
    """The runs and their output, keyed by run id."""

    def __init__(self) -> None:
        self.by_id: Final[dict[str, Run]] = {}
        self.outputs: Final[dict[str, RunOutput]] = {}
        self.printed_bytes = 0
        """The size of all output so far, including what has been dropped."""
        self.event_handlers: Final = dict.fromkeys((OutputPrinted, ExceptionPrinted, RunStateChanged), self._add)

    @property
    def size_bytes(self) -> int:
        """The size of the output that is kept."""
        return sum(output.size_bytes for output in self.outputs.values())

    def apply_levels(self, kinds: LevelChanges, now_ms: float, change: ChangeSet) -> None:
        if not kinds.touches(RunKey):
            return
        change.parts.add(Part.RUNS)
        for key, run in kinds.of(RunKey):
            if run is None:
                self.by_id.pop(key.run_id, None)
                self.outputs.pop(key.run_id, None)
            else:
                self.by_id[key.run_id] = run
        for run_id in self.outputs.keys() - self.by_id.keys():
            events = self.outputs[run_id].events
            if not events or now_ms - events[-1].at_ms > UNKNOWN_RUN_MS:
                del self.outputs[run_id]

    def _add(self, event: OutputEvent, change: ChangeSet) -> None:
        if event.run_id not in self.outputs:
            self.outputs[event.run_id] = RunOutput()
        self.outputs[event.run_id].add(event)
        self.printed_bytes += size_of(event)
        while self.size_bytes > OUTPUT_BYTES_MAX:
            max(self.outputs.values(), key=attrgetter("size_bytes")).drop_oldest()
        change.parts.add(Part.OUTPUT)


def runs_by_application(
    runs: Iterable[Run], connected: Mapping[str, Application], remembered: Collection[RememberedApplication]
) -> dict[str, tuple[Run, ...]]:
    """Return each application's runs, oldest first. A run that belongs to none is listed under its own name, unless it is a test's."""
    claimants: defaultdict[str, list[str]] = defaultdict(list)
    by_pid: dict[str, str] = {}
    for name, application in connected.items():
        if application.summary is None:
            by_pid.update(dict.fromkeys((*application.instances, application.latest_instance), name))
        else:
            for run_id in application.summary.run_ids:
                claimants[run_id].append(name)
    found: defaultdict[str, list[Run]] = defaultdict(list)
    for run in sorted(runs, key=attrgetter("started_ms")):
        if not claimants[run.id] and (earlier := service_of(run, remembered)) is not None:
            claimants[run.id].append(earlier.name)
        names = claimants[run.id] or list(dict.fromkeys(by_pid[pid] for pid in map(str, run.pids) if pid in by_pid))
        if not names and run.origin in ("run", "app", "log") and run.id != RELAYS_RUN_ID:
            names = [run.name]
        for name in names:
            found[name].append(run)
    return {name: tuple(own) for name, own in found.items()}
