"""A client that sends the exact requests and versions a test specifies, and decodes the responses."""

import itertools
import socket
import struct
from collections.abc import Mapping
from typing import Any, Self

from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.request_fields import own_fields


class RawClient:
    """A client with a single connection. Fields that an API does not define are dropped, so that tests can reuse one request body for
    related APIs.
    """

    def __init__(self, address: str, timeout_s: float = 30.0, *, client_id: str = "raw-client") -> None:
        self._client_id = client_id
        host, _, port = address.rpartition(":")
        self._socket = socket.create_connection((host, int(port)), timeout=timeout_s)
        self._stream = self._socket.makefile("rb")
        self._correlation_ids = itertools.count(1)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self._stream.close()
        self._socket.close()

    def ask(self, api_key: ApiKey, version: int, body: Mapping[str, Any]) -> Any:
        """Send a request and wait for its response."""
        return self.ask_at_once((api_key, version, body))[0]

    def ask_at_once(self, *requests: tuple[ApiKey, int, Mapping[str, Any]]) -> list[Any]:
        """Pipeline the requests, and then wait for the responses."""
        ids = [next(self._correlation_ids) for _ in requests]
        frames = [
            b"".join(codec.encode_request(*request[:2], number, self._client_id, own_fields(request[0], request[2])))
            for number, request in zip(ids, requests, strict=True)
        ]
        self._socket.sendall(b"".join(frames))
        return [self._answer(api_key, version, number) for number, (api_key, version, _) in zip(ids, requests, strict=True)]

    def ask_bare(self, message: bytes) -> bytes:
        """Exchange frames without headers, as after SaslHandshake of version 0."""
        self._socket.sendall(len(message).to_bytes(4) + message)
        return self._read(int.from_bytes(self._read(4)))

    def log_in(self, mechanism: str, message: bytes) -> Any:
        """Select a SASL mechanism, send the first authentication message, and return the response."""
        self.ask(ApiKey.SASL_HANDSHAKE, 1, {"mechanism": mechanism})
        return self.ask(ApiKey.SASL_AUTHENTICATE, 2, {"auth_bytes": message})

    def _answer(self, api_key: ApiKey, version: int, correlation_id: int) -> Any:
        (size,) = struct.unpack(">i", self._read(4))
        frame = self._read(size)
        answered, body_at = codec.read_response_header(api_key, version, frame)
        assert answered == correlation_id
        return codec.decode_response(api_key, version, frame, body_at)

    def _read(self, size: int) -> bytes:
        data = self._stream.read(size)
        if len(data) < size:
            raise ConnectionResetError("the node hung up")
        return data


def exchange(address: str, frame: bytes, timeout_s: float, *, ends: bool = False) -> bytes | None:
    """Send bytes on a new connection. Return the response, empty bytes if the connection is closed, or None on timeout.

    ``ends`` signals that nothing more will be sent, so that the server does not wait for the rest of an incomplete request.
    """
    host, _, port = address.rpartition(":")
    with socket.create_connection((host, int(port)), timeout=timeout_s) as sock, sock.makefile("rb") as stream:
        sock.sendall(frame)
        if ends:
            sock.shutdown(socket.SHUT_WR)
        try:
            head = stream.read(4)
            return stream.read(struct.unpack(">i", head)[0]) if len(head) == 4 else b""
        except ConnectionError:
            return b""
        except TimeoutError:
            return None
