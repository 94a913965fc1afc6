"""Runs one command, reports it to a cluster, and follows the cluster's requests."""

import os
import queue
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.output.repeats import RepeatedLine
from kafkalab.analysis.telemetry.evidence import PrintedException, StackSample
from kafkalab.analysis.telemetry.runs import ENDED_FROM_OUTSIDE, KillReason, OutputLine, Run, RunOrigin
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.runs.marking import marking
from kafkalab.cluster.runs.reports import ReportedException, ReportedSample, RunRequest
from kafkalab.cluster.runs.sources import Sources, with_source
from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.common.processes.executables import find_executable
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.identity import NAME_VARIABLE
from kafkalab.runner.buffer import OutputBuffer, wall_ms
from kafkalab.runner.naming import id_of, name_of
from kafkalab.runner.program import STOP_GRACE_S, Launch, Program
from kafkalab.runner.reading import OutputReading
from kafkalab.runner.reporter import Reporter, ReportRun, WaitForNews
from kafkalab.runner.routes import Route, unread_streams

if TYPE_CHECKING:
    from kafkalab.runner.archive import OutputArchive
    from kafkalab.runner.python_hook import PythonHook

CLOSE_GRACE_S: Final = 5.0
LEFTOVERS_NOTICE: Final = "stopped the processes that the command left running."


@dataclass(frozen=True, slots=True, kw_only=True)
class RunOptions:
    """What to run, and how to read it."""

    command: tuple[str, ...]
    """The command as the user gave it, with its placeholders."""
    directory: str
    """The program's working directory."""
    origin: RunOrigin
    routes: Sequence[Route]
    name: str = ""
    """The name that the user has given the program. By default, it is derived from the command."""
    run_id: str = ""
    has_python_hook: bool = False
    can_restart: bool = False
    copy_to: OutputBuffer | None = None
    """A buffer that also gets the program's bytes."""
    output_folder: Path | None = None
    """Where the output is saved, if the app has turned that on."""


class RunListener:
    """Hears about a runner's changes, on any thread. The methods must not call the runner."""

    def on_start(self, run: Run) -> None:
        """The program has started."""

    def on_end(self, run: Run, *, will_restart: bool) -> None:
        """The program has ended, or could not be started."""

    def on_cluster_gone(self) -> None:
        """The cluster has stopped. The program keeps running."""


