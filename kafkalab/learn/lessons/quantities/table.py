"""The registry of cluster values ("quantities") that lessons can read. Each quantity has a name, an argument syntax, and a function that
computes its value from a cluster snapshot.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition

Value = int | float | str | tuple[int | str, ...] | None
"""A value that a lesson reads from the cluster, or None if there is no such value."""

QUANTITIES: Final[dict[str, Quantity]] = {}
_NUMBER: Final = re.compile("[0-9]{1,18}")


@dataclass(frozen=True, slots=True)
class Quantity:
    """A cluster metric or state value that a lesson file can refer to by name."""

    name: str
    parameters: tuple[str, ...]
    measure: Callable[..., Value]
    check: Callable[..., object] | None
    words: tuple[str, ...]
    absent: str = ""

    @property
    def usage(self) -> str:
        return " ".join((self.name, *self.parameters))

    def read_arguments(self, words: Sequence[str]) -> list[Any]:
        """Parse the arguments that a lesson passes to this :class:`Quantity`. Its ``measure`` function receives the cluster snapshot,
        followed by these arguments.

        :raises ValueError: if the arguments are invalid. The message shows the expected usage.
        """
        takes_rest = "…" in "".join(self.parameters)
        needed = sum(not parameter.startswith("[") for parameter in self.parameters)
        if len(words) < needed or (len(words) > len(self.parameters) and not takes_rest):
            raise self._usage_error()
        kinds = [parameter.strip("[]") for parameter in self.parameters]
        return [self._read(kinds[min(at, len(kinds) - 1)], word) for at, word in enumerate(words)]

    def _read(self, kind: str, word: str) -> object:
        if kind in ("NODE", "NUMBER"):
            if not _NUMBER.fullmatch(word):
                raise self._usage_error()
            return int(word)
        if kind == "PARTITION":
            if (partition := partition_named(word)) is None:
                raise self._usage_error()
            return partition
        return word

    def _usage_error(self) -> ValueError:
        return ValueError(translatable("Expected syntax: {usage}").format(usage=self.usage))


def partition_named(word: str) -> TopicPartition | None:
    """Parse a partition name such as ``orders-0``. Returns None if the string is not a partition name."""
    topic, _, number = word.rpartition("-")
    return TopicPartition(topic, int(number)) if topic and _NUMBER.fullmatch(number) else None


def quantity[F: Callable[..., Value]](
    name: str, usage: str = "", *, check: Callable[..., object] | None = None, words: Sequence[str] = (), absent: str = ""
) -> Callable[[F], F]:
    """Register a function that computes a value from a cluster snapshot. Lessons can refer to the value by name.

    :param usage: the argument syntax. NODE and NUMBER are passed as ``int``, PARTITION as ``TopicPartition``, and others as text. ``[X]``
        is optional, and ``X…`` takes all remaining arguments.
    :param check: validates the arguments when a lesson file is parsed. Raises ValueError if they are invalid.
    :param words: the possible results, if the function returns one of a fixed set of strings.
    :param absent: what a step's card shows if there is no value.
    """

    def add(measure: F) -> F:
        assert name not in QUANTITIES, name
        QUANTITIES[name] = Quantity(name, tuple(usage.split()), measure, check, tuple(words), absent)
        return measure

    return add
