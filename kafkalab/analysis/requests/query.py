"""Filters captured requests with expressions such as ``topic:payments !Fetch latency>100 acks=0``.

All terms must match, with two exceptions: multiple API names are combined with OR, and so are terms that have the same key. ``!`` negates a
term, a comma separates alternatives, and ``*`` matches any text.

Terms are evaluated last if they require decoding the message. Decoding is needed to check message fields, records, or errors other than the
first one in a response.
"""

import operator
import re
import uuid
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any, Final, NamedTuple

from kafkalab.analysis.requests.partitions import partitions_of
from kafkalab.analysis.requests.row import UNFINISHED, Row, zookeeper_names
from kafkalab.analysis.requests.wording import errors_of
from kafkalab.common.amounts import Amount, read_milliseconds, read_number, read_size
from kafkalab.common.texts import translatable
from kafkalab.engine.capture.packing import ZOOKEEPER_PREFIX
from kafkalab.engine.capture.spans import layout_of
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.protocol.apis import API_SPECS, ApiRole, apis_with
from kafkalab.engine.protocol.layout import Layout
from kafkalab.engine.protocol.names import UnknownName, api_named, error_named, nearest
from kafkalab.engine.telemetry.identity import exactly_named, names_of, plain_name
from kafkalab.engine.telemetry.ring import IDLE_KIND, Delivery

