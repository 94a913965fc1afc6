"""Runs a ``docker`` command in the background, and passes its output on."""

import time
from collections.abc import Sequence
from typing import Final

from kafkalab.cluster.containers.docker.docker_cli import docker_environment
from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.common.processes.process_tree import ProcessTree, Streams
from kafkalab.runner.channel import Channel, Sink

OUTPUT_WAIT_S: Final = 5.0
_STEP_S: Final = 0.02


class DockerCommand:
    """A running command that the terminal's signals do not reach. Always finish with :meth:`wait` or :meth:`end`.

    :param sinks: one for both streams, or one for stdout and one for stderr.
    :param terminal: the descriptor of a terminal that also gets the output.
    :raises OSError: if the command cannot be started.
    """

    def __init__(self, arguments: Sequence[str], sinks: Sequence[Sink], cleanup: Cleanup | None, terminal: int | None = None) -> None:
        self._cleanup = cleanup
        self._channels = [Channel([sink], terminal) for sink in sinks]
        streams = Streams(self._channels[0].write_end, self._channels[-1].write_end, is_background=True)
        try:
            self.tree = ProcessTree(["docker", *arguments], {**docker_environment(), "COMPOSE_MENU": "false"}, streams)
        except OSError:
            for channel in self._channels:
                channel.note_exit()
            raise
        finally:
            for channel in self._channels:
                channel.start()
        if cleanup is not None:
            cleanup.watch_processes(self, [self.tree.target])

    def wait(self) -> int:
        """Wait for the command and its output, and return its exit status."""
        status = self.tree.wait()
        if self._cleanup is not None:
            self._cleanup.watch_processes(self, [])
        for channel in self._channels:
            channel.note_exit()
            channel.join(OUTPUT_WAIT_S)
        return status

    def end(self, wait_s: float = 0.0) -> None:
        """Kill the command, unless it exits by itself in time."""
        deadline = time.monotonic() + wait_s
        while self.tree.poll() is None:
            if time.monotonic() >= deadline:
                self.tree.kill()
            time.sleep(_STEP_S)
        self.wait()
