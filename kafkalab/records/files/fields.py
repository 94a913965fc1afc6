"""A record from the fields of a JSON object or a CSV row, as KafkaLab, kcat and other tools name them."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Collection, Mapping
from datetime import datetime
from functools import lru_cache
from typing import Any, Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.files.exporting import COLUMNS
from kafkalab.records.formats import Format, FormatError
from kafkalab.records.formats.plain import HEX, TEXT
from kafkalab.records.formats.schema import brief, json_text
from kafkalab.records.record import Headers
from kafkalab.records.times import parse_time

_NAMES: Final = {name.replace("_", ""): name for name in COLUMNS} | {
    "payload": "value",
    "ts": "timestamp",
    "timestampms": "timestamp",
    "tstype": "timestamp_type",
    "키": "key",
    "값": "value",
}
_WHOLE: Final = re.compile(r"(-?\d{1,19})(\.0+)?")
_DATED: Final = re.compile(r"\d{4}[-/.년 ]|[. ]\d{4}\b")


class Spelled(str):
    """A number or boolean of JSON as it is spelled: a float would round it."""


EXACT_JSON: Final = json.JSONDecoder(parse_float=Spelled)


def exact_json(data: Any) -> str:
    if isinstance(data, dict):
        return "{" + ",".join(f"{json_text(name)}:{exact_json(item)}" for name, item in data.items()) + "}"
    if isinstance(data, list):
        return "[" + ",".join(map(exact_json, data)) + "]"
    return data if isinstance(data, Spelled) else json_text(data)


@lru_cache(maxsize=1024)
def field_name(written: str) -> str:
    """The name in an export of what a file calls so, whatever the case and spacing; empty if there is none."""
    return _NAMES.get(re.sub(r"[\W_]", "", written).lower(), "")


def describes_record(written: Collection[str]) -> bool:
    """Whether these are the fields of a record. Data such as a sensor's can have a "value" and a "timestamp" too."""
    names = set(map(field_name, written))
    return "value" in names and (len(written) == 1 or not names.isdisjoint(("key", "partition", "offset", "headers", "value_encoding")))


def content_of(data: Any, encoding: Any, chosen: Format) -> bytes | None:
    """Text is encoded in the chosen format; base64 and hex stand for the bytes themselves."""
    encoding = str(encoding).strip().lower() if encoding else ""
    if data is None:
        return None
    text = data if isinstance(data, str) else exact_json(data)
    match encoding:
        case "null" if not text.strip():
            return None
        case "" | "text" | "utf-8" | "null":
            return chosen.encode(text)
        case "hex":
            return HEX.encode(text)
        case "base64":
            try:
                return base64.b64decode("".join(text.split()), validate=True)
            except ValueError:
                raise FormatError(translatable("“{text}” is not base64.").format(text=brief(text, 40))) from None
    raise FormatError(translatable("The encoding “{text}” is unknown. Write text, base64, hex or null.").format(text=brief(encoding, 40)))


def headers_of(data: Any) -> Headers:
    """From a list of objects or pairs, an object, kcat's flat list, or the JSON of one of these."""
    try:
        if isinstance(data, str):
            data = EXACT_JSON.decode(data.strip() or "[]")
        if not data:
            return ()
        if isinstance(data, dict):
            data = list(data.items())
        elif isinstance(data, list) and isinstance(data[0], str):
            data = list(zip(data[::2], data[1::2], strict=True))
        return tuple(map(_header, data))
    except FormatError:
        raise
    except (ValueError, TypeError):
        raise FormatError(translatable("Write the headers as JSON, like {example}.").format(example='{"trace": "a1"}')) from None


def _header(entry: Any) -> tuple[str, bytes | None]:
    match entry:
        case {"key": str(name), "value": data} | {"name": str(name), "value": data} | [str(name), data]:
            TEXT.encode(name)
            return name, content_of(data, entry.get("value_encoding") if isinstance(entry, dict) else "", TEXT)
    raise TypeError(entry)


def partition_in(fields: Mapping[str, Any]) -> int | None:
    text = _text(fields.get("partition"))
    if text in ("", "-1"):
        return None
    whole = _WHOLE.fullmatch(text)
    if whole is None or not 0 <= int(whole[1]) < 2**31:
        raise FormatError(translatable("“{text}” is not the number of a partition.").format(text=brief(text, 40)))
    return int(whole[1])


def timestamp_in(fields: Mapping[str, Any]) -> int | None:
    """Milliseconds, or a date with a time. Ten digits are seconds, unless an offset shows that the record is from Kafka."""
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
            return round(datetime.fromisoformat(text).timestamp() * 1000)
        elif _DATED.search(text):
            return parse_time(text, 0)
    except ValueError:
        pass  # The message of parse_time proposes relative times, which mean nothing in a file.
    message = translatable("“{text}” is not a timestamp. Write milliseconds or 2026-03-01T13:50:07Z, or do not keep the timestamps.")
    raise FormatError(message.format(text=brief(text, 40)))


def _text(data: Any) -> str:
    return "" if data is None else str(data).strip()
