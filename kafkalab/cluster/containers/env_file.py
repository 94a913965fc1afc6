"""Parses env files as Docker Compose does. A file can also contain lines copied from the ``environment:`` section of a Compose file.

Dotenv libraries are unsuitable, because their escapes, comments and variable expansion differ from Compose's.
"""

import logging
import re
from collections import ChainMap
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.cluster.containers.interpolation import interpolate
from kafkalab.cluster.containers.yaml_lines import as_dotenv
from kafkalab.common.text_files import encoding_of
from kafkalab.engine.common.config import ConfigError, Property

_log = logging.getLogger(__name__)

SIZE_MAX_BYTES: Final = 1 << 20
_WHOLE_COMPOSE_FILE: Final = re.compile(r"^[ \t]*(?:services|image):", re.MULTILINE)
_NESTED_DEFAULT: Final = re.compile(r"(?<!\$)\$\{\w+:?[-+?][^{}]*\$\{")
_NAME: Final = r"[\w.\[\]-]+"
_STATEMENT: Final = re.compile(
    rf"""
    (?:export[^\S\n]+)?+(?P<name>{_NAME}|'{_NAME}')[^\S\n]*+
    (?:[=:][^\S\n]*+(?:"(?P<double>(?:[^"\\]|\\[\s\S])*+)"|'(?P<single>(?:[^'\\]|\\[\s\S])*+)'|(?!["'])(?P<bare>.*)))?
    [^\S\n]*+(?:\#.*)?$
    """,
    re.MULTILINE | re.VERBOSE,
)
_REJECTED: Final = re.compile(r"""(?:(?:export[^\S\n]+)?[^\s=]+[^\S\n]*=[^\S\n]*(?:"(?:[^"\\]|\\[\s\S])*"|'(?:[^'\\]|\\[\s\S])*'))?.*""")
_ESCAPE: Final = re.compile(r'\\([abfnrtv$"\\]|0[0-9]{0,3})')
_ESCAPES: Final = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", "$": "$$"}
_GAP: Final = re.compile(r"(?:\s|(?:export[^\S\n]+)?#.*)*+")


class Statement(NamedTuple):
    """A ``NAME`` or ``NAME=VALUE`` statement."""

    name: str
    line_number: int
    text: str | None = None
    """The value as it is written, without its quotes."""
    quote: str = ""
    starts_like_comment: bool = False
    """Whether it has the form ``NAME= # text``. Compose takes all of that for the value."""

    def value(self, known: Mapping[str, str], expand: Callable[[str], str]) -> str | None:
        """Decode and expand the value. A name alone gets its known value, if it has one."""
        if self.text is None:
            return known.get(self.name)
        if self.quote == "'":
            return re.sub(r"\\(.)", lambda escape: "'" if escape[1] == "'" else escape[0], self.text)
        return expand(_ESCAPE.sub(_unescaped, self.text) if self.quote else self.text)


def read_variables(path: Path, environment: Mapping[str, str]) -> list[Property]:
    """Return a file's variables in order, expanding ``$NAME`` and ``${NAME:-default}`` from the environment and from earlier lines.

    :raises ConfigError: if the file cannot be read or a line cannot be parsed. The message gives the location.
    """
    text = read_text(path)
    if _WHOLE_COMPOSE_FILE.search(text):
        raise ConfigError("", None, f"{path} is a compose file. Use --compose {path} instead.")
    return parse_variables(as_dotenv(text, path), path, environment, _expanded)


def parse_variables(
    text: str,
    path: Path,
    environment: Mapping[str, str],
    expand: Callable[[str, Mapping[str, str], str], str],
    earlier: Mapping[str, str] = MappingProxyType({}),
) -> list[Property]:
    """Parse the contents of an env file, and return its variables.

    :param environment: the variables that take precedence over the file's own in references.
    :param expand: a function that expands variable references in a value. It is called with the value, the known variables and the value's
        location.
    :param earlier: the variables of the preceding env files.
    :raises ConfigError: if a line cannot be parsed.
    """
    found: list[Property] = []
    above = dict(earlier)
    known = ChainMap(dict(environment), above)

    def value_of(statement: Statement) -> str | None:
        return statement.value(known, lambda value: expand(value, known, f"{path}, line {statement.line_number}"))

    for statement in parse_statements(text, path):
        if (value := value_of(statement)) is not None:
            above[statement.name] = value
            found.append(Property(statement.name, value, statement.line_number))
    return found


