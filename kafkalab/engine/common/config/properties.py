"""Parses ``KEY=VALUE`` command-line arguments and ``server.properties`` files.

Files use Java's properties format. Comments start with ``#`` or ``!``. The key and value are separated by ``=``, ``:`` or whitespace. A
trailing backslash continues the line, and ``\\uXXXX`` is a Unicode escape. Files are read line by line, so memory use does not depend on
the file size.
"""

import codecs
import io
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.common.text_files import encoding_of
from kafkalab.engine.common.config.definition import ConfigError

LINE_LENGTH_MAX: Final = 1 << 20
"""The maximum line length in characters, including continuation lines. This is enough for any inline keystore."""
_ESCAPES: Final = {"t": "\t", "n": "\n", "r": "\r", "f": "\f"}
_ESCAPE: Final = re.compile(r"\\(u[0-9a-fA-F]{4}|.)", re.DOTALL)
_KEY: Final = re.compile(r"(?:[^\\=: \t\f]+|\\.)*\\?", re.DOTALL)
_BLANKS: Final = " \t\f"


class Property(NamedTuple):
    """An entry in a properties file, with the number of the line on which it starts."""

    key: str
    value: str
    line_number: int


def parse_key_value(text: str) -> tuple[str, str]:
    """Split ``KEY=VALUE``.

    :raises ConfigError: when the key or the ``=`` is missing.
    """
    key, separator, value = text.partition("=")
    key = key.strip()
    if not separator or not key:
        raise ConfigError(key, None, f"{text!r} is not of the form KEY=VALUE")
    return key, value.strip()


def parse_properties(text: str, source: str = "server.properties") -> dict[str, str]:
    """Parse the text of a properties file. When a key occurs more than once, the last value wins, as in Java.

    :param source: the file name to use in error messages.
    :raises ConfigError: if a line cannot be parsed. The message includes the line number.
    """
    return {key: value for key, value, _ in _properties(io.StringIO(text, newline=None), source)}


def parse_pasted_value(text: str, name: str) -> str:
    """Return what Java reads if a program writes ``text`` to a properties file in UTF-8, without escaping it.

    Java would end the value at a line break that has no backslash. Such a line break is kept instead.

    :param name: the name to use in error messages.
    :raises ConfigError: if the text has an invalid escape.
    """
    text = text.encode("utf-8", "surrogatepass").decode("iso-8859-1")
    joined = re.sub(r"(\\\\)|\\(?:\r?\n[ \t\f]*|\Z)", r"\1", text)
    return _unescape(joined, name, 1).strip(_BLANKS + "\r\n")


def properties_text(settings: Mapping[str, str]) -> str:
    """Format configs as a properties file. Java reads these files as ISO-8859-1, so characters outside that charset need UTF-16 escapes."""

    def escaped(character: re.Match[str]) -> str:
        return "".join(f"\\u{unit}" for unit in character[0].encode("utf-16-be", "surrogatepass").hex(" ", 2).split())

    in_key, in_value = re.compile(r"[^!-~]|[\\=:#!]"), re.compile(r"[^ -~]|\\|^ ")
    return "".join(f"{in_key.sub(escaped, key)}={in_value.sub(escaped, value)}\n" for key, value in settings.items())


def read_properties(path: Path) -> Iterator[Property]:
    """Yield the entries of a properties file in order. If a key occurs more than once, the caller should use the last value.

    A byte order mark, if present, determines the encoding. Otherwise, each line is decoded separately, so that a comment in another
    encoding does not cause an error. UTF-8 is tried first, and then ISO-8859-1, which Java uses for the whole file.

    :raises ConfigError: if the file or one of its lines cannot be read. The message identifies the file or line.
    """
    try:
        with path.open("rb") as file:
            encoding = encoding_of(file.peek(4))
            if encoding == "utf-8-sig":
                file.read(len(codecs.BOM_UTF8))
            # Decode the file as ISO-8859-1 first, even if it is UTF-8. ISO-8859-1 maps each byte to one character, so each line can later
            # be converted back to bytes and decoded separately.
            by_line = encoding.startswith("utf-8")
            with io.TextIOWrapper(file, "iso-8859-1" if by_line else encoding, newline=None) as lines:
                yield from _properties(lines, str(path), may_be_utf8=by_line)
    except OSError as error:
        raise ConfigError("", None, f"{path} cannot be read: {error.strerror}.") from error
    except UnicodeDecodeError as error:
        raise ConfigError("", None, f"{path} cannot be read: it mixes {error.encoding.upper()} with another encoding.") from error


