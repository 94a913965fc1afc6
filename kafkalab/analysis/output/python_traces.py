"""Reads Python's tracebacks, including those of exception groups, loguru and Rich."""

import re
from collections.abc import Sequence
from typing import Final

from kafkalab.analysis.output.deferred import UNAWAITED_TASK
from kafkalab.analysis.output.frames import Frame, is_own_line
from kafkalab.analysis.output.log_lines import reports_failure, starts_entry
from kafkalab.analysis.output.trace import Cause, Step, Trace

FRAME: Final = re.compile(r'File "([^"]++)", line (\d{1,9})(?:, in (.++))?$|│ ([^\s│:]++(?::[^\s│:]++)?):(\d{1,9}) in (\S++) *+│$')
MARGIN: Final = " \t|>"
"""The characters before a frame. Exception groups have bars there, and loguru marks one frame with an arrow."""

_HEADING: Final = "Traceback (most recent call last)"
_DIRECT_CAUSE: Final = "The above exception was the direct cause"
_DURING_HANDLING: Final = "During handling of the above exception"
_IN_INTERPRETER: Final = "Uncaught in the interpreter:"
_LAZY_IMPORT: Final = re.compile(r"lazy import of '[^']++' raised an exception during resolution")
_EXCEPTION: Final = re.compile(r"([^\W\d][\w.<>]*+)(?:: ?(.*+))?")
_GROUP_RULE: Final = re.compile(r"(\+-)?\+-{8,}+(?: (?:\d++|\.\.\.) -++)?")
_GROUP_MARGIN: Final = re.compile(r"^ ++\| ?")
_DETAIL: Final = re.compile(
    r"(?:DETAIL|HINT|CONTEXT|LINE \d++): |\[(?:SQL|parameters): |\(Background on |Failed validating |On instance"
    r"|when serializing "
)
_LAZY_IMPORT_PLACE: Final = re.compile(r"lazy import of '[^']++' declared in ")
_VALIDATION: Final = re.compile(r"\d++ validation errors? for ")
_THREAD_STARTS: Final = ("_bootstrap", "_bootstrap_inner")
_OUTERMOST_FUNCTIONS: Final = ("<module>", "_run_module_as_main", *_THREAD_STARTS)
CTRL_C: Final = "KeyboardInterrupt"
INTERRUPTIONS: Final = (CTRL_C, "BdbQuit", "bdb.BdbQuit")
"""These end a program on request, and are not failures."""


def python_frame(text: str) -> Frame | None:
    found = FRAME.match(text)
    if found is None:
        return None
    return Frame(found[1] or found[4], int(found[2] or found[5]), found[3] or found[6] or "")


def is_lazy_import_note(exception_type: str, message: str) -> bool:
    """Whether an exception only shows where a failed lazy import was declared. Python attaches it to the real one as its cause."""
    # Rich wraps a long message.
    return exception_type == "ImportError" and _LAZY_IMPORT.match(" ".join(message.split())) is not None


def _without_margin(lines: Sequence[str]) -> list[str]:
    return [_GROUP_MARGIN.sub("", line) for line in lines]


