"""Chooses which partitions get their own row if they do not all fit in the failover view. Partitions whose leader changed take priority."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.failover import FailoverHistory, Wait

SORT_PRECISION_MS: Final = 100.0
"""The precision used when sorting partitions by how long they had no leader. Smaller differences are not meaningful, because leaders that
fail together are replaced within milliseconds of each other.
"""


class Section(NamedTuple):
    """A time interval within one leader's term, during which acks=all writes were either always acknowledged or always blocked."""

    start_ms: float
    end_ms: float
    wait: Wait | None


def sections(start_ms: float, end_ms: float, waits: Iterable[Wait], now_ms: float) -> list[Section]:
    """Split a leadership period at each point where acks=all writes become blocked or unblocked."""
    found: list[Section] = []
    at_ms = start_ms
    for wait in waits:
        begun, ended = max(wait.start_ms, at_ms), min(wait.until(now_ms), end_ms)
        if ended <= begun:
            continue
        if begun > at_ms:
            found.append(Section(at_ms, begun, None))
        found.append(Section(begun, ended, wait))
        at_ms = ended
    if at_ms < end_ms or not found:
        found.append(Section(at_ms, end_ms, None))
    return found


@dataclass(frozen=True, slots=True)
class Rest:
    """A summary row in the failover view. It represents all of a broker's partitions whose leader did not change during the displayed time
    range.
    """

    leader: int
    partitions: tuple[TopicPartition, ...]
    waits: tuple[Wait, ...]  # the periods during which writes to these partitions were blocked; overlapping periods are merged
    waiting: int  # number of partitions with blocked writes


def affected_first(
    history: FailoverHistory, partitions: Sequence[TopicPartition], since_ms: float, until_ms: float, chosen: TopicPartition | None = None
) -> tuple[list[TopicPartition], list[Rest]]:
    """Divide the partitions into two groups, depending on whether their leader changed during the given time range.

    The first result lists the partitions whose leader changed, sorted by time without a leader (longest first). The second result groups
    the other partitions by leader. If no leader changed, all partitions are returned in their original order.

    :param chosen: a partition that always gets its own row.
    """
    lost: list[tuple[float, int]] = []
    own: list[int] = []
    rest: dict[int, list[TopicPartition]] = {}
    for place, tp in enumerate(partitions):
        bands = [band for band in history.bands.get(tp, ()) if band.start_ms <= until_ms and not 0 <= band.end_ms < since_ms]
        if len(bands) > 1 or any(band.is_gap for band in bands):
            longest = max((band.length_ms(until_ms) for band in bands if band.is_gap), default=0.0)
            lost.append((-(longest // SORT_PRECISION_MS), place))
        elif tp == chosen or not bands:
            own.append(place)
        else:
            rest.setdefault(bands[0].leader, []).append(tp)
    summed = [_summarize(history, leader, members, since_ms, until_ms) for leader, members in sorted(rest.items())]
    if not lost and not any(summary.waits for summary in summed):
        return list(partitions), []
    return [partitions[place] for place in (*(place for _, place in sorted(lost)), *own)], summed


def _summarize(history: FailoverHistory, leader: int, members: list[TopicPartition], since_ms: float, until_ms: float) -> Rest:
    waits: list[Wait] = []
    waiting = 0
    for tp in members:
        seen = [wait for wait in history.waits.get(tp, ()) if wait.start_ms <= until_ms and wait.until(until_ms) >= since_ms]
        waits += seen
        waiting += bool(seen)
    return Rest(leader, tuple(members), tuple(_merge_overlapping(waits, until_ms)), waiting)


def _merge_overlapping(waits: list[Wait], now_ms: float) -> list[Wait]:
    """Merge overlapping periods of blocked writes."""
    merged: list[Wait] = []
    for wait in sorted(waits, key=lambda item: item.start_ms):
        last = merged[-1] if merged else None
        if last is None or wait.start_ms > last.until(now_ms):
            merged.append(Wait(wait.silent, wait.start_ms, wait.end_ms))
            continue
        last.silent = tuple(sorted({*last.silent, *wait.silent}))
        if last.end_ms >= 0:
            last.end_ms = -1.0 if wait.end_ms < 0 else max(last.end_ms, wait.end_ms)
    return merged
