"""A TCP or TLS stream whose blocking calls have a deadline and can be cancelled from another thread."""

import io
import os
import selectors
import socket
import ssl
import time
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any, Final

from kafkalab.client.errors import Cancelled
from kafkalab.client.loopback import fail_at_first_refusal
from kafkalab.common.endpoints import Address, is_loopback
from kafkalab.common.texts import translatable

CANCEL_POLL_S: Final = 0.05
CANCELLED: Final = translatable("The request was canceled.")
# Prefer poll(), which needs no extra file descriptor and accepts any descriptor number. Windows has only select().
_Selector: Final[type[selectors.BaseSelector]] = getattr(selectors, "PollSelector", selectors.SelectSelector)

LOOPBACK_ACCEPTS_WITHIN_S: Final = 0.1
"""The system completes a loopback connection without the listening process, so this holds even for a busy broker."""


class SlowToAccept(TimeoutError):
    """A loopback address did not accept a connection immediately. It is probably dead, so other addresses should be tried first."""


class Transport(io.RawIOBase):
    """A connection's byte stream. Methods raise OSError (including TimeoutError) or :class:`Cancelled`."""

    def __init__(self, is_cancelled: Callable[[], bool]) -> None:
        self.deadline = 0.0
        """The deadline for blocking calls, as a ``time.monotonic`` value."""
        self._is_cancelled = is_cancelled
        self._resources = ExitStack()

    def connect(self, address: Address, timeout_s: float, *, is_hurried: bool = False) -> None:
        """Try each of a host's addresses until one accepts the connection. The timeout is divided equally among the addresses.

        :param is_hurried: whether to give up early on a loopback address, with :class:`SlowToAccept`.
        """
        candidates = socket.getaddrinfo(*address, type=socket.SOCK_STREAM)
        wait_s = timeout_s / len(candidates)
        failures: list[OSError] = []
        for family, _, _, _, target in candidates:
            is_local = is_loopback(str(target[0]))
            is_cut_short = is_hurried and is_local and wait_s > LOOPBACK_ACCEPTS_WITHIN_S
            self.deadline = time.monotonic() + (LOOPBACK_ACCEPTS_WITHIN_S if is_cut_short else wait_s)
            try:
                self._connect(family, target, is_local=is_local)
            except OSError as error:
                self._resources.close()
                failures.append(SlowToAccept() if is_cut_short and isinstance(error, TimeoutError) else error)
            else:
                return
        raise next((failure for failure in failures if isinstance(failure, SlowToAccept)), failures[-1])

    def _connect(self, family: int, target: Any, *, is_local: bool) -> None:
        self._socket = self._resources.enter_context(socket.socket(family, socket.SOCK_STREAM))
        self._socket.setblocking(False)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if is_local:
            fail_at_first_refusal(self._socket)
        try:
            self._socket.connect(target)
        except BlockingIOError:
            self._wait(selectors.EVENT_WRITE)
            if code := self._socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
                raise OSError(code, os.strerror(code)) from None

    def start_tls(self, context: ssl.SSLContext, host: str, timeout_s: float) -> None:
        """Perform the TLS handshake and encrypt all subsequent traffic."""
        self.deadline = time.monotonic() + timeout_s
        wrapped = context.wrap_socket(self._socket, server_hostname=host.removesuffix("."), do_handshake_on_connect=False)
        self._socket = self._resources.enter_context(wrapped)
        self._complete(selectors.EVENT_READ, wrapped.do_handshake, False)

    def close(self) -> None:
        self._resources.close()
        super().close()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._complete(selectors.EVENT_READ, self._socket.recv_into, buffer)

    def send_all(self, data: bytes | bytearray | memoryview) -> None:
        """Send all the bytes."""
        rest = memoryview(data)
        while rest:
            rest = rest[self._complete(selectors.EVENT_WRITE, self._socket.send, rest) :]

    def _complete[T](self, event: int, operation: Callable[[Any], T], argument: object) -> T:
        while True:
            try:
                return operation(argument)
            except BlockingIOError:
                self._wait(event)
            except ssl.SSLWantReadError:
                self._wait(selectors.EVENT_READ)
            except ssl.SSLWantWriteError:
                self._wait(selectors.EVENT_WRITE)
            except (ssl.SSLEOFError, ssl.SSLZeroReturnError, ssl.SSLSyscallError) as e:
                raise ConnectionResetError from e

    def is_silent(self) -> bool:
        """Whether the connection is still open and has no unread data."""
        return not self._is_ready(selectors.EVENT_READ, 0)

    def _is_ready(self, event: int, timeout_s: float) -> bool:
        with _Selector() as selector:
            selector.register(self._socket, event)
            return bool(selector.select(timeout_s))

    def _wait(self, event: int) -> None:
        while not self._is_cancelled():
            left_s = self.deadline - time.monotonic()
            if self._is_ready(event, max(0.0, min(CANCEL_POLL_S, left_s))):
                return
            if left_s <= 0:
                raise TimeoutError
        raise Cancelled(CANCELLED)
