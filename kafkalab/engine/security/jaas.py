"""Parses JAAS configuration from ``sasl.jaas.config`` and from ``java.security.auth.login.config`` files.

JAAS configuration contains passwords, so error messages give a position instead of quoting the text.
"""

import os
import re
import sys
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from types import MappingProxyType
from typing import Final, NamedTuple
from urllib.parse import urlsplit

from kafkalab.common.text_files import decode_text
from kafkalab.common.words import split_java_options
from kafkalab.engine.common.config import ConfigError

JAAS_CONFIG: Final = "sasl.jaas.config"
_JAAS_OPTION: Final = "-Djava.security.auth.login.config="
_FLAGS: Final = ("required", "requisite", "sufficient", "optional")
_QUOTED: Final = r""""((?:\\[\s\S]|[^"\\\n])*+)"|'((?:\\[\s\S]|[^'\\\n])*+)'"""
_ESCAPE: Final = re.compile(r"\\(?:(?P<octal>[0-3][0-7]{2}|[0-7]{1,2})|.)", re.DOTALL)
_PROPERTY: Final = re.compile(r"\$\{(?:\{.*?(?:\}\}|\Z)|(?P<name>[^}]*+)\}|.*)", re.DOTALL)
"""Matches a reference to a system property. Java leaves ``${{…}}`` and an unclosed reference as they are."""
_ESCAPES: Final = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_EXAMPLE: Final = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="NAME" password="…";'


class _Syntax(NamedTuple):
    skipped: re.Pattern[str]
    text: re.Pattern[str]


_JAVA: Final = _Syntax(re.compile(r"(?:\s+|/\*.*?\*/|/(?!\*)[^\n]*)*+", re.DOTALL), re.compile(_QUOTED + r"|([A-Za-z0-9_$.*\xa0-\xff-]+)"))
"""The tokens of Java's StreamTokenizer, in which even a single slash starts a comment."""
_LENIENT: Final = _Syntax(re.compile(r"(?:\s+|//[^\n]*|/\*.*?\*/)*+", re.DOTALL), re.compile(_QUOTED + r"""|([^\s=;{}"'“”‘’\\]+)"""))
"""The fallback for text that Java rejects. It allows more characters in unquoted values."""


@dataclass(frozen=True, slots=True)
class LoginModule:
    """A JAAS entry: the login module's class name and its options."""

    name: str
    options: Mapping[str, str] = field(repr=False)
    unresolved: tuple[str, ...] = ()
    """The options that refer to an unknown system property. This is an error only if the module is used."""

    def resolved_options(self) -> Mapping[str, str]:
        """Return the options.

        :raises ConfigError: if the value of an option is unknown.
        """
        if self.unresolved:
            reason = "refers to a Java system property that is not set. Define it with -DNAME=VALUE in KAFKA_OPTS."
            raise ConfigError(JAAS_CONFIG, None, f"The option {self.unresolved[0]} in the JAAS file {reason}")
        return self.options

    def text(self) -> str:
        """Format the entry as a ``sasl.jaas.config`` value.

        :raises ConfigError: if the value of an option is unknown.
        """
        options = (f"{name if name.isidentifier() else _quoted(name)}={_quoted(value)}" for name, value in self.resolved_options().items())
        return " ".join((self.name, "required", *options)) + ";"


def module_of(mechanism: str) -> str:
    """Return the class name of Kafka's login module for a SASL mechanism."""
    name = {"PLAIN": "plain.Plain", "OAUTHBEARER": "oauthbearer.OAuthBearer"}.get(mechanism, "scram.Scram")
    return f"org.apache.kafka.common.security.{name}LoginModule"


def parse_jaas(text: str, key: str = JAAS_CONFIG) -> LoginModule:
    """Parse the JAAS entry in the value of the config named ``key``.

    :raises ConfigError: if the value does not contain exactly one login module.
    """
    return _read(text, key, _JaasReader.only_module)


def parse_jaas_file(text: str, name: str, properties: Mapping[str, str] = MappingProxyType({})) -> dict[str, list[LoginModule]]:
    """Parse a JAAS file. Return its login modules, keyed by section (such as ``KafkaServer``). ``name`` is the file name.

    :param properties: the system properties that replace ``${name}`` in values. Java does this only in files.
    :raises ConfigError: if the text is not a valid JAAS configuration.
    """
    sections = _read(text, name, _JaasReader.sections)
    return {section: [_expanded(module, properties) for module in modules] for section, modules in sections.items()}


