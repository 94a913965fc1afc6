"""Schemaless formats and their auto-detection."""

import re
from typing import Any, Final

from kafkalab.common.texts import abridged, translatable
from kafkalab.records.exact_json import JsonError, RepeatedNameError, read_json
from kafkalab.records.formats.base import Decoded, Format, FormatChoice, FormatError, FormatKind
from kafkalab.records.formats.picking import Picker, Wanted
from kafkalab.records.formats.python_data import NativeJson

PARSED_BYTES_MAX: Final = 2_000_000
"""The size limit for auto-detecting JSON. Larger content is treated as text, because the JSON parser holds the GIL and would
stall the UI.
"""

_CONTROL: Final = re.compile(rb"[\x00-\x08\x0b\x0c\x0e-\x1a\x1c-\x1f]")
_JSON_START: Final = re.compile(rb"\s{0,64}[\[{]")
_HEX_DECORATION: Final = re.compile(r"\b0[xX]|\\x|[:,-]")
_SNIFFED_BYTES: Final = 4096


def parse_json(text: str, *, allow_nan: bool = True, allow_repeated_names: bool = True) -> Any:
    """Parse JSON, preserving the exact digits of numbers. See :mod:`kafkalab.records.exact_json`."""
    if isinstance(text, NativeJson):
        return text.data
    try:
        return read_json(text, allow_nan=allow_nan, allow_repeated_names=allow_repeated_names)
    except JsonError as error:
        raise FormatError(str(error)) from None
    except RepeatedNameError as error:
        raise repeated_name_error(str(error)) from None


def repeated_name_error(name: str) -> FormatError:
    return FormatError(translatable("The field “{name}” occurs twice in one object. Remove one of them.").format(name=abridged(name, 40)))


def _text_of(content: bytes) -> str:
    try:
        return content.decode()
    except UnicodeDecodeError as error:
        raise FormatError(translatable("Invalid UTF-8 at byte {position}.").format(position=error.start)) from None


class _VerbatimFormat(Format):
    def picker(self, wanted: Wanted) -> Picker:
        # Imported lazily, because only searches need msgspec.
        from kafkalab.records.formats.json_picking import json_picker

        pick = json_picker(wanted)
        return lambda contents, header: pick(contents)


class TextFormat(_VerbatimFormat):
    def decode(self, content: bytes) -> Decoded:
        text = _text_of(content)
        return Decoded(text, text, self.choice, "UTF-8")

    def encode(self, text: str) -> bytes:
        try:
            return text.encode()
        except UnicodeEncodeError as error:
            message = translatable("Character {position} is an unpaired surrogate, which cannot be encoded as UTF-8.")
            raise FormatError(message.format(position=error.start + 1)) from None


class JsonFormat(_VerbatimFormat):
    """Validates JSON without changing its whitespace or number formatting."""

    def decode(self, content: bytes) -> Decoded:
        text = _text_of(content)
        return Decoded(parse_json(text), text, self.choice, "JSON")

    def encode(self, text: str) -> bytes:
        parse_json(text, allow_nan=False)
        return TEXT.encode(text)


class IntegerFormat(Format):
    """Signed big-endian integers, as written by Kafka's ShortSerializer, IntegerSerializer and LongSerializer."""

    def __init__(self, kind: FormatKind, size_bytes: int) -> None:
        super().__init__(FormatChoice(kind))
        self._size_bytes = size_bytes

    def decode(self, content: bytes) -> Decoded:
        if len(content) != self._size_bytes:
            message = translatable("An {kind} must be {expected} bytes long, not {found}.")
            raise FormatError(message.format(kind=self.choice.kind, expected=self._size_bytes, found=len(content)))
        number = int.from_bytes(content, signed=True)
        return Decoded(number, str(number), self.choice, self.choice.kind.value)

    def encode(self, text: str) -> bytes:
        try:
            return int(text.replace("−", "-")).to_bytes(self._size_bytes, signed=True)
        except ValueError, OverflowError:
            limit = 1 << (8 * self._size_bytes - 1)
            raise FormatError(translatable("Enter an integer from {low} to {high}.").format(low=-limit, high=limit - 1)) from None


class HexFormat(Format):
    def decode(self, content: bytes) -> Decoded:
        text = content.hex(" ")
        return Decoded(text, text, self.choice, "hex")

    def encode(self, text: str) -> bytes:
        try:
            return bytes.fromhex(_HEX_DECORATION.sub(" ", text))
        except ValueError:
            raise FormatError(translatable("Enter two hexadecimal digits per byte, such as 00 ff 1a.")) from None


TEXT: Final = TextFormat(FormatChoice(FormatKind.TEXT))
JSON: Final = JsonFormat(FormatChoice(FormatKind.JSON))
HEX: Final = HexFormat(FormatChoice(FormatKind.HEX))
_INTEGERS: Final = {size: IntegerFormat(kind, size) for kind, size in ((FormatKind.INT16, 2), (FormatKind.INT32, 4), (FormatKind.INT64, 8))}
PLAIN_FORMATS: Final[dict[FormatKind, Format]] = {plain.choice.kind: plain for plain in (TEXT, JSON, HEX, *_INTEGERS.values())}


def guess(content: bytes) -> Decoded:
    """Detect the format by trying JSON, text, integer and hex, in that order. Data counts as an integer if it has 4 or 8 bytes and its
    first byte is 0x00 or 0xFF.
    """
    if not _CONTROL.search(content, 0, _SNIFFED_BYTES):
        for candidate in (JSON, TEXT) if len(content) <= PARSED_BYTES_MAX and _JSON_START.match(content) else (TEXT,):
            try:
                return candidate.decode(content)
            except FormatError:
                continue
    if len(content) in (4, 8) and content[0] in (0x00, 0xFF):
        return _INTEGERS[len(content)].decode(content)
    return HEX.decode(content)
