"""Parses JAAS configuration from ``sasl.jaas.config`` and from ``java.security.auth.login.config`` files.

JAAS configuration contains passwords, so error messages give a position instead of quoting the text.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.text_files import decode_text
from kafkalab.engine.common.words import split_java_options

JAAS_CONFIG: Final = "sasl.jaas.config"
_JAAS_OPTION: Final = "-Djava.security.auth.login.config="
_FLAGS: Final = ("required", "requisite", "sufficient", "optional")
_SKIPPED: Final = re.compile(r"(?>(?:\s+|//[^\n]*|/\*.*?\*/)*)", re.DOTALL)
_TEXT: Final = re.compile(r""""((?>(?:\\.|[^"\\\n])*))"|'((?>(?:\\.|[^'\\\n])*))'|([^\s=;{}"'“”‘’\\]+)""")
_ESCAPES: Final = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_EXAMPLE: Final = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="NAME" password="PASSWORD";'


@dataclass(frozen=True, slots=True)
class LoginModule:
    """A JAAS entry: the login module's class name and its options."""

    name: str
    options: Mapping[str, str] = field(repr=False)

    def text(self) -> str:
        """Format the entry as a ``sasl.jaas.config`` value."""
        options = (f"{name if name.isidentifier() else _quoted(name)}={_quoted(value)}" for name, value in self.options.items())
        return " ".join((self.name, "required", *options)) + ";"


def module_of(mechanism: str) -> str:
    """Return the class name of Kafka's login module for a SASL mechanism."""
    name = {"PLAIN": "plain.Plain", "OAUTHBEARER": "oauthbearer.OAuthBearer"}.get(mechanism, "scram.Scram")
    return f"org.apache.kafka.common.security.{name}LoginModule"


def parse_jaas(text: str, key: str = JAAS_CONFIG) -> LoginModule:
    """Parse the JAAS entry in the value of the config named ``key``.

    :raises ConfigError: if the value does not contain exactly one login module.
    """
    reader = _JaasReader(text, key)
    module = reader.module()
    if not reader.is_at_end:
        raise reader.error("the end of the value (only one login module is allowed)")
    return module


def parse_jaas_file(text: str, name: str) -> dict[str, list[LoginModule]]:
    """Parse a JAAS file. Return its login modules, keyed by section (such as ``KafkaServer``). ``name`` is the file name.

    :raises ConfigError: if the text is not a valid JAAS configuration.
    """
    reader = _JaasReader(text, name)
    sections: dict[str, list[LoginModule]] = {}
    while not reader.is_at_end:
        modules = sections.setdefault(reader.text("the name of a section"), [])
        if not reader.takes("{"):
            raise reader.error("{")
        while not reader.takes("}"):
            modules.append(reader.module())
        reader.takes(";")
    return sections


def jaas_sections_of(java_options: str) -> tuple[str, dict[str, list[LoginModule]]]:
    """Return the path and sections of the JAAS file specified in ``KAFKA_OPTS``. Both are empty if no file is specified.

    :raises ConfigError: if the file cannot be read.
    """
    path = _jaas_path(java_options)
    if not path:
        return "", {}
    try:
        return path, parse_jaas_file(decode_text(Path(path).read_bytes()), path)
    except (OSError, UnicodeError) as e:
        why = e.strerror if isinstance(e, OSError) else "it is not UTF-8 or UTF-16"
        raise ConfigError(JAAS_CONFIG, None, f"The JAAS file {path} specified in KAFKA_OPTS cannot be read: {why}") from None


def _jaas_path(java_options: str) -> str:
    """Extract the JAAS file path from the Java options.

    As in Java, the last value wins if the option is repeated. The path can be given as a ``file:`` URL, and the option can use ``==``
    instead of ``=``.
    """
    try:
        options = split_java_options(java_options)
    except ValueError:
        # Fall back to splitting on whitespace, because Kafka's shell scripts treat an unmatched quote as an ordinary character.
        options = java_options.split()
    option = next((option for option in reversed(options) if option.startswith(_JAAS_OPTION)), "")
    path = option.removeprefix(_JAAS_OPTION).removeprefix("=")
    if path.startswith("file:"):
        from urllib.request import url2pathname

        return url2pathname(urlsplit(path).path)
    return path


def _quoted(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n").replace("\r", "\\r") + '"'


class _JaasReader:
    def __init__(self, text: str, source: str) -> None:
        self._text = text
        self._source = source
        self._move_to(0)

    def _move_to(self, at: int) -> None:
        skipped = _SKIPPED.match(self._text, at)
        assert skipped is not None, "the pattern matches the empty text"
        self._at = skipped.end()

    @property
    def is_at_end(self) -> bool:
        return self._at == len(self._text)

    def takes(self, sign: str) -> bool:
        if found := self._text.startswith(sign, self._at):
            self._move_to(self._at + 1)
        return found

    def text(self, expected: str, allowed: tuple[str, ...] = ()) -> str:
        match = _TEXT.match(self._text, self._at)
        if match is None or (allowed and match[0].lower() not in allowed):
            raise self.error(expected)
        self._move_to(match.end())
        return re.sub(r"\\(.)", lambda escape: _ESCAPES.get(escape[1], escape[1]), match[1] or match[2] or match[3] or "")

    def module(self) -> LoginModule:
        name = self.text("the class of a login module")
        self.text("the word required", _FLAGS)
        options = {}
        while not self.takes(";"):
            option = self.text("a semicolon" if self.is_at_end else "an option or a semicolon")
            if not self.takes("="):
                raise self.error("an equals sign")
            options[option] = self.text("a value between straight quotes")
        return LoginModule(name, options)

    def error(self, expected: str) -> ConfigError:
        lines = self._text[: self._at].split("\n")
        place = "the end" if self.is_at_end else f"line {len(lines)}, character {len(lines[-1]) + 1}"
        return ConfigError(self._source, None, f"{self._source}: expected {expected} at {place}. An entry has the form {_EXAMPLE}")
