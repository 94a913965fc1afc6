"""JSON that is checked against a JSON Schema. References are never fetched from the network."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Mapping
from functools import cache
from pathlib import Path
from typing import Any, Final
from urllib.parse import unquote, urlsplit

from jsonschema import Draft7Validator, SchemaError, validators
from jsonschema.exceptions import UnknownType, best_match
from referencing import Registry, Resource
from referencing.exceptions import Unresolvable
from referencing.jsonschema import DRAFT7

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.json_patterns import use_in_jsonschema
from kafkalab.records.formats.plain import JSON, parse_json
from kafkalab.records.formats.schema import Reading, Schema, brief, file_text, invalid_schema

_ZEROS: Final = {"string": "", "integer": 0, "number": 0.0, "boolean": False, "array": [], "object": {}}
_EXAMPLE_DEPTH_MAX: Final = 6

use_in_jsonschema()


class JsonSchema(Schema):
    title = "JSON Schema"

    def __init__(self, text: str, address: str, source_of: Callable[[str], str]) -> None:
        """``source_of`` gives the text of a referenced schema, by its path relative to this one or else by its URI."""
        try:
            self._document = document = parse_json(text)
            # Draft 7 is what a schema registry assumes.
            draft: Any = validators.validator_for(document, Draft7Validator)
            draft.check_schema(document, format_checker=None)
            root = Resource.from_contents(document, DRAFT7)
            base = root.id() or address
        except SchemaError as error:
            raise invalid_schema(self.title, f"{error.json_path}: {error.message}") from None
        except (ValueError, TypeError, AttributeError, RecursionError) as error:
            raise invalid_schema(self.title, error) from None

        @cache
        def retrieve(uri: str) -> Resource[Any]:
            return Resource.from_contents(parse_json(source_of(_relative(uri, base))), DRAFT7)

        registry: Registry[Any] = Registry(retrieve=retrieve).with_resource(base, root).crawl()  # type: ignore[call-arg]
        self._resolver = registry.resolver(base)
        self._validator = draft({"$ref": base}, registry=registry)
        self._too_slow = ""
        """Set when a pattern has timed out. Reading checks no more then, or each row of a list would wait as long."""

    def read(self, payload: bytes, message: str, *, is_framed: bool) -> Reading:
        decoded = JSON.decode(payload)
        return Reading(decoded.data, decoded.text, problem=self._too_slow or self._violation(decoded.data))

    def write(self, text: str, message: str, *, is_framed: bool) -> bytes:
        if violation := self._violation(parse_json(text)):
            raise FormatError(violation)
        return JSON.encode(text)

    def example(self, message: str) -> Any:
        return _example(self._document, self._resolver, _EXAMPLE_DEPTH_MAX)

    def _violation(self, data: Any) -> str:
        try:
            violation = best_match(self._validator.iter_errors(data))
        except Unresolvable as error:
            message = translatable("The reference {name} cannot be resolved. Nothing is downloaded: put that schema beside this one.")
            return message.format(name=error.ref)
        except TimeoutError as error:
            message = translatable("The data cannot be checked, because the schema's pattern {pattern} takes too long. Simplify it.")
            self._too_slow = message.format(pattern=brief(error, 60))
            return self._too_slow
        except (RecursionError, UnknownType, TypeError, AttributeError, ValueError, ArithmeticError) as error:
            return str(invalid_schema(self.title, error))
        if violation is None:
            return ""
        # The library's message begins with the data, which must not crowd out the reason.
        reason = violation.message.replace(repr(violation.instance), brief(repr(violation.instance), 40), 1)
        return translatable("{field} violates the schema: {reason}").format(field=violation.json_path, reason=brief(reason))


def from_file(path: Path) -> Schema:
    def source_of(name: str) -> str:
        # A schema of another site is looked for in the folder, by its file name.
        is_remote = any(urlsplit(name)[:2])
        return file_text(path.parent / (posixpath.basename(name) if is_remote else name))

    return JsonSchema(file_text(path), path.absolute().as_uri(), source_of)


def from_registry(text: str, references: Mapping[str, str]) -> Schema:
    def source_of(name: str) -> str:
        return references.get(name) or next(source for known, source in references.items() if known.endswith("/" + name))

    return JsonSchema(text, "file:///schema", source_of)


def _relative(uri: str, base: str) -> str:
    # Backslashes could name a network share on Windows.
    target, origin = urlsplit(unquote(uri).replace("\\", "/")), urlsplit(unquote(base))
    if target[:2] != origin[:2] or not target.path.startswith("/"):
        return target.geturl()
    return posixpath.relpath(target.path, posixpath.dirname(origin.path) or "/")


def _example(schema: Any, resolver: Any, depth: int) -> Any:
    if not isinstance(schema, dict) or depth == 0:
        return None
    if "$ref" in schema:
        try:
            resolved = resolver.lookup(schema["$ref"])
        except Unresolvable:
            return None
        return _example(resolved.contents, resolved.resolver, depth - 1)
    for keyword in ("const", "default", "minimum"):
        if keyword in schema:
            return schema[keyword]
    if listed := schema.get("enum") or schema.get("examples"):
        return next(iter(listed))
    if "properties" in schema:
        return {name: _example(child, resolver, depth - 1) for name, child in schema["properties"].items()}
    if choices := schema.get("oneOf") or schema.get("anyOf") or schema.get("allOf"):
        return _example(choices[0], resolver, depth - 1)
    types = schema.get("type", "object")
    return _ZEROS.get(types if isinstance(types, str) else types[0])
