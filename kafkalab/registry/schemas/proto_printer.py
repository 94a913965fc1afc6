"""Prints a Protobuf file descriptor as ``.proto`` source.

The order of the messages is preserved, because a record identifies its message type by the type's position in the file. The descriptor may
come from an untrusted source. This module therefore validates the names, and protoc validates everything else when it compiles the output.
"""

import re
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import Any, Final

from google.protobuf import message_factory, text_encoding, text_format
from google.protobuf.descriptor_pb2 import DescriptorProto, Edition, EnumDescriptorProto, FileDescriptorProto, ServiceDescriptorProto
from google.protobuf.descriptor_pb2 import FieldDescriptorProto as Field
from google.protobuf.descriptor_pool import DescriptorPool
from google.protobuf.message import DecodeError, Message

from kafkalab.common.texts import translatable
from kafkalab.records.formats.proto_compiler import messages_in
from kafkalab.records.formats.proto_labels import is_repeated
from kafkalab.records.formats.schema import brief
from kafkalab.registry.schemas.base import InvalidSchema

_NAME: Final = re.compile(r"[\w.]{1,1000}", re.ASCII)
_LITERAL: Final = re.compile(r"[\w.+-]+", re.ASCII)
_ESCAPED: Final = re.compile(r'(?:[^"\\\n]|\\.)*+')
_FIELD_NUMBER_MAX: Final = 2**29 - 1
_ENUM_NUMBER_MAX: Final = 2**31 - 1
_KEYWORD: Final = re.compile(
    r"double|float|[us]?int(32|64)|s?fixed(32|64)|bool|string|bytes|group|map|message|enum|oneof|option|optional|required|repeated"
    r"|reserved|extend|extensions|export|local"
)
_VISIBILITY: Final = ("", "local ", "export ")


def print_file(
    file: FileDescriptorProto, all_files: Sequence[FileDescriptorProto] = (), pool: DescriptorPool | None = None, *, sorts: bool = False
) -> str:
    """Return the ``.proto`` source for a file descriptor.

    :param all_files: the file and its imports. If given, type names are shortened where that is unambiguous.
    :param pool: the descriptor pool that defines the custom options. Custom options that are not in the pool are omitted.
    :param sorts: whether to sort imports by name and fields by number.
    :raises InvalidSchema: if the descriptor cannot be expressed as source.
    """
    return "\n".join(_Printer(file, all_files, pool, sorts).lines()) + "\n"


def scalar_name(field: Field) -> str:
    return Field.Type.Name(field.type).removeprefix("TYPE_").lower()


def oneof_index(field: Field) -> int | None:
    """Return the index of a field's oneof. The oneof that protoc generates for an optional proto3 field does not count."""
    return field.oneof_index if field.HasField("oneof_index") and not field.proto3_optional else None


