"""Decodes the application's own keys and values in a store to short texts."""

import struct
from dataclasses import replace
from functools import lru_cache
from typing import Final

from kafkalab.analysis.schema_ids import SchemaHeader
from kafkalab.records.formats import FormatChoice, FormatKind, decode_or_guess, open_format

LENGTH_MAX: Final = 200
KEYS_CACHED: Final = 10_000


class StoreTexts:
    def __init__(self, key_format: FormatChoice, value_format: FormatChoice) -> None:
        self._keys = open_format(_inner(key_format))
        self._values = open_format(_inner(value_format))
        self._cached_key = lru_cache(KEYS_CACHED)(self._decode_key)

    def whole_key(self, content: bytes) -> str:
        return self._cached_key(content) if len(content) <= LENGTH_MAX else self._decode_key(content)

    def key(self, content: bytes) -> str:
        return _cut(self.whole_key(content))

    def value(self, content: bytes, header: SchemaHeader | None = None) -> str:
        decoded = decode_or_guess(self._values, content, header)
        if self._values.choice.kind is FormatKind.AUTO and len(content) == 8 and not _is_text(content):
            # Sums and averages are usually doubles.
            (number,) = struct.unpack(">d", content)
            if 1e-6 <= abs(number) < 1e15:
                return repr(number)
        return _cut(decoded.text)

    def _decode_key(self, content: bytes) -> str:
        return decode_or_guess(self._keys, content).text


def _inner(choice: FormatChoice) -> FormatChoice:
    return replace(choice, kind=FormatKind.AUTO if choice.kind.is_streams else choice.kind, changelog_part="")


def _is_text(content: bytes) -> bool:
    """Whether the bytes are printable, and are not a fraction such as 10.1, which reads ``@$333333``."""
    try:
        text = content.decode()
    except UnicodeDecodeError:
        return False
    return text.isprintable() and not (text.startswith("@") and len(set(text[-4:])) == 1)


def _cut(text: str) -> str:
    return text if len(text) <= LENGTH_MAX else f"{text[: LENGTH_MAX - 1]}…"
