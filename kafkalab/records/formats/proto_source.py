"""Descriptors from ``.proto`` source, without protoc.

proto-schema-parser gives the syntax tree, and Google's runtime checks the descriptors. Only what decides the bytes and
their JSON is carried over: services, extensions and custom options are left out.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, Final

from antlr4.error.ErrorListener import ErrorListener
from google.protobuf import descriptor_pb2, text_format
from google.protobuf.descriptor_pb2 import DescriptorProto, EnumDescriptorProto, FileDescriptorProto
from google.protobuf.descriptor_pb2 import FieldDescriptorProto as FieldProto
from proto_schema_parser import ast
from proto_schema_parser.parser import Parser

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.schema import brief

_SCALARS: Final = {
    name.removeprefix("TYPE_").lower(): number
    for name, number in FieldProto.Type.items()
    if name not in ("TYPE_MESSAGE", "TYPE_ENUM", "TYPE_GROUP")
}
_STRING_OR_COMMENT: Final = re.compile(r"""("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')|//[^\n]*|/\*.*?(?:\*/|\Z)""", re.DOTALL)
_OPTIONS: Final = re.compile(r"packed|allow_alias|map_entry|features\.[a-z_0-9]+")


class _Refusal(ErrorListener):  # type: ignore[misc]
    """By default the parser prints a syntax error and carries on."""

    def __init__(self, name: str) -> None:
        self._name = name

    def attach(self, recognizer: Any) -> None:
        recognizer.removeErrorListeners()
        recognizer.addErrorListener(self)

    def syntaxError(self, recognizer: Any, symbol: Any, line: int, column: int, reason: str, error: Any) -> None:
        reason = brief(re.sub(r" expecting \{.{30,}", "", reason), 80)
        raise FormatError(translatable("{name}, line {line}: {reason}").format(name=self._name, line=line, reason=reason))


def compile_source(name: str, source: str) -> FileDescriptorProto:
    """The names of types are left as they are written, for :func:`resolve_types`."""
    # The parser's grammar allows comments only between declarations.
    source = _STRING_OR_COMMENT.sub(lambda found: found[1] or " " + "\n" * found[0].count("\n"), re.sub(r"\r\n?", "\n", source))
    refusal = _Refusal(name)
    tree = Parser(setup_lexer=refusal.attach, setup_parser=refusal.attach).parse(source)
    file = FileDescriptorProto(name=name, syntax="editions" if tree.edition else tree.syntax or "proto2")
    if tree.edition:
        file.edition = descriptor_pb2.Edition.Value(f"EDITION_{tree.edition}")
    _set_options(file, tree.file_elements)
    for element in tree.file_elements:
        match element:
            case ast.Package():
                file.package = element.name
            case ast.Import():
                file.dependency.append(element.name)
            case ast.Message():
                file.message_type.append(_message(element, file.syntax))
            case ast.Enum():
                file.enum_type.append(_enum(element))
    return file


def messages_in(scope: str, messages: Sequence[DescriptorProto]) -> Iterator[tuple[str, tuple[int, ...], DescriptorProto]]:
    """Each message, nested ones too, with its full name and its position on each level."""
    for index, message in enumerate(messages):
        name = f"{scope}.{message.name}".lstrip(".")
        yield name, (index,), message
        for inner_name, indexes, inner in messages_in(name, message.nested_type):
            yield inner_name, (index, *indexes), inner


