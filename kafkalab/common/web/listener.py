"""A listener that starts its HTTP server when the first client connects.

Importing the HTTP libraries takes about 0.1 s. Deferring the import avoids that cost if the server is never used.
"""

import errno
import logging
import selectors
import socket
import threading
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from typing import TYPE_CHECKING, Final

from kafkalab.common.bind_addresses import bind_addresses, family_of
from kafkalab.common.endpoints import LOOPBACK, LOOPBACK_IPV6, address_text, is_loopback, is_wildcard

if TYPE_CHECKING:
    from starlette.types import ASGIApp

_log = logging.getLogger(__name__)

FREE_PORT_ATTEMPTS: Final = 20


def bind_failure(error: Exception) -> str:
    """Return the reason a listener could not be created. The address that Python appends to the error message is stripped."""
    return str(getattr(error, "strerror", error)).partition(" (while")[0]


def failed_address(error: Exception, host: str) -> str:
    """Return the address of ``host`` that a listener could not bind, or the host itself if it has no address."""
    return getattr(error, "filename", None) or host


class HttpListener:
    """Starts listening as soon as it is created. Connections wait in the backlog until :meth:`serve` is called.

    :param host: has the same meaning as for a broker's listener, so ``localhost`` and the wildcards cover both IPv4 and IPv6.
    :param port: 0 picks a free port.
    :raises OSError: if an address cannot be bound. The error's ``filename`` is that address.
    """

    def __init__(self, host: str, port: int) -> None:
        is_ipv6 = ":" in host
        # The URL uses the first address. It is an IPv4 address, unless the host is written as IPv6.
        addresses = sorted(bind_addresses(host), key=lambda address: family_of(address) != family_of(host))
        self._sockets = _listen(addresses, port) if port else _listen_on_free_port(addresses)
        self._stop_receiver, self._stop_sender = socket.socketpair()
        self._thread: threading.Thread | None = None
        address, port = self._sockets[0].getsockname()[:2]
        self.port: Final[int] = port
        self.is_loopback: Final = all(map(is_loopback, addresses))
        if is_wildcard(address):
            address = LOOPBACK_IPV6 if is_ipv6 else LOOPBACK
        self.url: Final = f"http://{address_text(address, port)}"
        """The base URL for clients on this machine."""

    def also_listen(self, address: str, port: int) -> None:
        """Listen on one more address. Call this before :meth:`serve`.

        :raises OSError: if the address cannot be bound.
        """
        self._sockets += _listen([address], port)

    def serve(self, create_app: Callable[[], ASGIApp]) -> None:
        """Serve requests in a background thread. ``create_app`` is called in that thread when the first client connects."""
        self._thread = threading.Thread(target=self._run, args=(create_app,), name="kafkalab-http", daemon=True)
        self._thread.start()

    def close(self) -> None:
        """Close all connections and release the port."""
        self._stop_sender.send(b"\0")
        if self._thread is not None:
            self._thread.join()
        for opened in (*self._sockets, self._stop_receiver, self._stop_sender):
            opened.close()

    def _run(self, create_app: Callable[[], ASGIApp]) -> None:
        with selectors.DefaultSelector() as selector:
            for watched in (*self._sockets, self._stop_receiver):
                selector.register(watched, selectors.EVENT_READ)
            if any(key.fileobj is self._stop_receiver for key, _ in selector.select()):
                return
        try:
            from kafkalab.common.web.server import run_server

            run_server(create_app(), self._sockets, self._stop_receiver)
        except Exception:
            _log.exception("The HTTP server at %s has failed. The cluster is still running.", self.url)
            for listening in self._sockets:
                listening.close()


def _listen(addresses: Sequence[str], port: int) -> list[socket.socket]:
    """Listen on the same port on all addresses, or on none of them."""
    sockets = []
    with ExitStack() as opened:
        for address in addresses:
            try:
                sockets.append(opened.enter_context(socket.create_server((address, port), family=family_of(address))))
            except OSError as error:
                error.filename = address
                raise
            port = sockets[0].getsockname()[1]
        opened.pop_all()
    return sockets


def _listen_on_free_port(addresses: Sequence[str]) -> list[socket.socket]:
    # The system picks a port that is free on the first address. It can be in use on another one.
    for _ in range(FREE_PORT_ATTEMPTS - 1):
        try:
            return _listen(addresses, 0)
        except OSError as error:
            if error.errno not in (errno.EADDRINUSE, errno.EACCES):
                raise
    return _listen(addresses, 0)
