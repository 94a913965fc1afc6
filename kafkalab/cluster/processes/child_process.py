"""The parent side of RPC to a child process.

Messages are exchanged over the child's stdin and stdout (see :mod:`kafkalab.cluster.processes.frames`). The child writes its log to this
process's stderr. The child's end of the connection is implemented in :mod:`kafkalab.cluster.processes.parent_link`. If this process dies,
the child reads EOF and exits.
"""

import itertools
import logging
import os
import subprocess
import sys
import threading
from collections.abc import Callable, Collection
from concurrent.futures import Future
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from kafkalab.cluster.processes.frames import RemoteAnswer, RemoteCall, encode_frame, read_frame
from kafkalab.common.texts import translatable

_log = logging.getLogger(__name__)

EXIT_WAIT_S: Final = 10.0
_CREATION_FLAGS: Final = getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0) | getattr(subprocess, "CREATE_NO_WINDOW", 0)
"""Windows process creation flags.

These flags keep the child from receiving the parent's Ctrl+C, and from opening a console window if the parent has no console.
"""


class ChildEnded(Exception):
    """The child process exited before replying. The message has the form ``signal 9`` or ``exit status 1``."""


class ChildProcess:
    """Starts a Python process that runs ``module``. The child is idle until :meth:`listen` is called and the first RPC call arrives.

    All methods are thread-safe.

    :param descriptors: the file descriptors that the child inherits. Windows allows none.
    """

    def __init__(self, module: str, descriptors: Collection[int] = ()) -> None:
        self._process = subprocess.Popen(
            # Without -P, the child would import from the working directory.
            [sys.executable, "-P", "-m", "kafkalab.cluster.processes.child_main", module],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=_child_stderr(),
            env=python_environment(),
            pass_fds=descriptors,
            # Start a new session so that Ctrl+C reaches only the parent, which then shuts down its children gracefully.
            start_new_session=sys.platform != "win32",
            creationflags=_CREATION_FLAGS,
        )
        self._numbers = itertools.count(1)
        self._answers: dict[int, Future[Any]] = {}
        self._end: str | None = None
        self._lock = threading.Lock()
        """Guards the RPC calls that are awaiting a reply, and the child's exit state."""
        self._input_lock = threading.Lock()
        """Guards writes to the child's stdin. A write can block if the child is paused. This is a separate lock so that replies can still
        be read while a write is blocked.
        """
        self._reader: threading.Thread | None = None

    @property
    def pid(self) -> int:
        """The process id."""
        return self._process.pid

    @property
    def exit_status(self) -> int | None:
        """The exit status, or None while the process is running. It is negative if a signal terminated the process."""
        return self._process.returncode

    @property
    def end(self) -> str | None:
        """How the process exited, such as ``signal 9`` or ``exit status 1`` (see :class:`ChildEnded`). None while the process is
        running.
        """
        return self._end

    def listen(self, on_message: Callable[[str, Any], None], on_end: Callable[[int], None]) -> None:
        """Start reading the child's messages.

        :param on_message: called with the kind and value of each message that is not a reply.
        :param on_end: called with the exit status, before pending calls fail.
        """
        self._reader = threading.Thread(target=self._read, args=(on_message, on_end), name=f"kafkalab-child-{self.pid}", daemon=True)
        self._reader.start()
        self._send("log_levels", _log_levels())

    def call(self, method: str, /, *args: Any, **named: Any) -> Future[Any]:
        """Call a method in the child. The future raises the method's exception, or :class:`ChildEnded` if the child exits first."""
        answer: Future[Any] = Future()
        call = RemoteCall(next(self._numbers), method, args, named)
        with self._lock:
            if self._end is not None:
                answer.set_exception(ChildEnded(self._end))
                return answer
            self._answers[call.number] = answer
        self._send("call", call)
        return answer

    def notify(self, method: str, /, **named: Any) -> None:
        """Call a method in a child that never replies."""
        self._send("call", RemoteCall(0, method, (), named))

    def send_signal(self, number: int) -> None:
        """Send a signal, unless the process has exited."""
        self._process.send_signal(number)

    def kill(self) -> None:
        """Kill the process with SIGKILL, or with TerminateProcess on Windows."""
        self._process.kill()

    def close(self) -> None:
        """Close the child's stdin and wait for the process to exit. Kill the process if necessary."""
        self._close_input()
        if self._reader is None:
            # The child process never received an RPC call, so it has no work to finish. It may still be importing modules, so do not wait
            # for it.
            self.kill()
            self._process.wait()
            self._close_output()
            return
        try:
            self._process.wait(EXIT_WAIT_S)
        except subprocess.TimeoutExpired:
            _log.error("process %s did not exit; killing it", self.pid)
            self.kill()
        self._reader.join()

    def _send(self, kind: str, value: Any) -> None:
        assert self._process.stdin is not None
        frame = encode_frame(kind, value)
        # Ignore write errors. If the child has exited, the reader thread will see EOF and handle the exit.
        with self._input_lock, suppress(OSError, ValueError):
            self._process.stdin.write(frame)
            self._process.stdin.flush()

    def _read(self, on_message: Callable[[str, Any], None], on_end: Callable[[int], None]) -> None:
        assert self._process.stdout is not None
        try:
            while (frame := read_frame(self._process.stdout)) is not None:
                kind, value = frame
                if kind == "answer":
                    self._on_response(value)
                else:
                    on_message(kind, value)
        except Exception:
            # The reader thread is about to stop, so kill the child. Otherwise, both the child and any callers waiting for a reply would
            # block forever.
            _log.exception("could not read a message from process %s: killing the process", self.pid)
            self.kill()
        status = self._process.wait()
        self._close_input()
        self._close_output()
        with self._lock:
            self._end = (
                translatable("signal {number}").format(number=-status)
                if status < 0
                else translatable("exit status {status}").format(status=status)
            )
        try:
            on_end(status)
        finally:
            for answer in self._answers.values():
                answer.set_exception(ChildEnded(self._end))

    def _on_response(self, answer: RemoteAnswer) -> None:
        with self._lock:
            waiting = self._answers.pop(answer.number)
        if answer.error is None:
            waiting.set_result(answer.result)
        else:
            waiting.set_exception(answer.error.restore())

    def _close_input(self) -> None:
        assert self._process.stdin is not None
        with self._input_lock, suppress(OSError):
            self._process.stdin.close()

    def _close_output(self) -> None:
        assert self._process.stdout is not None
        self._process.stdout.close()