class PythonTrace(Trace):
    def __init__(self, before: Sequence[str]) -> None:
        super().__init__("python")
        self._chain: Cause | None = None
        """The root cause of the exceptions that are complete."""
        self._outer_frames: list[Frame] = []
        """The frames of the group, or of the call into another interpreter, that the exception came from."""
        self._current = Cause()
        self._link = ""
        """How the current exception follows from the one before it."""
        self._frame_indentation = 0
        self._first_function = ""
        """The outermost function of the latest traceback."""
        self._handler = ""
        """The function that has caught the exception before the current one."""
        self._ends_in_raise = False
        self._last_frame = Frame("", 0, "")
        self._frame_count = 0
        self._is_in_group = False
        self._type_in_interpreter = ""
        """While the tracebacks of another interpreter are being read, the type that ends them."""
        self._is_skipping_members = False
        self._has_heading = False
        self._read_heading(before)

    def _read_heading(self, before: Sequence[str]) -> None:
        lines = list(before)
        while lines and not lines[-1].strip():
            lines.pop()
        if not lines or _HEADING not in lines[-1]:
            return
        self._has_heading = True
        self.heading_lines = len(before) - len(lines) + 1
        heading = lines.pop()
        if lines and lines[-1].startswith(UNAWAITED_TASK):
            self._text.add(lines[-1])
        self._text.add(heading)
        lead = heading.partition(_HEADING)[0].removesuffix("Exception Group ").strip(" +|╭─")
        self.log_line = lead or (lines[-1] if lines else "")

    def read(self, line: str, undecided: Sequence[str]) -> Step:
        content = line.lstrip(MARGIN).rstrip()
        if not content:
            return Step.UNDECIDED
        margin = line[: len(line) - len(line.lstrip(MARGIN))]
        if rule := _GROUP_RULE.fullmatch(content):
            self._read_group_rule(is_first=bool(rule[1]))
        elif self._is_skipping_members and "|" in margin:
            pass
        elif content.startswith((_DIRECT_CAUSE, _DURING_HANDLING)):
            return self._read_link(line, content, undecided)
        elif self._is_skipping_members:
            return Step.ENDED
        elif content == _IN_INTERPRETER and self._current.type.endswith("ExecutionFailed"):
            self._enter_interpreter(line)
            return Step.TAKEN
        elif self._current.type:
            return self._read_message(line, content, undecided)
        else:
            return self._read_stack(line, content, len(margin))
        self._text.add(line)
        return Step.TAKEN

    def _read_stack(self, line: str, content: str, indentation: int) -> Step:
        if frame := python_frame(content):
            self._add_frame(frame, line)
            self._frame_indentation = indentation
        elif _HEADING in content:
            if self._frame_count:
                return Step.ENDED
            self._text.add(line)
        elif self._frame_count and (indentation > self._frame_indentation or content.startswith(("[Previous line", "│", "╰"))):
            self._ends_in_raise |= content.startswith("raise ")
            self._text.add(line)
        elif not starts_entry(content) and (found := _EXCEPTION.fullmatch(content)) and self._is_type(found[1]):
            self._current.type = found[1]
            self._current.message = found[2] or ""
            self._note_positions(self._current.message)
            self._text.add(line, is_key=True)
        else:
            # Another thread may have printed this line.
            return Step.UNDECIDED if self._has_heading else Step.ENDED
        return Step.TAKEN

    def _is_type(self, name: str) -> bool:
        # Without a heading, this is a syntax error, a traceback whose start was left out, or only a printed stack.
        if not self._has_heading:
            return name.endswith(("Error", "Exception"))
        return "." in name or not name.islower()

    def _add_frame(self, frame: Frame, line: str) -> None:
        # Loguru also prints the frames outside the handler, and marks the one that has caught the exception.
        is_outermost = not self._frame_count or line.startswith(">")
        if is_outermost and not self._is_in_group and not self._type_in_interpreter:
            self._first_function = frame.function
        self._frame_count += 1
        self._ends_in_raise = False
        self._last_frame = frame
        is_own = is_own_line(frame, "python")
        if is_own:
            self._current.frames = [frame]
        self._text.add(line, is_key=is_own)

    def _read_message(self, line: str, content: str, undecided: Sequence[str]) -> Step:
        """Nothing marks the end of a message, so a line counts only if its form shows that it continues one."""
        if _HEADING in content or starts_entry(line) or python_frame(content):
            return Step.ENDED
        is_indented = line.startswith((" ", "\t"))
        between = [text for text in undecided if text.strip(MARGIN)]
        if not between and _LAZY_IMPORT_PLACE.match(content):
            self._add_text([*undecided, line])
            return Step.TAKEN
        follows_field_name = len(between) == 1 and " " not in between[0].strip() and bool(_VALIDATION.match(self._current.message))
        if (is_indented and follows_field_name) or (not between and (is_indented or _DETAIL.match(content))):
            self._extend_message(self._current, _without_margin([*undecided, line]))
            return Step.TAKEN
        return Step.UNDECIDED

    def _read_link(self, line: str, content: str, undecided: Sequence[str]) -> Step:
        self._extend_message(self._current, _without_margin(undecided))
        self._complete_current()
        self._link = content
        self._has_heading = True
        self._is_skipping_members = False
        self._is_in_group &= bool(_GROUP_MARGIN.match(line))
        if not self._is_in_group and not self._type_in_interpreter:
            self._add_outer_frames()
        self._add_text([line, ""])
        return Step.TAKEN

    def _enter_interpreter(self, line: str) -> None:
        """``ExecutionFailed`` only quotes an exception of another interpreter, whose traceback follows it."""
        quoted_type = self._current.message.partition(":")[0]
        self._descend()
        self._type_in_interpreter = quoted_type.rpartition(".")[2]
        self._add_text(["", line, ""])

    def _read_group_rule(self, *, is_first: bool) -> None:
        """The first member of a group is its cause: in a task group, the others often fail because of it."""
        if is_first and not self._is_skipping_members:
            self._descend()
            self._is_in_group = True
        else:
            self._is_skipping_members = True

    def _descend(self) -> None:
        """Replace the current exception with the one that it contains, which comes next."""
        self._outer_frames = self._current.frames or self._outer_frames
        self._complete_current()
        self._chain = None
        self._link = ""

    def _add_outer_frames(self) -> None:
        if self._chain is not None:
            self._chain.frames += self._outer_frames
        self._outer_frames = []

    def _complete_current(self) -> None:
        if self._current.type.rpartition(".")[2] == self._type_in_interpreter:
            self._type_in_interpreter = ""
        if self._current.type:
            self._chain = self._joined(self._chain, self._current) if self._chain else self._current
        self._handler = self._first_function
        self._current = Cause()
        self._frame_count = 0
        self._ends_in_raise = False

    def _joined(self, first: Cause, second: Cause) -> Cause:
        """The exception that describes two chained ones."""
        if is_lazy_import_note(first.type, first.message):
            return Cause(second.type, second.message, second.frames or first.frames)
        # "During handling" does not say that the first exception caused the second. Often the first was expected, like a cache miss,
        # so the second counts. But a handler that itself raises has made a wrapper without "from". That matters only if the
        # application is involved, since libraries hide their internal exceptions in this way.
        is_rethrown = self._ends_in_raise and self._last_frame.function == self._handler
        involves_application = bool(first.frames) or is_own_line(self._last_frame, "python")
        is_wrapper = self._link.startswith(_DIRECT_CAUSE) or (is_rethrown and involves_application)
        # A timeout or Ctrl+C cancels its task. The cancellation has the line that waited, and the second exception has the reason.
        is_cancelled = first.type.endswith("CancelledError")
        if second.type in INTERRUPTIONS:
            return Cause(second.type, second.message, first.frames or second.frames) if is_cancelled else second
        if not is_wrapper:
            return second
        named = second if is_cancelled else first
        return Cause(named.type, named.message, first.frames or second.frames, first.wrapper or second.as_wrapper_of(named))

    def _root(self) -> Cause | None:
        self._complete_current()
        self._add_outer_frames()
        return self._chain

    def _is_caught(self, root: Cause) -> bool:
        # A traceback starts at the frame that has caught the exception. If that is the module's, only a log line shows it.
        if not self._has_heading or self._ends_thread():
            return False
        return self._first_function not in ("", *_OUTERMOST_FUNCTIONS) or reports_failure(self.log_line)

    def _ends_thread(self) -> bool:
        return self._first_function in _THREAD_STARTS

    def _owns_log_line(self, root: Cause) -> bool:
        # An uncaught exception looks like a logged one, but the line before it may be about an earlier record.
        may_be_uncaught = self._first_function in _OUTERMOST_FUNCTIONS
        is_quoted = root.type in self.log_line or (len(root.message) > 2 and root.message in self.log_line)
        return (is_quoted or not may_be_uncaught) and super()._owns_log_line(root)
