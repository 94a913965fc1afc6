"""Protobuf messages in their JSON mapping, from ``.proto`` source or a descriptor set."""

from __future__ import annotations

import importlib
import os
import re
import threading
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path, PureWindowsPath
from typing import Any, Final

from google.protobuf import descriptor_pool, json_format, message_factory, text_format
from google.protobuf.descriptor_pb2 import FileDescriptorProto, FileDescriptorSet
from google.protobuf.message import DecodeError, EncodeError, Message

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.record.batch import encode_varint, read_varint
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.plain import parse_json
from kafkalab.records.formats.proto_source import compile_source, messages_in, resolve_types
from kafkalab.records.formats.schema import Reading, Schema, brief, file_bytes, file_text, invalid_schema, json_text

_GOOGLE_FILE: Final = re.compile(r"google/(protobuf|type)/([a-z_]+)\.proto")
_REGISTRY_SOURCES: Final = {
    "confluent/type/decimal.proto": (
        'syntax = "proto3"; package confluent.type; message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }'
    )
}
"""A registry knows this import, like Google's, without a reference."""
_NESTING_MAX: Final = 100
_EXAMPLE_DEPTH_MAX: Final = 3
_COMPILING: Final = threading.Lock()
"""ANTLR's parsers share their caches without a lock."""

Finder = Callable[[str], str | FileDescriptorProto | None]
"""Gives the source or the descriptor of a file, by the name under which it is imported."""


class ProtobufSchema(Schema):
    title = "Protobuf"

    def __init__(self, roots: Sequence[str], find: Finder) -> None:
        self._pool = descriptor_pool.DescriptorPool()
        try:
            with _COMPILING:
                files = _with_imports(roots, find)
            for file in files.values():
                self._pool.Add(file)
        except (TypeError, ValueError, RecursionError, text_format.ParseError) as error:
            raise invalid_schema(self.title, str(error).removeprefix("Couldn't build proto file into descriptor pool: ")) from None
        self._indexes = {
            name: indexes
            for root in roots
            for name, indexes, message in messages_in(files[root].package, files[root].message_type)
            if not message.options.map_entry
        }
        if not self._indexes:
            raise FormatError(translatable("The schema declares no message."))
        self.messages = tuple(self._indexes)
        self._names = {indexes: name for name, indexes in reversed(self._indexes.items())}
        self._classes: dict[str, type[Message]] = {}

    def read(self, payload: bytes, message: str, *, is_framed: bool) -> Reading:
        try:
            if is_framed:
                indexes, payload = _split_indexes(payload)
                message = message if self._indexes.get(message) == indexes else self._names[indexes]
            parsed = self._new(message)
            parsed.ParseFromString(payload)
            data = self._data(parsed)
            size_bytes = parsed.ByteSize()
            text = json_text(data)
        except FormatError:
            raise
        except (DecodeError, EncodeError, ApiError, LookupError):
            raise FormatError(translatable("The bytes do not fit the schema {name}.").format(name=message or self.messages[0])) from None
        except (json_format.Error, TypeError, ValueError, RecursionError) as error:
            raise FormatError(brief(error)) from None
        parsed.DiscardUnknownFields()
        lacking = translatable("The record has fields that the schema lacks. They are not shown, and are lost if it is edited.")
        return Reading(data, text, parsed.DESCRIPTOR.full_name, lacking if parsed.ByteSize() != size_bytes else "")

    def write(self, text: str, message: str, *, is_framed: bool) -> bytes:
        built, data = self._new(message), parse_json(text)
        name = built.DESCRIPTOR.full_name
        if not isinstance(data, dict) and not name.startswith("google.protobuf."):
            raise FormatError(translatable("Write a JSON object with the fields of {name}.").format(name=name))
        try:
            payload = json_format.ParseDict(data, built, descriptor_pool=self._pool).SerializeToString(deterministic=True)
        except (json_format.Error, EncodeError, TypeError, ValueError, AttributeError, OverflowError) as error:
            raise FormatError(brief(error)) from None
        if not is_framed:
            return payload
        indexes = self._indexes[name]
        # The wire format shortens the position of the first message to a single zero.
        return (b"\0" if indexes == (0,) else b"".join(map(encode_varint, (len(indexes), *indexes)))) + payload

    def example(self, message: str) -> Any:
        built = self._new(message)
        _fill(built, _EXAMPLE_DEPTH_MAX)
        return self._data(built)

    def _new(self, message: str) -> Message:
        name = message or self.messages[0]
        if name not in self._indexes:
            raise FormatError(translatable("The schema has no message {name}. Choose the schema again.").format(name=name))
        if name not in self._classes:
            self._classes[name] = message_factory.GetMessageClass(self._pool.FindMessageTypeByName(name))
        return self._classes[name]()

    def _data(self, message: Message) -> Any:
        return json_format.MessageToDict(
            message, always_print_fields_with_no_presence=True, preserving_proto_field_name=True, descriptor_pool=self._pool
        )


