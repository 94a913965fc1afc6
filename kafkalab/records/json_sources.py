"""Parses JSON whose objects and arrays remember their text. Serializing them again would drop repeated names, and change escapes."""

import re
from collections.abc import Iterator
from typing import Any, Final

from kafkalab.records.exact_json import RepeatedNameError, read_json, read_json_at, write_json

_STRING_OR_BLANKS: Final = re.compile(r'("(?:[^"\\]++|\\.)*+")|[ \t\r\n]+')


class SourcedObject(dict[str, Any]):
    """A JSON object. As a dict, it has the last member of each name, and ``members`` has them all."""

    def __init__(self, members: list[tuple[str, Any]], source: str) -> None:
        super().__init__(members)
        self.members = members
        self.source = source

    def repeated_names(self) -> set[str]:
        seen: set[str] = set()
        repeated = set()
        for name, _ in self.members:
            if name in seen:
                repeated.add(name)
            seen.add(name)
        return repeated


class SourcedArray(list[Any]):
    def __init__(self, items: list[Any], source: str) -> None:
        super().__init__(items)
        self.source = source


def has_repeated_names(text: str) -> bool:
    """Whether any object in valid JSON has two members of one name."""
    try:
        read_json(text, allow_repeated_names=False)
    except RepeatedNameError:
        return True
    return False


def with_sources(data: Any, text: str, depth: int) -> Any:
    """Return the data that was parsed from ``text``, with sourced objects and arrays down to ``depth`` levels below it."""
    if not isinstance(data, dict | list):
        return data
    text = text.strip()
    if isinstance(data, dict):
        return SourcedObject(list(_parts(text, depth) if depth and data else data.items()), text)
    return SourcedArray([item for _, item in _parts(text, depth)] if depth and data else data, text)


def _parts(text: str, depth: int) -> Iterator[tuple[str, Any]]:
    """Yield the members of a valid object or array that is not empty. The items of an array have empty names."""
    name = ""
    # This is always the position of a bracket, a comma or a colon.
    at = 0
    while at < len(text) - 1:
        if text[0] == "{":
            name, at = read_json_at(text, at + 1)
        start = at + 1
        data, at = read_json_at(text, start)
        yield name, with_sources(data, text[start:at], depth - 1) if isinstance(data, dict | list) else data


def json_text(data: Any) -> str:
    """Return the data's own text if it has one, and otherwise serialize it."""
    return on_one_line(data.source) if isinstance(data, SourcedObject | SourcedArray) else write_json(data, compact=True)


def on_one_line(text: str) -> str:
    """Remove the whitespace between the tokens of JSON that spans several lines. That is the file's layout, and not part of a record."""
    return _STRING_OR_BLANKS.sub(r"\1", text) if "\n" in text or "\r" in text else text
