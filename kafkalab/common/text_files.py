"""Handles the text encodings that editors, PowerShell and spreadsheets produce."""

import codecs
import io
import json
from collections.abc import Iterable, Iterator
from typing import Final

_MARKS: Final = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
    (codecs.BOM_UTF8, "utf-8-sig"),
)


def encoding_of(head: bytes, otherwise: str = "utf-8") -> str:
    """Detect a file's encoding from its first four bytes."""
    for mark, encoding in _MARKS:
        if head.startswith(mark):
            return encoding
    zeros = [index for index, byte in enumerate(head[:4]) if byte == 0]
    return "utf-16-le" if zeros == [1, 3] else "utf-16-be" if zeros == [0, 2] else otherwise


def decode_text(data: bytes, errors: str = "strict") -> str:
    """Decode a text file, removing any byte order mark and normalizing line endings to ``\\n``.

    :raises UnicodeDecodeError: if the data is not valid UTF-8, UTF-16 or UTF-32.
    """
    # json.detect_encoding treats a single zero byte as a sign of UTF-16. That is fine here, because the input is known to be text.
    # encoding_of has to be stricter, because its input may be binary.
    return data.decode(json.detect_encoding(data), errors).replace("\r\n", "\n").replace("\r", "\n")


def as_utf8(data: bytes) -> bytes:
    """Convert Unicode text to UTF-8 without a byte order mark. Any other data, such as a binary file, is returned unchanged."""
    try:
        return data.decode(encoding_of(data)).encode()
    except UnicodeDecodeError:
        return data


def input_lines(stream: Iterable[str]) -> Iterator[str]:
    """Yield the lines of stdin, which may be redirected from a text file. Must be called before anything else reads from the stream."""
    if isinstance(stream, io.TextIOWrapper) and isinstance(stream.buffer, io.BufferedReader) and not stream.isatty():
        stream.reconfigure(encoding=encoding_of(stream.buffer.peek(4), stream.encoding), errors="replace", newline=None)
    # Do not use "yield from", which would close stdin when the caller stops early.
    for line in stream:  # noqa: UP028
        yield line
