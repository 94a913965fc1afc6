"""Reads the stack traces of the JVM, .NET and Node.js, which have a heading and then frames that start with ``at``."""

import re
from abc import abstractmethod
from collections.abc import Sequence
from typing import ClassVar, Final

from kafkalab.analysis.output.frames import Frame, dotnet_frame, java_frame, node_frame, node_path
from kafkalab.analysis.output.headings import Heading, find_heading, parse_heading
from kafkalab.analysis.output.log_lines import indentation, starts_entry
from kafkalab.analysis.output.trace import FRAMES_MAX, Cause, Step, Trace
from kafkalab.analysis.telemetry.evidence import Language

_CAUSED_BY: Final = re.compile(r"[Cc]aused by: (?:<#\w++> )?")
_OMITTED_FRAMES: Final = re.compile(r"\.\.\. ?\d++ |\.\.\.$")


class AtTrace(Trace):
    LANGUAGE: ClassVar[Language]

    def __init__(self, before: Sequence[str]) -> None:
        super().__init__(self.LANGUAGE)
        self._cause = Cause()
        """The innermost exception so far."""
        self._wrapper_frames: list[Frame] = []
        self._open: Cause | None = None
        """The exception whose message may continue, since no frame has followed it yet."""
        self._uncaught_heading: Heading | None = None
        if found := find_heading(before, self.LANGUAGE):
            index, heading = found
            self._read_heading(before, index, heading)

    @staticmethod
    @abstractmethod
    def parse_frame(text_line: str) -> Frame | None:
        """Return the frame in a line, or None if the line is not a frame in this language."""

    def _read_heading(self, before: Sequence[str], index: int, heading: Heading) -> None:
        self.heading_lines = len(before) - index
        self._start_cause(heading, before[index])
        self._extend_message(self._cause, before[index + 1 :])
        self._find_log_line(before[:index], heading)

    def _find_log_line(self, above: Sequence[str], heading: Heading) -> None:
        if heading.is_uncaught:
            self._uncaught_heading = heading
            return
        # Spring Boot leaves an empty line between a log line and its exception.
        nearest = [line for line in above[-2:] if line.strip()]
        self.log_line = heading.lead or (nearest[-1] if nearest else "")

    def _is_caught(self, root: Cause) -> bool:
        return self._uncaught_heading is None

    def _ends_thread(self) -> bool:
        return self._uncaught_heading is not None and self._uncaught_heading.thread not in ("", "main")

    def _start_cause(self, heading: Heading, line: str) -> None:
        self._wrapper_frames = (self._cause.frames + self._wrapper_frames)[:FRAMES_MAX]
        outer = self._cause
        self._cause = Cause(heading.type, heading.message)
        self._cause.wrapper = outer.as_wrapper_of(self._cause) or outer.wrapper
        self._open = self._cause
        self._note_positions(heading.message)
        self._text.add(line, is_key=True)

    def _take_undecided(self, undecided: Sequence[str]) -> bool:
        """Takes the lines before a frame. Returns False if they are the heading of another stack trace."""
        if self._open is not None:
            self._extend_message(self._open, undecided)
            self._open = None
            return True
        return not any(line.strip() for line in undecided)

    def _read_other(self, line: str) -> Step:
        may_continue = not line.strip() or (self._open is not None and not starts_entry(line))
        return Step.UNDECIDED if may_continue else Step.ENDED

    def _root(self) -> Cause | None:
        if not self._cause.type:
            return None
        return Cause(self._cause.type, self._cause.message, self._cause.frames + self._wrapper_frames, self._cause.wrapper)


class JavaTrace(AtTrace):
    LANGUAGE = "java"
    parse_frame = staticmethod(java_frame)

    def __init__(self, before: Sequence[str]) -> None:
        super().__init__(before)
        self._suppressed_indentation: int | None = None

    def read(self, line: str, undecided: Sequence[str]) -> Step:
        content = line.strip()
        frame = java_frame(content)
        caused_by = _CAUSED_BY.match(content)
        is_marker = content.startswith(("Suppressed: ", "Wrapped by: ", "Original Stack Trace:", "[CIRCULAR")) or bool(
            _OMITTED_FRAMES.match(content)
        )
        # A frame in an unknown form, such as a script's, does not end the stack trace.
        is_odd_frame = line.startswith("\tat ") and self._open is None
        if not (frame or caused_by or is_marker or is_odd_frame):
            return self._read_other(line)
        if not self._take_undecided(undecided):
            return Step.ENDED
        if self._suppressed_indentation is not None and caused_by and indentation(line) < self._suppressed_indentation:
            self._suppressed_indentation = None
        is_suppressed = self._suppressed_indentation is not None
        heading = parse_heading(content[caused_by.end() :]) if caused_by else None
        if heading and not is_suppressed:
            self._start_cause(heading, line)
        elif frame and not is_suppressed:
            self._add_outer_frame(self._cause, frame, line)
        else:
            self._read_aside(line, content)
        return Step.TAKEN

    def _read_aside(self, line: str, content: str) -> None:
        self._text.add(line)
        if content.startswith(("Suppressed: ", "Wrapped by: ", "Caused by: ")):
            self._open = Cause()
        if content.startswith("Suppressed: ") and self._suppressed_indentation is None:
            self._suppressed_indentation = max(1, indentation(line))
        elif content.startswith("Original Stack Trace:"):
            # Reactor moves an exception's frames into a suppressed one.
            self._suppressed_indentation = None

    def _root(self) -> Cause | None:
        root = super()._root()
        if root is not None and root.message == "null":
            # Logback prints this for an exception without a message.
            root.message = ""
        return root


