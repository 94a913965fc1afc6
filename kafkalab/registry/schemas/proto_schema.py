"""Validates Protobuf schemas, and converts between ``.proto`` source and base64-encoded descriptors.

Java clients send a schema as source text, whereas most other clients send descriptors. Both forms are compiled with protoc and then printed
as text, so they produce the same canonical text.
"""

import base64
from collections.abc import Mapping
from importlib.util import find_spec
from typing import Final, Self

from google.protobuf.descriptor_pb2 import FileDescriptorProto
from google.protobuf.message import DecodeError

from kafkalab.common.texts import translatable
from kafkalab.records.formats.proto_compiler import compile_source
from kafkalab.records.formats.proto_source import ProtoSource
from kafkalab.records.formats.protobuf import build_pool
from kafkalab.records.formats.schema import brief
from kafkalab.registry.schemas.base import InvalidSchema, ParsedSchema, SchemaType, name_too_long
from kafkalab.registry.schemas.comparison import Comparison
from kafkalab.registry.schemas.proto_compatibility import compare
from kafkalab.registry.schemas.proto_printer import print_file

NAME_CHARACTERS_MAX: Final = 255
ASSIGNMENTS_MAX: Final = 10_000
"""The maximum combined number of fields, enum values and options. The limit is needed because protoc is slow to report large numbers of
duplicates.
"""
RANGES_MAX: Final = 500
"""The maximum number of reserved ranges and extension ranges. The limit is needed because protoc compares every pair of ranges and reports
every overlap.
"""
_FILE_NAME: Final = "default"
"""The placeholder file name used in a serialized descriptor. Clients replace it with the name given in the schema reference."""
_BUILT_IN: Final = ("confluent/", "google/protobuf/", "google/type/")
"""The path prefixes of built-in Protobuf imports. Serializers do not register these files in the schema registry."""


class ProtobufSchema(ParsedSchema):
    schema_type = SchemaType.PROTOBUF

    def __init__(self, text: str, references: Mapping[str, str]) -> None:
        """Compile ``.proto`` source. The referenced schemas must also be given as source text."""
        source = ProtoSource(text)
        if source.longest_name() > NAME_CHARACTERS_MAX:
            raise name_too_long(NAME_CHARACTERS_MAX)
        if source.count_assignments() > ASSIGNMENTS_MAX:
            reason = translatable("The schema has more than {limit:,} fields, enum values and options.")
            raise InvalidSchema(reason.format(limit=ASSIGNMENTS_MAX))
        if source.count_ranges() > RANGES_MAX:
            raise InvalidSchema(translatable("The schema has more than {limit} reserved or extension ranges.").format(limit=RANGES_MAX))
        compiled = compile_source("schema", text, references.get)
        if missing := [name for name in compiled.missing_imports if not name.startswith(_BUILT_IN)]:
            raise InvalidSchema(translatable("The import {name} is not listed in the schema's references.").format(name=brief(missing[0])))
        self.files = compiled.files
        self.pool = build_pool(self.files)
        root = self.files[-1]
        _restore_names(root, source)
        if compiled.is_complete:
            self.canonical = print_file(root, self.files, self.pool)
            self.normalized = print_file(root, self.files, self.pool, sorts=True)
        else:
            # Keep the original source text. Regenerating it from the descriptor would lose any options and services that protoc could not
            # compile.
            self.canonical = self.normalized = text

    def formatted(self, format_name: str) -> str:
        """Return ``.proto`` source, or a base64-encoded descriptor if the requested format is ``serialized``."""
        return base64.b64encode(self.files[-1].SerializeToString()).decode() if format_name == "serialized" else self.canonical

    def check_reads(self, writer: Self, comparison: Comparison) -> None:
        compare(self.files, writer.files, comparison)


def parse(text: str, references: Mapping[str, str]) -> ProtobufSchema:
    if find_spec("grpc_tools") is None:
        raise ModuleNotFoundError("No module named 'grpc_tools'", name="grpc_tools")
    sources = {name: other if (file := _descriptor(other)) is None else print_file(file) for name, other in references.items()}
    descriptor = _descriptor(text)
    if descriptor is None:
        return ProtobufSchema(text, sources)
    source = print_file(descriptor)
    schema = ProtobufSchema(source, sources)
    # A descriptor identifies custom options only by number. Now that the imports have been compiled, the option names can be resolved.
    with_options = print_file(descriptor, pool=schema.pool)
    return schema if with_options == source else ProtobufSchema(with_options, sources)


def _descriptor(text: str) -> FileDescriptorProto | None:
    """Decode a base64-encoded descriptor, or return None if the text is not base64. Protobuf source cannot be mistaken for a descriptor,
    because a declaration is never valid base64.
    """
    try:
        content = base64.b64decode(text.strip().replace("\r", "").replace("\n", ""), validate=True)
    except ValueError:
        return None
    try:
        file = FileDescriptorProto.FromString(content)
        if file.ListFields():
            return file
    except DecodeError, UnicodeDecodeError:
        pass
    raise InvalidSchema(translatable("The schema is neither .proto source nor a valid base64-encoded FileDescriptorProto."))


def _restore_names(file: FileDescriptorProto, source: ProtoSource) -> None:
    """Replace the file names that were generated for protoc with the names in the source."""
    file.name = _FILE_NAME
    public, weak, for_options = (dict.fromkeys(source.imports_with(modifier)) for modifier in ("public", "weak", "option"))
    if hasattr(file, "option_dependency"):  # Protobuf 5 predates edition 2024.
        file.option_dependency[:] = list(for_options)
    file.dependency[:] = [name for name in dict.fromkeys(source.imports) if name not in for_options]
    file.public_dependency[:] = [index for index, name in enumerate(file.dependency) if name in public]
    file.weak_dependency[:] = [index for index, name in enumerate(file.dependency) if name in weak]
