"""Matches JSON Schema patterns in bounded time, and generates example strings for them.

Python's regex engine can backtrack for hours while holding the GIL, which freezes the UI.
"""

import math
import re
import string
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import chain, islice
from typing import Any, Final

import re2

from kafkalab.common.texts import translatable
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.schema import EXAMPLE_CHARACTERS_MAX, brief

REPETITIONS_MAX: Final = 100_000
"""Records are shown as not validated if a pattern that RE2 cannot compile requires more repetitions."""
LINEAR_STEPS_MAX: Final = 20_000_000
"""The work limit for an RE2 match, measured as the compiled pattern's size multiplied by the text length. At this limit, a match takes at
most half a second.
"""
_TOKEN: Final = re.compile(
    r"(?P<atom>\[(?:[^\]\\]|\\.)*+\]?|\\[pPxu]\{[^}]{0,60}\}|\\u[0-9a-fA-F]{4}|\\x[0-9a-fA-F]{2}|\\[pP].|\\.|\(\?[a-z]+\)"
    r"|\((?:\?(?:[a-z]*:|<?[=!]|P?<\w+>|>))?|.)(?P<count>(?:[*+?]|\{(?P<least>\d{1,9})(?P<comma>,(?P<most>\d{0,9}))?\})[?+]?)?",
    re.DOTALL,
)
_COMMON_CHARACTERS: Final = string.ascii_lowercase + string.ascii_uppercase + "1234567890" + string.punctuation + " \t\néÉ가あア中ЖжΩ😀"


def matches(pattern: str, text: str, timeout_s: float) -> bool:
    """Whether the pattern is found anywhere in the text.

    :raises TimeoutError: when the timeout expires.
    :raises FormatError: when the pattern is not a valid regular expression.
    """
    linear = _compile_linear(pattern)
    if linear is not None and linear.programsize * len(text) <= LINEAR_STEPS_MAX:
        return linear.search(text.encode(errors="replace")) is not None
    return _compile_backtracking(pattern).search(text, timeout=timeout_s, concurrent=True) is not None


@lru_cache(maxsize=256)
def _compile_linear(pattern: str) -> Any:
    """Compile a pattern with RE2, which matches in linear time but has no timeout.

    Returns None if the pattern uses syntax that RE2 does not support, such as lookaround or backreferences.
    """
    options = re2.Options()
    options.log_errors = False
    try:
        return re2.compile(pattern.encode(errors="replace"), options)
    except re2.error:
        return None


@lru_cache(maxsize=256)
def _compile_backtracking(pattern: str) -> Any:
    import regex

    if len(pattern) > REPETITIONS_MAX or _unrolled_size(pattern) > REPETITIONS_MAX:
        raise TimeoutError
    try:
        return regex.compile(pattern)
    except regex.error, ValueError, OverflowError:
        raise FormatError(
            translatable("The pattern {pattern} is not a valid regular expression.").format(pattern=brief(pattern, 60))
        ) from None


def _unrolled_size(pattern: str) -> int:
    """Return how large a pattern becomes when each repetition is expanded to its minimum count. The size matters because the ``regex``
    module does not apply a timeout to this expansion.
    """
    sizes = [0]
    for token in _TOKEN.finditer(pattern):
        if _opens_group(token["atom"]):
            sizes.append(0)
        else:
            size = sizes.pop() if token["atom"] == ")" and len(sizes) > 1 else 1
            sizes[-1] += size * max(1, int(token["least"] or 1))
    return sum(sizes)


def _opens_group(atom: str) -> bool:
    return atom.startswith("(") and not atom.endswith(")")


