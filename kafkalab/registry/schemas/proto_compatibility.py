"""Checks Protobuf compatibility. Messages are matched by their name within the package, and fields by number."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from google.protobuf.descriptor_pb2 import DescriptorProto, FeatureSet, FileDescriptorProto
from google.protobuf.descriptor_pb2 import FieldDescriptorProto as Field

from kafkalab.common.texts import translatable
from kafkalab.records.formats.proto_compiler import messages_in
from kafkalab.registry.schemas.comparison import TYPE_MISMATCH, Comparison
from kafkalab.registry.schemas.proto_printer import oneof_index, scalar_name

_INTERCHANGEABLE: Final = (
    {"int32", "int64", "uint32", "uint64", "bool", "enum"},
    {"sint32", "sint64"},
    {"string", "bytes"},
    {"fixed32", "sfixed32"},
    {"fixed64", "sfixed64"},
)
_NEVER_PACKED: Final = ("string", "bytes", "message", "group")
"""The Protobuf types that are encoded the same way whether or not the field is repeated."""


def compare(reader: Sequence[FileDescriptorProto], writer: Sequence[FileDescriptorProto], comparison: Comparison) -> None:
    """Compare two schemas. Each schema is a sequence of file descriptors: the imports first, then the main file."""
    if reader[-1].package != writer[-1].package:
        text = translatable("The package is '{read}' in {reader} and '{written}' in {writer}.")
        comparison.report("", "PACKAGE_CHANGED", text, read=reader[-1].package, written=writer[-1].package)
    else:
        _Checker(reader, writer, comparison).run()


def _messages(files: Sequence[FileDescriptorProto]) -> dict[str, DescriptorProto]:
    """Return the messages by full name, as they are encoded: extensions become fields, and delimited message fields become groups."""
    messages: dict[str, DescriptorProto] = {}
    fields: list[tuple[str, Field, FileDescriptorProto]] = []
    for file in files:
        fields += [(field.extendee, field, file) for field in file.extension]
        for name, _, message in messages_in(file.package, file.message_type):
            messages[f".{name}"] = DescriptorProto(oneof_decl=message.oneof_decl, options=message.options)
            fields += [(field.extendee or f".{name}", field, file) for field in (*message.field, *message.extension)]
    for owner, field, file in fields:
        if owner in messages:
            messages[owner].field.append(field)
            encoding = field.options.features.message_encoding or file.options.features.message_encoding
            if encoding == FeatureSet.DELIMITED and field.type == Field.TYPE_MESSAGE:
                # Maps are never delimited.
                if not any(messages[name].options.map_entry for name in (owner, field.type_name) if name in messages):
                    messages[owner].field[-1].type = Field.TYPE_GROUP
    return messages


def _local_names(files: Sequence[FileDescriptorProto]) -> dict[str, str]:
    """Map the full name of each message to its name within its package."""
    return {
        f".{name}": name.removeprefix(f"{file.package}.") for file in files for name, _, _ in messages_in(file.package, file.message_type)
    }


class _Pair(NamedTuple):
    """The full names of a message in the two schemas. They differ if an imported message has moved to another package."""

    read: str
    written: str


class _Checker:
    def __init__(self, reader: Sequence[FileDescriptorProto], writer: Sequence[FileDescriptorProto], comparison: Comparison) -> None:
        self._read, self._written = _messages(reader), _messages(writer)
        self._local_names_read = _local_names(reader)
        self._local_names_written = _local_names(writer)
        self._step = comparison.step
        self._package = writer[-1].package
        self._report = comparison.report
        # If the file has no messages, treat it as a wrapper and compare the schemas that it imports.
        own = _messages(writer[-1:]) or (self._written if writer[-1].public_dependency else {})
        self._waiting = [_Pair(name, name) for name, message in own.items() if not message.options.map_entry]
        """The queue of message types to compare. An imported type is added to the queue when the comparison reaches a field of that
        type.
        """

    def run(self) -> None:
        compared = set()
        for pair in self._waiting:
            if pair in compared:
                continue
            compared.add(pair)
            path = pair.written.removeprefix(f".{self._package}.").lstrip(".")
            if pair.read in self._read:
                reader = self._read[pair.read]
                writer = self._written[pair.written]
                if pair.read != pair.written:
                    # A message can be paired with its namesake in every other package.
                    self._step(len(reader.field) + len(writer.field))
                self._compare_fields(reader, writer, path)
                self._find_lost_oneof_members(reader, writer, path)
                self._compare_oneofs(reader, writer, path)
            else:
                self._report(path, "MESSAGE_REMOVED", translatable("The message is defined in {writer}, but not in {reader}."))

    def _compare_fields(self, reader: DescriptorProto, writer: DescriptorProto, path: str) -> None:
        unmatched = {field.number: field for field in writer.field}
        for field in reader.field:
            written = unmatched.pop(field.number, None)
            if _is_required(field) and (written is None or not _is_required(written)):
                text = translatable("The field is required in {reader}, but not in {writer}.")
                self._report(f"{path}.{field.name}", "REQUIRED_FIELD_ADDED", text)
            if written is not None:
                self._compare_types(field, written, f"{path}.{field.name}")
        for field in filter(_is_required, unmatched.values()):
            text = translatable("The field is required in {writer} and is missing from {reader}.")
            self._report(f"{path}.{field.name}", "REQUIRED_FIELD_REMOVED", text)

    def _compare_types(self, reader: Field, writer: Field, path: str) -> None:
        read, written = self._read.get(reader.type_name), self._written.get(writer.type_name)
        kind = ""
        if read is None and written is None:
            scalars = {scalar_name(reader), scalar_name(writer)}
            if len(scalars) > 1 and not any(scalars <= group for group in _INTERCHANGEABLE):
                kind = "FIELD_SCALAR_KIND_CHANGED"
            elif scalars.isdisjoint(_NEVER_PACKED) and _label_changed(reader, writer):
                kind = "FIELD_NUMERIC_LABEL_CHANGED"
        elif read is None or written is None or reader.type != writer.type or read.options.map_entry != written.options.map_entry:
            kind = "FIELD_KIND_CHANGED"
        elif read.options.map_entry:
            self._compare_fields(read, written, path)
        elif self._local_names_read[reader.type_name] != self._local_names_written[writer.type_name]:
            kind = "FIELD_NAMED_TYPE_CHANGED"
        else:
            self._waiting.append(_Pair(reader.type_name, writer.type_name))
        if kind:
            self._report(path, kind, TYPE_MISMATCH, read=_label(reader, read), written=_label(writer, written))

    def _find_lost_oneof_members(self, reader: DescriptorProto, writer: DescriptorProto, path: str) -> None:
        read_oneofs = _oneofs(reader)
        in_oneofs = {number for fields in read_oneofs.values() for number in fields}
        numbers = {field.number for field in reader.field}
        for name, fields in _oneofs(writer).items():
            if name in read_oneofs:
                lost = fields.keys() - read_oneofs[name].keys()
            elif not in_oneofs.isdisjoint(fields):
                lost = fields.keys() - numbers  # The oneof was renamed.
            else:
                continue  # Removing a whole oneof is allowed.
            for number in sorted(lost):
                text = translatable("The field belongs to the oneof {name} in {writer}, but not in {reader}.")
                self._report(f"{path}.{fields[number]}", "ONEOF_FIELD_REMOVED", text, name=name)

    def _compare_oneofs(self, reader: DescriptorProto, writer: DescriptorProto, path: str) -> None:
        written_oneofs = _oneofs(writer)
        written_in = {field.number: oneof_index(field) for field in writer.field}
        for name, fields in _oneofs(reader).items():
            before = written_oneofs.get(name, {})
            moved = [number for number in fields if number in written_in and number not in before]
            origins = {written_in[number] for number in moved}
            # Moving fields to a new oneof is safe if they all come from the same oneof, because they were already mutually exclusive.
            if before or (len(moved) > 1 and (len(origins) > 1 or None in origins)):
                kind = "FIELD_MOVED_TO_EXISTING_ONEOF" if before else "MULTIPLE_FIELDS_MOVED_TO_ONEOF"
                text = translatable(
                    "In {reader}, this field is part of the oneof {name}, whose fields are mutually exclusive. In {writer}, it can be"
                    " set together with other fields from that oneof."
                )
                for number in moved:
                    self._report(f"{path}.{fields[number]}", kind, text, name=name)


def _oneofs(message: DescriptorProto) -> dict[str, dict[int, str]]:
    """Return a nested dict that maps each oneof's name to its fields, as ``{field number: field name}``."""
    oneofs: dict[str, dict[int, str]] = {}
    for field in message.field:
        if (index := oneof_index(field)) is not None:
            oneofs.setdefault(message.oneof_decl[index].name, {})[field.number] = field.name
    return oneofs


def _label_changed(reader: Field, writer: Field) -> bool:
    """Whether a field became or ceased to be repeated, or changed from required to optional. Confluent rejects both for numbers."""
    became_optional = writer.label == Field.LABEL_REQUIRED and reader.label == Field.LABEL_OPTIONAL and oneof_index(reader) is None
    return became_optional or (reader.label == Field.LABEL_REPEATED) != (writer.label == Field.LABEL_REPEATED)


def _is_required(field: Field) -> bool:
    return field.label == Field.LABEL_REQUIRED or field.options.features.field_presence == FeatureSet.LEGACY_REQUIRED


def _label(field: Field, message: DescriptorProto | None) -> str:
    if message is not None and message.options.map_entry:
        return f"map<{', '.join(_label(part, None) for part in message.field)}>"
    label = {Field.LABEL_REPEATED: "repeated ", Field.LABEL_REQUIRED: "required "}.get(field.label, "")
    return label + "group " * (field.type == Field.TYPE_GROUP) + (field.type_name.lstrip(".") or scalar_name(field))
