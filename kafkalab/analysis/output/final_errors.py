"""Finds the error with which a program has ended, if it printed no stack trace: a compiler's message, or a last log line."""

import re
from collections.abc import Sequence
from itertools import takewhile
from typing import Final

from kafkalab.analysis.output.build_reports import is_exit_notice, is_tool_line
from kafkalab.analysis.output.frames import FRAME_LENGTH_MAX
from kafkalab.analysis.output.log_lines import reports_failure, starts_entry
from kafkalab.analysis.output.runtime_warnings import is_runtime_warning
from kafkalab.analysis.output.text_reader import Found
from kafkalab.analysis.telemetry.evidence import CodeLocation, PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine

LINES_MAX: Final = 100
"""How many of the last lines are needed."""
TRAILING_LINES_MAX: Final = 3
"""An error that more lines have followed did not end the program."""
_MESSAGE_LENGTH_MAX: Final = 1_000
_TEXT_LINES_MAX: Final = 30
_SYMBOL_LINES_MAX: Final = 3

_PLACE: Final = re.compile(r"\.(?:java|kt|scala|go|tsx?|cs)(?=[:(]\[?(\d{1,9})(?:[,:]\d++)?[\])]?:? (?:- )?(.+))")
_LEVEL: Final = re.compile(r"(?:\[ERROR\]|\[error\]|e:) (?:file://)?")
_SYMBOL: Final = re.compile(r"(?:\[ERROR\])?\s++symbol:\s++(.+)")
_GO_COLUMN: Final = re.compile(r"\.go:\d++:\d++: ")
_TIME_OR_LEVEL: Final = re.compile(r"(?:[\d/:.,T Z-]{8,} )?(?:\[?(?:ERROR|FATAL)\]?:? |[Ee]rror: )?")
_MAVEN_FAILURE: Final = re.compile(
    r"Failed to execute goal (?:\S++ \(\S+\) )?on project [^\s:]++: "
    r"(?:An exception occurr?ed while executing the Java class\. (?!null -> ))?(.+?)(?: -> \[Help \d++\])?"
)
_PLAIN_FAILURE: Final = re.compile(r"\b(?:invalid|unexpected|missing|refused|denied|not found|no such|not set)\b", re.IGNORECASE)


def final_error(last_lines: Sequence[OutputLine]) -> Found | None:
    """Return the error in the last lines of a program that has exited with a failure."""
    printed = [line for line in last_lines if line.text.strip() and not is_runtime_warning(line.text)]
    lines = [line._replace(text=line.text[:FRAME_LENGTH_MAX]) for line in printed]
    for index, line in enumerate(lines):
        if (error := _compiler_error(line.text)) is not None:
            return _found(_with_symbol(error, lines[index + 1 : index + 1 + _SYMBOL_LINES_MAX]), lines[index:])
    if any(is_exit_notice(line.text) for line in lines):
        own = [line for line in lines if not is_tool_line(line.text)]
        return _last_error(own) or _last_complaint(own) or _last_error(lines)
    return _last_error(lines)


def _last_complaint(lines: Sequence[OutputLine]) -> Found | None:
    """Return the last line, if the program has written it to stderr."""
    if not lines or lines[-1].stream != "stderr" or starts_entry(lines[-1].text):
        return None
    return _found(PrintedException("error", lines[-1].text, None), lines[-1:])


def _last_error(lines: Sequence[OutputLine]) -> Found | None:
    for end in range(len(lines), max(0, len(lines) - TRAILING_LINES_MAX), -1):
        # Build tools follow the error with more lines at the same level.
        if count := len(list(takewhile(_is_failure, reversed(lines[:end])))):
            has_level = _LEVEL.match(lines[end - 1].text) is not None
            start = end - count if has_level else end - 1
            prefix = _TIME_OR_LEVEL.match(lines[start].text)
            message = lines[start].text[prefix.end() if prefix else 0 :]
            if maven := _MAVEN_FAILURE.fullmatch(message):
                message = maven[1]
            return _found(PrintedException("error", message, None), lines[start:])
    return None


def _is_failure(line: OutputLine) -> bool:
    return reports_failure(line.text) or (line.stream == "stderr" and _PLAIN_FAILURE.search(line.text) is not None)


def _compiler_error(text: str) -> PrintedException | None:
    level = _LEVEL.match(text)
    start = level.end() if level else 0
    place = _PLACE.search(text, start)
    if place is None or not (level or place[2].startswith("error") or _GO_COLUMN.match(text, place.start())):
        return None
    location = CodeLocation(text[start : place.end()].strip(), int(place[1]))
    return PrintedException("error", place[2].removeprefix("error").lstrip(": "), None, location)


def _with_symbol(error: PrintedException, following: Sequence[OutputLine]) -> PrintedException:
    """Add the symbol that javac cannot find, which it names below the source line."""
    for line in following:
        if error.message == "cannot find symbol" and (symbol := _SYMBOL.fullmatch(line.text)):
            return error._replace(message=f"{error.message}: {symbol[1]}")
    return error


def _found(error: PrintedException, lines: Sequence[OutputLine]) -> Found:
    # Gradle prints unrelated notices to the other stream.
    own = [line.text for line in lines if line.stream == lines[0].stream]
    text = "\n".join(own[:_TEXT_LINES_MAX])
    return Found(lines[0].at_ms, error._replace(message=error.message.strip()[:_MESSAGE_LENGTH_MAX], text=text))