def texts_for(pattern: str, length_min: int, variant: int, tick: Callable[[], None]) -> Iterator[str]:
    """Yield strings that are likely to match the pattern. Each ``variant`` gives different strings.

    Lookaround assertions are not evaluated. Instead, several different characters are tried, to improve the chance of satisfying the
    assertions.
    """
    for choice in range(variant, variant + 6):
        shortest = _TextGenerator(pattern, choice, 0, tick).text()
        longer = _TextGenerator(pattern, choice, max(1, length_min - len(shortest)), tick).text()
        yield from (shortest or longer, longer, shortest.ljust(length_min, "a"), shortest.rjust(length_min, "a"))
        yield from (_TextGenerator(pattern, choice, extra, tick).text() for extra in (8, 16))


class _TextGenerator:
    """Generates text that matches a regular expression. Each quantifier gets its minimum number of repetitions. Optional repetitions are
    then used to make the text ``extra`` characters longer.
    """

    def __init__(self, pattern: str, choice: int, extra: int, tick: Callable[[], None]) -> None:
        self._tokens, self._choice, self._extra, self._tick = _TOKEN.finditer(pattern), choice, extra, tick
        self._captured: list[str] = []
        self._wants_variety = "(?=" in pattern

    def text(self) -> str:
        return self._group()[0]

    def _group(self) -> tuple[str, re.Match[str] | None]:
        """Generate text that matches one of the alternatives in the current regex group. Returns the text and the token that closes the
        group, including any quantifier.
        """
        alternatives, closing = [""], None
        for token in self._tokens:
            self._tick()
            atom = token["atom"]
            if atom == ")":
                closing = token
                break
            if atom == "|":
                alternatives.append("")
            elif _opens_group(atom):
                alternatives[-1] += self._bracketed(atom)
            elif re.fullmatch(r"\\[1-9]", atom):
                alternatives[-1] += "".join(self._captured[int(atom[1]) - 1 :][:1])
            elif not re.fullmatch(r"[$^]|\\[AbBzZ]|\(.*\)", atom):
                alternatives[-1] += self._characters(atom, self._count(token, 1))
            alternatives[-1] = alternatives[-1][: EXAMPLE_CHARACTERS_MAX + 1]
        return alternatives[self._choice % len(alternatives)], closing

    def _bracketed(self, opening: str) -> str:
        extra, place = self._extra, len(self._captured)
        if is_captured := opening == "(" or opening[-1] == ">":
            self._captured.append("")
        text, closing = self._group()
        if is_captured:
            self._captured[place] = text
        count = 0 if opening[-1] in "=!" or closing is None else self._count(closing, len(text))
        if not count:
            self._extra = extra
        return text * count

    def _count(self, token: re.Match[str], length: int) -> int:
        least, most = {"": (1, 1), "?": (0, 1), "*": (0, math.inf), "+": (1, math.inf)}.get((token["count"] or "")[:1]) or (
            int(token["least"]),
            int(token["most"]) if token["most"] else math.inf if token["comma"] else int(token["least"]),
        )
        more = int(max(0, min(most - least, math.ceil(self._extra / length)))) if length else 0
        self._extra -= more * length
        return min(least + more, EXAMPLE_CHARACTERS_MAX // max(1, length) + 1)

    def _characters(self, atom: str, count: int) -> str:
        allowed = _allowed_by(atom) if atom[0] in "[\\." else atom
        if self._wants_variety:
            # Use a mix of characters. Password patterns often use lookahead to require lowercase and uppercase letters, digits and symbols.
            kinds = "".join(character for character in "aA1!@#_-" if character in allowed) or allowed
            return (kinds * count)[:count]
        return allowed[self._choice % len(allowed)] * count


@lru_cache(maxsize=1024)
def _allowed_by(atom: str) -> str:
    """Return sample characters that match a character class or escape sequence."""
    escaped = (chr(int(code, 16)) for code in re.findall(r"\\[ux]\{?([0-9a-fA-F]{2,4})", atom))
    tried = dict.fromkeys(chain(_COMMON_CHARACTERS, islice(escaped, 20), atom[:100]))
    return "".join(character for character in tried if matches(atom, character, 1)) or "a"
