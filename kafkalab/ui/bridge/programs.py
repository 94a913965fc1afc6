"""Connects the built-in producers and consumers to the UI."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.client.built_in_names import BUILT_IN_PREFIX
from kafkalab.engine.telemetry.levels import RESTING_INTERVAL_MS
from kafkalab.lab.workload.programs.presets import PARTITIONS, PRESETS, ProgramPreset, free_name
from kafkalab.lab.workload.programs.program import HISTORY_MAX, ClientProgram, ProgramState, ProgramStatus
from kafkalab.lab.workload.programs.report import REPORT_INTERVAL_MS, PartitionReport, ProgramReport, RecentRecord, WaitingBatch
from kafkalab.lab.workload.programs.roster import PROGRAMS_MAX, TOO_MANY, ProgramRoster
from kafkalab.lab.workload.programs.settings import SECTIONS, SETTINGS, Kind, ProgramSetting
from kafkalab.lab.workload.programs.spec import ManualStep, ProgramSpec
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.language import tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application

__all__ = [
    "HISTORY_MAX",
    "PARTITIONS",
    "PRESETS",
    "PROGRAMS_MAX",
    "SECTIONS",
    "SETTINGS",
    "ClientProgram",
    "Kind",
    "ManualStep",
    "PartitionReport",
    "ProgramPreset",
    "ProgramReport",
    "ProgramSetting",
    "ProgramSpec",
    "ProgramState",
    "ProgramStatus",
    "Programs",
    "RecentRecord",
    "WaitingBatch",
    "free_name",
]


class Programs(QObject):
    """Manages the built-in producers and consumers from the Qt thread. It wraps :class:`ProgramRoster`, tracks the selected client and
    creates missing topics.

    The only blocking method is :meth:`close`, which kills the client processes and waits for them to exit.
    """

    changed = Signal()
    """Emitted each time a command is sent to a built-in client, and periodically while any built-in client is running."""
    topic_refused = Signal(object)  # emits a CommandResult
    command_sent = Signal()
    """Emitted in the Qt thread each time a command is sent to a built-in client."""
    _commanded = Signal()
    _chosen = Signal(object)  # emits a ClientProgram

    def __init__(self, cluster: ClusterModel, gateway: CommandGateway, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.roster = roster = ProgramRoster(gateway.access, self._commanded.emit, self._chosen.emit)
        """The object that manages the built-in clients. Other threads may also send it commands, and the UI reflects their effects."""
        self.named, self.free_name, self.state_of, self.statuses = roster.named, roster.free_name, roster.state_of, roster.statuses
        self.stop, self.crash, self.remove, self.take_step = roster.stop, roster.crash, roster.remove, roster.take_step
        self.selected: ClientProgram | None = None
        self.ask_before_start: Callable[[Callable[[], object]], object] = lambda start: start()
        """A callback that every start passes. It calls its argument, now or later, if clients may run on this cluster."""
        self._cluster = cluster
        self._gateway = gateway
        self._timer = QTimer(self)
        self._timer.setInterval(REPORT_INTERVAL_MS)
        self._timer.timeout.connect(self._advance)
        self._commanded.connect(self._refresh)
        self._commanded.connect(self.command_sent)
        self._chosen.connect(self._select)

    @property
    def all(self) -> Sequence[ClientProgram]:
        """All built-in clients, in the order they were added."""
        return self.roster.all

    def why_not_start(self, added: int = 0) -> str:
        """Explain why built-in clients cannot be started, or return an empty string if they can. ``added`` is the number of new clients."""
        if len(self.all) + added > PROGRAMS_MAX:
            return tr_message(TOO_MANY)
        # Read-only mode also blocks consumers, because they change the cluster by joining a group and committing offsets.
        return self._cluster.why_read_only or self._gateway.why_not() or self._gateway.why_no_address()

    def add(self, specs: Sequence[ProgramSpec], *, start: bool = True) -> None:
        """Add clients and select the first. An existing client with the same name is left unchanged."""
        if start:
            self.ask_before_start(partial(self._add, specs, start=True))
        else:
            self._add(specs, start=False)

    def _add(self, specs: Sequence[ProgramSpec], *, start: bool) -> None:
        programs = [self.roster.add(spec) for spec in specs]
        self.selected = programs[0]
        for program in programs:
            if start and not program.is_alive:
                self._start(program)
        self._advance()

    def start(self, program: ClientProgram) -> None:
        """Start a built-in client, creating its topic first if necessary. The topic is not created on an external cluster."""
        self.ask_before_start(partial(self._start, program))

    def _start(self, program: ClientProgram) -> None:
        self._create_missing_topics(program.spec)
        self.roster.start(program)

    def change(self, program: ClientProgram, spec: ProgramSpec) -> None:
        """Start or restart a client with a new config."""
        self.ask_before_start(partial(self._change, program, spec))

    def _change(self, program: ClientProgram, spec: ProgramSpec) -> None:
        self._create_missing_topics(spec)
        self.roster.change(program, spec)

    def set_resting(self, is_resting: bool) -> None:
        """Report the running clients only once a second while nobody is watching."""
        self._timer.setInterval(int(RESTING_INTERVAL_MS) if is_resting else REPORT_INTERVAL_MS)

    def close(self) -> None:
        """Terminate all client processes."""
        self._timer.stop()
        self.roster.close()

    def has_user_application(self, cluster: ClusterModel) -> bool:
        """Whether any of a cluster's applications is the user's own, rather than built in."""
        return any(map(self._belongs_to_user, cluster.applications.values()))

    def has_user_pipeline(self, cluster: ClusterModel) -> bool:
        """Whether one of the user's own applications uses several topics."""
        return any(len({*each.reads, *each.writes}) > 1 and self._belongs_to_user(each) for each in cluster.applications.values())

    def _belongs_to_user(self, application: Application) -> bool:
        if application.name.startswith(BUILT_IN_PREFIX) or self.named(application.name):
            return False
        # Some client libraries never report their name to the broker.
        is_identified = bool(application.library or application.writes or application.reads)
        return is_identified and not application.library.lower().startswith("kafkalab")

    def _create_missing_topics(self, spec: ProgramSpec) -> None:
        if self.roster.closed.is_set() or not self._cluster.can("manage"):
            return
        for topic in spec.topics.values():
            if topic not in self._cluster.topics and self.roster.await_topic(topic):
                self._gateway.do(call("create_topic", topic, PARTITIONS), partial(self._created, topic))

    def _created(self, topic: str, result: CommandResult) -> None:
        exists = result.failure is None or result.failure.error_name == "TOPIC_ALREADY_EXISTS"
        self.roster.settle_topic(topic, exists=exists)
        if not exists:
            self.topic_refused.emit(result)

    def _select(self, program: ClientProgram) -> None:
        self.selected = program
        self._refresh()

    def _refresh(self) -> None:
        if self.selected not in self.all:
            self.selected = self.all[-1] if self.all else None
        if self.roster.is_busy and not self._timer.isActive():
            self._timer.start()
        self.changed.emit()

    def _advance(self) -> None:
        self.roster.advance()
        if not self.roster.is_busy:
            self._timer.stop()
        self.changed.emit()
