"""A TCP proxy in front of the brokers. It replaces their addresses in responses, so that clients never connect to them directly."""

import socket
import threading
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from typing import Final

LOOPBACK: Final = "127.0.0.1"
SIZE_BYTES: Final = 4


class _Listener(ThreadingTCPServer):
    request_queue_size = 64

    def __init__(self, broker: str, replacements: dict[bytes, bytes]) -> None:
        super().__init__((LOOPBACK, 0), _Connection)
        self.host, _, port = broker.rpartition(":")
        self.broker_port = int(port)
        _, self.port = self.server_address
        self.replacements = replacements
        replacements[self._encoded(self.broker_port)] = self._encoded(self.port)

    def _encoded(self, port: int) -> bytes:
        return self.host.encode() + port.to_bytes(4)


class _Connection(BaseRequestHandler):
    server: _Listener

    def handle(self) -> None:
        with suppress(OSError), socket.create_connection((self.server.host, self.server.broker_port)) as broker:
            responses = threading.Thread(target=_forward, args=(broker, self.request, self.server.replacements))
            responses.start()
            _forward(self.request, broker, {})
            responses.join()


def _forward(source: socket.socket, target: socket.socket, replacements: Mapping[bytes, bytes]) -> None:
    with suppress(OSError), source.makefile("rb") as stream:
        while size := stream.read(SIZE_BYTES):
            message = stream.read(int.from_bytes(size))
            for old, new in replacements.items():
                message = message.replace(old, new)
            target.sendall(size + message)
    with suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


@contextmanager
def proxy_for(bootstrap_servers: str) -> Iterator[str]:
    """Run the proxy, and yield its own bootstrap servers. Its clients must end first."""
    replacements: dict[bytes, bytes] = {}
    with ExitStack() as stack:
        listeners = [stack.enter_context(_Listener(broker, replacements)) for broker in bootstrap_servers.split(",")]
        for listener in listeners:
            threading.Thread(target=listener.serve_forever).start()
            stack.callback(listener.shutdown)
        yield ",".join(f"{LOOPBACK}:{listener.port}" for listener in listeners)
