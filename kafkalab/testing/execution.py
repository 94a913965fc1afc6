"""Implements ``kafkalab exec``, which runs a command against a dedicated cluster."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from typing import Final

from kafkalab.engine.telemetry.recorded import CommandExited
from kafkalab.host.cluster import ClusterHost
from kafkalab.lab.options import ClusterOptions
from kafkalab.lab.processes.process_tree import ProcessTree
from kafkalab.lab.processes.signals import end_signals, handle_signals
from kafkalab.testing.command_cluster import CommandCluster
from kafkalab.testing.live_window import KEPT_NOTICE, LiveWindow
from kafkalab.testing.report import application_lines

SIGNALS_BEFORE_KILL: Final = 3
NOTHING_CONNECTED: Final = (
    "no application connected. Does the command read KAFKA_BOOTSTRAP_SERVERS? @EmbeddedKafka and Testcontainers start their own broker: "
    "remove them to use this cluster."
)


class Execution:
    """A single run of a command. The cluster stays up until the command exits, even after a signal, so that clients can close
    gracefully.
    """

    def __init__(self, options: ClusterOptions, *, is_quiet: bool = False, opens_app: bool = False) -> None:
        self._is_quiet = is_quiet
        self._opens_app = opens_app
        self._options = options
        self._lock = threading.Lock()
        self._signals: list[int] = []
        self._tree: ProcessTree | None = None

    def run(self, command: Sequence[str], templates: Mapping[str, str]) -> int:
        """Run the command and return its exit status.

        :raises HostError: when the cluster or the app does not start.
        :raises OSError: when the command cannot be started.
        """
        with handle_signals(end_signals(), self._on_signal), closing(CommandCluster(self._options)) as cluster, ExitStack() as cleanup:
            cluster.start()
            window = None
            if self._opens_app:
                window = LiveWindow(cluster.host, is_cancelled=lambda: bool(self._signals), follows_command=True)
                cleanup.callback(window.close)
            with self._lock:
                if self._signals:
                    return 128 + self._signals[0]
                tree = self._tree = cluster.launch(command, templates)
            try:
                status = tree.wait()
            finally:
                tree.kill()
                with self._lock:
                    self._tree = None
            lines = self._report(cluster.host, tree.pid, status)
            if window is not None:
                cluster.host.hub.emit(CommandExited(at_ms=time.time() * 1000, node_id=-1, status=status))
            if status and (record := self._options.record) is not None and record.path is not None:
                from kafkalab.analysis.recording.file import open_command_line

                cluster.host.note_failure(record.title, f"exit status {status}")
                lines.append(f"kafkalab exec: recording: {open_command_line(record.path)}")
            if status and window is not None and window.is_open and not self._signals:
                lines.append(f"kafkalab exec: exit status {status}. {KEPT_NOTICE}")
            # Return the command's status even if stderr is closed.
            with suppress(OSError):
                for line in lines:
                    print(line, file=sys.stderr)  # noqa: T201
            if status and window is not None:
                window.wait_until_closed()
            return status

    def _report(self, host: ClusterHost, pid: int, status: int) -> list[str]:
        if not host.hub.requests.settings.of_clients:
            return []
        # Mark the applications as exited even in quiet mode, where no summary is printed. This call also finalizes the application
        # summaries that are saved in the recording.
        host.mark_applications_exited(pid, status)
        if self._is_quiet:
            return []
        summaries = host.applications()
        heading = "summary" if summaries else NOTHING_CONNECTED
        return [f"kafkalab exec: {heading}", *application_lines(summaries, host.findings())]

    def _on_signal(self, number: int) -> None:
        with self._lock:
            self._signals.append(number)
            if self._tree is None:
                return
            if len(self._signals) < SIGNALS_BEFORE_KILL:
                self._tree.forward(number)
            else:
                self._tree.kill()
