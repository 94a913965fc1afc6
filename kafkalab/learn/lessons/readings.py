"""Parses and evaluates expressions that read a value from the cluster, such as ``leader orders-0``. Lesson text can embed these expressions
in braces.

Values are substituted after commands are tokenized and Markdown is parsed, so a value cannot inject commands or markup.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.common.texts import translatable
from kafkalab.common.words import split_words
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities import QUANTITIES, Value

NEW: Final = "new"
NONE: Final = "none"
STAND_IN: Final = "1"
"""The dummy value that replaces each placeholder while a lesson file is being validated."""
_BRACES: Final = re.compile(r"(?<![{$])\{([a-z](?:[^{}]|\{[a-z][\w-]*\})*)\}")
"""Matches a placeholder in braces, but not a record template (``{{seq}}``) or a shell variable (``${name}``)."""
_MARK: Final = re.compile("\ue000([0-9]+)\ue001")
_NUMBER: Final = re.compile(r"-?[0-9]{1,19}(\.[0-9]{1,9})?")

Names = Collection[str]
"""The variable names that a line of a lesson file can use. They are defined by earlier ``remember`` commands."""


class Situation(NamedTuple):
    """The context in which a lesson's expressions and conditions are evaluated."""

    now: Facts
    since: Facts
    """An earlier snapshot of the cluster. In a lesson, the ``new`` keyword gives the increase since this snapshot."""
    remembered: Mapping[str, Value]
    missing: list[str] | None = None
    """If set, any placeholder that has no value is added to this collection."""


def as_number(value: Value) -> int | float | None:
    """Convert a value to a number. Numeric strings, such as config values, are also converted."""
    if isinstance(value, str) and (match := _NUMBER.fullmatch(value)):
        return float(value) if match[1] else int(value)
    return value if isinstance(value, int | float) else None


def as_text(value: Value) -> str:
    """Format a value for lesson text and commands."""
    if isinstance(value, tuple):
        return ",".join(map(str, value))
    return NONE if value is None else f"{value:.1f}".removesuffix(".0") if isinstance(value, float) else str(value)


@dataclass(frozen=True, slots=True)
class LessonReading:
    """An expression that reads a value. It names either a cluster property with its arguments, or a variable defined by ``remember``."""

    name: str
    arguments: tuple[Phrase, ...] = ()
    is_new: bool = False
    is_remembered: bool = False

    def take(self, situation: Situation) -> Value:
        """Evaluate the expression. If the expression starts with the keyword ``new``, return how much its value has increased since the
        baseline snapshot.
        """
        if self.is_remembered:
            return situation.remembered.get(self.name)
        quantity = QUANTITIES[self.name]
        try:
            arguments = quantity.read_arguments([argument.fill(situation) for argument in self.arguments])
            value = quantity.measure(situation.now, *arguments)
        except ValueError:
            # One of the arguments is a placeholder that has no value, such as the leader of an offline partition.
            return None
        if not self.is_new:
            return value
        number = as_number(value)
        return None if number is None else number - (as_number(quantity.measure(situation.since, *arguments)) or 0)

    def __str__(self) -> str:
        return " ".join([*([NEW] if self.is_new else []), self.name, *map(str, self.arguments)])


@dataclass(frozen=True, slots=True)
class Phrase:
    """A piece of lesson text that may contain placeholders for values from the cluster."""

    parts: tuple[str | LessonReading, ...] = ()

    @property
    def is_fixed(self) -> bool:
        """Whether the phrase is constant text, without placeholders."""
        return all(isinstance(part, str) for part in self.parts)

    @property
    def example(self) -> str:
        """Return the text with a dummy value in place of each placeholder."""
        return "".join(part if isinstance(part, str) else STAND_IN for part in self.parts)

    def fill(self, situation: Situation, separator: str = ",") -> str:
        """Return the text with its placeholders replaced by their values. Lists are joined with ``separator``."""
        texts = []
        for part in self.parts:
            value = part if isinstance(part, str) else part.take(situation)
            if value is None and situation.missing is not None:
                situation.missing.append(str(part))
            texts.append(separator.join(map(str, value)) if isinstance(value, tuple) else as_text(value))
        return "".join(texts)

    def __str__(self) -> str:
        return "".join(part if isinstance(part, str) else f"{{{part}}}" for part in self.parts)


class MarkedText:
    """Lesson text in which each placeholder has been replaced with a marker. The markers stay intact when the text is tokenized or parsed
    as Markdown.

    :param is_code: if True, text in braces is a placeholder only if it starts with a known name. Other braces are kept as literal code.
    :raises ValueError: if a placeholder is invalid.
    """

    def __init__(self, text: str, names: Names, *, is_code: bool = False) -> None:
        self._readings: list[LessonReading] = []

        def mark(match: re.Match[str]) -> str:
            first = match[1].split()[0]
            if is_code and first != NEW and first not in QUANTITIES and first not in names:
                return match[0]
            self._readings.append(read_reading(read_words(match[1], names), names))
            return f"\ue000{len(self._readings) - 1}\ue001"

        self.text: Final = _BRACES.sub(mark, text)

    def phrase(self, piece: str) -> Phrase:
        """Convert a substring of :attr:`text` to a :class:`Phrase`, restoring the placeholders that were replaced with markers."""
        return Phrase(tuple(self._readings[int(part)] if at % 2 else part for at, part in enumerate(_MARK.split(piece)) if part))


def read_words(text: str, names: Names, *, has_quotes: bool = False) -> list[Phrase]:
    """Split a line into tokens.

    :param has_quotes: whether quoted text forms a single token, as in a shell.
    :raises ValueError: if a placeholder is invalid or a quote is not closed.
    """
    marked = MarkedText(text, names)
    try:
        words = split_words(marked.text) if has_quotes else marked.text.split()
    except ValueError:
        raise ValueError(translatable("A closing quotation mark is missing.")) from None
    return [marked.phrase(word) for word in words]


def read_reading(words: Sequence[Phrase], names: Names) -> LessonReading:
    """Parse a lesson expression that evaluates to a value. It can be ``[new] QUANTITY ARGUMENTS``, a name defined by ``remember``, or a
    single placeholder in braces.

    :raises ValueError: if the expression is invalid. The message suggests the closest match or shows the expected usage.
    """
    if len(words) == 1 and len(words[0].parts) == 1 and isinstance(words[0].parts[0], LessonReading):
        return words[0].parts[0]
    is_new = bool(words) and str(words[0]) == NEW
    if len(words) <= is_new:
        raise ValueError(translatable("The condition must specify a value to check, for example: leader orders-0"))
    name, arguments = str(words[is_new]), tuple(words[is_new + 1 :])
    may_be_remembered = not is_new and not arguments
    # Names defined by ``remember`` take precedence over built-in names, so that a new built-in name cannot break existing lessons.
    if may_be_remembered and name in names:
        return LessonReading(name, is_remembered=True)
    if name not in QUANTITIES:
        raise unknown_word(name, [*QUANTITIES, *(names if may_be_remembered else ())])
    quantity = QUANTITIES[name]
    examples = quantity.read_arguments([argument.example for argument in arguments])
    if quantity.check is not None:
        quantity.check(*examples)
    return LessonReading(name, arguments, is_new)
