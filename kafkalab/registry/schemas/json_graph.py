"""Converts a JSON schema of any draft into a graph in which references are resolved and each constraint has a single canonical form."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, Final, NamedTuple

from referencing.exceptions import Unresolvable

from kafkalab.common.texts import translatable
from kafkalab.records.formats.json_checks import identity_of
from kafkalab.records.formats.json_documents import Documents, missing_target
from kafkalab.records.formats.schema import brief
from kafkalab.registry.schemas.base import InvalidSchema
from kafkalab.registry.schemas.json_anchors import Anchors, Scope, dynamic_target

ALL_TYPES: Final = frozenset(("null", "boolean", "integer", "number", "string", "array", "object"))
SIZE_LIMITS: Final = {"string": "Length", "array": "Items", "object": "Properties"}
"""Maps each JSON type that has a size to the suffix of its size keywords, such as "Length" for ``minLength`` and ``maxLength``."""
_NUMERIC: Final = (
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "minContains", "maxContains"),
    *(bound + suffix for suffix in SIZE_LIMITS.values() for bound in ("min", "max")),
)
_VALUE_TYPES: Final[dict[str, Any]] = {"pattern": str, "uniqueItems": bool, "enum": list} | dict.fromkeys(_NUMERIC, int | Decimal)
_ONE_SUBSCHEMA: Final = ("items", "additionalProperties", "propertyNames", "contains", "not", "unevaluatedProperties", "unevaluatedItems")
_DEPENDENCIES: Final = ("dependencies", "dependentRequired", "dependentSchemas")
_REFERENCES: Final = ("$ref", "$dynamicRef", "$recursiveRef")
_UNDERSTOOD: Final = frozenset((*_VALUE_TYPES, *_ONE_SUBSCHEMA, *_DEPENDENCIES, *_REFERENCES)) | {
    "type",
    "const",
    "required",
    "properties",
    "patternProperties",
    "prefixItems",
    "additionalItems",
    "allOf",
    "anyOf",
    "oneOf",
    "if",
    "then",
    "else",
    "format",
}
"""The keywords that the graph represents, and ``format``, which is an annotation."""
_LISTED_WITH: Final = {
    "then": "if",
    "else": "if",
    "minContains": "unevaluatedItems",
    "maxContains": "unevaluatedItems",
    "exclusiveMinimum": "minimum",
    "exclusiveMaximum": "maximum",
}
"""The keywords that the jsonschema library does not list for every draft that has them, and a keyword that the same drafts do list."""
_DYNAMIC_NODES_MAX: Final = 50_000
"""A subschema needs one node for each dynamic scope, and the number of scopes can grow exponentially."""
_TYPE_NAMES: Final = {type(None): "null", bool: "boolean", int: "integer", str: "string", list: "array", dict: "object"}


@dataclass(eq=False, slots=True)
class Node:
    """A subschema in the schema graph. A value is valid if it satisfies this node's ``keywords`` and every node in ``parts``."""

    keywords: dict[str, Any] = field(default_factory=dict)
    """The constraints in draft 2020-12 syntax, with nodes in place of subschemas, and with these differences:

    - A union is a node with ``anyOf`` and ``exclusive``, which is true for ``oneOf``. It has no other keywords.
    - ``rules`` replaces ``if``, ``then``, ``else`` and the dependency keywords.
    - ``opaque`` maps each validation keyword that is not understood to a key for its value.
    """
    parts: list[Node] = field(default_factory=list)
    has_default: bool = False

    @property
    def types(self) -> frozenset[str]:
        """The types that the keywords allow. Here, ``number`` means only the numbers that are not integers."""
        types: frozenset[str] = self.keywords.get("type", ALL_TYPES)
        return types


class Rule(NamedTuple):
    """A value that satisfies ``guard`` must also satisfy ``then``."""

    keyword: str
    path: str
    guard: Node
    then: Node
    names: tuple[str, ...] | None = None
    """The required properties, if the rule is a dependency that was written as an array."""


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
        raise InvalidSchema(missing_target(error) or text.format(name=brief(error.ref))) from None
    except TypeError, AttributeError, LookupError, ValueError, ArithmeticError:
        # An invalid keyword can get past meta-schema validation. That validation does not check every possible $ref target, and it stops
        # early on very large schemas.
        raise InvalidSchema(translatable("a keyword in this schema or a referenced schema has an invalid value")) from None


