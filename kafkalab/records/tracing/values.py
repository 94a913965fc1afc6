"""Decides whether a text holds a traced value as a whole, and which bytes can stand for that value in a record."""

import base64
import re
from contextlib import suppress
from typing import Final
from uuid import UUID

from kafkalab.engine.record.batch import encode_varint
from kafkalab.records.formats import guess
from kafkalab.records.search.sieves import spellings

_TRACE_CONTEXTS: Final = (
    re.compile(r"[0-9a-f]{2}-([0-9a-f]{32})-[0-9a-f]{16}-[0-9a-f]{2}"),  # traceparent
    re.compile(r"([0-9a-f]{32}|[0-9a-f]{16})-[0-9a-f]{16}(?:-[01d](?:-[0-9a-f]{16})?)?"),  # b3
)
_CORRELATION_HEADER: Final = re.compile(r"traceparent|b3|.*(?:trace|correlation|request)[-_.]?id", re.IGNORECASE)
_INTEGER: Final = re.compile(r"0|-?[1-9][0-9]{0,19}")
_SYMBOL: Final = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
_COMPUTED: Final = re.compile(r"0|true|false|NaN|-?Infinity|-?\d+\.\d+(?:[eE][-+]?\d+)?s?|-?\d+s|\d{4}-\d\d-\d\d(?:T.*)?|\d\d:\d\d:.*")
"""The values that a binary format does not store in any fixed way: defaults, booleans, fractions, dates and times."""
_WORD: Final = r"[^\W\u2e80-\U0010ffff]"
"""A letter or digit. Chinese, Japanese and Korean text can follow an ID without a space."""


def trace_id_in(text: str) -> str:
    """Return the trace ID of a ``traceparent`` or ``b3`` header, whose other parts change at each hop. Other text is returned as it is."""
    return next((match[1] for pattern in _TRACE_CONTEXTS if (match := pattern.fullmatch(text))), text)


def is_correlation_header(name: str) -> bool:
    """Whether a header is meant to relate records, which makes its value a good one to trace."""
    return _CORRELATION_HEADER.fullmatch(name) is not None


class WholeValue:
    """A value that matches only where it is not part of a longer word, number or ID. ``7`` is in ``order 7``, but not in ``17``, ``7.5``
    or ``ORD-7``.
    """

    def __init__(self, text: str) -> None:
        self.text = text = trace_id_in(text)
        self.is_integer = _INTEGER.fullmatch(text) is not None
        self.is_symbol = _SYMBOL.fullmatch(text) is not None
        """Whether the value could be an enum symbol, which Avro and Protobuf store as a number."""
        self.is_computed = _COMPUTED.fullmatch(text) is not None
        """Whether binary data can hold the value without containing any of :attr:`forms`."""
        before = rf"(?<!{_WORD})(?<!{_WORD}[-.])" + (r"(?<!-)(?<!\d:)" if text[0].isdigit() else "")
        after = rf"(?!{_WORD}|[-.]{_WORD})" + (r"(?!:\d)" if text[-1].isdigit() else "")
        self._pattern = re.compile(before + re.escape(text) + after)
        self._longer = re.compile(rf"(?<![\w.\\-]){_WORD}[\w.-]{{0,80}}(?<=[-_]){re.escape(text)}{after}")
        self._bytes = text.encode(errors="replace")
        self._binary = _binary_forms(text)
        self.forms = spellings(text) | self._binary | (_integer_forms(int(text)) if self.is_integer else set())
        """The byte strings of which a key, value or header must contain one."""
        if not text.isascii() or len(spellings(text)) > 1:
            self.forms.add(b"\\u")

    def is_in(self, text: str) -> bool:
        return self.text in text and (self._pattern.search(text) is not None or trace_id_in(text) == self.text)

    def may_end_id_in(self, content: bytes) -> bool:
        return b"-" + self._bytes in content or b"_" + self._bytes in content

    def ids_in(self, text: str) -> list[str]:
        """Return the longer IDs whose last part is the value."""
        return self._longer.findall(text)

    def is_in_bytes(self, content: bytes) -> bool:
        """Search data that cannot be decoded. Avro and Protobuf put the length before a string, and that byte can look like a letter."""
        if content in self._binary or self.is_in(content.decode(errors="replace")):
            return True
        size = len(self._bytes)
        return encode_varint(size) + self._bytes in content or _unsigned_varint(size) + self._bytes in content


def _binary_forms(text: str) -> set[bytes]:
    """Return the bytes that are displayed as ``text``: as hex, as a UUID, as Protobuf's base64 or as Avro's Latin-1."""
    forms = set()
    with suppress(ValueError):
        if guess(form := bytes.fromhex(text)).text == text:
            forms.add(form)
    with suppress(ValueError):
        if str(uuid := UUID(text)) == text.lower():
            forms.add(uuid.bytes)
    with suppress(ValueError):
        forms.add(base64.b64decode(text, validate=True))
    with suppress(ValueError):
        forms.add(text.encode("latin-1"))
    return forms - {b""}


def _integer_forms(number: int) -> set[bytes]:
    """Return the bytes that an integer contains as a varint, or in either byte order at any width."""
    size = max(1, (max(number, ~number).bit_length() + 7) // 8)
    fixed = (number % 256**size).to_bytes(size)
    return {fixed, fixed[::-1], _unsigned_varint(number % 2**64), _unsigned_varint(2 * number if number >= 0 else ~(2 * number))}


def _unsigned_varint(number: int) -> bytes:
    groups = [number >> shift & 0x7F for shift in range(0, max(1, number.bit_length()), 7)]
    return bytes([*(group | 0x80 for group in groups[:-1]), groups[-1]])
