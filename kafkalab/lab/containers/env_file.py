"""Parses the file passed to ``--env-file``. This can be a ``.env`` file, or lines copied from the ``environment:`` section of a Compose
file.

python-dotenv is used only to handle the quotes, escapes and comments within each statement. It is unsuitable for parsing the whole file,
because it does not report errors or line numbers. It also supports only part of Compose's variable expansion syntax.
"""

from __future__ import annotations

import io
import logging
import re
from collections import ChainMap
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Final

from dotenv import dotenv_values

from kafkalab.compat.modules import logger_name
from kafkalab.engine.common.config import ConfigError, Property
from kafkalab.engine.common.text_files import encoding_of
from kafkalab.lab.containers.interpolation import interpolate
from kafkalab.lab.containers.yaml_lines import NAME, as_dotenv

_log = logging.getLogger(logger_name(__name__))

SIZE_MAX_BYTES: Final = 1 << 20
_WHOLE_COMPOSE_FILE: Final = re.compile(r"^[ \t]*(?:services|image):", re.MULTILINE)
_NESTED_DEFAULT: Final = re.compile(r"(?<!\$)\$\{\w+:?[-+?][^{}]*\$\{")
_STATEMENT: Final = re.compile(
    rf"""
    (?:export[^\S\n]+)?+(?:{NAME}|'{NAME}')[^\S\n]*+
    (?:=[^\S\n]*+(?:"(?:[^"\\]|\\[\s\S])*+"|(?P<single>')(?:[^'\\]|\\[\s\S])*+'|(?!["']).*))?
    [^\S\n]*+(?:\#.*)?$
    """,
    re.MULTILINE | re.VERBOSE,
)
_GAP: Final = re.compile(r"(?:\s|(?:export[^\S\n]+)?#.*)*+")


def read_variables(path: Path, environment: Mapping[str, str]) -> list[Property]:
    """Return a file's variables in order, expanding ``$NAME`` and ``${NAME:-default}`` from the environment and from earlier lines.

    :raises ConfigError: if the file cannot be read or a line cannot be parsed. The message gives the location.
    """
    text = read_text(path)
    if _WHOLE_COMPOSE_FILE.search(text):
        raise ConfigError("", None, f"{path} is a compose file. Use --compose {path} instead.")
    return parse_variables(text, path, environment, _expanded)


def parse_variables(
    text: str, path: Path, environment: Mapping[str, str], expand: Callable[[str, Mapping[str, str], str], str]
) -> list[Property]:
    """Parse the contents of an env file, and return its variables.

    :param expand: a function that expands variable references in a value. It is called with the value, the known variables and the value's
        location.
    :raises ConfigError: if a line cannot be parsed.
    """
    found: list[Property] = []
    above: dict[str, str] = {}
    for line_number, statement in _statements(as_dotenv(text, path), path):
        ((name, value),) = dotenv_values(stream=io.StringIO(statement[0]), interpolate=False).items()
        if value is None and name not in environment:
            continue
        if value is None:
            value = environment[name]
        elif not statement["single"] or "${" in value:
            # Single-quoted values are taken literally, unless they contain an explicit ${…} reference.
            value = expand(value, ChainMap(dict(environment), above), f"{path}, line {line_number}")
        above[name] = value
        found.append(Property(name, value, line_number))
    return found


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


def read_text(path: Path) -> str:
    """Read an env file or a Compose file in any common encoding, and normalize its line endings.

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
        text = data.decode(encoding_of(data))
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