def resolve_types(files: Sequence[FileDescriptorProto], missing_imports: Sequence[str]) -> None:
    """Give each field the full name of its type, which is searched from the innermost scope outwards."""
    messages = {name: message for file in files for name, _, message in messages_in(file.package, file.message_type)}
    scopes = [(file.package, file.enum_type) for file in files] + [(name, message.enum_type) for name, message in messages.items()]
    enums = {f"{scope}.{enum.name}".lstrip(".") for scope, declared in scopes for enum in declared}
    for scope, message in messages.items():
        parts = scope.split(".")
        for field in message.field:
            if not field.type_name:
                continue
            names = (".".join([*parts[:depth], field.type_name]).lstrip(".") for depth in range(len(parts), -1, -1))
            found = next((name for name in names if name in messages or name in enums), None)
            if found is None and missing_imports:
                text = translatable("The type {name} is not defined, and these imports were not found: {files}")
                raise FormatError(text.format(name=field.type_name, files=", ".join(missing_imports)))
            if found is None:
                raise FormatError(translatable("The type {name} is not defined.").format(name=field.type_name))
            field.type_name = f".{found}"
            if not field.HasField("type"):
                field.type = FieldProto.TYPE_ENUM if found in enums else FieldProto.TYPE_MESSAGE


def _message(tree: ast.Message | ast.Group, syntax: str) -> DescriptorProto:
    message = DescriptorProto(name=tree.name)
    _set_options(message, tree.elements)
    map_entries = []
    for element in tree.elements:
        match element:
            case ast.Message():
                message.nested_type.append(_message(element, syntax))
            case ast.Enum():
                message.enum_type.append(_enum(element))
            case ast.Field() | ast.Group():
                _add_field(message, element, syntax)
            case ast.OneOf():
                for member in element.elements:
                    if isinstance(member, ast.Field | ast.Group):
                        _add_field(message, member, syntax).oneof_index = len(message.oneof_decl)
                message.oneof_decl.add(name=element.name)
            case ast.MapField():
                name = "".join(word[:1].upper() + word[1:] for word in element.name.split("_")) + "Entry"
                entry = [ast.Field("key", 1, element.key_type), ast.Field("value", 2, element.value_type)]
                map_entries.append(_message(ast.Message(name, [*entry, ast.Option("map_entry", True)]), syntax))
                _add_field(message, ast.Field(element.name, element.number, name, ast.FieldCardinality.REPEATED, element.options), syntax)
    # Last, so that the positions in the wire format count the messages that the source declares.
    message.nested_type.extend(map_entries)
    for field in message.field:
        if field.proto3_optional:
            field.oneof_index = len(message.oneof_decl)
            message.oneof_decl.add(name=f"_{field.name}")
    return message


def _add_field(message: DescriptorProto, tree: ast.Field | ast.Group, syntax: str) -> FieldProto:
    label = FieldProto.Label.Value(f"LABEL_{(tree.cardinality or ast.FieldCardinality.OPTIONAL).value}")
    field = message.field.add(name=tree.name, number=tree.number, label=label)
    if isinstance(tree, ast.Group):
        message.nested_type.append(_message(tree, syntax))
        field.name, field.type, field.type_name = tree.name.lower(), FieldProto.TYPE_GROUP, tree.name
        return field
    if tree.type in _SCALARS:
        field.type = _SCALARS[tree.type]
    else:
        field.type_name = "".join(tree.type.split())
    if syntax == "proto3" and tree.cardinality is ast.FieldCardinality.OPTIONAL:
        field.proto3_optional = True
    _set_options(field, tree.options)
    return field


def _enum(tree: ast.Enum) -> EnumDescriptorProto:
    enum = EnumDescriptorProto(name=tree.name)
    _set_options(enum, tree.elements)
    for element in tree.elements:
        if isinstance(element, ast.EnumValue):
            enum.value.add(name=element.name, number=element.number)
    return enum


def _set_options(target: FileDescriptorProto | DescriptorProto | EnumDescriptorProto | FieldProto, elements: Sequence[object]) -> None:
    for option in elements:
        if not isinstance(option, ast.Option):
            continue
        value = option.value.name if isinstance(option.value, ast.Identifier) else str(option.value)
        if option.name == "json_name" and isinstance(target, FieldProto):
            target.json_name = value
        elif _OPTIONS.fullmatch(option.name):
            group, _, name = option.name.rpartition(".")
            text_format.Merge(f"{name}: {value}", target.options.features if group else target.options)
