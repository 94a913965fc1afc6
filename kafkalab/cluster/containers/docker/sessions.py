"""Lets a second command find the session that runs a project. As in Compose, the project's name identifies it."""

import hashlib
import json
import os
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.cluster.containers.compose.images import Image
from kafkalab.cluster.containers.docker.docker_cli import DockerError
from kafkalab.cluster.containers.docker.override import cache_directory
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.common.texts import translatable
from kafkalab.engine.log.disk.dir_lock import DirLock, DirLocked

_OWNER_NOTE: Final = "session"
"""Tells a session from a command that holds the lock only to test it."""


class Session(NamedTuple):
    """A running session, as a second command sees it."""

    options: ProjectOptions
    """The options for that command."""
    relays: Sequence[str]
    bootstrap: str
    has_tools: bool
    ending_pid: int | None
    """The session's process, if it exits after ``docker compose down``."""


def _entry(project: str) -> Path:
    return cache_directory() / f"session-{hashlib.sha256(os.fsencode(project)).hexdigest()[:12]}.json"


def _lock(entry: Path, note: str = "") -> DirLock:
    return DirLock(entry.parent, note, entry.with_suffix(".lock").name)


class SessionLock:
    """Marks a project as running until it is released, or this process ends.

    :raises DockerError: if another session runs the project.
    """

    def __init__(self, project: str) -> None:
        self._entry = _entry(project)
        self._entry.parent.mkdir(parents=True, exist_ok=True)
        try:
            self._lock = _lock(self._entry, _OWNER_NOTE)
        except DirLocked:
            raise DockerError(translatable("KafkaLab is already running the project {project}.").format(project=project)) from None
        self._entry.unlink(missing_ok=True)

    def publish(
        self, options: ProjectOptions, relays: Sequence[str], bootstrap: str, *, has_tools: bool = False, ends_with_down: bool = False
    ) -> None:
        """Offer the session to other commands. The last of the files is the override."""
        values = {
            "files": options.files,
            "env_files": options.env_files,
            "profiles": options.profiles,
            "relays": relays,
            "bootstrap": bootstrap,
            "has_tools": has_tools,
            "ending_pid": os.getpid() if ends_with_down else None,
        }
        self._entry.write_text(json.dumps(values, default=str), encoding="utf-8")

    def release(self) -> None:
        self._lock.release()


def find_session(given: ProjectOptions) -> Session | None:
    """Add the override of the project's session, and the files and profiles that the user has not repeated. None if there is no session.

    :raises DockerError: if the session is not ready, or belongs to another directory.
    """
    options = given.resolved()
    project = options.read().name
    entry = _entry(project)
    if not _is_running(entry):
        return None
    try:
        session = json.loads(entry.read_bytes())
    except OSError, ValueError:
        text = translatable("KafkaLab has not started the containers of {project} yet. Check its window or terminal.")
        raise DockerError(text.format(project=project)) from None
    *files, override = map(Path, session["files"])
    if files[0].parent.resolve() != options.files[0].parent.resolve():
        text = translatable("KafkaLab is running another project named {project}, from {path}. Stop it, or choose a name with -p.")
        raise DockerError(text.format(project=project, path=files[0]))
    options = replace(
        options,
        env_files=options.env_files if given.env_files else tuple(map(Path, session["env_files"])),
        profiles=options.profiles or tuple(session["profiles"]),
    )
    if not _is_separate_part(options, files):
        chosen = (*(options.files if given.files else files), override)
    elif given.files:
        # With the override, a command such as down would also apply to the relays.
        chosen = options.files
    else:
        chosen = (*files, *options.files, override)
    return Session(
        replace(options, files=chosen), session["relays"], session["bootstrap"], session.get("has_tools", False), session.get("ending_pid")
    )


def _is_separate_part(options: ProjectOptions, session_files: Sequence[Path]) -> bool:
    """Whether some files only add services to the session's, rather than being those files or an alternative to them."""
    if set(options.files) & set(session_files):
        return False
    known = {service.name for service in replace(options, files=tuple(session_files)).read().services}
    return not any(service.name in known or Image.parse(service.image).has_broker for service in options.read().services)


def _is_running(entry: Path) -> bool:
    try:
        _lock(entry).release()
    except DirLocked as holder:
        return holder.note == _OWNER_NOTE
    except OSError:
        pass
    return False