def jaas_sections_of(java_options: str) -> tuple[str, dict[str, list[LoginModule]]]:
    """Return the path and sections of the JAAS file specified in ``KAFKA_OPTS``. Both are empty if no file is specified.

    :raises ConfigError: if the file cannot be read.
    """
    path = _jaas_path(java_options)
    if not path:
        return "", {}
    # Kafka's shell scripts split the variable at whitespace and keep its quotes. On Windows, the JVM removes them.
    properties = system_properties(_split_options(java_options) if sys.platform == "win32" else java_options.split(), os.sep)
    try:
        return path, parse_jaas_file(decode_text(Path(path).read_bytes()), path, properties)
    except (OSError, UnicodeError) as e:
        why = e.strerror if isinstance(e, OSError) else "it is not UTF-8 or UTF-16"
        raise ConfigError(JAAS_CONFIG, None, f"The JAAS file {path} specified in KAFKA_OPTS cannot be read: {why}") from None


def system_properties(java_options: Iterable[str], file_separator: str) -> dict[str, str]:
    """Return the properties that a JAAS file can refer to, given the JVM's arguments."""
    pairs = (option.removeprefix("-D").partition("=") for option in java_options if option.startswith("-D"))
    return {name: value for name, _, value in pairs} | {"/": file_separator}


def _expanded(module: LoginModule, properties: Mapping[str, str]) -> LoginModule:
    options = {}
    unresolved = []
    for option, value in module.options.items():
        if all(found["name"] is None or found["name"] in properties for found in _PROPERTY.finditer(value)):
            options[option] = _PROPERTY.sub(lambda found: properties.get(found["name"], found[0]), value)
        else:
            unresolved.append(option)
    return LoginModule(module.name, options, tuple(unresolved))


def _split_options(java_options: str) -> list[str]:
    try:
        return split_java_options(java_options)
    except ValueError:
        # Fall back to splitting on whitespace, because Kafka's shell scripts treat an unmatched quote as an ordinary character.
        return java_options.split()


def _jaas_path(java_options: str) -> str:
    """Extract the JAAS file path from the Java options.

    As in Java, the last value wins if the option is repeated. The path can be given as a ``file:`` URL, and the option can use ``==``
    instead of ``=``.
    """
    options = _split_options(java_options)
    option = next((option for option in reversed(options) if option.startswith(_JAAS_OPTION)), "")
    path = option.removeprefix(_JAAS_OPTION).removeprefix("=")
    if path.startswith("file:"):
        from urllib.request import url2pathname

        return url2pathname(urlsplit(path).path)
    return path


def _quoted(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n").replace("\r", "\\r") + '"'


def _unescaped(escape: re.Match[str]) -> str:
    return chr(int(escape["octal"], 8)) if escape["octal"] else _ESCAPES.get(escape[0][1], escape[0][1])


def _read[T](text: str, source: str, read: Callable[[_JaasReader], T]) -> T:
    try:
        return read(_JaasReader(text, source, _JAVA))
    except ConfigError:
        pass
    return read(_JaasReader(text, source, _LENIENT))


class _JaasReader:
    def __init__(self, text: str, source: str, syntax: _Syntax) -> None:
        self._syntax = syntax
        self._text = text
        self._source = source
        self._move_to(0)

    def _move_to(self, at: int) -> None:
        skipped = self._syntax.skipped.match(self._text, at)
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
        match = self._syntax.text.match(self._text, self._at)
        if match is None or (allowed and match[0].lower() not in allowed):
            raise self.error(expected)
        self._move_to(match.end())
        return _ESCAPE.sub(_unescaped, match[1] or match[2] or match[3] or "")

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

    def only_module(self) -> LoginModule:
        module = self.module()
        if not self.is_at_end:
            raise self.error("the end of the value (only one login module is allowed)")
        return module

    def sections(self) -> dict[str, list[LoginModule]]:
        sections: dict[str, list[LoginModule]] = {}
        while not self.is_at_end:
            modules = sections.setdefault(self.text("the name of a section"), [])
            if not self.takes("{"):
                raise self.error("{")
            while not self.takes("}"):
                modules.append(self.module())
            self.takes(";")
        return sections

    def error(self, expected: str) -> ConfigError:
        lines = self._text[: self._at].split("\n")
        place = "the end" if self.is_at_end else f"line {len(lines)}, character {len(lines[-1]) + 1}"
        return ConfigError(self._source, None, f"{self._source}: expected {expected} at {place}. An entry has the form {_EXAMPLE}")
