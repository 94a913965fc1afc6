"""The rules for registering, finding and deleting schemas. All functions raise :class:`RegistryError` on failure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from typing import Final

from msgspec.structs import replace

from kafkalab.registry.entries import (
    LATEST,
    LEVEL_FIELD,
    NUMBER_MAX,
    Content,
    Entry,
    Version,
    id_mark,
    schema_entry,
    subject_entry,
    tombstone,
)
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.parsing import canonicalize, invalid_schema, parse, pin_references
from kafkalab.registry.schemas import CompatibilityLevel, Incompatibility, check_compatibility
from kafkalab.registry.state import State
from kafkalab.registry.store import Store

SUBJECT_CHARACTERS_MAX: Final = 1000
_SUBJECT: Final = re.compile(rf"[^\x00-\x1f\x7f-\x9f]{{1,{SUBJECT_CHARACTERS_MAX}}}")


class IncompatibleSchema(RegistryError):
    """A new schema violates the compatibility level of its subject."""

    def __init__(self, subject: str, level: str, problems: Sequence[Incompatibility]) -> None:
        details = " ".join(map(str, problems))
        # Client libraries and their tests match on the first words of this message.
        summary = f"Schema being registered is incompatible with an earlier schema of '{subject}' ({level})."
        super().__init__(Code.INCOMPATIBLE, f"{summary} {details}")
        self.problems = problems


def register(store: Store, subject: str, given: Content, *, normalize: bool, schema_id: int | None, number: int | None) -> Version:
    """Register a schema under a subject. If the subject already has this schema, return the existing version.

    :param schema_id: the id to assign, which requires IMPORT mode.
    :param number: the version number to assign. Except in IMPORT mode, it must be the subject's next version number.
    """

    def registered(state: State) -> Version | None:
        candidates = [
            version for version in state.versions(subject) if schema_id in (None, version.id) and number in (None, version.version)
        ]
        return _find(state, candidates, content, normalize=normalize)

    check_subject(subject)
    state = store.read()
    given = pin_references(state, given, deleted=True)
    content = canonicalize(state, given, normalize=normalize)
    # Serializers register their schema on every startup. Re-registering an existing schema must succeed in any mode, even if the brokers
    # are unavailable.
    if (version := registered(state)) is not None:
        return version
    with store.change() as (state, entries):
        if (version := registered(state)) is not None:
            return version
        check_writable(state, subject)
        is_import = state.mode(subject) == "IMPORT"
        pin_references(state, content, deleted=is_import)
        if is_import != (schema_id is not None):
            advice = "is in IMPORT mode, so the request needs an id" if is_import else "is not in IMPORT mode, so the id cannot be chosen"
            raise RegistryError(Code.NOT_PERMITTED, f"Subject '{subject}' {advice}.")
        if not is_import and (problems := incompatibilities(state, subject, given, state.versions(subject))):
            raise IncompatibleSchema(subject, state.config(subject)[LEVEL_FIELD], problems)
        assigned_id = _assign_id(state, content, schema_id)
        guid = next((other.guid for other in state.with_id(assigned_id)), content.digest)
        version = Version(subject, _assign_number(state, subject, number, assigned_id, is_import=is_import), assigned_id, content, guid)
        entries.append(schema_entry(version))
    return version


def look_up(state: State, subject: str, given: Content, *, normalize: bool, deleted: bool) -> Version:
    """Return the subject's newest version that matches this schema."""
    candidates = state.require_versions(subject, deleted=deleted)
    version = _find(state, candidates, canonicalize(state, given, normalize=normalize), normalize=normalize)
    if version is None:
        raise RegistryError(Code.SCHEMA_NOT_FOUND, f"Schema not found in subject '{subject}'.")
    return version


def incompatibilities(state: State, subject: str, content: Content, earlier: Sequence[Version]) -> list[Incompatibility]:
    """Compare a schema with earlier versions, using the subject's compatibility level. The versions must be ordered oldest first."""
    level = CompatibilityLevel(state.config(subject)[LEVEL_FIELD])
    parsed = ((version.version, parse(state, version.content)) for version in reversed(earlier))
    return check_compatibility(level, parse(state, content), parsed)


def delete_version(store: Store, subject: str, number: int, *, permanent: bool) -> int:
    """Delete a version, and return its number. A version must be soft-deleted before it can be deleted permanently."""
    with store.change() as (state, entries):
        version = state.version(subject, number, deleted=permanent or number != LATEST)
        name = f"Version {version.version} of subject '{subject}'"
        if version.deleted and not permanent:
            raise RegistryError(Code.VERSION_SOFT_DELETED, f"{name} was soft deleted. Set permanent=true to delete it permanently.")
        if permanent and not version.deleted:
            raise RegistryError(Code.VERSION_NOT_SOFT_DELETED, f"{name} must be soft deleted first.")
        _check_deletable(state, [version], permanent=permanent)
        if permanent:
            entries += id_mark(state.max_id), tombstone(version)
        else:
            entries.append(schema_entry(replace(version, deleted=True)))
            if len(state.versions(subject)) == 1:
                entries += _clear_settings(state, subject)
    return version.version


