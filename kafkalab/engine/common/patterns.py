"""Compiles client-supplied regular expressions.

RE2 matches in linear time, so no expression can hang the node. Kafka also uses RE2 for consumer group subscriptions.
"""

from collections.abc import Callable
from typing import Final

import re2

from kafkalab.engine.common.errors import ApiError, Errors

MEMORY_BYTES_MAX: Final = 1 << 20
"""The memory limit for one compiled expression."""
PROGRAM_SIZE_MAX: Final = 10_000
"""The maximum number of RE2 instructions in a compiled regular expression. A larger expression can take over 100 ms to match one name."""
_RE2J_MESSAGES: Final = {
    "missing )": "missing closing )",
    "missing ]": "missing closing ]",
    "no argument for repetition operator": "missing argument to repetition operator",
    "bad repetition operator": "invalid nested repetition operator",
    "invalid repetition size": "invalid repeat count",
    "invalid perl operator": "invalid or unsupported Perl syntax",
    "trailing \\": "trailing backslash at end of expression",
    "invalid named capture group": "invalid named capture",
}
"""Maps RE2 error messages to the wording of RE2/J, which Kafka uses."""


def pattern(text: str) -> Callable[[str], bool]:
    """Compile a regular expression into a predicate that tests whether an entire name matches.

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
    return _RE2J_MESSAGES.get(kind, kind)