class DotnetTrace(AtTrace):
    """The headings come first, outermost first. The frames of all exceptions follow, innermost first."""

    LANGUAGE = "dotnet"
    parse_frame = staticmethod(dotnet_frame)

    def _read_heading(self, before: Sequence[str], index: int, heading: Heading) -> None:
        first = index
        outermost = heading
        while before[first].lstrip().startswith("---> ") and (outer := find_heading(before[:first], "dotnet")):
            first, outermost = outer
            if not self._cause.type:
                self._cause = Cause(outermost.type, outermost.message)
        for line in before[first:index]:
            self._note_positions(line)
            self._text.add(line)
        # .NET Framework prints all headings in one line.
        self._note_positions(heading.message)
        outer_messages, arrow, inner = heading.message.rpartition(" ---> ")
        root = parse_heading(inner) if arrow else None
        if root is not None and not self._cause.type:
            self._cause = Cause(heading.type, outer_messages.partition(" ---> ")[0])
        super()._read_heading(before, index, root or heading)
        self.heading_lines = len(before) - first
        self.log_line = ""
        self._find_log_line(before[:first], outermost)
        # The console logger prints the level and the message in separate lines.
        if self.log_line.startswith(" ") and first >= 2 and starts_entry(before[first - 2]):
            self.log_line = before[first - 2] + self.log_line

    def read(self, line: str, undecided: Sequence[str]) -> Step:
        content = line.strip()
        frame = dotnet_frame(content)
        if frame is None and not content.startswith(("--- End of ", "End of inner exception", "---> (Inner Exception", "<---")):
            return self._read_other(line)
        if not self._take_undecided(undecided):
            return Step.ENDED
        if frame:
            self._add_outer_frame(self._cause, frame, line)
        else:
            self._text.add(line)
        if content.startswith("--->"):
            self._open = Cause()
        return Step.TAKEN


_NODE_CAUSE: Final = re.compile(r"(?:\[cause\]|cause|originalError|original|parent|[Cc]aused [Bb]y): \[?(?=[\w$]++(?: \[\w++\])?: )")
_NODE_EXCERPT: Final = re.compile(r"(\S.*):(\d{1,9})")


class NodeTrace(AtTrace):
    LANGUAGE = "node"
    parse_frame = staticmethod(node_frame)

    def __init__(self, before: Sequence[str]) -> None:
        self._excerpt_frames: list[Frame] = []
        super().__init__(before)
        self._is_in_properties = False
        self._is_in_other_error = False
        self._expects_first_member = False
        self._frame_indentation = 0

    def _read_heading(self, before: Sequence[str], index: int, heading: Heading) -> None:
        # An uncaught error follows an excerpt: its position, its source line and a caret. A syntax error has no other own frame.
        above = [line for line in before[max(0, index - 5) : index] if line.strip()]
        has_excerpt = len(above) >= 3 and set(above[-1].strip()) == {"^"}
        position = _NODE_EXCERPT.fullmatch(above[-3]) if has_excerpt else None
        if position:
            self._excerpt_frames = [Frame(node_path(position[1]), int(position[2]), "")]
            self._add_text([*above[-3:], ""])
        super()._read_heading(before, index, heading._replace(is_uncaught=has_excerpt))

    def read(self, line: str, undecided: Sequence[str]) -> Step:
        content = line.strip()
        frame = node_frame(content)
        if frame or _OMITTED_FRAMES.match(content):
            return self._read_frame(line, frame, undecided)
        if heading := self._inner_heading(content):
            self._expects_first_member = False
            self._is_in_other_error = False
            self._start_cause(heading, line)
            return Step.TAKEN
        if not self._is_in_properties or not content:
            return self._read_other(line)
        # Frames are indented by four spaces more than the brace that closes the properties.
        is_outside = indentation(line) <= max(0, self._frame_indentation - 4)
        if is_outside and not content.startswith("}"):
            return self._read_other(line)
        if self._open is not None and not is_outside and not content.startswith(("}", "]")):
            return Step.UNDECIDED
        self._add_text([*undecided, line])
        self._open = None
        self._is_in_properties = not is_outside
        self._is_in_other_error = True
        self._expects_first_member = content == "[errors]: ["
        return Step.TAKEN

    def _inner_heading(self, content: str) -> Heading | None:
        if self._expects_first_member:
            return parse_heading(content)
        marker = _NODE_CAUSE.match(content)
        if marker and (self._is_in_properties or _CAUSED_BY.match(content)):
            return parse_heading(content[marker.end() :])
        return None

    def _read_frame(self, line: str, frame: Frame | None, undecided: Sequence[str]) -> Step:
        if not self._take_undecided(undecided):
            return Step.ENDED
        if frame and not self._is_in_other_error:
            self._add_outer_frame(self._cause, frame, line)
        else:
            self._text.add(line)
        if line.endswith(" {") and not self._is_in_properties:
            self._is_in_properties = True
            self._frame_indentation = indentation(line)
        return Step.TAKEN

    def _root(self) -> Cause | None:
        root = super()._root()
        if root is not None:
            root.frames += self._excerpt_frames
        return root
