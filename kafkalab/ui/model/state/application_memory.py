"""Decides which applications from before the cluster's start are listed, and which applications the user has forgotten."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.state.remembered_services import is_replaced


class LatestRun(NamedTuple):
    """Changes whenever an application starts again."""

    runs: int
    instance: str
    is_running: bool
    command_started_ms: float = 0.0

    @classmethod
    def of(cls, application: Application) -> LatestRun:
        run = application.run
        return cls(application.runs, application.latest_instance, application.is_running, 0.0 if run is None else run.started_ms)


class ApplicationMemory:
    """Change it through ``ModelHistory.edit``, so that a replay has the change. The next update of the model shows it."""

    def __init__(self) -> None:
        self.remembered: dict[str, RememberedApplication] = {}
        self.is_changed = False
        self._forgotten: dict[str, LatestRun] = {}  # the applications that the cluster still reports

    def remember(self, applications: Iterable[RememberedApplication]) -> None:
        """Add applications that have used the cluster before its start."""
        self.remembered.update((application.name, application) for application in applications)
        self.is_changed = True

    def drop(self, names: Iterable[str]) -> None:
        """Drop what applications did before the cluster's start."""
        for name in names:
            self.remembered.pop(name, None)
        self.is_changed = True

    def forget(self, name: str, run: LatestRun) -> None:
        """Stop listing an application, until it has a run other than this one."""
        self.drop([name])
        self._forgotten[name] = run

    def restore(self, name: str, earlier: RememberedApplication | None) -> None:
        """Undo :meth:`forget`."""
        self._forgotten.pop(name, None)
        self.remember([] if earlier is None else [earlier])

    def hidden(self, connected: Mapping[str, Application]) -> Collection[str]:
        """Return the names of the applications that stay forgotten, because they have not started again."""
        kept = {name: run for name, run in self._forgotten.items() if name in connected and run == LatestRun.of(connected[name])}
        self.is_changed |= kept != self._forgotten
        self._forgotten = kept
        return kept.keys()

    def without_forgotten(self, findings: tuple[Finding, ...], index: SummaryIndex) -> tuple[Finding, ...]:
        return tuple(finding for finding in findings if index.owner_of(finding) not in self._forgotten)

    def absent(self, connected: Mapping[str, Application], groups: Collection[str]) -> list[RememberedApplication]:
        """Return the remembered applications to list in addition to those that have connected. Their labels are unique."""
        labels = {application.label for application in connected.values()}
        found = []
        for name, earlier in self.remembered.items():
            if name in connected or (earlier.is_tool and not any(group_id in groups for group_id in earlier.groups)):
                continue
            if is_replaced(earlier, connected.values()):
                continue
            # Clients that cannot be told apart are reported as one application while they do only one thing.
            whole = connected.get(earlier.part_of)
            if whole is None or set(earlier.groups).isdisjoint(whole.groups):
                found.append(replace(earlier, label=name) if earlier.label in labels else earlier)
                labels.add(earlier.label)
        return found
