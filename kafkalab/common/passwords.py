"""Finds passwords by their surroundings: in URLs, connection strings, settings, arguments and source lines.

If the end of a value is in doubt, too much is taken. Every repetition that can fail is bounded, or ends before the next match can start,
so the search takes linear time.
"""

import re
import string
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import pairwise
from typing import Final, NamedTuple

from kafkalab.common.secret_names import NAME_END_IN_TEXT, OPTION, PARTS, is_password_option, is_secret_variable

MASK: Final = "••••••"
_DIRECTORY: Final = r"""(?<=pwd) \\?["']? \ ? [=:] \ ? \\?["']? (?:/|[a-z]:[\\/])"""
"""Matches after the name of the variable ``PWD``, whose value is a directory."""
# Each level of JSON in a JSON string doubles the backslashes.
_ESCAPED_QUOTE: Final = r"""\\{1,15}["']"""
# The closing quote is missing from a line that was cut. SQL and YAML double a quote in a value, and a shell has two ways to escape it.
_QUOTED: Final = rf"""[bfru@]? (?:
    "(?:"")? ((?:\\.|[^"\\\n]|""?(?=\w))+)
  | '(?:'')? ((?:\\.|[^'\\\n]|'"'"'|'\\''|''?(?=\w))+)
  | `([^`\n]+)
  | {_ESCAPED_QUOTE} ((?:(?!{_ESCAPED_QUOTE}).)+)
)"""
_NO_VALUE: Final = rf"""
    (?:null|none|nil|undefined|true|false|str|string|\[hidden]|{MASK})
    (?= [,;]?(?:\s|$) | [,;][\w.-]{{1,60}}[=:] | [)}}]{{1,8}}(?![\w)}}]))
  | [\w.]{{1,100}} [(\[] (?: ["'] [^"'\n]{{0,100}} ["'] | \)(?!\w) )  # Code that fetches the value, such as os.environ["PASSWORD"].
  | \\{{0,15}}["']
"""
_PASSWORD: Final = re.compile(
    rf"""(?<=://) [^\s/:]{{0,200}} : ([^\s/]+) @
      | (?<=://) [^\s/:@\[]{{0,200}} : (?!\d*/) ((?:(?!://)[^\s@"'])+) @  # Base64 has slashes.
      | (?<=://) [^\s/:@]{{0,200}} : (?!\d+…) ([^\s/@…]+) …  # A URL that was cut in its password.
      | (?<=:thin:) [^\s/@]{{1,200}} / ([^\s@]{{1,500}}) @
      | (?<=[?&;]) (?:sig|signature|x-amz-signature|x-goog-signature) = ([^\s&;"']+)  # A signed URL grants access by itself.
      | (?<=://) (?:hooks\.slack\.com/\w{{1,20}} | discord(?:app)?\.com/api/webhooks) / ([\w/-]+)
      | (?<![\w-]) (?:-u|--user) [ =] ["']? [^\s:"']{{1,200}} : (?!\d+(?!\S)) ([^\s"']+)  # As for curl. Docker's is a user and a group ID.
      | authorization \W{{1,6}} (?:bearer|basic|token) \ ([^\s"'\\,;]+)
      | (?<![\w-]) {OPTION} [ \t]{{1,40}} (?: {_QUOTED} | (?!--|-\w?(?!\S)) ([^\s"'] \S*) )
      | (?P<name>{NAME_END_IN_TEXT}) (?!{_DIRECTORY}) (?:
            (?: ["'], | _config, | \( | :\ ?\w{{1,20}}\ ?= ) [ \t]{{0,40}} {_QUOTED}
          | (?:\\{{0,15}}["'])? \]? [ \t]{{0,40}} (?> := | => | ={{1,3}} | :(?!:) ) [ \t]{{0,40}}
            (?: {_QUOTED} | (?!{_NO_VALUE}) (?P<bare> \{{ [^}}\n]{{1,2000}} \}} | (?=\S) ) )
        )""",
    re.IGNORECASE | re.VERBOSE,
)
_HINTS: Final = ("://", ":thin:", "auth", "sig", "-u", *PARTS)
"""Each match of ``_PASSWORD`` needs one of these."""
_FIELD_OPENING: Final = re.compile(r"""[=:] ?(["'])$""")
_NAME_LENGTH_MAX: Final = 80
_NAME_CHARACTERS: Final = f"{string.ascii_letters}{string.digits}._-"
_MAY_HAVE_SPACES: Final = ("password", "passwd", "passphrase", "pwd", "secret")
_SEPARATORS: Final = {"?": "&", "&": "&", ";": ";", ",": ","}
"""For the character before a name, what separates the fields of that list."""
_ASSIGNMENT: Final = re.compile(r"(?<![\w.-])([\w.-]+)=(?!(?:true|false)(?:,|$))(?=.)", re.IGNORECASE)
_USER_AND_PASSWORD: Final = re.compile(r"[^:]+:(?!\d+$|//)(.+)")
_ATTACHED_PASSWORD: Final = re.compile(r"-p(?![a-z_=.-]*$|[\d:.=]*$|[a-z-]*=)(.{6,})")
"""As for mysql. It is neither an option such as ``-profile``, nor a port."""
_PLACEHOLDER: Final = re.compile(r"…\]?|<Delegation")
"""Stands for the user's password in the commands and configs that KafkaLab's own advice shows. The usage error of Kafka's
ACL tool has ``--delegation-token <Delegation Token ID>``.
"""
_SCRIPT_OPTIONS: Final = ("-c", "-lc", "/c")


