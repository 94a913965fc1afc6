"""The user's own producers and consumers: their list, and their topics and processes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from itertools import count
from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.language import tr
from kafkalab.ui.model.attachment import why_read_only
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.workload.programs.presets import PARTITIONS, PRESETS, ProgramPreset
from kafkalab.workload.programs.program import HISTORY_MAX, ClientProgram, ProgramState, ProgramStatus
from kafkalab.workload.programs.report import REPORT_INTERVAL_MS, PartitionReport, ProgramReport, RecentRecord
from kafkalab.workload.programs.settings import SECTIONS, SETTINGS, Kind, ProgramSetting
from kafkalab.workload.programs.spec import ProgramSpec

__all__ = [
    "HISTORY_MAX",
    "PARTITIONS",
    "PRESETS",
    "PROGRAMS_MAX",
    "SECTIONS",
    "SETTINGS",
    "ClientProgram",
    "Kind",
    "PartitionReport",
    "ProgramPreset",
    "ProgramReport",
    "ProgramSetting",
    "ProgramSpec",
    "ProgramState",
    "ProgramStatus",
    "Programs",
    "RecentRecord",
]

PROGRAMS_MAX: Final = 32
"""Each is a process of about 35 MB."""


class Programs(QObject):
    """For the Qt thread. Only :meth:`close` waits, for killed processes."""

    changed = Signal()
    """After each command, and at the pace of the reports while a program is alive."""
    topic_refused = Signal(object)  # CommandResult

    def __init__(self, cluster: ClusterModel, gateway: CommandGateway, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.all: list[ClientProgram] = []
        self.selected: ClientProgram | None = None
        self._cluster = cluster
        self._gateway = gateway
        self._due: list[ClientProgram] = []  # started as soon as their topic exists and their earlier process has ended
        self._creating: set[str] = set()
        self._removed: list[ClientProgram] = []  # until they have stopped
        self._is_closed = False
        self._timer = QTimer(self)
        self._timer.setInterval(REPORT_INTERVAL_MS)
        self._timer.timeout.connect(self._advance)

    def why_not_start(self, added: int = 0) -> str:
        """Why no program can be started, or this many cannot be added; empty if they can."""
        if len(self.all) + added > PROGRAMS_MAX:
            return tr("There can be at most {count} programs. Remove some first.").format(count=PROGRAMS_MAX)
        # A consumer changes the cluster too: it joins a group and commits offsets.
        refusal = why_read_only(self._cluster.attachment) or self._gateway.why_not()
        return refusal or ("" if self._gateway.access().bootstrap_servers else tr("The cluster is not running."))

    def state_of(self, program: ClientProgram) -> ProgramState:
        """Its state; one that waits for its start counts as starting."""
        return ProgramState.STARTING if program in self._due else program.state

    def statuses(self) -> dict[str, ProgramStatus]:
        """Of all programs, by name."""
        return {one.spec.name: replace(one.status(), state=self.state_of(one)) for one in self.all}

    def named(self, name: str) -> ClientProgram | None:
        """The program with this name."""
        return next((one for one in self.all if one.spec.name == name), None)

    def free_name(self, stem: str) -> str:
        """The stem with the lowest number that is not taken."""
        return next(name for number in count(1) if self.named(name := f"{stem}-{number}") is None)

    def add(self, specs: Sequence[ProgramSpec], *, start: bool = True) -> None:
        """Add programs and select the first. One whose name is there already is kept as it is."""
        self.all += [ClientProgram(spec) for spec in specs if self.named(spec.name) is None]
        self.selected = self.named(specs[0].name)
        names = {spec.name for spec in specs}
        for program in self.all:
            if start and program.spec.name in names and not program.is_alive:
                self.start(program)
        self._advance()

    def start(self, program: ClientProgram) -> None:
        """Start a program. A missing topic is created first, except on an attached cluster."""
        if self._is_closed:
            return  # A dialog or a shortcut still works while the cluster shuts down.
        topic = program.spec.topic
        if topic not in self._cluster.topics and topic not in self._creating and self._cluster.attachment is None:
            self._creating.add(topic)
            self._gateway.do(call("create_topic", topic, PARTITIONS), partial(self._created, topic))
        if program not in self._due:
            self._due.append(program)
        self._timer.start()
        self.changed.emit()

    def change(self, program: ClientProgram, spec: ProgramSpec) -> None:
        """Give a program other settings. A client cannot change them, so it is stopped in order and started again."""
        program.stop()
        program.spec = spec
        self.start(program)

    def stop(self, program: ClientProgram) -> None:
        """Have a program end in order."""
        program.stop()
        self._cancel_start(program)

    def crash(self, program: ClientProgram) -> None:
        """Kill a program's process."""
        program.crash()
        self._cancel_start(program)

    def remove(self, name: str) -> None:
        """Stop a program and take it off the list."""
        if (program := self.named(name)) is not None:
            self.all.remove(program)
            self._removed.append(program)
            if self.selected is program:
                self.selected = self.all[-1] if self.all else None
            self.stop(program)

    def close(self) -> None:
        """End all processes."""
        self._is_closed = True
        self._timer.stop()
        self._due.clear()
        for end in (ClientProgram.crash, ClientProgram.close):
            for program in (*self.all, *self._removed):
                end(program)

    def _cancel_start(self, program: ClientProgram) -> None:
        if program in self._due:
            self._due.remove(program)
        self.changed.emit()

    def _created(self, topic: str, result: CommandResult) -> None:
        self._creating.discard(topic)
        if result.failure is not None and result.failure.error_name != "TOPIC_ALREADY_EXISTS":
            self._due = [one for one in self._due if one.spec.topic != topic]
            self.topic_refused.emit(result)

    def _advance(self) -> None:
        # One at a time, because starting a process takes the Qt thread some milliseconds.
        ready = next((one for one in self._due if not one.is_alive and one.spec.topic not in self._creating), None)
        if ready is not None:
            self._due.remove(ready)
            access = self._gateway.access()
            ready.start(access.bootstrap_servers, access.security)
        self._removed = [one for one in self._removed if one.is_alive]
        if not self._due and not any(one.is_alive for one in self.all):
            self._timer.stop()
        self.changed.emit()
