"""The rules for registering, finding and deleting schemas. All functions raise :class:`RegistryError` on failure."""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from kafkalab.registry.config import Config, property_of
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
from kafkalab.registry.matching import find, have_same_references
from kafkalab.registry.notices import Notice, Tolerated
from kafkalab.registry.parsing import canonicalize, invalid_schema, parse, pin_references, violation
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


def register(
    store: Store,
    subject: str,
    given: Content,
    *,
    normalize: bool,
    schema_id: int | None,
    number: int | None,
    guid: str | None = None,
    notify: Callable[[Notice], object] = lambda notice: None,
) -> Version:
    """Register a schema under a subject. If the subject already has this schema, return the existing version.

    :param schema_id: the id to assign, which requires IMPORT mode.
    :param number: the version number to assign. Except in IMPORT mode, it must be the subject's next version number.
    :param guid: the GUID that an imported schema had in its original registry.
    """

    def registered(state: State) -> Version | None:
        candidates = [
            version for version in state.versions(subject) if schema_id in (None, version.id) and number in (None, version.version)
        ]
        is_completed = schema_id is None and Config.of(state.config(subject)).adds_to_schemas
        return find(state, candidates, _completed(state, subject, content) if is_completed else content, normalize=normalize)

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
        tolerated = ""
        if not is_import:
            content = _completed(state, subject, content)
            _check_compatible(state, subject, given, normalize=normalize)
            if Config.of(state.config(subject)).validate_new_schemas is None:
                tolerated = violation(state, given)
        assigned_id = _assign_id(state, content, schema_id)
        assigned_number = _assign_number(state, subject, number, assigned_id, is_import=is_import)
        version = Version(
            subject, assigned_number, assigned_id, content, _assign_guid(state, content, assigned_id, guid if is_import else None)
        )
        entries.append(schema_entry(version))
    if tolerated:
        notify(Tolerated(subject, tolerated))
    return version


def check_registrable(state: State, subject: str, given: Content, *, normalize: bool) -> None:
    """Check that a client could register a schema now."""
    check_subject(subject)
    given = pin_references(state, given, deleted=False)
    if find(state, state.versions(subject), canonicalize(state, given, normalize=normalize), normalize=normalize) is not None:
        return
    if state.mode(subject) != "READWRITE":
        raise RegistryError(Code.NOT_PERMITTED, f"Subject '{subject}' is not in READWRITE mode.")
    _check_compatible(state, subject, given, normalize=normalize)


def _check_compatible(state: State, subject: str, given: Content, *, normalize: bool) -> None:
    if problems := incompatibilities(state, subject, _completed(state, subject, given), state.versions(subject), normalize=normalize):
        raise IncompatibleSchema(subject, state.config(subject)[LEVEL_FIELD], problems)


def look_up(state: State, subject: str, given: Content, *, normalize: bool, deleted: bool) -> Version:
    """Return the subject's newest version that matches this schema."""
    candidates = state.require_versions(subject, deleted=deleted)
    content = canonicalize(state, given, normalize=normalize)
    for wanted in (content, _completed(state, subject, content)):
        if (version := find(state, candidates, wanted, normalize=normalize)) is not None:
            return version
    raise RegistryError(Code.SCHEMA_NOT_FOUND, f"Schema not found in subject '{subject}'.")


def latest_with_metadata(state: State, subject: str, wanted: Mapping[str, str], *, deleted: bool) -> Version:
    """Return the subject's newest version that has metadata with all the wanted properties."""
    for version in reversed(state.require_versions(subject, deleted=deleted)):
        if version.content.metadata and all(property_of(version.content, name) == value for name, value in wanted.items()):
            return version
    raise RegistryError(Code.SCHEMA_NOT_FOUND, f"No version of subject '{subject}' has this metadata.")


def incompatibilities(
    state: State, subject: str, content: Content, earlier: Sequence[Version], *, normalize: bool
) -> list[Incompatibility]:
    """Validate a new schema and compare it with earlier versions, as the subject's config requires. The versions must be ordered oldest
    first.
    """
    config = Config.of(state.config(subject))
    # Without validateNewSchemas, do as Confluent's releases 7.4 to 7.9 do: check only the defaults, and only when normalizing.
    is_validated = normalize if config.validate_new_schemas is None else config.validate_new_schemas
    if is_validated and (reason := violation(state, content, check_names=bool(config.validate_new_schemas))):
        raise invalid_schema(reason)
    group = [version for version in reversed(earlier) if config.group_of(version.content) == config.group_of(content)]
    parsed = ((version.version, parse(state, version.content)) for version in group)
    return check_compatibility(CompatibilityLevel(config.compatibility_level), parse(state, content), parsed, lenient=config.is_lenient)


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


def _completed(state: State, subject: str, content: Content) -> Content:
    versions = state.versions(subject)
    return Config.of(state.config(subject)).completed(content, versions[-1].content if versions else None)


def _assign_id(state: State, content: Content, requested: int | None) -> int:
    if requested is not None:
        for other in state.with_id(requested)[:1]:
            if not have_same_references(other.content, content) or find(state, [other], content, normalize=False) is None:
                raise RegistryError(Code.NOT_PERMITTED, f"The id {requested} belongs to a different schema in subject '{other.subject}'.")
        return requested
    if equal := state.with_digest(content.digest):
        return equal[0].id
    if state.max_id == NUMBER_MAX:
        raise RegistryError(Code.NOT_PERMITTED, "No more schema IDs are available. New schemas can only be added by importing them.")
    return state.max_id + 1


def _assign_guid(state: State, content: Content, schema_id: int, requested: str | None) -> str:
    if same_id := state.with_id(schema_id):
        return same_id[0].guid
    for other in state.with_guid(requested)[:1] if requested else ():
        if other.content != content:
            raise RegistryError(Code.NOT_PERMITTED, f"The GUID {requested} belongs to a different schema in subject '{other.subject}'.")
    return requested or content.digest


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
