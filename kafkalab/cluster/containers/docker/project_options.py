"""Selects a project's files, variables and profiles as ``docker compose`` does."""

import os
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from kafkalab.cluster.containers.compose.project import Project, find_files, read_project
from kafkalab.common.processes.login_shell import tool_environment


@dataclass(frozen=True, slots=True)
class ProjectOptions:
    """The options that come before the subcommand of ``docker compose``. See /reference/cli/docker/compose."""

    files: tuple[Path, ...] = ()
    env_files: tuple[Path, ...] = ()
    profiles: tuple[str, ...] = ()
    name: str | None = None
    directory: Path | None = None

    def resolved(self) -> ProjectOptions:
        """Return options that name every file by its absolute path.

        Adding the override with ``-f`` turns off Compose's own search, so the files that it would have found must be listed too.

        :raises ConfigError: if there is no Compose file.
        """
        start = Path(os.path.abspath(self.directory or os.curdir))
        env_files = self.env_files or tuple(Path(name) for name in tool_environment().get("COMPOSE_ENV_FILES", "").split(",") if name)
        files = _absolute(self.files or find_files(start, env_files, tool_environment()))
        if not (self.files or env_files or self.directory) and files[0].parent != start:
            env_files = _both_env_files(start, files[0].parent)
        return replace(self, files=files, env_files=_absolute(env_files), directory=start if self.directory else None)

    def arguments(self) -> list[str]:
        """The options as command-line arguments, which ``docker compose`` and ``kafkalab compose`` both accept."""
        values = {
            "-f": self.files,
            "--env-file": self.env_files,
            "--profile": self.profiles,
            "-p": [self.name],
            "--project-directory": [self.directory],
        }
        return [word for option, given in values.items() for value in given if value for word in (option, str(value))]

    def read(self) -> Project:
        """Read the project's services."""
        return read_project(self.files, **self.read_settings())

    def read_settings(self, services: Collection[str] = ()) -> dict[str, Any]:
        """Return the keyword arguments with which the Compose reader sees the same project as Docker.

        :param services: the services that the user named. Naming one enables its profiles (/compose/how-tos/profiles).
        """
        profiles = set(self.profiles)
        if services:
            project = self.read()
            profiles = project.profiles.union(*(service.profiles for service in project.services if service.name in services))
        given = {"COMPOSE_PROFILES": ",".join(sorted(profiles)), "COMPOSE_PROJECT_NAME": self.name}
        environment = {**tool_environment(), **{name: value for name, value in given.items() if value}}
        return {"env_files": self.env_files, "environment": environment, "directory": self.directory}


def _absolute(paths: Sequence[Path]) -> tuple[Path, ...]:
    return tuple(Path(os.path.abspath(path)) for path in paths)


def _both_env_files(working_directory: Path, project_directory: Path) -> tuple[Path, ...]:
    """Without ``-f``, the working directory's ``.env`` overrides the project's (/compose/how-tos/environment-variables)."""
    if tool_environment().get("COMPOSE_DISABLE_ENV_FILE", "").lower() in ("1", "t", "true") or not (working_directory / ".env").is_file():
        return ()
    return tuple(filter(Path.is_file, [project_directory / ".env", working_directory / ".env"]))
