"""Builds records from JSON objects or CSV rows. Recognizes the field names used by KafkaLab, kcat and other tools."""

import base64
import re
from collections.abc import Collection, Iterable, Mapping
from datetime import UTC, datetime, timedelta, timezone
from functools import lru_cache
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.record.batch import header_name
from kafkalab.records.exact_json import read_json
from kafkalab.records.files.exporting import COLUMNS
from kafkalab.records.files.options import FileRejected, ProblemKind
from kafkalab.records.files.spreadsheets import QUOTED
from kafkalab.records.formats import Format, FormatError
from kafkalab.records.formats.plain import HEX, TEXT, repeated_name_error
from kafkalab.records.formats.schema import brief
from kafkalab.records.json_sources import SourcedArray, SourcedObject, json_text, with_sources
from kafkalab.records.record import Headers
from kafkalab.records.times import parse_time

_HEADERS_DEPTH: Final = 2
"""How many levels below the list of headers a header's value is."""
_NAMES: Final = {name.replace("_", ""): name for name in COLUMNS} | {
    "payload": "value",
    "partitionid": "partition",
    "ts": "timestamp",
    "timestampms": "timestamp",
    "tstype": "timestamp_type",
    "키": "key",
    "값": "value",
}
_WHOLE: Final = re.compile(r"(-?\d{1,19})(\.0+)?")
_DATED: Final = re.compile(r"\d{4}[-/.년 ]|[. ]\d{4}\b")
_START: Final = datetime(1970, 1, 1, tzinfo=UTC)


@lru_cache(maxsize=1024)
def field_name(written: str) -> str:
    """Map a field name from an imported file to the name that KafkaLab's exports use, ignoring case and spacing. Returns an empty string if
    there is no match.
    """
    return _NAMES.get(re.sub(r"[\W_]", "", written).lower(), "")


@lru_cache(maxsize=1024)
def field_sources(written: tuple[str, ...]) -> Mapping[str, str]:
    """Map each record field to the name that the file uses for it. If several names match, the closest match wins: "value" is preferred to
    "Value", and "Value" to "payload".
    """

    def rank(name: str) -> tuple[bool, bool]:
        return name == field_name(name), name.lower() == field_name(name)

    return {field_name(name): name for name in sorted(written, key=rank) if field_name(name)}


def describes_record(written: Collection[str]) -> bool:
    """Whether these field names describe a Kafka record. A "value" field together with a "timestamp" field is not sufficient evidence,
    because ordinary data such as sensor readings also uses these names.
    """
    names = set(map(field_name, written))
    return "value" in names and (len(written) == 1 or not names.isdisjoint(("key", "partition", "offset", "headers", "value_encoding")))


def has_json_content(fields: Mapping[str, Any]) -> bool:
    """Whether a key, a value or a header may be an object or array, as opposed to a string."""
    contents = [fields.get("key"), fields.get("value")]
    headers = fields.get("headers")
    if isinstance(headers, list) and all(isinstance(header, dict) and "value" in header for header in headers):
        contents += [header["value"] for header in headers]
    else:
        contents.append(headers)
    return any(isinstance(content, (dict, list)) for content in contents)


def reject_repeated(data: Any, names: Iterable[str]) -> None:
    """Reject an object in which one of these fields occurs twice, because only one of its values could be used."""
    if isinstance(data, SourcedObject) and len(data.members) > len(data) and (twice := data.repeated_names().intersection(names)):
        raise repeated_name_error(min(twice))


def content_of(data: Any, encoding: Any, chosen: Format) -> bytes | None:
    """Convert a field to bytes. Text is encoded in the chosen format; base64 and hex are decoded to raw bytes."""
    encoding = str(encoding).strip().lower() if encoding else ""
    if data is None:
        return None
    text = data if isinstance(data, str) else json_text(data)
    match encoding:
        case "null" if not text.strip():
            return None
        case "" | "text" | "utf-8" | "null":
            return chosen.encode(text)
        case _ if encoding == QUOTED:
            return chosen.encode(text.removeprefix("'"))
        case "hex":
            return HEX.encode(text)
        case "base64":
            try:
                return base64.b64decode("".join(text.removeprefix("'").split()), validate=True)
            except ValueError:
                raise FormatError(translatable("“{text}” is not valid base64.").format(text=brief(text, 40))) from None
    raise FormatError(translatable("Unknown encoding “{text}”. Use text, base64, hex or null.").format(text=brief(encoding, 40)))


