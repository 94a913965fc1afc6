"""Validates data against a JSON Schema, with exact arithmetic and a timeout.

Validation uses the jsonschema library. The handler for each schema keyword is wrapped so that it checks the deadline. Some handlers are
replaced entirely, because they use floats, use Python's regular expressions or take quadratic time.
"""

import time
from collections.abc import Callable, Hashable, Iterable, Iterator
from contextvars import ContextVar
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cache, partial
from itertools import islice
from typing import Any, Final

from jsonschema import ValidationError, validators
from jsonschema.exceptions import best_match
from referencing import Registry

from kafkalab.common.texts import translatable
from kafkalab.records.formats.json_documents import DRAFTS, Documents, Draft
from kafkalab.records.formats.json_patterns import matches
from kafkalab.records.formats.schema import brief, brief_json

Errors = Iterator[ValidationError]

_TICKS_PER_LOOK: Final = 16
_PATTERN_TIMEOUT_MIN_S: Final = 0.05
_PATTERN_TIMEOUT_MAX_S: Final = 0.5
"""The longest time that one pattern may take to match."""
_REFERENCES: Final = ("$ref", "$dynamicRef", "$recursiveRef")
_current: Final[ContextVar[Check]] = ContextVar("check")


class Check:
    """Runs a series of JSON Schema validations on one thread, within a total time limit. The limit applies to the thread's CPU time, so it
    is not affected by machine load.
    """

    def __init__(self, documents: Documents, allowance_s: float) -> None:
        self.documents = documents
        self._deadline_s = time.thread_time() + allowance_s
        self._ticks = 0

    def violation(self, data: Any, schema: Any, resolver: Any) -> ValidationError | None:
        """Return a validation error, or None if the data is valid.

        :raises TimeoutError: when the time budget is exhausted.
        """
        token = _current.set(self)
        try:
            found: ValidationError | None = best_match(_validator(self.documents.draft).descend(data, schema, resolver=resolver))
            return found
        finally:
            _current.reset(token)

    def tick(self) -> None:
        self._ticks += 1
        if self._ticks % _TICKS_PER_LOOK == 0 and time.thread_time() > self._deadline_s:
            raise TimeoutError

    def matches(self, pattern: str, text: str) -> bool:
        self.tick()
        left_s = self._deadline_s - time.thread_time()
        return matches(pattern, text, min(max(_PATTERN_TIMEOUT_MIN_S, left_s), _PATTERN_TIMEOUT_MAX_S))


def explained(violation: ValidationError) -> str:
    """Describe a validation error. This replaces the library's message, which shows the data in Python syntax."""
    keyword, rule, found = violation.validator, violation.validator_value, brief_json(violation.instance)
    if keyword == "required" and isinstance(rule, list) and isinstance(violation.instance, dict):
        missing = next(name for name in rule if name not in violation.instance)
        return translatable("the field {name} is required").format(name=brief_json(missing))
    if keyword in ("additionalProperties", "unevaluatedProperties", "unevaluatedItems"):
        return violation.message
    if keyword == "pattern":
        return translatable("{found} does not match the pattern {pattern}").format(found=found, pattern=brief(rule, 80))
    if keyword == "oneOf" and not violation.context:
        return translatable("{found} matches more than one of the oneOf schemas").format(found=found)
    if not isinstance(keyword, str):
        return translatable("{found} is not allowed here").format(found=found)
    return translatable("{found} does not satisfy {rule}").format(found=found, rule=f'"{keyword}": {brief_json(rule, 100)}')


@cache
def _validator(draft: Draft) -> Any:
    """Create a validator that has no schema yet. The validator gets an empty reference registry, because the library's default registry
    would download referenced schemas.
    """
    keywords = {keyword for draft_class in DRAFTS.values() for keyword in draft_class.VALIDATORS}
    bounded = validators.create(
        meta_schema=draft.META_SCHEMA,
        validators={keyword: partial(_keyword, keyword) for keyword in keywords},
        type_checker=draft.TYPE_CHECKER.redefine("integer", partial(_is_integer, draft.TYPE_CHECKER.is_type(1.0, "integer"))),
        id_of=draft.ID_OF,
        applicable_validators=lambda schema: _current.get().documents.keywords_of(schema).items() if schema else (),
    )
    return bounded({}, registry=Registry())


def _keyword(keyword: str, validator: Any, rule: Any, data: Any, schema: Any) -> Errors:
    check = _current.get()
    check.tick()
    library_keyword = check.documents.draft_of(schema).VALIDATORS.get(keyword)
    if library_keyword is None:
        return iter(())
    if isinstance(data, _EvaluationTracker) and keyword not in _REFERENCES:
        data.note(keyword, validator, rule, schema)
        return iter(())
    # Stop at the first validation error. To collect all errors, the library would have to explore every non-matching branch of a recursive
    # oneOf.
    return islice(_REPLACED.get(keyword, library_keyword)(validator, rule, data, schema) or (), 1)


def _is_integer(may_have_fraction: bool, checker: object, data: Any) -> bool:
    return type(data) is int or (
        isinstance(data, Decimal) and (may_have_fraction or str(data) == "-0") and data == data.to_integral_value()
    )


def _is_valid(validator: Any, data: Any, schema: Any) -> bool:
    return next(validator.descend(data, schema), None) is None


