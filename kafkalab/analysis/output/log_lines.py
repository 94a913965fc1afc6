"""Recognizes the parts of log lines that do not depend on the language."""

import json
import re
from contextlib import suppress
from typing import Final

LEVELS: Final = "TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|FATAL|CRITICAL"
_ENTRY_START: Final = re.compile(
    rf"\[?(?:\d{{4}}[-/]\d\d[-/]\d\d|\d\d/\d\d/\d\d|\d\d:\d\d:\d\d|(?:{LEVELS}|Nest)\b)"
    rf'|\[[^\]]{{1,200}}+\] (?:{LEVELS})\b|(?:dbug|info|warn|fail|crit): |time=|level=|%\d\||\{{"'
)
_SOURCE: Final = re.compile(rf"(?!(?:{LEVELS}) )([A-Za-z][\w.-]{{0,99}}+) ++\|(?: |$)")
_LEVEL: Final = re.compile(rf"\b(?:{LEVELS}|DBG|INF|WRN|ERR|FTL)\b|^(?:dbug|info|warn|fail|crit)(?=: )")
_CALM_LEVELS: Final = frozenset({"trace", "debug", "dbg", "dbug", "info", "inf"})
_FAILURE: Final = re.compile(
    r"\b(?:err|error|severe|fatal|ftl|crit|critical|fail|failed|failure|exception|exhausted|panic|panicked|recovered"
    r"|cannot|can't|could not|couldn't|unable)\b",
    re.IGNORECASE,
)
_DOCKER_ENTRY: Final = re.compile(r'\{"log":(".*"),"stream":"(stdout|stderr)",.*\}')
_VARYING: Final = re.compile(r"(\d++| ++)")


def starts_entry(text: str) -> bool:
    """Whether a line starts like a log entry, for example with a time or a level."""
    return _ENTRY_START.match(text) is not None


def reports_failure(text: str) -> bool:
    """Whether a log line says that something has failed."""
    level = _LEVEL.search(text)
    if level and level[0].lower() in _CALM_LEVELS:
        return False
    return _FAILURE.search(text) is not None


def split_source(text: str) -> tuple[str, str]:
    """Splits a line into its source and the rest. That is the container's name that Compose has put before it, or Docker's stream."""
    if entry := _DOCKER_ENTRY.fullmatch(text):
        with suppress(ValueError):
            # JSON can escape half of a surrogate pair, which no encoding accepts.
            printed = json.loads(entry[1]).encode(errors="replace").decode()
            return entry[2], printed.rstrip()
    found = _SOURCE.match(text)
    return (found[1], text[found.end() :]) if found else ("", text)


def indentation(text: str) -> int:
    return len(text) - len(text.lstrip())


class Prefix:
    """What a logger has put before each line of a stack trace. Its numbers and padding may differ between lines."""

    def __init__(self, example: str) -> None:
        self._parts = _VARYING.split(example.rstrip()) if example.strip() else []

    def remove_from(self, text: str) -> str:
        """The line without the prefix. A line that does not have it is returned unchanged."""
        position = 0
        for index, part in enumerate(self._parts):
            is_literal = index % 2 == 0
            if is_literal and text.startswith(part, position):
                position += len(part)
            elif not is_literal and (varying := _VARYING.match(text, position)):
                position = varying.end()
            else:
                return text
        return text[position:].removeprefix(" ") if position else text
