"""Recognizes a dead letter whose value wraps the record that failed, and takes that record out.

There is no standard for such wrappers, but their fields have similar names: ``originalMessage`` or ``payload``, next to ``errorMessage``
and ``originalTopic``.
"""

import base64
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, Final, NamedTuple

from kafkalab.analysis.dead_letters import DeadLetter, Header, Origin, dead_letter_of, is_dead_letter_name, is_retry_name, kept_headers
from kafkalab.analysis.schema_ids import HEADER_NAMES
from kafkalab.records.decoding import Decoder, compact_json
from kafkalab.records.formats import FormatKind, guess
from kafkalab.records.json_sources import SourcedArray, SourcedObject, with_sources
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.value_kinds import UsualValues, ValueKind, kind_of

FIELDS_MAX: Final = 100
"""A value with more fields is not a wrapper."""
_QUALIFIER: Final = "(?:original|orig|failed|raw|source)"
_CONTENT: Final = "(?:payload|value|message|msg|event|record|body|data)"
_ENCODING: Final = "(?:base64|b64|hex|bytes|json)?"
_CERTAIN_VALUE: Final = re.compile(f"original|{_QUALIFIER}{_CONTENT}{_ENCODING}")
_POSSIBLE_VALUE: Final = re.compile(_CONTENT + _ENCODING)
_KEY: Final = re.compile(f"(?:{_QUALIFIER}|message|record)?key{_ENCODING}")
_HEADERS: Final = re.compile(f"{_QUALIFIER}?headers")
_POSITION: Final = ("topic", "partition", "offset")
_BASE64_TEXT_LENGTH_MIN: Final = 8
"""A shorter word too often happens to be the Base64 form of another text."""
_VALUE_HEADERS: Final = frozenset({HEADER_NAMES["value"], "__TypeId__", "__ContentTypeId__", "__KeyTypeId__"})
"""The headers in which serializers name a value's type. On a dead letter, that is the wrapper's type."""


class Wrapper(NamedTuple):
    """A dead letter's value that contains the record that failed."""

    field: str
    """The name of the field with the original's value."""
    fields: Mapping[str, Any]
    """The fields around the original's value, which may include its key and headers."""
    names: frozenset[str]
    """The names of the wrapper's top-level fields."""
    letter: DeadLetter
    """What the record's headers say about the failure, or else what the wrapper says."""
    has_schema: bool

    @property
    def has_key(self) -> bool:
        """Whether the wrapper states the original's key. The dead letter's own key may be that key, or one that was made up."""
        return bool(_find(self.fields, _KEY))

    def original(self, selected: ListedRecord, usual: UsualValues) -> ListedRecord:
        """Return the wrapped record, in the place of the dead letter.

        :param usual: the values of the topic that receives it. They settle how an ambiguous field is read, and give JSON its schema.
        """
        headers = [header for header in kept_headers(selected.topic, selected.headers) if header[0] not in _VALUE_HEADERS]
        own = self._own_headers()
        headers = [*(header for header in headers if header[0] not in dict(own)), *own]
        value = self._bytes_of(self.field, usual.kind)
        if value is not None and (encoded := usual.with_schema(value)) is not None:
            value = encoded.value
            headers += encoded.headers
        return selected._replace(key=self._key(selected.key), value=value, headers=tuple(headers))

    def _own_headers(self) -> list[Header]:
        given = self.fields.get(_find(self.fields, _HEADERS))
        if not isinstance(given, dict):
            return []
        texts = given.members if isinstance(given, SourcedObject) else given.items()
        return [(name, _utf8(text)) for name, text in texts if isinstance(text, str)]

    def _key(self, own_key: bytes | None) -> bytes | None:
        if not (name := _find(self.fields, _KEY)):
            return None if _names_origin(own_key, self.letter.origin) else own_key
        # The dead letter's own key has the exact bytes, such as those of an integer.
        if own_key is not None and str(self.fields[name]) in (guess(own_key).text, base64.b64encode(own_key).decode()):
            return own_key
        return self._bytes_of(name, None)

    def _bytes_of(self, name: str, usual_kind: ValueKind | None) -> bytes | None:
        content = self.fields[name]
        if content is None:
            return None
        if isinstance(content, dict) and content.get("type") == "Buffer" and isinstance(content.get("data"), list):
            # This is how Node.js writes bytes in JSON.
            with suppress(TypeError, ValueError):
                return bytes(content["data"])
        if isinstance(content, SourcedObject | SourcedArray):
            return _utf8(content.source)
        if not isinstance(content, str):
            return _utf8(compact_json(content))
        # Hex digits are often valid Base64 too.
        if (decoded := _from_hex(content)) is not None and (_plain(name).endswith("hex") or _is_json_object(decoded)):
            return decoded
        if (decoded := _from_base64(content)) is not None:
            is_declared = _plain(name).endswith(("base64", "b64"))
            if is_declared or _is_plausible(decoded, content, usual_kind):
                return decoded
        if self.has_schema and (raw := _from_avro_bytes(content)) is not None:
            return raw
        return _utf8(content)


