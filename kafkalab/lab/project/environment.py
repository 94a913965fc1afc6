"""Builds the environment of a Procfile's service."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Final, NamedTuple

from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.texts import translatable
from kafkalab.lab.containers.env_file import read_overrides
from kafkalab.lab.processes.executables import find_executable
from kafkalab.lab.processes.own_commands import commands_directory
from kafkalab.lab.processes.variables import path_entries, set_path_entries
from kafkalab.lab.processes.virtual_environment import in_project
from kafkalab.lab.project.procfile import Procfile, ProcfileError
from kafkalab.lab.runs.environment import BOOTSTRAP, DEFAULT_TEMPLATES

ENV_FILE: Final = ".env"
CLUSTER_PORT: Final = "KAFKALAB_PORT"
PORT_MAX: Final = 65_535
FIRST_PORT: Final = 5_000
PORT_STEP: Final = 100


class ServiceEnvironment(NamedTuple):
    inherited: dict[str, str]
    """The variables to which the cluster adds its own."""
    templates: dict[str, str]
    """The variables whose values contain the cluster's address, which is not known yet."""


def service_environment(procfile: Procfile, name: str, inherited: Mapping[str, str]) -> ServiceEnvironment:
    """Add the project's ``.env``, its virtual environment and the service's ``PORT`` to the user's environment.

    :raises ProcfileError: if ``.env`` or ``PORT`` is invalid.
    """
    of_file = _file_variables(procfile, inherited)
    environment = in_project({**inherited, **of_file}, str(procfile.directory))
    names = [service.name for service in procfile.services]
    if name in names:
        environment["PORT"] = str(_first_port(environment) + PORT_STEP * names.index(name))
    if find_executable("kafkalab", environment) is None and (commands := commands_directory()) is not None:
        set_path_entries(environment, "PATH", [*path_entries(environment, "PATH"), str(commands)])
    templates = {variable: value for variable, value in of_file.items() if BOOTSTRAP in value}
    return ServiceEnvironment(environment, {**templates, **DEFAULT_TEMPLATES})


def environment_notices(procfile: Procfile, inherited: Mapping[str, str] = os.environ) -> list[str]:
    """Check the project's environment, and return a sentence for each of its variables that the services do not get.

    :raises ProcfileError: if ``.env`` or ``PORT`` is invalid.
    """
    of_file = _file_variables(procfile, inherited)
    _first_port({**inherited, **of_file})
    text = translatable("{name} in .env is replaced with this cluster's address.")
    return [text.format(name=name) for name, template in DEFAULT_TEMPLATES.items() if of_file.get(name, template) != template]


def cluster_port(procfile: Procfile, inherited: Mapping[str, str] = os.environ) -> int | None:
    """Return the port that the project's ``.env`` chooses for its cluster, if any.

    :raises ProcfileError: if ``.env`` or the port is invalid.
    """
    text = _file_variables(procfile, inherited).get(CLUSTER_PORT)
    return _port(CLUSTER_PORT, text) if text else None


def _file_variables(procfile: Procfile, inherited: Mapping[str, str]) -> dict[str, str]:
    path = procfile.directory / ENV_FILE
    # Some projects call their virtual environment .env.
    if not path.is_file():
        return {}
    try:
        return read_overrides(path, inherited, fixed=DEFAULT_TEMPLATES)
    except ConfigError as e:
        raise ProcfileError(str(e)) from None


def _first_port(environment: Mapping[str, str]) -> int:
    return _port("PORT", environment.get("PORT") or str(FIRST_PORT))


def _port(name: str, text: str) -> int:
    if not (text.isascii() and text.isdigit() and len(text) <= 5 and int(text) <= PORT_MAX):
        raise ProcfileError(translatable("{name} must be a port number, not {text!r}.").format(name=name, text=text))
    return int(text)
