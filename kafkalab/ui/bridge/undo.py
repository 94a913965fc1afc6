"""Undo and redo support for changes that the user makes.

Every command that passes through the gateway becomes a step, whoever sends it. A step is irreversible until someone says how to revert it,
and Undo never skips a step. A feature that knows nothing about undo therefore cannot make Undo revert an older change.

Every reversible step has an :class:`Expectation`: the values that it overwrote and those that it left. Undo and Redo compare it with the
present first, and ask if anything has changed.

``QUndoStack`` is not used, because it assumes that each step succeeds immediately. Cluster commands take time and can be rejected. In this
module, a step moves between the undo and redo stacks only after the cluster has confirmed it.
"""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.bridge.calls import Call, Several
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult, SubmittedCommand
from kafkalab.ui.bridge.expectations.expectation import ANY_STATE, NO_SURPRISES, Expectation, Surprises
from kafkalab.ui.bridge.jobs import Jobs
from kafkalab.ui.bridge.undo_checker import Checker
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel

STEPS_MAX: Final = 100
_ONLY_READING: Final = frozenset({"propose_plan"})
_RECORDS_ARE_GONE: Final = translatable("Deleted records cannot be recovered.")
_WHY_IRREVERSIBLE: Final = {
    "add_partitions": translatable("Kafka cannot remove a partition."),
    **dict.fromkeys(("delete_topic", "delete_records", "empty_topic", "delete_all_records", "reset_demo"), _RECORDS_ARE_GONE),
}


@dataclass(frozen=True, slots=True)
class AskFirst:
    """A command that needs confirmation. ``ask`` opens the question, and sends ``asked`` itself to the gateway if the user agrees."""

    asked: Call | Several
    ask: Callable[[], object]


@dataclass(frozen=True, slots=True)
class _Submit:
    """A command that is not a cluster command, so it has its own method in the gateway."""

    submit: Callable[[], SubmittedCommand]


Change = Call | Several | AskFirst | _Submit | Callable[[], object]
"""A cluster command, or a function that changes the UI."""


@dataclass(slots=True, eq=False)
class _Step:
    text: str
    undo: Change | None = None
    redo: Change | None = None
    expectation: Expectation = ANY_STATE
    warning: str = ""
    """Why Undo asks even if nothing has changed."""
    command: SubmittedCommand | None = None
    result: CommandResult | None = None
    is_running: bool = False

    def expected(self, *, is_undo: bool) -> Expectation:
        return self.expectation if is_undo else self.expectation.reversed()


class UndoQuestion(NamedTuple):
    """What the user is asked before Undo or Redo goes on."""

    text: str
    details: str
    button: str
    surprises: Surprises
    agree: Callable[[], object]


class _Replay(NamedTuple):
    step: _Step
    is_undo: bool


