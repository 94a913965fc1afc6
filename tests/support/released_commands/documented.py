"""Finds the commands in a release's README and manual, and reads the list of those that were released."""

import re
from pathlib import Path
from typing import NamedTuple

RELEASED = Path(__file__).parents[2] / "released" / "commands.txt"
_SHELL_LANGUAGES = ("", "sh", "bash", "shell")
_FENCE = re.compile(r"\s*`{3,}(\w*)")
_PROGRAM = r"kafkalab|(?:kafka|connect|zookeeper)-[a-z2-]+\.sh"
_WORD = r"""(?![#|&<>])(?:'[^']*'|"[^"]*"|\$\([^)]*\)|[^\s)])+"""
# A command starts a line, follows a pipe, or is captured by $(...). It ends at a comment or a shell operator.
_COMMAND = re.compile(rf"(?:^(?:[A-Z_]+=\w+ )*|\| |\$\()(?:\.venv/bin/)?((?:{_PROGRAM})(?: +{_WORD})*)(?=[\s)]|$)")


class ReleasedCommand(NamedTuple):
    release: str
    """The first release that documented the command."""
    status: int | None
    """The exit status in that release, or None if the command was not run."""
    command: str

    def __str__(self) -> str:
        return f"{self.release} {'-' if self.status is None else self.status} {self.command}"


def released_commands() -> list[ReleasedCommand]:
    rows = [line.split(" ", 2) for line in RELEASED.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    return [ReleasedCommand(release, None if status == "-" else int(status), command) for release, status, command in rows]


def documented_commands(source: Path) -> list[str]:
    """Return the distinct commands in a source tree's README and manual. The generated CLI reference has only usage lines."""
    pages = [source / "README.md", *sorted(page for page in source.glob("resources/manual/*.md") if page.name != "cli.md")]
    return list(dict.fromkeys(command for page in pages for command in commands_in(page.read_text(encoding="utf-8"))))


def commands_in(page: str) -> list[str]:
    """Return the calls of kafkalab and of Kafka's tools in the code blocks of a Markdown page."""
    commands, language = [], None
    for line in map(str.strip, page.replace("\\\n", " ").splitlines()):
        if fence := _FENCE.fullmatch(line):
            language = fence[1] if fence[1] or language is None else None
        elif language in _SHELL_LANGUAGES:
            commands += _COMMAND.findall(line)
        elif language is not None and (prompted := re.match(r"(?:\$|(?:- )?run:) (.*)", line)):
            commands += _COMMAND.findall(prompted[1])
    return [" ".join(command.split()) for command in commands]
