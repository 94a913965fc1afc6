"""Shows a test's cluster in the desktop app, for ``kafkalab exec --open`` and ``pytest --kafkalab-open``."""

import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.lab.cluster import LocalCluster
from kafkalab.lab.control.client import ControlClient

OPEN_TIMEOUT_S: Final = 120.0
CLOSE_TIMEOUT_S: Final = 10.0
POLL_INTERVAL_S: Final = 0.1
KEPT_NOTICE: Final = "The cluster is still running so that you can inspect it. Close the KafkaLab window to continue."


class LiveWindow:
    """Runs the desktop app in a separate process to display a cluster. The constructor waits until the app has connected, so that the app
    does not miss any early activity.

    :param is_cancelled: a callback that returns True to stop waiting for the app.
    :param follows_command: open the page of the first application that connects, and show how the command ends.
    :raises HostError: if the app does not open, for example because there is no display.
    """

    def __init__(self, cluster: LocalCluster, is_cancelled: Callable[[], bool] = lambda: False, *, follows_command: bool = False) -> None:
        self._is_cancelled = is_cancelled
        self._output = tempfile.TemporaryFile()  # noqa: SIM115
        # Pass -P so that modules in the user's project cannot shadow the modules that the app imports.
        command = [sys.executable, "-P", "-m", "kafkalab", "app", "--attach", cluster.bootstrap_servers]
        if follows_command:
            command.append("--follow-command")
        self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=self._output, stderr=self._output)
        try:
            self._wait_until_connected(ControlClient(cluster.control_url, cluster.control_token))
        except BaseException:
            self.close()
            raise

    @property
    def is_open(self) -> bool:
        """Whether the app is still running."""
        return self._process.poll() is None

    def wait_until_closed(self) -> None:
        """Wait until the user has closed the app."""
        while self.is_open and not self._is_cancelled():
            time.sleep(POLL_INTERVAL_S)

    def close(self) -> None:
        """Quit the app if it is still running."""
        self._process.terminate()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(CLOSE_TIMEOUT_S)
        self._process.kill()
        self._process.wait()
        self._output.close()

    def _wait_until_connected(self, client: ControlClient) -> None:
        deadline = time.monotonic() + OPEN_TIMEOUT_S
        while self.is_open and not self._is_cancelled() and not client.post("info")["open_streams"]:
            if time.monotonic() > deadline:
                raise HostError(f"The app did not connect within {OPEN_TIMEOUT_S:g} s. Check that kafkalab ps lists the cluster.")
            time.sleep(POLL_INTERVAL_S)
        if self._process.returncode and not self._is_cancelled():
            self._output.seek(0)
            raise HostError(f"The app could not be opened. {self._output.read().decode(errors='replace').strip()}")
