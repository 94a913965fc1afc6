"""A JSON Schema and the schemas that it refers to. References are never fetched from the network."""

import re
from collections.abc import Callable
from copy import deepcopy
from functools import cache, cached_property
from typing import Any, Final

import jsonschema
from jsonschema_specifications import REGISTRY as META_SCHEMAS
from referencing import Registry, Resource
from referencing.exceptions import InvalidAnchor, NoSuchAnchor, PointerToNowhere, Unresolvable
from referencing.jsonschema import specification_with

from kafkalab.common.texts import translatable
from kafkalab.records.formats.schema import brief

Draft = Any
"""A validator class from the jsonschema library."""

DRAFTS: Final[dict[str, Draft]] = {
    "draft-03": jsonschema.Draft3Validator,
    "draft-04": jsonschema.Draft4Validator,
    "draft-06": jsonschema.Draft6Validator,
    "draft-07": jsonschema.Draft7Validator,
    "2019-09": jsonschema.Draft201909Validator,
    "2020-12": jsonschema.Draft202012Validator,
}
_DRAFT_NAME: Final = re.compile("|".join(DRAFTS))
_BY_NAME: Final = ("properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas")
_DATA: Final = ("const", "default", "enum", "examples")


def address_of(draft: Draft) -> str:
    address: str = draft.ID_OF(draft.META_SCHEMA)
    return address


def missing_target(error: Unresolvable) -> str:
    """Describe a reference whose document was found, but whose fragment was not. For any other error, return an empty string."""
    # The jsonschema library wraps the errors of the referencing library.
    for cause in (error, error.__cause__):
        if isinstance(cause, PointerToNowhere | NoSuchAnchor | InvalidAnchor):
            fragment = cause.ref if isinstance(cause, PointerToNowhere) else cause.anchor
            return translatable("The target of the reference {name} does not exist.").format(name=brief(f"#{fragment}"))
    return ""


class Documents:
    """Tracks which JSON Schema draft each subschema uses.

    ``$schema`` is removed from the documents. That keyword would make the jsonschema library switch to its standard validator, which does
    not enforce KafkaLab's limits.
    """

    def __init__(self, document: Any, address: str, fetch: Callable[[str, str], Any]) -> None:
        """Load a schema document. ``fetch`` is called to load each referenced document, and receives the referenced URI and this document's
        URI.
        """
        known, drafts = meta_schemas()
        self._drafts = dict(drafts)
        self.root = document
        # Schema registries default to draft 7.
        resource = _record_drafts(document, jsonschema.Draft7Validator, self._drafts)
        self.draft = self._drafts.get(id(document), (None, jsonschema.Draft7Validator))[1]
        own = document.get("$id", document.get("id")) if isinstance(document, dict) else None
        self.address: str = (isinstance(own, str) and (resource.id() or "").partition("#")[0]) or address

        @cache
        def retrieve(uri: str) -> Resource[Any]:
            referenced = _record_drafts(fetch(uri, self.address), self.draft, self._drafts)
            _share_definitions(referenced.contents)
            return referenced

        registry: Registry[Any] = Registry(retrieve=retrieve)  # type: ignore[call-arg]
        self._registry: Registry[Any] = registry.combine(known).with_resource(self.address, resource)

    @cached_property
    def registry(self) -> Registry[Any]:
        """The registry used to resolve ``$ref`` references. Access it only if the root document is a valid schema."""
        _share_definitions(self.root)
        return self._registry.crawl()

    def draft_of(self, schema: Any) -> Draft:
        return self._drafts.get(id(schema), (None, self.draft))[1]

    def keywords_of(self, schema: Any) -> dict[str, Any]:
        """Return the keywords that take effect in a schema. In draft 7 and earlier, a schema with ``$ref`` ignores all its other
        keywords.
        """
        if "$ref" in schema and "unevaluatedItems" not in self.draft_of(schema).VALIDATORS:
            return {"$ref": schema["$ref"]}
        keywords: dict[str, Any] = schema
        return keywords


def _share_definitions(document: Any) -> None:
    """Let ``#/$defs/NAME`` also find an entry of the top-level ``definitions``, as Confluent's registry and serializers do."""
    if isinstance(document, dict):
        older, newer = document.get("definitions"), document.get("$defs", {})
        if older and isinstance(older, dict) and isinstance(newer, dict):
            document["$defs"] = older | newer


def _record_drafts(document: Any, default: Draft, drafts: dict[int, tuple[Any, Draft]]) -> Resource[Any]:
    """Record which JSON Schema draft applies to each object, keyed by ``id()``. The object is kept alive so that its id cannot be
    reused.
    """
    places = [(document, default)]
    for schema, draft in places:
        if isinstance(schema, list):
            places += [(item, draft) for item in schema]
        elif isinstance(schema, dict):
            named = _DRAFT_NAME.search(str(schema.pop("$schema", "")))
            own = DRAFTS[named[0]] if named else draft
            drafts[id(schema)] = schema, own
            for keyword, value in schema.items():
                if keyword not in _DATA:
                    places.append((list(value.values()) if keyword in _BY_NAME and isinstance(value, dict) else value, own))
    return specification_with(address_of(drafts.get(id(document), (None, default))[1])).create_resource(document)


@cache
def meta_schemas() -> tuple[Registry[Any], dict[int, tuple[Any, Draft]]]:
    drafts: dict[int, tuple[Any, Draft]] = {}
    copies = [(uri, _record_drafts(deepcopy(META_SCHEMAS.contents(uri)), jsonschema.Draft7Validator, drafts)) for uri in META_SCHEMAS]
    return Registry().with_resources(copies).crawl(), drafts
