"""Parses lines of text into records. It supports the same properties as Kafka's ``LineMessageReader``."""

import codecs
import io
import itertools
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final

from kafkalab.cli.tools.clients.options import is_true, regular_expression
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.java import split
from kafkalab.common.text_files import encoding_of

Headers = list[tuple[str, bytes | None]]

_SEPARATORS: Final = {"key.separator": "\t", "headers.delimiter": "\t", "headers.separator": ",", "headers.key.separator": ":"}
PROPERTIES: Final = (*_SEPARATORS, "parse.key", "parse.headers", "ignore.error", "null.marker", "topic")
_UNDECODED: Final = re.compile("[\udc80-\udcff]")


def read_lines(chunks: Iterable[bytes], hint: Callable[[str], None]) -> Iterator[str]:
    """Decode UTF-8 or UTF-16 input and yield its lines, accepting any line ending. Undecodable bytes are kept as surrogate escapes."""
    decoder: io.IncrementalNewlineDecoder | None = None
    unfinished: list[str] = []
    for chunk in itertools.chain(chunks, [b""]):
        if decoder is None:
            encoding = encoding_of(chunk)
            errors = "surrogateescape" if encoding.startswith("utf-8") else "replace"
            decoder = io.IncrementalNewlineDecoder(codecs.getincrementaldecoder(encoding)(errors), translate=True)
        text = decoder.decode(chunk, final=not chunk)
        if not text.isascii() and _UNDECODED.search(text):
            hint("The input is not UTF-8. Its bytes are sent unchanged; convert it first if consumers expect UTF-8.")
        *lines, rest = text.split("\n")
        if lines:
            lines[0], unfinished = "".join([*unfinished, lines[0]]), []
        unfinished.append(rest)
        yield from lines
    if last := "".join(unfinished):
        yield last


class LineFormat:
    """The line format ``headers<TAB>key<TAB>value``. Headers and key are parsed only if the properties enable them."""

    def __init__(self, properties: Mapping[str, str]) -> None:
        self._marks = marks = {**_SEPARATORS, **properties}
        self._has_key, self._has_headers = is_true(properties, "parse.key"), is_true(properties, "parse.headers")
        self._is_lenient = is_true(properties, "ignore.error")
        self._null = properties.get("null.marker")
        regular_expression(marks["headers.separator"], "headers.separator")
        of_headers = [name for name in _SEPARATORS if name.startswith("headers.")]
        for first, second in (*itertools.combinations(of_headers, 2), *itertools.product(["null.marker"], _SEPARATORS)):
            if marks.get(first) == marks[second]:
                raise _parse_error(f"{first} and {second} may not be equal")

    def parse(self, line: str, number: int) -> tuple[bytes | None, bytes | None, Headers]:
        """Parse a line into its key, value and headers."""
        headers, start = self._field(line, 0, "headers.delimiter", number) if self._has_headers else (None, 0)
        key, start = self._field(line, start, "key.separator", number) if self._has_key else (None, start)
        if headers is None or headers == self._null:
            return self._bytes(key), self._bytes(line[start:]), []
        pairs = split(headers, self._marks["headers.separator"])
        return self._bytes(key), self._bytes(line[start:]), [self._header(pair, number) for pair in pairs]

    def _field(self, line: str, start: int, name: str, number: int) -> tuple[str | None, int]:
        mark = self._marks[name]
        if (end := line.find(mark, start)) >= 0:
            return line[start:end], end + len(mark)
        if self._is_lenient:
            return None, start
        shown = {"\t": "a tab", "\\t": "a backslash and a t, not a tab"}.get(mark, f"'{mark}'")
        hint = f"{name} is {shown}. Lines before this one were sent; --reader-property ignore.error=true sends such lines too."
        raise _parse_error(f"No {name.replace('.', ' ')} found on line number {number}: '{line}'", hint)

    def _header(self, pair: str, number: int) -> tuple[str, bytes | None]:
        mark = self._marks["headers.key.separator"]
        if (end := pair.find(mark)) < 0 and not self._is_lenient:
            raise _parse_error(f"No header key separator found in pair '{pair}' on line number {number}")
        if end >= 0 and pair[:end] == self._null:
            raise _parse_error(f"Header keys should not be equal to the null marker '{self._null}' as they can't be null")
        name, value = (pair, None) if end < 0 else (pair[:end], pair[end + len(mark) :])
        return _UNDECODED.sub("\ufffd", name), self._bytes(value)

    def _bytes(self, text: str | None) -> bytes | None:
        return None if text is None or text == self._null else text.encode("utf-8", "surrogateescape")


def _parse_error(message: str, hint: str | None = None) -> ToolError:
    return ToolError(_UNDECODED.sub("\ufffd", message), hint=hint, exception="org.apache.kafka.common.KafkaException")
