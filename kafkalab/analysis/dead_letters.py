"""Recognizes dead letters and retry records by the headers that frameworks and applications add to a record that failed."""

import json
import re
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.failure_headers import SOURCE_RANK, UNQUALIFIED_RANK, Field, Role, certain_headers, role_of

Header = tuple[str, bytes | None]

MESSAGE_LENGTH_MAX: Final = 500
JSON_HEADER_BYTES_MAX: Final = 32_768
_DEAD_LETTER_NAME: Final = re.compile(r"(?<![a-z])(?:dlq|dlt|dead.?letters?)(?![a-z])", re.IGNORECASE)
_DEAD_LETTER_PART: Final = re.compile(rf"([._-]*){_DEAD_LETTER_NAME.pattern}(?:[._-](?:queue|topic)(?![a-z]))?([._-]*)", re.IGNORECASE)
_RETRY_NAME: Final = re.compile(r"retry|retries", re.IGNORECASE)
_TOPIC_NAME: Final = re.compile(rb"[\w.-]{1,249}")
_DIGITS: Final = re.compile(rb"-?\d{1,19}")
_WORD: Final = re.compile(r"[\w-]+")
_SOURCE_HEADERS: Final = ("source", "x-source")
_NO_ERROR: Final = frozenset({"", "0", "false", "none", "null", "ok"})
_TIMESTAMP_MS_MIN: Final = 10**11
"""A smaller timestamp in an application's own header is in seconds."""
_TIMESTAMP_MS_MAX: Final = 10**14
_SPRING_WRAPPER: Final = re.compile(r"\AListener (?:failed|method '[^']*' threw exception); (?:nested exception is [\w.$]+:? ?)?")


class Origin(NamedTuple):
    """The position of a record that failed. The partition and offset are None if the headers do not give them."""

    topic: str
    partition: int | None = None
    offset: int | None = None

    def __str__(self) -> str:
        if self.partition is None:
            return self.topic
        return f"{self.topic}-{self.partition}" + ("" if self.offset is None else f" @ {self.offset}")


class DeadLetter(NamedTuple):
    """What the headers of a dead letter or retry record say. A text is empty if its header is missing."""

    framework: str
    """Empty if the application wrote its own headers."""
    exception: str
    """The full class name. If the framework wrapped the application's exception, this is the cause."""
    message: str
    """The exception's message, as one line of at most ``MESSAGE_LENGTH_MAX`` characters."""
    origin: Origin | None
    """Where the record first failed, before any retry topic."""
    source: Origin | None
    """The last failure that the headers mention. Some frameworks mention only the first."""
    group: str
    is_retry: bool
    """Whether the record is in a retry topic, where it waits for another attempt."""
    error_headers: frozenset[str]
    """The names of the headers that certainly describe the failure. Any other header may belong to the original."""
    original_timestamp_ms: int | None = None
    """The timestamp of the record at ``origin``."""

    @property
    def exception_name(self) -> str:
        """The class name without its package."""
        return self.exception.rpartition(".")[2]

    @property
    def error(self) -> str:
        """The exception and its message, such as ``IllegalArgumentException: negative amount``."""
        return ": ".join(filter(None, (self.exception_name, self.message)))

    @property
    def error_group(self) -> str:
        """The error with ``#`` in place of its numbers and ids, so that failures with the same cause have the same text."""
        message = _WORD.sub(lambda word: "#" if any(map(str.isdigit, word[0])) else word[0], self.message)
        return self._replace(message=message).error


class _OwnHeader(NamedTuple):
    name: str
    content: bytes


_MISSING: Final = _OwnHeader("", b"")


class _Format(NamedTuple):
    framework: str
    origin: str
    """The prefix of the ``topic``, ``partition`` and ``offset`` headers."""
    exceptions: tuple[str, ...]
    """The headers that can name the exception, most specific first. ``messages`` is ordered in the same way."""
    messages: tuple[str, ...]
    prefixes: tuple[str, ...]
    """The prefixes of all headers that the framework adds."""
    group: str = ""
    timestamp: str = "timestamp"
    """What follows ``origin`` in the name of the header with the original's timestamp."""
    is_newest_first: bool = False
    """Whether the headers of a new failure go before those of earlier ones."""


