"""If a change to a JSON schema is backward compatible, every value that the old schema accepts must pass the new one.

Schemas, changes and values are random but seeded. The jsonschema library decides whether a value is valid.
"""

import json
import random
from copy import deepcopy

import pytest
from jsonschema import Draft7Validator, Draft202012Validator, validators

from kafkalab.records.formats.json_documents import Documents
from kafkalab.registry.schemas import json_compatibility, json_members
from kafkalab.registry.schemas.comparison import Comparison, Direction, TooComplex
from kafkalab.registry.schemas.json_graph import build_graph
from kafkalab.registry.schemas.json_text import read_document

DRAFTS = {"https://json-schema.org/draft/2020-12/schema": Draft202012Validator, "http://json-schema.org/draft-07/schema#": Draft7Validator}
NAMES = ("a", "b", "ab")
PATTERNS = ("^a", "b$", "^b")
SCALARS = (None, True, 0, 1, 2, 1.5, "", "a", "ab")
TYPES = ("null", "integer", "number", "string", "array", "object")
COMBINING = ("allOf", "anyOf", "oneOf", "not", "if", "then", "else", "$ref", "type")
KEYWORDS = {
    "object": (
        *("properties", "unevaluatedProperties") * 3,
        *("required", "additionalProperties", "patternProperties", "propertyNames", "minProperties", "maxProperties"),
        *("dependentRequired", "dependentSchemas", "dependencies"),
    ),
    "array": (
        *("prefixItems", "unevaluatedItems", "contains") * 2,
        "items",
        "minContains",
        "maxContains",
        "minItems",
        "maxItems",
        "uniqueItems",
    ),
    "scalar": (
        *("type", "type", "type", "enum", "const", "default", "format", "pattern", "minLength", "maxLength"),
        *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    ),
}


def required_unless_default(validator, names, value, schema):
    properties = schema.get("properties", {})
    needed = [name for name in names if not (isinstance(properties.get(name), dict) and "default" in properties[name])]
    return Draft7Validator.VALIDATORS["required"](validator, needed, value, schema)


KNOWN_DIFFERENCES = {"required": required_unless_default, "oneOf": Draft7Validator.VALIDATORS["anyOf"]}
"""The keywords that Confluent Schema Registry compares leniently, and how it reads them. Like the library, it ignores ``format``."""
FORGIVING = {draft: validators.extend(draft, KNOWN_DIFFERENCES) for draft in DRAFTS.values()}


class Generator(random.Random):
    def document(self, kind):
        self.subschemas = []
        document = self.schema(kind, 2, size=3)
        document["$defs"] = {"part": self.schema(kind, 1, may_refer=False)}
        document["$schema"] = self.choices(list(DRAFTS), (5, 1))[0]
        return document

    def schema(self, kind, depth, *, size=1, may_refer=True):
        schema = {}
        for _ in range(self.randint(size, size + 1)):
            self.add_keyword(schema, kind, depth, may_refer)
        self.subschemas.append((schema, kind, depth, may_refer))
        return schema

    def member(self, depth):
        if self.random() < 0.3:
            return self.choice((True, False, False, {"$ref": "#"}))
        return self.schema("scalar" if depth < 2 or self.random() < 0.8 else self.choice(list(KEYWORDS)), 0, may_refer=False)

    def add_keyword(self, schema, kind, depth, may_refer, keyword=None):
        def sibling():
            return self.schema(kind, depth - 1, may_refer=may_refer)

        keyword = keyword or self.choice(KEYWORDS[kind] + (COMBINING if depth > 0 else ()))
        some_names = self.sample(NAMES, self.randint(1, 2))
        match keyword:
            case "allOf" | "anyOf" | "oneOf":
                schema[keyword] = [sibling() for _ in range(self.randint(1, 2))]
            case "not" | "if" | "then" | "else":
                schema[keyword] = sibling()
                if keyword != "not":
                    schema.setdefault("then" if keyword == "if" else "if", sibling())
            case "dependentSchemas" | "dependencies":
                schema[keyword] = {self.choice(NAMES): sibling() if depth > 0 else {"required": some_names}}
            case "dependentRequired":
                schema[keyword] = {self.choice(NAMES): some_names}
            case "properties" | "patternProperties":
                names = some_names if keyword == "properties" else [self.choice(PATTERNS)]
                schema[keyword] = schema.get(keyword, {}) | {name: self.member(depth) for name in names}
            case "prefixItems":
                schema[keyword] = [*schema.get(keyword, ())[:1], self.member(depth)]
            case "unevaluatedProperties" | "unevaluatedItems" | "additionalProperties" | "items":
                schema[keyword] = self.random() < 0.5 and self.member(depth)
            case "contains" | "propertyNames":
                schema[keyword] = self.member(0)
            case "$ref":
                schema |= {"$ref": "#/$defs/part"} if may_refer else {}
            case "type":
                schema[keyword] = self.sample(TYPES, self.randint(1, 3)) if kind == "scalar" else kind
            case _:
                plain = {"required": some_names, "enum": self.sample(SCALARS, 3), "const": self.choice(SCALARS), "uniqueItems": True}
                plain |= {"pattern": self.choice(PATTERNS), "format": "date", "multipleOf": self.choice((0.5, 1, 2))}
                schema[keyword] = plain.get(keyword, self.randint(0, 2))

    def change(self, document):
        schema, *context = self.choice([*self.subschemas, *(entry for entry in self.subschemas if entry[2] == 2)])
        keyword = self.choice([keyword for keyword in schema if keyword not in ("$schema", "$defs")] or ["type"])
        roll = self.random()
        if roll < 0.05:
            document["$schema"] = self.choice(list(DRAFTS))
        elif roll < 0.3:
            schema.pop(keyword, None)
        elif roll < 0.6 and keyword in ("anyOf", "oneOf"):
            schema[self.choice(("allOf", "anyOf", "oneOf"))] = schema.pop(keyword)
        else:
            self.add_keyword(schema, *context, keyword if roll < 0.7 else None)

    def value(self, kind, depth=2):
        def member():
            return self.value(self.choice(list(KEYWORDS)) if depth > 1 and self.random() < 0.2 else "scalar", depth - 1)

        if kind == "object":
            return {name: member() for name in self.sample((*NAMES, "ax", "x"), self.choice((0, 1, 1, 1, 2, 2, 3)))}
        return [member() for _ in range(self.randint(0, 3))] if kind == "array" else self.choice(SCALARS)


