"""Tells whether a filter's result depends on a key or value that cannot be decoded."""

import re
from collections.abc import Callable
from typing import Final

from kafkalab.analysis.schema_ids import PARTS
from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.formats import Decoded, FormatKind
from kafkalab.records.formats.frames import has_schema_id
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.filters import Filter, compile_node, passing_framed
from kafkalab.records.search.syntax import Comparison, Junction, comparisons

_HEX: Final = re.compile(r"[0-9a-f]{2}(?: [0-9a-f]{2})+")
_Verdict = Callable[[ListedRecord], bool | None]
"""Tests a record, and returns None if the result is unknown."""


class CautiousFilter:
    """A filter that also selects the records that it cannot test, because their schema is unavailable or their data does not fit it."""

    def __init__(self, node: Comparison | Junction, decoder: Decoder, now_ms: int) -> None:
        self._decoder = decoder
        self._now_ms = now_ms
        self._sides = [side for side in PARTS if any(_needs_decoding(comparison, side) for comparison in comparisons(node))]
        self._plain = compile_node(node, decoder, now_ms)
        self._verdict = self._compile(node)
        self.filter: Filter = self._plain
        """Selects the matches, and the records for which :meth:`problem` gives a reason."""
        if self._sides:
            self.filter = passing_framed(self._plain, self._sides)._replace(test=self._may_match)

    def problem(self, record: ListedRecord) -> str:
        """Return the reason why a record cannot be tested, or an empty string if it can."""
        problems = [decoded.problem for side in self._sides if (decoded := self._failed(record, side))]
        return problems[0] if problems and self._verdict(record) is None else ""

    def matches(self, record: ListedRecord) -> bool:
        """Test a record as the Records tab does, where the fields of undecodable data are null."""
        return self._plain.test(record)

    def _may_match(self, record: ListedRecord) -> bool:
        if any(self._failed(record, side) for side in self._sides):
            return self._verdict(record) is not False
        return self._plain.test(record)

    def _failed(self, record: ListedRecord, side: Side) -> Decoded | None:
        content = record.key if side == "key" else record.value
        if not content or not record.is_data or not has_schema_id(content, record.headers, side):
            return None
        decoded = self._decoder.decode(record, side)
        return decoded if decoded and decoded.problem and is_opaque(decoded) else None

    def _compile(self, node: Comparison | Junction) -> _Verdict:
        if isinstance(node, Comparison):
            test = compile_node(node, self._decoder, self._now_ms).test
            sides = [side for side in PARTS if _needs_decoding(node, side)]
            return lambda record: None if any(self._failed(record, side) for side in sides) else test(record)
        parts = list(map(self._compile, node.parts))
        return lambda record: _combined(node.kind, [part(record) for part in parts])


def is_opaque(decoded: Decoded) -> bool:
    """Whether the data is binary and has no field names: either hex, or Protobuf with field numbers only."""
    if decoded.choice.kind not in (FormatKind.HEX, FormatKind.PROTOBUF_FIELDS):
        return False
    return isinstance(decoded.data, str) or (isinstance(decoded.data, dict) and all(map(str.isdigit, decoded.data)))


def _needs_decoding(comparison: Comparison, side: Side) -> bool:
    if comparison.field != side:
        # Protobuf field numbers need no schema.
        return re.search(rf"(?<![\w.\"']){side}\b(?!\.\d)", comparison.field) is not None
    is_null = comparison.text == "null" and not comparison.is_quoted
    return comparison.operator not in (":", "~") and not is_null and not _HEX.fullmatch(comparison.text)


def _combined(kind: str, verdicts: list[bool | None]) -> bool | None:
    if kind == "none_of":
        return None if verdicts[0] is None else not verdicts[0]
    deciding = kind == "any_of"
    if deciding in verdicts:
        return deciding
    return None if None in verdicts else not deciding
