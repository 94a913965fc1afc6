"""Decides from the lines around a failure whether the code has read a field, in any language."""

from __future__ import annotations

import re
from typing import Final

from kafkalab.engine.telemetry.evidence import CodeLocation

_ACCESS: Final = re.compile(r"""\.(\w+)|[\[(]\s*['"](\w+)['"]""")
_ASSIGNMENT: Final = re.compile(r"(\w+)(?:\s*:\s*\w+)?\s*:?=(?![=>])(.*)")


def reads_field(location: CodeLocation, name: str) -> bool:
    """Whether the failing line reads a field, or uses a variable that the lines above it set from nothing else."""
    if _has_access(location.statement, name):
        return True
    above = location.source[: max(0, location.line - location.source_start)]
    assignments = list(filter(None, map(_ASSIGNMENT.search, above)))
    from_field = {found[1] for found in assignments if _has_access(found[2], name)}
    from_elsewhere = {found[1] for found in assignments if not _has_access(found[2], name)}
    return not (from_field - from_elsewhere).isdisjoint(re.findall(r"\w+", location.statement))


def plain_name(name: str) -> str:
    """Return the same name for ``seat_count``, ``seatCount`` and ``getSeatCount``."""
    return re.sub(r"^get(?=[A-Z])|[_-]", "", name).lower()


def _has_access(code: str, name: str) -> bool:
    return any(plain_name(attribute or key) == plain_name(name) for attribute, key in _ACCESS.findall(code))
