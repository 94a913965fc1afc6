"""Finds the message of a log line, without the time, thread and logger that come before it."""

from __future__ import annotations

import json
import re
from typing import Final

from kafkalab.analysis.output.log_lines import starts_entry

_LEVEL: Final = r"(?P<level>TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|FATAL|CRITICAL)"
_TIME: Final = r"(?:\d{4}[-/]\d\d[-/]\d\d[ T])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?"
_BRACKETS: Final = r"\[[^\]]*+\]"
_LOGGER: Final = r"[A-Za-z_][\w.$]*+(?::\d+)?"
_MESSAGE: Final = r"(?P<message>\S.*)"
_FORMATS: Final = tuple(
    re.compile(pattern)
    for pattern in (
        # Spring Boot
        rf"{_TIME} +{_LEVEL} \d+ --- (?:{_BRACKETS} )+{_LOGGER} +: {_MESSAGE}",
        # Quarkus
        rf"{_TIME} {_LEVEL} +{_BRACKETS} \([^)]*+\) {_MESSAGE}",
        # Logback, Log4j and slf4j-simple
        rf"(?:\[?{_TIME}\]? +)?(?:{_BRACKETS} +)?\[?{_LEVEL} *\]? +(?:{_BRACKETS} +)?{_LOGGER} +(?:{_BRACKETS} +)?- {_MESSAGE}",
        # Kafka's own Log4j config
        rf"\[{_TIME}\] {_LEVEL} {_MESSAGE} \({_LOGGER}\)",
        # Python's logging
        rf"{_LEVEL}:{_LOGGER}:{_MESSAGE}",
        rf"{_TIME} (?:- )?{_LOGGER} (?:- )?{_LEVEL}:? +(?:- )?{_MESSAGE}",
        # Any other line that starts with a time
        rf"\[?{_TIME}\]? +(?:- )?(?:{_BRACKETS} +)??\[?{_LEVEL} *\]?:? +(?:- )?(?:[A-Za-z_]\w*+\.[\w.$]++:? +)?{_MESSAGE}",
        rf"(?P<level>)\[?{_TIME}\]? +(?:- )?{_MESSAGE}",
    )
)
_CLIENT_CONTEXT: Final = re.compile(r"(?:\[(?:Consumer|Producer|AdminClient) [^\]]*+\] |(?:stream-(?:thread|client)) \[[^\]]*+\] )+(?=\S)")
"""What Kafka's Java clients put before each of their messages."""
_NOTABLE_LEVELS: Final = frozenset({"WARN", "WARNING", "ERROR", "SEVERE", "FATAL", "CRITICAL"})


def message_of(line: str) -> str:
    """Return a log line's message, after its level if that is a warning or worse. A line in an unknown format is returned unchanged."""
    level, message = _parts_of_json(line) or _parts_of_text(line) or ("", line)
    if context := _CLIENT_CONTEXT.match(message):
        message = message[context.end() :]
    return f"{level} {message}" if level in _NOTABLE_LEVELS else message


def _parts_of_text(line: str) -> tuple[str, str] | None:
    if not starts_entry(line):
        return None
    found = next(filter(None, (pattern.fullmatch(line) for pattern in _FORMATS)), None)
    return None if found is None else (found["level"], found["message"])


def _parts_of_json(line: str) -> tuple[str, str] | None:
    if not line.startswith('{"'):
        return None
    try:
        entry = json.loads(line)
    except (ValueError, RecursionError):
        return None
    level = next((entry[key] for key in ("level", "log.level", "levelname", "severity") if key in entry), None)
    message = next((entry[key] for key in ("message", "msg", "event") if key in entry), None)
    # An object without a level may be a record that the program has printed.
    if level is None or not isinstance(message, str) or not message.strip():
        return None
    # JSON can escape half of a surrogate pair, which no encoding accepts.
    return str(level).upper(), message.strip().splitlines()[0].encode("utf-8", "replace").decode("utf-8")