def _properties(lines: io.TextIOBase, source: str, *, may_be_utf8: bool = False) -> Iterator[Property]:
    for line_number, line in _logical_lines(lines, source):
        if may_be_utf8 and not line.isascii():
            try:
                line = line.encode("iso-8859-1").decode("utf-8")
            except UnicodeDecodeError:
                pass  # keep the ISO-8859-1 decoding of this line
        yield _split(line, source, line_number)


def _natural_lines(lines: io.TextIOBase, source: str) -> Iterator[tuple[int, str]]:
    number = 0
    while line := lines.readline(LINE_LENGTH_MAX + 1):
        number += 1
        if len(line) > LINE_LENGTH_MAX:
            raise _too_long(source, number)
        yield number, line.removesuffix("\n").lstrip(_BLANKS)


def _logical_lines(lines: io.TextIOBase, source: str) -> Iterator[tuple[int, str]]:
    """Join continuation lines, and yield each logical line with its starting line number."""
    started_at, length = 0, 0
    parts: list[str] = []
    for number, line in _natural_lines(lines, source):
        if not parts:
            if not line or line[0] in "#!":
                continue
            started_at, length = number, 0
        length += len(line)
        if length > LINE_LENGTH_MAX:
            raise _too_long(source, started_at)
        is_continued = (len(line) - len(line.rstrip("\\"))) % 2 == 1
        parts.append(line[:-1] if is_continued else line)
        if not is_continued:
            yield started_at, "".join(parts)
            parts.clear()
    if any(parts):
        yield started_at, "".join(parts)


def _too_long(source: str, line_number: int) -> ConfigError:
    return ConfigError("", None, f"{source}, line {line_number}: a config entry cannot be longer than {LINE_LENGTH_MAX} characters")


def _split(line: str, source: str, line_number: int) -> Property:
    match = _KEY.match(line)
    assert match is not None, "the pattern matches an empty key too"
    rest = line[match.end() :].lstrip(_BLANKS)
    if rest[:1] in ("=", ":"):
        rest = rest[1:].lstrip(_BLANKS)
    key = _unescape(match.group(), source, line_number)
    if not key:
        raise ConfigError("", None, f"{source}, line {line_number}: {line!r} has no key")
    if key.startswith("-----END"):
        # Detect PEM text that was pasted without line continuations. Otherwise, each line of a private key would be reported as an unknown
        # config.
        raise ConfigError("", None, f"{source}, line {line_number}: PEM text needs a backslash at the end of every line except the last")
    return Property(key, _unescape(rest, source, line_number), line_number)


def _unescape(text: str, source: str, line_number: int) -> str:
    def character(escape: re.Match[str]) -> str:
        name = escape.group(1)
        if name == "u":
            hint = "use two backslashes for a literal backslash"
            raise ConfigError("", None, f"{source}, line {line_number}: \\u must be followed by four hexadecimal digits; {hint}")
        return chr(int(name[1:], 16)) if len(name) > 1 else _ESCAPES.get(name, name)

    if "\\" not in text:
        return text
    # Round-trip through UTF-16 to combine surrogate pairs, because a character above U+FFFF is written as two escapes.
    return _ESCAPE.sub(character, text).encode("utf-16-be", "surrogatepass").decode("utf-16-be", "surrogatepass")
