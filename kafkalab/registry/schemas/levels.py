"""Defines the compatibility levels, and checks a new schema against the subject's earlier versions."""

from collections.abc import Iterable
from enum import StrEnum
from itertools import islice

from kafkalab.common.texts import translatable
from kafkalab.registry.schemas.base import ParsedSchema
from kafkalab.registry.schemas.comparison import Comparison, Direction, Incompatibility, TooComplex


class CompatibilityLevel(StrEnum):
    NONE = "NONE"
    BACKWARD = "BACKWARD"
    BACKWARD_TRANSITIVE = "BACKWARD_TRANSITIVE"
    FORWARD = "FORWARD"
    FORWARD_TRANSITIVE = "FORWARD_TRANSITIVE"
    FULL = "FULL"
    FULL_TRANSITIVE = "FULL_TRANSITIVE"

    @property
    def is_transitive(self) -> bool:
        """Whether a new schema is checked against all earlier versions instead of only the latest."""
        return self.endswith("_TRANSITIVE")

    @property
    def directions(self) -> tuple[Direction, ...]:
        return tuple(direction for direction in Direction if self.startswith((direction, "FULL")))


def check_compatibility(
    level: CompatibilityLevel, new: ParsedSchema, earlier: Iterable[tuple[int, ParsedSchema]], *, lenient: bool = False
) -> list[Incompatibility]:
    """Find the newest version that is incompatible with the new schema, and return the incompatibilities. Return an empty list if the
    schema is compatible.

    :param earlier: the earlier versions and their schemas, newest first. Only the newest version is read, unless the compatibility level is
        transitive.
    :param lenient: whether ``compatibilityPolicy`` is ``LENIENT``. The policy affects only JSON schemas.
    """
    if level is CompatibilityLevel.NONE:
        return []
    for version, old in islice(earlier, None if level.is_transitive else 1):
        if found := [problem for direction in level.directions for problem in _compare(new, old, direction, version, lenient)]:
            return found
    return []


def _compare(new: ParsedSchema, old: ParsedSchema, direction: Direction, version: int, lenient: bool) -> list[Incompatibility]:
    comparison = Comparison(direction, version, lenient=lenient)
    reader, writer = (new, old) if direction is Direction.BACKWARD else (old, new)
    if new.schema_type is not old.schema_type:
        text = translatable("The schema type changed from {old} to {new}.")
        comparison.report("", "SCHEMA_TYPE_CHANGED", text, old=old.schema_type, new=new.schema_type)
        return comparison.incompatibilities
    try:
        reader.check_reads(writer, comparison)
    except TooComplex, RecursionError:
        text = translatable("The schemas are too complex to compare. To skip the check, set the compatibility level to NONE.")
        comparison.report("", "TOO_COMPLEX", text)
    return comparison.incompatibilities
