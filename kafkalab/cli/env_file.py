"""The syntax of ``--env-file``: a ``.env`` file, or the lines under ``environment:`` in a compose file.

python-dotenv reads quotes, escapes and comments. Its own expansion of variables knows only some of Compose's forms.
"""

from __future__ import annotations

import io
import logging
import re
from collections import ChainMap
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from dotenv.parser import parse_stream

from kafkalab.cli.yaml_lines import NAME, as_dotenv
from kafkalab.engine.common.config import ConfigError, Property
from kafkalab.records.text_files import encoding_of

_log = logging.getLogger(__name__)

SIZE_MAX_BYTES: Final = 1 << 20
_WHOLE_COMPOSE_FILE: Final = re.compile(r"^[ \t]*(?:services|image):", re.MULTILINE)
_NESTED_DEFAULT: Final = re.compile(r"(?<!\$)\$\{\w+:?[-+?][^{}]*\$\{")
_REFERENCE: Final = re.compile(
    r"\$(?:\$|(?P<bare>[A-Za-z_]\w*)|\{(?P<name>[A-Za-z_]\w*)(?:(?P<colon>:?)(?P<sign>[-+?])(?P<word>[^{}]*))?\})"
)


def read_variables(path: Path, environment: Mapping[str, str]) -> list[Property]:
    """The variables of a file in order, with ``$NAME`` and ``${NAME:-default}`` filled in from the environment and the lines above.

    :raises ConfigError: when the file or a line cannot be read; the message says which.
    """
    text = _text_of(path)
    if _WHOLE_COMPOSE_FILE.search(text):
        raise ConfigError("", None, f"{path} is a compose file. Give a file with only the lines under the broker's environment:.")
    found: list[Property] = []
    above: dict[str, str] = {}
    for name, value, (original, line_number), is_wrong in parse_stream(io.StringIO(as_dotenv(text, path))):
        line_number += original[: len(original) - len(original.lstrip())].count("\n")
        place = f"{path}, line {line_number}"
        if is_wrong or (name is not None and not re.fullmatch(NAME, name)):
            # The line is not shown: it may hold a password.
            raise ConfigError("", None, f"{place}: expected NAME=VALUE. A quote may be left open, or text may follow the closing one.")
        if name is None or (value is None and name not in environment):
            continue
        if value is None:
            value = environment[name]
        elif not original.partition("=")[2].lstrip().startswith("'") or "${" in value:
            # Single quotes keep a dollar sign in a .env file, unless ${…} shows that a variable is meant.
            value = _expanded(value, ChainMap(dict(environment), above), place)
        above[name] = value
        found.append(Property(name, value, line_number))
    return found


def _text_of(path: Path) -> str:
    try:
        with path.open("rb") as file:
            data = file.read(SIZE_MAX_BYTES + 1)
    except OSError as e:
        raise ConfigError("", None, f"{path} cannot be read: {e.strerror}.") from e
    if len(data) > SIZE_MAX_BYTES:
        raise ConfigError("", None, f"{path} is larger than {SIZE_MAX_BYTES >> 20} MiB, which no list of variables is.")
    try:
        text = data.decode(encoding_of(data))
    except UnicodeDecodeError:
        # As in a server.properties: a comment in a legacy code page does no harm.
        text = data.decode("iso-8859-1")
    return re.sub(r"\r\n?", "\n", text)


def _expanded(value: str, known: Mapping[str, str], place: str) -> str:
    def fill_in(match: re.Match[str]) -> str:
        name = match["bare"] or match["name"]
        if name is None:
            return "$"
        is_set = bool(known.get(name)) if match["colon"] else name in known
        if match["sign"] == "+":
            return match["word"] if is_set else ""
        if is_set:
            return known[name]
        if match["sign"] == "?":
            raise ConfigError("", None, f"{place}: the variable {name} is required, and not set. {match['word']}".rstrip())
        if match["sign"] is None:
            # A bare name may be the rest of a password.
            _log.warning("%s: %s is not set, and is read as empty; write $$ for a dollar sign", place, match["name"] or "a $NAME")
        return match["word"] or ""

    if _NESTED_DEFAULT.search(value):
        raise ConfigError("", None, f"{place}: a variable inside the default of another is not read. docker compose config fills both in.")
    return _REFERENCE.sub(fill_in, value)
