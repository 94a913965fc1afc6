"""Implements ``kafkalab up --headless``, which runs a project's cluster and services in the terminal."""

import errno
import os
import queue
import signal
import sys
import threading
from collections.abc import Sequence
from contextlib import ExitStack, closing, suppress
from functools import partial
from typing import Final

from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cluster.data_dir.json_file import UnusableFile
from kafkalab.cluster.data_dir.output_files import folder_in, keep_output
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.project.default_ports import DefaultPorts
from kafkalab.cluster.project.environment import service_environment
from kafkalab.cluster.project.procfile import RELEASE, Procfile, Service
from kafkalab.cluster.runs.environment import without_terminal
from kafkalab.cluster.saved.preferences import is_output_wanted
from kafkalab.common.processes.session_end import handle_session_end
from kafkalab.common.processes.shell import shell_command
from kafkalab.common.processes.signals import end_signals, handle_signals
from kafkalab.common.terminal_output import unescaped
from kafkalab.runner.console import Console
from kafkalab.runner.locale_coercion import without_coerced_locale
from kafkalab.runner.program import Launch
from kafkalab.runner.routes import MERGED
from kafkalab.runner.runner import RunListener, Runner, RunOptions
from kafkalab.testing.command_cluster import CommandCluster
from kafkalab.testing.environment import cluster_environment
from kafkalab.testing.report import application_lines, for_terminal, needs_connection_hint

EXIT_FAILED: Final = 1
_DISK_FULL: Final = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
NOTHING_CONNECTED: Final = "no service connected. Do the commands read KAFKA_BOOTSTRAP_SERVERS?"


class HeadlessProject(RunListener):
    """Runs a project until all of its services have exited, or a signal arrives."""

    def __init__(self, procfile: Procfile, options: ClusterOptions, ports: DefaultPorts) -> None:
        self._procfile = procfile
        self._output_folder = None if options.data_dir is None else folder_in(options.data_dir)
        self._ports = ports
        self._cluster = CommandCluster(options)
        names = [service.name for service in procfile.commands]
        has_colors = sys.stdout.isatty() and sys.platform != "win32" and not os.environ.get("NO_COLOR")
        self._has_lost_output = False
        self._console = Console(names, self._write, has_colors=has_colors)
        self._runners: list[Runner] = []
        self._signals = 0
        self._news: queue.SimpleQueue[Run | None] = queue.SimpleQueue()
        """The runs that have started or ended, and None for a signal."""

    def run(self, services: Sequence[Service]) -> int:
        """Return the exit status. Must be called on the main thread.

        :raises HostError: if the cluster does not start.
        """
        release = self._procfile.release
        with (
            handle_signals(end_signals(), self._on_signal),
            handle_session_end(partial(self._on_signal, signal.SIGTERM)),
            closing(self._cluster),
        ):
            with closing(self._console), ExitStack() as stack:
                stack.callback(self._stop_services)
                self._cluster.start()
                self._keep_output()
                _say(f"the cluster is ready at {self._cluster.host.bootstrap_servers}")
                if release is not None:
                    self._run_all([release])
                if not self._failed():
                    self._run_all(services)
            self._print_summary()
        failed = self._failed()
        if release is not None and release.name in failed:
            _say(f"{release.name} failed, so no service was started.")
        elif failed:
            _say(f"failed: {', '.join(failed)}")
        return EXIT_FAILED if failed or self._has_lost_output else 0

    def on_start(self, run: Run) -> None:
        self._news.put(run)

    def on_end(self, run: Run, *, will_restart: bool) -> None:
        self._news.put(run)

    def _keep_output(self) -> None:
        """Call this once the cluster holds its directory's lock."""
        if self._output_folder is None or not is_output_wanted():
            self._output_folder = None
            return
        try:
            keep_output(self._output_folder)
        except (OSError, UnusableFile) as error:
            _say(f"the services' output is not saved: {error}")

    def _run_all(self, services: Sequence[Service]) -> None:
        """Start services, and wait until all have exited by themselves. One that was stopped through KafkaLab may be started again."""
        runners = [self._start(service) for service in services if not self._signals]
        while not self._signals and (any(runner.run.state != "exited" for runner in runners) or not self._news.empty()):
            self._announce(self._news.get())

    def _start(self, service: Service) -> Runner:
        host = self._cluster.host
        directory = str(self._procfile.directory)
        options = RunOptions(
            name=service.name,
            command=shell_command(service.line),
            directory=directory,
            origin="app",
            routes=MERGED,
            can_restart=True,
            output_folder=self._output_folder,
            copy_to=self._console.buffers[service.name],
        )

        def prepare() -> Launch:
            own = without_coerced_locale(os.environ)
            inherited, templates = service_environment(self._procfile, service.name, own, self._ports)
            cluster = cluster_environment(host)
            return Launch(cluster.fill_in(options.command), without_terminal(inherited) | cluster.with_templates(templates), directory)

        runner = Runner(options, prepare, host.report_run, self._cluster.cleanup, self)
        self._runners.append(runner)
        with suppress(OSError, ValueError, HostError):  # The run has the reason.
            runner.start()
        return runner

    def _announce(self, run: Run | None) -> None:
        if run is None:
            return
        if run.kill_reason:
            self._console.say(run.name, run.kill_notice)
        if run.is_running:
            self._console.say(run.name, f"started with pid {run.pid}", has_ended=False)
        elif run.state == "stopped":
            self._console.say(run.name, "stopped")
        else:
            self._console.say(run.name, run.failure or f"exited with status {run.exit_status}")

    def _stop_services(self) -> None:
        def stop(runner: Runner) -> None:
            runner.stop()
            runner.close()

        if any(runner.run.is_running for runner in self._runners):
            _say("stopping the services. Press Ctrl+C again to kill them.")
        stoppers = [threading.Thread(target=stop, args=(runner,), name="kafkalab-stop") for runner in self._runners]
        for stopper in stoppers:
            stopper.start()
        for stopper in stoppers:
            stopper.join()
        while not self._news.empty():
            self._announce(self._news.get())

    def _failed(self) -> list[str]:
        runs = (runner.run for runner in self._runners)
        return [run.name for run in runs if run.state == "exited" and run.exit_status != 0]

    def _print_summary(self) -> None:
        host = self._cluster.host
        summaries = host.applications()
        if any(runner.run.name != RELEASE for runner in self._runners):
            heading = NOTHING_CONNECTED if needs_connection_hint(summaries) else "summary"
            _say("\n".join(for_terminal([heading, *application_lines(summaries, host.findings())])))
        # Otherwise, the next start would wait for the sessions of the members that were killed.
        for group_id in {group_id for summary in summaries for group_id in summary.groups}:
            with suppress(HostError):
                host.remove_exited_members(group_id)

    def _on_signal(self, _number: int) -> None:
        self._signals += 1
        self._news.put(None)
        if self._signals == 2:
            for runner in self._runners:
                threading.Thread(target=runner.kill, args=("signals",), name="kafkalab-kill", daemon=True).start()

    def _write(self, text: str) -> None:
        """Print output. The services keep running even if that fails."""
        try:
            unescaped(sys.stdout).write(text)
            sys.stdout.flush()
        except OSError as error:
            # A reader that has closed its pipe or terminal wants no more.
            if error.errno in _DISK_FULL and not self._has_lost_output:
                self._has_lost_output = True
                _say(f"the services' output is being lost, because stdout cannot be written: {error.strerror}")


def _say(text: str) -> None:
    with suppress(OSError):
        print(f"kafkalab up: {text}", file=sys.stderr, flush=True)  # noqa: T201
