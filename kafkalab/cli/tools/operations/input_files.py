"""Reads the tools' JSON and CSV input files. Supports the encodings that text editors and PowerShell commonly write."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.common.text_files import decode_text
from kafkalab.engine.common.ids import TopicPartition

SIZE_MAX: Final = 256_000_000
"""The maximum input file size in bytes. This is enough for a reassignment plan with a million partitions."""
_KINDS: Final[Mapping[type, str]] = {dict: "an object in { }", list: "a list in [ ]", str: "a quoted string", int: "a whole number"}
_MISTAKES: Final = {
    r"\A\s*\Z": "The file is empty.",
    r"(Current|Proposed) partition re": "The file contains the tool's entire output. Keep only the line of JSON that you want to apply.",
    "[“”„]": 'The file contains typographic quotes. Replace them with ".',
    "\xa0": "The file contains non-breaking spaces. Replace them with regular spaces.",
    r"\A\s*'": "Remove the single quotes around the text; cmd.exe's echo writes them into the file.",
    r",\s*[]}]": "JSON does not allow trailing commas.",
    r"(?m)^\s*(//|#|/\*)": "JSON does not allow comments.",
    r'"\w:\\[^\\]': "In JSON, each backslash in a path must be doubled.",
}


def read_text(path: str) -> str:
    """The content of a text file, or of a pipe such as ``/dev/stdin``."""
    try:
        with Path(path).open("rb") as stream:
            data = stream.read(SIZE_MAX + 1)
        if len(data) <= SIZE_MAX:
            return decode_text(data)
        hint = f"It is larger than {SIZE_MAX // 10**6} MB."
    except OSError as e:
        is_content = path.lstrip().startswith("{")
        hint = "Save the JSON in a file, and pass the file name." if is_content else f"{e.strerror}: {Path(path).absolute()}"
    except UnicodeDecodeError:
        hint = "It is not text in UTF-8 or UTF-16. Save it as UTF-8."
    raise ToolError(f"Unable to read file {path}", hint=hint)


def repeated[T](items: Iterable[T]) -> list[T]:
    """The items that occur more than once."""
    return [item for item, count in Counter(items).items() if count > 1]


class JsonValue(NamedTuple):
    """A value in a JSON file, with its location for error messages."""

    value: object
    place: str
    example: str

    def has(self, name: str) -> bool:
        """Whether this JSON object contains the named field."""
        return name in self._as(dict)

    def field(self, name: str) -> JsonValue:
        """Return the named field of this JSON object."""
        if not self.has(name):
            raise self.error(f"No such field exists: `{name}`")
        return JsonValue(self._as(dict)[name], f"{self.place}.{name}", self.example)

    def elements(self, name: str) -> list[JsonValue]:
        """Return the elements of the named list field."""
        field = self.field(name)
        return [JsonValue(element, f"{field.place}[{index}]", self.example) for index, element in enumerate(field._as(list))]

    def text(self) -> str:
        """This value as a string."""
        return self._as(str)

    def number(self, bits: int = 32) -> int:
        """Return this JSON value as a signed integer."""
        if (number := self._as(int)).bit_length() >= bits:
            raise self.error(f"The number does not fit into {bits} bits")
        return number

    def partition(self) -> TopicPartition:
        """Parse this JSON object as a topic partition."""
        return TopicPartition(self.field("topic").text(), self.field("partition").number())

    def error(self, message: str) -> ToolError:
        """Create an error that refers to this value's location."""
        return ToolError(message, hint=f"See {self.place.lstrip('.') or 'the top level'} in the file. Expected format: {self.example}")

    def _as[T](self, kind: type[T]) -> T:
        if not isinstance(self.value, kind) or isinstance(self.value, bool):
            raise self.error(f"Expected {_KINDS[kind]}, received {json.dumps(self.value)[:60]}")
        return self.value


def read_json(path: str, example: str, *, is_versioned: bool = True) -> JsonValue:
    """Read a JSON object from a file. ``example`` is included in error hints to show the expected format."""
    text = read_text(path)
    try:
        # Kafka ignores any text after the first JSON value, such as the "Save this to use as…" line that is printed after a reassignment
        # plan.
        value, end = json.JSONDecoder().raw_decode(text, len(text) - len(text.lstrip()))
        if "{" in text[end:]:
            raise json.JSONDecodeError("A second object follows the first", text, text.index("{", end))
    except (ValueError, RecursionError) as e:
        place = f", line {e.lineno}, column {e.colno}: {e.msg}" if isinstance(e, json.JSONDecodeError) else ""
        cause = next((cause for sign, cause in _MISTAKES.items() if re.search(sign, text[:20_000])), f"Expected format: {example}")
        raise ToolError("The input string is not a valid JSON", hint=f"{path}{place}. {cause}") from e
    root = JsonValue(value, "", example)
    if is_versioned and root.has("version") and (version := root.field("version").number()) != 1:
        raise ToolError(f"Not supported version field value {version}", hint="The version field is the file format version and must be 1.")
    return root