class _Printer:
    def __init__(
        self, file: FileDescriptorProto, all_files: Sequence[FileDescriptorProto], pool: DescriptorPool | None, sorts: bool
    ) -> None:
        self._file, self._pool, self._sorts = file, pool, sorts
        self._syntax = _checked(file.syntax or "proto2")
        self._symbols = {symbol for other in all_files for symbol in _symbols_in(other)}

    def lines(self) -> list[str]:
        file = self._file
        header = [f'syntax = "{self._syntax}";']
        if self._syntax == "editions":
            header = [f'edition = "{Edition.Name(file.edition).removeprefix("EDITION_")}";']
        if file.package:
            header.append(f"package {_checked(file.package)};")
        modifiers = dict.fromkeys(file.weak_dependency, "weak ") | dict.fromkeys(file.public_dependency, "public ")
        imports = [f"import {modifiers.get(index, '')}{_quoted(name)};" for index, name in enumerate(file.dependency)]
        scope = f".{file.package}" if file.package else ""
        return _paragraphs(
            header,
            sorted(imports) if self._sorts else imports,
            [f"import option {_quoted(name)};" for name in getattr(file, "option_dependency", ())],
            self._option_statements(file.options),
            self._members(DescriptorProto(nested_type=file.message_type, enum_type=file.enum_type, extension=file.extension), scope),
            *map(self._service, file.service),
        )

    def _message(self, message: DescriptorProto, scope: str, heading: str = "") -> list[str]:
        name = _checked(message.name)
        ranges = [
            f"extensions {_range(numbers.start, numbers.end - 1, _FIELD_NUMBER_MAX)}{_bracketed(self._options(numbers.options))};"
            for numbers in message.extension_range
        ]
        reserved = [_range(numbers.start, numbers.end - 1, _FIELD_NUMBER_MAX) for numbers in message.reserved_range]
        return _block(
            heading or f"{_visibility(message)}message {name}",
            self._option_statements(message.options),
            self._reserved(reserved, message.reserved_name) + ranges,
            self._members(message, f"{scope}.{name}"),
        )

    def _members(self, message: DescriptorProto, scope: str) -> list[str]:
        """Print the fields, extensions and nested types of a message."""
        nested = {f"{scope}.{_checked(inner.name)}": inner for inner in message.nested_type}
        if len(nested) < len(message.nested_type):
            raise InvalidSchema(translatable("The descriptor defines a message twice."))
        positions = {name: position for position, name in enumerate(nested)}
        groups = {field.type_name for field in (*message.field, *message.extension) if self._is_group(field)} & nested.keys()
        inline = {name: nested[name] for name in groups | _map_entries(message, nested)}
        declared = deque(name for name in nested if name not in inline)
        lines: list[str] = []
        for heading, options, fields in self._field_blocks(message, sorts=self._sorts and not groups):
            # A Protobuf group also declares a nested message. Print the nested messages that precede the group first, so that the original
            # order is preserved.
            first_group = min((positions[field.type_name] for field in fields if field.type_name in groups), default=0)
            while declared and positions[declared[0]] < first_group:
                lines += self._message(nested[declared.popleft()], scope)
            body = [line for field in fields for line in self._field(field, scope, inline.pop(field.type_name, None))]
            lines += _block(heading, options, body) if heading else body
        return _paragraphs(lines, *(self._message(nested[name], scope) for name in declared), *map(self._enum, message.enum_type))

    def _field_blocks(self, message: DescriptorProto, *, sorts: bool) -> Iterator[tuple[str, list[str], list[Field]]]:
        """Yield the opening line, options and fields of each ``oneof`` and ``extend`` block. A field outside these blocks is yielded on its
        own, with an empty opening line.
        """
        fields = sorted(message.field, key=lambda field: field.number) if sorts else list(message.field)
        oneofs: dict[int | None, list[Field]] = {}
        for field in fields:
            oneofs.setdefault(oneof_index(field), []).append(field)
        for index, field in zip(map(oneof_index, fields), fields, strict=True):
            if index is None:
                yield "", [], [field]
            elif not 0 <= index < len(message.oneof_decl):
                raise _invalid(f"oneof_index {index}")
            elif index in oneofs:
                oneof = message.oneof_decl[index]
                yield f"oneof {_checked(oneof.name)}", self._option_statements(oneof.options), oneofs.pop(index)
        for extendee, extensions in groupby(message.extension, lambda field: field.extendee):
            yield f"extend {_checked(extendee)}", [], list(extensions)

    def _is_group(self, field: Field) -> bool:
        return field.type == Field.TYPE_GROUP and self._syntax == "proto2"

    def _field(self, field: Field, scope: str, inline: DescriptorProto | None) -> list[str]:
        """Print a field. For a map or group field, ``inline`` is the nested message type that the field defines."""
        name, options = _checked(field.name), self._options(field.options)
        if field.json_name and field.json_name != _camel_case(name) and not field.extendee:
            options.insert(0, f"json_name = {_quoted(field.json_name)}")
        if field.HasField("default_value"):
            options.insert(0, f"default = {_default(field)}")
        ending = f" = {field.number}{_bracketed(options)}"
        has_label = (
            field.label != Field.LABEL_OPTIONAL or field.proto3_optional or (self._syntax == "proto2" and oneof_index(field) is None)
        )
        label = Field.Label.Name(field.label).removeprefix("LABEL_").lower() + " " if has_label else ""
        if inline is None:
            return [f"{label}{self._type(field, scope)} {name}{ending};"]
        if self._is_group(field):
            return self._message(inline, scope, f"{label}group {inline.name}{ending}")
        return [f"map<{', '.join(self._type(part, scope) for part in inline.field)}> {name}{ending};"]

    def _type(self, field: Field, scope: str) -> str:
        """Return the shortest name that resolves to the field's type. A type from another package keeps its package name."""
        if not field.type_name:
            if not field.HasField("type"):
                raise _invalid(field.name)
            return scalar_name(field)
        name = _checked(field.type_name)
        if name not in self._symbols:
            return name
        scopes = list(_prefixes(scope))
        for outer in scopes:
            if name.startswith(f"{outer}.") and (not outer or len(outer) > len(self._file.package)):
                relative = name[len(outer) + 1 :]
                first = relative.partition(".")[0]
                found_in = next(candidate for candidate in scopes if f"{candidate}.{first}" in self._symbols)
                if found_in == outer and not _KEYWORD.fullmatch(first):
                    return relative
        return name

    def _enum(self, enum: EnumDescriptorProto) -> list[str]:
        return _block(
            f"{_visibility(enum)}enum {_checked(enum.name)}",
            self._option_statements(enum.options),
            self._reserved([_range(numbers.start, numbers.end, _ENUM_NUMBER_MAX) for numbers in enum.reserved_range], enum.reserved_name),
            [f"{_checked(value.name)} = {value.number}{_bracketed(self._options(value.options))};" for value in enum.value],
        )

    def _service(self, service: ServiceDescriptorProto) -> list[str]:
        methods: list[str] = []
        for method in service.method:
            request = "stream " * method.client_streaming + _checked(method.input_type)
            response = "stream " * method.server_streaming + _checked(method.output_type)
            heading = f"rpc {_checked(method.name)}({request}) returns ({response})"
            methods += _block(heading, self._option_statements(method.options)) if method.HasField("options") else [f"{heading};"]
        return _block(f"service {_checked(service.name)}", self._option_statements(service.options), methods)

    def _reserved(self, ranges: list[str], names: Iterable[str]) -> list[str]:
        spelled = [_checked(name) if self._syntax == "editions" else _quoted(name) for name in names]
        return [f"reserved {', '.join(items)};" for items in (ranges, spelled) if items]

    def _option_statements(self, options: Message) -> list[str]:
        return [f"option {option};" for option in self._options(options)]

    def _options(self, options: Message) -> list[str]:
        if not (content := options.SerializeToString()):
            return []
        try:
            descriptor = None if self._pool is None else self._pool.FindMessageTypeByName(options.DESCRIPTOR.full_name)
        except KeyError:
            descriptor = None  # No file imports descriptor.proto, so there are no custom options.
        try:
            if descriptor is not None:
                options = message_factory.GetMessageClass(descriptor).FromString(content)
            return list(_assignments(options, "", has_extensions=descriptor is not None))
        except DecodeError, UnicodeDecodeError:
            raise _invalid(options.DESCRIPTOR.name) from None