class UndoStack(QObject):
    """Tracks every change, and how to undo and redo those that can be reverted."""

    changed = Signal()
    recorded = Signal()
    """Emitted when the user makes a new change, which outdates what was reported."""
    replayed = Signal()
    """Emitted after a step is undone or redone. Views that query the cluster directly should reload."""
    reported = Signal(str)
    """Emitted with a description of what was undone or redone, or of why it cannot be. The user needs this feedback, because the affected
    part of the cluster may not be on screen.
    """

    asking = Signal(object)
    """Emitted with an :class:`UndoQuestion`. Nothing happens unless its ``agree`` is called."""

    def __init__(self, gateway: CommandGateway, cluster: ClusterModel, jobs: Jobs, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._gateway = gateway
        self._cluster = cluster
        self._checker = Checker(gateway, jobs)
        self._is_checking = False
        self._done: deque[_Step] = deque(maxlen=STEPS_MAX)
        self._undone: deque[_Step] = deque()
        self._replays: dict[int, _Replay] = {}  # keyed by the number of the command that is undoing or redoing the step
        self._is_recording = True
        gateway.started.connect(self._command_started)
        gateway.finished.connect(self._command_finished)

    @property
    def is_replaying(self) -> bool:
        """Whether an undo or redo is waiting for the cluster."""
        return self._is_checking or bool(self._replays)

    @property
    def is_busy(self) -> bool:
        """Whether the latest change, undo or redo is waiting for the cluster."""
        return self.is_replaying or (bool(self._done) and self._done[-1].is_running)

    @property
    def latest_text(self) -> str:
        """A description of the latest change, even if it is irreversible, or an empty string."""
        return self._done[-1].text if self._done else ""

    @property
    def undo_text(self) -> str:
        """A description of the change that :meth:`undo` would revert, or an empty string."""
        return self.latest_text if self._done and self._done[-1].undo is not None and not self._done[-1].is_running else ""

    @property
    def redo_text(self) -> str:
        """A description of the change that :meth:`redo` would reapply, or an empty string."""
        return self._undone[-1].text if self._undone else ""

    # --- recording -----------------------------------------------------------------------------

    def do(
        self, asked: Call | Several, undo: Call | Several, on_result: Callable[[CommandResult], object] | None = None
    ) -> SubmittedCommand:
        """Run a command that ``undo`` reverts."""
        command = self._gateway.do(asked, on_result)
        self.make_reversible(asked, undo)
        return command

    def make_reversible(
        self, asked: Call | Several, undo: Call | Several | AskFirst, redo: Change | None = None, *, warning: str = ""
    ) -> None:
        """Say how to revert a command that has been sent to the gateway. By default, Redo sends the command again.

        The step expects the values that ``asked`` gives to everything that ``undo`` overwrites.

        :param warning: if set, Undo always asks, with this text.
        """
        for step in reversed(self._done):
            if step.command is not None and step.command.asked is asked:
                step.undo = undo
                step.redo = redo or asked
                step.warning = warning
                step.expectation = Expectation.of_undo(undo.asked if isinstance(undo, AskFirst) else undo, self._cluster)
                if step.result is not None:
                    self._note_result(step, step.result)
                self.changed.emit()
                return

    def push(self, text: str, undo: Change, redo: Change, expectation: Expectation) -> None:
        """Record a reversible change that does not pass through the gateway."""
        self._add(_Step(text, undo, redo, expectation))

    def push_irreversible(self, text: str) -> None:
        """Record an irreversible change that does not pass through the gateway."""
        self._add(_Step(text))

    def forget_undone(self) -> None:
        """Drop the steps that Redo would reapply, because they no longer fit the cluster."""
        self._undone.clear()
        self.changed.emit()

    def observe(self) -> None:
        """Call this whenever the model has changed."""
        self._checker.observe()

    @contextmanager
    def unrecorded(self) -> Iterator[None]:
        """Ignore the changes that begin within the block, because the user did not ask for them or the caller records them itself."""
        was_recording = self._is_recording
        self._is_recording = False
        try:
            yield
        finally:
            self._is_recording = was_recording

    def _add(self, step: _Step) -> None:
        if self._is_recording:
            self._done.append(step)
            if not step.is_running:
                self._undone.clear()
            self.recorded.emit()
            self.changed.emit()

    def _command_started(self, command: SubmittedCommand) -> None:
        if self._done and _is_sent_by(self._done[-1].undo, command):
            self._replays[command.number] = _Replay(self._done[-1], is_undo=True)
        elif self._undone and _is_sent_by(self._undone[-1].redo, command):
            self._replays[command.number] = _Replay(self._undone[-1], is_undo=False)
        elif command.name == "start_cluster":
            # The steps describe nodes and faults of the previous run.
            self._done.clear()
            self._undone.clear()
        elif command.name not in _ONLY_READING:
            step = _Step(command.text, command=command, is_running=True)
            if command.reversal is not None:
                step.undo = _Submit(command.reversal.undo)
                step.redo = _Submit(command.reversal.redo)
                step.expectation = command.reversal.expectation
            self._add(step)

    def _command_finished(self, result: CommandResult) -> None:
        command = result.command
        if (replayed := self._replays.pop(command.number, None)) is not None:
            # If the command failed, the step stays where it is, so that the user can remove the obstacle and try again.
            if result.ok:
                if replayed.is_undo:
                    self._checker.note_applied(replayed.step.expectation.reversed())
                else:
                    self._note_result(replayed.step, result)
                self._finish_replay(replayed)
        elif (step := next((step for step in self._done if step.command is command), None)) is not None:
            self._settle(step, result)
        self.changed.emit()

    def _settle(self, step: _Step, result: CommandResult) -> None:
        step.is_running = False
        asked = result.command.asked
        if result.ok:
            self._note_result(step, result)
            self._undone.clear()
        elif isinstance(asked, Several) and len(asked.calls) > 1:
            # Some of the commands may have taken effect.
            step.undo = None
            self._undone.clear()
        else:
            self._done.remove(step)

    def _note_result(self, step: _Step, result: CommandResult) -> None:
        step.result = result
        if step.undo is not None and (asked := result.command.asked) is not None:
            step.expectation = step.expectation.after_command(asked, result.value, self._cluster)
            self._checker.note_applied(step.expectation)

    # --- replaying -----------------------------------------------------------------------------

    def undo(self) -> None:
        """Revert the latest change, or report why that is impossible."""
        if self._done and not self.is_busy:
            step = self._done[-1]
            if step.undo is None:
                self.reported.emit(_refusal(step))
            else:
                self._check(_Replay(step, is_undo=True))

    def redo(self) -> None:
        """Reapply the most recently undone change."""
        if self._undone and not self.is_busy:
            self._check(_Replay(self._undone[-1], is_undo=False))

    def _is_next(self, replay: _Replay) -> bool:
        """Whether a step is still the next one. The user can make another change during its check."""
        steps = self._done if replay.is_undo else self._undone
        return bool(steps) and steps[-1] is replay.step and not self.is_busy

    def _check(self, replay: _Replay, accepted: Surprises | None = None) -> None:
        """Replay a step if everything is as it expects, or as the user has ``accepted``. Otherwise, ask."""

        def decide(surprises: Surprises | None) -> None:
            self._is_checking = False
            if surprises is not None and self._is_next(replay):
                warning = replay.step.warning if replay.is_undo and not surprises.is_already_done else ""
                if surprises != accepted and (surprises != NO_SURPRISES or warning):
                    self._ask(replay, surprises, warning)
                elif surprises.is_already_done:
                    self._finish_replay(replay)
                else:
                    with self._gateway.allowing_repeats():
                        self._replay(replay.step, is_undo=replay.is_undo)
            self.changed.emit()

        if not self._is_next(replay):
            return
        if accepted is not None and accepted.failure:
            decide(accepted)
            return
        self._is_checking = True
        self._checker.check(replay.step.expected(is_undo=replay.is_undo), decide)
        self.changed.emit()

    def _ask(self, replay: _Replay, surprises: Surprises, warning: str) -> None:
        text = tr("Undo “{change}”?") if replay.is_undo else tr("Redo “{change}”?")
        details = "\n".join(filter(None, (*surprises.sentences(self._cluster), warning)))
        button = tr("Undo") if replay.is_undo else tr("Redo")
        # The answer leads to another check, because things can change while the question is open.
        agree = partial(self._check, replay, surprises)
        self.asking.emit(UndoQuestion(text.format(change=replay.step.text), details, button, surprises, agree))

    def _finish_replay(self, replay: _Replay) -> None:
        self._move(replay.step, is_undo=replay.is_undo)
        text = tr("Undone: {change}") if replay.is_undo else tr("Reapplied: {change}")
        self.reported.emit(text.format(change=replay.step.text))

    def _replay(self, step: _Step, *, is_undo: bool) -> None:
        change = step.undo if is_undo else step.redo
        assert change is not None, "only reversible steps are replayed"
        if isinstance(change, AskFirst):
            change.ask()
        elif isinstance(change, Call | Several):
            self._gateway.do(change)
        elif isinstance(change, _Submit):
            with self.unrecorded():
                self._replays[change.submit().number] = _Replay(step, is_undo)
        else:
            with self.unrecorded():
                change()
            self._move(step, is_undo=is_undo)

    def _move(self, step: _Step, *, is_undo: bool) -> None:
        """Move a step that was undone or redone to the other stack. The user may have made further changes while it was replayed."""
        if not is_undo:
            if step in self._undone:
                self._undone.remove(step)
            self._done.append(step)
        elif step in self._done:
            if step is self._done[-1]:
                self._undone.append(step)
            self._done.remove(step)
        self.replayed.emit()


def _is_sent_by(change: Change | None, command: SubmittedCommand) -> bool:
    asked = change.asked if isinstance(change, AskFirst) else change
    return asked is not None and asked is command.asked


def _refusal(step: _Step) -> str:
    reason = _WHY_IRREVERSIBLE.get("" if step.command is None else step.command.name)
    why = tr(reason) if reason else tr("KafkaLab cannot revert this kind of change.")
    return tr("Cannot undo “{change}” or any earlier change. {reason}").format(change=step.text, reason=why)
