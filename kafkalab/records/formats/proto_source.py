"""Prepares ``.proto`` source for protoc. This is needed because protoc is stricter than a schema registry and requires every import to be
available.
"""

import re
from array import array
from collections.abc import Mapping
from typing import Final, NamedTuple

MAP_ENTRY_STAND_IN: Final = "no_standard_descriptor_accessor"
"""A substitute for the ``map_entry`` option. Schema registries represent maps as messages with that option, but protoc rejects it in source
files. The substitute has no effect on the encoding.
"""

_TOKEN: Final = re.compile(r"""//[^\n]*|/\*.*?(?:\*/|\Z)|("(?:[^"\\\n]|\\.)*+"?|'(?:[^'\\\n]|\\.)*+'?|[\w.]+|\S)""", re.DOTALL)
_ENCODING_OPTION: Final = re.compile(r"packed|allow_alias|map_entry|json_name|default|message_set_wire_format|features(\.\w+)?")
"""Options that affect the binary encoding or the JSON mapping."""
_NAME_PART: Final = re.compile(r"[\w.]+|[()]")
_QUOTES: Final = ('"', "'")
_BEFORE_STATEMENT: Final = ("", ";", "{", "}")


class _Import(NamedTuple):
    name: str
    modifier: str
    first: int
    last: int