class Span(NamedTuple):
    start: int
    end: int


def find_passwords(text: str) -> list[Span]:
    """Find the passwords in a text. They may overlap: what looks like a value can end in the name of the next one."""
    lowered = text.lower()
    if not any(hint in lowered for hint in _HINTS):
        return []
    spans: dict[Span, None] = {}
    position = 0
    while found := _PASSWORD.search(text, position):
        span = Span(*found.span(found.lastindex or 0))
        if found.lastgroup == "bare":
            span = Span(span.start, _end_of_bare_value(found))
        if span.start < span.end and not _PLACEHOLDER.fullmatch(text, span.start, span.end):
            spans[span] = None
        # In "password": "my-secret", "user", the value is not the name of a second secret.
        opening = _FIELD_OPENING.search(text, found.start(), span.start)
        ends_field = opening is not None and text.startswith(f"{opening[1]},", span.end)
        position = span.end if ends_field else max(found.start() + 1, span.end - _NAME_LENGTH_MAX)
    return list(spans)


def find_in_arguments(command: Sequence[str]) -> Iterator[list[Span]]:
    """Yield, for each word of a command, the value that an option or an assignment marks as secret. It extends to the end of the word."""
    for previous, word in pairwise(("", *command)):
        if is_password_option(previous) and not re.fullmatch(r"--.*|-\w?", word):
            yield [Span(0, len(word))]
        elif found := (_USER_AND_PASSWORD if previous in ("-u", "--user") else _ATTACHED_PASSWORD).fullmatch(word):
            yield [Span(*found.span(1))]
        elif previous in _SCRIPT_OPTIONS and " " in word:
            yield []
        else:
            secret = next((each for each in _ASSIGNMENT.finditer(word) if _names_secret(each[1])), None)
            yield [] if secret is None else [Span(secret.end(), len(word))]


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


def _names_secret(name: str) -> bool:
    return is_password_option(name) if name.startswith("-") else is_secret_variable(name)


def _end_of_bare_value(found: re.Match[str]) -> int:
    """Return where a value without quotes ends. A comma, a semicolon or ``&`` is part of it, unless its name follows the same one."""
    text = found.string
    start, end = found.span("name")
    before = text[max(0, start - _NAME_LENGTH_MAX) : end]
    lead = before.rstrip(_NAME_CHARACTERS)
    name = before[len(lead) :]
    separator = _SEPARATORS.get(lead[-1:], "")
    has_spaces = name.lower().endswith(_MAY_HAVE_SPACES) and not name.startswith("-") and separator != "&"
    ending = _value_ending(separator, has_spaces=has_spaces).search(text, found.end())
    return len(text) if ending is None else ending.start()


@cache
def _value_ending(separator: str, *, has_spaces: bool) -> re.Pattern[str]:
    endings = [
        r"[,;](?:\s|\Z)",
        r"""\\{0,15}["'][)}\]]{0,8}(?:[,;:.]?(?:\s|\Z)|,\\{0,15}["'{\[])""",  # The end of a string that the setting is in.
        r"""[,;&][\w.-]{1,60}[=:]\\{0,15}["']""",  # A field with a quoted value.
        r""",\\{0,15}["'][\w.-]{1,60}\\{0,15}["']:""",  # The next field of a JSON object.
        r"[^\S ]| (?:\s|\Z|--?[a-zA-Z]|[\w.-]{1,60}[=:])" if has_spaces else r"\s",
    ]
    if separator:
        endings.append(rf"{separator}[\w. -]{{1,60}}=")
    return re.compile("|".join(endings))
