"""Finds passwords by their surroundings: in URLs, connection strings, settings, arguments and source lines.

Every repetition that can fail is bounded, so the patterns take linear time.
"""

import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.engine.common.secret_names import NAME_END_IN_TEXT, OPTION, PARTS

MASK: Final = "••••••"
_IN_URL: Final = r"""
    (?<=://) [^\s/:@]{0,200} : ([^\s/]{1,500}) @
  | (?<=:thin:) [^\s/@]{1,200} / ([^\s@]{1,500}) @
"""
_EMBEDDED: Final = re.compile(
    _IN_URL
    + rf"""
      | {NAME_END_IN_TEXT} \\?"? \s? [=:] \s?
        (?!null$|\[hidden]$)  # How Kafka logs a password that is absent, and one that is set.
        ("[^"\n]+"|'[^'\n]+'|\{{[^}}\n]{{1,2000}}\}}|[^\s&;,"']+)""",
    re.IGNORECASE | re.VERBOSE,
)

_DIRECTORY: Final = r"""(?<=pwd) \\?["']? \ ? [=:] \ ? \\?["']? (?:/|[a-z]:[\\/])"""
"""Matches after the name of the variable ``PWD``, whose value is a directory."""
# Each level of JSON in a JSON string doubles the backslashes.
_ESCAPED_QUOTE: Final = r"""\\{1,15}["']"""
# The closing quote is missing from a line that was cut.
_QUOTED: Final = rf"""[bfru@]? (?:
    "(?:"")? ((?:\\.|[^"\\\n])+) | '(?:'')? ((?:\\.|[^'\\\n])+) | `([^`\n]+) | {_ESCAPED_QUOTE} ((?:(?!{_ESCAPED_QUOTE}).)+)
)"""
_NO_VALUE: Final = r"""
    (?:null|none|nil|undefined|true|false|str|string|\[hidden]) (?![^\s,;)}])
  | [\w.]{1,100} [(\[] ["')]  # Code that fetches the value, such as os.environ["PASSWORD"].
  | \\{1,15}["']
"""
_PRINTED: Final = re.compile(
    rf"""{_IN_URL}
      | (?<=://) [^\s/:@]{{0,200}} : (?!\d+…) ([^\s/@…]{{1,500}}) …  # A URL that was cut in its password.
      | authorization \W{{1,6}} (?:bearer|basic) \ ([\w.~+/=-]+)
      | (?<![\w-]) {OPTION} \ (?: {_QUOTED} | ([^\s"'-] \S*) )
      | {NAME_END_IN_TEXT} (?!{_DIRECTORY}) (?:
            (?: ["'], | _config, | \( | :\ ?\w{{1,20}}\ ?= ) [ \t]{{0,40}} {_QUOTED}
          | (?:\\{{0,15}}["'])? \]? [ \t]{{0,40}} (?> := | => | ={{1,3}} | :(?!:) ) [ \t]{{0,40}}
            (?: {_QUOTED} | (?!{_NO_VALUE}) (\{{ [^}}\n]{{1,200}} \}} | [^\s&;,"']+) )
        )""",
    re.IGNORECASE | re.VERBOSE,
)
_HINTS: Final = ("://", ":thin:", "auth", *PARTS)
"""Each match of ``_PRINTED`` needs one of these."""
_FIELD_OPENING: Final = re.compile(r"""[=:] ?(["'])$""")
_NAME_LENGTH_MAX: Final = 80


class Span(NamedTuple):
    start: int
    end: int


def passwords_in(text: str) -> list[str]:
    """Return the passwords found in a config value, in order of appearance."""
    return [text[start:end] for start, end in merged(_spans(_EMBEDDED, text))]


def without_passwords(text: str) -> str:
    """Return a config value with every password masked."""
    return mask_spans(text, _spans(_EMBEDDED, text))


def printed_passwords(text: str) -> list[Span]:
    """Find the passwords in a program's output, command line or source code."""
    lowered = text.lower()
    return _spans(_PRINTED, text) if any(hint in lowered for hint in _HINTS) else []


def merged(spans: Iterable[Span]) -> list[Span]:
    """Sort spans, and join those that touch or overlap."""
    result: list[Span] = []
    for span in sorted(spans):
        if result and span.start <= result[-1].end:
            result[-1] = Span(result[-1].start, max(result[-1].end, span.end))
        else:
            result.append(span)
    return result


def mask_spans(text: str, spans: Iterable[Span]) -> str:
    kept = []
    position = 0
    for span in merged(spans):
        kept.append(text[position : span.start])
        position = span.end
    return MASK.join([*kept, text[position:]]) if kept else text


def _spans(pattern: re.Pattern[str], text: str) -> list[Span]:
    """Find the values, which may overlap: what looks like a value can end in the name of the next one."""
    spans: dict[Span, None] = {}
    position = 0
    while found := pattern.search(text, position):
        span = Span(*found.span(found.lastindex or 0))
        spans[span] = None
        # In "password": "my-secret", "user", the value is not the name of a second secret.
        opening = _FIELD_OPENING.search(text, found.start(), span.start)
        ends_field = opening is not None and text.startswith(f"{opening[1]},", span.end)
        position = span.end if ends_field else max(found.start() + 1, span.end - _NAME_LENGTH_MAX)
    return list(spans)
