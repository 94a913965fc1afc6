"""From a choice to its format."""

from __future__ import annotations

import threading
from abc import abstractmethod
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.formats.base import Decoded, Format, FormatChoice, FormatError, Kind
from kafkalab.records.formats.languages import language_of
from kafkalab.records.formats.plain import PLAIN_FORMATS, TEXT, guess
from kafkalab.records.formats.schema import FRAME_BYTES, Schema, frame, schema_id_of

if TYPE_CHECKING:
    from kafkalab.records.formats.registry import SchemaRegistry

_LIKELY_ID_MAX: Final = 2**24


class SchemaFormat(Format):
    @abstractmethod
    def writing_schema(self) -> tuple[Schema, int | None]:
        """The schema that records are written with, and its id if they are written in the registry's wire format."""

    def encode(self, text: str) -> bytes:
        schema, schema_id = self.writing_schema()
        payload = schema.write(text, self.choice.message, is_framed=schema_id is not None)
        return payload if schema_id is None else frame(schema_id) + payload

    def example(self) -> str:
        return self.writing_schema()[0].example_text(self.choice.message)

    def _decode(self, schema: Schema, content: bytes, schema_id: int | None) -> Decoded:
        is_framed = schema_id is not None
        read = schema.read(content[FRAME_BYTES:] if is_framed else content, self.choice.message, is_framed=is_framed)
        label = f"{schema.title} #{schema_id}" if is_framed else schema.title
        return Decoded(read.data, read.text, _pinned(self.choice, read.message, schema_id), label, read.problem)


@lru_cache(maxsize=256)
def _pinned(choice: FormatChoice, message: str, schema_id: int | None) -> FormatChoice:
    return replace(choice, message=message, schema_id=schema_id)


class FileFormat(SchemaFormat):
    """Reads records with and without the registry's frame. The file is read once."""

    def __init__(self, choice: FormatChoice) -> None:
        super().__init__(choice)
        self._lock = threading.Lock()
        self._loaded: Schema | str | None = None

    def writing_schema(self) -> tuple[Schema, int | None]:
        with self._lock:
            if self._loaded is None:
                try:
                    self._loaded = language_of(self.choice.kind).from_file(Path(self.choice.schema_file))
                except FormatError as error:
                    self._loaded = str(error)
        if isinstance(self._loaded, str):
            raise FormatError(self._loaded)
        return self._loaded, self.choice.schema_id

    def decode(self, content: bytes) -> Decoded:
        schema, _ = self.writing_schema()
        try:
            return self._decode(schema, content, None)
        except FormatError:
            schema_id = schema_id_of(content)
            if schema_id is None:
                raise
            return self._decode(schema, content, schema_id)


class RegistryFormat(SchemaFormat):
    """Reads each record with the schema that it names. The latest version of a subject is looked up once."""

    def __init__(self, choice: FormatChoice) -> None:
        super().__init__(choice)
        self._schema_id = choice.schema_id

    def writing_schema(self) -> tuple[Schema, int | None]:
        if self._schema_id is None:
            if not self.choice.subject:
                raise FormatError(translatable("Choose the subject to write with under Schema registry."))
            self._schema_id = self._registry().latest_id(self.choice.subject)
        return self._registry().schema(self._schema_id), self._schema_id

    def decode(self, content: bytes) -> Decoded:
        schema_id = schema_id_of(content)
        if schema_id is None:
            raise FormatError(translatable("The bytes do not begin with a zero and a schema id, as a registry's serializers write them."))
        return self._decode(self._registry().schema(schema_id), content, schema_id)

    def _registry(self) -> SchemaRegistry:
        if self.choice.registry is None:
            raise FormatError(
                translatable("This looks like data of a schema registry. Choose Schema registry or a schema file as the format.")
            )
        # Imported late, with HTTP and TLS, which most users of this module never need.
        from kafkalab.records.formats.registry import registry_at

        return registry_at(self.choice.registry)


class AutoFormat(Format):
    """Reads each record as what it looks like, and writes text."""

    def __init__(self, choice: FormatChoice) -> None:
        super().__init__(choice)
        self._framed = RegistryFormat(replace(choice, kind=Kind.REGISTRY))

    def decode(self, content: bytes) -> Decoded:
        schema_id = schema_id_of(content)
        if schema_id is None or schema_id >= _LIKELY_ID_MAX:
            return guess(content)
        decoded = decode_or_guess(self._framed, content)
        # Most 64-bit integers begin with a zero byte too.
        return decoded._replace(problem="") if decoded.choice.kind is Kind.INT64 else decoded

    def encode(self, text: str) -> bytes:
        return TEXT.encode(text)


def open_format(choice: FormatChoice) -> Format:
    """Neither blocks nor fails: a schema is loaded when it is first needed."""
    if choice.kind.needs_file:
        return FileFormat(choice)
    if choice.kind is Kind.REGISTRY:
        return RegistryFormat(choice)
    return PLAIN_FORMATS.get(choice.kind) or AutoFormat(choice)


def decode_or_guess(chosen: Format, content: bytes) -> Decoded:
    """Never fails: bytes that do not fit are shown as what they look like, with the reason in ``problem``."""
    try:
        return chosen.decode(content)
    except FormatError as error:
        return guess(content)._replace(problem=str(error))
