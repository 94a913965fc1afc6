"""Reads subjects from a schema registry and compares their versions. These functions block, and never write to the registry."""

from dataclasses import dataclass
from functools import lru_cache
from typing import Any
from urllib.parse import quote

from kafkalab.records.formats import FormatError, RegistryAddress
from kafkalab.records.formats.registry import registry_at
from kafkalab.registry.schemas import (
    CompatibilityLevel,
    Direction,
    Incompatibility,
    InvalidSchema,
    ParsedSchema,
    SchemaType,
    check_compatibility,
    display_text,
    parse_schema,
)
from kafkalab.ui.features.schemas.diff import diff_lines
from kafkalab.ui.language import translatable


@dataclass(frozen=True, slots=True)
class Subject:
    address: RegistryAddress
    name: str
    level: CompatibilityLevel
    versions: tuple[int, ...]
    """All version numbers, newest first."""
    active: tuple[int, ...]
    """The versions that are not soft-deleted, newest first. There is at least one."""


@dataclass(frozen=True, slots=True)
class Version:
    number: int
    schema_id: str
    schema_type: str
    text: str
    """The schema, formatted for display."""
    stored_text: str
    references: tuple[tuple[str, str], ...]
    """The name and text of each directly or indirectly referenced schema."""
    direct_references: tuple[dict[str, Any], ...]
    """As in the registry's API."""

    def parsed(self) -> ParsedSchema:
        return _parse(self.schema_type, self.stored_text, self.references)


@dataclass(frozen=True, slots=True)
class Report:
    """The differences between two schemas."""

    lines: list[str]
    checked: tuple[Direction, ...] = ()
    required: tuple[Direction, ...] = ()
    """The compatibility directions (backward, forward or both) that the subject's compatibility level requires."""
    problems: tuple[Incompatibility, ...] = ()
    failure: str = ""
    """The reason why compatibility could not be checked."""


def load_subject(address: RegistryAddress, name: str) -> Subject:
    """Fetch a subject's version numbers and its effective compatibility level."""
    registry, path = registry_at(address), subject_path(name)
    active = _numbers(registry.request("GET", f"/subjects/{path}/versions"))
    if not active:
        raise FormatError(translatable("Subject {subject} has no versions.").format(subject=name))
    versions = active | _numbers(registry.request("GET", f"/subjects/{path}/versions?deleted=true"))
    config = registry.request("GET", f"/config/{path}?defaultToGlobal=true") or registry.request("GET", "/config")
    level_name = config.get("compatibilityLevel") if isinstance(config, dict) else None
    level = next((level for level in CompatibilityLevel if level == level_name), CompatibilityLevel.BACKWARD)
    return Subject(address, name, level, tuple(sorted(versions, reverse=True)), tuple(sorted(active, reverse=True)))


def load_version(subject: Subject, number: int) -> Version:
    entry, references = registry_at(subject.address).version_with_references(subject.name, number)
    schema_type, text = str(entry.get("schemaType") or SchemaType.AVRO), entry["schema"]
    direct = tuple(entry.get("references") or ())
    return Version(number, str(entry.get("id", "")), schema_type, display_text(schema_type, text), text, tuple(references.items()), direct)


def compare(subject: Subject, first: Version, second: Version) -> Report:
    """Describe the changes between the older and the newer version. If both are the same version, only the schema text is returned."""
    old, new = sorted((first, second), key=lambda version: version.number)
    lines = diff_lines(old.text, new.text)
    if old == new:
        return Report(lines)
    try:
        problems = check_compatibility(CompatibilityLevel.FULL, new.parsed(), [(old.number, old.parsed())])
    except InvalidSchema as error:
        return Report(lines, failure=str(error))
    return Report(lines, tuple(Direction), subject.level.directions, tuple(problems))


def subject_path(name: str) -> str:
    """Write a subject as a segment of a URL."""
    return quote(name, safe="", errors="replace")


def _numbers(response: object) -> set[int]:
    return {number for number in response if isinstance(number, int)} if isinstance(response, list) else set()


@lru_cache(maxsize=16)
def _parse(schema_type: str, text: str, references: tuple[tuple[str, str], ...]) -> ParsedSchema:
    """Parse a registered schema. The result is cached, because parsing Protobuf starts a compiler process."""
    return parse_schema(schema_type, text, dict(references))