class Runner:
    """Runs a command, possibly several times. Call :meth:`start`, and always finish with :meth:`close`. All methods are thread-safe.

    :param prepare: returns the command and environment for the next start. It may raise :class:`HostError` or :class:`OSError`.
    """

    def __init__(
        self,
        options: RunOptions,
        prepare: Callable[[], Launch],
        report_run: ReportRun,
        cleanup: Cleanup,
        listener: RunListener | None = None,
        *,
        wait_for_news: WaitForNews | None = None,
    ) -> None:
        self._options = options
        self._prepare = prepare
        self._cleanup = cleanup
        self._listener = listener or RunListener()
        self._hook: PythonHook | None = None
        self._sources = Sources(options.directory)
        self._changed = threading.Condition()
        self._starting = threading.Lock()
        self._program: Program | None = None
        """The latest start. After its end, a stop still reaches a service that it has left running."""
        self._waiter: threading.Thread | None = None
        self._will_restart = False
        self._is_asked_to_end = False
        self._is_closed = False
        self.repeating_warning: RepeatedLine | None = None
        """What the program was still logging when it last ended, with secrets masked."""
        self.run = Run(
            id=options.run_id or id_of(options.origin, options.name or options.command, options.directory),
            name=options.name or name_of(options.command, options.directory),
            origin=options.origin,
            state="exited",
            started_ms=wall_ms(),
            command=options.command,
            directory=options.directory,
            has_python_hook=options.has_python_hook,
            can_restart=options.can_restart,
            unread_streams=unread_streams(options.routes),
        )
        self._requests: queue.SimpleQueue[RunRequest | None] = queue.SimpleQueue()
        self._secrets = KnownSecrets()
        report_run = marking(report_run, self._secrets)
        self._reporter = Reporter(
            report_run,
            complete=self._complete,
            on_request=self._requests.put,
            on_gone=self._listener.on_cluster_gone,
            on_clients=self._note_clients,
            wait_for_news=wait_for_news,
        )
        self._archive = None if options.output_folder is None else self._open_archive(options.output_folder)
        self._executor = threading.Thread(target=self._execute_requests, name="kafkalab-requests", daemon=True)
        self._executor.start()

    @property
    def run_id(self) -> str:
        """The id that the cluster has given the run. Empty until it has replied."""
        return self._reporter.run_id

    @property
    def reads_keys(self) -> bool:
        """Whether the program was reading single keys at the latest Ctrl+C."""
        return (program := self._program) is not None and program.reads_keys

    @property
    def has_stopped_leftovers(self) -> bool:
        """Whether the latest start exited by itself, and processes that it left running had to be stopped."""
        return (program := self._program) is not None and program.has_stopped_leftovers

    def start(self) -> None:
        """Start the program, unless it is running. A failure is also reported to the cluster.

        :raises OSError: if the command cannot be started.
        :raises ValueError: if an argument or a variable has a character that the system does not allow.
        :raises HostError: if the cluster does not provide the environment.
        """
        with self._starting:
            if self._is_closed or self.run.is_running:
                return
            self._is_asked_to_end = False
            fresh = replace(self.run, started_ms=wall_ms(), pid=None, pids=(), ended_ms=None, exit_status=None, failure="", kill_reason="")
            fresh = replace(fresh, was_asked_to_end=False)
            try:
                self._launch(self._prepare(), fresh)
            except (OSError, ValueError, HostError) as e:
                failure = str(e) if isinstance(e, HostError) else cannot_run(self._options.command, e)
                with self._changed:
                    self._program = None
                    self._set(replace(fresh, state="exited", ended_ms=wall_ms(), failure=failure))
                    self._listener.on_end(self.run, will_restart=False)
                raise

    def poll(self) -> int | None:
        """Return the exit status, or None while the program is running."""
        return self.run.exit_status

    def wait(self) -> int:
        """Wait until the program that was started has ended, and return its exit status."""
        with self._changed:
            while self.run.exit_status is None:
                self._changed.wait()
            return self.run.exit_status

    def stop(self, grace_s: float = STOP_GRACE_S) -> None:
        """Stop the program's processes, and wait until they have ended."""
        self._end(lambda program: program.stop(grace_s), is_users_wish=True)

    def kill(self, reason: KillReason = "") -> None:
        """Kill the program's processes, and wait until they have ended. Without a reason, this simulates a crash."""
        self._end(lambda program: program.kill(reason), is_users_wish=False)

    def forward(self, number: int) -> None:
        """Forward a signal to the program, unless it has already received it from the terminal."""
        self._is_asked_to_end = True
        if (program := self._program) is not None:
            program.forward(number)

    def notify(self, number: int) -> None:
        """Forward a signal that does not ask the program to end."""
        if (program := self._program) is not None:
            program.notify(number)

    def close(self) -> None:
        """Stop the program if it is running, and send the last report."""
        with self._starting:
            self._is_closed = True
        # A service that the user has detached in a terminal is meant to outlive the command.
        if self.run.is_running or self._options.origin == "app":
            self.stop(CLOSE_GRACE_S)
        if self._waiter is not None:
            self._waiter.join()
        self._requests.put(None)
        self._executor.join()
        self._reporter.close()
        if self._hook is not None:
            self._hook.close()
            self._cleanup.forget_directory(self._hook.copy)

    def _launch(self, launch: Launch, fresh: Run) -> None:
        options = self._options
        if options.name:
            launch = launch._replace(environment={**launch.environment, NAME_VARIABLE: options.name})
        if options.has_python_hook:
            launch = launch._replace(environment={**launch.environment, **self._python_hook().environment(launch.environment)})
        self._secrets.add_variables(launch.environment)
        self._secrets.add_arguments(launch.command)
        if self._archive is not None:
            self._archive.note_start(fresh.started_ms)
        reading = OutputReading([route.streams[0] for route in options.routes], self._take_output, self._reporter.note_uncounted)
        copies = [] if options.copy_to is None else [options.copy_to]
        routes = {route: [reading.buffers[route.streams[0]], *copies] for route in options.routes}
        with self._changed:
            try:
                program = Program(
                    launch,
                    routes,
                    self._cleanup,
                    keeps_services=options.can_restart,
                    on_pids=self._note_pids,
                    fetch_clients=self._reporter.exchange,
                )
            except BaseException:
                reading.close()
                raise
            self._program = program
            executable = find_executable(launch.command[0]) or ""
            self._set(replace(fresh, state="running", pid=program.pid, pids=(program.pid,), executable=executable))
            self._listener.on_start(self.run)
            self._waiter = threading.Thread(target=self._await_end, args=(program, reading), name="kafkalab-program", daemon=True)
            self._waiter.start()

    def _open_archive(self, folder: Path) -> OutputArchive:
        from kafkalab.runner.archive import OutputArchive

        # A recording masks the app's own secrets too.
        self._secrets.add_variables(os.environ)
        return OutputArchive(folder, self.run.name, self._secrets, on_loss=self._reporter.note_unsaved)

    def _take_output(self, lines: Sequence[OutputLine], exceptions: Sequence[ReportedException]) -> None:
        self._reporter.add_output(lines, exceptions)
        if self._archive is not None:
            self._archive.add(lines, exceptions)

    def _python_hook(self) -> PythonHook:
        from kafkalab.runner.python_hook import PythonHook

        self._hook = self._hook or PythonHook(self._options.directory)
        self._cleanup.watch_directory(self._hook.copy)
        return self._hook

    def _await_end(self, program: Program, reading: OutputReading) -> None:
        status = program.wait()
        ended_ms = wall_ms()
        reading.close()
        repeated = reading.repeating_warning(ended_ms)
        self.repeating_warning = None if repeated is None else repeated._replace(text=self._secrets.mask(repeated.text))
        self._report_interruption(program, reading)
        # Under exec, the command is often a test suite, whose last lines are no error of an application.
        if self._options.can_restart and self.run.state == "running" and status not in (0, *ENDED_FROM_OUTSIDE):
            reading.report_final_error(ended_ms)
        if self._archive is not None:
            self._archive.note_exit(wall_ms(), status)
        with self._changed:
            was_stopped = self.run.state == "stopping"
            ended = replace(self.run, pids=program.pids, ended_ms=ended_ms, exit_status=status, kill_reason=program.kill_reason)
            self._set(replace(ended, state="stopped" if was_stopped else "exited", was_asked_to_end=self._is_asked_to_end))
            self._listener.on_end(self.run, will_restart=was_stopped and self._will_restart)

    def _report_interruption(self, program: Program, reading: OutputReading) -> None:
        """Pass on the traceback of Ctrl+C as a stack sample."""
        found = reading.interruption
        if found is not None and (location := found.exception.location) is not None:
            sample = StackSample(self._sources.complete(location), text=found.exception.text, is_interruption=True)
            self._reporter.add_sample(ReportedSample(program.pid, sample))

    def _end(self, end: Callable[[Program], None], *, is_users_wish: bool) -> None:
        with self._changed:
            program = self._program
            waiter = self._waiter
            if self.run.is_running and is_users_wish:
                self._set(replace(self.run, state="stopping"))
        if program is not None:
            end(program)
        if waiter is not None:
            waiter.join()
        with self._changed:
            # A detached service is killed after its command has ended.
            if program is not None and program is self._program:
                self._set(replace(self.run, kill_reason=program.kill_reason))

    def _note_pids(self, pids: tuple[int, ...]) -> None:
        with self._changed:
            if pids != self.run.pids:
                self._set(replace(self.run, pids=pids))

    def _note_clients(self, pids: tuple[int, ...]) -> None:
        if (program := self._program) is not None:
            program.add_clients(pids)

    def _set(self, run: Run) -> None:
        self.run = run
        self._reporter.set_run(run, "" if self._program is None else self._program.start_id)
        self._changed.notify_all()

    def _complete(self, exception: PrintedException) -> PrintedException:
        if self._hook is not None:
            exception = self._hook.complete(exception)
        return with_source(exception, self._sources.complete)

    def _execute_requests(self) -> None:
        while (request := self._requests.get()) is not None:
            if self._is_closed:
                continue
            if request.action == "sample":
                self._sample(request.pid)
            elif self._options.can_restart:
                self._stop_or_start(request)
            self._reporter.finish_request(request)

    def _stop_or_start(self, request: RunRequest) -> None:
        self._will_restart = request.action == "restart"
        if request.action != "start":
            self.stop()
        if request.action != "stop":
            # The run has the reason.
            with suppress(OSError, ValueError, HostError):
                self.start()

    def _sample(self, pid: int | None) -> None:
        if self._hook is not None and pid is not None and (sample := self._hook.sample(pid)) is not None:
            self._reporter.add_sample(ReportedSample(pid, sample))


def cannot_run(command: Sequence[str], error: OSError | ValueError) -> str:
    """Explain why a command could not be started."""
    return translatable("{program} cannot be run: {reason}.").format(program=command[0], reason=getattr(error, "strerror", None) or error)
