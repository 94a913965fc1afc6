"""What the wording of an event is made with: a language, formats for numbers, and the names of nodes."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from kafkalab.engine.common.texts import counted
from kafkalab.engine.telemetry.events import Event


class Voice:
    """English with exact numbers in plain digits, as the log has it. The window's subclass translates and rounds.

    :param name_of: gives ``broker 2`` for 2.
    :param cluster: the address of a cluster that is only watched.
    """

    def __init__(self, name_of: Callable[[int], str] = "node {}".format, cluster: str = "") -> None:
        self.node = name_of
        self.cluster = cluster

    def tr(self, text: str) -> str:
        """A text or template."""
        return text

    def trn(self, singular: str, plural: str, n: int, /, **values: object) -> str:
        """A template with a count, filled in."""
        return (singular if n == 1 else plural).format(n=n, **values)

    def message(self, message: str) -> str:
        """A text of the engine, such as a cause."""
        return message

    def number(self, value: int) -> str:
        """A count or an offset."""
        return str(value)

    def span(self, value_ms: float) -> str:
        """A duration."""
        return f"{value_ms:.0f} ms"

    def size(self, size_bytes: int) -> str:
        """A number of bytes."""
        return counted(size_bytes, "byte")

    def clock_offset(self, seconds: float) -> str:
        """How far a clock is off."""
        return f"{abs(seconds):g} s {'ahead' if seconds > 0 else 'behind'}"

    def names(self, names: Sequence[str]) -> str:
        """A list."""
        return ", ".join(names)

    def parties(self, ids: Sequence[int]) -> str:
        """The ends of links: nodes, and -1 for all clients."""
        return ", ".join(self.tr("clients") if party < 0 else self.node(party) for party in ids)

    def by(self, cause: str) -> str:
        """Who did something to the cluster: ``by you``, or ``by signal 9`` when another program killed a process."""
        return self.tr("by {cause}").format(cause=self.message(cause)) if cause else ""


class Words:
    """What happened, and details: why, and how much. Empty details are left out."""

    __slots__ = ("details", "headline")

    def __init__(self, headline: str, *details: str) -> None:
        self.headline = headline
        self.details = tuple(detail for detail in details if detail)


class Wording(NamedTuple):
    """How the events of one class are told."""

    words: Callable[[Any, Voice], Words]
    level: int | Callable[[Any], int] = logging.INFO
    """The level in the log. A program that has not set up logging sees WARNING and ERROR, so those are only for faults that the
    user did not order and has to mend."""

    def level_of(self, event: Event) -> int:
        """The level of one event."""
        return self.level if isinstance(self.level, int) else self.level(event)


Wordings = Mapping[type[Event], Wording]


def id_set(ids: Iterable[int]) -> str:
    """``{1,2}``."""
    return "{" + ",".join(map(str, ids)) + "}"
