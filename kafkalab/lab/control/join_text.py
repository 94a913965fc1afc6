"""Formats the comparison of a join's keys for a terminal."""

from typing import Final

from kafkalab.analysis.joins.results import STATUS_WORDS, ComparedKey, JoinInput, JoinReport, KeyComparison, KeyPosition
from kafkalab.common.texts import counted, one_line
from kafkalab.lab.control.table import table
from kafkalab.records.streams.wording import event_time

PRINTED_KEYS_MAX: Final = 20


def join_text(report: JoinReport) -> str:
    return "\n\n".join([*map(_comparison, report.comparisons), *map(one_line, report.notes)])


def _comparison(found: KeyComparison) -> str:
    lines = [one_line(line) for line in (found.headline, found.advice, *found.notes) if line]
    lines += ["", f"Left:  {_input(found.left)}", f"Right: {_input(found.right)}"]
    if found.keys:
        lines += ["", table("KEY RESULT LEFT RIGHT DETAIL", map(_row, found.keys[:PRINTED_KEYS_MAX]))]
    if found.window_ms is None and any(key.timing for key in found.keys):
        lines.append("To check the gaps against the join window, add it in milliseconds, such as window_ms=10000.")
    if len(found.keys) > PRINTED_KEYS_MAX:
        totals = ", ".join(f"{STATUS_WORDS[status]}: {count:,}" for status, count in found.counts.items())
        lines.append(f"These are the first {PRINTED_KEYS_MAX} keys ({totals}). For more, add --json.")
    return "\n".join(lines)


def _input(side: JoinInput) -> str:
    facts = ("" if side.role == "unknown" else side.role, counted(side.records, "record"), counted(side.keys, "key"), side.partitioner)
    return f"{side.topic} ({', '.join(filter(None, facts))})"


def _row(key: ComparedKey) -> tuple[str, ...]:
    left, right = (_position(position, is_timed=key.timing is not None) for position in (key.left, key.right))
    return "(null)" if key.key is None else key.key, key.result, left, right, key.detail


def _position(position: KeyPosition | None, *, is_timed: bool) -> str:
    if position is None:
        return "-"
    place = f"partition {position.partition}, offset {position.offset}"
    return f"{place}, {event_time(position.timestamp_ms)}" if is_timed else place
