"""Reads and changes configs and modes. A subject of None stands for the whole registry. All functions raise :class:`RegistryError`."""

from http import HTTPStatus

from kafkalab.registry.entries import LEVEL_FIELD, MODES, Json, subject_entry, without_nulls
from kafkalab.registry.errors import Code, RegistryError
from kafkalab.registry.schemas import CompatibilityLevel
from kafkalab.registry.state import State
from kafkalab.registry.store import Store
from kafkalab.registry.subjects import check_subject, check_writable


def get_config(state: State, subject: str | None, *, inherited: bool) -> Json:
    """Return the config set on a subject. If ``inherited`` is true, return the config that applies to the subject instead."""
    if inherited or subject is None:
        return state.config(subject)
    if (config := state.configs.get(subject)) is None:
        raise RegistryError(Code.NO_SUBJECT_CONFIG, f"Subject '{subject}' does not have its own compatibility level.")
    return config


def set_config(store: Store, subject: str | None, request: Json) -> None:
    """Update the fields given in a request, and remove those that are null. The field for the compatibility level is named
    ``compatibility`` in the request, but has a different name in the stored config.
    """
    check_subject(subject)
    changes = dict(request)
    if "compatibility" in changes:
        changes[LEVEL_FIELD] = changes.pop("compatibility")
    if changes.get(LEVEL_FIELD) is not None:
        level = changes[LEVEL_FIELD] = str(changes[LEVEL_FIELD]).upper()
        if level not in list(CompatibilityLevel):
            raise RegistryError(Code.INVALID_LEVEL, f"Invalid compatibility level. Use one of {', '.join(CompatibilityLevel)}.")
    if not isinstance(changes.get("normalize"), bool | None):
        raise RegistryError(HTTPStatus.UNPROCESSABLE_ENTITY, "The field 'normalize' must be true or false.")
    with store.change() as (state, entries):
        check_writable(state, subject)
        entries.append(subject_entry("CONFIG", subject, without_nulls(state.configs.get(subject, {}) | changes)))


def delete_config(store: Store, subject: str | None) -> Json:
    """Remove a config, and return its previous contents."""
    with store.change() as (state, entries):
        if subject is not None and subject not in state.configs:
            raise RegistryError(Code.SUBJECT_NOT_FOUND, f"Subject '{subject}' does not have its own config.")
        check_writable(state, subject)
        entries.append(subject_entry("CONFIG", subject, None))
        return get_config(state, subject, inherited=False)


def get_mode(state: State, subject: str | None, *, inherited: bool) -> str:
    """Return a subject's mode. Raise an error if the subject has no explicit mode and ``inherited`` is false."""
    if not inherited and subject is not None and subject not in state.modes:
        raise RegistryError(Code.NO_SUBJECT_MODE, f"Subject '{subject}' does not have its own mode.")
    return state.mode(subject)


def set_mode(store: Store, subject: str | None, mode: str, *, force: bool) -> None:
    """Set the mode for a subject or for the whole registry. Switching to IMPORT mode requires ``force`` if that subject or registry already
    has schemas.
    """
    check_subject(subject)
    if mode not in MODES:
        raise RegistryError(Code.INVALID_MODE, f"Invalid mode. Use one of {', '.join(MODES)}.")
    with store.change() as (state, entries):
        if mode == "IMPORT" != state.mode(subject) and not force and (state.subjects() if subject is None else state.versions(subject)):
            raise RegistryError(
                Code.NOT_PERMITTED, "Cannot enter IMPORT mode, because schemas already exist. Set force=true to import anyway."
            )
        entries.append(subject_entry("MODE", subject, {"mode": mode}))


def delete_mode(store: Store, subject: str | None, *, recursive: bool = False) -> str:
    """Delete a subject's mode or the global mode, and return the previous value.

    :param recursive: whether deleting the global mode also deletes the mode of every subject.
    """
    with store.change() as (state, entries):
        if subject is not None and subject not in state.modes:
            raise RegistryError(Code.SUBJECT_NOT_FOUND, f"Subject '{subject}' does not have its own mode.")
        scopes = dict.fromkeys([None, *state.modes]) if recursive and subject is None else [subject]
        entries += (subject_entry("MODE", scope, None) for scope in scopes)
        return state.mode(subject)