def _multiple_of(validator: Any, divisor: Any, data: Any, schema: Any) -> Errors:
    if not validator.is_type(data, "number") or data == 0:
        return
    (digits, exponent), (divisor_digits, divisor_exponent) = _digits_and_exponent(data), _digits_and_exponent(divisor)
    shift = exponent - divisor_exponent
    # Use modular arithmetic instead of expanding the exponent, because a number such as 1e999999999 would exhaust memory.
    if shift >= 0:
        rest = digits * pow(10, shift, divisor_digits) % divisor_digits
    else:
        rest = digits % (divisor_digits * 10 ** min(-shift, digits.bit_length()))
    if rest:
        yield ValidationError("")


def _digits_and_exponent(number: int | Decimal) -> tuple[int, int]:
    _, digits, exponent = Decimal(number).as_tuple()
    return int(Decimal((0, digits, 0))), int(exponent)


def _unique_items(validator: Any, is_wanted: Any, data: Any, schema: Any) -> Errors:
    if is_wanted and isinstance(data, list) and len(set(map(identity_of, data))) < len(data):
        yield ValidationError("")


def identity_of(data: Any) -> Hashable:
    """Return a hashable key for comparing JSON values. As in JSON Schema, 1 and 1.0 are equal, but 1 and true are not."""
    if isinstance(data, dict):
        return frozenset((name, identity_of(member)) for name, member in data.items())
    if isinstance(data, list):
        return tuple(map(identity_of, data))
    if isinstance(data, int | Decimal) and not isinstance(data, bool):
        # Use bytes as the key. With numeric keys, malicious input could cause many hash collisions.
        sign, digits, _ = (number := Decimal(data)).as_tuple()
        return f"{sign} {number.adjusted()} ".encode() + bytes(digits).rstrip(b"\0") if number else b"0"
    found: Hashable = data
    return found


def _pattern(validator: Any, pattern: Any, data: Any, schema: Any) -> Errors:
    if isinstance(data, str) and not _current.get().matches(pattern, data):
        yield ValidationError("")


def _pattern_properties(validator: Any, patterns: Any, data: Any, schema: Any) -> Errors:
    for name in data if isinstance(data, dict) else ():
        for pattern, inner in patterns.items():
            if _current.get().matches(pattern, name):
                yield from validator.descend(data[name], inner, path=name, schema_path=pattern)


def _is_named(name: str, schema: Any) -> bool:
    return name in schema.get("properties", ()) or any(
        _current.get().matches(pattern, name) for pattern in schema.get("patternProperties", ())
    )


def _additional_properties(validator: Any, rule: Any, data: Any, schema: Any) -> Errors:
    if isinstance(data, dict):
        yield from _check_others(validator, rule, data, (name for name in data if not _is_named(name, schema)))


def _unevaluated(keyword: str, kind: type, validator: Any, rule: Any, data: Any, schema: Any) -> Errors:
    if isinstance(data, kind):
        survey = _EvaluationTracker(data)
        for sibling, siblings_rule in schema.items():
            if sibling != keyword:
                list(_keyword(sibling, validator, siblings_rule, survey, schema))
        yield from _check_others(validator, rule, data, (place for place in survey.places() if place not in survey.evaluated))


def _check_others(validator: Any, rule: Any, data: Any, places: Iterable[str | int]) -> Errors:
    for place in places:
        if rule is False:
            found = brief_json(place if isinstance(place, str) else data[place])
            yield ValidationError(translatable("{found} is not allowed here").format(found=found))
        else:
            yield from validator.descend(data[place], rule, path=place)


@dataclass(slots=True)
class _EvaluationTracker:
    """Stands in for an object or array during validation, and records which members the schema evaluates."""

    data: Any
    evaluated: set[str | int] = field(default_factory=set)

    def places(self) -> Iterable[Any]:
        return self.data if isinstance(self.data, dict) else range(len(self.data))

    def note(self, keyword: str, validator: Any, rule: Any, schema: Any) -> None:
        data, is_object = self.data, isinstance(self.data, dict)
        applying = []
        match keyword:
            case "allOf" | "anyOf" | "oneOf":
                applying = [inner for inner in rule if keyword == "allOf" or _is_valid(validator, data, inner)]
            case "if":
                applying = [rule, schema.get("then", True)] if _is_valid(validator, data, rule) else [schema.get("else", True)]
            case "dependentSchemas" if is_object:
                applying = [inner for name, inner in rule.items() if name in data]
            case "properties" | "patternProperties" if is_object:
                self.evaluated.update(name for name in data if _is_named(name, schema))
            case "additionalProperties" | "unevaluatedProperties" if is_object:
                self.evaluated.update(data)
            case "prefixItems" | "items" if not is_object and isinstance(rule, list):
                self.evaluated.update(range(len(data if "additionalItems" in schema else rule)))
            case "items" | "unevaluatedItems" if not is_object:
                self.evaluated.update(self.places())
            case "contains" if not is_object:
                self.evaluated.update(index for index, item in enumerate(data) if _is_valid(validator, item, rule))
        for inner in applying:
            list(validator.descend(self, inner))


_REPLACED: Final[dict[str, Callable[[Any, Any, Any, Any], Errors]]] = {
    "multipleOf": _multiple_of,
    "divisibleBy": _multiple_of,
    "uniqueItems": _unique_items,
    "pattern": _pattern,
    "patternProperties": _pattern_properties,
    "additionalProperties": _additional_properties,
    "unevaluatedProperties": partial(_unevaluated, "unevaluatedProperties", dict),
    "unevaluatedItems": partial(_unevaluated, "unevaluatedItems", list),
}