def delete_subject(store: Store, subject: str, *, permanent: bool) -> list[int]:
    """Delete all versions of a subject, and return their numbers. A subject must be soft-deleted before it can be deleted permanently."""
    with store.change() as (state, entries):
        stored, live = state.require_versions(subject, deleted=True), state.versions(subject)
        if not live and not permanent:
            raise RegistryError(
                Code.SUBJECT_SOFT_DELETED, f"Subject '{subject}' was soft deleted. Set permanent=true to delete it permanently."
            )
        if live and permanent:
            raise RegistryError(Code.SUBJECT_NOT_SOFT_DELETED, f"Subject '{subject}' must be soft deleted first.")
        versions = live or stored
        _check_deletable(state, versions, permanent=permanent)
        if permanent:
            entries += id_mark(state.max_id), *map(tombstone, versions)
        else:
            entries.append(subject_entry("DELETE_SUBJECT", subject, {"subject": subject, "version": stored[-1].version}))
            entries += _clear_settings(state, subject)
    return [version.version for version in versions]


def check_subject(subject: str | None) -> None:
    """Validate the name of a subject that is about to be stored. None stands for the whole registry."""
    if subject is not None and not _SUBJECT.fullmatch(subject):
        raise RegistryError(
            Code.INVALID_SUBJECT, f"A subject can have up to {SUBJECT_CHARACTERS_MAX:,} characters and no control characters."
        )


def check_writable(state: State, subject: str | None) -> None:
    """Reject a change if the subject is in a read-only mode. If the subject is None, check the mode of the whole registry."""
    if state.mode(subject).startswith("READONLY"):
        name = "The registry" if subject is None else f"Subject '{subject}'"
        raise RegistryError(Code.NOT_PERMITTED, f"{name} is in read-only mode.")


def _find(state: State, candidates: Sequence[Version], content: Content, *, normalize: bool) -> Version | None:
    # If the request omits metadata or rules, ignore those fields when matching versions. This is needed because serializers send only the
    # schema.
    similar = [
        version
        for version in reversed(candidates)
        if version.content.schema_type == content.schema_type
        and set(version.content.references) == set(content.references)
        and content.metadata in (None, version.content.metadata)
        and content.rule_set in (None, version.content.rule_set)
    ]
    for version in similar:
        if version.content.schema == content.schema:
            return version
    for version in similar:
        # A stored schema needs to be parsed only if it has to be normalized, or if it was formatted by another registry.
        if normalize or not version.is_native:
            with suppress(RegistryError):
                if canonicalize(state, version.content, normalize=normalize).schema == content.schema:
                    return version
    return None


def _assign_id(state: State, content: Content, requested: int | None) -> int:
    if requested is not None:
        for other in state.with_id(requested)[:1]:
            if _find(state, [other], content, normalize=False) is None:
                raise RegistryError(Code.NOT_PERMITTED, f"The id {requested} belongs to a different schema in subject '{other.subject}'.")
        return requested
    if equal := state.with_digest(content.digest):
        return equal[0].id
    if state.max_id == NUMBER_MAX:
        raise RegistryError(Code.NOT_PERMITTED, "No more schema IDs are available. New schemas can only be added by importing them.")
    return state.max_id + 1


def _assign_number(state: State, subject: str, requested: int | None, schema_id: int, *, is_import: bool) -> int:
    ids = {version.version: version.id for version in state.versions(subject, deleted=True)}
    following = max(ids, default=0) + 1
    number = requested or following
    if number != following and not is_import:
        raise invalid_schema(f"The next version of subject '{subject}' is {following}, not {number}.")
    if number > NUMBER_MAX or ids.get(number, schema_id) != schema_id:
        raise RegistryError(Code.NOT_PERMITTED, f"Version {number} of subject '{subject}' is already in use or out of range.")
    return number


def _check_deletable(state: State, versions: Sequence[Version], *, permanent: bool) -> None:
    check_writable(state, versions[0].subject)
    for version in versions:
        # A soft-deleted schema can still be fetched by id, so the schemas that it references must be kept until it is permanently deleted.
        for referrer in state.referrers(version, deleted=permanent):
            if referrer not in versions:
                raise RegistryError(
                    Code.STILL_REFERENCED,
                    f"Version {version.version} of subject '{version.subject}' is referenced by version {referrer.version} of subject "
                    f"'{referrer.subject}'. Delete that version first.",
                )


def _clear_settings(state: State, subject: str) -> list[Entry]:
    return [subject_entry(keytype, subject, None) for keytype, own in (("CONFIG", state.configs), ("MODE", state.modes)) if subject in own]
