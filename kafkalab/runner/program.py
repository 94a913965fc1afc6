"""One start of a command: its processes, and how they end."""

import secrets
import signal
import sys
import threading
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import closing, suppress
from typing import Final, NamedTuple

import psutil

from kafkalab.analysis.telemetry.runs import KillReason
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.engine.server.applications.run_clients import START_ID_VARIABLE
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.launchers import PausedLaunchers, master_of, recipients_among
from kafkalab.runner.members import Members, has_name, is_alive, parent_of
from kafkalab.runner.restarts import StoppedClients
from kafkalab.runner.routes import Route
from kafkalab.runner.stop_request import accept_stop_requests, request_stop
from kafkalab.runner.streams import ProgramStreams

STOP_GRACE_S: Final = 10.0
"""How long a process may take to exit before it is killed."""
LAUNCHER_GRACE_S: Final = 2.0
"""How long a launcher may take to exit, even if its client has left nothing of the grace period."""
SETTLE_S: Final = 1.0
"""How long a process may outlive the command before it is asked to exit. A ``tee`` may still be writing the command's output."""
KILL_WAIT_S: Final = 2.0
POLL_S: Final = 0.05
RESTART_POLL_S: Final = 0.02
WATCH_S_MAX: Final = 2.0
WATCH_COST_FACTOR: Final = 20
"""The pause between two searches for new processes is at least this many times as long as a search."""
HURRIED_WAIT_S: Final = 2.0
"""How long a blocked stdout may delay a program that was told to end."""

Selection = Callable[[], list[psutil.Process]]


class Launch(NamedTuple):
    """A command with its placeholders filled in, and its whole environment."""

    command: Sequence[str]
    environment: Mapping[str, str]
    directory: str | None = None
    """The working directory, unless it is this process's."""


