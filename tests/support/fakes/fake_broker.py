"""A broker with scripted responses, for testing client code."""

import socket
import struct
import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any, Self

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.codec import decode_request, encode_response, read_request_header

Answer = Callable[[Any], Mapping[str, Any] | None]


class FakeBroker:
    """Listens on a free port. Each API has a handler that returns the response body, or None to close the connection."""

    def __init__(self, answers: Mapping[ApiKey, Answer], versions_max: Mapping[ApiKey, int] | None = None) -> None:
        self.versions_max = {spec.key: spec.max_version for spec in API_SPECS.values()} | dict(versions_max or {})
        self.answers = dict(answers)
        self.asked: list[ApiKey] = []
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.address: tuple[str, int] = self._listener.getsockname()
        self.connections: list[socket.socket] = []
        self._threads = [threading.Thread(target=self._accept, name="kafkalab-fake-broker", daemon=True)]

    def __enter__(self) -> Self:
        self._threads[0].start()
        return self

    def __exit__(self, *exc: object) -> None:
        # Call shutdown(), because close() does not wake a thread that is blocked in accept() or recv().
        for each in (self._listener, *self.connections):
            try:
                each.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass
            each.close()
        for thread in self._threads:
            thread.join(5)

    def _accept(self) -> None:
        while True:
            try:
                connection, _ = self._listener.accept()
            except OSError:
                return
            self.connections.append(connection)
            thread = threading.Thread(target=self._serve, args=(connection,), name="kafkalab-fake-broker", daemon=True)
            self._threads.append(thread)
            thread.start()

    def _versions(self, version: int, correlation_id: int) -> bytes:
        body: dict[str, Any] = {"api_keys": [{"api_key": key, "max_version": high} for key, high in self.versions_max.items() if high >= 0]}
        if version > self.versions_max[ApiKey.API_VERSIONS]:
            version, body = 0, {"error_code": Errors.UNSUPPORTED_VERSION}
        return b"".join(encode_response(ApiKey.API_VERSIONS, version, correlation_id, body))

    def _serve(self, connection: socket.socket) -> None:
        with suppress(ConnectionError), connection, connection.makefile("rb") as stream:
            while len(head := stream.read(4)) == 4:
                frame = stream.read(struct.unpack(">i", head)[0])
                header = read_request_header(frame)
                api_key = ApiKey(header.api_key)
                if api_key is ApiKey.API_VERSIONS:
                    connection.sendall(self._versions(header.version, header.correlation_id))
                    continue
                request = decode_request(api_key, header.version, frame, header.body_at)
                self.asked.append(api_key)
                body = self.answers[api_key](request)
                if body is None:
                    return
                connection.sendall(b"".join(encode_response(api_key, header.version, header.correlation_id, body)))
