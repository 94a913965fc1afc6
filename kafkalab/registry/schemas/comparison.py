"""Collects the incompatibilities between two schemas, and limits the work spent on finding them."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from kafkalab.common.texts import joined, translatable

STEPS_MAX: Final = 200_000
INCOMPATIBILITIES_MAX: Final = 50
_VALUE_CHARACTERS_MAX: Final = 200


class Direction(StrEnum):
    BACKWARD = "BACKWARD"
    """The new schema must be able to read data that was written with the old schema."""
    FORWARD = "FORWARD"
    """The old schema must be able to read data that was written with the new schema."""


@dataclass(frozen=True, slots=True)
class Incompatibility:
    """One reason why a new schema is not compatible with an earlier version."""

    path: str
    """The field that breaks compatibility, such as ``Order.items[].price``. Empty for the schema as a whole."""
    kind: str
    """A stable identifier, such as ``TYPE_MISMATCH``."""
    reason: str
    direction: Direction
    version: int
    """The earlier version that the new schema was compared with."""

    def __str__(self) -> str:
        text = translatable("{problem} ({kind}, {direction} check against version {version})")
        return text.format(problem=joined((self.path, self.reason), ": "), kind=self.kind, direction=self.direction, version=self.version)


class TooComplex(Exception):
    """A comparison has exceeded its step limit."""


class Comparison:
    """Holds the state of a compatibility check between a reader's schema and a writer's schema."""

    def __init__(self, direction: Direction, version: int, *, lenient: bool = False) -> None:
        self._direction, self._version = direction, version
        self.lenient = lenient
        """Whether ``compatibilityPolicy`` is ``LENIENT``."""
        self._steps = 0
        self.incompatibilities: list[Incompatibility] = []

    def step(self, count: int = 1) -> None:
        """Add to the number of steps that the comparison has taken, and check the limit.

        :raises TooComplex: if the limit is exceeded.
        """
        self._steps += count
        if self._steps > STEPS_MAX:
            raise TooComplex

    def report(self, path: str, kind: str, template: str, **values: object) -> None:
        """Add an incompatibility. ``{reader}`` and ``{writer}`` in the template become "the new schema" or "the old schema"."""
        if len(self.incompatibilities) >= INCOMPATIBILITIES_MAX:
            return
        new, old = translatable("the new schema"), translatable("the old schema")
        reader, writer = (new, old) if self._direction is Direction.BACKWARD else (old, new)
        reason = template.format(reader=reader, writer=writer, **{name: _shortened(str(value)) for name, value in values.items()})
        incompatibility = Incompatibility(_shortened(path), kind, reason, self._direction, self._version)
        if incompatibility not in self.incompatibilities:
            self.incompatibilities.append(incompatibility)


def _shortened(text: str) -> str:
    return text if len(text) <= _VALUE_CHARACTERS_MAX else text[:_VALUE_CHARACTERS_MAX] + "…"


TYPE_MISMATCH: Final = translatable("Data written as {written} in {writer} cannot be read as {read} in {reader}.")
