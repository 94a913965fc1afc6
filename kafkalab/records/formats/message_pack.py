"""MessagePack, displayed and edited as JSON."""

import base64
import math
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any, Final

import msgpack

from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats.base import Decoded, FormatChoice, FormatError, FormatKind
from kafkalab.records.formats.plain import HEX, PARSED_BYTES_MAX, parse_json
from kafkalab.records.formats.schema import brief

DEPTH_MAX: Final = 100
"""Data that is nested deeper is shown as hex."""
_CHOICE: Final = FormatChoice(FormatKind.MESSAGE_PACK)
_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_TELLING_TEXT_LENGTH: Final = 4


class _Pairs(list[tuple[Any, Any]]):
    """A MessagePack map, stored as pairs because its keys can have any type and can repeat."""


def decode(content: bytes) -> Decoded:
    return _decoded(_unpacked(content))


def recognise(content: bytes) -> Decoded | None:
    """Decode the bytes if they appear to be MessagePack.

    Most short byte strings happen to be valid MessagePack, so only two kinds of value are accepted. The first is a map whose keys look like
    names. The second is an array that contains either readable text or such a map.
    """
    try:
        unpacked = _unpacked(content)
        is_array = type(unpacked) is list
        if _has_names(unpacked) or (is_array and any(_has_names(item) or _is_text(item, _TELLING_TEXT_LENGTH) for item in unpacked)):
            return _decoded(unpacked)
    except FormatError:
        pass
    return None


def encode(text: str) -> bytes:
    def double(number: object) -> float:
        if isinstance(number, Decimal) and Decimal(repr(float(number))) == number:
            return float(number)
        reason = translatable("MessagePack cannot represent {number} exactly. Put it in quotes.")
        raise FormatError(reason.format(number=brief(number, 40)))

    data = parse_json(text, allow_repeated_names=False)
    try:
        return bytes(msgpack.packb(data, default=double))
    except FormatError:
        raise
    except ValueError:
        raise FormatError(translatable("The JSON is nested too deeply, or contains an unpaired surrogate.")) from None


def _unpacked(content: bytes) -> Any:
    if len(content) > PARSED_BYTES_MAX:
        raise FormatError(translatable("This format can decode at most {megabytes} MB.").format(megabytes=PARSED_BYTES_MAX // 10**6))
    try:
        # Scan the data once without building any objects. This verifies that each array really has its declared length before memory is
        # allocated for it.
        checker = msgpack.Unpacker(max_buffer_size=PARSED_BYTES_MAX, read_size=max(1, len(content)))
        checker.feed(content)
        checker.skip()
        return msgpack.unpackb(content, strict_map_key=False, object_pairs_hook=_Pairs, unicode_errors="surrogateescape")
    except ValueError, msgpack.UnpackException:
        raise FormatError(translatable("The data is not valid MessagePack.")) from None


def _is_text(value: Any, length_min: int) -> bool:
    return isinstance(value, str) and len(value) >= length_min and value.isprintable()


def _has_names(value: Any) -> bool:
    return isinstance(value, _Pairs) and bool(value) and all(_is_text(key, 1) for key, _ in value)


def _decoded(unpacked: Any) -> Decoded:
    shower = _JsonConverter()
    data = shower.shown(unpacked, 0)
    return Decoded(data, write_json(data), _CHOICE if shower.is_json else HEX.choice, "MessagePack", shower.problem)


class _JsonConverter:
    def __init__(self) -> None:
        self.is_json = True
        """Whether the MessagePack data was converted to JSON without loss. If not, the JSON cannot be edited."""
        self.problem = ""

    def shown(self, value: Any, depth: int) -> Any:
        if depth > DEPTH_MAX:
            raise FormatError(translatable("The record is nested more than {depth} levels deep.").format(depth=DEPTH_MAX))
        if isinstance(value, _Pairs):
            return self._map([(self.shown(key, depth + 1), self.shown(item, depth + 1)) for key, item in value])
        if isinstance(value, list):
            return [self.shown(item, depth + 1) for item in value]
        if isinstance(value, str):
            text = value.encode(errors="surrogateescape").decode(errors="replace")
            if text != value:
                self.is_json, self.problem = (
                    False,
                    translatable("A string in this record is not valid UTF-8. Invalid bytes are shown as �."),
                )
            return text
        if value is None or isinstance(value, int) or (isinstance(value, float) and math.isfinite(value)):
            return value
        self.is_json = False
        return _convert_non_json(value)

    def _map(self, pairs: list[tuple[Any, Any]]) -> Any:
        if all(isinstance(key, str | int) for key, _ in pairs):
            members = {key if isinstance(key, str) else write_json(key): item for key, item in pairs}
            if len(members) == len(pairs):
                self.is_json &= all(isinstance(key, str) for key, _ in pairs)
                return members
        self.is_json = False
        return [{"key": key, "value": item} for key, item in pairs]


def _convert_non_json(value: Any) -> Any:
    if isinstance(value, float):
        return write_json(value)
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if not isinstance(value, msgpack.Timestamp):
        return {"extension": value.code, "bytes": base64.b64encode(value.data).decode()}
    try:
        whole = (_EPOCH + timedelta(seconds=value.seconds)).isoformat().removesuffix("+00:00")
    except OverflowError:
        return {"seconds": value.seconds, "nanos": value.nanoseconds}
    return whole + f".{value.nanoseconds:09}".rstrip("0").rstrip(".") + "Z"
