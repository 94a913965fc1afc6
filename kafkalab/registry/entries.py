"""The registry's data types, and their encoding as records of the ``_schemas`` topic.

Keys must have the same field order and spacing as in Confluent's registry, because compaction compares keys byte by byte.
"""

import hashlib
import uuid
from functools import cached_property
from typing import Annotated, Any, Final, NamedTuple

import msgspec

AVRO: Final = "AVRO"
LEVEL_FIELD: Final = "compatibilityLevel"
MODES: Final = ("READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT")
NUMBER_MAX: Final = 2**31 - 1
"""The highest schema id and the highest version number."""
LATEST: Final = -1
ID_MARK_SUBJECT: Final = "__kafkalab_ids"
"""The subject name of the NOOP record that stores the highest schema id. This record lets the registry remember the highest id, even if the
schema with that id is permanently deleted.
"""

Json = dict[str, Any]
Number = Annotated[int, msgspec.Meta(ge=0, le=NUMBER_MAX)]


class Reference(msgspec.Struct, frozen=True, order=True):
    """A dependency on a registered schema. ``name`` is the type name, import path or URL that the schema text uses."""

    name: str
    subject: str
    version: int


class Content(msgspec.Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True, dict=True):
    """A schema, independent of any subject. Schemas with equal content share an id."""

    schema_type: str = AVRO
    references: tuple[Reference, ...] = ()
    metadata: Json | None = None
    rule_set: Json | None = None
    schema: str

    @cached_property
    def digest(self) -> str:
        """A digest of the content, formatted as a UUID."""
        encoded = msgspec.json.encode(self, order="sorted")
        return str(uuid.UUID(bytes=hashlib.sha256(encoded).digest()[:16]))


class Version(msgspec.Struct, frozen=True):
    """One version of a schema, registered under a subject."""

    subject: str
    version: Number
    id: Number
    content: Content
    stored_guid: str | None
    """The GUID stored for this schema version in the ``_schemas`` topic. Older registries do not write this field."""
    deleted: bool = False

    @property
    def guid(self) -> str:
        """The schema's GUID. Serializers can put it in a record header instead of using the numeric schema id."""
        return self.stored_guid or self.content.digest

    @property
    def is_native(self) -> bool:
        """Whether KafkaLab registered this schema. If so, the schema text is in KafkaLab's canonical form."""
        return self.stored_guid == self.content.digest

    def to_json(self) -> Json:
        """Return the JSON fields that appear both in REST responses and in the records in the ``_schemas`` topic."""
        return {"subject": self.subject, "version": self.version, "id": self.id, "guid": self.guid, **msgspec.to_builtins(self.content)}

    @classmethod
    def from_json(cls, value: Json) -> Version:
        """Parse the value of a SCHEMA record.

        :raises msgspec.ValidationError: if a field is missing or has the wrong type.
        """
        value = without_nulls(value)
        return msgspec.convert({**value, "content": value, "stored_guid": value.get("guid")}, cls)


class Key(msgspec.Struct, frozen=True):
    """The key of a record. ``subject`` is None for the global config and the global mode."""

    keytype: str
    subject: str | None = None
    version: int = 0


class Entry(NamedTuple):
    """A record to write. A value of None is a tombstone."""

    key: Json
    value: Json | None


BARRIER: Final = Entry({"keytype": "NOOP", "magic": 0}, None)
"""A no-op record. Once the broker has acknowledged this record, all earlier records in the topic can be read."""


def schema_entry(version: Version) -> Entry:
    """Build the ``_schemas`` record that stores a schema version."""
    return Entry(tombstone(version).key, {**version.to_json(), "deleted": version.deleted})


def tombstone(version: Version) -> Entry:
    """Build the tombstone that permanently deletes a schema version."""
    return Entry({"keytype": "SCHEMA", "subject": version.subject, "version": version.version, "magic": 1}, None)


def subject_entry(keytype: str, subject: str | None, value: Json | None) -> Entry:
    """Build a record whose key has no version, such as a CONFIG or MODE record."""
    return Entry({"keytype": keytype, "subject": subject, "magic": 0}, value)


def id_mark(max_id: int) -> Entry:
    """Build the record that stores the highest id ever assigned."""
    return subject_entry("NOOP", ID_MARK_SUBJECT, {"maxId": max_id})


def without_nulls(value: Json) -> Json:
    """Remove the fields that are null. Clients and other registries use null and an absent field interchangeably."""
    return {name: field for name, field in value.items() if field is not None}
