"""Encodes the keys, values and headers of a record whose format the user has left to the topic, or has given by name."""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Final
from uuid import UUID

from kafkalab.analysis.schema_ids import Part, subject_of
from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import write_json
from kafkalab.records.format_kinds import WRITABLE_NAMES
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind, RegistryAddress, open_format
from kafkalab.records.formats.plain import JSON, TEXT
from kafkalab.records.formats.python_data import Native, NativeJson, NativeString
from kafkalab.records.formats.schema import brief
from kafkalab.records.record import Headers
from kafkalab.records.writing.conventions import Conventions
from kafkalab.records.writing.layouts import Layout

_BINARY: Final = bytes | bytearray | memoryview


class JsonText(str):
    """JSON that is already serialized. It is never mistaken for a string."""


class SchemaMismatch(FormatError):
    """The data cannot be written with the topic's schema. The caller explains how to write it in another format."""


def encode_content(data: object, part: Part, format_name: str, conventions: Conventions, registry: RegistryAddress | None) -> bytes | None:
    """Encode a key or value. None and bytes stay as they are.

    :raises FormatError: if the data does not fit the format, or the format is unknown.
    """
    name, _, subject = format_name.partition(":")
    if name not in WRITABLE_NAMES or (subject and name != FormatKind.REGISTRY):
        text = translatable("Unknown format {name}. Use one of: {names}.")
        raise FormatError(text.format(name=repr(brief(format_name, 40)), names=", ".join((*WRITABLE_NAMES, "registry:SUBJECT"))))
    if data is None or isinstance(data, _BINARY):
        return None if data is None else bytes(data)
    kind = FormatKind(name)
    layout = conventions.layout(part) if kind is FormatKind.AUTO else None
    if layout is Layout.UUID and isinstance(data, UUID):
        return data.bytes
    choice = _choice((layout and layout.format_for(data)) or kind, subject, part, conventions, registry)
    chosen = open_format(choice)
    first, *others = _spellings(data, choice.kind, compact=layout is not Layout.SPACED_JSON)
    try:
        return chosen.encode(first)
    except FormatError as error:
        for other in others:
            with suppress(FormatError):
                return chosen.encode(other)
        if choice.kind is not FormatKind.REGISTRY:
            raise
        raise SchemaMismatch(*error.args) from None


def encode_headers(headers: Mapping[str, object] | Iterable[tuple[str, object]]) -> Headers:
    """Encode headers, keeping their order. Values are encoded like a record's value in a topic without a schema.

    :raises FormatError: if they are neither a mapping nor (name, value) pairs.
    """

    def encode(header: object) -> tuple[str, bytes | None]:
        match header:
            case (str(name), data):
                TEXT.encode(name)
                if data is None or isinstance(data, _BINARY):
                    return name, None if data is None else bytes(data)
                return name, TEXT.encode(_spellings(data, FormatKind.TEXT)[0])
        raise FormatError(translatable("Pass the headers as a dict, or as a list of (name, value) pairs."))

    return tuple(map(encode, headers.items() if isinstance(headers, Mapping) else headers))


def _choice(kind: FormatKind, subject: str, part: Part, conventions: Conventions, registry: RegistryAddress | None) -> FormatChoice:
    schema = conventions.schema(part)
    if kind is FormatKind.REGISTRY:
        if registry is None:
            raise FormatError(translatable("The schema registry is off. Pass schema_registry=True, or call start_schema_registry()."))
        choice = FormatChoice(kind, registry=registry, subject=subject or subject_of(conventions.topic, part))
        return replace(choice, message=schema.choice.message) if schema and schema.choice and not subject else choice
    if kind is not FormatKind.AUTO:
        return FormatChoice(kind)
    if schema is not None and schema.choice is None:
        raise SchemaMismatch(translatable("The topic's records have a schema ID, but the schema is not in a known schema registry."))
    return schema.choice if schema and schema.choice else TEXT.choice


def _spellings(data: object, kind: FormatKind, *, compact: bool = True) -> list[str]:
    """Return the texts that the data may stand for, the most likely first. For a schema, a string is either itself or serialized JSON."""
    if isinstance(data, Native) and kind is FormatKind.TEXT:
        return [NativeString(data)]
    if not isinstance(data, str):
        return [_json(data, kind, compact=compact)]
    if isinstance(data, JsonText) or kind not in (FormatKind.REGISTRY, FormatKind.MESSAGE_PACK):
        return [data]
    return [data, _json(data, kind)] if data.lstrip().startswith(("{", "[")) else [_json(data, kind), data]


def _json(data: object, kind: FormatKind, *, compact: bool = True) -> str:
    try:
        try:
            text = write_json(data, compact=compact)
        except TypeError:
            text = NativeJson(data, compact=compact)
    except (TypeError, ValueError, RecursionError) as error:
        raise FormatError(translatable("The data cannot be written as JSON: {reason}").format(reason=brief(error))) from None
    if isinstance(text, NativeJson) and text.has_bytes and kind is not FormatKind.REGISTRY:
        raise FormatError(translatable("A field can hold bytes only if the topic has a schema. Convert them to text, such as Base64."))
    JSON.encode(text)
    return text
