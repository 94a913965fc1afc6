"""Loads and merges the YAML documents in Compose files.

Values are built directly from parser events, because PyYAML's loaders behave differently from Compose. The loaders read ``yes`` as a
boolean and ``22:22`` as a number, and reject duplicate anchors. This module returns every scalar as a string or None.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import yaml

from kafkalab.cluster.containers.compose.scalars import Unquoted
from kafkalab.cluster.containers.env_file import read_text
from kafkalab.common.texts import joined
from kafkalab.engine.common.config import ConfigError

DEPTH_MAX: Final = 50
MERGED_KEYS_MAX: Final = 200_000
_NULLS: Final = ("", "~", "null", "Null", "NULL")
_STRING_TAG: Final = "tag:yaml.org,2002:str"


class ComposeError(ConfigError):
    """A Compose file is invalid, or describes a cluster that cannot be started."""

    def __init__(self, message: str) -> None:
        super().__init__("", None, message)


@dataclass(frozen=True, slots=True)
class Override:
    """A value tagged ``!override`` or ``!reset``. Such a value is not merged; it replaces the value from earlier files."""

    value: object


def load_document(path: Path) -> dict[str, object]:
    """Return the top-level mapping of a Compose file.

    :raises ConfigError: if the file cannot be read or is not a YAML mapping.
    """
    # Prefer libyaml, which accepts tabs in the same places as Compose.
    events = yaml.parse(read_text(path), yaml.CSafeLoader if yaml.__with_libyaml__ else yaml.SafeLoader)
    try:
        first = next((event for event in events if isinstance(event, yaml.NodeEvent)), None)
        document = None if first is None else _Builder(path, events).build(first, 0)
        for event in events:
            if isinstance(event, yaml.CollectionStartEvent):
                raise ComposeError(f"{path} contains several YAML documents. Put each document in its own file.")
    except yaml.MarkedYAMLError as e:
        # Report only the line number, because the line may contain a password.
        line_number = e.problem_mark.line + 1 if e.problem_mark else 1
        raise ComposeError(joined([f"{path}, line {line_number}: invalid YAML", e.problem], ": ")) from None
    except yaml.YAMLError, UnicodeError:
        raise ComposeError(f"{path} is not a YAML file: it contains control characters.") from None
    if not isinstance(document, dict | None):
        raise ComposeError(f"{path} is not a Compose file: it has no 'services' section.")
    return document or {}


class _Builder:
    """Builds Python values from YAML parser events. An alias refers to the same object as its anchor rather than to a copy, so aliases
    cannot exhaust memory.
    """

    def __init__(self, path: Path, events: Iterator[Any]) -> None:
        self._path = path
        self._events = events
        self._anchors: dict[str | None, object] = {}
        self._merged_keys = 0

    def build(self, event: Any, depth: int) -> object:
        """Build the YAML value whose first parser event is ``event``."""
        if depth > DEPTH_MAX:
            raise self._error(event, f"values are nested more than {DEPTH_MAX} levels deep")
        if isinstance(event, yaml.AliasEvent):
            if event.anchor not in self._anchors:
                raise self._error(event, f"the anchor {event.anchor} is not defined")
            return self._anchors[event.anchor]
        value: object
        if isinstance(event, yaml.ScalarEvent):
            if event.style or event.tag == _STRING_TAG:
                value = event.value
            else:
                value = None if event.value in _NULLS else Unquoted(event.value)
        else:
            items = []
            while not isinstance(child := next(self._events), yaml.CollectionEndEvent):
                items.append(self.build(child, depth + 1))
            value = items if isinstance(event, yaml.SequenceStartEvent) else self._mapping(event, items)
        if event.tag in ("!override", "!reset"):
            value = Override(value if event.tag == "!override" else None)
        self._anchors[event.anchor] = value
        return value

    def _mapping(self, event: Any, items: list[object]) -> dict[str, object]:
        own: dict[str, object] = {}
        inherited: dict[str, object] = {}
        for key, value in zip(items[::2], items[1::2], strict=True):
            if not isinstance(key, str):
                raise self._error(event, "a key is not a string. If this file is a template, render it first")
            if key != "<<":
                own[str(key)] = value
                continue
            for source in reversed(as_list(value)):
                if not isinstance(source, dict):
                    raise self._error(event, "<< can only merge mappings")
                self._merged_keys += len(source) + 1
                if self._merged_keys > MERGED_KEYS_MAX:
                    raise self._error(event, f"more than {MERGED_KEYS_MAX:,} keys are merged")
                inherited |= source
        return inherited | own

    def _error(self, event: Any, reason: str) -> ComposeError:
        return ComposeError(f"{self._path}, line {event.start_mark.line + 1}: {reason}.")


def untagged(value: object) -> object:
    """Return the value without its ``!override`` or ``!reset`` tag."""
    return value.value if isinstance(value, Override) else value


def as_list(value: object) -> list[object]:
    """Normalize a field's value to a list. The field may hold a list or a single value, or may be missing."""
    return value if isinstance(value, list) else [] if value is None else [value]


def as_mapping(value: object) -> Mapping[str, object]:
    """Return the value if it is a mapping. Otherwise, return an empty mapping."""
    return value if isinstance(value, dict) else {}
