"""Base types for formats: format selection, decoded results and errors."""

from abc import ABC, abstractmethod
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from kafkalab.analysis.schema_ids import SchemaHeader, SchemaId
from kafkalab.engine.telemetry.frameworks import has_subscriptions, is_changelog
from kafkalab.records.format_kinds import FormatKind as FormatKind
from kafkalab.records.formats.picking import Picker, Wanted


class FormatError(ValueError):
    """Raised when data is not valid in the chosen format, or when the schema is unavailable. The message is shown to the user."""


@dataclass(frozen=True, slots=True)
class RegistryAddress:
    url: str
    user: str = ""
    password: str = field(default="", repr=False)
    cluster_id: str = ""
    """The id of the cluster that hosts the registry. It prevents clusters that use the same registry URL from sharing cached schemas."""
    recorded: bytes = field(default=b"", repr=False, kw_only=True)
    """If set, a recording's schemas, which are used instead of a server. They are encoded, so that the address is quick to hash."""


@dataclass(frozen=True, slots=True)
class FormatChoice:
    """Describes the format chosen for a key or value. It holds everything needed to create the :class:`Format` object in any thread or
    process.
    """

    kind: FormatKind = FormatKind.AUTO
    schema_file: str = ""
    message: str = ""
    """The fully qualified name of a Protobuf message. If empty, the first message in the schema is used."""
    registry: RegistryAddress | None = None
    subject: str = ""
    """The schema registry subject. Records are written with the subject's latest schema, unless ``schema_id`` is set. The subject also
    determines the registry context in which schema ids are looked up.
    """
    schema_id: int | None = None
    """If set, records are written in the schema registry wire format with this schema id."""
    prefix: bytes = b""
    """The header to prepend to each payload. Used for non-Confluent wire formats, such as AWS Glue."""
    header_schema_id: SchemaId | None = None
    """If set, records are written with this schema and no prefix, because one of their headers identifies the schema."""
    changelog_part: str = ""
    """Either "key" or "value" if automatic detection also tries the layouts of a Kafka Streams changelog."""
    has_subscriptions: bool = False
    """Whether those layouts include the subscriptions of a foreign-key join."""

    @property
    def may_block(self) -> bool:
        """Whether decoding or encoding may read a file or query a schema registry."""
        may_use_registry = self.kind.is_streams or self.kind in (FormatKind.AUTO, FormatKind.REGISTRY)
        return self.kind.needs_file or (self.registry is not None and may_use_registry)


def automatic(registry: RegistryAddress | None, topic: str, part: str) -> FormatChoice:
    """Return a :class:`FormatChoice` that auto-detects the format of a topic's "key" or "value".

    As in Confluent's clients, the topic's default subject determines which registry context is searched for schemas.
    """
    subject = f"{topic}-{part}" if registry and topic else ""
    # The topic that registers subscriptions has the application's own keys, and the same values as their changelog.
    is_wrapped = is_changelog(topic) or (has_subscriptions(topic) and part == "value")
    choice = FormatChoice(registry=registry, subject=subject)
    return replace(choice, changelog_part=part, has_subscriptions=has_subscriptions(topic)) if is_wrapped else choice


class Decoded(NamedTuple):
    data: Any
    """The decoded data, which contains only JSON types."""
    text: str
    choice: FormatChoice
    """The format that converts ``text`` back to bytes. This is always a specific format, never auto-detection. If the text cannot be
    converted back, the format is hex and the user edits the raw bytes.
    """
    label: str
    """A display name, such as "JSON" or "Avro #7"."""
    problem: str = ""
    """A message that explains the problem: either the chosen format could not be used, or the data violates a constraint."""
    is_lossy: bool = False
    """Whether encoding the text again would damage a part of the data, which must therefore be edited as bytes."""
    compression: str = ""
    """The codec with which the application compressed the data. ``choice`` is then the format of the decompressed bytes."""

    @property
    def is_hex(self) -> bool:
        """Whether the bytes are shown as they are."""
        return self.choice.kind is FormatKind.HEX and isinstance(self.data, str)

    @property
    def is_opaque(self) -> bool:
        """Whether the data is binary and has no field names: either hex, or Protobuf with field numbers only."""
        if self.choice.kind not in (FormatKind.HEX, FormatKind.PROTOBUF_FIELDS):
            return False
        return isinstance(self.data, str) or (isinstance(self.data, dict) and all(map(str.isdigit, self.data)))

    def is_json_source_of(self, content: bytes | None) -> bool:
        """Whether ``text`` is a JSON object or array that the content has as it is, perhaps after a schema id."""
        return isinstance(self.data, dict | list) and content is not None and content.endswith(self.text.encode(errors="replace"))


class Format(ABC):
    """Converts a key or value between bytes and text. Thread-safe."""

    def __init__(self, choice: FormatChoice) -> None:
        self.choice = choice

    @abstractmethod
    def decode(self, content: bytes) -> Decoded:
        """Decode a key or value.

        :raises FormatError: if the bytes are not valid in this format.
        """

    def decode_with_header(self, content: bytes, header: SchemaHeader) -> Decoded:
        """Decode a key or value whose schema id is in a record header. Formats that use no schema ignore the header.

        :raises FormatError: if the bytes are not valid in this format.
        """
        return self.decode(content)

    def picker(self, wanted: Wanted) -> Picker | None:
        """Return a function that decodes only the wanted fields, or None if the format has no quicker way than :meth:`decode`."""
        return None

    @abstractmethod
    def encode(self, text: str) -> bytes:
        """Encode text as a key or value.

        :raises FormatError: if the text is not valid in this format.
        """

    def example(self) -> str:
        """Example text to use as a starting point in the editor."""
        return ""
