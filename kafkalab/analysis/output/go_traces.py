"""Reads Go's panics and fatal errors, and the stacks that programs log with an error."""

import re
from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.output.frames import Frame
from kafkalab.analysis.output.log_lines import reports_failure, starts_entry
from kafkalab.analysis.output.trace import Cause, Step, Trace

POSITION: Final = re.compile(
    r"(?:\t|(?<! ) {2,}+)([^\t:]{1,500}+(?::[^\t:]{1,500}+)?)(?:(?<=\.go)|(?<=\.s)|(?<=>)):(\d{1,9})(?: \+0x\w++)?(?: fp=.*+)?$"
)

_FUNCTION: Final = re.compile(r"created by \S++(?: in goroutine \d++)?|[^\s(]++(?:\(\*?[^\s()]++\)\.[^\s(]++)?(?:\([^()]*+\))?")
_GOROUTINE: Final = re.compile(r"goroutine \d++ (?:\w++=\S++ )*+\[[^\]]*+\]:$|^runtime stack:$")
_CRASH: Final = re.compile(r"(panic|fatal error): (.*+)")
_RECOVERED: Final = re.compile(r" \[recovered[^\]]*+\]$")
_ERROR_FIELD: Final = re.compile(r'\b(?:error|err|panic)(?:": ?|=)"((?:[^"\\]|\\.)*+)"')
_LOG_TIME: Final = re.compile(r"^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(?:\.\d++)? ")
_STACK_LABEL: Final = re.compile(r"\bstack(?: ?trace)?(?: from panic)?[:=] ?\"?$", re.IGNORECASE)


def is_function(line: str) -> bool:
    text = line.strip()
    return ("." in text or text.startswith("panic")) and _FUNCTION.fullmatch(text) is not None


class GoTrace(Trace):
    """A frame has two lines: the function, and then its position. The last line before the first position is its function."""

    def __init__(self, before: Sequence[str]) -> None:
        super().__init__("go")
        self._cause = Cause()
        self._first_function = before[-1]
        self._has_crashed = False
        self._has_panicked = False
        self._goroutines = 0
        self._read_heading(before[:-1])

    def _read_heading(self, above: Sequence[str]) -> None:
        lines = list(above)
        goroutine = _GOROUTINE.search(lines[-1]) if lines else None
        if goroutine:
            self._goroutines = int(goroutine[0].startswith("goroutine"))
            lines[-1] = lines[-1][: goroutine.start()]
        start = self._read_crash(lines) if goroutine else None
        if start is None:
            start = self._read_log_line(lines, has_goroutine=goroutine is not None)
        self.heading_lines = len(above) - start + 1
        self._add_text(above[start:])

    def _is_caught(self, root: Cause) -> bool:
        return not self._has_crashed

    def _read_crash(self, lines: Sequence[str]) -> int | None:
        for index in reversed(range(len(lines))):
            if crash := _CRASH.match(lines[index]):
                self._has_crashed = True
                self._cause = Cause(crash[1], _RECOVERED.sub("", crash[2]))
                self._note_positions(self._cause.message)
                return index
            if starts_entry(lines[index]) and index < len(lines) - 4:
                break
        return None

    def _read_log_line(self, lines: Sequence[str], *, has_goroutine: bool) -> int:
        for index in reversed(range(max(0, len(lines) - 3), len(lines))):
            text = _STACK_LABEL.sub("", _LOG_TIME.sub("", lines[index]).rstrip()).strip(" \t,")
            if not text:
                continue
            self.log_line = text
            error = _ERROR_FIELD.search(text)
            # A dump of goroutines is not an error. Other stacks are printed only for errors, or by zap for a warning.
            is_error = reports_failure(text) or not (has_goroutine or starts_entry(text))
            self._cause = Cause("error" if is_error else "", error[1] if error else text)
            return index
        return max(0, len(lines) - 1)

    def read(self, line: str, undecided: Sequence[str]) -> Step:
        content = line.strip()
        position = POSITION.match(line)
        function = self._first_function or (undecided[-1] if undecided else "")
        if position and function:
            self._first_function = ""
            self._add_text([function])
            self._add_frame(Frame(position[1].strip(), int(position[2]), _function_name(function)), line)
            return Step.TAKEN
        if any(text.strip() for text in undecided):
            return Step.ENDED
        if self._has_crashed and _GOROUTINE.match(content):
            self._goroutines += 1
        elif not (content.startswith("...") and content.endswith("elided...")):
            # After an empty line, a function starts another stack.
            return Step.UNDECIDED if not content or (is_function(content) and not undecided) else Step.ENDED
        self._add_text([*undecided, line])
        return Step.TAKEN

    def _add_frame(self, frame: Frame, line: str) -> None:
        if self._goroutines > 1 or frame.function.startswith("created by "):
            self._text.add(line)
            return
        if frame.function in ("panic", "runtime.gopanic"):
            # The frames so far belong to the deferred function that has recovered.
            self._has_panicked = True
            self._cause.frames.clear()
        self._add_outer_frame(self._cause, frame, line)

    def _root(self) -> Cause | None:
        if self._has_panicked and not self._has_crashed:
            self._cause.type = "panic"
            self._cause.message = self._cause.message.removeprefix("panic: ")
        return self._cause if self._cause.type else None


def _function_name(line: str) -> str:
    text = line.strip()
    return text.rpartition("(")[0] if text.endswith(")") else text
