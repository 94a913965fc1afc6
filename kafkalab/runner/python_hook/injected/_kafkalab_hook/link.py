"""The process's two connections to KafkaLab. One carries reports of exceptions, and the other stack samples."""

from __future__ import annotations

import _socket
import _thread
import os
import sys
import time

# The low-level modules, and names that are bound now, are not affected by gevent's and eventlet's patches.
from _socket import AF_INET, IPPROTO_TCP, MSG_PEEK, SOCK_STREAM, SOL_SOCKET, TCP_NODELAY, socket
from _thread import allocate_lock, start_new_thread
from json import dumps

from .breakpoints import BreakpointMark
from .stacks import sample_stacks

HANDSHAKE_TIMEOUT_S = 2.0
LOCK_TIMEOUT_S = 0.1
BREAKPOINT_CHECK_S = 0.5
_MACOS_SO_NOSIGPIPE = 0x1022
_SEND_FLAGS = 0 if sys.platform == "darwin" else getattr(_socket, "MSG_NOSIGNAL", 0)
"""A program may have restored the default action of SIGPIPE, which would end it when KafkaLab has gone."""


class Connection:
    """A connection on which both sides have shown their secret."""

    def __init__(self, address: str, purpose: str, started_s: float) -> None:
        port, own_secret, expected_secret = address.split(":")
        self._socket = socket(AF_INET, SOCK_STREAM)
        try:
            self._socket.settimeout(HANDSHAKE_TIMEOUT_S)
            self._socket.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)
            if sys.platform == "darwin":
                self._socket.setsockopt(SOL_SOCKET, _MACOS_SO_NOSIGPIPE, 1)
            self._socket.connect(("127.0.0.1", int(port)))
            self._own_address = self._socket.getsockname()
            self.send_all(_line({"secret": own_secret, "purpose": purpose, "pid": os.getpid(), "started_s": started_s}))
            if self._socket.recv(len(expected_secret)) != expected_secret.encode():
                raise ConnectionError("Another server has the port.")
            self._socket.setblocking(purpose == "samples")
        except BaseException:
            self._socket.close()
            raise

    def send(self, data: bytes) -> int:
        return self._checked().send(data, _SEND_FLAGS)

    def send_all(self, data: bytes) -> None:
        self._checked().sendall(data, _SEND_FLAGS)

    def has_news(self, timeout_s: float) -> bool:
        """Wait for a request or the end of the connection. It only peeks, because the descriptor may become the program's meanwhile."""
        self._checked().settimeout(timeout_s)
        try:
            self._socket.recv(1, MSG_PEEK)
        except _socket.timeout:
            return False
        self._checked().setblocking(True)
        return True

    def wait_for_request(self) -> bool:
        """Wait for any byte. Return False if KafkaLab has closed the connection."""
        return bool(self._checked().recv(1))

    def close(self) -> None:
        try:
            self._checked().close()
        except OSError:
            self._socket.detach()

    def _checked(self) -> socket:
        # A daemon closes all descriptors, and may then open a file that gets this one's number.
        if self._socket.getsockname() != self._own_address:
            raise ConnectionError("The program has closed the socket.")
        return self._socket


class Link:
    """Sends reports without blocking, and takes samples on request in a thread that ``threading`` does not list."""

    def __init__(self, address: str, breakpoints_directory: str) -> None:
        self._address = address
        self._breakpoints_directory = breakpoints_directory
        self._started_s = time.time()
        self._reports: Connection | None = None
        self._samples: Connection | None = None
        self._sending = allocate_lock()
        self._unsent = b""

    @property
    def is_open(self) -> bool:
        return self._reports is not None

    def open(self) -> bool:
        try:
            self._reports = Connection(self._address, "reports", self._started_s)
            # KafkaLab asks each process once, so another interpreter would answer instead of the main one.
            if _is_main_interpreter():
                self._samples = Connection(self._address, "samples", self._started_s)
                _start_thread(self, self._samples)
        except Exception:
            self._close()
        return self.is_open

    def reopen(self) -> None:
        """Give a forked child its own connections."""
        was_open = self.is_open
        self._close()
        self._sending = allocate_lock()
        self._unsent = b""
        if was_open:
            self.open()

    def report(self, message: object) -> None:
        """Send a message, unless KafkaLab is still behind with the previous one."""
        line = _line(message)
        if not self._sending.acquire(timeout=LOCK_TIMEOUT_S):
            return
        try:
            self._flush()
            if not self._unsent:
                self._unsent = line
                self._flush()
        finally:
            self._sending.release()

    def serve_samples(self, connection: Connection) -> None:
        mark = BreakpointMark(self._breakpoints_directory)
        try:
            while True:
                mark.update()
                if not connection.has_news(BREAKPOINT_CHECK_S):
                    continue
                if not connection.wait_for_request():
                    break
                connection.send_all(_line(sample_stacks()))
        except Exception:
            pass  # Python would print it.
        connection.close()

    def _flush(self) -> None:
        if self._reports is None or not self._unsent:
            return
        try:
            self._unsent = self._unsent[self._reports.send(self._unsent) :]
        except BlockingIOError:
            pass
        except OSError:
            self._reports.close()
            self._reports = None

    def _close(self) -> None:
        for connection in (self._reports, self._samples):
            if connection is not None:
                connection.close()
        self._reports = None
        self._samples = None


def _is_main_interpreter() -> bool:
    """Python can tell from 3.12, and programs can start other interpreters from 3.14."""
    check = getattr(_thread, "_is_main_interpreter", None)
    return check is None or bool(check())


def _line(message: object) -> bytes:
    return dumps(message).encode() + b"\n"


def _start_thread(link: Link, connection: Connection) -> None:
    """Start the thread with all signals blocked, so that it never takes one that the program is waiting for."""
    starting = allocate_lock()
    starting.acquire()

    def serve() -> None:
        starting.release()
        link.serve_samples(connection)

    if sys.platform == "win32":
        start_new_thread(serve, ())
    else:
        signals = __import__("_signal")
        previous_mask = signals.pthread_sigmask(signals.SIG_BLOCK, signals.valid_signals())
        try:
            start_new_thread(serve, ())
        finally:
            signals.pthread_sigmask(signals.SIG_SETMASK, previous_mask)
    # Python can crash if a thread first runs after the program has ended.
    starting.acquire(timeout=HANDSHAKE_TIMEOUT_S)
