"""Supervises one Java process across restarts and collects its log."""

import locale
import os
import re
import threading
import time
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import IO, Final

from kafkalab.analysis.telemetry.java import LOG_LINES_MAX, JavaProgram, JavaState
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java.output import JavaOutput
from kafkalab.cluster.java.rest import WorkerRest
from kafkalab.cluster.java.workspace import JavaWorkspace
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.processes.process_tree import ProcessTree
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config.properties import properties_text

LINE_BYTES_MAX: Final = 2_000
LOOK_INTERVAL_S: Final = 0.2
HEALTH_TIMEOUT_S: Final = 2.0
CAUSE_CHARS_MAX: Final = 300
_STREAMS_STATE: Final = re.compile(r"stream-client \[.*] State transition from \w+ to (RUNNING|ERROR)$")
"""Matches Kafka Streams state transitions, which are visible only in the log.

After a transition to ERROR, the JVM keeps running but has no processing threads.
"""
_EXCEPTION: Final = re.compile(r'(?:Caused by: |Exception in thread "[^"]*" )?(?:[\w$]+\.)+(\w+(?:Exception|Error)\b.*)|(Error\b.*)')


class SupervisedProgram:
    """Supervises one Java process. All methods are thread-safe.

    :param report: called with each new state, in order.
    """

    def __init__(self, program: JavaProgram, report: Callable[[JavaProgram], None], output: JavaOutput | None = None) -> None:
        self.now = program
        self.workspace: Final = JavaWorkspace()
        self.settings_file: Final = self.workspace.folder / f"{program.kind}.properties"
        self._report = report
        self._output = output
        self._log: deque[str] = deque(maxlen=LOG_LINES_MAX)
        self._cause = ""
        self._tree: ProcessTree | None = None
        self._ordered_end: tuple[JavaState, str] | None = None
        self._is_closed = False
        self._changed = threading.Condition()

    def log(self) -> list[str]:
        """The most recent lines of the process's output, including output from before a restart."""
        with self._changed:
            return list(self._log)

    def launch(self, command: Sequence[str], settings: Mapping[str, str], timeout: float) -> None:
        """Start the Java process unless it is already running. The process is terminated if it does not become ready within ``timeout``.

        :raises OSError: if the process cannot be started.
        """
        with self._changed:
            if self.now.is_alive or self._is_closed:
                return
            self.settings_file.write_text(properties_text(settings), encoding="ascii")
            read_end, write_end = os.pipe()
            output = os.fdopen(read_end, "rb")
            try:
                self._tree = tree = self.workspace.launch(command, write_end, self.now.folder)
            except OSError:
                output.close()
                raise
            finally:
                os.close(write_end)
            self._ordered_end, self._cause = None, ""
            self.now = replace(self.now, pid=tree.pid)
            self._enter(JavaState.STARTING)
        reader = self._in_thread(self._read, output)
        self._in_thread(self._await_exit, tree, reader)
        self._in_thread(self._await_readiness, tree, timeout)

    def wait_until_running(self) -> JavaProgram:
        """Wait until the process is ready, and return its state.

        :raises HostError: if the process exits before it is ready.
        """
        with self._changed:
            self._changed.wait_for(lambda: self.now.state not in (JavaState.STARTING, JavaState.STOPPING))
            if self.now.state is not JavaState.RUNNING:
                raise HostError(
                    self.now.failure or translatable("{program} was terminated before it was ready.").format(program=self.now.name)
                )
            return self.now

    def end(self, state: JavaState, grace_s: float = 0.0, failure: str = "") -> None:
        """Stop the process and wait for it to exit. A graceful shutdown is attempted first if ``grace_s`` is positive."""
        with self._changed:
            if (tree := self._tree) is None:
                return
            self._ordered_end = state, failure
            if grace_s:
                self._enter(JavaState.STOPPING)
        if grace_s:
            tree.end(grace_s)
        else:
            tree.kill()
        with self._changed:
            self._changed.wait_for(lambda: self._tree is not tree)

    def close(self, grace_s: float) -> None:
        """Stop the process permanently and delete its files."""
        with self._changed:
            self._is_closed = True
        self.end(JavaState.STOPPED, grace_s)
        self.workspace.close()

    def _enter(self, state: JavaState, failure: str = "") -> None:
        self.now = replace(self.now, state=state, failure=failure)
        self._report(self.now)
        if self._output is not None:
            self._output.take_state(self.now)
        self._changed.notify_all()

    def _in_thread(self, work: Callable[..., None], *args: object) -> threading.Thread:
        thread = threading.Thread(target=work, args=args, name=f"kafkalab-{self.now.name}", daemon=True)
        thread.start()
        return thread

    def _read(self, output: IO[bytes]) -> None:
        secrets = own_secrets()
        with output:
            while raw := output.readline(LINE_BYTES_MAX):
                # Mask passwords. Connect logs URLs that contain passwords, and a log line can end up in a saved recording if it is reported
                # as the cause of a failure.
                line = secrets.mask(raw.decode(locale.getencoding(), errors="replace").rstrip())
                with self._changed:
                    self._log.append(line)
                    if self._output is not None:
                        self._output.take_line(line)
                    if thrown := _EXCEPTION.match(line):
                        self._cause = (thrown[1] or thrown[2])[:CAUSE_CHARS_MAX]
                    if self.now.url or not (entered := _STREAMS_STATE.search(line)):
                        continue
                    if entered[1] == "ERROR" and self._tree is not None and self._ordered_end is None:
                        self._ordered_end = JavaState.FAILED, self._failure(translatable("{program} has stopped processing records."))
                        self._tree.kill()
                    elif self.now.state is JavaState.STARTING:
                        self._become_ready()

    def _become_ready(self) -> None:
        # The process is ready, so it has recovered from any earlier exception. Clear that exception, so that it is not blamed if the
        # process exits later.
        self._cause = ""
        self._enter(JavaState.RUNNING)

    def _await_exit(self, tree: ProcessTree, reader: threading.Thread) -> None:
        status = self.workspace.wait(tree)
        # Limit the wait: a plugin's child process may have left the process group and still hold the pipe open.
        reader.join(1.0)
        with self._changed:
            self._tree = None
            if status > 128:
                # The process was killed by a signal, so do not report the last logged exception as the cause. It could be an unrelated
                # error from any connector.
                self._cause = ""
            text = translatable("{program} exited with status {status}.")
            self._enter(*self._ordered_end or (JavaState.FAILED, self._failure(text, status=status)))

    def _await_readiness(self, tree: ProcessTree, timeout: float) -> None:
        deadline = time.monotonic() + timeout
        while True:
            answers = bool(self.now.url) and WorkerRest(self.now.url, HEALTH_TIMEOUT_S).is_healthy()
            with self._changed:
                if self._tree is not tree or self.now.state is not JavaState.STARTING or self._ordered_end is not None:
                    return
                if answers:
                    self._become_ready()
                elif time.monotonic() > deadline:
                    text = translatable(
                        "{program} was not ready after {seconds:g} s and was terminated. Check that the brokers are online."
                    )
                    self._ordered_end = JavaState.FAILED, self._failure(text, seconds=timeout)
                    tree.kill()
                else:
                    self._changed.wait(LOOK_INTERVAL_S)

    def _failure(self, what: str, **values: object) -> str:
        text = translatable("{what} Last error in its log: {cause}") if self._cause else translatable("{what} Check its log for details.")
        return text.format(what=what.format(program=self.now.name, **values), cause=self._cause)
