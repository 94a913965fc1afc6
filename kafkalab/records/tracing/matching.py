"""Finds a traced value in the records of one topic."""

import re
from collections.abc import Iterator
from functools import partial, reduce
from itertools import islice
from typing import Any, Final

from kafkalab.analysis.dead_letters import dead_letter_of
from kafkalab.analysis.failure_headers import OFFSET_MARKS
from kafkalab.analysis.schema_ids import HEADER_NAMES, PARTS, schema_header
from kafkalab.records.decoding import Decoder, Side
from kafkalab.records.formats import Decoded, FormatError, guess, open_format
from kafkalab.records.formats.compressed import MAGICS
from kafkalab.records.formats.frames import CONTAINER_MAGIC, GLUE_ZLIB
from kafkalab.records.formats.opening import SchemaFormat
from kafkalab.records.formats.schema import FRAME_BYTES, schema_id_of
from kafkalab.records.record import ListedRecord
from kafkalab.records.search import screens, sieves
from kafkalab.records.search.columns import Columns
from kafkalab.records.search.comparing import text_of
from kafkalab.records.search.filters import Filter
from kafkalab.records.search.screens import Verdict
from kafkalab.records.search.sieves import Sieve
from kafkalab.records.search.steps import opened
from kafkalab.records.search.syntax import member_path
from kafkalab.records.tracing.values import WholeValue

MATCHES_MAX: Final = 5
SCHEMAS_MAX: Final = 1_000
REMEMBERED_MAX: Final = 10_000
"""How many undecodable records of a topic are remembered, so that they count once even if a partition is searched again."""
DEAD_LETTER_MARKS: Final = frozenset(mark.encode() for mark in OFFSET_MARKS)
"""Every dead letter that gives the position of its original contains one of these."""
_COMPRESSED: Final = (CONTAINER_MAGIC, GLUE_ZLIB, *MAGICS)
"""The prefixes of keys and values that have their own compression."""


def sieve_for(value: WholeValue) -> Sieve:
    """Build the prefilter for the records that may contain a value or may be dead letters."""
    schema_headers = [name.encode() for name in HEADER_NAMES.values()] if value.is_symbol else []
    return sieves.any_of({*value.forms, *_COMPRESSED, *DEAD_LETTER_MARKS, *schema_headers})


