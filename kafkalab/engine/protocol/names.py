"""Looks up APIs and errors by user-supplied name."""

import difflib
from collections.abc import Iterable

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey


class UnknownName(ValueError):
    """Raised for an unknown API or error name. The message suggests the closest match."""


def api_named(name: str | int) -> ApiKey:
    """Look up an API by key or name. ``OffsetCommit``, ``offset-commit`` and ``OFFSET_COMMIT`` are equivalent.

    :raises UnknownName: if there is no such API.
    """
    for spec in API_SPECS.values():
        if _plain(name) in (_plain(spec.name), str(int(spec.key))):
            return spec.key
    near = nearest(name, (spec.name for spec in API_SPECS.values()))
    raise UnknownName(translatable("Unknown API '{name}'. Did you mean {nearest}?").format(name=name, nearest=near))


def error_named(name: str | int, usual: Iterable[Errors] = Errors) -> Errors:
    """Look up an error by code or name.

    :param usual: the errors to consider when suggesting a correction for an unknown name.
    :raises UnknownName: when there is no such error.
    """
    for error in Errors:
        if _plain(name) in (_plain(error.name), str(int(error))):
            return error
    near = nearest(name, (error.name for error in usual))
    raise UnknownName(translatable("Unknown error name '{name}'. Did you mean {nearest}?").format(name=name, nearest=near))


def nearest(name: object, choices: Iterable[str]) -> str:
    """Return the choice most similar to ``name``. Ties go to the first choice."""
    typed = _plain(name)
    return max(choices, key=lambda choice: difflib.SequenceMatcher(None, typed, _plain(choice)).ratio())


def _plain(name: object) -> str:
    text = str(name).strip().lower()
    return text if text.removeprefix("-").isdecimal() else text.translate(str.maketrans("", "", "_- "))
