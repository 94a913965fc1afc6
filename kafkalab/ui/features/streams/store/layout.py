"""Places a store's windows and late records in a row for each key. Does not use Qt."""

from collections import defaultdict
from itertools import pairwise
from statistics import median_low
from typing import Final, NamedTuple

from kafkalab.records.streams.results import LateRecord, StoreEntry, StorePartition
from kafkalab.ui.features.streams.store.axis import UNIT_WIDTH_MIN, TimeAxis, round_unit_ms

LANE_HEIGHT: Final = 42
LATE_HEIGHT: Final = 18
ROW_GAP: Final = 4
LABEL_WIDTH: Final = 110
"""The room that an entry takes at least, for its value and state."""
LATE_WIDTH: Final = 150
UNITS_IN_ENTRY_MAX: Final = 8
STEP_FACTOR_MAX: Final = 10

_Span = tuple[int, int]


class Placed(NamedTuple):
    item: StoreEntry | LateRecord
    left: float
    right: float
    top: float


class KeyRow(NamedTuple):
    key: str | None
    top: float
    bottom: float
    items: list[Placed]


class WindowLayout(NamedTuple):
    axis: TimeAxis
    rows: list[KeyRow]
    width: float


def has_times(partition: StorePartition) -> bool:
    return bool(partition.late_records) or any(entry.start_ms is not None for entry in partition.entries)


def lay_out(partition: StorePartition, size_ms: int | None, width: float) -> WindowLayout:
    """Lay out a partition that :func:`has_times`. Windows that overlap, as hopping windows do, get lanes of their own.

    The keys with late records come first.
    """
    items: list[StoreEntry | LateRecord] = [entry for entry in partition.entries if entry.start_ms is not None]
    items += partition.late_records
    spans = list(map(_span, items))
    by_key: defaultdict[str | None, list[StoreEntry | LateRecord]] = defaultdict(list)
    for item in sorted(items, key=_span):
        by_key[item.key].append(item)
    unit_ms = _unit_ms(spans, [list(map(_span, row)) for row in by_key.values()], size_ms, width - LABEL_WIDTH)
    if partition.stream_time_ms is not None:
        spans.append((partition.stream_time_ms, partition.stream_time_ms))
    axis = TimeAxis(spans, unit_ms, width if size_ms else width - LABEL_WIDTH)
    late_keys = {late.key for late in partition.late_records}
    rows = []
    top = 0.0
    for key in sorted(by_key, key=lambda key: (key not in late_keys, key is None, key)):
        row = _row(key, by_key[key], axis, top)
        rows.append(row)
        top = row.bottom + ROW_GAP
    return WindowLayout(axis, rows, max(axis.width, *(placed.right for row in rows for placed in row.items)))


def _span(item: StoreEntry | LateRecord) -> _Span:
    if isinstance(item, LateRecord):
        time_ms = item.record.timestamp_ms or 0
        return time_ms, time_ms
    start_ms = item.start_ms or 0
    return start_ms, max(start_ms, item.end_ms or 0, *item.times_ms)


def _unit_ms(spans: list[_Span], rows: list[list[_Span]], size_ms: int | None, width: float) -> int:
    """Without a window size, zoom out until all entries fit, but not so far that those of one key overlap."""
    least_ms = max(end_ms - start_ms for start_ms, end_ms in spans) / UNITS_IN_ENTRY_MAX
    if size_ms and size_ms >= least_ms:
        return size_ms
    steps_ms = _steps_ms(spans)
    usual_ms = median_low(steps_ms or [0])
    # A record with a wrong date is cut out of the axis, so it must not count.
    covered_ms = sum(min(step_ms, STEP_FACTOR_MAX * usual_ms) for step_ms in steps_ms)
    fitting_ms = covered_ms / max(1, width // UNIT_WIDTH_MIN - 1)
    steps_in_rows_ms = [step_ms for row in rows for step_ms in _steps_ms(row)]
    return round_unit_ms(max(least_ms, usual_ms, min(fitting_ms, median_low(steps_in_rows_ms or [fitting_ms]))))


def _steps_ms(spans: list[_Span]) -> list[int]:
    starts_ms = sorted({start_ms for start_ms, _ in spans})
    return [later - earlier for earlier, later in pairwise(starts_ms)]


def _row(key: str | None, items: list[StoreEntry | LateRecord], axis: TimeAxis, top: float) -> KeyRow:
    placed = []
    bottom = top
    for kind, height, width_min in ((StoreEntry, LANE_HEIGHT, LABEL_WIDTH), (LateRecord, LATE_HEIGHT, LATE_WIDTH)):
        lane_ends: dict[int, float] = {}
        for item in items:
            if not isinstance(item, kind):
                continue
            left, right = map(axis.x, _span(item))
            lane = next((lane for lane, end in lane_ends.items() if end <= left), len(lane_ends))
            lane_ends[lane] = max(right, left + width_min)
            placed.append(Placed(item, left, lane_ends[lane], bottom + lane * height))
        bottom += len(lane_ends) * height
    return KeyRow(key, top, bottom, placed)
