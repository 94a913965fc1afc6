"""Reads a Procfile, the list of a project's commands that foreman, honcho and Heroku use."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.analysis.remembered import RUNS_MAX
from kafkalab.cluster.containers.compose.project import FILE_NAMES as COMPOSE_FILE_NAMES
from kafkalab.cluster.containers.env_file import read_text
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.project.dotenv_file import MIXED_ENCODINGS
from kafkalab.common.processes.shell import why_not_runnable
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError

FILE_NAME: Final = "Procfile"
RELEASE: Final = "release"
"""The name of the command that runs to its end before the services start."""
NAME_LENGTH_MAX: Final = 60
NAME: Final = re.compile(rf"[\w-]{{1,{NAME_LENGTH_MAX}}}")
EXAMPLE: Final = """\
release: kafkalab topics --bootstrap-server $KAFKA_BOOTSTRAP_SERVERS --create --if-not-exists --topic orders
billing: ./gradlew :billing:bootRun
shipping: python manage.py shipping"""


class ProcfileError(HostError):
    """A Procfile is missing or invalid."""


class Service(NamedTuple):
    name: str
    line: str
    """The command, for the system's shell."""


class Procfile(NamedTuple):
    path: Path
    services: tuple[Service, ...]
    """In the file's order, without :attr:`release`."""
    release: Service | None = None

    @property
    def directory(self) -> Path:
        return self.path.parent

    @property
    def commands(self) -> tuple[Service, ...]:
        """The release command, if there is one, and the services."""
        return self.services if self.release is None else (self.release, *self.services)

    def select(self, names: Sequence[str]) -> tuple[Service, ...]:
        """Return the services with these names, or all services if there are no names.

        :raises ProcfileError: if a name is not in the file.
        """
        known = [service.name for service in self.commands]
        for name in names:
            if name not in known:
                text = translatable("{path} has no service named {name}. It has: {names}.")
                raise ProcfileError(text.format(path=self.path, name=name, names=", ".join(known)))
        return tuple(service for service in self.services if service.name in names or not names)


class ProjectStart(NamedTuple):
    """What the app does when it opens a project's cluster."""

    procfile: Procfile
    names: tuple[str, ...] | None = None
    """The services to start after the release command. With None, nothing runs until the user asks for it."""
    notices: tuple[str, ...] = ()
    """What the user has been told about the services' environment."""
    ports: Mapping[int, int] = MappingProxyType({})
    """The default ports that have been chosen. See :class:`~kafkalab.cluster.project.default_ports.DefaultPorts`."""


def read_procfile(path: Path) -> Procfile:
    """Read a Procfile, or the one in a directory.

    :raises ProcfileError: if it is missing or invalid.
    """
    path = path / FILE_NAME if path.is_dir() else path
    path = path.parent.resolve() / path.name
    if not path.exists():
        raise ProcfileError(_why_missing(path))
    try:
        text = read_text(path)
    except ConfigError as e:
        raise ProcfileError(str(e)) from None
    by_name: dict[str, Service] = {}
    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        if line and not line.startswith("#"):
            name, colon, command = map(str.strip, line.partition(":"))
            if problem := _problem_of(name, colon, command, by_name):
                raise ProcfileError(translatable("{path}, line {number}: {problem}").format(path=path, number=number, problem=problem))
            by_name[name] = Service(name, command)
    release = by_name.pop(RELEASE, None)
    if not by_name:
        raise ProcfileError(translatable("{path} has no service. Add a line such as billing: python billing.py").format(path=path))
    return Procfile(path, tuple(by_name.values()), release)


def _problem_of(name: str, colon: str, command: str, earlier: dict[str, Service]) -> str:
    if "\0" in name + command:
        return MIXED_ENCODINGS
    if not colon or not NAME.fullmatch(name):
        return translatable("A line must start with a name and a colon, as in billing: python billing.py. Use letters, digits, - and _.")
    if name in earlier:
        return translatable("The name {name} is used twice.").format(name=name)
    if not command:
        return translatable("{name} has no command.").format(name=name)
    if len(earlier) >= RUNS_MAX:
        return translatable("A project has at most {number} commands.").format(number=RUNS_MAX)
    return why_not_runnable(command)


def _why_missing(path: Path) -> str:
    compose_file = next((name for name in COMPOSE_FILE_NAMES if (path.parent / name).is_file()), None)
    if compose_file is None:
        text = translatable("{path} does not exist. Create it with one line for each service:\n\n{example}")
    else:
        text = translatable(
            "{path} does not exist. To run the services of {compose_file}, use kafkalab compose up. "
            "Or create the file with one line for each service:\n\n{example}"
        )
    return text.format(path=path, compose_file=compose_file, example=EXAMPLE)
