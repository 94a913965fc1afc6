"""Detects misspelled field names in outgoing messages. The encoder would otherwise ignore those fields silently.

The check needs an extra pass over all keys, so it runs only in tests and the simulator.
"""

from collections.abc import Callable, Mapping
from typing import Any

from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.protocol.compiler import Writer
from kafkalab.engine.protocol.layout import FieldLayout, Schema, layout_of_schema


class UnknownKey(AssertionError):
    """Raised when an outgoing message contains a key that does not exist in any version of its schema."""


class _KeyChecker:
    """Checks the keys of one nested structure in a message. Each key is looked up in the schemas only once."""

    def __init__(self, field_at: Callable[[tuple[str, ...]], FieldLayout], path: tuple[str, ...]) -> None:
        self._field_at = field_at
        self._path = path
        self._plain_keys: set[str] = set()
        self._nested: dict[str, tuple[_KeyChecker, bool]] = {}
        """For each field that holds a nested structure, stores the checker for that structure and whether the field is an array."""

    def check(self, body: Mapping[str, Any]) -> None:
        for key in body:
            if key in self._plain_keys:
                continue
            if key not in self._nested:
                self._look_up(key)
            if key in self._nested and (value := body[key]):
                checker, is_array = self._nested[key]
                for structure in value if is_array else (value,):
                    checker.check(structure)

    def _look_up(self, key: str) -> None:
        path = (*self._path, key)
        declared = self._field_at(path)
        if declared.message is None:
            self._plain_keys.add(key)
        else:
            self._nested[key] = _KeyChecker(self._field_at, path), declared.is_array


def rejecting_unknown_keys(write: Writer, schema_of: Callable[[int, int], Schema], api_key: int, version: int) -> Writer:
    """Wrap a message encoder so that an unknown field name raises :class:`UnknownKey` before anything is written."""
    spec = API_SPECS[api_key]

    def field_at(path: tuple[str, ...]) -> FieldLayout:
        # Each schema takes milliseconds to load, so try the most likely versions first. Start with the version in use, followed by the
        # oldest and the newest versions.
        for candidate in (version, spec.min_version, *range(spec.max_version, spec.oldest_version - 1, -1)):
            if (found := _find(layout_of_schema(schema_of(api_key, candidate)).fields, path)) is not None:
                return found
        raise UnknownKey(f"no version of {schema_of(api_key, version).__name__} has the field {'.'.join(path)}")

    root = _KeyChecker(field_at, ())

    def check_and_write(out: list[Any], body: Mapping[str, Any]) -> None:
        root.check(body)
        write(out, body)

    return check_and_write


def _find(declared: tuple[FieldLayout, ...], path: tuple[str, ...]) -> FieldLayout | None:
    found = next((field for field in declared if field.name == path[0]), None)
    if found is None or len(path) == 1:
        return found
    return None if found.message is None else _find(found.message.fields, path[1:])