def _spring(origin: str, errors: tuple[str, ...]) -> _Format:
    return _Format(
        "Spring Kafka",
        origin,
        tuple(prefix + name for prefix in errors for name in ("cause-fqcn", "fqcn")),
        tuple(prefix + "message" for prefix in errors),
        ("kafka_dlt-", "kafka_original-", "kafka_exception-", "kafka_key-exception-", "retry_topic-", "springDeserializerException"),
        group="kafka_dlt-original-consumer-group",
    )


def _quarkus(prefix: str) -> _Format:
    return _Format(
        "Quarkus",
        prefix,
        (prefix + "exception-class-name",),
        (prefix + "reason",),
        ("dead-letter-", "delayed-retry-", "deserialization-failure-"),
        timestamp="original-timestamp",
        is_newest_first=True,
    )


_FORMATS: Final = (
    _spring("kafka_dlt-original-", ("kafka_dlt-exception-", "kafka_dlt-key-exception-")),
    _spring("kafka_original-", ("kafka_exception-", "kafka_key-exception-")),
    _Format(
        "Spring Cloud Stream",
        "x-original-",
        ("x-exception-fqcn",),
        ("x-exception-message",),
        ("x-original-topic", "x-original-partition", "x-original-offset", "x-original-timestamp", "x-exception-"),
    ),
    _Format(
        "Kafka Connect",
        "__connect.errors.",
        ("__connect.errors.exception.class.name",),
        ("__connect.errors.exception.message",),
        ("__connect.errors.",),
    ),
    _Format("Kafka Streams", "__streams.errors.", ("__streams.errors.exception",), ("__streams.errors.message",), ("__streams.errors.",)),
    _Format("Share group", "__dlq.errors.", (), ("__dlq.errors.message",), ("__dlq.errors.",), group="__dlq.errors.group"),
    _quarkus("dead-letter-"),
    _quarkus("delayed-retry-"),
)
_COMMON_NAMES: Final = ("x-original-topic", "x-exception-message")
"""Applications use these names with other headers, so they do not identify Spring Cloud Stream."""
_FORMAT_BY_HEADER: Final = {
    name: form for form in _FORMATS for name in (form.origin + "topic", *form.exceptions, *form.messages) if name not in _COMMON_NAMES
}

ERROR_HEADER_PREFIXES: Final = tuple(dict.fromkeys(prefix for form in _FORMATS for prefix in form.prefixes))


def dead_letter_of(topic: str, headers: Sequence[Header]) -> DeadLetter | None:
    """Describe a record of ``topic`` if its headers mark it as a dead letter or retry record. Malformed headers count as missing."""
    # A dead letter can fail again in another framework, which appends its own headers.
    form = next((_FORMAT_BY_HEADER[name] for name, _ in reversed(headers) if name in _FORMAT_BY_HEADER), None)
    letter = _own_letter(topic, headers) if form is None else _framework_letter(form, headers)
    if letter is None or (letter.origin is not None and letter.origin.topic == topic):
        # In the second case, someone sent the record back with its error headers.
        return None
    # Retry topics and dead-letter topics get the same headers, so only the name tells them apart.
    suffix = topic.replace(letter.origin.topic, "", 1) if letter.origin else topic
    is_retry = is_retry_name(suffix)
    has_error = bool(letter.exception or letter.message)
    if is_retry or is_dead_letter_name(suffix):
        is_failure = form is not None or has_error or letter.origin is not None
    else:
        # Replies have errors without an origin. Mirrored records, and the output for a retried record, have an origin without an error.
        is_failure = has_error and (form is not None or letter.origin is not None)
    return letter._replace(is_retry=is_retry) if is_failure else None


