"""Finds the type and message above the first frame of a JVM, .NET or Node.js stack trace."""

import re
from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.output.log_lines import starts_entry
from kafkalab.analysis.telemetry.evidence import Language

_UNCAUGHT: Final = re.compile(r'Exception in thread "([^"]*+)" |Unhandled [eE]xception[.:] |Uncaught ')
_INTRODUCTION: Final = re.compile(rf"{_UNCAUGHT.pattern}|[Cc]aused by: |---> ")
# A type can be followed by Node's error code, .NET's error number or logstash's hash.
_TYPE: Final = re.compile(r"(?<![\w$.])\d*+([^\W\d][\w$.`+]*+)(?: ?\[[^\[\]]{1,200}+\]| \(\w{1,20}+\))?(?: ?: |:?$)")
_ERROR_NAME: Final = re.compile(r"(?:Exception|Error|Throwable)(?:`\d)?$")
_CLASS_NAME: Final = re.compile(r"[.$][A-Z][\w$]*+$")
_LABELED: Final = re.compile(r"(?<= )([A-Z]\w++|error): ")
_CAMEL_CASE: Final = re.compile(r"[A-Z]++[a-z0-9]++[A-Z]")
# Thread dumps, console.trace() and Node's warnings print frames too.
_NO_EXCEPTION: Final = re.compile(
    r"java\.lang\.Thread\.State: |Trace(?::|$)|\(node:\d++\) (?!Unhandled)|java\.lang\.Exception: Stack trace$"
)


class Heading(NamedTuple):
    type: str
    message: str
    lead: str = ""
    """The text before the type, if it is a part of a log line."""
    is_uncaught: bool = False
    thread: str = ""
    """The JVM thread in which it was uncaught."""


def parse_heading(text: str) -> Heading | None:
    """Parses ``TYPE: MESSAGE``, where the context shows that the text is a heading."""
    found = _TYPE.match(text)
    return Heading(found[1], text[found.end() :]) if found else None


def find_heading(before: Sequence[str], language: Language) -> tuple[int, Heading] | None:
    """The heading of the frame that follows these lines, with its index. The lines after it continue its message."""
    for index in reversed(range(len(before))):
        text = before[index].strip()
        if _NO_EXCEPTION.match(text):
            return None
        if heading := _heading_in(text, language, is_above_frame=index == len(before) - 1):
            return index, heading
        if starts_entry(text):
            break
    # Any name can be a type, but only the line above the frame is likely to have one.
    last = before[-1].strip() if before else ""
    heading = parse_heading(last)
    if heading and heading.message and not starts_entry(last):
        return len(before) - 1, heading
    # As in console.error("Payment failed:", error).
    labeled = _LABELED.search(last) if language == "node" else None
    if labeled:
        return len(before) - 1, Heading(labeled[1], last[labeled.end() :], lead=last[: labeled.start()])
    return None


def _heading_in(text: str, language: Language, *, is_above_frame: bool) -> Heading | None:
    introduction = _INTRODUCTION.match(text)
    if introduction and (heading := parse_heading(text[introduction.end() :])):
        return heading._replace(is_uncaught=bool(_UNCAUGHT.match(text)), thread=introduction[1] or "")
    for found in _TYPE.finditer(text):
        name = found[1]
        message = text[found.end() :]
        if found.start() == 0:
            is_class = _CLASS_NAME.search(name) if language != "node" else is_above_frame and _CAMEL_CASE.match(name)
            is_type = bool(is_class or _ERROR_NAME.search(name))
        else:
            is_type = bool(_ERROR_NAME.search(name)) and (language == "node" or "." in name)
        # As in console.error("Error:", error).
        inner = parse_heading(message) if name in ("Error", "Exception") else None
        is_label = inner is not None and bool(_ERROR_NAME.search(inner.type))
        if is_type and not is_label and (language == "node" or name != "Error"):
            return Heading(name, message, lead=text[: found.start()])
    return None
