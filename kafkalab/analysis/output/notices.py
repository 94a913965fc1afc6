"""Finds the log lines in which a client library reports a mistake of the application, without a stack trace."""

import re
from typing import Final

from kafkalab.analysis.telemetry.evidence import PrintedException

_TYPE: Final = "librdkafka"
_UNFLUSHED: Final = re.compile(
    r"%4\|[\d.]++\|TERMINATE\|[^|]++\| \[thrd:\w++\]: (Producer terminating with \d++ messages? \(\d++ bytes?\) still in queue or transit)"
)


def notice_in(line: str) -> PrintedException | None:
    found = _UNFLUSHED.match(line)
    return PrintedException(_TYPE, found[1], None, text=line) if found else None


def is_missing_flush(exception: PrintedException) -> bool:
    """Whether this is the notice about a producer that was not flushed. It follows from an exit, and never causes one."""
    return exception.type == _TYPE and exception.language is None