def is_dead_letter_name(topic: str) -> bool:
    return _DEAD_LETTER_NAME.search(topic) is not None


def implied_topic(name: str, topics: Container[str]) -> str:
    """Guess from a dead-letter topic's name which of the topics it serves. Return an empty string if the name points to none."""
    if (part := _DEAD_LETTER_PART.search(name)) is None:
        return ""
    rest = list(filter(None, (name[: part.start()], name[part.end() :])))
    guesses = (*(separator.join(rest) for separator in part.groups()), _DEAD_LETTER_NAME.sub("", name).strip("._-"))
    return next((guess for guess in guesses if guess in topics), "")


def source_topic(topic: str, headers: Sequence[Header], topics: Container[str]) -> str:
    """Return the topic that the bare ``source`` header of a failed record names, or an empty string.

    Such a header often names a service instead, so it counts only if it names one of the topics.
    """
    named = next((content.decode(errors="replace") for name, content in headers if content and name.lower() in _SOURCE_HEADERS), "")
    if named == topic or named not in topics:
        return ""
    by_role = _by_role(headers)
    has_error = _best(by_role, "exception") is not _MISSING or _best(by_role, "message") is not _MISSING
    return named if has_error or is_dead_letter_name(topic) else ""


def guessed_topic(topic: str, headers: Sequence[Header], topics: Container[str]) -> str:
    """Guess where a record of ``topic`` failed. Return an empty string if its ``source`` header and the topic's name disagree."""
    guesses = {source_topic(topic, headers, topics), implied_topic(topic, topics)} - {""}
    return guesses.pop() if len(guesses) == 1 else ""


def failure_headers_of(topic: str, headers: Sequence[Header]) -> frozenset[str]:
    """Name the headers that a resent copy of a record of ``topic`` does not keep.

    A retry counter does not make a record a dead letter. But a copy from a dead-letter topic that kept it would have no attempts left.
    """
    if (letter := dead_letter_of(topic, headers)) is not None:
        return letter.error_headers
    return certain_headers((name for name, _ in headers if role_of(name)), ()) if is_dead_letter_name(topic) else frozenset()


def kept_headers(topic: str, headers: Sequence[Header]) -> tuple[Header, ...]:
    """Return the headers that a resent copy of a record of ``topic`` keeps."""
    removed = failure_headers_of(topic, headers)
    return tuple((name, content) for name, content in headers if name not in removed)


def is_retry_name(topic: str) -> bool:
    return _RETRY_NAME.search(topic) is not None and not is_dead_letter_name(topic)


def _framework_letter(form: _Format, headers: Sequence[Header]) -> DeadLetter:
    values: dict[str, list[bytes]] = {}
    for name, content in reversed(headers) if form.is_newest_first else headers:
        if name.startswith(form.prefixes):
            values.setdefault(name, []).append(content or b"")

    def position(index: int) -> Origin | None:
        return _position(*(values.get(form.origin + part, [b""])[index] for part in ("topic", "partition", "offset")))

    def newest(names: Iterable[str]) -> str:
        return _one_line(next((values[name][-1] for name in names if name in values), b""))

    return DeadLetter(
        form.framework,
        _exception(newest(form.exceptions)),
        _message(newest(form.messages)),
        origin=position(0),
        source=position(-1),
        group=newest((form.group,)),
        is_retry=False,
        error_headers=frozenset(values),
        original_timestamp_ms=_number(values.get(form.origin + form.timestamp, [b""])[0], 8),
    )