def change_for(seed):
    """Return an old schema, a new schema and some values."""
    generator = Generator(seed)
    kind = generator.choice(("object", "object", "object", "array", "array", "scalar"))
    second = generator.document(kind)
    first = deepcopy(second)
    for _ in range(generator.randint(1, 2)):
        generator.change(second)
    values = [*SCALARS, *(generator.value(kind) for _ in range(40 * (kind != "scalar")))]
    return *generator.sample([first, second], 2), values


def is_compatible(old, new):
    # Skip the validation against the meta-schema, which takes much longer than the comparison.
    writer, reader = (build_graph(Documents(read_document(json.dumps(document)), "file:///schema", None)) for document in (old, new))
    comparison = Comparison(Direction.BACKWARD, 1)
    try:
        json_compatibility.compare(reader, writer, comparison)
    except TooComplex, RecursionError:
        return False
    return not comparison.incompatibilities


def validators_for(document):
    """Return a standard validator, and one that has the known differences. With ``$schema``, a reference would switch to the first."""
    draft, schema = DRAFTS[document["$schema"]], {keyword: value for keyword, value in document.items() if keyword != "$schema"}
    return draft(schema).is_valid, FORGIVING[draft](schema).is_valid


def wrong_verdicts(seeds):
    accepted = 0
    for seed in seeds:
        old, new, values = change_for(seed)
        if old == new or not is_compatible(old, new):
            continue
        accepted += 1
        (was_valid, was_forgiven), (is_valid, is_forgiven) = validators_for(old), validators_for(new)
        for value in values:
            if not is_valid(value) and was_valid(value) and was_forgiven(value) and not is_forgiven(value):
                yield json.dumps({"seed": seed, "old": old, "new": new, "value": value})
                break
    assert accepted > len(seeds) / 4, "Too few changes were compatible to test anything."


@pytest.mark.parametrize("seeds", [range(200), pytest.param(range(200, 5000), marks=pytest.mark.thorough)], ids=["few", "many"])
def test_old_values_pass_a_backward_compatible_schema(seeds):
    assert next(wrong_verdicts(seeds), None) is None


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("owner", "name", "bug"),
    [
        (json_compatibility._Checker, "_follows", lambda *_: True),
        (json_compatibility._Checker, "_compare_contains", lambda *_: []),
        (json_compatibility._Checker, "_compare_unevaluated", lambda *_: []),
        (json_members.Members, "outcomes", lambda *_: []),
    ],
    ids=["rules", "contains", "unevaluated in the reader", "unevaluated in the writer"],
)
def test_a_planted_bug_is_found(monkeypatch, owner, name, bug):
    monkeypatch.setattr(owner, name, bug)
    assert next(wrong_verdicts(range(5000)), None) is not None
