"""Implements ``kafkalab run``, which runs a command in the user's terminal against a cluster that is already running."""

import os
import queue
import sys
import threading
from collections.abc import Callable, Mapping
from contextlib import closing
from typing import Final, NamedTuple

from kafkalab.analysis.output.repeats import RepeatedLine
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.common.processes.signals import end_signals, handle_signals
from kafkalab.common.texts import joined
from kafkalab.runner.locale_coercion import without_coerced_locale
from kafkalab.runner.log_follower import LogFollower
from kafkalab.runner.program import Launch
from kafkalab.runner.remote import RemoteCluster
from kafkalab.runner.runner import RunListener, Runner, RunOptions
from kafkalab.runner.signals import NOTIFICATIONS, EndRequests, forwarded_signals

if sys.platform != "win32":
    from kafkalab.runner.terminal.modes import SavedModes

EXIT_CANNOT_RUN: Final = 126
_WAITING: Final = "Waiting for Start in the app. Press Ctrl+C to quit."


class Outcome(NamedTuple):
    run_id: str
    """Empty if the cluster has stopped, or has never replied."""
    status: int
    has_stopped_leftovers: bool = False
    repeating_warning: RepeatedLine | None = None


class ForegroundRun(RunListener):
    """Runs a command until it exits by itself. While the app has stopped it, this waits for the next start.

    :param stays: also wait after the program has exited by itself.
    :param say: prints a notice.
    """

    def __init__(self, cluster: RemoteCluster, *, stays: bool, say: Callable[[str], None]) -> None:
        self._cluster = cluster
        self._stays = stays
        self._say = say
        self._runner: Runner | None = None
        self._starts = 0
        self.end_requests = EndRequests()
        """The signals since the program was last started."""
        self._is_running = False
        self._is_cluster_gone = False
        self._done: queue.SimpleQueue[None] = queue.SimpleQueue()
        if sys.platform != "win32":
            self._modes = SavedModes()

    def run(self, options: RunOptions, templates: Mapping[str, str]) -> Outcome:
        """Run the command. Must be called on the main thread.

        :raises HostError: if the cluster does not provide the environment.
        :raises OSError: if the command cannot be started.
        """
        # Wait for the cluster while Ctrl+C still has its usual effect.
        inherited = without_coerced_locale(os.environ)
        launches = [self._cluster.launch_of(options.command, templates, inherited)]

        def prepare() -> Launch:
            return launches.pop() if launches else self._cluster.launch_of(options.command, templates, inherited)

        with (
            handle_signals(forwarded_signals(), self._on_signal),
            closing(Cleanup()) as cleanup,
            closing(Runner(options, prepare, self._cluster.report_run, cleanup, self, wait_for_news=self._cluster.wait_for_news)) as runner,
        ):
            self._runner = runner
            if self.end_requests.first:
                return Outcome("", 128 + self.end_requests.first)
            runner.start()
            self._done.get()
        status = runner.poll()
        run_id = "" if self._is_cluster_gone else runner.run_id
        return Outcome(run_id, EXIT_CANNOT_RUN if status is None else status, runner.has_stopped_leftovers, runner.repeating_warning)

    def on_start(self, run: Run) -> None:
        self._is_running = True
        self.end_requests = EndRequests()
        self._starts += 1
        if self._starts > 1:
            self._say(f"started {run.name} again")

    def on_end(self, run: Run, *, will_restart: bool) -> None:
        self._is_running = False
        if sys.platform != "win32" and run.state == "stopped":
            self._modes.restore()
        if run.kill_reason:
            self._say(run.kill_notice)
        if will_restart or not self._starts:
            return
        is_ended_by_user = run.state == "exited" and bool(self.end_requests.first)
        if is_ended_by_user or self._is_cluster_gone or not (self._stays or run.state == "stopped" or run.failure):
            self._done.put(None)
        elif run.failure:
            self._say(joined((run.failure, _WAITING), " "))
        elif run.state == "stopped":
            self._say(f"{run.name} was stopped through KafkaLab. {_WAITING}")
        else:
            self._say(f"{run.name} exited with status {run.exit_status}. {_WAITING}")

    def on_cluster_gone(self) -> None:
        self._is_cluster_gone = True
        self._say("the cluster has stopped.")
        if not self._is_running:
            self._done.put(None)

    def _on_signal(self, number: int) -> None:
        runner = self._runner
        if number in NOTIFICATIONS and runner is not None and runner.run.is_running:
            runner.notify(number)
            return
        if runner is not None and runner.run.state == "running":
            self.end_requests.add(number, runner)
        else:
            self.end_requests.add(number, None)
            self._done.put(None)


def follow_log(cluster: RemoteCluster, app: str, path: str, say: Callable[[str], None]) -> str:
    """Follow a log file until a signal arrives. Return the run's id, or an empty string if the cluster has stopped.

    :raises HostError: if the cluster does not respond.
    """
    cluster.prepare_run()
    done = threading.Event()
    is_gone = threading.Event()

    def on_gone() -> None:
        say("the cluster has stopped.")
        is_gone.set()
        done.set()

    with (
        handle_signals(end_signals(), lambda number: done.set()),
        closing(LogFollower(app, path, os.getcwd(), cluster.report_run, on_gone=on_gone)) as follower,
    ):
        say(f"following {follower.run.log_path} for {app}. Press Ctrl+C to quit.")
        if follower.run.failure:
            say(follower.run.failure)
        done.wait()
    return "" if is_gone.is_set() else follower.run_id