def find_wrapper(record: ListedRecord, decoder: Decoder) -> Wrapper | None:
    """Return the wrapper in a record's value, if it has one. This call may block."""
    decoded = decoder.decode(record, "value") if record.is_data else None
    if decoded is None or not isinstance(decoded.data, dict) or len(decoded.data) > FIELDS_MAX:
        return None
    fields = decoded.data
    certain = _find(fields, _CERTAIN_VALUE)
    if not (field := certain or _find_possible_value(fields)):
        return None
    if decoded.is_json_source_of(record.value):
        # The original is a field of the wrapper, or of a whole record in it.
        fields = with_sources(fields, decoded.text, depth=2)
    facts = list(_facts({name: content for name, content in fields.items() if name != field}))
    if _is_whole_record(inner := fields[field]):
        fields = inner
        field = "value"
        facts += _facts({name: inner[name] for name in _POSITION if name in inner})
    # The name makes this a dead letter if the facts have an error or an origin. Whether that is enough is decided below.
    stated = dead_letter_of(f"{record.topic}.dlq", facts)
    if stated is None or (stated.origin is not None and stated.origin.topic == record.topic):
        return None
    by_headers = dead_letter_of(record.topic, record.headers)
    has_failed = by_headers is not None or is_dead_letter_name(record.topic) or is_retry_name(record.topic)
    has_error = bool(stated.error)
    has_origin = stated.origin is not None
    # Ordinary events also have a payload, with a topic or an error next to it.
    if not ((has_error and has_origin) or (has_failed and (has_error or certain))):
        return None
    letter = stated._replace(error_headers=frozenset()) if by_headers is None else by_headers
    if letter.origin is None:
        letter = letter._replace(origin=stated.origin, source=stated.source)
    return Wrapper(field, fields, frozenset(decoded.data), letter, has_schema=decoded.choice.kind not in (FormatKind.JSON, FormatKind.TEXT))


def _plain(name: str) -> str:
    return re.sub("[^a-z0-9]", "", name.lower())


def _find(fields: Mapping[str, Any], pattern: re.Pattern[str]) -> str:
    """Return the name of a matching field, or an empty string. Fields that are not null come first."""
    names = [name for name in fields if pattern.fullmatch(_plain(name))]
    return min(names, key=lambda name: fields[name] is None, default="")


def _find_possible_value(fields: Mapping[str, Any]) -> str:
    """Like :func:`_find`, but a number is an ordinary field, and a ``message`` that is not JSON is the error's."""

    def may_be_value(name: str, content: object) -> bool:
        if isinstance(content, str) and _plain(name) in ("message", "msg"):
            return kind_of(_from_base64(content) or _utf8(content), ()) is ValueKind.JSON
        return isinstance(content, str | dict | list)

    return _find({name: content for name, content in fields.items() if may_be_value(name, content)}, _POSSIBLE_VALUE)


def _is_whole_record(content: object) -> bool:
    return isinstance(content, dict) and "value" in content and "offset" in content and not {"key", "partition"}.isdisjoint(content)


def _facts(fields: Mapping[str, Any]) -> Iterator[Header]:
    """Present a wrapper's fields as headers, whose names are understood. This includes the fields of objects such as ``error``."""
    for name, content in fields.items():
        members = content.items() if isinstance(content, dict) and not _HEADERS.fullmatch(_plain(name)) else [("", content)]
        for member, fact in members:
            if isinstance(fact, str | int) and not isinstance(fact, bool):
                yield _fact_name(name, member), _utf8(str(fact))


def _fact_name(name: str, member: str) -> str:
    last = _plain(member or name)
    if last in _POSITION:
        return f"failed-{last}"
    if last in ("cause", "stacktrace"):
        return "error-cause" if last == "cause" else "error-detail"
    if member and _plain(name) in ("metadata", "meta"):
        return member
    return f"{name}-{member}" if member else name


def _utf8(text: str) -> bytes:
    return text.encode(errors="backslashreplace")


def _from_base64(text: str) -> bytes | None:
    try:
        return base64.b64decode(text, validate=True)
    except ValueError:
        return None


def _from_hex(text: str) -> bytes | None:
    try:
        return bytes.fromhex(text)
    except ValueError:
        return None


def _is_json_object(content: bytes) -> bool:
    return content.startswith(b"{") and kind_of(content, ()) is ValueKind.JSON


def _names_origin(key: bytes | None, origin: Origin | None) -> bool:
    """Whether a key is the original's topic, alone or followed by its partition and offset."""
    if key is None or origin is None:
        return False
    position = rf"{re.escape(origin.topic)}(\W{origin.partition}\W{origin.offset})?"
    return re.fullmatch(position, key.decode(errors="replace")) is not None


def _is_plausible(decoded: bytes, text: str, usual_kind: ValueKind | None) -> bool:
    """Whether a text that is valid Base64 is meant as such."""
    kind = kind_of(decoded, ())
    if kind is ValueKind.TEXT:
        return len(text) >= _BASE64_TEXT_LENGTH_MIN and decoded.decode().isprintable()
    if kind is ValueKind.BINARY:
        return usual_kind in (ValueKind.BINARY, ValueKind.WITH_SCHEMA_ID) or text.endswith("=")
    return kind is not None


def _from_avro_bytes(text: str) -> bytes | None:
    """Avro's bytes are decoded to one character each. Return them, unless the text looks like a string with accented letters."""
    try:
        raw = text.encode("latin-1")
    except UnicodeEncodeError:
        return None
    is_text = "".join(text.split()).isprintable()
    return None if is_text and kind_of(raw, ()) is ValueKind.BINARY else raw
