"""The programs and log files that the app has asked for. Their runners share one child process."""

import logging
import os
import secrets
import threading
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from kafkalab.cluster.processes.child_process import ChildProcess

_log = logging.getLogger(__name__)

_RUNNER_MODULE: Final = "kafkalab.runner.background_main"
REMEMBERED_MAX: Final = 100


class BackgroundRuns:
    """Starts runners for the cluster at a control API's URL. All methods are thread-safe, and only :meth:`close` waits.

    A run appears in the cluster's telemetry a moment after it is started here. If its command cannot be started, it has a ``failure``.
    Its runner stays until :meth:`remove` or :meth:`close`, so the cluster's commands can stop the program and start it again. If this
    process dies, the runners stop their programs.

    :param output_folder: where the programs' output is saved.
    """

    def __init__(self, url: str, token: str, output_folder: Path | None = None) -> None:
        self._output_folder = output_folder
        self._url = url
        self._token = token
        self._lock = threading.Lock()
        self._child: ChildProcess | None = None
        self._run_ids: set[str] = set()
        """The runs that the child has."""
        self._closers: list[threading.Thread] = []
        self._subjects: dict[str, object] = {}
        """What each id was last used for. The same command gets the same id again, so that its output continues."""

    def start(
        self,
        command: Sequence[str],
        directory: str,
        variables: Mapping[str, str],
        *,
        name: str = "",
        has_python_hook: bool = False,
        inherited: Mapping[str, str] | None = None,
    ) -> str:
        """Run a command without a terminal, and return the run's id.

        :param variables: environment variables. Their values may have placeholders such as ``{bootstrap}``, as with ``--env``.
        :param name: the program's application name. By default, it is derived from the command.
        :param inherited: the environment to which they are added. By default, this is the environment of this process.
        :raises ValueError: if the command is empty.
        """
        if not command:
            raise ValueError("The command is empty.")
        directory = os.path.abspath(directory)
        subject = name, tuple(command), directory
        return self._spawn(
            subject,
            "start",
            name=name,
            command=tuple(command),
            directory=directory,
            templates=dict(variables),
            # The child's own environment is adapted to KafkaLab's Python.
            inherited=dict(os.environ if inherited is None else inherited),
            has_python_hook=has_python_hook,
            output_folder=str(self._output_folder or ""),
        )

    def follow(self, app: str, path: str, directory: str) -> str:
        """Follow an application's log file from its end, and return the run's id.

        :param directory: the application's project. Source lines are read only from below it.
        """
        return self._spawn((app, path, directory), "follow", app=app, path=path, directory=os.path.abspath(directory))

    def remove(self, run_id: str) -> None:
        """Stop a run's program and end its runner. Does nothing for a run that was not started here."""
        with self._lock:
            if self._child is None or run_id not in self._run_ids:
                return
            self._run_ids.remove(run_id)
            self._child.notify("remove", run_id=run_id)

    def release(self) -> None:
        """Stop all programs, and end the child process in the background."""
        with self._lock:
            if self._child is not None:
                self._closers.append(threading.Thread(target=self._child.close, name="kafkalab-run-end", daemon=True))
                self._closers[-1].start()
            self._child = None

    def close(self) -> None:
        """Stop all programs, and wait until they have ended."""
        self.release()
        for closer in self._closers:
            closer.join()

    def _spawn(self, subject: object, method: str, **arguments: object) -> str:
        with self._lock:
            if self._child is None or self._child.end is not None:
                self._child = ChildProcess(_RUNNER_MODULE)
                self._child.listen(lambda kind, value: None, _note_end)
                self._run_ids.clear()
            free = (run_id for run_id in self._subjects if run_id not in self._run_ids)
            run_id = next((run_id for run_id in free if self._subjects[run_id] == subject), None) or secrets.token_hex(4)
            self._subjects = dict([*self._subjects.items(), (run_id, subject)][-REMEMBERED_MAX:])
            self._run_ids.add(run_id)
            self._child.notify(method, url=self._url, token=self._token, run_id=run_id, **arguments)
        return run_id


def _note_end(status: int) -> None:
    if status:
        _log.warning("the programs' runner has exited with status %s", status)
