"""Generates example data for a JSON Schema. Candidate values are derived from the schema's keywords, and the first valid
candidate is used.
"""

import math
from collections.abc import Iterator
from decimal import Decimal
from fractions import Fraction
from itertools import chain, islice, product
from typing import Any, Final, NamedTuple

from referencing.jsonschema import specification_with

from kafkalab.records.exact_json import Number, json_beginning
from kafkalab.records.formats.json_checks import Check, identity_of
from kafkalab.records.formats.json_documents import address_of
from kafkalab.records.formats.json_patterns import texts_for
from kafkalab.records.formats.schema import EXAMPLE_CHARACTERS_MAX, NIL_UUID

OPTIONAL_DEPTH_MAX: Final = 6
"""Optional fields below this depth are left out of an example."""
_TRIES: Final = 12
_EXPONENT_MAX: Final = 1000
_FORMATS: Final = {
    "date-time": "1970-01-01T00:00:00Z",
    "date": "1970-01-01",
    "time": "00:00:00Z",
    "duration": "PT1S",
    "uuid": NIL_UUID,
    "ipv4": "192.0.2.1",
    "ipv6": "2001:db8::1",
    "json-pointer": "/a",
    "relative-json-pointer": "0",
    **dict.fromkeys(("email", "idn-email"), "name@example.com"),
    **dict.fromkeys(("hostname", "idn-hostname"), "example.com"),
    **dict.fromkeys(("uri", "url", "iri", "uri-reference", "iri-reference", "uri-template"), "https://example.com/"),
}
_KEYWORDS_BY_TYPE: Final = {
    "object": ("properties", "required", "additionalProperties", "patternProperties", "minProperties"),
    "array": ("items", "prefixItems", "minItems", "contains"),
    "string": ("pattern", "format", "minLength", "maxLength"),
    "number": ("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    "integer": (),
    "boolean": (),
    "null": (),
}
"""Maps each JSON type to the schema keywords that imply that type. The types are tried in the order listed."""


class _Part(NamedTuple):
    """A schema and the resolver for its references."""

    schema: Any
    resolver: Any


class _Rules(tuple[_Part, ...]):
    """The set of schemas that apply to a value, after resolving references and choosing among alternatives."""

    __slots__ = ()

    def all(self, keyword: str) -> list[Any]:
        return [part.schema[keyword] for part in self if keyword in part.schema]

    def largest(self, keyword: str) -> int:
        return int(min(max(self.all(keyword), default=0), EXAMPLE_CHARACTERS_MAX + 1))


def examples_of(check: Check, *, is_full: bool) -> Iterator[Any]:
    """Yield examples that are valid for the schema. Optional fields are included if ``is_full`` is true.

    :raises TimeoutError: if the time limit of ``check`` is exceeded.
    """
    documents = check.documents
    root = _Part(documents.root, documents.registry.resolver(documents.address))
    return _Finder(check, OPTIONAL_DEPTH_MAX if is_full else 0).values([root], ())


class _Finder:
    def __init__(self, check: Check, optional_depth: int) -> None:
        self._check, self._optional_depth = check, optional_depth

    def values(self, parts: list[_Part], within: tuple[frozenset[int], ...], variant: int = 0) -> Iterator[Any]:
        """Yield values that satisfy all schemas in ``parts``.

        :param within: identifies the schemas of the enclosing objects and arrays, so that recursion can be detected.
        :param variant: changes which candidate value is tried first.
        """
        for rules in self._alternatives(parts, _Rules()):
            names = frozenset(id(part.schema) for part in rules if not part.schema.keys().isdisjoint(("properties", "items")))
            if names and names in within:
                continue  # Avoid infinite recursion in a recursive schema.
            for value in self._candidates(rules, (*within, names), variant):
                self._check.tick()
                is_small = len(json_beginning(value, EXAMPLE_CHARACTERS_MAX + 1, indent=2)) <= EXAMPLE_CHARACTERS_MAX
                if is_small and all(self._check.violation(value, *part) is None for part in parts):
                    yield value

    def _inner(self, part: _Part, schema: Any) -> _Part:
        if not isinstance(schema, dict):
            return _Part(schema, part.resolver)
        resource = specification_with(address_of(self._check.documents.draft)).create_resource(schema)
        return _Part(schema, part.resolver.in_subresource(resource))

    def _alternatives(self, open_parts: list[_Part], rules: _Rules) -> Iterator[_Rules]:
        """For each combination of ``oneOf``, ``anyOf`` and ``if`` branches, yield the set of schemas that a value must satisfy."""
        self._check.tick()
        if not open_parts:
            yield rules
            return
        part, *rest = open_parts
        if part.schema is False:
            return
        if not isinstance(part.schema, dict) or any(part.schema is rule.schema for rule in rules):
            yield from self._alternatives(rest, rules)
            return
        schema = self._check.documents.keywords_of(part.schema)
        for keyword in ("$ref", "$dynamicRef", "$recursiveRef"):
            if keyword in schema:
                resolved = part.resolver.lookup(schema[keyword])
                rest.append(_Part(resolved.contents, resolved.resolver))
        rest += [self._inner(part, inner) for inner in schema.get("allOf", ())]
        choices = [[[inner] for inner in sorted(schema[key], key=_is_null)] for key in ("oneOf", "anyOf") if key in schema]
        if "if" in schema:
            choices.append([[schema["if"], schema.get("then", True)], [schema.get("else", True)]])
        for picked in product(*choices):
            chosen = [self._inner(part, inner) for inner in chain(*picked)]
            yield from self._alternatives(rest + chosen, _Rules((*rules, _Part(schema, part.resolver))))

    def _candidates(self, rules: _Rules, within: tuple[frozenset[int], ...], variant: int) -> Iterator[Any]:
        yield from rules.all("const")
        yield from (default for default in rules.all("default") if default not in (None, [], {}))
        yield from chain.from_iterable(listed for listed in rules.all("examples") if isinstance(listed, list))
        for listed in rules.all("enum"):
            yield from sorted(listed[variant:] + listed[:variant], key=lambda value: value is None)
        if rules.all("const") or rules.all("enum"):
            return
        for kind in _types(rules):
            if kind == "object":
                yield from self._objects(rules, within, variant)
            elif kind == "array":
                yield from self._arrays(rules, within, variant)
            elif kind == "string":
                yield from self._strings(rules, variant)
            elif kind in ("number", "integer"):
                yield from _numbers(rules, variant, is_whole=kind == "integer")
            else:
                yield from (False, True) if kind == "boolean" else (None,)

    def _strings(self, rules: _Rules, variant: int) -> Iterator[str]:
        length = rules.largest("minLength")
        for name in rules.all("format"):
            if text := _FORMATS.get(name):
                yield text.replace("1970", str(1970 + variant)).replace("name", f"name{variant or ''}").replace("0" * 12, f"{variant:012}")
                yield f"{text}{variant}" if text.endswith("/") else text
        for pattern in rules.all("pattern"):
            yield from texts_for(pattern, length, variant, self._check.tick)
        yield from ("a" * length, str(variant).rjust(length, "a"), "b" * max(1, length))

    def _objects(self, rules: _Rules, within: tuple[frozenset[int], ...], variant: int) -> Iterator[dict[str, Any]]:
        known = list(dict.fromkeys(chain(*rules.all("properties"), *(names for names in rules.all("required") if isinstance(names, list)))))
        required = {name for names in rules.all("required") if isinstance(names, list) for name in names}
        needs = [*rules.all("dependentRequired"), *rules.all("dependencies"), *rules.all("dependentSchemas")]
        found: dict[str, list[Any]] = {}

        def options(name: str, count: int = 1) -> list[Any]:
            return list(islice(self.values(self._member(rules, name), within, variant), count))

        def with_names(names: list[str]) -> dict[str, Any]:
            for name in names:
                needed = chain.from_iterable(
                    dependency.get("required", ()) if isinstance(dependency, dict) else dependency or ()
                    for dependency in _subschemas_for(needs, name)
                )
                names += [other for other in needed if other not in names]
                if name not in found:
                    found[name] = options(name)
            return {name: found[name][0] for name in names if found[name]}

        least = with_names([name for name in known if name in required])
        if not required <= least.keys():
            return
        for name in chain(known, self._additional_names(rules)) if rules.all("minProperties") else ():
            if len(least) >= rules.largest("minProperties"):
                break
            least |= with_names([name])
        if len(within) <= self._optional_depth:
            yield with_names(known) | least
        yield least
        # If the objects yielded above failed validation, the cause is a constraint that involves several fields. For example, a oneOf may
        # need an extra field or a different value. Try varying one field at a time.
        for name in known:
            yield from (least | with_names([name]) | {name: value} for value in options(name, 3))

    def _member(self, rules: _Rules, name: str) -> list[_Part]:
        parts = []
        for part in rules:
            schemas = [inner for pattern, inner in part.schema.get("patternProperties", {}).items() if self._check.matches(pattern, name)]
            schemas += _subschemas_for([part.schema.get("properties", {})], name)
            parts += [self._inner(part, inner) for inner in schemas or [part.schema.get("additionalProperties", True)]]
        return parts

    def _additional_names(self, rules: _Rules) -> Iterator[str]:
        naming = [self._inner(part, part.schema["propertyNames"]) for part in rules if "propertyNames" in part.schema]
        for variant in range(rules.largest("minProperties") + _TRIES):
            for pattern in [*chain(*rules.all("patternProperties")), f"field{variant + 1}"]:
                wanted = _Part({"type": "string", "minLength": 1} | ({} if naming else {"pattern": pattern}), rules[0].resolver)
                yield from islice(self.values([wanted, *naming], (), variant), 1)

    def _arrays(self, rules: _Rules, within: tuple[frozenset[int], ...], variant: int) -> Iterator[list[Any]]:
        containing = [self._inner(part, part.schema["contains"]) for part in rules if "contains" in part.schema]
        contained = max(rules.all("minContains"), default=1) if containing else 0
        leading = max((len(items) for items in rules.all("prefixItems") + rules.all("items") if isinstance(items, list)), default=0)
        least = max(rules.largest("minItems"), leading + contained if contained else 0)
        if least > EXAMPLE_CHARACTERS_MAX:
            return
        wanted = max(least, leading, bool(rules.all("items"))) if len(within) <= self._optional_depth else least
        is_unique, seen, items = any(rules.all("uniqueItems")), set(), list[Any]()
        for index in range(int(wanted)):
            parts = self._item(rules, index) + (containing if leading <= index < leading + contained else [])
            values = islice(self.values(parts, within, variant + index * is_unique), _TRIES + index)
            item = list(islice((value for value in values if not (is_unique and identity_of(value) in seen)), 1))
            if not item:
                break
            seen.add(identity_of(item[0]))
            items += item
        yield from (items, items[: int(least)])

    def _item(self, rules: _Rules, index: int) -> list[_Part]:
        parts = []
        for part in rules:
            leading, others = part.schema.get("prefixItems", []), part.schema.get("items", True)
            if isinstance(others, list):
                leading, others = others, part.schema.get("additionalItems", True)
            parts.append(self._inner(part, leading[index] if index < len(leading) else others))
        return parts


def _subschemas_for(mappings: list[dict[str, Any]], name: str) -> list[Any]:
    return [mapping[name] for mapping in mappings if name in mapping and mapping[name] is not True]


def _is_null(schema: Any) -> bool:
    return isinstance(schema, dict) and schema.get("type") == "null"


def _types(rules: _Rules) -> list[str]:
    """Return the JSON types that the given schemas allow. The type most likely to produce a valid example comes first."""
    kinds = sorted(_KEYWORDS_BY_TYPE, key=lambda kind: not any(map(rules.all, _KEYWORDS_BY_TYPE[kind])))
    for allowed in rules.all("type"):
        names = [allowed] if isinstance(allowed, str) else allowed
        kinds = [kind for kind in kinds if kind in names or "any" in names or (kind == "integer" and "number" in names)]
    return kinds


def _numbers(rules: _Rules, variant: int, *, is_whole: bool) -> Iterator[int | Number]:
    """Yield example numbers that are close to zero or to the schema's minimum or maximum. If the schema sets ``multipleOf``, only multiples
    of that value are yielded. Otherwise, the spacing between the candidates gets progressively smaller.
    """

    def given(*keywords: str) -> list[Fraction]:
        numbers = (value for keyword in keywords for value in rules.all(keyword) if not isinstance(value, bool))
        return [Fraction(value) for value in numbers if abs(Decimal(value).adjusted()) <= _EXPONENT_MAX]

    lows, highs = given("minimum", "exclusiveMinimum"), given("maximum", "exclusiveMaximum")
    start = min([max([Fraction(0), *lows]), *highs])
    steps = given("multipleOf") + [Fraction(1)] * is_whole
    if steps:
        steps = [Fraction(math.lcm(*(step.numerator for step in steps)), math.gcd(*(step.denominator for step in steps)))]
    else:
        room = min(highs) - max(lows) if lows and highs else Fraction(0)
        steps = [Fraction(1), Fraction(1, 10), Fraction(1, 100), *([room / 2] if room > 0 else [])]
    for step in steps:
        nearest = math.ceil(start / step)
        yield from (_decimal((nearest + away) * step) for away in (variant, -variant, 1 + variant, -1 - variant, 2, 3, 0))
    yield from map(_decimal, lows + highs)


def _decimal(number: Fraction) -> int | Number:
    """Convert a fraction to an exact JSON number. The fraction must have a finite number of decimal places."""
    if number.denominator == 1:
        return int(number)
    places = number.denominator.bit_length()
    return Number(format(Decimal(f"{int(number * 10**places)}e-{places}"), "f").rstrip("0"))