def _visibility(declaration: DescriptorProto | EnumDescriptorProto) -> str:
    """The keyword from edition 2024, if any. Protobuf 5 predates that edition and its descriptor fields."""
    return _VISIBILITY[getattr(declaration, "visibility", 0)]


def _assignments(options: Message, prefix: str, *, has_extensions: bool) -> Iterator[str]:
    for field, value in options.ListFields():
        if field.name == "uninterpreted_option" or (field.is_extension and not has_extensions):
            continue
        name = prefix + (f"({field.full_name})" if field.is_extension else field.name)
        if name == "features":
            yield from _assignments(value, "features.", has_extensions=has_extensions)
        else:
            yield from (f"{name} = {_option_value(field, item)}" for item in (value if is_repeated(field) else [value]))


def _option_value(field: Any, value: Any) -> str:
    if field.message_type is not None:
        return f"{{ {text_format.MessageToString(value, as_one_line=True)} }}"
    if field.enum_type is not None and value in field.enum_type.values_by_number:
        return str(field.enum_type.values_by_number[value].name)
    return _quoted(value) if isinstance(value, str | bytes) else str(value).lower()


def _map_entries(message: DescriptorProto, nested: dict[str, DescriptorProto]) -> set[str]:
    """Return the names of the nested messages that can be printed as ``map<>`` fields.

    The ``map<>`` syntax does not preserve where a map's entry type appears among the nested messages. If an entry type comes before an
    ordinary message, it is therefore printed as an explicit message with the ``map_entry`` option. Schema registries do the same.
    """
    fields = {field.type_name: field for field in message.field if field.label == Field.LABEL_REPEATED}
    entries = set()
    for name, inner in reversed(nested.items()):
        is_entry = inner.options.map_entry and [field.number for field in inner.field] == [1, 2]
        if not is_entry or name not in fields or inner.name != _camel_case(f"_{fields[name].name}") + "Entry":
            break
        entries.add(name)
    return entries


