"""Ensures that a command always shows the same confirmation prompt, no matter how it is started. A command can come from its dedicated
dialog, from the generic command dialog, or from typed text.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass

from kafkalab.ui.bridge.calls import Call


@dataclass(frozen=True, slots=True)
class Order:
    """A command that may need confirmation before it runs."""

    asked: Call
    send: Callable[[], object]
    """Runs the command as given. Called if no confirmation is needed."""
    withdraw: Callable[[], object] = lambda: None
    """Closes the dialog that issued the command. Called when a confirmation dialog replaces that dialog."""


class Questions:
    """Confirmation handlers, keyed by command name. Each handler is registered by the feature that owns the command's dialog."""

    def __init__(self) -> None:
        self._by_command: dict[str, Callable[[Order], object]] = {}
        self.preconfirmed: Collection[str] = ()
        """The commands that currently run without confirmation, because a lesson step asks the learner to run them."""

    def __contains__(self, command: str) -> bool:
        return command in self._by_command

    def add(self, command: str, ask: Callable[[Order], object]) -> None:
        """Register a confirmation handler for a command. The handler either sends the command directly or opens a dialog that runs it."""
        self._by_command[command] = ask

    def execute(self, order: Order) -> None:
        """Pass the command to its confirmation handler, or send it immediately if it needs no confirmation."""
        if (ask := self._by_command.get(order.asked.name)) is None or order.asked.name in self.preconfirmed:
            order.send()
        else:
            ask(order)
