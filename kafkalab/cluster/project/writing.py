"""Turns the commands that a user has run from the app into a Procfile."""

import os
import re
import shlex
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.cluster.project.procfile import NAME_LENGTH_MAX, RELEASE
from kafkalab.cluster.runs.environment import BOOTSTRAP
from kafkalab.common.processes.executables import find_executable
from kafkalab.common.processes.shell import shell_line_of
from kafkalab.common.processes.virtual_environment import in_project

_ADDRESS: Final = re.compile(rf"(\w+://)?{re.escape(BOOTSTRAP)}")
_SHELL_NAME: Final = re.compile(r"[A-Za-z_]\w*", re.ASCII)


class WrittenProcfile(NamedTuple):
    text: str
    left_out: tuple[str, ...]
    """The names of the variables that were not written, because their values may be secret."""


def procfile_of(commands: Sequence[RememberedRun], labels: Mapping[str, str], directory: Path) -> WrittenProcfile:
    """Return a Procfile for a directory.

    :param labels: the label of each application, keyed by its name.
    """
    lines: dict[str, str] = {}
    left_out: set[str] = set()
    for spec in commands:
        assignments = []
        for variable, value in spec.variables:
            if _ADDRESS.fullmatch(value) and _SHELL_NAME.fullmatch(variable):
                assignments.append(f"{variable}={_word(value)}")
            else:
                left_out.add(variable)
        line = " ".join([*assignments, shell_line_of(spec.command) or _command_line(spec, directory)])
        if (place := _relative(spec.directory, directory)) != ".":
            line = f"cd {_word(place)} && {line}"
        is_release = spec.name == RELEASE and shell_line_of(spec.command) is not None
        name = RELEASE if is_release else _free_name(spec.name or labels.get(spec.application, spec.application), lines)
        lines[name] = line
    return WrittenProcfile("".join(f"{name}: {line}\n" for name, line in lines.items()), tuple(sorted(left_out)))


def _command_line(spec: RememberedRun, directory: Path) -> str:
    program, *arguments = spec.command
    # Only the virtual environment next to the Procfile is activated.
    if Path(spec.directory) != directory and "PATH" in (activated := in_project({}, spec.directory)):
        program = find_executable(program, activated, spec.directory) or program
    if _is_in_project(program, directory):
        program = _relative(program, Path(spec.directory))
        program = program if program.startswith("../") else f"./{program}"
    arguments = [_relative(word, Path(spec.directory)) if _is_in_project(word, directory) else word for word in arguments]
    return " ".join(map(_word, [program, *arguments]))


def _is_in_project(word: str, directory: Path) -> bool:
    return os.path.isabs(word) and Path(word).is_relative_to(directory)


def _relative(path: str, start: Path) -> str:
    try:
        return Path(os.path.relpath(path, start)).as_posix()
    except ValueError:  # It is on another drive.
        return path


def _word(text: str) -> str:
    """Quote a word for the shell, on one line, and with the variable in place of the address."""
    pieces = text.replace("\n", " ").split(BOOTSTRAP)
    if len(pieces) == 1:
        return shlex.quote(pieces[0])
    variable = "${KAFKA_BOOTSTRAP_SERVERS}" if any(pieces[1:]) else "$KAFKA_BOOTSTRAP_SERVERS"
    return variable.join(piece and shlex.quote(piece) for piece in pieces)


def _free_name(wish: str, taken: Mapping[str, str]) -> str:
    stem = re.sub(r"[^\w-]+", "-", wish).strip("-")[: NAME_LENGTH_MAX - 3] or "service"
    name = stem
    number = 1
    while name in taken or name == RELEASE:
        number += 1
        name = f"{stem}-{number}"
    return name
