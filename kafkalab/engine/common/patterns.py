"""Regular expressions of clients.

RE2 matches in linear time, so that no expression can stop the node. Kafka uses it for the topics of consumer groups too.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

import re2

from kafkalab.engine.common.errors import ApiError, Errors

MEMORY_BYTES_MAX: Final = 1 << 20
"""For one compiled expression."""
PROGRAM_SIZE_MAX: Final = 10_000
"""Instructions of a compiled expression. With more, a single name can take longer than 100 ms."""
_KAFKAS_REASONS: Final = {
    "missing )": "missing closing )",
    "missing ]": "missing closing ]",
    "no argument for repetition operator": "missing argument to repetition operator",
    "bad repetition operator": "invalid nested repetition operator",
    "invalid repetition size": "invalid repeat count",
    "invalid perl operator": "invalid or unsupported Perl syntax",
    "trailing \\": "trailing backslash at end of expression",
    "invalid named capture group": "invalid named capture",
}
"""RE2's reasons, where RE2/J, which Kafka uses, words them differently."""


def pattern(text: str) -> Callable[[str], bool]:
    """A function that tells whether a whole name matches the expression.

    :raises ApiError: INVALID_REGULAR_EXPRESSION.
    """
    options = re2.Options()
    options.log_errors = False
    options.never_capture = True
    options.max_mem = MEMORY_BYTES_MAX
    try:
        compiled = re2.compile(text, options)
    except (re2.error, UnicodeError) as error:
        raise ApiError(Errors.INVALID_REGULAR_EXPRESSION, f"`{text}` is not a valid regular expression: {_reason(error)}.") from None
    if compiled.programsize > PROGRAM_SIZE_MAX:
        raise ApiError(Errors.INVALID_REGULAR_EXPRESSION, f"`{text}` is not a valid regular expression: it is too large.")
    return lambda name: compiled.fullmatch(name) is not None


def _reason(error: Exception) -> str:
    (reason,) = error.args[:1] or ("",)
    kind = reason.decode(errors="replace").partition(": ")[0] if isinstance(reason, bytes) else str(error)
    return _KAFKAS_REASONS.get(kind, kind)
