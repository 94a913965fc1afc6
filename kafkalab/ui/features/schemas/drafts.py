"""Checks and registers a schema that the user is editing. These functions block."""

from dataclasses import dataclass, replace
from typing import Any

from kafkalab.records.formats import RegistryAddress
from kafkalab.records.formats.registry import registry_at
from kafkalab.registry.schemas import CompatibilityLevel, check_compatibility, display_text, parse_schema
from kafkalab.registry.schemas.recognizing import schema_type_of
from kafkalab.ui.features.schemas.catalog import Report, load_subject, load_version, subject_path
from kafkalab.ui.features.schemas.diff import diff_lines


@dataclass(frozen=True, slots=True)
class Draft:
    subject: str = ""
    text: str = ""
    schema_type: str = ""
    """Empty if it is to be recognized from the text."""
    references: tuple[dict[str, Any], ...] | None = None
    """As in the registry's API. None stands for those of the subject's latest version."""


@dataclass(frozen=True, slots=True)
class DraftCheck:
    draft: Draft
    """The draft with its type and references filled in."""
    report: Report
    level: CompatibilityLevel | None = None
    """None for a subject that has no versions."""
    existing_version: int | None = None


def check_draft(address: RegistryAddress, draft: Draft) -> DraftCheck:
    """Check whether a draft may be its subject's next version.

    :raises InvalidSchema: if the text is not a valid schema.
    """
    registry = registry_at(address)
    subject = load_subject(address, draft.subject) if registry.has_subject(draft.subject) else None
    latest = None if subject is None else load_version(subject, subject.active[0])
    schema_type = draft.schema_type or schema_type_of(draft.text).value
    inherited = latest.direct_references if latest is not None and latest.schema_type == schema_type else ()
    draft = replace(draft, schema_type=schema_type, references=inherited if draft.references is None else draft.references)
    parsed = parse_schema(schema_type, draft.text, registry.referenced_texts(draft.subject, draft.references or ()))
    text = display_text(schema_type, parsed.canonical)
    if subject is None or latest is None:
        return DraftCheck(draft, Report(diff_lines(text, text)))
    earlier = ((number, load_version(subject, number).parsed()) for number in subject.active)
    problems = check_compatibility(subject.level, parsed, earlier)
    old = load_version(subject, problems[0].version) if problems else latest
    lines = diff_lines(display_text(old.schema_type, old.parsed().canonical), text)
    report = Report(lines, subject.level.directions, subject.level.directions, tuple(problems))
    return DraftCheck(draft, report, subject.level, registry.version_of(draft.subject, draft.text, schema_type, draft.references or ()))


def register(address: RegistryAddress, draft: Draft) -> str:
    """Register a checked draft, and return its subject."""
    registry_at(address).register(draft.subject, draft.text, draft.schema_type, draft.references or ())
    return draft.subject


def load_rejected(address: RegistryAddress, subject: str) -> Draft | None:
    """Return the schema that KafkaLab's registry last rejected for a subject, if it still has it."""
    entry = registry_at(address).request("GET", f"/kafkalab/rejected/{subject_path(subject)}")
    if entry is None:
        return None
    schema_type = entry.get("schemaType", "AVRO")
    return Draft(subject, display_text(schema_type, entry["schema"]), schema_type, tuple(entry.get("references", ())))
