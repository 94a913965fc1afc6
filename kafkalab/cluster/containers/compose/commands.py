"""Finds options and tool calls in a Compose service's commands, without running them."""

import posixpath
import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final

from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.compose.project import Service

SCRIPT_LENGTH_MAX: Final = 100_000
_TOOL: Final = re.compile(
    r"(rpk|kafka-(?:topics|configs|acls|storage|server-start|console-producer|features|delegation-tokens|reassign-partitions))(?:\.sh)?"
)
_FLAGS: Final = frozenset(
    "add alter cluster consumer create force idempotent if-not-exists ignore-formatted producer verbose".split()  # noqa: SIM905
)
"""The options that take no value, among those that may be followed by an operand."""


class Call:
    """A call of one of Kafka's tools or of ``rpk``."""

    def __init__(self, tool: str, words: Sequence[str]) -> None:
        self.tool = tool
        self.words = words
        self.operands: list[str] = []
        self._options: dict[str, list[str]] = {}
        name = ""
        for word in words:
            if option := re.fullmatch(r"--?([A-Za-z][\w.-]*)(?:=(.*))?", word, re.DOTALL):
                self._options.setdefault(option[1], []).extend([] if option[2] is None else [option[2]])
                name = option[1] if option[2] is None and option[1] not in _FLAGS else ""
            else:
                (self._options[name] if name else self.operands).append(word)
                name = ""

    def has(self, *names: str) -> bool:
        """Whether one of the options is given."""
        return any(name in self._options for name in names)

    def values(self, *names: str) -> list[str]:
        """Return all values of the options."""
        return [value for name in names for value in self._options.get(name, ())]

    def value(self, *names: str, default: str = "") -> str:
        """Return the last value of the options."""
        return [default, *self.values(*names)][-1]


def calls_of(service: Service, *tools: str) -> Iterator[Call]:
    """Yield a service's calls of the given tools, or of all tools. A call may be the argument of a wrapper such as ``timeout``."""
    for number, words in enumerate(service.trace.commands):
        # YAML may have folded the line of a topic command into that of a preceding echo.
        if words[0] in ("echo", "printf", "which", "ls", "chmod", "[", "[[") and "--create" not in words:
            continue
        starts = [
            (index, tool[1])
            for index, word in enumerate(words)
            if (tool := _TOOL.fullmatch(posixpath.basename(word))) and not (index and words[index - 1].startswith("--topic"))
        ]
        if not starts and not number and Image.parse(service.image).is_redpanda:
            starts = [(-1, "rpk")]  # The image's entrypoint passes its arguments to rpk.
        for (start, name), (end, _) in pairwise([*starts, (len(words), "")]):
            if name in tools or not tools:
                yield Call(name, words[start + 1 : end])


def script_of(service: Service) -> str:
    """Return the text of a service's commands, without quotes, comments or line continuations."""
    text = "\n".join(" ".join(words) for words in service.commands)[:SCRIPT_LENGTH_MAX]
    text = "\n".join(line.strip() for line in text.splitlines() if not line.lstrip().startswith("#"))
    return re.sub(r"""\\?["']""", "", re.sub(r"\\\s|\n(?=--)", " ", text))


def option_values(service: Service, name: str) -> list[str]:
    """Return the values of an option in all commands of a service."""
    return [value for words in service.trace.commands for value in Call("", words).values(name)]


def overrides_of(service: Service) -> dict[str, str]:
    """Return the configs in ``kafka-server-start.sh --override KEY=VALUE`` options."""
    return dict(value.partition("=")[::2] for value in option_values(service, "override"))