class ValueMatcher:
    """Matches the records of one topic. Not thread-safe.

    :param field: if set, only fields and headers of this name match. ``order_id`` and ``orderId`` count as the same name.
    """

    def __init__(self, value: WholeValue, field: str, decoder: Decoder) -> None:
        self._value, self._decoder = value, decoder
        self._field = _plain_name(field)
        self._defines_symbol: dict[object, bool] = {}
        self._counted: set[tuple[int, int]] = set()
        self._last_counted = -1, -1
        self.undecodable = 0
        """The number of records that may hold the value, but could not be decoded."""

    def prefiltered(self, unfiltered: Filter, sieve: Sieve) -> Filter:
        """Add the fastest check that cannot miss a match. ``sieve`` comes from :func:`sieve_for`."""
        value, decoder = self._value, self._decoder
        if value.is_computed or (value.is_symbol and not all(map(decoder.is_verbatim, PARTS))):
            return unfiltered
        if value.is_symbol and (framed := [partial(self._screen_symbols, side) for side in PARTS if decoder.may_be_framed(side)]):
            return unfiltered._replace(screen=screens.any_of([screens.of_sieve(sieve), *framed]))
        return unfiltered._replace(sieve=sieve)

    def matches(self, record: ListedRecord) -> tuple[str, ...]:
        """Return the paths of the first few fields that hold the value."""
        return tuple(islice(dict.fromkeys(self._paths(record)), MATCHES_MAX))

    def longer_values(self, record: ListedRecord) -> Iterator[str]:
        """Yield the IDs in a record that end in the value."""
        for side, content in zip(PARTS, (record.key, record.value), strict=True):
            if content and self._value.may_end_id_in(content) and (decoded := self._decoder.decode(record, side)) is not None:
                yield from self._value.ids_in(decoded.text)
        for _, content in record.headers:
            if content and self._value.may_end_id_in(content):
                yield from self._value.ids_in(guess(content).text)

    def _paths(self, record: ListedRecord) -> Iterator[str]:
        for side, content in zip(PARTS, (record.key, record.value), strict=True):
            if content and self._may_hold(record, side, content) and (decoded := self._decoder.decode(record, side)) is not None:
                if decoded.problem and decoded.is_opaque:
                    self._count_undecodable(record)
                yield from self._paths_in(decoded, side, side)
        for name, content in record.headers:
            if content and self._has_form(content) and not self._is_error_detail(record, name):
                yield from self._paths_in(guess(content), member_path("headers", name), name)

    def _count_undecodable(self, record: ListedRecord) -> None:
        position = record.partition, record.offset
        if position != self._last_counted and position not in self._counted:
            self.undecodable += 1
            self._last_counted = position
            if len(self._counted) < REMEMBERED_MAX:
                self._counted.add(position)

    def _is_error_detail(self, record: ListedRecord, header: str) -> bool:
        """Whether a number in a header is only the partition, offset or line number of a failure."""
        letter = dead_letter_of(record.topic, record.headers) if self._value.is_integer and not self._field else None
        return letter is not None and header in letter.error_headers

    def _has_form(self, content: bytes) -> bool:
        return any(form in content for form in self._value.forms) or self._value.is_computed

    def _may_hold(self, record: ListedRecord, side: Side, content: bytes) -> bool:
        if content.startswith(_COMPRESSED) or self._has_form(content):
            return True
        return self._value.is_symbol and self._may_hold_symbol(record, side, content)

    def _may_hold_symbol(self, record: ListedRecord, side: Side, content: bytes) -> bool:
        """Whether the schema of a key or value may define the value as an enum symbol."""
        header = schema_header(record.headers, side) if record.headers else None
        schema_id = header or schema_id_of(content)
        if schema_id is None and self._decoder.is_verbatim(side):
            return False
        if (side, schema_id) not in self._defines_symbol:
            decoded = self._decoder.decode(record, side)
            used = None if decoded is None else open_format(decoded.choice)
            if not isinstance(used, SchemaFormat):
                return decoded is not None and bool(decoded.problem)
            if len(self._defines_symbol) >= SCHEMAS_MAX:
                self._defines_symbol.clear()
            try:
                self._defines_symbol[side, schema_id] = used.writing_schema()[0].may_define(self._value.text)
            except FormatError:
                return True
        return self._defines_symbol[side, schema_id]

    def _screen_symbols(self, side: Side, columns: Columns) -> Verdict:
        """Rule out the records unless one of them has a schema that may define the value as an enum symbol."""
        payload, (begins, ends) = columns.located.payload, columns.spans(side)
        prefixes = {
            payload[begin : begin + FRAME_BYTES] for begin, end in zip(begins, ends, strict=True) if begin < end and not payload[begin]
        }
        schema_ids = filter(None, map(schema_id_of, prefixes))
        return screens.UNKNOWN if any(self._defines_symbol.get((side, schema_id), True) for schema_id in schema_ids) else screens.FAILS

    def _paths_in(self, decoded: Decoded, path: str, name: str) -> Iterator[str]:
        if decoded.is_hex:
            if self._is_wanted(name) and self._value.is_in_bytes(bytes.fromhex(decoded.data)):
                yield path
            return
        pending: list[tuple[Any, tuple[str, ...]]] = [(decoded.data, ())]
        while pending:
            data, names = pending.pop()
            data = opened(data)
            if isinstance(data, dict):
                pending += [(child, (*names, str(member))) for member, child in reversed(data.items())]
            elif isinstance(data, list):
                pending += [(child, names) for child in reversed(data)]
            elif data is not None and self._value.is_in(text_of(data)) and any(map(self._is_wanted, (name, *names))):
                yield reduce(member_path, names, path)

    def _is_wanted(self, name: str) -> bool:
        return not self._field or _plain_name(name) == self._field


def _plain_name(name: str) -> str:
    return re.sub(r"[-_ ]", "", name).lower()
