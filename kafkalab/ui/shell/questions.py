"""The one way for a command that was typed, or put together in the general dialog: it asks first if its own dialog would."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from kafkalab.ui.bridge.calls import Call


@dataclass(frozen=True, slots=True)
class Order:
    """A command that waits for its question."""

    asked: Call
    send: Callable[[], object]
    """Carries it out as it was given, if nothing has to be asked."""
    withdraw: Callable[[], object] = lambda: None
    """Closes the dialog in which it was given, if the question takes over."""


class Questions:
    """The questions by the name of the command. The feature that has a command's dialog adds its question."""

    def __init__(self) -> None:
        self._by_command: dict[str, Callable[[Order], object]] = {}

    def __contains__(self, command: str) -> bool:
        return command in self._by_command

    def add(self, command: str, ask: Callable[[Order], object]) -> None:
        """Have a function decide on each order of a command: it opens a dialog that carries the command out, or sends it."""
        self._by_command[command] = ask

    def carry_out(self, order: Order) -> None:
        """Ask the command's question, or send it at once if it has none."""
        if (ask := self._by_command.get(order.asked.name)) is None:
            order.send()
        else:
            ask(order)
