"""The child process of :class:`~kafkalab.runner.background.BackgroundRuns`. It has all the runs, and ends when its parent lets go of it."""

import os
import sys
import threading
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, closing, contextmanager, suppress
from pathlib import Path

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import parent_link
from kafkalab.cluster.runs.broker_variables import broker_templates
from kafkalab.cluster.runs.environment import DEFAULT_TEMPLATES, without_terminal
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.common.processes.executables import find_executable
from kafkalab.common.texts import translatable
from kafkalab.engine.server.descriptors import raise_limit
from kafkalab.lab.control.client import ControlClient
from kafkalab.runner.log_follower import LogFollower
from kafkalab.runner.program import Launch
from kafkalab.runner.remote import RemoteCluster
from kafkalab.runner.routes import APART
from kafkalab.runner.runner import Runner, RunOptions


class _Holder(threading.Thread):
    """Keeps one run until it is released. A slow start or stop must not delay the others.

    :param previous: the holder that had the same run id. Its program ends first, and so frees its ports.
    """

    def __init__(self, run: AbstractContextManager[None], previous: _Holder | None) -> None:
        super().__init__(name="kafkalab-run")
        self.released = threading.Event()
        self._run = run
        self._previous = previous

    def run(self) -> None:
        if self._previous is not None:
            self._previous.join()
            self._previous = None
        with self._run:
            self.released.wait()


def main() -> None:
    # The default of 256 open files is too few for twenty programs.
    if sys.platform == "darwin":
        raise_limit()
    holders: dict[str, _Holder] = {}
    with parent_link() as link, closing(Cleanup()) as cleanup:
        while isinstance(call := link.take(), RemoteCall):
            holders = {run_id: holder for run_id, holder in holders.items() if holder.is_alive()}
            run_id = call.named["run_id"]
            if run_id in holders:
                holders[run_id].released.set()
            if call.name != "remove":
                holders[run_id] = _Holder(_run_of(call, cleanup), holders.get(run_id))
                holders[run_id].start()
        for holder in holders.values():
            holder.released.set()
        for holder in holders.values():
            holder.join()


def _run_of(call: RemoteCall, cleanup: Cleanup) -> AbstractContextManager[None]:
    arguments = dict(call.named)
    cluster = RemoteCluster(ControlClient(arguments.pop("url"), arguments.pop("token")))
    return _running(cluster, cleanup, **arguments) if call.name == "start" else _following(cluster, **arguments)


@contextmanager
def _running(
    cluster: RemoteCluster,
    cleanup: Cleanup,
    *,
    run_id: str,
    name: str,
    command: tuple[str, ...],
    directory: str,
    templates: Mapping[str, str],
    inherited: Mapping[str, str],
    has_python_hook: bool,
    output_folder: str,
) -> Iterator[None]:
    def prepare() -> Launch:
        all_templates = {**broker_templates(inherited), **DEFAULT_TEMPLATES, **templates}
        return _in_directory(directory, cluster.launch_of(command, all_templates, without_terminal(inherited)))

    options = RunOptions(
        name=name,
        command=command,
        directory=directory,
        origin="app",
        routes=APART,
        run_id=run_id,
        has_python_hook=has_python_hook,
        can_restart=True,
        output_folder=Path(output_folder) if output_folder else None,
    )
    with closing(Runner(options, prepare, cluster.report_run, cleanup, wait_for_news=cluster.wait_for_news)) as runner:
        # The run has the reason.
        with suppress(OSError, ValueError, HostError):
            runner.start()
        yield


def _in_directory(directory: str, launch: Launch) -> Launch:
    """Find the command as a shell would in that directory, with the program's own search path."""
    try:
        os.scandir(directory).close()
    except (OSError, ValueError) as e:
        text = translatable("Cannot use the directory {path}: {reason}.")
        raise HostError(text.format(path=directory, reason=getattr(e, "strerror", None) or e)) from e
    name, *arguments = launch.command
    executable = find_executable(name, launch.environment, directory)
    if executable is None and not os.path.exists(os.path.join(directory, name)):
        raise HostError(translatable("Command {program!r} was not found. Give its full path.").format(program=name))
    environment = launch.environment if sys.platform == "win32" else {**launch.environment, "PWD": directory}
    return Launch([executable or os.path.join(directory, name), *arguments], environment, directory)


@contextmanager
def _following(cluster: RemoteCluster, *, run_id: str, app: str, path: str, directory: str) -> Iterator[None]:
    # The lines are reported even if this fails.
    with closing(LogFollower(app, path, directory, cluster.report_run, run_id=run_id)):
        with suppress(HostError):
            cluster.prepare_run()
        yield


if __name__ == "__main__":
    main()