def _own_letter(topic: str, headers: Sequence[Header]) -> DeadLetter | None:
    by_role = _by_role(headers)
    if not by_role:
        return None
    used: set[str] = set()

    def position(rank: int, index: int) -> Origin | None:
        fields: tuple[Field, ...] = ("topic", "partition", "offset")
        parts = [by_role.get(Role(field, rank), [_MISSING])[index] for field in fields]
        found = _position(*(part.content for part in parts))
        # A header such as "dlq-topic" can also name the dead-letter topic.
        if found is None or (rank == UNQUALIFIED_RANK and found.topic == topic):
            return None
        used.update(part.name for part, value in zip(parts, found, strict=True) if value is not None)
        return found

    exception = _best(by_role, "exception")
    message = _best(by_role, "message")
    used.update((exception.name, message.name))
    if exception is _MISSING and message is _MISSING:
        # A JSON header may hold other data too, so it does not count as used.
        members = _by_role(_json_members(headers))
        exception = _best(members, "exception")
        message = _best(members, "message")
    rank = next((rank for rank in range(UNQUALIFIED_RANK) if position(rank, 0)), UNQUALIFIED_RANK)
    origin = position(rank, 0)
    source = position(SOURCE_RANK, -1) or position(rank, -1)
    timestamp_ms = _number(by_role.get(Role("timestamp", rank), [_MISSING])[0].content, 8) or 0
    return DeadLetter(
        "",
        _exception(_one_line(exception.content)),
        _message(_one_line(message.content)),
        origin=origin,
        source=source,
        group=_one_line(_best(by_role, "group").content),
        is_retry=False,
        error_headers=certain_headers((header.name for own in by_role.values() for header in own), used),
        original_timestamp_ms=timestamp_ms if _TIMESTAMP_MS_MIN <= timestamp_ms < _TIMESTAMP_MS_MAX else None,
    )


def _by_role(headers: Iterable[Header]) -> dict[Role, list[_OwnHeader]]:
    by_role: dict[Role, list[_OwnHeader]] = {}
    for name, content in headers:
        if (role := role_of(name)) is not None:
            by_role.setdefault(role, []).append(_OwnHeader(name, content or b""))
    return by_role


def _best(by_role: dict[Role, list[_OwnHeader]], field: Field) -> _OwnHeader:
    """Return the newest header with the most specific name, unless it says that there was no error."""
    newest = (by_role[role][-1] for role in sorted(by_role) if role.field == field)
    return next((header for header in newest if _one_line(header.content).lower() not in _NO_ERROR), _MISSING)


def _json_members(headers: Iterable[Header]) -> Iterator[Header]:
    """Yield the top-level strings of the headers that hold a JSON object."""
    for _, content in headers:
        if content and content.startswith(b"{") and len(content) <= JSON_HEADER_BYTES_MAX:
            try:
                members = json.loads(content)
            except ValueError, RecursionError:
                continue
            yield from ((name, text.encode(errors="replace")) for name, text in members.items() if isinstance(text, str))


def _position(topic: bytes, partition: bytes, offset: bytes) -> Origin | None:
    return Origin(topic.decode(), _number(partition, 4), _number(offset, 8)) if _TOPIC_NAME.fullmatch(topic) else None


def _number(data: bytes, size_bytes: int) -> int | None:
    """Read decimal digits or a big-endian integer. No real partition, offset or timestamp is large enough to use its first byte."""
    if _DIGITS.fullmatch(data):
        number = int(data)
    elif len(data) == size_bytes and data[0] == 0:
        number = int.from_bytes(data)
    else:
        return None
    return number if 0 <= number < 1 << (8 * size_bytes - 1) else None


def _exception(text: str) -> str:
    # Kafka Streams puts the message after the class name. Ruby and Rust have "::" inside a name.
    return re.split(r"(?<!:):(?!:)", text, maxsplit=1)[0][:MESSAGE_LENGTH_MAX]


def _message(text: str) -> str:
    message = _SPRING_WRAPPER.sub("", text)
    return message if len(message) <= MESSAGE_LENGTH_MAX else message[: MESSAGE_LENGTH_MAX - 1] + "…"


def _one_line(data: bytes) -> str:
    text = data[: 8 * MESSAGE_LENGTH_MAX].decode(errors="replace")
    if not text.isprintable():
        text = "".join(character if character.isprintable() else " " for character in text)
    return " ".join(text.split())