class Program:
    """A running command. The constructor starts it, and its owner must call :meth:`wait`. The other methods are thread-safe.

    :param routes: the buffers for each route. If no route has a target, the program has no terminal and no stdin.
    :param keeps_services: whether a client that has detached itself keeps running when the command exits by itself.
    :param on_pids: called with the pids of the command's processes after each search.
    :param fetch_clients: called before processes are ended. It asks the cluster, and passes the answer to :meth:`add_clients`.
    :raises OSError: if the command cannot be started.
    """

    def __init__(
        self,
        launch: Launch,
        routes: Mapping[Route, Sequence[OutputBuffer]],
        cleanup: Cleanup,
        *,
        keeps_services: bool = False,
        on_pids: Callable[[tuple[int, ...]], None] = lambda pids: None,
        fetch_clients: Callable[[], None] = lambda: None,
    ) -> None:
        self._cleanup = cleanup
        self._keeps_services = keeps_services
        self._on_pids = on_pids
        self._fetch_clients = fetch_clients
        self.start_id: Final = secrets.token_hex(8)
        self._streams = ProgramStreams(routes)
        accept_stop_requests()
        self._command = self._streams.start(launch.command, {**launch.environment, START_ID_VARIABLE: self.start_id}, launch.directory)
        self.pid: Final = self._command.pid
        cleanup.watch_processes(self, [self._command.target])
        self._members = Members(self.pid, self._command.group, self.start_id)
        self._exited = threading.Event()
        self._stopping = threading.Lock()
        self._asking = threading.Lock()
        self._asked: set[psutil.Process] = set()
        """The processes that are shutting down. Another signal could cut that short."""
        self._is_ending = False
        """Whether the user wants the program to end."""
        self._is_stopping = False
        self._is_hurried = False
        self._is_gone = False
        self.has_stopped_leftovers = False
        self.kill_reason: KillReason = ""
        self._watcher = threading.Thread(target=self._watch, name="kafkalab-processes", daemon=True)
        self._watcher.start()

    @property
    def pids(self) -> tuple[int, ...]:
        return self._members.pids

    @property
    def reads_keys(self) -> bool:
        return self._command.reads_keys and not self._exited.is_set()

    def add_clients(self, pids: Collection[int]) -> None:
        """Take the processes that have connected to the cluster with this start's id."""
        self._members.add_clients(pids)

    def wait(self) -> int:
        """Wait until the command and its processes have ended, and its output has been copied. Return its status, as a shell would."""
        status = self._command.wait()
        self._exited.set()
        self._watcher.join()
        self._fetch_clients()
        # A launcher such as Yarn exits at once, while the application is still closing its clients.
        if not self._wait_for(self._leftovers, SETTLE_S):
            self._end_leftovers()
        self._is_gone = True
        self._members.release_group()
        self._cleanup.watch_processes(self, [])
        self._command.release()
        self._streams.note_exit()
        deadline = time.monotonic() + HURRIED_WAIT_S
        while not self._streams.join(POLL_S) and not (self._is_hurried and time.monotonic() >= deadline):
            pass
        return status

    def stop(self, grace_s: float) -> None:
        """Ask all processes but daemons to exit, clients first, and kill those that remain after the grace period."""
        self._is_ending = True
        deadline = time.monotonic() + grace_s
        # A stop that is under way keeps its order.
        if self._stopping.acquire(timeout=grace_s):
            try:
                self._shut_down(deadline)
            finally:
                self._stopping.release()
        self.kill("timeout")

    def kill(self, reason: KillReason = "") -> None:
        """Kill all processes but daemons.

        :param reason: why that is necessary. Empty for a simulated crash.
        """
        self._is_ending = True
        self._is_hurried = True
        self._fetch_clients()
        self._kill(self._members.without_daemons, reason)

    def forward(self, number: int) -> None:
        """Forward a signal that ends a program, unless the program has already received it from the terminal."""
        self._is_ending = True
        self._is_hurried |= number != signal.SIGINT or self._is_gone
        if not self._is_gone:
            with self._asking:
                self._members.refresh()
                if self._command.reaches_group(number):
                    self._asked.update(self._members.in_group())
                self._command.forward(number)

    def notify(self, number: int) -> None:
        """Forward any other signal, such as the SIGQUIT that makes a JVM print its threads."""
        if not self._exited.is_set():
            self._command.forward(number)

    def _leftovers(self) -> list[psutil.Process]:
        if self._is_ending:
            return self._members.without_daemons()
        if self._keeps_services:
            return self._members.in_group()
        return list(dict.fromkeys([*self._members.services(), *self._members.in_group()]))

    def _end_leftovers(self) -> None:
        self.has_stopped_leftovers = not self._is_ending
        deadline = time.monotonic() + STOP_GRACE_S
        with self._stopping:
            # A process that a stopping program has started is part of its shutdown.
            if not self._is_stopping:
                self._stop_in_order(self._leftovers, deadline)
        if not self._wait_for(self._leftovers, deadline - time.monotonic()):
            # A shell's background jobs ignore Ctrl+C.
            self._ask_to_exit(self._leftovers)
            self._wait_for(self._leftovers, SETTLE_S)
        self._kill(self._leftovers, "timeout")

    def _shut_down(self, deadline: float) -> None:
        if not self._is_stopping:
            # Ctrl+C may have been ignored.
            with self._asking:
                self._asked.clear()
        self._is_stopping = True
        self._fetch_clients()
        launchers = self._stop_in_order(self._members.without_daemons, deadline)
        # A client that has used up the grace period must not take the launchers' time to clean up.
        self._wait_for(_while_alive(launchers), LAUNCHER_GRACE_S)
        self._wait_for(self._members.without_daemons, deadline - time.monotonic())

    def _stop_in_order(self, selection: Selection, deadline: float) -> list[psutil.Process]:
        """Stop the clients among some processes, and then ask the others to exit. Return those others."""
        self._members.refresh()
        present = selection()
        stopped = StoppedClients()
        with closing(PausedLaunchers(self._cleanup)) as launchers:
            # A Windows console sends Ctrl+C to all of its processes, and a launcher there has no signal to forward.
            if sys.platform != "win32":
                self._stop_clients(selection, launchers, stopped, deadline)
            remaining = [process for process in present if process not in self._asked]
            self._ask_to_exit(lambda: self._started_by(remaining, selection()), skips_asked=True)
        while stopped and any(map(is_alive, remaining)) and time.monotonic() < deadline:
            if stopped.kill_restarts(remaining, known=present):
                self.kill_reason = "restart"
            time.sleep(RESTART_POLL_S)
        return remaining

    def _stop_clients(self, selection: Selection, launchers: PausedLaunchers, stopped: StoppedClients, deadline: float) -> None:
        """Stop the clients while their launchers are paused. A client that has started others is their launcher until they have exited."""
        while clients := [client for client in self._members.innermost_clients() if client in selection() and client not in self._asked]:
            services = self._members.with_workers([*clients, *filter(None, map(master_of, clients))])
            self._streams.expect_pause()
            starters = self._members.launchers_of(services)
            stopped.add(clients, starters)
            launchers.pause(starters, self._members.without_daemons())
            self._ask_to_exit(services.copy, skips_asked=True)
            launchers.resume(services)
            while any(map(is_alive, services)):
                if time.monotonic() >= deadline:
                    if starters:
                        self.kill_reason = "launcher"
                    return
                time.sleep(POLL_S)
                launchers.give_turn()
            self._members.refresh()

    def _started_by(self, processes: Collection[psutil.Process], among: Collection[psutil.Process]) -> list[psutil.Process]:
        """Return some members and their descendants, without what belongs to a shutdown that is under way."""
        closing_down = self._members.with_workers(self._asked)
        return [process for process in self._members.with_workers(processes) if process in among and process not in closing_down]

    def _ask_to_exit(self, selection: Selection, *, skips_asked: bool = False) -> None:
        with self._asking:
            self._members.refresh()
            wanted = [process for process in selection() if not (skips_asked and process in self._asked)]
            self._asked.update(wanted)
            recipients = recipients_among(wanted)
            unreached = request_stop(recipients, console_owner=self.pid if self._streams.is_background else 0)
        # A launcher such as py.exe exits with its child, and a kill would end both.
        waiting = {parent_of(process) for process in recipients if process not in unreached}
        hopeless = _while_alive([process for process in unreached if process.pid not in waiting])
        if unreached and not self._wait_for(hopeless, SETTLE_S):
            self._kill(hopeless, "unreachable")

    def _wait_for(self, selection: Selection, timeout_s: float) -> bool:
        """Wait until some processes have ended, including those that they start meanwhile. Return False on timeout."""
        deadline = time.monotonic() + timeout_s
        while True:
            self._members.refresh()
            remaining = [process for process in selection() if not self._is_at_prompt(process)]
            if not remaining:
                return True
            while any(map(is_alive, remaining)):
                if time.monotonic() >= deadline:
                    return False
                time.sleep(POLL_S)

    def _is_at_prompt(self, process: psutil.Process) -> bool:
        """Whether a process only waits for the answer to "Terminate batch job (Y/N)?", as a batch file does after Ctrl+C."""
        return process in self._asked and has_name(process, "cmd.exe")

    def _kill(self, selection: Selection, reason: KillReason) -> None:
        deadline = time.monotonic() + KILL_WAIT_S
        self._members.refresh()
        if not all(map(self._is_at_prompt, selection())):
            self.kill_reason = reason or self.kill_reason
        while (remaining := selection()) and time.monotonic() < deadline:
            for process in remaining:
                with suppress(psutil.Error, OSError):
                    process.kill()
            self._wait_for(selection, POLL_S)

    def _watch(self) -> None:
        started_s = time.monotonic()
        pause_s = POLL_S
        while not self._exited.wait(pause_s):
            began_s = time.thread_time()
            if self._members.has_changed():
                self._members.refresh()
                self._cleanup.watch_processes(self, [self._command.target, *(each.pid for each in self._members.without_daemons())])
                self._on_pids(self.pids)
            # Most processes start early.
            by_age_s = min(max(POLL_S, (time.monotonic() - started_s) / 20), WATCH_S_MAX)
            pause_s = max(by_age_s, (time.thread_time() - began_s) * WATCH_COST_FACTOR)


def _while_alive(processes: Sequence[psutil.Process]) -> Selection:
    return lambda: list(filter(is_alive, processes))
