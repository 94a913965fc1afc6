"""Expands Docker Compose variable references, such as ``$NAME`` and ``${NAME:-default}``."""

import re
from collections.abc import Callable, Mapping
from typing import Final

from kafkalab.engine.common.config import ConfigError

NESTING_MAX: Final = 20
LENGTH_MAX: Final = 1 << 20
_REFERENCE: Final = re.compile(r"\$(?:\$|(?P<bare>[A-Za-z_]\w*)|\{(?P<name>[A-Za-z_]\w*)(?:\}|(?P<colon>:?)(?P<sign>[-+?])))", re.ASCII)


def interpolate(text: str, known: Mapping[str, str], place: str, on_unset: Callable[[str], object]) -> str:
    """Expand the variable references in ``text``. Incomplete references and all other text are left unchanged.

    :param place: the location of the text, for error messages.
    :param on_unset: called for each variable that has neither a value nor a default. The callback receives the variable's name only for the
        ``${NAME}`` form, because a bare ``$NAME`` may actually be part of a password.
    :raises ConfigError: if a required variable is not set, or the result is too large.
    """
    closing = _closing_braces(text)

    def expand(start: int, end: int, depth: int) -> str:
        result = ""
        while match := _REFERENCE.search(text, start, end):
            result += text[start : match.start()]
            start = match.end()
            if not match["sign"]:
                result += simple_value(match)
            elif (brace := closing.get(match.start() + 1)) is None:
                result += match[0]
            elif depth < NESTING_MAX:
                result += conditional_value(match, brace, depth + 1)
                start = brace + 1
            else:
                raise ConfigError("", None, f"{place}: variables are nested more than {NESTING_MAX} levels deep.")
            if len(result) > LENGTH_MAX:
                raise ConfigError("", None, f"{place}: a value is longer than {LENGTH_MAX:,} characters after its variables are expanded.")
        return result + text[start:end]

    def simple_value(match: re.Match[str]) -> str:
        name = match["bare"] or match["name"]
        if name is None:
            return "$"
        if name not in known:
            on_unset(match["name"] or "a $NAME")
        return known.get(name, "")

    def conditional_value(match: re.Match[str], end: int, depth: int) -> str:
        name = match["name"]
        is_set = bool(known.get(name)) if match["colon"] else name in known
        if match["sign"] == "+":
            return expand(match.end(), end, depth) if is_set else ""
        if is_set:
            return known[name]
        word = expand(match.end(), end, depth)
        if match["sign"] == "?":
            raise ConfigError("", None, f"{place}: the variable {name} is required but not set. {word}".rstrip())
        return word

    return expand(0, len(text), 0)


def _closing_braces(text: str) -> dict[int, int]:
    """Map the position of each opening brace to the position of its closing brace."""
    closing, opened = {}, []
    for brace in re.finditer("[{}]", text):
        if brace[0] == "{":
            opened.append(brace.start())
        elif opened:
            closing[opened.pop()] = brace.start()
    return closing
