"""Helpers for formatting events: translation, number formats and node names."""

import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from kafkalab.common.texts import counted
from kafkalab.engine.telemetry.events import Event


class Voice:
    """Formats text for log messages, in English and with exact numbers. The UI uses a subclass that translates text and rounds numbers.

    :param name_of: maps a node id to its name, for example 2 to ``broker 2``.
    :param cluster: the address of a monitored external cluster.
    """

    def __init__(self, name_of: Callable[[int], str] = "node {}".format, cluster: str = "") -> None:
        self.node = name_of
        self.cluster = cluster

    def tr(self, text: str) -> str:
        """Translate a string or message template."""
        return text

    def trn(self, singular: str, plural: str, n: int, /, **values: object) -> str:
        """Translate a template that has singular and plural forms, and fill in its placeholders."""
        return (singular if n == 1 else plural).format(n=n, **values)

    def message(self, message: str) -> str:
        """Translate a message that the engine generated, such as the cause of an event."""
        return message

    def number(self, value: int) -> str:
        """Format a count or an offset."""
        return str(value)

    def span(self, value_ms: float) -> str:
        """Format a duration."""
        return f"{value_ms:.0f} ms"

    def long_span(self, value_ms: float) -> str:
        """Format a duration that may be hours long."""
        return f"{value_ms / 1000:.0f} s"

    def size(self, size_bytes: int) -> str:
        """Format a size in bytes."""
        return counted(size_bytes, "byte")

    def clock_offset(self, seconds: float) -> str:
        """Format a clock offset."""
        return f"{abs(seconds):g} s {'ahead' if seconds > 0 else 'behind'}"

    def names(self, names: Sequence[str]) -> str:
        """Format a list of names."""
        return ", ".join(names)

    def parties(self, ids: Sequence[int]) -> str:
        """Format the endpoints of a network link for display. Each id is a node id, or -1 for all clients."""
        return ", ".join(self.tr("clients") if party < 0 else self.node(party) for party in ids)

    def client(self, application: str, logged: str = "") -> str:
        """Name a client. The log uses ``logged`` if it is given, and the UI uses the application's label."""
        return logged or application

    def by(self, cause: str) -> str:
        """Return a phrase that says who performed an action: ``by you``, or ``by signal 9`` if a process was killed externally."""
        return self.tr("by {cause}").format(cause=self.message(cause)) if cause else ""


class Words:
    """The display text for an event. It consists of a headline and details, such as the cause or a size. Empty details are omitted."""

    __slots__ = ("details", "headline")

    def __init__(self, headline: str, *details: str) -> None:
        self.headline = headline
        self.details = tuple(detail for detail in details if detail)


class Wording(NamedTuple):
    """Specifies how events of one class are formatted, and the level at which they are logged."""

    words: Callable[[Any, Voice], Words]
    level: int | Callable[[Any], int] = logging.INFO
    """The log level.

    Python prints WARNING and ERROR messages even if the application has not configured logging. Use these levels only for unexpected
    problems that the user needs to fix.
    """

    def level_of(self, event: Event) -> int:
        """The log level of an event."""
        return self.level if isinstance(self.level, int) else self.level(event)


Wordings = Mapping[type[Event], Wording]


def id_set(ids: Iterable[int]) -> str:
    """Format ids as a set: ``{1,2}``."""
    return "{" + ",".join(map(str, ids)) + "}"
