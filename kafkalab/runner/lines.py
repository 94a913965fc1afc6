"""Splits a program's bytes into lines of plain text."""

import codecs
import re
from typing import Final

from kafkalab.analysis.telemetry.runs import LINE_LENGTH_MAX, OutputLine, Stream
from kafkalab.runner.buffer import BufferedOutput, Chunk
from kafkalab.runner.code_pages import decode_legacy, system_encodings

LINE_BYTES_MAX: Final = 64_000
"""A longer line keeps only its start and its end."""
LINES_MAX: Final = 5_000
"""How many lines are read at a time. Earlier ones are left out."""
_CONTROLS: Final = re.compile(
    r"\x1b\[[0-?]*[ -/]*[@-~]"  # Colors and cursor movements
    r"|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)?"  # Window titles and links
    r"|\x1b[ -/]*[0-~]"
    r"|[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ufeff]"
)
_ECHOED_INTERRUPTS: Final = re.compile(r"\A(?:\^C)+")
"""A terminal echoes Ctrl+C without a line break, so it would hide how the program's next line begins."""
_UTF8_CONTINUATIONS: Final = bytes(range(0x80, 0xC0))


class LineSplitter:
    """Turns one stream's bytes into lines, without color codes and overwritten progress bars.

    :param encodings: the candidates for a line that is not valid UTF-8. The default is the system's.
    """

    def __init__(self, stream: Stream, *encodings: str) -> None:
        self._stream: Final = stream
        self._encodings = encodings or system_encodings()
        self._pending = b""
        self._pending_ms = 0.0
        self._omitted_bytes = 0
        self._is_tail = False
        """Whether the start of the pending line is missing."""
        self._was_flushed = False

    def split(self, output: BufferedOutput) -> list[OutputLine]:
        """Return the lines that the output completes."""
        omitted_bytes, chunks = _latest_lines(output)
        lines: list[OutputLine] = []
        if omitted_bytes:
            self._omitted_bytes += len(self._pending) + omitted_bytes
            self._pending = b""
            self._is_tail = True
        for chunk in chunks:
            *complete, rest = chunk.data.split(b"\n")
            for piece in complete:
                self._extend(piece, chunk.at_ms, lines)
                line = self._take_line()
                # The line break after a prompt is not an empty line.
                if line.text or line.omitted_bytes or not self._was_flushed:
                    lines.append(line)
                self._is_tail = False
                self._was_flushed = False
            self._extend(rest, chunk.at_ms, lines)
        return lines

    def skip_lines(self, size_bytes: int) -> None:
        """Note that some whole lines are left out."""
        self._omitted_bytes += size_bytes

    def flush(self) -> list[OutputLine]:
        """Return the text after the last line break, such as a prompt."""
        if not self._pending:
            return []
        line = self._take_line()
        self._is_tail = False
        self._was_flushed = True
        return [line] if line.text or line.omitted_bytes else []

    def _extend(self, piece: bytes, at_ms: float, lines: list[OutputLine]) -> None:
        if not self._pending or self._is_tail:
            self._pending_ms = at_ms
        pending = self._pending + piece
        if (overwritten := pending.rstrip(b"\r").rfind(b"\r")) >= 0 and self._decoded(pending[overwritten + 1 :]).strip():
            pending = pending[overwritten + 1 :]
            self._is_tail = False
        if len(pending) > LINE_BYTES_MAX and not self._is_tail:
            self._pending = pending[:LINE_BYTES_MAX]
            self._is_tail = True
            lines.append(self._take_line())
            pending = pending[LINE_BYTES_MAX:]
        if self._is_tail:
            self._omitted_bytes += max(0, len(pending) - LINE_LENGTH_MAX)
            pending = pending[-LINE_LENGTH_MAX:]
        self._pending = pending

    def _take_line(self) -> OutputLine:
        line = OutputLine(self._pending_ms, self._decoded(self._pending), self._stream, self._omitted_bytes)
        self._pending = b""
        self._omitted_bytes = 0
        return line

    def _decoded(self, data: bytes) -> str:
        try:
            # A line that was cut may start or end inside a character.
            text = codecs.utf_8_decode(data.lstrip(_UTF8_CONTINUATIONS), "strict", False)[0] if self._is_tail else data.decode()
        except UnicodeDecodeError:
            text = decode_legacy(data, self._encodings)
        if not text.isprintable():
            text = _CONTROLS.sub("", text).replace("\r", "")
        return _ECHOED_INTERRUPTS.sub("", text) if text.startswith("^C") else text


def _latest_lines(output: BufferedOutput) -> BufferedOutput:
    """Leave out what comes before the last :data:`LINES_MAX` line breaks."""
    allowed = LINES_MAX
    for index in reversed(range(len(output.chunks))):
        at_ms, data = output.chunks[index]
        if (count := data.count(b"\n")) > allowed:
            start = len(data.rsplit(b"\n", allowed + 1)[0])
            omitted_bytes = output.omitted_bytes + sum(len(chunk.data) for chunk in output.chunks[:index]) + start
            return BufferedOutput(omitted_bytes, [Chunk(at_ms, data[start:]), *output.chunks[index + 1 :]])
        allowed -= count
    return output