class ProtoSource:
    """A tokenized ``.proto`` file. Malformed source is left unchanged, so that protoc reports the error."""

    def __init__(self, text: str) -> None:
        self._text = re.sub(r"\r\n?", "\n", text)
        self._starts = array("L")
        self._tokens: list[str] = []
        for found in _TOKEN.finditer(self._text):
            if found[1]:
                self._starts.append(found.start())
                self._tokens.append(found[1])
        self._imports = [parsed_import for at in self._statements("import") if (parsed_import := self._import_at(at))]

    @property
    def imports(self) -> list[str]:
        return [imported.name for imported in self._imports]

    def imports_with(self, modifier: str) -> list[str]:
        """Return the imports that have the given modifier (``public``, ``weak`` or ``option``)."""
        return [imported.name for imported in self._imports if imported.modifier == modifier]

    def longest_name(self) -> int:
        """Return the length of the longest identifier. Each part of a dotted name is measured separately."""
        return max((len(name) for token in set(self._tokens) if not token.startswith(_QUOTES) for name in token.split(".")), default=0)

    def count_assignments(self) -> int:
        """Count the equals signs. Each field, enum value and option has one."""
        return self._tokens.count("=")

    def count_ranges(self) -> int:
        """Count the numbers and ranges in all ``reserved`` and ``extensions`` statements."""
        count, is_inside = 0, False
        for at, token in enumerate(self._tokens):
            is_start = token in ("reserved", "extensions")
            is_inside = is_start or (is_inside and token != ";")
            count += is_inside and (is_start or token == ",") and self._token(at + 1).lstrip("-")[:1] in "0123456789"
        return count

    def for_protoc(self, files: Mapping[str, str], *, is_bare: bool) -> str:
        """Rewrite the source for protoc, preserving line numbers. ``files`` maps imports to their new names. Imports that are not in
        ``files`` are dropped.

        If ``is_bare`` is True, services are removed, as are any options meant for other tools. All imports are also made public.
        """
        changes = self._tokens_to_remove(files) if is_bare else {}
        listed = set()
        for name, modifier, first, last in self._imports:
            changes |= dict.fromkeys(range(first, last + 1), "")
            if name in files and files[name] not in listed and not (is_bare and modifier == "option"):
                listed.add(files[name])
                changes[first] = f'import {"public" if is_bare else modifier} "{files[name]}";'
        changes |= {at + 1: MAP_ENTRY_STAND_IN for at in self._statements("option") if self._token(at + 1) == "map_entry"}
        pieces: list[str] = []
        done = 0
        for at in sorted(changes):
            pieces += self._text[done : self._starts[at]], changes[at]
            done = self._starts[at] + len(self._tokens[at])
        return "".join(pieces) + self._text[done:]

    def _token(self, at: int) -> str:
        return self._tokens[at] if 0 <= at < len(self._tokens) else ""

    def _statements(self, keyword: str) -> list[int]:
        return [at for at, token in enumerate(self._tokens) if token == keyword and self._token(at - 1) in _BEFORE_STATEMENT]

    def _import_at(self, first: int) -> _Import | None:
        modifier = self._token(first + 1) if self._token(first + 1) in ("public", "weak", "option") else ""
        last = start = first + 1 + bool(modifier)
        while self._token(last).startswith(_QUOTES):
            last += 1
        if last == start or self._token(last) != ";":
            return None
        return _Import("".join(token[1:-1] for token in self._tokens[start:last]), modifier, first, last)

    def _skip_braces(self, opening: int) -> int:
        """Return the index of the token after the matching closing brace, or an index past the end if the brace is unmatched."""
        depth = 0
        for place in range(opening, len(self._tokens)):
            depth += {"{": 1, "}": -1}.get(self._tokens[place], 0)
            if depth == 0:
                return place + 1
        return len(self._tokens) + 1

    def _skip_option(self, at: int) -> int:
        """Return the index of the token after ``name = value``. If the option is malformed, return the index of the first unexpected
        token.
        """
        # The parts of a name are separated by dots or parentheses.
        while _NAME_PART.fullmatch(self._token(at)):
            at += 1
            if self._token(at - 1)[-1] not in "(." and not self._token(at).startswith((")", ".")):
                break
        if self._token(at) != "=":
            return at
        at += 2 if self._token(at + 1) in ("-", "+") else 1
        if self._token(at) == "{":
            return self._skip_braces(at)
        if not self._token(at).startswith(_QUOTES):
            # The sign of an exponent is a separate token.
            return at + (3 if self._token(at + 1) in ("-", "+") else 1)
        while self._token(at).startswith(_QUOTES):
            at += 1
        return at

    def _tokens_to_remove(self, files: Mapping[str, str]) -> dict[int, str]:
        """Select the tokens to remove: services, irrelevant options, and extensions that may depend on a missing import.

        Returns the removals in the form ``{token index: ""}``.
        """
        lacks_imports = any(name not in files for name in self.imports)
        dropped: list[int] = []
        at = 0
        while at < len(self._tokens):
            token, end = self._tokens[at], at + 1
            is_statement = self._token(at - 1) in _BEFORE_STATEMENT
            if is_statement and (token == "service" or (token == "extend" and lacks_imports)) and self._token(at + 2) == "{":
                end = self._skip_braces(at + 2)
                dropped += range(at, end) if end <= len(self._tokens) else ()
            elif is_statement and token == "option":
                end = self._skip_option(at + 1)
                if self._token(end) == ";" and not _ENCODING_OPTION.fullmatch(self._token(at + 1)):
                    dropped += range(at, end + 1)
            elif token == "[":
                end, idle = self._unused_options_in_list(at)
                dropped += idle
            at = end
        return dict.fromkeys(dropped, "")

    def _unused_options_in_list(self, opening: int) -> tuple[int, list[int]]:
        """Return the end index of a field's option list, and the indexes of the tokens to remove from that list."""
        idle: list[int] = []
        is_any_kept, end = False, opening
        while end == opening or self._token(end) == ",":
            first = end + 1
            end = self._skip_option(first)
            is_kept = _ENCODING_OPTION.fullmatch(self._token(first)) is not None
            if first > opening + 1 and not (is_kept and is_any_kept):
                idle.append(first - 1)
            if not is_kept:
                idle += range(first, end)
            is_any_kept |= is_kept
        if self._token(end) != "]":
            return end, []
        return end, idle if is_any_kept else list(range(opening, end + 1))