LENGTH_MAX: Final = 2_000
_VALUE: Final = r'(?:"[^"]*"|[^\s",])*'
_TERM: Final = re.compile(rf"\s*(!?)(?:([A-Za-z_][\w.]*)\s*(!=|<=|>=|[=<>])\s*|([A-Za-z_][\w.]*):)?({_VALUE}(?:,{_VALUE})*)\s*")
_COMPARISONS: Final = {"=": operator.eq, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_API_KEYS: Final = {spec.name: int(key) for key, spec in API_SPECS.items()}
_FAILED: Final = frozenset({Delivery.LOST, Delivery.UNANSWERED, Delivery.SENDING})
_DENIED: Final = frozenset(int(error) for error in Errors if error.name.endswith("_AUTHORIZATION_FAILED"))

Test = Callable[[Row], object]


def is_denied(row: Row) -> bool:
    """Whether any part of the response is an authorization error."""
    return not row.is_zookeeper and (row.error_code in _DENIED or any(error.code in _DENIED for error in errors_of(row)))


STATES: Final[dict[str, Test]] = {
    "delivered": lambda row: row.origin.delivery is Delivery.DELIVERED,
    "undelivered": lambda row: row.origin.delivery in _FAILED,
    "denied": is_denied,
    "waiting": lambda row: row.origin.delivery in UNFINISHED,
    "idle": lambda row: row.origin.kind == IDLE_KIND,
    "connection": lambda row: row.api_key < 0,
    "rule": lambda row: row.rule is not None,
    "duplicate": operator.attrgetter("duplicates"),
    "node": lambda row: row.origin.connection.peer_node_id >= 0,
}
"""The predicate for each value of the ``is:`` filter key."""
_NAMES: Final[dict[str, Callable[[Row], tuple[str, ...]]]] = {
    "app": lambda row: names_of(row.application) + row.connection.aliases,
    "client": lambda row: (row.origin.connection.client_id,),
    "topic": operator.attrgetter("topics"),
    "znode": operator.attrgetter("paths"),
    "group": operator.attrgetter("concerned_groups"),
    "transaction": lambda row: (row.transactional_id,) if row.transactional_id else (),
    "user": lambda row: (row.origin.connection.principal.partition(":")[2],),
}
_NUMBERS: Final[dict[str, Callable[[Row], float | None]]] = {
    "latency": lambda row: row.ended_ms - row.arrived_ms if row.api_key >= 0 else None,
    "size": lambda row: max(row.request_size, row.response_size),
    "version": lambda row: row.version if row.api_key >= 0 else None,
    "broker": operator.attrgetter("origin.connection.node_id"),
    "connection": operator.attrgetter("origin.connection.id"),
    "rule": lambda row: None if row.rule is None else row.rule.rule_id,
}
KEYS: Final = (*_NAMES, "api", "error", "is", "record", *_NUMBERS)
_READERS: Final[dict[str, Callable[[str], Amount | None]]] = {"latency": read_milliseconds, "size": read_size}


class InvalidRequestFilter(ValueError):
    """Raised when a filter expression is invalid. The message explains why."""


class _Term(NamedTuple):
    test: Test
    key: str = ""  # terms with the same key are combined with OR
    decodes: bool = False


@dataclass(frozen=True, slots=True)
class RequestFilter:
    """A parsed filter."""

    tests: Sequence[Test] = ()
    decodes: bool = False
    """Whether the filter has to decode each request. Decoding makes filtering about a hundred times slower."""

    def select(self, rows: Iterable[Row]) -> list[Row]:
        """Return the matching rows, preserving their order."""
        for test in self.tests:
            rows = filter(test, rows)
        return list(rows)


def parse_filter(text: str) -> RequestFilter:
    """Parse a filter expression. An empty expression matches all rows.

    :raises InvalidRequestFilter: if the expression is invalid. The message suggests the closest valid choice.
    """
    if len(text) > LENGTH_MAX:
        raise InvalidRequestFilter(translatable("The filter is too long: at most {count} characters are allowed.").format(count=LENGTH_MAX))
    if text.count('"') % 2:
        raise InvalidRequestFilter(translatable("A closing quotation mark is missing."))
    alternatives: dict[object, list[_Term]] = {}
    for number, match in enumerate(_TERM.finditer(text)):
        negation, compared, sign, named, value = match.groups()
        if not (compared or named or value):
            continue
        if not value:
            raise InvalidRequestFilter(translatable("A value is missing after “{term}”.").format(term=match[0].strip()))
        values = _alternatives((compared or named or "").lower(), sign, value)
        try:
            terms = [_term(compared or named or "", "=" if sign in (None, "!=") else sign, alternative) for alternative in values]
        except UnknownName as e:
            raise InvalidRequestFilter(*e.args) from None
        if not terms:
            continue
        if bool(negation) != (sign == "!="):
            alternatives[number] = [_Term(_none_of([term.test for term in terms]), decodes=terms[0].decodes)]
        else:
            alternatives.setdefault(terms[0].key or number, []).extend(terms)
    clauses = sorted(alternatives.values(), key=lambda terms: terms[0].decodes)
    return RequestFilter([_any_of([term.test for term in terms]) for terms in clauses], any(terms[0].decodes for terms in clauses))


def _alternatives(key: str, sign: str | None, value: str) -> list[str]:
    """Split a value at commas, except for thousands separators.

    For example, ``size>1,500`` and ``size=1,000`` are not split, but ``broker:1,101`` is.
    """
    is_single = sign in ("<", "<=", ">", ">=") or (key in _NUMBERS and ",0" in value)
    if is_single and _READERS.get(key, read_number)(value) is not None:
        return [value]
    return [alternative.replace('"', "") for alternative in re.findall(_VALUE, value) if alternative]


def _unknown_name_error(complaint: str, name: str, choices: Iterable[str]) -> InvalidRequestFilter:
    return InvalidRequestFilter(complaint.format(name=name, nearest=nearest(name, choices)))


def _any_of(tests: Sequence[Test]) -> Test:
    if len(tests) == 1:
        return tests[0]
    left, right = _any_of(tests[: len(tests) // 2]), _any_of(tests[len(tests) // 2 :])
    return lambda row: left(row) or right(row)


def _none_of(tests: Sequence[Test]) -> Test:
    test = _any_of(tests)
    return lambda row: not test(row)


def _matcher(pattern: str) -> Callable[[str], bool]:
    """Build a wildcard matcher. It does not use a regular expression, because every ``*`` in the pattern could cause more backtracking."""
    first, *middle = pattern.split("*")
    if not middle:
        return pattern.__eq__
    last = middle.pop()

    def matches(text: str) -> bool:
        at = len(first) if text.startswith(first) else -1
        for part in middle:
            at = -1 if at < 0 or (found := text.find(part, at)) < 0 else found + len(part)
        return at >= 0 and text[at:].endswith(last)

    return matches


def api_keys_named(pattern: str) -> set[int]:
    """The API keys that match a name or pattern. ZooKeeper's API names start with ``zk.``.

    :raises UnknownName: if no API matches.
    """
    matches, of_zookeeper = _matcher(pattern.lower()), pattern.lower().startswith(ZOOKEEPER_PREFIX)
    keys = {name: number for number, name in zookeeper_names()[0].items()} if of_zookeeper else _API_KEYS
    found = {number for name, number in keys.items() if matches(name.lower())}
    if of_zookeeper and not found:
        complaint = translatable("Unknown API '{name}'. Did you mean {nearest}?")
        raise UnknownName(complaint.format(name=pattern, nearest=nearest(pattern, keys)))
    return found or {int(api_named(pattern))}


def _term(key: str, sign: str, value: str) -> _Term:
    key = "broker" if key.lower() == "node" else key.lower() if key.lower() in KEYS else key
    if not key:
        return _word_term(value)
    if key in _NUMBERS:
        number_of, compare, bound = _NUMBERS[key], _COMPARISONS[sign], _number(key, value)
        return _Term(lambda row: (number := number_of(row)) is not None and compare(number, bound), key if sign == "=" else "")
    if key not in KEYS:
        return _field_term(key, sign, value)
    if sign != "=":
        raise InvalidRequestFilter(translatable("“{key}” is not a numeric field. Use {key}:{value} instead.").format(key=key, value=value))
    if key == "app" and (application := exactly_named(value)):
        return _Term(lambda row: row.application in (application, value), key)
    if key in _NAMES:
        names_in = _NAMES[key]
        matches = _matcher(value)
        has_match = cache(lambda names: any(map(matches, names)))
        return _Term(lambda row: has_match(names_in(row)), key)
    if key == "api":
        api_keys = api_keys_named(value)
        return _Term(lambda row: row.api_key in api_keys, key)
    if key == "is":
        if value.lower() not in STATES:
            raise _unknown_name_error(translatable("Unknown state “{name}”. Did you mean {nearest}?"), value, STATES)
        return _Term(STATES[value.lower()])
    return _error(value) if key == "error" else _record_term(value.encode(errors="replace"))


def _word_term(word: str) -> _Term:
    """Build the filter term for a bare word (one without a key). Unless the word is an API name, it is matched as a substring against the
    names in the request.
    """
    if any(word.lower().replace("_", "") == name.lower() for name in _API_KEYS):
        return _term("api", "=", word)
    if word.lower().startswith(ZOOKEEPER_PREFIX) and word.lower() in map(str.lower, zookeeper_names()[0].values()):
        return _term("api", "=", word)
    if word.lower() == "connection":
        return _Term(STATES["connection"], "api")
    matches = _matcher(f"*{word.lower()}*")

    @cache
    def has_word(
        application: str, client_id: str, api_key: int, error_code: int, topics: tuple[str, ...], groups: tuple[str, ...], other: str
    ) -> bool:
        api = API_SPECS[api_key].name if api_key >= 0 else ""
        error = Errors.name_of(error_code) if error_code else ""
        return any(matches(name.lower()) for name in (application, plain_name(application), client_id, api, error, *topics, *groups, other))

    def test(row: Row) -> bool:
        connection = row.origin.connection
        if connection.is_zookeeper:
            return any(matches(name.lower()) for name in (connection.client_id, row.api, row.error, *row.paths))
        return has_word(row.application, connection.client_id, row.api_key, row.error_code, row.topics, row.groups, row.transactional_id)

    return _Term(test)


def _number(key: str, text: str) -> float:
    number = _READERS.get(key, read_number)(text)
    if number is None:
        raise InvalidRequestFilter(translatable("Invalid value “{value}” for “{key}”. Enter a number.").format(key=key, value=text))
    return number if isinstance(number, int) else float(number)


def _error(name: str) -> _Term:
    if name.lower() in ("any", "*"):
        return _Term(operator.attrgetter("error_code"), "error")
    try:
        code = int(error_named(name))
    except UnknownName:
        if name.upper() not in zookeeper_names()[1].values():
            raise
        return _Term(lambda row: row.error == name.upper(), "error")
    if not code:
        return _Term(lambda row: row.api_key >= 0 and not row.error_code, "error")
    return _Term(
        lambda row: (
            row.error_code and not row.is_zookeeper and (row.error_code == code or any(error.code == code for error in errors_of(row)))
        ),
        "error",
    )


def _record_term(text: bytes) -> _Term:
    def has_text(row: Row) -> bool:
        return any(
            text in (record.key or b"") or text in (record.value or b"") for facts in partitions_of(row) for record in facts.records()
        )

    with_records = apis_with(ApiRole.WRITE, ApiRole.READ)
    return _Term(lambda row: row.api_key in with_records and not row.is_idle and has_text(row), decodes=True)


# --- fields --------------------------------------------------------------------------------------


def _field_term(key: str, sign: str, text: str) -> _Term:
    """Build a filter term that matches a field at any depth of the request or response. The prefix ``request.`` or ``response.`` limits the
    search to that message.
    """
    side, _, name = key.rpartition(".")
    sides = {"request": (False,), "response": (True,)}.get(side.partition(".")[0], (False, True))
    name = _known_field(name.lower())
    compare, matches = _COMPARISONS[sign], _matcher(text)
    is_number = sign != "=" or read_number(text) is not None
    number = _number(name, text) if is_number else Errors.__members__.get(text.upper())

    def holds(value: Any) -> bool:
        if value is None or isinstance(value, bool):
            return text.lower() == ("null" if value is None else str(value).lower())
        if isinstance(value, int | float):
            return number is not None and compare(value, number)
        return sign == "=" and isinstance(value, str | uuid.UUID) and matches(value if isinstance(value, str) else uuid_to_text(value))

    def test(row: Row) -> bool:
        for is_response in sides:
            if paths := _paths(row.api_key, row.version, is_response, name):
                message = row.decoded_response if is_response else row.decoded_request
                if message is not None and any(holds(value) for path in paths for value in _values(message, path)):
                    return True
        return False

    return _Term(_cached_by_prefix(test, name, sides), decodes=True)


def _cached_by_prefix(test: Test, name: str, sides: Sequence[bool]) -> Test:
    """Cache the results of a predicate that tests a top-level request field, such as ``acks``.

    The cache key is the first part of the encoded request. Those bytes rarely change between requests from the same client.
    """
    last: dict[tuple[int, int, str], tuple[bytes, object]] = {}

    @cache
    def paths_in(api_key: int, version: int) -> list[tuple[bool, int]]:
        return [(is_response, len(path)) for is_response in sides for path in _paths(api_key, version, is_response, name)]

    def remembering(row: Row) -> object:
        key = (row.api_key, row.version, row.origin.connection.client_id)
        if (known := last.get(key)) is not None and row.has_request_prefix(known[0]):
            return known[1]
        if not (paths := paths_in(row.api_key, row.version)):
            return False
        result = test(row)
        if paths == [(False, 1)] and (message := row.message(is_response=False)) is not None:
            ends = [span.end for span in row.spans(message, is_response=False) if span.field.kafka_name == name]
            if ends and (prefix := row.request_prefix(ends[0])):
                last[key] = (prefix, result)
        return result

    return remembering


def _known_field(name: str) -> str:
    """Look up a field name in the protocol schemas. The search stops at the first match, because loading all schemas takes seconds."""
    names = set(KEYS)
    for key, spec in API_SPECS.items():
        for version in (spec.max_version, *range(spec.oldest_version, spec.min_version + 1)):
            names.update(
                leaf_name for is_response in (False, True) for leaf_name, _ in _leaves(layout_of(key, version, is_response=is_response))
            )
            if name in names:
                return name
    raise _unknown_name_error(translatable("Unknown message field “{name}”. Did you mean {nearest}?"), name, sorted(names))


def _leaves(layout: Layout) -> Iterator[tuple[str, tuple[str, ...]]]:
    for field in layout.fields:
        if field.message is None:
            yield field.kafka_name, (field.name,)
        else:
            yield from ((name, (field.name, *path)) for name, path in _leaves(field.message))


@cache
def _paths(api_key: int, version: int, is_response: bool, name: str) -> list[tuple[str, ...]]:
    if api_key not in API_SPECS or version > API_SPECS[api_key].max_version:
        return []
    return [path for leaf, path in _leaves(layout_of(api_key, version, is_response=is_response)) if leaf == name]


def _values(message: Any, path: tuple[str, ...]) -> list[Any]:
    values = [message]
    for name in path:
        found = [getattr(value, name) for value in values if value is not None]
        values = [element for value in found for element in (value if type(value) is tuple else (value,))]
    return values