def parse_statements(text: str, path: Path) -> list[Statement]:
    """Split the contents of an env file, without expanding anything.

    :raises ConfigError: if a line cannot be parsed.
    """
    try:
        return list(_statements(text, path))
    except ConfigError:
        return list(_statements(as_dotenv(text, path), path))


def rejected_spans(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each invalid statement. It includes all lines of its quoted value."""
    end = 0
    while (gap := _GAP.match(text, end)) and gap.end() < len(text):
        statement = _STATEMENT.match(text, gap.end())
        found = statement or _REJECTED.match(text, gap.end())
        assert found is not None, "every line matches"
        end = found.end()
        if statement is None:
            yield found.span()


def _unescaped(escape: re.Match[str]) -> str:
    """Decode an escape in a double-quoted value. A dollar sign is doubled, because variables are expanded next."""
    if not escape[1].startswith("0"):
        return _ESCAPES.get(escape[1], escape[1])
    digits = escape[1][1:]
    # Compose drops the zero of an incomplete octal escape.
    return chr(int(digits, 8)) if re.fullmatch("[0-3][0-7]{2}", digits) else f"\\{digits}"


def _statements(text: str, path: Path) -> Iterator[Statement]:
    start, end, line_number = 0, 0, 1
    while (gap := _GAP.match(text, end)) and gap.end() < len(text):
        line_number += text.count("\n", start, gap.end())
        if (statement := _STATEMENT.match(text, gap.end())) is None:
            # Do not include the line in the message, because it may contain a password.
            reason = "expected NAME=VALUE. Check for an unclosed quote, or text after the closing quote."
            raise ConfigError("", None, f"{path}, line {line_number}: {reason}")
        yield _statement_of(statement, line_number)
        start, end = statement.span()


def _statement_of(found: re.Match[str], line_number: int) -> Statement:
    name = found["name"].strip("'")
    if found["single"] is not None:
        return Statement(name, line_number, found["single"], "'")
    if found["double"] is not None:
        return Statement(name, line_number, found["double"], '"')
    if found["bare"] is None:
        return Statement(name, line_number)
    starts_like_comment = found["bare"].startswith("#") and found.string[found.start("bare") - 1].isspace()
    return Statement(name, line_number, found["bare"].partition(" #")[0].rstrip(), starts_like_comment=starts_like_comment)


def read_text(path: Path, *, is_latin1: bool = False) -> str:
    """Read an env file or a Compose file in any common encoding, and normalize its line endings.

    :param is_latin1: read UTF-8 as ISO-8859-1, as Java reads a properties file.
    :raises ConfigError: if the file cannot be read or is too large.
    """
    try:
        with path.open("rb") as file:
            data = file.read(SIZE_MAX_BYTES + 1)
    except OSError as e:
        raise ConfigError("", None, f"{path} cannot be read: {e.strerror}.") from e
    if len(data) > SIZE_MAX_BYTES:
        raise ConfigError("", None, f"{path} is larger than {SIZE_MAX_BYTES >> 20} MiB, too large for a configuration file.")
    try:
        encoding = encoding_of(data)
        text = data.decode("iso-8859-1" if is_latin1 and encoding == "utf-8" else encoding)
    except UnicodeDecodeError:
        # Fall back to Latin-1, so that a comment in a legacy encoding does not cause an error. The same fallback is used for
        # server.properties.
        text = data.decode("iso-8859-1")
    return re.sub(r"\r\n?", "\n", text)


def _expanded(value: str, known: Mapping[str, str], place: str) -> str:
    def warn(name: str) -> None:
        _log.warning("%s: %s is not set, so an empty string is used. Write $$ for a literal dollar sign.", place, name)

    if _NESTED_DEFAULT.search(value):
        raise ConfigError("", None, f"{place}: variables nested in a default value are not supported. Use --compose instead.")
    return interpolate(value, known, place, warn)
