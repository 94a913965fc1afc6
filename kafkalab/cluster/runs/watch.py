"""The thread that notices when a runner has gone silent, or a process of a run has connected."""

import threading
from pathlib import Path
from typing import Final

from kafkalab.cluster.runs.book import RunBook
from kafkalab.engine.server.applications.run_clients import RunClients
from kafkalab.engine.telemetry.hub import TelemetryHub

ROUND_S: Final = 1.0


class RunWatch:
    """Owns a cluster's :class:`RunBook`. The thread sleeps until the first run."""

    def __init__(self, hub: TelemetryHub, closing: threading.Event) -> None:
        self._closing = closing
        self._is_needed = threading.Event()
        self._thread = threading.Thread(target=self._run, name="kafkalab-runs", daemon=True)
        self.names_dir: Path | None = None
        """Where the nodes record their clients. None if processes are not identified."""
        self.book: Final = RunBook(hub, closing, on_use=self._is_needed.set, clients=self._clients)

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        """End the thread. ``closing`` must be set."""
        self.book.release_runners()
        self._is_needed.set()
        if self._thread.is_alive():
            self._thread.join()

    def _clients(self) -> dict[str, set[int]]:
        return {} if self.names_dir is None else RunClients(self.names_dir).by_start_id()

    def _run(self) -> None:
        self._is_needed.wait()
        while not self._closing.wait(ROUND_S):
            self.book.expire()
            self.book.follow_clients()
