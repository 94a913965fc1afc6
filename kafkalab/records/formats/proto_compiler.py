"""Compiles ``.proto`` source to descriptors with Google's protoc.

protoc runs in a separate process, so a crash or a slow compile affects only one schema. The source files are copied and given generated
names, because the original import names are untrusted and may not be safe or valid paths.
"""

import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from importlib import resources
from pathlib import Path
from typing import Final, NamedTuple

from google.protobuf.descriptor_pb2 import DescriptorProto, FileDescriptorProto, FileDescriptorSet

from kafkalab.cluster.processes.child_process import python_environment
from kafkalab.common.texts import joined, translatable
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.proto_source import MAP_ENTRY_STAND_IN, ProtoSource
from kafkalab.records.formats.schema import brief

COMPILE_TIMEOUT_S: Final = 30.0
FILES_MAX: Final = 1000
SOURCE_CHARACTERS_MAX: Final = 4_000_000
"""The size limit for a schema, including all imports."""
IMPORT_DEPTH_MAX: Final = 100
"""A schema is rejected if its imports are nested deeper, or include more than ``FILES_MAX`` files."""

_PROTOC: Final = (sys.executable, "-P", "-m", "grpc_tools.protoc")
_OF_PROTOC: Final = re.compile(
    r"google/protobuf/(any|api|descriptor|duration|empty|field_mask|source_context|struct|timestamp|type|wrappers"
    r"|(cpp|go|java)_features|compiler/plugin)\.proto"
)
_GOOGLE_TYPE: Final = re.compile(r"google/type/([a-z_]+\.proto)")
_META_SOURCE: Final = (
    'syntax = "proto3"; package confluent; import "google/protobuf/descriptor.proto";'
    "message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }"
    "message Rule { string name = 1; string doc = 2; string expr = 3; string sql = 4; }"
) + "".join(
    f"extend google.protobuf.{target.title().replace('_', '')}Options {{ Meta {target}_meta = 1088; }}"
    for target in ("file", "message", "field", "enum", "enum_value")
)
_REGISTRY_IMPORTS: Final = {"confluent/meta.proto": _META_SOURCE} | {
    f"confluent/{directory}/{name.lower()}.proto": f'syntax = "proto3"; package confluent.type; message {name} {{ {fields} }}'
    for directory in ("type", "types")
    for name, fields in (
        ("Decimal", "bytes value = 1; uint32 precision = 2; int32 scale = 3;"),
        ("Variant", "bytes metadata = 1; bytes value = 2;"),
    )
}
"""The ``.proto`` files that are built into schema registries. As with Google's well-known types, a schema can import them without declaring
a schema reference.
"""
_COPY: Final = re.compile(r"source-(\d+)\.proto")
_COMPLAINT: Final = re.compile(r"^([^:\n]+\.proto):(?:(\d+):\d+:)? (?!warning:)(.+)", re.MULTILINE)
_UNDEFINED: Final = re.compile(r'"([^"]+)" is not defined\.')

Finder = Callable[[str], str | None]
"""Returns the source of a ``.proto`` file, given its import name."""


class _ProtocError(Exception):
    """Raised when protoc reports an error. The message is protoc's full output."""


class Compiled(NamedTuple):
    files: Sequence[FileDescriptorProto]
    """The file descriptors, in dependency order. They use the generated file names rather than the original names."""
    missing_imports: Sequence[str]
    is_complete: bool
    """False if the schema compiled only after its services and most of its options were removed."""


def compile_schema(name: str, source: str, find: Finder) -> Sequence[FileDescriptorProto]:
    """Compile a schema to file descriptors, in dependency order."""
    return compile_source(name, source, find).files


def compile_source(name: str, source: str, find: Finder) -> Compiled:
    """Compile a schema, and report whether any parts had to be removed for it to compile. A missing import is an error only if it leaves a
    type undefined.
    """
    files = _Files(find)
    files.add(name, source, ())
    if not files.missing:
        try:
            return Compiled(_descriptors(files.copies(is_bare=False)), (), is_complete=True)
        except _ProtocError:
            pass  # Retry with relaxed rules, because schema registries ignore invalid options and services and allow transitive imports.
    try:
        return Compiled(_descriptors(files.copies(is_bare=True)), files.missing, is_complete=False)
    except _ProtocError as refusal:
        raise files.explained(str(refusal)) from None


def missing_type(name: str, missing_imports: Sequence[str]) -> FormatError:
    if not missing_imports:
        return FormatError(translatable("The type {name} is not defined.").format(name=name))
    text = translatable("The type {name} is not defined, and these imports were not found: {files}")
    return FormatError(text.format(name=name, files=brief(", ".join(missing_imports))))


def messages_in(scope: str, messages: Sequence[DescriptorProto]) -> Iterator[tuple[str, tuple[int, ...], DescriptorProto]]:
    """Yield every message, including nested messages, with its full name and index path."""
    for index, message in enumerate(messages):
        name = f"{scope}.{message.name}".lstrip(".")
        yield name, (index,), message
        for inner_name, indexes, inner in messages_in(name, message.nested_type):
            yield inner_name, (index, *indexes), inner


