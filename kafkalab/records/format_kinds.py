"""The names of the record formats. This module imports no format, so the CLI can list them without slowing its start."""

from enum import StrEnum
from typing import Final


class FormatKind(StrEnum):
    """The supported formats. The enum values are persisted in the user's settings."""

    AUTO = "auto"
    TEXT = "text"
    JSON = "json"
    INT16 = "int16"
    INT32 = "int32"
    INT64 = "int64"
    HEX = "hex"
    AVRO = "avro"
    PROTOBUF = "protobuf"
    JSON_SCHEMA = "json-schema"
    REGISTRY = "registry"
    MESSAGE_PACK = "messagepack"
    PROTOBUF_FIELDS = "protobuf-fields"
    AVRO_CONTAINER = "avro-container"
    WINDOW_KEY = "window-key"
    SESSION_KEY = "session-key"
    WINDOW_STORE_KEY = "window-store-key"
    SUPPRESSION_BUFFER = "suppression-buffer"

    @property
    def is_streams(self) -> bool:
        """Whether Kafka Streams wraps the application's own bytes, whose format is detected."""
        return self in (FormatKind.WINDOW_KEY, FormatKind.SESSION_KEY, FormatKind.WINDOW_STORE_KEY, FormatKind.SUPPRESSION_BUFFER)

    @property
    def is_read_only(self) -> bool:
        return self.is_streams or self in (FormatKind.PROTOBUF_FIELDS, FormatKind.AVRO_CONTAINER)

    @property
    def needs_file(self) -> bool:
        return self in (FormatKind.AVRO, FormatKind.PROTOBUF, FormatKind.JSON_SCHEMA)


READABLE_NAMES: Final = tuple(kind.value for kind in FormatKind if not kind.needs_file)
"""The formats that a user chooses by name. The others follow from a schema file."""
WRITABLE_NAMES: Final = tuple(name for name in READABLE_NAMES if not FormatKind(name).is_read_only)
