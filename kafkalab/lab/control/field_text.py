"""Formats the results of ``find_fields`` and ``count_records`` for a terminal."""

from typing import Final

from msgspec import Raw

from kafkalab.common.texts import counted
from kafkalab.lab.control.records import JsonCounts, JsonFields
from kafkalab.lab.control.table import table
from kafkalab.records.exact_json import read_json

_MISSING: Final = "-"
_RESERVED: Final = ("", "null", "true", "false", _MISSING)
"""The strings that keep their quotes, because they would otherwise look like another value."""


def fields_text(result: JsonFields) -> str:
    if not result.records:
        return "(none)"
    return table(result.fields, ([_plain(row[path]) if path in row else _MISSING for path in result.fields] for row in result.records))


def counts_text(counts: JsonCounts) -> str:
    lines = [(entry.records, entry.is_exact, _plain(entry.value) + "…" * entry.is_cut) for entry in counts.values]
    absent = {"(null)": counts.null, "(missing)": counts.missing, "(undecodable)": counts.undecodable}
    lines += [(records, True, name) for name, records in absent.items() if records]
    rows = [(records if is_exact else f">={records}", f"{records / counts.records:.1%}", text) for records, is_exact, text in lines]
    values = counted(counts.distinct, "different value", ",")
    total = f"{counted(counts.records, 'record', ',')}, {values if counts.is_exact else f'at least {values}'}."
    if counts.distinct > len(counts.values):
        total += f" Only the {len(counts.values):,} most frequent are listed."
    if not counts.is_exact:
        total += " There were too many to keep, so a count with >= is a lower bound."
    return f"{table(['RECORDS', 'SHARE', counts.field], rows)}\n{total}" if rows else total


def _plain(raw: Raw) -> str:
    text = bytes(raw).decode()
    data = read_json(text)
    return data if isinstance(data, str) and data not in _RESERVED else text