def headers_of(data: Any, text: Format = TEXT) -> Headers:
    """Parse record headers. The input can be a list of objects, a list of pairs, a single object, or kcat's flat list. It can also be a
    JSON string that contains any of these.
    """
    try:
        if isinstance(data, str):
            source = data.strip() or "[]"
            data = with_sources(read_json(source), source, _HEADERS_DEPTH)
        elif isinstance(data, SourcedObject | SourcedArray):
            data = with_sources(data, data.source, _HEADERS_DEPTH)
        if data in (None, []):
            return ()
        if isinstance(data, dict):
            data = data.members if isinstance(data, SourcedObject) else list(data.items())
        elif isinstance(data, list) and isinstance(data[0], str):
            data = list(zip(data[::2], data[1::2], strict=True))
        return tuple(_header(entry, text) for entry in data)
    except FormatError:
        raise
    except ValueError, TypeError:
        raise FormatError(translatable("Write the headers as JSON, like {example}.").format(example='{"trace": "a1"}')) from None


def _header(entry: Any, text: Format) -> tuple[str, bytes | None]:
    match entry:
        case (
            {"key": str(name), "value": data}
            | {"name": str(name), "value": data}
            | {"key": str(name), "stringValue": data}
            | [str(name), data]
        ):
            reject_repeated(entry, ("key", "name", "value", "stringValue"))
            encodings = entry if isinstance(entry, dict) else {}
            name_bytes = content_of(name, encodings.get("key_encoding"), text)
            return header_name(name_bytes or b""), content_of(data, encodings.get("value_encoding"), text)
    raise TypeError(entry)


def partition_in(fields: Mapping[str, Any]) -> int | None:
    text = _text(fields.get("partition"))
    if text in ("", "-1"):
        return None
    whole = _WHOLE.fullmatch(text)
    if whole is None or not 0 <= int(whole[1]) < 2**31:
        raise FileRejected(ProblemKind.PARTITIONS, translatable("“{text}” is not a partition number.").format(text=brief(text, 40)))
    return int(whole[1])


def timestamp_in(fields: Mapping[str, Any]) -> int | None:
    """Parse a timestamp given as epoch milliseconds or as a date and time.

    A ten-digit number is normally interpreted as epoch seconds. However, a record with an offset field was exported from Kafka, so its
    timestamp is always interpreted as milliseconds.
    """
    text = _text(fields.get("timestamp"))
    if not text:
        return None
    try:
        if whole := _WHOLE.fullmatch(text):
            if len(whole[1]) in (10, 16, 19) and "offset" not in fields:
                return parse_time(whole[1], 0)
            if -(2**63) <= int(whole[1]) < 2**63 and ("offset" in fields or len(whole[1]) in (12, 13)):
                return int(whole[1])
        elif text.endswith("Z"):
            if (found_ms := (datetime.fromisoformat(text) - _START) // timedelta(milliseconds=1)) >= 0:
                return found_ms
        # parse_time also returns 0 for any time before 1970. A result of 0 is therefore valid only if the text contains the year 1970.
        elif _DATED.search(text) and ((found_ms := parse_time(text, 0)) or "1970" in text):
            return found_ms
    except ValueError:
        pass  # Use the error message below. The message from parse_time suggests relative times, which are meaningless in a file.
    message = translatable(
        "“{text}” is not a timestamp. Use epoch milliseconds or a time such as 2026-03-01T13:50:07Z, or import without timestamps."
    )
    raise FileRejected(ProblemKind.TIMESTAMPS, message.format(text=brief(text, 40)))


def lacks_zone(timestamp: Any) -> bool:
    """Whether :func:`timestamp_in` would interpret this timestamp in the local time zone."""
    text = _text(timestamp)
    if not text or text.endswith("Z") or _WHOLE.fullmatch(text):
        return False
    return parse_time(text, 0, UTC) != parse_time(text, 0, timezone(timedelta(hours=-1)))


def _text(data: Any) -> str:
    return "" if data is None else str(data).strip()
