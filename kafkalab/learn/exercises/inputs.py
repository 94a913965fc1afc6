"""Generates an exercise's input from a seed, together with the output that each record must lead to."""

import json
from random import Random
from typing import Any, Final, NamedTuple

import jmespath

from kafkalab.common.texts import translatable
from kafkalab.learn.exercises.spec import ExerciseSpec
from kafkalab.records.formats import FormatError
from kafkalab.records.writing.templates import Template, Turn

RECORD_LENGTH_MAX: Final = 10_000


class InputRecord(NamedTuple):
    number: int
    key: bytes
    value: bytes
    label: str
    """The id by which messages name the record, such as ``A-7``."""
    expected: dict[str, Any]
    is_malformed: bool = False

    def malformed(self) -> InputRecord:
        """Return this record with the end of its value cut off."""
        return self._replace(value=self.value.rstrip()[:-1], is_malformed=True)


def generate_input(spec: ExerciseSpec, seed: str) -> list[InputRecord]:
    """Return the same records for the same seed.

    :raises ValueError: if the exercise's templates or its expression do not give usable records.
    """
    rng = Random(seed)
    records = []
    try:
        key = Template(spec.input.key)
        value = Template(spec.input.value)
        for number in range(spec.input.records):
            turn = Turn(number, rng=rng)
            turn.key = key.render(turn)
            records.append(_record(spec, turn, value.render(turn)))
    except FormatError as e:
        raise ValueError(str(e)) from None
    if len({record.label for record in records}) < len(records):
        raise ValueError(translatable("The field in output.id must differ for each record. Use the seq generator for it."))
    return records


def _record(spec: ExerciseSpec, turn: Turn, text: str) -> InputRecord:
    if len(turn.key) + len(text) > RECORD_LENGTH_MAX:
        raise ValueError(translatable("An input record can have at most {count} characters.").format(count=RECORD_LENGTH_MAX))
    value = parse_object(text.encode())
    if value is None:
        raise ValueError(translatable("input.value must give a JSON object, but it gave: {text}").format(text=text[:200]))
    try:
        expected = jmespath.search(spec.output.value, value)
    except (ValueError, TypeError, ArithmeticError, RecursionError) as e:
        raise ValueError(translatable("output.value cannot be evaluated: {reason}").format(reason=e)) from None
    for name in (spec.output.id, spec.output.ordered_by or spec.output.id):
        if not isinstance(expected, dict) or expected.get(name) is None:
            raise ValueError(translatable("output.value must give an object with the field {name}.").format(name=name))
    # The input file has one record on each line. In valid JSON, a line break is only whitespace.
    line = text.replace("\r", "").replace("\n", " ")
    return InputRecord(turn.index, turn.key.encode(), line.encode(), str(expected[spec.output.id]), expected)


def parse_object(value: bytes | None) -> dict[str, Any] | None:
    """Return the JSON object in a record's value, or None if it is anything else."""
    try:
        parsed = json.loads(value or b"")
    except ValueError, RecursionError:
        return None
    return parsed if isinstance(parsed, dict) else None
