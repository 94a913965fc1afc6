"""Fast search filters, called *screens*, that process several batches at a time. A screen reads only batch headers or individual fields, so
non-matching records are never fully parsed.

A screen is slower than a *sieve*, which only scans raw bytes for possible matches. Unlike a sieve, a screen can also tell that a record
definitely matches, so it works for negated conditions too.
"""

import operator
from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from itertools import compress, repeat
from typing import Any, Final

from kafkalab.analysis.schema_ids import HEADER_NAMES
from kafkalab.records.formats.compressed import MAGICS
from kafkalab.records.formats.frames import FRAME_STARTS, frame_of
from kafkalab.records.formats.picking import UNREAD
from kafkalab.records.formats.schema import FRAME_BYTES, schema_id_of
from kafkalab.records.search.columns import Batch, Columns
from kafkalab.records.search.comparing import Order
from kafkalab.records.search.sides import SideReader
from kafkalab.records.search.sieves import NOWHERE, Sieve
from kafkalab.records.search.steps import MISSING, Step, follow_all

Verdict = tuple[int, int]
"""The result of a search prefilter, as two bit masks. The first marks the records that definitely match, and the second marks the records
that definitely do not. Unmarked records must be tested individually.

Each mask uses one byte per record: the lowest bit of byte n is the flag for record n. A mask of -1 marks all records.
"""
Screen = Callable[[Columns], Verdict]

ALL: Final = -1
HOLDS: Final = (ALL, 0)
FAILS: Final = (0, ALL)
UNKNOWN: Final = (0, 0)
UNDECIDED_FRACTION_MAX: Final = 0.05
"""The maximum fraction of records for which a batch-level check may be inconclusive. Those records must be tested individually, which is
ten times slower.
"""
_SUSPECT_BYTES: Final = bytes(byte in FRAME_STARTS or any(magic[0] == byte for magic in MAGICS) for byte in range(256))
"""A translation table that marks the bytes with which a schema id or compressed data can start."""


def survivors(screen: Screen, columns: Columns) -> list[int]:
    """Return the start positions of the records that may match the search filter."""
    _, fails = screen(columns)
    if fails == ALL:
        return []
    starts = columns.located.starts
    kept = ~fails & int.from_bytes(b"\1" * len(starts))
    return list(compress(starts, kept.to_bytes(len(starts), "little")))


def of_batch(fits: Callable[[Batch], bool]) -> Screen:
    """Build a quick check that tests whole batches. Used for properties that are the same for every record in a batch."""
    return lambda columns: _by_batch(columns, [HOLDS if fits(batch) else FAILS for batch in columns.batches])


def _by_batch(columns: Columns, verdicts: Sequence[Verdict]) -> Verdict:
    """Expand the per-batch search results (HOLDS, FAILS or UNKNOWN) into per-record bit masks."""
    if verdicts.count(verdicts[0]) == len(verdicts):
        return verdicts[0]

    def where(wanted: Verdict) -> int:
        return _mask(b"".join(bytes((verdict == wanted,)) * count for verdict, count in zip(verdicts, columns.located.counts, strict=True)))

    return where(HOLDS), where(FAILS)


def of_number(field: str, holds: Order, limit: int | Decimal) -> Screen:
    def by_offsets(batch: Batch) -> Verdict:
        first, last = batch.header.base_offset, batch.header.last_offset
        return UNKNOWN if first <= limit <= last else HOLDS if holds(first, limit) else FAILS

    def by_timestamps(columns: Columns) -> Verdict:
        # Avoid reading the records if each batch's maximum timestamp is below the filter value. There is no similar shortcut for the
        # minimum, which batch headers do not store. Some old producers leave the maximum at -1, so their batches must be read.
        if all(0 <= header.max_timestamp < limit for header, _ in columns.batches):
            return HOLDS if holds(0, limit) else FAILS
        return _verdict_from_flags(map(holds, columns.timestamps(), repeat(limit)))

    by_field: dict[str, Screen] = {
        "partition": lambda columns: HOLDS if holds(columns.partition, limit) else FAILS,
        "producer": of_batch(lambda batch: holds(batch.header.producer_id, limit)),
        "offset": lambda columns: _by_batch(columns, list(map(by_offsets, columns.batches))),
        "timestamp": by_timestamps,
        "size": lambda columns: _verdict_from_flags(map(holds, columns.sizes(), repeat(limit))),
    }
    return by_field[field]


def of_contents(field: str, fits: Callable[[bytes | None], bool]) -> Screen | None:
    """Build a fast pre-filter that applies ``fits`` to the bytes of each record's key or value. If ``field`` is empty, any part of the
    record may match.
    """
    if not field:
        return any_of([of_contents("value", fits), of_contents("key", fits), of_contents("headers", fits)])
    return (lambda columns: _verdict_from_flags(map(fits, columns.contents(field)))) if field in ("key", "value") else None


def of_text(side: str, text: bytes, otherwise: Screen) -> Screen:
    """Build a fast prefilter that looks for ``text`` in the key or value, ignoring ASCII case. It works best when nearly every record
    contains the text. If too many records do not, it falls back to ``otherwise``.
    """

    def screen(columns: Columns) -> Verdict:
        places = list(map(columns.located.payload.lower().find, repeat(text.lower()), *columns.spans(side)))
        if not (missing := places.count(-1)):
            return HOLDS
        return otherwise(columns) if missing > UNDECIDED_FRACTION_MAX * len(places) else (_mask(map(operator.ge, places, repeat(0))), 0)

    return screen