def python_environment() -> dict[str, str]:
    """Return the environment for a Python subprocess. With this environment, the subprocess imports KafkaLab from the same location as the
    current process.
    """
    environment = dict(os.environ)
    if sys.flags.isolated:
        # The bundled Python runs in isolated mode (-I). Make the subprocess ignore PYTHONHOME, PYTHONPATH and user packages too, because
        # they are meant for a different interpreter.
        environment = {name: value for name, value in environment.items() if not name.startswith("PYTHON")} | {"PYTHONNOUSERSITE": "1"}
    parts = (str(Path(__file__).parents[3]), environment.get("PYTHONPATH", ""))
    return {**environment, "PYTHONPATH": os.pathsep.join(part for part in parts if part)}


def _child_stderr() -> int | None:
    """Return the ``stderr`` argument that makes a child process write to this process's current stderr.

    On Windows, the child would otherwise inherit the original stderr handle, which does not exist if the app was launched from the desktop.
    """
    if sys.platform == "win32":
        try:
            os.fstat(2)
        except OSError:
            return subprocess.DEVNULL
        return 2
    return None


def _log_levels() -> dict[str, int]:
    """Return this process's log levels, keyed by logger name, so that the child can use the same levels."""
    names = ["", *logging.root.manager.loggerDict]
    return {name: level for name in names if (level := logging.getLogger(name).level) != logging.NOTSET}
