"""Parses env files as Docker Compose does. A file can also contain lines copied from the ``environment:`` section of a Compose file.

Dotenv libraries are unsuitable, because their escapes, comments and variable expansion differ from Compose's.
"""

from __future__ import annotations

import logging
import re
from collections import ChainMap
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from types import MappingProxyType
from typing import Final

from kafkalab.compat.modules import logger_name
from kafkalab.engine.common.config import ConfigError, Property
from kafkalab.engine.common.text_files import encoding_of
from kafkalab.lab.containers.interpolation import interpolate
from kafkalab.lab.containers.yaml_lines import as_dotenv

_log = logging.getLogger(logger_name(__name__))

SIZE_MAX_BYTES: Final = 1 << 20
_WHOLE_COMPOSE_FILE: Final = re.compile(r"^[ \t]*(?:services|image):", re.MULTILINE)
_NESTED_DEFAULT: Final = re.compile(r"(?<!\$)\$\{\w+:?[-+?][^{}]*\$\{")
_NAME: Final = r"[\w.\[\]-]+"
_STATEMENT: Final = re.compile(
    rf"""
    (?>(?:export[^\S\n]+)?)(?P<name>{_NAME}|'{_NAME}')[^\S\n]*+
    (?:[=:][^\S\n]*+(?:"(?P<double>(?:[^"\\]|\\[\s\S])*+)"|'(?P<single>(?:[^'\\]|\\[\s\S])*+)'|(?!["'])(?P<bare>.*)))?
    [^\S\n]*+(?:\#.*)?$
    """,
    re.MULTILINE | re.VERBOSE,
)
_ESCAPE: Final = re.compile(r'\\([abfnrtv$"\\]|0[0-9]{0,3})')
_ESCAPES: Final = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", "$": "$$"}
_GAP: Final = re.compile(r"(?:\s|(?:export[^\S\n]+)?#.*)*+")


def read_variables(path: Path, environment: Mapping[str, str]) -> list[Property]:
    """Return a file's variables in order, expanding ``$NAME`` and ``${NAME:-default}`` from the environment and from earlier lines.

    :raises ConfigError: if the file cannot be read or a line cannot be parsed. The message gives the location.
    """
    text = read_text(path)
    if _WHOLE_COMPOSE_FILE.search(text):
        raise ConfigError("", None, f"{path} is a compose file. Use --compose {path} instead.")
    return parse_variables(as_dotenv(text, path), path, environment, _expanded)


def read_overrides(path: Path, inherited: Mapping[str, str], *, fixed: Mapping[str, str]) -> dict[str, str]:
    """Return the variables of a file that overrides the inherited environment. References to the ``fixed`` variables get those values.

    :raises ConfigError: if the file cannot be read or a line cannot be parsed. The message gives the location.
    """
    return {each.key: each.value for each in parse_variables(read_text(path), path, fixed, _expanded, earlier=inherited)}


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
    try:
        statements = list(_statements(text, path))
    except ConfigError:
        statements = list(_statements(as_dotenv(text, path), path))
    found: list[Property] = []
    above = dict(earlier)
    known = ChainMap(dict(environment), above)
    for line_number, statement in statements:
        name = statement["name"].strip("'")
        place = f"{path}, line {line_number}"
        if statement["single"] is not None:
            value = re.sub(r"\\(.)", lambda escape: "'" if escape[1] == "'" else escape[0], statement["single"])
        elif statement["double"] is not None:
            value = expand(_ESCAPE.sub(_unescaped, statement["double"]), known, place)
        elif statement["bare"] is not None:
            value = expand(statement["bare"].partition(" #")[0].rstrip(), known, place)
        elif name in known:
            value = known[name]
        else:
            continue
        above[name] = value
        found.append(Property(name, value, line_number))
    return found


def _unescaped(escape: re.Match[str]) -> str:
    """Decode an escape in a double-quoted value. A dollar sign is doubled, because variables are expanded next."""
    if not escape[1].startswith("0"):
        return _ESCAPES.get(escape[1], escape[1])
    digits = escape[1][1:]
    # Compose drops the zero of an incomplete octal escape.
    return chr(int(digits, 8)) if re.fullmatch("[0-3][0-7]{2}", digits) else f"\\{digits}"


def _statements(text: str, path: Path) -> Iterator[tuple[int, re.Match[str]]]:
    """Yield each ``NAME`` or ``NAME=VALUE`` statement with its starting line number."""
    start, end, line_number = 0, 0, 1
    while (gap := _GAP.match(text, end)) and gap.end() < len(text):
        line_number += text.count("\n", start, gap.end())
        if (statement := _STATEMENT.match(text, gap.end())) is None:
            # Do not include the line in the message, because it may contain a password.
            reason = "expected NAME=VALUE. Check for an unclosed quote, or text after the closing quote."
            raise ConfigError("", None, f"{path}, line {line_number}: {reason}")
        yield line_number, statement
        start, end = statement.span()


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