class _Builder:
    def __init__(self, documents: Documents) -> None:
        self._documents = documents
        self._anchors = Anchors(documents)
        self._nodes: dict[tuple[int, Scope], Node] = {}
        self._unfinished: list[tuple[Node, dict[str, Any], Any, Scope]] = []

    def build(self) -> Node:
        root = self._entered(self._documents.root, self._documents.registry.resolver(self._documents.address), frozenset())
        while self._unfinished:
            self._fill(*self._unfinished.pop())
        return root

    def _entered(self, schema: Any, resolver: Any, scope: Scope) -> Node:
        """Return the node for a schema that may belong to another resource."""
        return self._node(schema, resolver, self._anchors.enter(scope, resolver))

    def _node(self, schema: Any, resolver: Any, scope: Scope) -> Node:
        if isinstance(schema, bool):
            return ANYTHING if schema else NOTHING
        if not isinstance(schema, dict):
            raise TypeError(schema)
        key = id(schema), scope
        if key not in self._nodes:
            if scope and len(self._nodes) * len(scope) > _DYNAMIC_NODES_MAX:
                return Node({"opaque": {"$dynamicRef": object()}})
            self._nodes[key] = node = Node(has_default="default" in schema)
            self._unfinished.append((node, schema, resolver, scope))
        return self._nodes[key]

    def _fill(self, node: Node, original: dict[str, Any], resolver: Any, scope: Scope) -> None:
        specification = self._anchors.specification_of(original)

        def child(inner: Any) -> Node:
            inside = resolver.in_subresource(specification.create_resource(inner)) if isinstance(inner, dict) else resolver
            return self._node(inner, resolver, scope) if inside is resolver else self._entered(inner, inside, scope)

        schema = self._validation_keywords(original)
        node.keywords = keywords = _plain_keywords(schema)
        keywords |= {keyword: child(schema[keyword]) for keyword in _ONE_SUBSCHEMA if keyword in schema}
        if "prefixItems" in schema:
            keywords["prefixItems"] = [child(inner) for inner in schema["prefixItems"]]
        for keyword in ("properties", "patternProperties"):
            if keyword in schema:
                keywords[keyword] = {name: child(inner) for name, inner in schema[keyword].items()}
        if rules := _rules(schema, child):
            keywords["rules"] = rules
        if opaque := _opaque_keywords(schema):
            keywords["opaque"] = opaque
        node.parts = [child(inner) for inner in schema.get("allOf", ())]
        for keyword in ("anyOf", "oneOf"):
            if keyword in schema:
                node.parts.append(Node({"anyOf": [child(inner) for inner in schema[keyword]], "exclusive": keyword == "oneOf"}))
        for keyword in _REFERENCES:
            if keyword in schema:
                target = resolver.lookup(schema[keyword]) if keyword == "$ref" else dynamic_target(schema[keyword], resolver, scope)
                node.parts.append(self._entered(target.contents, target.resolver, scope))

    def _validation_keywords(self, original: dict[str, Any]) -> dict[str, Any]:
        """Return the keywords that validate in the schema's draft. All others are annotations."""
        known = self._documents.draft_of(original).VALIDATORS
        keywords = self._documents.keywords_of(original)
        schema = {keyword: value for keyword, value in keywords.items() if _LISTED_WITH.get(keyword, keyword) in known}
        if isinstance(schema.get("items"), list):
            schema["prefixItems"] = schema.pop("items")
            if "additionalItems" in schema:
                schema["items"] = schema["additionalItems"]
        if "required" not in known:
            # In draft 3, each property states whether it is required.
            schema["required"] = [name for name, inner in schema.get("properties", {}).items() if inner.get("required")]
        return schema


def _rules(schema: dict[str, Any], child: Callable[[Any], Node]) -> list[Rule]:
    rules = []
    if "if" in schema:
        guard = child(schema["if"])
        rules.append(Rule("then", "", guard, child(schema.get("then", True))))
        rules.append(Rule("else", "", Node({"not": guard}), child(schema.get("else", True))))
    for keyword in _DEPENDENCIES:
        for name, inner in schema.get(keyword, {}).items():
            names = [inner] if isinstance(inner, str) else inner
            guard = Node(_plain_keywords({"type": "object", "required": [name]}))
            if isinstance(names, list):
                then = Node(_plain_keywords({"required": names}))
                rules.append(Rule(keyword, f".{name}", guard, then, tuple(sorted(map(str, names)))))
            else:
                rules.append(Rule(keyword, f".{name}", guard, child(inner)))
    return rules


def _opaque_keywords(schema: dict[str, Any]) -> dict[str, Hashable]:
    opaque = {keyword: value for keyword, value in schema.items() if keyword not in _UNDERSTOOD}
    # Draft 3 allows subschemas as types.
    if isinstance(schema.get("type"), list) and any(isinstance(name, dict) for name in schema["type"]):
        opaque["type"] = schema["type"]
    # The target of a reference may have changed, so a value that contains one equals no other value.
    return {keyword: object() if _has_reference(value) else identity_of(value) for keyword, value in opaque.items()}


def _has_reference(value: Any) -> bool:
    if isinstance(value, dict):
        return any(key in _REFERENCES or _has_reference(inner) for key, inner in value.items())
    return isinstance(value, list) and any(map(_has_reference, value))


def _plain_keywords(schema: dict[str, Any]) -> dict[str, Any]:
    """Return the constraints that contain no subschemas."""
    keywords = {keyword: value for keyword, value in schema.items() if isinstance(value, _VALUE_TYPES.get(keyword, ()))}
    for inclusive, exclusive in (("minimum", "exclusiveMinimum"), ("maximum", "exclusiveMaximum")):
        # In draft 4, exclusiveMinimum and exclusiveMaximum are booleans that change the meaning of minimum and maximum.
        if isinstance(keywords.get(exclusive), bool) and keywords.pop(exclusive) and inclusive in keywords:
            keywords[exclusive] = keywords.pop(inclusive)
    if "const" in schema:
        keywords["enum"] = [
            value for value in keywords.get("enum", [schema["const"]]) if identity_of(value) == identity_of(schema["const"])
        ]
    if isinstance(schema.get("required"), list) and schema["required"]:
        keywords["required"] = frozenset(map(str, schema["required"]))
    declared = schema.get("type", "any")
    # Draft 3 also allows "any" and subschemas as types. The subschemas are opaque.
    types = frozenset("any" if isinstance(name, dict) else name for name in (declared if isinstance(declared, list) else [declared]))
    if not types <= ALL_TYPES | {"any"}:
        raise ValueError(declared)
    types = (types | {"integer"} if "number" in types else types) if types <= ALL_TYPES else ALL_TYPES
    if "enum" in keywords:
        types &= set(map(type_of, keywords["enum"]))
    return keywords if types == ALL_TYPES else keywords | {"type": types}
