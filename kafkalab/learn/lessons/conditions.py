"""Conditions on the cluster's state. A condition compares values read from the cluster, and can combine comparisons with ``and`` and
``or``.
"""

import operator
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.quantities import QUANTITIES
from kafkalab.learn.lessons.readings import NONE, LessonReading, Names, Phrase, Situation, as_number, as_text, read_reading

_ORDERINGS: Final = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
SIGNS: Final = ("=", "!=", *_ORDERINGS, "has", "lacks")


@dataclass(frozen=True, slots=True)
class LessonComparison:
    """Compares a value read from the cluster with another value."""

    reading: LessonReading
    sign: str
    wanted: Phrase

    def holds(self, situation: Situation) -> bool:
        value, wanted = self.reading.take(situation), self.wanted.fill(situation)
        left, right = as_number(value), as_number(wanted)
        if self.sign in _ORDERINGS:
            return left is not None and right is not None and bool(_ORDERINGS[self.sign](left, right))
        if self.sign in ("has", "lacks"):
            return value is not None and (wanted in as_text(value).split(",")) == (self.sign == "has")
        if self.sign == "=" and value is None and not self.wanted.is_fixed:
            # Do not treat two missing values as equal. Values can be missing if, for example, the partition leader is down.
            return False
        is_equal = as_text(value) == wanted if left is None or right is None else left == right
        return is_equal == (self.sign == "=")

    def __str__(self) -> str:
        return f"{self.reading} {self.sign} {self.wanted}"


@dataclass(frozen=True, slots=True)
class Condition:
    """A lesson condition, stored as groups of comparisons. The condition is true if all comparisons in at least one group are true."""

    alternatives: tuple[tuple[LessonComparison, ...], ...]

    def holds(self, situation: Situation, *, skips_growth: bool = False) -> bool:
        """Evaluate the condition.

        :param skips_growth: if True, comparisons that measure an increase (with the ``new`` keyword) are assumed to be true.
        """
        return any(
            all((skips_growth and comparison.reading.is_new) or comparison.holds(situation) for comparison in all_of)
            for all_of in self.alternatives
        )

    def describe(self, situation: Situation) -> str:
        """Format the condition together with the current values of its operands, to help the lesson's author debug it."""
        comparisons = [comparison for all_of in self.alternatives for comparison in all_of]
        readings = [comparison.reading for comparison in comparisons] + [
            part for comparison in comparisons for part in comparison.wanted.parts
        ]
        values = {str(reading): as_text(reading.take(situation)) for reading in readings if isinstance(reading, LessonReading)}
        return f"{self} ({'; '.join(f'{name}: {value}' for name, value in values.items())})"

    def __str__(self) -> str:
        return " or ".join(" and ".join(map(str, all_of)) for all_of in self.alternatives)


def read_condition(words: Sequence[Phrase], names: Names) -> Condition:
    """Parse a condition.

    :raises ValueError: if the condition is invalid. The message suggests the closest match or shows the expected syntax.
    """
    return Condition(tuple(tuple(_read_comparison(clause, names) for clause in _split(all_of, "and")) for all_of in _split(words, "or")))


def _split(words: Sequence[Phrase], separator: str) -> list[list[Phrase]]:
    pieces: list[list[Phrase]] = [[]]
    for word in words:
        if str(word) == separator:
            pieces.append([])
        else:
            pieces[-1].append(word)
    return pieces


def _read_comparison(words: Sequence[Phrase], names: Names) -> LessonComparison:
    if len(words) < 3 or str(words[-2]) not in SIGNS or any(str(word) in SIGNS for word in words[:-2]):
        text = translatable("Write a condition as QUANTITY OPERATOR VALUE, with spaces around the operator. Valid operators: {signs}")
        raise ValueError(text.format(signs=" ".join(SIGNS)))
    reading, sign, wanted = read_reading(words[:-2], names), str(words[-2]), words[-1]
    if wanted.is_fixed:
        word, valid = str(wanted), () if reading.is_remembered else QUANTITIES[reading.name].words
        if valid and word not in (*valid, NONE):
            raise unknown_word(word, valid)
        if word in names and word not in valid:
            raise ValueError(
                translatable("To use a value that was saved with 'remember', put its name in braces: {name}").format(name=f"{{{word}}}")
            )
        if sign in _ORDERINGS and as_number(word) is None:
            raise ValueError(translatable("'{word}' is not a number.").format(word=word))
    return LessonComparison(reading, sign, wanted)
