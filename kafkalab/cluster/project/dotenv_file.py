"""Reads the ``.env`` next to a Procfile.

The syntax is that of Compose's env files. But the file is usually shared with foreman or a dotenv library, so a dollar sign that refers to
nothing stays in the value, and a line that they skip is not an error.
"""

import re
from collections import ChainMap
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cluster.containers.env_file import Statement, parse_statements, read_text, rejected_spans
from kafkalab.cluster.containers.interpolation import interpolate
from kafkalab.cluster.containers.yaml_lines import as_dotenv
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError

NOTICES_MAX: Final = 10
MIXED_ENCODINGS: Final = translatable(
    "The line has null characters, as when >> in Windows PowerShell appends UTF-16 to a UTF-8 file. Type it again in an editor."
)
_NO_ASSIGNMENT: Final = translatable("Expected NAME=VALUE. Check for an unclosed quote, or text after the closing quote.")
_DOLLAR: Final = r"\$(?:(?P<doubled>\$)|(?P<bare>[A-Za-z_]\w*)|\{(?P<braced>[A-Za-z_]\w*)\})"
_DOLLARS_BY_QUOTE: Final = {"": re.compile(_DOLLAR, re.ASCII), '"': re.compile(rf"\\.|{_DOLLAR}|(?P<before_escape>\$)(?=\\)", re.ASCII)}
_LAST_ARGUMENT: Final = "_"
"""Shells set this variable for their own use. In a value, ``$_`` is part of a generated key."""
_ODD_NAME: Final = re.compile(r"""(?:export[^\S\n]+)?[^\s=#;][^\s=#]*[^\S\n]*=""")


class DotenvFile(NamedTuple):
    variables: dict[str, str]
    notices: list[str]
    """Sentences about lines that may not mean what the user expects. They never quote a value."""


def read_dotenv(path: Path, inherited: Mapping[str, str], *, fixed: Mapping[str, str], fallbacks: Mapping[str, str]) -> DotenvFile:
    """Read a file whose variables override the inherited ones.

    :param fixed: the values that references get, whatever the file sets.
    :param fallbacks: the values that references get if they would otherwise be empty. They must not contain a dollar sign or a brace.
    :raises ConfigError: if the file cannot be read, or has an error. The message gives the location.
    """
    reader = _Reader(path, inherited, fixed, fallbacks)
    for statement in reader.statements(read_text(path)):
        reader.assign(statement)
    notices = list(reader.notices)
    if len(notices) > NOTICES_MAX:
        more = translatable("Other notices about {path}: {count}.").format(path=path, count=len(notices) - NOTICES_MAX)
        notices[NOTICES_MAX:] = [more]
    return DotenvFile(reader.variables, notices)


class _Reader:
    def __init__(self, path: Path, inherited: Mapping[str, str], fixed: Mapping[str, str], fallbacks: Mapping[str, str]) -> None:
        self.variables: dict[str, str] = {}
        self.notices: dict[str, None] = {}
        self._path = path
        self._known = ChainMap(dict(fixed), self.variables, dict(inherited))
        self._fallbacks = fallbacks

    def statements(self, text: str) -> list[Statement]:
        lines = text.split("\n")
        for index, line in enumerate(lines):
            if "\0" in line:
                lines[index] = ""
                if line.replace("\0", "").strip():
                    self._note(index + 1, translatable("Skipped. {reason}").format(reason=MIXED_ENCODINGS))
        text = "\n".join(lines)
        with suppress(ConfigError):
            return parse_statements(text, self._path)
        for skipped in self._skipped_lines(text):
            lines[skipped.start : skipped.stop] = [""] * len(skipped)
            if len(skipped) == 1:
                problem = translatable("Skipped. {reason}").format(reason=_NO_ASSIGNMENT)
            else:
                problem = translatable("Skipped up to line {last}. {reason}").format(last=skipped.stop, reason=_NO_ASSIGNMENT)
            self._note(skipped.start + 1, problem)
        return parse_statements("\n".join(lines), self._path)

    def assign(self, statement: Statement) -> None:
        def warn(name: str) -> None:
            text = translatable("{name} is not set, so an empty string is used. To keep a value as it is, put it in single quotes.")
            self._note(statement.line_number, text.format(name=name))

        if statement.text is not None and statement.quote in _DOLLARS_BY_QUOTE:
            escaped = _DOLLARS_BY_QUOTE[statement.quote].sub(lambda found: self._for_compose(found, statement), statement.text)
            statement = statement._replace(text=escaped)
        if statement.starts_like_comment:
            text = translatable('The value starts with #, which dotenv libraries take for a comment. For an empty value, write {name}="".')
            self._note(statement.line_number, text.format(name=statement.name))
        place = f"{self._path}, line {statement.line_number}"
        value = statement.value(self._known, lambda text: interpolate(text, self._known, place, warn))
        if value is not None:
            self.variables[statement.name] = value

    def _for_compose(self, found: re.Match[str], statement: Statement) -> str:
        """Spell a dollar sign so that Compose's expansion gives it the meaning that it has here."""
        name = found["bare"] or found["braced"]
        if found["doubled"]:
            text = translatable("$$ stays $$, but Docker Compose reads it as $. Put the value in single quotes, exactly as it is meant.")
            self._note(statement.line_number, text)
            return "$$$$"
        if found.lastgroup == "before_escape":
            return "$$"
        if name in self._fallbacks:
            return f"${{{name}:-{self._fallbacks[name]}}}"
        if found["bare"] and (name not in self._known or name == _LAST_ARGUMENT):
            return f"$${name}"
        return found[0]

    def _skipped_lines(self, text: str) -> Iterator[range]:
        """Yield the indexes of the lines of each statement that a dotenv library would skip too.

        :raises ConfigError: if such a library would set a variable that cannot be set here.
        """
        with suppress(ConfigError):
            text = as_dotenv(text, self._path)
        position = 0
        index = 0
        for start, end in rejected_spans(text):
            index += text.count("\n", position, start)
            position = start
            if _has_odd_name(text[start:end]):
                raise ConfigError("", None, f"{self._path}, line {index + 1}: a name can have only letters, digits, _, . and -.")
            yield range(index, index + text.count("\n", start, end) + 1)

    def _note(self, number: int, problem: str) -> None:
        self.notices[translatable("{path}, line {number}: {problem}").format(path=self._path, number=number, problem=problem)] = None


def _has_odd_name(rejected: str) -> bool:
    """Whether a statement would be valid with another name."""
    name = _ODD_NAME.match(rejected)
    return name is not None and not any(rejected_spans(f"NAME={rejected[name.end() :]}"))