class _Files:
    """A schema and its transitive imports. Imports with identical text are treated as one file."""

    def __init__(self, find: Finder) -> None:
        self._find = find
        self._sources: list[tuple[str, ProtoSource]] = []
        self._copy_by_text: dict[str, str] = {}
        self._copy_by_name: dict[str, str] = {}
        self._characters = 0
        self.missing: list[str] = []

    def add(self, name: str, text: str, importers: tuple[tuple[str, str], ...]) -> str:
        """Add a ``.proto`` file, and return the generated file name to pass to protoc. ``importers`` is the chain of files that led to this
        import, as (name, text) pairs.
        """
        if any(text == other for _, other in importers):
            circle = " → ".join((*(importer for importer, _ in importers), name))
            raise FormatError(translatable("Circular import: {files}").format(files=brief(circle)))
        if text not in self._copy_by_text:
            self._characters += len(text)
            if len(self._copy_by_text) >= FILES_MAX or self._characters > SOURCE_CHARACTERS_MAX or len(importers) > IMPORT_DEPTH_MAX:
                raise too_many_imports()
            source = ProtoSource(text)
            self._copy_by_text[text] = f"source-{len(self._sources)}.proto"
            self._sources.append((name, source))
            for imported in dict.fromkeys(source.imports):
                self._add_import(imported, (*importers, (name, text)))
        return self._copy_by_text[text]

    def _add_import(self, name: str, importers: tuple[tuple[str, str], ...]) -> None:
        if name in self._copy_by_name or name in self.missing:
            return
        if len(self._copy_by_name) + len(self.missing) >= FILES_MAX:
            raise too_many_imports()
        if _OF_PROTOC.fullmatch(name):
            self._copy_by_name[name] = name
        elif (text := _google_type(name) or _REGISTRY_IMPORTS.get(name) or self._find(name)) is not None:
            self._copy_by_name[name] = self.add(name, text, importers)
        else:
            self.missing.append(name)

    def copies(self, *, is_bare: bool) -> tuple[str, ...]:
        return tuple(source.for_protoc(self._copy_by_name, is_bare=is_bare) for _, source in self._sources)

    def explained(self, complaints: str) -> FormatError:
        def named(text: str) -> str:
            return _COPY.sub(lambda copy: self._sources[int(copy[1])][0] if int(copy[1]) < len(self._sources) else copy[0], text)

        first = _COMPLAINT.search(complaints)
        if first is None:
            return _compiler_failed()
        if self.missing and (undefined := _UNDEFINED.fullmatch(first[3])):
            return missing_type(undefined[1], self.missing)
        name, reason = named(first[1]), brief(named(first[3]))
        if first[2] is None:
            return FormatError(joined((name, reason), ": "))
        return FormatError(translatable("{name}, line {line}: {reason}").format(name=name, line=first[2], reason=reason))


def too_many_imports() -> FormatError:
    text = translatable(
        "The schema is too large. The limits, including imports, are {files} files, {megabytes} MB and {depth} levels of imports."
    )
    return FormatError(text.format(files=FILES_MAX, megabytes=SOURCE_CHARACTERS_MAX // 1_000_000, depth=IMPORT_DEPTH_MAX))


def _compiler_failed() -> FormatError:
    return FormatError(translatable("The Protobuf compiler failed on this schema. Use a descriptor set generated by protoc instead."))


def _google_type(name: str) -> str | None:
    known = _GOOGLE_TYPE.fullmatch(name)
    file = known and resources.files("google.type") / known[1]
    return file.read_text(encoding="utf-8") if file and file.is_file() else None


def _descriptors(sources: tuple[str, ...]) -> Sequence[FileDescriptorProto]:
    compiled = _compiled(sources)
    if isinstance(compiled, str):
        raise _ProtocError(compiled)
    files = FileDescriptorSet.FromString(compiled).file
    for file in files:
        for _, _, message in messages_in("", file.message_type):
            # The message indexes in the wire format count only explicitly declared messages. Move the entry types that protoc generates for
            # map<> fields to the end, so that they do not shift the indexes.
            message.nested_type.sort(key=lambda inner: inner.options.map_entry)
            if getattr(message.options, MAP_ENTRY_STAND_IN) and [field.name for field in message.field] == ["key", "value"]:
                message.options.map_entry = True
                message.options.ClearField(MAP_ENTRY_STAND_IN)
    return files


@lru_cache(maxsize=16)
def _compiled(sources: tuple[str, ...]) -> bytes | str:
    """Compile the first source file. Return its descriptor set on success, or protoc's error output on failure.

    The result is cached, because the record editor creates a new format object every time it validates its input.
    """
    try:
        with tempfile.TemporaryDirectory(prefix="kafkalab-protoc-", ignore_cleanup_errors=True) as folder:
            for number, source in enumerate(sources):
                Path(folder, f"source-{number}.proto").write_bytes(source.encode(errors="replace"))
            ended = subprocess.run(
                [*_PROTOC, "--proto_path=.", "--include_imports", "--descriptor_set_out=compiled", "source-0.proto"],
                cwd=folder,
                env=python_environment(),
                stdin=subprocess.DEVNULL,
                capture_output=True,
                timeout=COMPILE_TIMEOUT_S,
                creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
            )
            if ended.returncode == 0:
                return Path(folder, "compiled").read_bytes()
    except subprocess.TimeoutExpired:
        text = translatable(
            "Schema compilation timed out after {seconds} s. Select the schema again to retry, or use a descriptor set generated by protoc."
        )
        raise FormatError(text.format(seconds=f"{COMPILE_TIMEOUT_S:g}")) from None
    except OSError as error:
        raise FormatError(translatable("The Protobuf compiler cannot be run: {reason}").format(reason=error.strerror)) from None
    if ended.returncode != 1:
        raise _compiler_failed()
    return ended.stderr.decode(errors="replace").replace("\r\n", "\n")
