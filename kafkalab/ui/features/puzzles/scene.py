"""What the board shows of a position. Does not use Qt."""

from dataclasses import dataclass, field
from typing import NamedTuple

from kafkalab.learn.puzzles.position import Message, Move
from kafkalab.ui.widgets.figures.shapes import Box, Figure, Point


class Button(NamedTuple):
    move: Move
    text: str
    box: Box
    is_primary: bool = False


class Wire(NamedTuple):
    """One direction of a connection, from the sender to the receiver."""

    points: tuple[Point, ...]
    is_busy: bool


class Pill(NamedTuple):
    """A waiting message."""

    message: Message
    box: Box
    label_box: Box
    figures: tuple[Figure, ...]
    buttons: tuple[Button, ...]
    destination: Point


@dataclass(slots=True)
class Scene:
    figures: list[Figure] = field(default_factory=list)
    """The cards."""
    buttons: list[Button] = field(default_factory=list)
    """The buttons on the cards."""
    wires: list[Wire] = field(default_factory=list)
    pills: list[Pill] = field(default_factory=list)
