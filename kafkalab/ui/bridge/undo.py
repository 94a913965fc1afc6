"""Undo and redo support for changes that the user makes.

``QUndoStack`` is not used, because it assumes that each step succeeds immediately. Cluster commands take time and can be rejected. In this
module, a step moves between the undo and redo stacks only after the cluster has confirmed it.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.bridge.calls import Call, Several
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult, SubmittedCommand
from kafkalab.ui.language import tr

STEPS_MAX: Final = 100

Change = Call | Several | Callable[[], object]
"""A cluster command, or a function that changes the UI."""


@dataclass(frozen=True, slots=True, eq=False)
class _Step:
    text: str
    undo: Change
    redo: Change


class UndoStack(QObject):
    """Tracks the changes that can be undone or redone."""

    changed = Signal()
    replayed = Signal()
    """Emitted after a step is undone or redone. Views that query the cluster directly should reload."""
    reported = Signal(str)
    """Emitted with a description of what was undone or redone. The user needs this feedback, because the affected part of the cluster may
    not be on screen.
    """
    failed = Signal(object)  # CommandResult

    def __init__(self, gateway: CommandGateway, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._gateway = gateway
        self._done: deque[_Step] = deque(maxlen=STEPS_MAX)
        self._undone: deque[_Step] = deque()
        self.is_replaying = False

    @property
    def undo_text(self) -> str:
        """A description of the change that :meth:`undo` would revert, or an empty string."""
        return self._done[-1].text if self._done else ""

    @property
    def redo_text(self) -> str:
        """A description of the change that :meth:`redo` would reapply, or an empty string."""
        return self._undone[-1].text if self._undone else ""

    def do(self, asked: Call | Several, undo: Change, on_result: Callable[[CommandResult], object] | None = None) -> SubmittedCommand:
        """Run a command, and push an undo step if it succeeds."""

        def finished(result: CommandResult) -> None:
            if result.ok:
                self.push(result.command.text, undo, asked)
            if on_result is not None:
                on_result(result)
            elif not result.ok:
                self.failed.emit(result)

        return self._gateway.do(asked, finished)

    def push(self, text: str, undo: Change, redo: Change) -> None:
        """Push an undo step for a change that has already been applied."""
        self._done.append(_Step(text, undo, redo))
        self._undone.clear()
        self.changed.emit()

    def undo(self) -> None:
        """Revert the latest change."""
        if self._done and not self.is_replaying:
            step = self._done.pop()
            self._replay(step, step.undo, self._undone)

    def redo(self) -> None:
        """Reapply the most recently undone change."""
        if self._undone and not self.is_replaying:
            step = self._undone.pop()
            self._replay(step, step.redo, self._done)

    def _replay(self, step: _Step, change: Change, target: deque[_Step]) -> None:
        def finished(result: CommandResult | None) -> None:
            self.is_replaying = False
            if result is None or result.ok:
                target.append(step)
                self.replayed.emit()
                if result is not None:
                    self.reported.emit(
                        (tr("Reapplied: {change}") if target is self._done else tr("Undone: {change}")).format(change=step.text)
                    )
            else:
                # Discard the failed step. Otherwise, a step that can never succeed, such as a change to a deleted topic, would block every
                # step below it on the stack.
                self.failed.emit(result)
            self.changed.emit()

        if isinstance(change, Call | Several):
            self.is_replaying = True
            self._gateway.do(change, finished)
            self.changed.emit()
        else:
            change()
            finished(None)
