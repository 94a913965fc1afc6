"""The loopback server to which the injected code connects."""

import hmac
import secrets
import selectors
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Final

import msgspec

from kafkalab.runner.python_hook.messages import Greeting, Report, ReportedStack

CONNECTIONS_MAX: Final = 200
"""A process has two. The limit is below those of ``select()`` on Windows and of open files on macOS."""
GREETING_BYTES_MAX: Final = 1_000
MESSAGE_BYTES_MAX: Final = 4 * 1024 * 1024
_READ_BYTES: Final = 256 * 1024
_CATCH_UP_ROUNDS_MAX: Final = 16


@dataclass(eq=False)
class _Peer:
    socket: socket.socket
    greeting: Greeting | None = None
    unread: bytearray = field(default_factory=bytearray)
    open_requests: int = 0
    stacks: list[ReportedStack] = field(default_factory=list)


class HookServer:
    """Accepts the processes that know its secret. ``on_report`` is called in the server's thread, or in :meth:`catch_up`."""

    def __init__(self, on_report: Callable[[Greeting, Report], None]) -> None:
        self._on_report = on_report
        self._client_secret = secrets.token_hex(16)
        self._server_secret = secrets.token_hex(16)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._listener.setblocking(False)
        self.address: Final = f"{self._listener.getsockname()[1]}:{self._client_secret}:{self._server_secret}"
        self._waker, self._woken = socket.socketpair()
        self._selector = selectors.DefaultSelector()
        self._selector.register(self._listener, selectors.EVENT_READ)
        self._selector.register(self._woken, selectors.EVENT_READ)
        self._changed = threading.Condition()
        self._peers: list[_Peer] = []
        self._is_closed = False
        self._thread = threading.Thread(target=self._run, name="kafkalab-python-hook", daemon=True)
        self._thread.start()

    def catch_up(self) -> None:
        """Read the reports that have arrived. A process sends its report before it prints the exception."""
        with self._changed:
            for peer in self._peers:
                for _ in range(_CATCH_UP_ROUNDS_MAX):
                    if not self._read(peer):
                        break

    def request_stacks(self, pid: int, timeout_s: float) -> tuple[Greeting, list[ReportedStack]] | None:
        """Return a process's stacks, or None if it has no hook or does not respond in time."""
        with self._changed:
            peer = next((peer for peer in reversed(self._peers) if _takes_samples(peer, pid)), None)
            if peer is None or peer.greeting is None:
                return None
            try:
                peer.socket.send(b"?")
            except OSError:
                return None
            peer.open_requests += 1
            self._changed.wait_for(lambda: not peer.open_requests or peer not in self._peers, timeout_s)
            return None if peer.open_requests else (peer.greeting, peer.stacks)

    def close(self) -> None:
        with self._changed:
            if self._is_closed:
                return
            self._is_closed = True
        self._waker.close()
        self._thread.join()
        with self._changed:
            for peer in list(self._peers):
                self._drop(peer)
        self._selector.close()
        self._listener.close()
        self._woken.close()

    def _run(self) -> None:
        while True:
            ready = self._selector.select()
            with self._changed:
                if self._is_closed:
                    return
                for key, _ in ready:
                    if key.fileobj is self._listener:
                        self._accept()
                    elif key.data in self._peers and self._read(key.data) is None:
                        self._drop(key.data)

    def _accept(self) -> None:
        try:
            connection, _ = self._listener.accept()
        except OSError:
            return
        connection.setblocking(False)
        peer = _Peer(connection)
        self._peers.append(peer)
        self._selector.register(connection, selectors.EVENT_READ, peer)
        if len(self._peers) > CONNECTIONS_MAX:
            self._drop(next(peer for peer in self._peers if peer.greeting is None))

    def _read(self, peer: _Peer) -> bool | None:
        """Return whether there was something to read, or None if the connection has ended. Only the server's thread drops it."""
        try:
            data = peer.socket.recv(_READ_BYTES)
            peer.unread += data
            if b"\n" in data:
                *lines, peer.unread = peer.unread.split(b"\n")
                for line in lines:
                    self._take(peer, line)
            if data and len(peer.unread) <= (MESSAGE_BYTES_MAX if peer.greeting else GREETING_BYTES_MAX):
                return True
        except BlockingIOError:
            return False
        except OSError, ValueError, RecursionError, msgspec.DecodeError:
            pass
        with suppress(OSError):
            peer.socket.shutdown(socket.SHUT_RDWR)
        return None

    def _take(self, peer: _Peer, line: bytearray) -> None:
        if peer.greeting is None:
            greeting = msgspec.json.decode(line, type=Greeting)
            if not hmac.compare_digest(greeting.secret.encode(), self._client_secret.encode()):
                raise ConnectionRefusedError
            peer.greeting = greeting
            peer.socket.send(self._server_secret.encode())
        elif peer.greeting.purpose == "reports":
            # A path that is not valid Unicode spoils only its own message.
            with suppress(msgspec.DecodeError):
                self._on_report(peer.greeting, msgspec.json.decode(line, type=Report))
        elif peer.open_requests:
            peer.stacks = []
            with suppress(msgspec.DecodeError):
                peer.stacks = msgspec.json.decode(line, type=list[ReportedStack])
            peer.open_requests -= 1
            self._changed.notify_all()

    def _drop(self, peer: _Peer) -> None:
        self._selector.unregister(peer.socket)
        peer.socket.close()
        self._peers.remove(peer)
        self._changed.notify_all()


def _takes_samples(peer: _Peer, pid: int) -> bool:
    return peer.greeting is not None and peer.greeting.pid == pid and peer.greeting.purpose == "samples"