def _symbols_in(file: FileDescriptorProto) -> Iterator[str]:
    """Yield the fully qualified names in a file that can affect how type names are resolved."""
    scope = f".{file.package}" if file.package else ""
    yield from _prefixes(scope)
    yield from (f"{scope}.{enum.name}" for enum in file.enum_type)
    yield from (f"{scope}.{service.name}" for service in file.service)
    for name, _, message in messages_in(file.package, file.message_type):
        yield f".{name}"
        yield from (f".{name}.{enum.name}" for enum in message.enum_type)


def _prefixes(scope: str) -> Iterator[str]:
    """Yield a scope and its enclosing scopes, such as ``.shop.Order``, ``.shop`` and the empty root scope."""
    yield scope
    while scope:
        scope = scope.rpartition(".")[0]
        yield scope


def _default(field: Field) -> str:
    if field.type == Field.TYPE_STRING:
        return _quoted(field.default_value)
    # The default value of a bytes field is already escaped in the descriptor.
    return f'"{_checked(field.default_value, _ESCAPED)}"' if field.type == Field.TYPE_BYTES else _checked(field.default_value, _LITERAL)


def _camel_case(name: str) -> str:
    first, *others = name.split("_")
    return first + "".join(word[:1].upper() + word[1:] for word in others)


def _range(first: int, last: int, maximum: int) -> str:
    return str(first) if first == last else f"{first} to {'max' if last == maximum else last}"


def _quoted(text: str | bytes) -> str:
    return f'"{text_encoding.CEscape(text, as_utf8=isinstance(text, str))}"'  # type: ignore[arg-type]  # The stubs omit str.


def _bracketed(options: list[str]) -> str:
    return f" [{', '.join(options)}]" if options else ""


def _block(heading: str, *paragraphs: list[str]) -> list[str]:
    body = [f"  {line}" if line else "" for line in _paragraphs(*paragraphs)]
    return [f"{heading} {{", *body, "}"] if body else [f"{heading} {{}}"]


def _paragraphs(*paragraphs: list[str]) -> list[str]:
    return [line for paragraph in paragraphs if paragraph for line in ("", *paragraph)][1:]


def _checked(text: str | bytes, pattern: re.Pattern[str] = _NAME) -> str:
    """Validate and return text that will be printed without escaping. Bytes are rejected, because the Protobuf runtime returns bytes only
    if a string is not valid UTF-8.
    """
    if not isinstance(text, str) or not pattern.fullmatch(text):
        raise _invalid(text)
    return text


def _invalid(found: object) -> InvalidSchema:
    return InvalidSchema(translatable("The descriptor contains an invalid name or value: {found}").format(found=brief(repr(found), 100)))
