"""Converts a JSON schema of any draft into a graph in which references are resolved and each constraint has a single canonical form."""

from __future__ import annotations

from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, Final

from referencing.exceptions import Unresolvable
from referencing.jsonschema import specification_with

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.json_documents import Documents, address_of
from kafkalab.records.formats.schema import brief
from kafkalab.registry.schemas.base import InvalidSchema

ALL_TYPES: Final = frozenset(("null", "boolean", "integer", "number", "string", "array", "object"))
SIZE_LIMITS: Final = {"string": "Length", "array": "Items", "object": "Properties"}
"""Maps each JSON type that has a size to the suffix of its size keywords, such as "Length" for ``minLength`` and ``maxLength``."""
_NUMERIC: Final = (
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    *(bound + suffix for suffix in SIZE_LIMITS.values() for bound in ("min", "max")),
)
_VALUE_TYPES: Final[dict[str, Any]] = {"pattern": str, "uniqueItems": bool, "enum": list} | dict.fromkeys(_NUMERIC, int | Decimal)
_TYPE_NAMES: Final = {type(None): "null", bool: "boolean", int: "integer", str: "string", list: "array", dict: "object"}


@dataclass(eq=False, slots=True)
class Node:
    """A subschema in the schema graph. A value is valid if it satisfies this node's ``keywords`` and every node in ``parts``."""

    keywords: dict[str, Any] = field(default_factory=dict)
    """The constraints in draft 2020-12 syntax, with nodes in place of subschemas. ``anyOf`` never has sibling keywords."""
    parts: list[Node] = field(default_factory=list)
    has_default: bool = False

    @property
    def types(self) -> frozenset[str]:
        """The types that the keywords allow. Here, ``number`` means only the numbers that are not integers."""
        types: frozenset[str] = self.keywords.get("type", ALL_TYPES)
        return types


ANYTHING: Final = Node()
NOTHING: Final = Node({"type": frozenset()})


def type_of(value: Any) -> str:
    return _TYPE_NAMES.get(type(value)) or ("integer" if value == value.to_integral_value() else "number")


def build_graph(documents: Documents) -> Node:
    """Return the node for the root of a schema.

    :raises InvalidSchema: if a reference cannot be resolved, or does not point to a schema.
    """
    try:
        return _Builder(documents).build()
    except Unresolvable as error:
        text = translatable("The $ref {name} is not in the schema or among its references. The registry never downloads schemas.")
        raise InvalidSchema(text.format(name=brief(error.ref or getattr(error, "anchor", "")))) from None
    except (TypeError, AttributeError, LookupError, ValueError, ArithmeticError):
        # An invalid keyword can get past meta-schema validation. That validation does not check every possible $ref target, and it stops
        # early on very large schemas.
        raise InvalidSchema(translatable("a keyword in this schema or a referenced schema has an invalid value")) from None


class _Builder:
    def __init__(self, documents: Documents) -> None:
        self._documents = documents
        self._nodes: dict[int, Node] = {}
        self._unfinished: list[tuple[Node, dict[str, Any], Any]] = []

    def build(self) -> Node:
        root = self._node(self._documents.root, self._documents.registry.resolver(self._documents.address))
        while self._unfinished:
            self._fill(*self._unfinished.pop())
        return root

    def _node(self, schema: Any, resolver: Any) -> Node:
        if isinstance(schema, bool):
            return ANYTHING if schema else NOTHING
        if not isinstance(schema, dict):
            raise TypeError(schema)
        if id(schema) not in self._nodes:
            self._nodes[id(schema)] = node = Node(has_default="default" in schema)
            self._unfinished.append((node, schema, resolver))
        return self._nodes[id(schema)]

    def _fill(self, node: Node, original: dict[str, Any], resolver: Any) -> None:
        specification = specification_with(address_of(self._documents.draft_of(original)))

        def child(inner: Any) -> Node:
            return self._node(inner, resolver.in_subresource(specification.create_resource(inner)) if isinstance(inner, dict) else resolver)

        schema = dict(self._documents.keywords_of(original))
        if isinstance(schema.get("items"), list):
            schema["prefixItems"], schema["items"] = schema["items"], schema.get("additionalItems", True)
        node.keywords = keywords = _plain_keywords(schema)
        for keyword in ("items", "additionalProperties", "propertyNames", "contains", "not"):
            if keyword in schema:
                keywords[keyword] = child(schema[keyword])
        if "prefixItems" in schema:
            keywords["prefixItems"] = [child(inner) for inner in schema["prefixItems"]]
        for keyword in ("properties", "patternProperties"):
            if keyword in schema:
                keywords[keyword] = {name: child(inner) for name, inner in schema[keyword].items()}
        for keyword in ("dependencies", "dependentRequired", "dependentSchemas"):
            for name, inner in schema.get(keyword, {}).items():
                names = [inner] if isinstance(inner, str) else inner
                part = Node(_plain_keywords({"required": names})) if isinstance(names, list) else child(inner)
                keywords.setdefault("dependentSchemas", {}).setdefault(name, Node()).parts.append(part)
        node.parts = [child(inner) for inner in schema.get("allOf", ())]
        node.parts += [Node({"anyOf": [child(inner) for inner in schema[keyword]]}) for keyword in ("anyOf", "oneOf") if keyword in schema]
        for keyword in ("$ref", "$dynamicRef", "$recursiveRef"):
            if keyword in schema:
                target = resolver.lookup(schema[keyword])
                node.parts.append(self._node(target.contents, target.resolver))
        # The compatibility check ignores these keywords, but any references inside them must still be valid.
        for keyword in ("if", "then", "else", "unevaluatedProperties", "unevaluatedItems"):
            if isinstance(schema.get(keyword), dict):
                child(schema[keyword])


def _plain_keywords(schema: dict[str, Any]) -> dict[str, Any]:
    """Return the constraints that contain no subschemas."""
    keywords = {keyword: value for keyword, value in schema.items() if isinstance(value, _VALUE_TYPES.get(keyword, ()))}
    for inclusive, exclusive in (("minimum", "exclusiveMinimum"), ("maximum", "exclusiveMaximum")):
        # In draft 4, exclusiveMinimum and exclusiveMaximum are booleans that change the meaning of minimum and maximum.
        if isinstance(keywords.get(exclusive), bool) and keywords.pop(exclusive) and inclusive in keywords:
            keywords[exclusive] = keywords.pop(inclusive)
    if "const" in schema:
        keywords["enum"] = [schema["const"]]
    if isinstance(schema.get("required"), list):
        keywords["required"] = frozenset(map(str, schema["required"]))
    declared = schema.get("type", "any")
    # Draft 3 also allows "any" and subschemas as types.
    types = frozenset("any" if isinstance(name, dict) else name for name in (declared if isinstance(declared, list) else [declared]))
    if not types <= ALL_TYPES | {"any"}:
        raise ValueError(declared)
    types = (types | {"integer"} if "number" in types else types) if types <= ALL_TYPES else ALL_TYPES
    if "enum" in keywords:
        types &= set(map(type_of, keywords["enum"]))
    return keywords if types == ALL_TYPES else keywords | {"type": types}