def of_null(side: str) -> Screen:
    def screen(columns: Columns) -> Verdict:
        contents = columns.contents(side)
        # The text "null" represents a null value in some formats but not in others, so records with that text must be tested individually.
        return _mask([content is None for content in contents]), _mask(
            [content is not None and content.strip() != b"null" for content in contents]
        )

    return screen


def of_member(side: SideReader, steps: Sequence[Step], fits: Callable[[Any], bool]) -> Screen:
    """Build a fast search filter that tests one field in each record. The reader must want that field."""

    def screen(columns: Columns) -> Verdict:
        picked = side.picked_columns(columns)
        found = follow_all(picked, steps)
        # Test each string only once. A field such as a status or a currency has few values in thousands of records.
        if found and type(found[0]) is str and found.count(found[0]) == len(found):
            return HOLDS if fits(found[0]) else FAILS
        by_text = {text: fits(text) for text in {member for member in found if type(member) is str}}
        flags = [by_text[member] if type(member) is str else fits(None if member is MISSING else member) for member in found]
        return _without_unknown(_verdict_from_flags(flags), _mask(map(operator.is_, picked, repeat(UNREAD))))

    return screen


def of_members(left: tuple[SideReader, Sequence[Step]], right: tuple[SideReader, Sequence[Step]], fits: Order) -> Screen:
    """Like :func:`of_member`, for a comparison of two fields. ``fits`` receives ``MISSING`` for a missing field."""

    def screen(columns: Columns) -> Verdict:
        found, unknown = [], 0
        for side, steps in (left, right):
            picked = side.picked_columns(columns)
            found.append(follow_all(picked, steps))
            unknown |= _mask(map(operator.is_, picked, repeat(UNREAD)))
        return _without_unknown(_verdict_from_flags(map(fits, *found, strict=True)), unknown)

    return screen


def of_sieve(sieve: Sieve) -> Screen:
    """Wrap a raw byte scan (``Sieve``) as a batch-level check (``Screen``). The resulting check works only on complete batches."""

    def screen(columns: Columns) -> Verdict:
        payload, starts, _ = columns.located
        find, found, index = sieve(payload), [False] * len(starts), 0
        while index < len(starts) and (place := find(starts[index])) != NOWHERE:
            index = bisect_right(starts, place)
            found[index - 1] = True
        return 0, ~_mask(found)

    return screen


def unless_encoded(screen: Screen, sides: Sequence[str], otherwise: Screen | None = None) -> Screen:
    """Restrict a check of the stored bytes to the records for which those are the displayed text.

    :param otherwise: decides about the records whose key or value, depending on ``sides``, is compressed or has a schema id.
    """

    def guarded(columns: Columns) -> Verdict:
        encoded = 0
        for side in sides:
            encoded |= _encoded(columns, side)
        holds, fails = UNKNOWN if encoded == ALL else _without_unknown(screen(columns), encoded)
        if encoded and otherwise is not None:
            other_holds, other_fails = otherwise(columns)
            return holds | other_holds, fails | other_fails
        return holds, fails

    return guarded


def unless_undecodable(screen: Screen, sides: Sequence[SideReader]) -> Screen:
    """Make a check inconclusive for each record that has a key or value for which ``SideReader.problem`` may give a reason."""

    def guarded(columns: Columns) -> Verdict:
        doubtful = 0
        for side in sides:
            suspects = _encoded(columns, side.side) if side.is_verbatim else ALL
            if suspects and side.picker is not None:
                suspects &= _mask(map(operator.is_, side.picked_columns(columns), repeat(UNREAD)))
            doubtful |= suspects
        return _without_unknown(screen(columns), doubtful)

    return guarded


def _encoded(columns: Columns, side: str) -> int:
    """Mark the records whose key or value is compressed, or has a schema id in a prefix or a header."""
    if side not in columns.encoded:
        columns.encoded[side] = _find_encoded(columns, side)
    return columns.encoded[side]


def _find_encoded(columns: Columns, side: str) -> int:
    if HEADER_NAMES[side].encode() in columns.located.payload:
        return ALL
    if 1 not in columns.first_bytes(side).translate(_SUSPECT_BYTES):
        return 0
    contents = columns.contents(side)
    # Usually, all records start with one of a few schema ids.
    if all(start and schema_id_of(start) for start in {content and content[:FRAME_BYTES] for content in contents}):
        return ALL
    return _mask([content is not None and (frame_of(content) is not None or content.startswith(MAGICS)) for content in contents])


def negated(screen: Screen | None) -> Screen | None:
    return None if screen is None else lambda columns: screen(columns)[::-1]


def all_of(parts: Sequence[Screen | None]) -> Screen | None:
    """Combine several prefilters with a logical AND. An entry in ``parts`` is None if that search condition has no prefilter."""

    def screen(columns: Columns) -> Verdict:
        holds, fails = HOLDS
        for part in parts:
            part_holds, part_fails = UNKNOWN if part is None else part(columns)
            holds, fails = holds & part_holds, fails | part_fails
            if fails == ALL:
                return FAILS
        return holds, fails

    return screen if any(parts) else None


def any_of(parts: Sequence[Screen | None]) -> Screen | None:
    return negated(all_of([negated(part) for part in parts]))


def _mask(flags: Iterable[int]) -> int:
    packed = bytes(flags)
    return int.from_bytes(packed, "little") if 0 in packed else ALL


def _verdict_from_flags(flags: Iterable[bool]) -> Verdict:
    holds = _mask(flags)
    return holds, ~holds


def _without_unknown(verdict: Verdict, unknown: int) -> Verdict:
    return verdict[0] & ~unknown, verdict[1] & ~unknown
