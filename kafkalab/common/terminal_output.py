"""Escapes control characters in everything that this process writes to stdout and stderr as text.

Client ids, names, records and error messages come from outside, and could otherwise send commands to the user's terminal. An entry point
calls :func:`escape_output`, so the code that prints does not have to escape anything. Child processes write to the descriptors directly,
and are not affected.

Tabs and line breaks pass. Where they would break a table or forge a line, use :func:`~kafkalab.common.texts.one_line`.
"""

import io
import re
import sys
import traceback
from collections.abc import Iterable
from typing import Any, Final, TextIO

_CONTROLS: Final = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]|\r(?!\n)")


def escape_controls(text: str) -> str:
    """Replace C0 and C1 controls, DEL and bidirectional overrides with escape sequences. JSON stays valid and keeps its values."""
    return _CONTROLS.sub(_escape, text)


def _escape(control: re.Match[str]) -> str:
    # JSON never contains a raw C0 control. It may contain the others in a string, so they get the form that JSON understands.
    return ascii(control[0])[1:-1] if control[0] < " " else f"\\u{ord(control[0]):04x}"


class _EscapingStream:
    """A text stream that escapes what it is given.

    It has no ``buffer``, because Typer would write to that instead on a Windows console.
    """

    def __init__(self, target: TextIO) -> None:
        self.target = target

    def write(self, text: str) -> int:
        self.target.write(escape_controls(text))
        return len(text)

    def writelines(self, lines: Iterable[str]) -> None:
        for line in lines:
            self.write(line)

    def __getattr__(self, name: str) -> Any:
        if name == "buffer":
            raise AttributeError("To write bytes, use unescaped(stream).buffer")
        return getattr(self.target, name)


def escape_output(*, only_on_terminal: bool = False) -> None:
    """Escape the text that is written to stdout and stderr from now on. This replaces the effect of an earlier call.

    :param only_on_terminal: leave files and pipes unchanged, as Kafka's tools do. Otherwise they are escaped too, because they often end in
        a terminal or a CI log.
    """
    if isinstance(stdout := unescaped(sys.stdout), io.TextIOWrapper):
        # Replace unencodable characters, because Windows code pages do not include some characters, such as the ellipsis.
        stdout.reconfigure(errors="replace")
    for name in ("stdout", "stderr"):
        # An app that was launched from the desktop may have no streams.
        if (stream := unescaped(getattr(sys, name))) is not None:
            setattr(sys, name, stream if only_on_terminal and not stream.isatty() else _EscapingStream(stream))
    if sys.stderr is not None and sys.stderr.isatty():
        # The default hook colors a traceback, and the color codes would be escaped too.
        sys.excepthook = traceback.print_exception


def unescaped(stream: TextIO) -> TextIO:
    """Return the stream behind stdout or stderr. Use it only for KafkaLab's own colors and cursor movements, and for raw record bytes."""
    return stream.target if isinstance(stream, _EscapingStream) else stream


def write_utf8(text: str, *, only_on_terminal: bool = False) -> None:
    """Write a document such as JSON to stdout, in UTF-8 regardless of the stream's encoding. The caller flushes stdout."""
    stdout = unescaped(sys.stdout)
    if not only_on_terminal or stdout.isatty():
        text = escape_controls(text)
    stdout.buffer.write(text.encode(errors="backslashreplace"))
