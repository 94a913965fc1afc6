"""Masks the secrets in telemetry and reports, just before they are printed or saved where people share them."""

from dataclasses import fields, is_dataclass, replace
from functools import cache
from operator import is_
from typing import Any, Final, cast

from kafkalab.analysis.telemetry.secret_marks import Printed, marked_values
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.texts import edited

FREE_TEXT_FIELDS: Final = frozenset(
    {
        *("text", "message", "wrapper", "source", "output", "verify_output", "rerun"),
        *("title", "detail", "explanation", "advice", "problem", "cause", "failure", "error"),
        *("clue", "status_reason", "lines", "note"),
    }
)
"""The fields that can quote a program. Names and ids are left alone, because other data refers to them."""


def masked[T](value: T, secrets: KnownSecrets) -> T:
    """Mask the free text and commands in nested dataclasses and tuples. Return the same object if it has no secret.

    Marked values are added to ``secrets``, so that later calls mask them too.
    """
    add_marked(value, secrets)
    return cast("T", _masked(value, "", secrets))


def add_marked(value: object, secrets: KnownSecrets) -> None:
    """Add the values that runners have marked in nested dataclasses and tuples."""
    if isinstance(value, Printed):
        for secret in marked_values(value):
            secrets.add(secret)
    elif isinstance(value, tuple | list):
        for item in value:
            add_marked(item, secrets)
    else:
        kind: type = type(value)
        for name in _field_names(kind):
            add_marked(getattr(value, name), secrets)


def _masked(value: Any, field: str, secrets: KnownSecrets) -> Any:
    if isinstance(value, str):
        text = edited(value, secrets.mask) if field in FREE_TEXT_FIELDS else value
        return value if text == value else text
    kind: type = type(value)
    if kind in (tuple, list):
        if field == "secret_marks":
            return ()
        items = secrets.mask_command(value) if field == "command" else [_masked(item, field, secrets) for item in value]
        return value if all(map(is_, items, value, strict=True)) else kind(items)
    changes = {}
    for name in _field_names(kind):
        before = getattr(value, name)
        if (after := _masked(before, name, secrets)) is not before:
            changes[name] = after
    if not changes:
        return value
    return value._replace(**changes) if hasattr(value, "_replace") else replace(value, **changes)


@cache
def _field_names(kind: type) -> tuple[str, ...]:
    if is_dataclass(kind):
        return tuple(field.name for field in fields(kind))
    return getattr(kind, "_fields", ())
