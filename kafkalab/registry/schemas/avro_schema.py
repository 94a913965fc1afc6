"""Validates Avro schemas and writes their canonical and normalized forms.

Parsing tolerates invalid defaults and namespaces, because stored and imported schemas can have them.
"""

import hashlib
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, Final, Self

from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import write_json
from kafkalab.records.formats.avro_parsing import NAMED_KINDS, definitions_in, full_name, parse_schema
from kafkalab.records.formats.avro_types import PRIMITIVES
from kafkalab.records.formats.schema import brief, brief_json
from kafkalab.registry.schemas.avro_compatibility import build_schema, compare
from kafkalab.registry.schemas.avro_validation import invalid_defaults, invalid_names
from kafkalab.registry.schemas.base import InvalidSchema, ParsedSchema, SchemaType
from kafkalab.registry.schemas.comparison import Comparison
from kafkalab.registry.schemas.json_text import read_document, with_sorted_keys

FIELDS_MAX: Final = 10_000
"""The maximum number of fields in one record."""
_TYPE_ATTRIBUTES: Final = ("type", "name", "namespace", "doc", "fields", "symbols", "items", "values", "size")
_FIELD_ATTRIBUTES: Final = ("name", "type", "doc", "default", "order", "aliases")
_ELEMENTS: Final = {"array": "items", "map": "values"}


class AvroSchema(ParsedSchema):
    schema_type = SchemaType.AVRO

    def __init__(self, document: Any, definitions: Mapping[str, dict[str, Any]]) -> None:
        """``definitions`` holds the named types defined in this schema and in the schemas that it references, keyed by full name."""
        self._document, self._definitions = document, definitions
        referenced = definitions.keys() - definitions_in(document).keys()
        self.canonical = _Writer(definitions, referenced).text(document)
        self.normalized = _Writer(definitions, referenced, sorts=True).text(document)
        # Check the nesting depth again, because expanding a forward reference can increase it beyond the limit.
        read_document(self.canonical)
        flat = _Writer(definitions, definitions, sorts=True, qualifies=True)
        self._root = flat.type_of(document, "")
        self._named_types = {name: flat.definition(name, "") for name in flat.used}
        self._schema = build_schema(self._root, list(self._named_types.values()))

    def fingerprint(self) -> bytes:
        """Return a digest that does not depend on the order of attributes, or on whether a type is referenced or written out."""
        return hashlib.sha256(write_json([self._root, self._named_types]).encode(errors="surrogatepass")).digest()

    def violation(self, *, check_names: bool = True) -> str:
        """Return the first reason why ``validateNewSchemas`` rejects this schema, or an empty string."""
        invalid_name = next(invalid_names(self._named_types), "") if check_names else ""
        return invalid_name or next(invalid_defaults(self._named_types), "")

    def formatted(self, format_name: str) -> str:
        """Return the schema's canonical text. If ``format_name`` is ``resolved``, include the definitions of the types that the schema
        references.
        """
        try:
            return _Writer(self._definitions, ()).text(self._document) if format_name == "resolved" else self.canonical
        except RecursionError:
            return self.canonical

    def check_reads(self, writer: Self, comparison: Comparison) -> None:
        compare(self._schema, writer._schema, comparison)


def parse(text: str, references: Mapping[str, str]) -> AvroSchema:
    document = read_document(text)
    definitions = definitions_in(document)
    for referenced in references.values():
        for name, definition in definitions_in(read_document(referenced)).items():
            definitions.setdefault(name, definition)
    # Reuse the record decoder's schema parser to check the structure and resolve names. That parser skips the Avro rules that do not affect
    # decoding, so _Writer checks them afterwards.
    parse_schema(text, references.values, translatable("Define it, or add a reference to the schema that defines it."))
    return AvroSchema(document, definitions)


