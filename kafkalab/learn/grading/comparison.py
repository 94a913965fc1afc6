"""Compares the records that a program has written with those that an exercise expects."""

import json
from collections import defaultdict
from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from kafkalab.common.texts import one_line, translatable
from kafkalab.learn.exercises.inputs import InputRecord, parse_object
from kafkalab.learn.exercises.results import Cause, Mark
from kafkalab.learn.exercises.spec import OutputSpec
from kafkalab.records.record import ListedRecord

QUOTE_LENGTH_MAX: Final = 120


class Written(NamedTuple):
    """A record that the program has written."""

    record: ListedRecord
    source: InputRecord | None
    mark: Mark = "ok"
    mistake: Cause | None = None
    """Why it is marked as wrong."""
    earlier: Written | None = None
    """The record that it repeats, that overtook it, or whose partition it should share."""

    @property
    def label(self) -> str:
        return "?" if self.source is None else self.source.label


class Comparison:
    """Marks each output record. Add the records of each partition in order."""

    def __init__(self, spec: OutputSpec, inputs: Sequence[InputRecord]) -> None:
        self._spec = spec
        self._example = inputs[0]
        self._by_label = {record.label: record for record in inputs}
        self._by_value = {record.value: record for record in inputs}
        self._first: dict[int, Written] = {}
        self._numbers_by_key: defaultdict[str, list[int]] = defaultdict(list)
        self.written: list[Written] = []

    def add(self, record: ListedRecord) -> None:
        written = self._output(record) if record.topic == self._spec.topic else self._dead_letter(record)
        if written.mistake is not None:
            written = written._replace(mark="wrong")
        elif written.source is not None:
            written = self._placed(written, written.source)
        self.written.append(written)

    def source_of(self, topic: str, value: bytes | None) -> InputRecord | None:
        """Return the input record whose result a value in this topic claims to be."""
        if topic == self._spec.topic:
            return self._by_label.get(str((parse_object(value) or {}).get(self._spec.id)))
        return self._by_value.get(value or b"") if topic == self._spec.dead_letter_topic else None

    def has_output(self, source: InputRecord) -> bool:
        return source.number in self._first

    def marked(self, mark: Mark) -> list[Written]:
        return [written for written in self.written if written.mark == mark]

    def key_of(self, source: InputRecord) -> str:
        """Return the value of the field by which records are ordered."""
        return str(source.expected.get(self._spec.ordered_by, ""))

    def partition_for(self, source: InputRecord) -> int:
        """Return the partition in which a missing record would be."""
        numbers = self._numbers_by_key[self.key_of(source)]
        if numbers and not source.is_malformed:
            return self._first[numbers[0]].record.partition
        same_key = (each.record for each in self.written if each.record.topic == self._spec.topic and each.record.key == source.key)
        return 0 if source.is_malformed else next((record.partition for record in same_key), 0)

    def _placed(self, written: Written, source: InputRecord) -> Written:
        if source.number in self._first:
            return written if self._spec.allow_duplicates else written._replace(mark="duplicate", earlier=self._first[source.number])
        self._first[source.number] = written
        if not self._spec.ordered_by or source.is_malformed:
            return written
        numbers = self._numbers_by_key[self.key_of(source)]
        numbers.append(source.number)
        first = self._first[numbers[0]]
        if first.record.partition != written.record.partition:
            return written._replace(mark="split", earlier=first)
        if max(numbers) > source.number:
            return written._replace(mark="out-of-order", earlier=self._first[max(numbers)])
        return written

    def _output(self, record: ListedRecord) -> Written:
        value = parse_object(record.value)
        if value is None:
            text = translatable("The value {value} is not a JSON object like {example}.")
            text = text.format(value=_quoted(record.value), example=_json(self._example.expected))
            return Written(record, None, mistake=Cause("not-json", text))
        source = self._by_label.get(str(value.get(self._spec.id)))
        if source is None:
            text = translatable("The value {value} needs the field “{field}” with the id of an input record, such as {label}.")
            text = text.format(value=_quoted(record.value), field=self._spec.id, label=self._example.label)
            return Written(record, None, mistake=Cause("unknown-id", text))
        if source.is_malformed:
            text = translatable("{label} is malformed, so it belongs only in {topic}.")
            text = text.format(label=source.label, topic=self._spec.dead_letter_topic)
            return Written(record, source, mistake=Cause("malformed-in-output", text))
        return Written(record, source, mistake=_wrong_field(source, value))

    def _dead_letter(self, record: ListedRecord) -> Written:
        source = self._by_value.get(record.value or b"")
        if source is None:
            text = translatable("A dead letter must have the original value, byte for byte, but its value is {value}.")
            return Written(record, None, mistake=Cause("changed-dead-letter", text.format(value=_quoted(record.value))))
        if not source.is_malformed:
            text = translatable("{label} is valid. Send a record to {topic} only if that record itself cannot be parsed.")
            return Written(record, source, mistake=Cause("valid-dead-letter", text.format(label=source.label, topic=record.topic)))
        return Written(record, source)


def _wrong_field(source: InputRecord, value: dict[str, Any]) -> Cause | None:
    for name, expected in source.expected.items():
        if name not in value:
            text = translatable("The record for {label} has no field “{field}”, which must be {expected}.")
        elif value[name] != expected:
            text = translatable("For {label}, “{field}” is {actual}, but it must be {expected}, because this run's input was {input}.")
        else:
            continue
        text = text.format(
            label=source.label, field=name, actual=_json(value.get(name)), expected=_json(expected), input=_quoted(source.value)
        )
        return Cause("wrong-field", text)
    return None


def _json(value: object) -> str:
    return _shortened(json.dumps(value, ensure_ascii=False))


def _quoted(value: bytes | None) -> str:
    return "null" if value is None else _shortened(value.decode(errors="backslashreplace") or '""')


def _shortened(text: str) -> str:
    return one_line(text if len(text) <= QUOTE_LENGTH_MAX else f"{text[:QUOTE_LENGTH_MAX]}…")
