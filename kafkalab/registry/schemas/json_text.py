"""Parses the JSON text of Avro schemas and JSON schemas."""

import re
from itertools import accumulate
from typing import Any, Final

from kafkalab.records.exact_json import JsonError, read_json
from kafkalab.records.formats.schema import without_comments
from kafkalab.registry.schemas.base import InvalidSchema, nested_too_deeply

DEPTH_MAX: Final = 128
"""The maximum nesting of JSON objects and arrays."""
_NOT_A_BRACKET: Final = re.compile(r'"(?:[^"\\]++|\\.)*+"?|[^][{}"]++', re.DOTALL)


def read_document(text: str, *, allow_nan: bool = True) -> Any:
    """Parse JSON that may contain comments. The digits of numbers are preserved exactly.

    :raises InvalidSchema: if the text is not JSON or is nested too deeply.
    """
    text = without_comments(text)
    # Check the depth first: the JSON parser is recursive, and threads have small stacks on some platforms.
    depths = accumulate(1 if bracket in "[{" else -1 for bracket in _NOT_A_BRACKET.sub("", text))
    if any(depth > DEPTH_MAX for depth in depths):
        raise nested_too_deeply()
    try:
        return read_json(text, allow_nan=allow_nan)
    except JsonError as error:
        raise InvalidSchema(str(error)) from None


def with_sorted_keys(value: Any) -> Any:
    """Return a copy of a JSON value in which the keys of every object are sorted."""
    if isinstance(value, dict):
        return {key: with_sorted_keys(value[key]) for key in sorted(value)}
    return [with_sorted_keys(item) for item in value] if isinstance(value, list) else value
