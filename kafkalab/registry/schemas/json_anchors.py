"""Resolves ``$dynamicRef`` and ``$recursiveRef``, whose targets depend on the schema resources that lead to them."""

from dataclasses import dataclass
from typing import Any, Final

from referencing import Specification
from referencing.exceptions import Unresolvable
from referencing.jsonschema import specification_with

from kafkalab.records.formats.json_documents import Documents, address_of

_RECURSIVE: Final = ""
"""The name under which a ``$recursiveAnchor`` is stored. It equals the fragment of ``"$recursiveRef": "#"``."""


@dataclass(frozen=True, eq=False, slots=True)
class Target:
    contents: Any
    resolver: Any


Scope = frozenset[tuple[str, Target]]
"""The outermost dynamic anchor of each name."""


class Anchors:
    def __init__(self, documents: Documents) -> None:
        self._documents = documents
        self._by_resource: dict[int, dict[str, Target]] = {}

    def specification_of(self, schema: Any) -> Specification[Any]:
        return specification_with(address_of(self._documents.draft_of(schema)))

    def enter(self, scope: Scope, resolver: Any) -> Scope:
        """Return the scope inside the resource that the resolver points to."""
        try:
            root = resolver.lookup("#").contents
        except Unresolvable:
            return scope  # An $id inside an unknown keyword does not define a resource.
        if id(root) not in self._by_resource:
            self._by_resource[id(root)] = {name: Target(schema, resolver) for name, schema in self._declared_in(root).items()}
        anchors = self._by_resource[id(root)]
        return frozenset((anchors | dict(scope)).items()) if anchors else scope

    def _declared_in(self, root: Any) -> dict[str, Any]:
        specification = self.specification_of(root)
        schemas = [root] if isinstance(root, dict) and "unevaluatedItems" in self._documents.draft_of(root).VALIDATORS else []
        for schema in schemas:
            schemas += [inner for inner in specification.subresources_of(schema) if isinstance(inner, dict) and "$id" not in inner]
        anchors = {schema["$dynamicAnchor"]: schema for schema in schemas if isinstance(schema.get("$dynamicAnchor"), str)}
        return anchors | {_RECURSIVE: root} if schemas and root.get("$recursiveAnchor") is True else anchors


def dynamic_target(reference: str, resolver: Any, scope: Scope) -> Target:
    target, name = resolver.lookup(reference), reference.partition("#")[2]
    keyword, value = ("$recursiveAnchor", True) if name == _RECURSIVE else ("$dynamicAnchor", name)
    is_dynamic = isinstance(target.contents, dict) and target.contents.get(keyword) == value
    return (dict(scope).get(name) if is_dynamic else None) or Target(target.contents, target.resolver)