class _Writer:
    """Rewrites a schema in a uniform way: attributes have a fixed order, and each named type is defined where it is first used."""

    def __init__(
        self, definitions: Mapping[str, dict[str, Any]], defined: Iterable[str], *, sorts: bool = False, qualifies: bool = False
    ) -> None:
        """Create a writer for one document.

        :param defined: the types that are already defined. The writer refers to these by name and does not repeat their definitions.
        :param sorts: whether to sort custom attributes and aliases.
        :param qualifies: whether to use full names even within the same namespace.
        """
        self._definitions, self._defined = definitions, set(defined)
        self._sorts, self._qualifies = sorts, qualifies
        self._seen: set[str] = set()
        self.used: list[str] = []
        """The full names of the types encountered so far. The list grows as more definitions are written."""

    def text(self, document: Any) -> str:
        return write_json(self.type_of(document, ""), compact=True)

    def type_of(self, schema: Any, namespace: str) -> Any:
        if isinstance(schema, list):
            branches = [self._name_of(branch, namespace) for branch in schema]
            _check_unique(branches, translatable("A union contains {name} more than once."))
            return [self.type_of(branch, namespace) for branch in schema]
        name = self._name_of(schema, namespace)
        if name in PRIMITIVES:
            return name if isinstance(schema, str) or len(schema) == 1 else self._ordered(schema, ("type",))
        if element := _ELEMENTS.get(name):
            return self._ordered(schema | {element: self.type_of(schema[element], namespace)}, ("type", element))
        if name not in self._seen:
            self._seen.add(name)
            self.used.append(name)
        if name not in self._defined:
            self._defined.add(name)
            return self.definition(name, namespace)
        own_namespace, _, short_name = name.rpartition(".")
        is_keyword = short_name in (*PRIMITIVES, *_ELEMENTS, *NAMED_KINDS)
        return short_name if own_namespace == namespace and not self._qualifies and not is_keyword else name

    def _name_of(self, schema: Any, namespace: str) -> str:
        """Return the full name of a named type, or the keyword of any other type."""
        if isinstance(schema, list):
            raise InvalidSchema(translatable("A union cannot directly contain another union."))
        kind = schema if isinstance(schema, str) else schema["type"]
        if not isinstance(kind, str):
            raise _invalid_attribute("type", kind)
        if kind in PRIMITIVES or kind in _ELEMENTS:
            return kind
        if kind in NAMED_KINDS:
            name = full_name(schema, namespace)
        else:
            name = f"{namespace}.{kind}" if "." not in kind and f"{namespace}.{kind}" in self._definitions else kind.lstrip(".")
        if name in (*PRIMITIVES, *_ELEMENTS, *NAMED_KINDS):
            raise _invalid_attribute("name", name)
        return name

    def definition(self, name: str, enclosing_namespace: str) -> dict[str, Any]:
        namespace, _, short_name = name.rpartition(".")
        _check_name(short_name)
        schema: dict[str, Any] = self._definitions[name] | {"name": short_name, "namespace": namespace}
        if namespace == enclosing_namespace:
            del schema["namespace"]
        if schema["type"] == "enum":
            for symbol in schema["symbols"]:
                _check_name(symbol)
            _check_unique(schema["symbols"], translatable("{name} is defined twice."))
            if schema.get("default") not in (None, *schema["symbols"]):
                raise _invalid_attribute("default", schema["default"])
        elif schema["type"] != "fixed":
            if len(schema["fields"]) > FIELDS_MAX:
                raise InvalidSchema(translatable("{name} has more than {limit:,} fields.").format(name=brief(name), limit=FIELDS_MAX))
            schema["fields"] = [self._field(field, namespace) for field in schema["fields"]]
        return self._ordered(self._with_aliases(schema), _TYPE_ATTRIBUTES)

    def _field(self, field: dict[str, Any], namespace: str) -> dict[str, Any]:
        _check_name(field["name"])
        field = field | {"type": self.type_of(field["type"], namespace)}
        order = field.pop("order", "ascending")
        if str(order).lower() in ("descending", "ignore"):
            field["order"] = order.lower()
        elif str(order).lower() != "ascending":
            raise _invalid_attribute("order", order)
        return self._ordered(self._with_aliases(field), _FIELD_ATTRIBUTES)

    def _with_aliases(self, schema: dict[str, Any]) -> dict[str, Any]:
        aliases = schema.pop("aliases", [])
        if not isinstance(aliases, list) or not all(isinstance(alias, str) for alias in aliases):
            raise _invalid_attribute("aliases", aliases)
        return schema | {"aliases": sorted(aliases) if self._sorts else aliases} if aliases else schema

    def _ordered(self, schema: dict[str, Any], leading: tuple[str, ...]) -> dict[str, Any]:
        custom = {key: value for key, value in schema.items() if key not in leading}
        return {key: schema[key] for key in leading if key in schema} | (with_sorted_keys(custom) if self._sorts else custom)


def _check_name(name: str) -> None:
    if not name.isidentifier():
        text = translatable("{name} is not a valid Avro name. Use letters, digits and underscores, and do not start with a digit.")
        raise InvalidSchema(text.format(name=brief_json(name, 100)))


def _check_unique(names: list[str], template: str) -> None:
    if len(set(names)) < len(names):
        raise InvalidSchema(template.format(name=brief(Counter(names).most_common(1)[0][0])))


def _invalid_attribute(name: str, value: Any) -> InvalidSchema:
    return InvalidSchema(translatable("The attribute '{name}' cannot be {found}.").format(name=name, found=brief_json(value, 80)))
