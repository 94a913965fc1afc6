"""Records which processes of a run have connected to the cluster.

Each start of a command has an id in its environment. A build daemon passes that on to the application, which is not the command's child.
"""

import os
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

import psutil

from kafkalab.engine.telemetry.identity import NAME_LENGTH_MAX, NAME_VARIABLE

START_ID_VARIABLE: Final = "KAFKALAB_START_ID"
CLIENTS_MAX: Final = 500
"""Beyond this many, the processes that have exited are forgotten."""
_START_ID: Final = re.compile(r"[0-9a-f]{1,64}")
_FILE_NAME: Final = re.compile(rf"(?P<start_id>{_START_ID.pattern})-(?P<pid>[0-9]+)")


def own_start_id(process: psutil.Process) -> str:
    """Return the id in a process's environment, or an empty string if it has none or cannot be read."""
    try:
        start_id = process.environ().get(START_ID_VARIABLE, "")
    except psutil.Error, OSError:
        return ""
    return start_id if _START_ID.fullmatch(start_id) else ""


def start_id_of(process: psutil.Process) -> str:
    """Return the id of a process or its nearest ancestor. A process that changes its title, as Celery's workers do, loses its own."""
    return next(filter(None, map(own_start_id, _lineage(process))), "")


def given_name_of(process: psutil.Process) -> str:
    """Return the application name in the environment of a process, or of the nearest ancestor that KafkaLab has started."""
    started = next(filter(own_start_id, _lineage(process)), process)
    try:
        name = process.environ().get(NAME_VARIABLE) or started.environ().get(NAME_VARIABLE, "")
    except psutil.Error, OSError:
        return ""
    return name.strip()[:NAME_LENGTH_MAX].encode(errors="replace").decode()


def _lineage(process: psutil.Process) -> Iterator[psutil.Process]:
    """Yield a process and those of its ancestors that run as the same user."""
    with suppress(psutil.Error, OSError):
        user = process.username()
        current: psutil.Process | None = process
        while current is not None and current.username() == user:
            yield current
            current = current.parent()


class RunClients:
    """The nodes may run in separate processes, so they share a directory with one empty file for each client.

    :param names_dir: the directory of the cluster's :class:`~kafkalab.engine.server.applications.programs.NameClaims`.
    """

    def __init__(self, names_dir: Path) -> None:
        self._directory = names_dir / "run-clients"

    def add(self, start_id: str, pid: int) -> None:
        with suppress(OSError):
            # Create no more than this, because the cluster's directory may have been deleted.
            self._directory.parent.mkdir(exist_ok=True)
            self._directory.mkdir(exist_ok=True)
            (self._directory / f"{start_id}-{pid}").touch(exist_ok=False)
            self._forget_exited()

    def by_start_id(self) -> dict[str, set[int]]:
        pids: defaultdict[str, set[int]] = defaultdict(set)
        for file in self._files():
            pids[file["start_id"]].add(int(file["pid"]))
        return dict(pids)

    def _forget_exited(self) -> None:
        files = self._files()
        if len(files) > CLIENTS_MAX:
            for file in files:
                if not psutil.pid_exists(int(file["pid"])):
                    (self._directory / file.string).unlink(missing_ok=True)

    def _files(self) -> list[re.Match[str]]:
        try:
            return list(filter(None, map(_FILE_NAME.fullmatch, os.listdir(self._directory))))
        except OSError:
            return []
