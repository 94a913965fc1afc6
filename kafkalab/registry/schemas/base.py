"""The types and limits that all schema languages share."""

from abc import ABC, abstractmethod
from enum import StrEnum
from typing import ClassVar, Final, Self

from kafkalab.common.texts import translatable
from kafkalab.registry.schemas.comparison import Comparison

SCHEMA_CHARACTERS_MAX: Final = 1_000_000
"""The maximum length of one schema. A record that held a larger schema would exceed Kafka's default size limit."""


class SchemaType(StrEnum):
    """The values of ``schemaType`` in the REST API."""

    AVRO = "AVRO"
    JSON = "JSON"
    PROTOBUF = "PROTOBUF"


class InvalidSchema(ValueError):
    """Raised when a schema is rejected. The message contains only the reason, and is shown to the user."""


def nested_too_deeply() -> InvalidSchema:
    return InvalidSchema(translatable("The schema is nested too deeply."))


def name_too_long(limit: int) -> InvalidSchema:
    """Return the error for a name that is too long. Names are limited because an element's name is repeated in the full name of everything
    nested inside it, which could exhaust memory.
    """
    return InvalidSchema(translatable("A name in the schema exceeds {limit:,} characters.").format(limit=limit))


class ParsedSchema(ABC):
    """A valid schema whose references have been resolved."""

    schema_type: ClassVar[SchemaType]

    canonical: str
    """The canonical schema text, which the registry stores and returns. Whitespace and comments in the original text do not affect it."""
    normalized: str
    """Like ``canonical``, but ignores differences in element order that do not affect the schema's meaning. Used for ``normalize=true``."""

    def formatted(self, format_name: str) -> str:
        """Return the schema text in the format requested by the REST API's ``format`` parameter. If the format is unknown, return the
        canonical text.
        """
        return self.canonical

    @abstractmethod
    def check_reads(self, writer: Self, comparison: Comparison) -> None:
        """Check whether this schema can read data written with the ``writer`` schema, and report each incompatibility to ``comparison``."""