def from_file(path: Path) -> Schema:
    """Imports are looked for in the file's folder and in the folders above it."""
    if described := _descriptor_set(file_bytes(path)):
        # protoc lists a file after its imports.
        return ProtobufSchema([name for name in reversed(described) if not _GOOGLE_FILE.fullmatch(name)], described.get)

    def find(name: str) -> str | None:
        imported = PureWindowsPath(name)
        places = [] if imported.anchor else [folder / name for folder in path.absolute().parents]
        if imported.name != path.name:
            places.append(path.parent / imported.name)
        # Characters outside ASCII occur only in comments and options, so their encoding does not matter.
        return next((file_text(place, "replace") for place in places if os.path.isfile(place)), None)

    return ProtobufSchema([path.name], find)


def from_registry(text: str, references: Mapping[str, str]) -> Schema:
    return ProtobufSchema(["schema"], {**references, "schema": text}.get)


def _descriptor_set(content: bytes) -> dict[str, FileDescriptorProto]:
    try:
        return {file.name: file for file in FileDescriptorSet.FromString(content).file if str(file.name).endswith(".proto")}
    except DecodeError:
        return {}


def _with_imports(roots: Sequence[str], find: Finder) -> dict[str, FileDescriptorProto]:
    """Each file after its imports. A missing import is an error only if a type is missing: many only declare options."""
    files: dict[str, FileDescriptorProto] = {}
    missing: list[str] = []

    def add(name: str, importers: tuple[str, ...]) -> bool:
        if name in importers:
            raise FormatError(translatable("The files import each other: {files}").format(files=" → ".join((*importers, name))))
        if name not in files:
            found = _google_file(name) or _REGISTRY_SOURCES.get(name) or find(name)
            if found is None:
                missing.append(name)
                return False
            file = compile_source(name, found) if isinstance(found, str) else found
            file.dependency[:] = [imported for imported in file.dependency if add(imported, (*importers, name))]
            file.public_dependency[:] = range(len(file.dependency))
            files[name] = file
        return True

    for root in roots:
        add(root, ())
    resolve_types(list(files.values()), missing)
    return files


def _google_file(name: str) -> FileDescriptorProto | None:
    known = _GOOGLE_FILE.fullmatch(name)
    if known is None:
        return None
    try:
        return FileDescriptorProto.FromString(importlib.import_module(f"google.{known[1]}.{known[2]}_pb2").DESCRIPTOR.serialized_pb)
    except ModuleNotFoundError:
        return None


def _split_indexes(payload: bytes) -> tuple[tuple[int, ...], bytes]:
    count, at = read_varint(payload, 0)
    if not 0 <= count <= _NESTING_MAX:
        raise DecodeError
    indexes = []
    for _ in range(count):
        index, at = read_varint(payload, at)
        indexes.append(index)
    return tuple(indexes) or (0,), payload[at:]


def _fill(message: Any, depth: int) -> None:
    """Set each singular field to its default, and of a oneof the first."""
    for field in message.DESCRIPTOR.fields:
        if field.is_repeated or (field.containing_oneof and message.WhichOneof(field.containing_oneof.name)):
            continue
        if field.message_type is None:
            setattr(message, field.name, field.default_value)
        elif depth and field.message_type is not message.DESCRIPTOR:
            getattr(message, field.name).SetInParent()
            _fill(getattr(message, field.name), depth - 1)
