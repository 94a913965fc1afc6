"""Converts the entries under ``environment:`` in a Compose file to ``.env`` syntax.

A YAML parser would reject many pasted snippets, which often mix YAML and ``.env`` syntax, or are missing the indentation on the first line.
Quoting, block scalars and line folding follow chapters 7 and 8 of YAML 1.2.
"""

import re
import textwrap
from pathlib import Path
from typing import Final

from kafkalab.engine.common.config import ConfigError

NAME: Final = r"[A-Za-z_][\w.-]*"
_DOUBLE_QUOTED: Final = r'"(?:[^"\\]|\\[\s\S])*"'
_OWN_LINE: Final = rf"(?:\#|-[ \t]|(?:{NAME}|<<)[ \t]*:(?:\s|\Z)|[A-Z_][A-Z0-9_]*=)"
"""Matches the start of a line that can never continue the previous value, regardless of its indentation."""
_ENTRY: Final = re.compile(
    rf"""
    ^[ \t]*(?:export[ \t]+)?{NAME}[ \t]*=[ \t]*(?:{_DOUBLE_QUOTED}|'(?:[^'\\]|\\[\s\S])*')
    | ^[ \t]*(?P<heading>environment:)(?=[ \t]*(?:\#.*)?$)
    | ^(?P<indent>[ \t]*)(?:-|(?P<name>{NAME}|<<)[ \t]*:)(?=\s|\Z)[ \t]*
      (?: (?P<style>[|>])[+-]?[ \t]*(?:\#.*)?(?P<block>(?:(?:\n[ \t]*)*?\n(?P=indent)[ \t]+\S.*)*)$
        | (?:\n(?P=indent)[ \t]+)?(?P<quoted>{_DOUBLE_QUOTED}|'(?:[^']|'')*')
        | (?P<plain>(?!["']).*(?:\n(?P=indent)[ \t]+(?!{_OWN_LINE})\S.*)*)
      )
    """,
    re.MULTILINE | re.VERBOSE,
)
"""Matches one entry. The pattern tries a quoted ``.env`` value first, so that the lines of a multi-line value are not mistaken for YAML."""
_COMMENT: Final = re.compile(r"(?:^|[ \t])#.*")
_ANCHOR: Final = re.compile(r"[*&][\w-]+(?:\s|\Z)")


def as_dotenv(text: str, path: Path) -> str:
    """Rewrite each ``NAME: value`` and ``- NAME=value`` entry as ``NAME="value"``, preserving line numbers.

    :raises ConfigError: if a value is a YAML anchor or alias.
    """

    def rewritten(entry: re.Match[str]) -> str:
        if entry["indent"] is None:
            return "" if entry["heading"] else entry[0]
        if entry["name"] == "<<" or _ANCHOR.match(entry["plain"] or ""):
            line_number = text.count("\n", 0, entry.start()) + 1
            raise ConfigError("", None, f"{path}, line {line_number}: YAML anchors are not supported. Use --compose instead.")
        return _line_of(entry) + "\n" * entry[0].count("\n")

    return _ENTRY.sub(rewritten, text)


def _line_of(entry: re.Match[str]) -> str:
    name, plain = entry["name"], entry["plain"]
    if plain is not None:
        plain = " ".join(_COMMENT.sub("", line).strip() for line in plain.split("\n")).strip()
        if name is None and re.match(rf"""{NAME}=["']""", plain):
            # Strip the quotes from NAME="value", as in a .env file. Compose would keep the quotes as part of the value, but users never
            # intend that for a broker config.
            return plain
        if name is not None and plain in ("", "~", "null"):
            return name
    value = _escaped(plain) if plain is not None else _unquoted(entry["quoted"]) if entry["quoted"] else _escaped(_block_of(entry))
    if name is None:
        name, sign, value = value.partition("=")
        if not sign:
            return name
    return f'{name}="{value}"'


def _unquoted(quoted: str) -> str:
    """Strip the quotes from a YAML scalar, and escape it for a double-quoted ``.env`` value."""
    if quoted.startswith("'"):
        return _escaped(_folded(quoted[1:-1].replace("''", "'")))
    if "\\" not in quoted:
        # PyYAML is optional in kafkalab-headless, and is needed only for escapes.
        return _escaped(_folded(quoted[1:-1]))
    import yaml

    try:
        return _escaped(yaml.load(quoted, yaml.BaseLoader))
    except yaml.YAMLError, ValueError, OverflowError:
        return _folded(quoted[1:-1]).replace("\n", r"\n")  # It has escapes that only a .env file allows, such as \$.


def _block_of(entry: re.Match[str]) -> str:
    lines = textwrap.dedent(entry["block"]).strip()
    return lines if entry["style"] == "|" else _folded(lines)


def _folded(text: str) -> str:
    """Apply YAML line folding: a line break becomes a space, and an empty line becomes a line break."""
    return re.sub(r"[ \t]*\n\s*", lambda gap: "\n" * (gap[0].count("\n") - 1) or " ", text)


def _escaped(value: str) -> str:
    return value.replace("\\", "\\\\").replace('"', r"\"").replace("\n", r"\n")
