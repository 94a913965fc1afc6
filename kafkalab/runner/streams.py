"""Connects a command to the channels and files through which its output is read."""

import sys
from collections.abc import Mapping, Sequence
from typing import Final, Protocol

from kafkalab.analysis.telemetry.runs import Stream
from kafkalab.common.processes.process_tree import ProcessTree, Streams
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.channel import Channel
from kafkalab.runner.redirected_file import RedirectedFile
from kafkalab.runner.routes import Route

if sys.platform != "win32":
    from kafkalab.runner.terminal.controlling import ControllingTerminal
    from kafkalab.runner.terminal.session import TerminalSession


class Command(Protocol):
    """A command's first process. :class:`ProcessTree` describes the members."""

    pid: int
    target: int
    group: int | None
    reads_keys: bool

    def wait(self) -> int: ...

    def reaches_group(self, number: int) -> bool: ...

    def forward(self, number: int) -> None: ...

    def release(self) -> None: ...


class ProgramStreams:
    """The streams of one start of a command.

    :param routes: the buffers for each route.
    """

    def __init__(self, routes: Mapping[Route, Sequence[OutputBuffer]]) -> None:
        self._routes = routes
        self._readers: list[Channel | RedirectedFile] = []
        self.is_background: Final = bool(routes) and all(route.target is None for route in routes)
        """Whether the command has no stdin and no terminal. On Windows, it then has its own console."""

    def start(self, command: Sequence[str], environment: Mapping[str, str], directory: str | None) -> Command:
        """Start the command, and the threads that read its output.

        :raises OSError: if the command cannot be started.
        """
        try:
            streams = self._open()
            if sys.platform != "win32":
                for reader in self._readers:
                    if isinstance(reader, Channel) and isinstance(reader.proxy, ControllingTerminal):
                        return TerminalSession(command, environment, streams, reader.proxy)
            return ProcessTree(command, environment, streams, directory)
        except BaseException:
            self.note_exit()
            raise
        finally:
            for reader in self._readers:
                reader.start()

    def expect_pause(self) -> None:
        """Note that KafkaLab is about to pause the command, which must not pass for its answer to an earlier Ctrl+Z."""
        if sys.platform != "win32":
            for reader in self._readers:
                if isinstance(reader, Channel) and isinstance(reader.proxy, ControllingTerminal):
                    reader.proxy.is_suspend_key_last = False

    def note_exit(self) -> None:
        """Let the threads end once they have copied what the program has written."""
        for reader in self._readers:
            reader.note_exit()

    def join(self, timeout_s: float) -> bool:
        """Wait until the output has been copied. Return False on timeout."""
        return all(reader.join(timeout_s) for reader in self._readers)

    def _open(self) -> Streams:
        descriptors: dict[Stream, int] = {}
        for route, buffers in self._routes.items():
            if route.path:
                self._readers.append(RedirectedFile(route.path, buffers))
            else:
                channel = Channel(buffers, route.target, has_keyboard=route.has_keyboard)
                self._readers.append(channel)
                descriptors |= dict.fromkeys(route.streams, channel.write_end)
        return Streams(descriptors.get("stdout"), descriptors.get("stderr"), self.is_background, inherits_others=not self.is_background)
