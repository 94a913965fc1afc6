"""Code that the Avro, Protobuf and JSON Schema formats share. It handles schema files and the schema registry wire format."""

import re
from abc import ABC, abstractmethod
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, ClassVar, Final, NamedTuple

from kafkalab.common.text_files import encoding_of
from kafkalab.common.texts import edited, translatable
from kafkalab.records.exact_json import json_beginning, write_json
from kafkalab.records.formats.base import Decoded, FormatChoice, FormatError
from kafkalab.records.formats.picking import PayloadPicker, Wanted

SCHEMA_BYTES_MAX: Final = 16_000_000
"""Larger schemas are rejected."""
FRAME_BYTES: Final = 5
"""The size of the wire format's header, which consists of a zero byte and a 4-byte schema id."""
EXAMPLE_CHARACTERS_MAX: Final = 200_000
"""The maximum length of a generated example. Longer text would stall the record editor."""
NIL_UUID: Final = "00000000-0000-0000-0000-000000000000"
_STRING_OR_COMMENT: Final = re.compile(r"""("(?:[^"\\]++|\\.)*+"?)|//[^\r\n]*|/\*.*?(?:\*/|\Z)""", re.DOTALL)


class Reading(NamedTuple):
    data: Any
    text: str
    message: str = ""
    problem: str = ""
    is_lossy: bool = False

    def decoded(self, choice: FormatChoice, label: str) -> Decoded:
        return Decoded(self.data, self.text, choice, label, self.problem, self.is_lossy)


class Schema(ABC):
    """A parsed Avro, Protobuf or JSON schema.

    Only a Protobuf schema can define several message types. For that reason, only Protobuf records have a message index after the wire
    format header.
    """

    title: ClassVar[str]
    record_name = ""
    """The name of the type that all data has, if the schema is an Avro record."""
    messages: tuple[str, ...] = ()

    @abstractmethod
    def read(self, payload: bytes, message: str, *, is_framed: bool) -> Reading: ...

    @abstractmethod
    def picker(self, wanted: Wanted, message: str, *, is_framed: bool) -> PayloadPicker:
        """Return a function that reads only the wanted fields."""

    @abstractmethod
    def write(self, text: str, message: str, *, is_framed: bool) -> bytes: ...

    @abstractmethod
    def example(self, message: str) -> Any:
        """Return example data that includes every field of the schema."""

    def may_define(self, symbol: str) -> bool:
        """Whether the schema may have an enum symbol of this name. Records store only the symbol's number."""
        return False

    @abstractmethod
    def enums(self) -> Iterator[Sequence[str]]:
        """Yield the symbols of each enum."""

    def example_text(self, message: str) -> str:
        return write_json(self.example(message), indent=2)


def listed_under(keyword: str, document: Any) -> Iterator[list[str]]:
    """Yield the strings of each array that has this name, anywhere in a JSON document."""
    waiting = [document]
    for data in waiting:
        if isinstance(data, dict):
            waiting += data.values()
            if isinstance(listed := data.get(keyword), list):
                yield [member for member in listed if isinstance(member, str)]
        elif isinstance(data, list):
            waiting += data


def schema_id_of(content: bytes) -> int | None:
    """Return the schema id if the bytes could be in the schema registry wire format, or None otherwise. Valid ids start at 1."""
    if len(content) < FRAME_BYTES or content[0] != 0:
        return None
    schema_id = int.from_bytes(content[1:FRAME_BYTES], signed=True)
    return schema_id if schema_id > 0 else None


def frame(schema_id: int) -> bytes:
    return schema_id.to_bytes(FRAME_BYTES)


def without_comments(text: str) -> str:
    """Replace ``//`` and ``/* */`` comments with spaces, preserving line and column numbers. Avro's Java parser allows such comments in
    schemas.
    """
    if "//" not in text and "/*" not in text:
        return text
    return _STRING_OR_COMMENT.sub(lambda found: found[1] or re.sub(r"[^\n]", " ", found[0]), text)


def brief(thing: object, length_max: int = 200) -> str:
    """Shorten a library's error message to one line, because the full message may quote an entire record."""

    def shorten(text: str) -> str:
        text = " ".join(text[: 4 * length_max].split())
        return text if len(text) <= length_max else text[:length_max] + "…"

    return edited(str(thing), shorten)


def brief_json(data: Any, length_max: int = 40) -> str:
    return brief(json_beginning(data, 4 * length_max), length_max)


def invalid_schema(title: str, reason: object) -> FormatError:
    return FormatError(translatable("The schema is not valid {language}: {reason}").format(language=title, reason=brief(reason, 300)))


def no_example() -> FormatError:
    return FormatError(translatable("The example record for this schema would be too large to generate. Enter the record manually."))


def file_bytes(path: Path) -> bytes:
    try:
        if not path.is_file():
            raise FormatError(translatable("The file {path} does not exist. Choose the schema again.").format(path=path))
        if path.stat().st_size > SCHEMA_BYTES_MAX:
            raise FormatError(translatable("{name} exceeds the maximum schema size.").format(name=path.name))
        return path.read_bytes()
    except OSError as error:
        raise FormatError(translatable("{name} cannot be read: {reason}").format(name=path.name, reason=error.strerror)) from None


def file_text(path: Path, errors: str = "strict") -> str:
    content = file_bytes(path)
    try:
        return content.decode(encoding_of(content), errors)
    except UnicodeDecodeError:
        raise FormatError(translatable("{name} is not UTF-8 text. Save the schema as UTF-8.").format(name=path.name)) from None
