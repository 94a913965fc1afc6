"""Counts the exceptions in more output than can be read line by line.

A flood is mostly the same stack trace, again and again. Its occurrences are grouped as bytes, and only the latest of each group is parsed.
"""

import re
from collections.abc import Hashable, Iterator
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.analysis.output.discards import ANNOUNCEMENT

REACH_BYTES: Final = 16 * 1024
"""How far a stack trace's log line and heading may be from its first frame."""
TRACE_BYTES_MAX: Final = 128 * 1024

_FIRST_FRAME: Final = re.compile(rb'\n(?:[ \t]++at |  (File "))')
# Kafka Streams leaves an empty line between frames.
_UNINDENTED: Final = re.compile(rb"\n(?![ \t]|\r?\n\tat )")
_JAVA_CAUSE: Final = re.compile(rb"\n(?:Caused|Wrapped) by: ([^:\n]*+).*+(?:\n(?![ \t]).*+){0,20}?(?=\n[ \t])")
_PYTHON_END: Final = re.compile(
    rb"\n([\w.]*+).*+((?:\n(?!Traceback)\S.*+){0,20}?\n\r?\n"
    rb"(?:During handling|The above exception|Uncaught in the interpreter).*+\n\r?\nTraceback.*+)?"
)
_LEADING_TYPE: Final = re.compile(rb"[A-Za-z][\w.$]*+(?=:|\r?$)")
_LATER_TYPE: Final = re.compile(rb"(?<![\w.$])[\w.$]++(?<=Error|ption)(?=:|\r?$)")
# Whatever else a reader may take for an exception: a frame after a prefix, a frame of Go or Rich, a structured entry, or a notice.
_HINTS: Final = (b"\tat ", b"  at ", b'File "', b".go:", "│".encode(), b"\\n", b"FAILED TO START", b"|TERMINATE|")
_JSON_STARTS: Final = (b'{"', b'{ "')
_JSON_HINTS: Final = (b"\\n", b"rror", b"xception", b'"err', b'"exc_', b'"thrown"')
_KEY_BYTES: Final = 200
_HEX_DIGITS: Final = b"0123456789abcdef"
_DISCARD: Final = re.compile(ANNOUNCEMENT.pattern.encode())
_NOTABLE: Final = re.compile(b"|".join((*map(re.escape, (*_HINTS, *_JSON_STARTS)), _DISCARD.pattern)))


@dataclass(slots=True)
class Passage:
    """Some lines that may hold exceptions, and the number of passages that they stand for."""

    start: int
    end: int
    times: int = 1


class _Trace(NamedTuple):
    start: int
    """The line break before the first frame."""
    end: int
    """After the last line's line break."""
    shape: Hashable
    """The frames and the types of the causes, without the messages."""


def cut_near(data: bytes, position: int) -> int:
    """Return the first start of a line after a position that is not inside a stack trace. In an endless line, return the position."""
    for trace in _traces(data, max(0, position - REACH_BYTES), min(len(data), position + TRACE_BYTES_MAX)):
        if trace.start > position + REACH_BYTES:
            break
        if trace.end >= position:
            return trace.end
    return data.find(b"\n", position, position + REACH_BYTES) + 1 or position


def passages_in(data: bytes, start: int, end: int) -> list[Passage]:
    """Return what must be parsed to find all exceptions between two cuts, in the order of the output."""
    passages: dict[Hashable, Passage] = {}
    for key, first, last in _candidates(data, start, end):
        if (passage := passages.get(key)) is None:
            passages[key] = Passage(first, last)
        else:
            passage.start = first
            passage.end = last
            passage.times += 1
    return sorted(passages.values(), key=lambda passage: passage.end)


def _candidates(data: bytes, start: int, end: int) -> Iterator[tuple[Hashable, int, int]]:
    """Yield each passage's key, start and end. A passage that is like no other has its position as the key."""
    for trace in _traces(data, start, end):
        if trace.start - start > REACH_BYTES:
            lead_start = data.rfind(b"\n", start, trace.start - REACH_BYTES) + 1 or start
            yield from _other_candidates(data, start, lead_start)
            start = lead_start
        lead = data[start : trace.start]
        # Discarded records, and exceptions in another form, would be lost in a group.
        if _NOTABLE.search(lead) and (_DISCARD.search(lead) or _may_hold_exception(data, start, trace.start)):
            yield start, start, trace.end
        else:
            heading = lead[lead.rfind(b"\n") + 1 :]
            found = _LEADING_TYPE.match(heading) or _LATER_TYPE.search(heading)
            yield (found and found[0], trace.shape), start, trace.end
        start = trace.end
    yield from _other_candidates(data, start, end)


def _other_candidates(data: bytes, start: int, end: int) -> Iterator[tuple[Hashable, int, int]]:
    """Look at output that has no plain stack trace."""
    if not _may_hold_exception(data, start, end):
        return
    plain_start = start
    for line in data[start:end].split(b"\n"):
        line_end = min(end, start + len(line) + 1)
        if line.startswith(b'{"'):
            if plain_start < start and _may_hold_exception(data, plain_start, start):
                yield plain_start, plain_start, start
            if _may_hold_exception(data, start, line_end):
                yield start if _DISCARD.search(line) else line.translate(None, _HEX_DIGITS), start, line_end
            plain_start = line_end
        start = line_end
    if _may_hold_exception(data, plain_start, end):
        yield plain_start, plain_start, end


def _may_hold_exception(data: bytes, start: int, end: int) -> bool:
    def has_any(hints: tuple[bytes, ...]) -> bool:
        return any(data.find(hint, start, end) >= 0 for hint in hints)

    return has_any(_HINTS) or (has_any(_JSON_STARTS) and has_any(_JSON_HINTS))


def _traces(data: bytes, start: int, end: int) -> Iterator[_Trace]:
    """Yield the stack traces of the JVM, .NET, Node.js and Python whose lines have no prefix."""
    known: dict[bytes, bytes] = {}  # the latest frames, by their start. Comparing them is faster than looking for their end.
    while first := _FIRST_FRAME.search(data, start, end):
        is_python = first[1] is not None
        shape: list[bytes] = []
        position = first.start()
        while True:
            key = data[position : position + _KEY_BYTES]
            frames = known.get(key, b"")
            if not (data.startswith(frames, position, end) and _UNINDENTED.match(data, position + len(frames), end)):
                after = _UNINDENTED.search(data, position, end)
                frames = known[key] = data[position : end if after is None else after.start()]
            frames_end = position + len(frames)
            shape.append(frames)
            link = (_PYTHON_END if is_python else _JAVA_CAUSE).match(data, frames_end, end)
            position = frames_end if link is None else link.end()
            if link is not None:
                shape.append(link[1])
            if link is None or (is_python and link[2] is None):
                break
        start = min(end, position + 1)
        yield _Trace(first.start(), start, tuple(shape))
