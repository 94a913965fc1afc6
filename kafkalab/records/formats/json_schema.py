"""The format for JSON data that is validated against a JSON Schema."""

import posixpath
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Final
from urllib.parse import unquote, urlsplit

from jsonschema.exceptions import UnknownType
from referencing.exceptions import Unresolvable

from kafkalab.common.texts import joined, translatable
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.json_checks import Check, explained
from kafkalab.records.formats.json_documents import Documents, address_of, meta_schemas, missing_target
from kafkalab.records.formats.json_examples import examples_of
from kafkalab.records.formats.json_picking import json_picker
from kafkalab.records.formats.picking import PayloadPicker, Wanted
from kafkalab.records.formats.plain import JSON, TEXT, parse_json
from kafkalab.records.formats.schema import Reading, Schema, brief, file_text, invalid_schema, listed_under, no_example, without_comments

CHECK_S: Final = 0.5
CHECK_AFTER_TIMEOUT_S: Final = 0.05
"""A shorter validation timeout that is used for subsequent records once one record has timed out. It limits the delay if those records are
just as slow to validate.
"""
WRITING_S_PER_CHARACTER: Final = 50e-6
"""The extra validation time allowed per character when writing a record. The limit is more generous for writes, because a record is
rejected if its validation times out. Validating a megabyte of typical JSON takes a few seconds.
"""
SCHEMA_CHECK_S: Final = 3.0
EXAMPLE_S: Final = 2.0


class JsonSchema(Schema):
    title = "JSON Schema"

    def __init__(self, text: str, address: str, source_of: Callable[[str], str]) -> None:
        """Parse a JSON Schema.

        :param source_of: returns the text of a referenced schema. It receives a path relative to this schema where possible, and a URI
            otherwise.
        """
        self._reading_s = CHECK_S
        try:
            document = _document(text)
        except FormatError as error:
            raise invalid_schema(self.title, error) from None
        with self._translating_errors():
            self.documents = documents = Documents(document, address, lambda uri, base: _document(source_of(_relative(uri, base))))
            # If the schema itself is too large or too deeply nested to check, assume that it is valid.
            with suppress(TimeoutError, RecursionError):
                meta = meta_schemas()[0].resolver().lookup(address_of(documents.draft))
                if mistake := Check(documents, SCHEMA_CHECK_S).violation(document, meta.contents, meta.resolver):
                    raise FormatError(joined((mistake.json_path, explained(mistake)), ": "))
            self._resolver = documents.registry.resolver(documents.address)

    def read(self, payload: bytes, message: str, *, is_framed: bool) -> Reading:
        decoded = JSON.decode(payload)
        try:
            has_constant = "NaN" in decoded.text or "Infinity" in decoded.text
            self._check(parse_json(decoded.text, allow_nan=False) if has_constant else decoded.data, self._reading_s)
        except FormatError as error:
            return Reading(decoded.data, decoded.text, problem=str(error))
        return Reading(decoded.data, decoded.text)

    def picker(self, wanted: Wanted, message: str, *, is_framed: bool) -> PayloadPicker:
        return json_picker(wanted)

    def write(self, text: str, message: str, *, is_framed: bool) -> bytes:
        self._check(parse_json(text, allow_nan=False), CHECK_S + WRITING_S_PER_CHARACTER * len(text))
        return TEXT.encode(text)

    def enums(self) -> Iterator[list[str]]:
        return listed_under("enum", self.documents.root)

    def example(self, message: str) -> Any:
        for is_full in (True, False):
            with self._translating_errors(), suppress(TimeoutError, RecursionError, *[Unresolvable] * is_full):
                for example in examples_of(Check(self.documents, EXAMPLE_S), is_full=is_full):
                    return example
        raise no_example()

    def _check(self, data: Any, allowance_s: float) -> None:
        try:
            with self._translating_errors():
                violation = Check(self.documents, allowance_s).violation(data, self.documents.root, self._resolver)
        except TimeoutError:
            self._reading_s = CHECK_AFTER_TIMEOUT_S
            raise FormatError(translatable("Schema validation timed out, so the record was not validated.")) from None
        if violation is not None:
            message = translatable("{field} violates the schema: {reason}")
            raise FormatError(message.format(field=brief(violation.json_path), reason=explained(violation)))

    @contextmanager
    def _translating_errors(self) -> Iterator[None]:
        """Convert library exceptions caused by an invalid schema into readable errors. For example, a misplaced list in a schema can cause
        an AttributeError.
        """
        try:
            yield
        except Unresolvable as error:
            message = translatable(
                "The reference {name} cannot be resolved. Referenced schemas are not downloaded, so put the file in the same "
                "directory as this schema."
            )
            raise FormatError(missing_target(error) or message.format(name=brief(error.ref))) from None
        except FormatError as error:
            raise invalid_schema(self.title, error) from None
        except RecursionError:
            reason = translatable("The record was not validated: it is nested too deeply, or the schema is infinitely recursive.")
            raise FormatError(reason) from None
        except UnknownType, TypeError, AttributeError, LookupError, ValueError, ArithmeticError:
            raise invalid_schema(self.title, translatable("a keyword in this schema or a referenced schema has an invalid value")) from None


def _document(text: str) -> Any:
    return parse_json(without_comments(text), allow_nan=False)


def from_file(path: Path) -> Schema:
    def source_of(name: str) -> str:
        # If the reference is a URL, look for a file with the same name in this schema's directory.
        is_remote = any(urlsplit(name)[:2])
        return file_text(path.parent / (posixpath.basename(name) if is_remote else name))

    return JsonSchema(file_text(path), path.absolute().as_uri(), source_of)


def from_registry(text: str, references: Mapping[str, str]) -> JsonSchema:
    def source_of(name: str) -> str:
        """Return the text of a referenced schema. The registry identifies referenced schemas by name, but a ``$ref`` can also use a
        relative path or the schema's ``$id``.
        """
        wanted = _path_segments(name)
        for known, source in references.items():
            if _path_segments(known) == wanted:
                return source
        for source in references.values():
            document = _document(source)
            if isinstance(document, dict) and _path_segments(str(document.get("$id", document.get("id")))) == wanted:
                return source
        for length in range(len(wanted), 0, -1):
            for known, source in references.items():
                if _path_segments(known)[-length:] == wanted[-length:]:
                    return source
        raise KeyError(name)

    return JsonSchema(text, "file:///schema", source_of)


def _path_segments(name: str) -> list[str]:
    return [step for step in unquote(name.partition("#")[0]).split("/") if step not in ("", ".", "..")]


def _relative(uri: str, base: str) -> str:
    # Convert backslashes to slashes, because a path with backslashes could refer to a network share on Windows.
    target, origin = urlsplit(unquote(uri).replace("\\", "/")), urlsplit(unquote(base))
    if target[:2] != origin[:2] or not target.path.startswith("/"):
        return target.geturl()
    return posixpath.relpath(target.path, posixpath.dirname(origin.path) or "/")
