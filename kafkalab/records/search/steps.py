"""Splits a field such as ``value.items[0].sku`` into steps, and follows them through decoded data."""

import json
import re
from collections.abc import Sequence
from enum import Enum
from itertools import takewhile
from typing import Any, Final

from kafkalab.records.exact_json import JsonError, read_json
from kafkalab.records.search.syntax import FIELDS, QUOTED

Step = str | int
"""A member's name, or an index into an array."""

_STEP: Final = re.compile(rf"\.([\w-]+)|\.({QUOTED})|\[(-?[0-9]{{1,18}})\]")
_ROOT: Final = re.compile(rf"(?:{'|'.join(FIELDS)})\b")
_EMBEDDED: Final = re.compile(r'\s{0,64}(?:[\[{]|"[\[{])')


class Absent(Enum):
    """Why a record has no data for a field. A field that is present and null is None instead."""

    MISSING = "missing"
    UNDECODABLE = "undecodable"


MISSING: Final = Absent.MISSING
UNDECODABLE: Final = Absent.UNDECODABLE


def split_field(field: str) -> tuple[str, tuple[Step, ...], str]:
    """Return a field's root, its leading names and indexes, and the rest, which needs JMESPath. A function call has no root."""
    root = _ROOT.match(field)
    if root is None:
        return "", (), field
    steps: list[Step] = []
    at = root.end()
    while found := _STEP.match(field, at):
        name, quoted, index = found.groups()
        try:
            steps.append(name or (json.loads(quoted) if quoted else int(index)))
        except ValueError:
            break
        at = found.end()
    return root[0], tuple(steps), field[at:]


def leading_names(steps: Sequence[Step]) -> tuple[str, ...]:
    """Return the steps before the first index."""
    return tuple(map(str, takewhile(lambda step: isinstance(step, str), steps)))


def opened(data: Any) -> Any:
    """Return the object or array that a string holds as JSON. Return any other data as it is."""
    if not isinstance(data, str) or not _EMBEDDED.match(data):
        return data
    try:
        # A value that was serialized twice is a JSON string, whose content is JSON again.
        inner = opened(read_json(data))
    except JsonError:
        return data
    return data if isinstance(inner, str) else inner


def follow_all(column: list[Any], steps: Sequence[Step]) -> list[Any]:
    """Like :func:`follow` for each cell, but several times faster."""
    for step in steps:
        column = [data.get(step, MISSING) if type(data) is dict else follow(data, (step,)) for data in column]
    return column


def follow(data: Any, steps: Sequence[Step]) -> Any:
    """Return the data at the end of the steps, or ``MISSING``. A step into a string opens the JSON in it."""
    for step in steps:
        if type(data) is not dict:
            data = opened(data)
        if isinstance(step, str):
            data = data.get(step, MISSING) if isinstance(data, dict) else MISSING
        else:
            data = data[step] if isinstance(data, list) and -len(data) <= step < len(data) else MISSING
    return data
