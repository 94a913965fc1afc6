"""A blocking client for the control API. It never uses proxies or follows redirects, because either could leak the token."""

from __future__ import annotations

import http.client
import json
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any, Final, Self
from urllib.parse import urlsplit

from kafkalab.control.discovery import API_VERSION, VERSION_MISMATCH, RunningLab
from kafkalab.engine.common.texts import translatable
from kafkalab.lab.errors import HostError
from kafkalab.version import __version__

NOTICE_HEADER: Final = "KafkaLab-Notice"
CONNECT_TIMEOUT_S: Final = 10.0


class ControlError(HostError):
    """A request to a cluster's control API failed. ``status`` is the HTTP status, or 0 if there was no response.

    ``kafka_error`` is the name of the Kafka error if a broker rejected the operation.
    """

    def __init__(self, message: str, status: int = 0, kafka_error: str = "") -> None:
        super().__init__(message)
        self.status = status
        self.kafka_error = kafka_error


@dataclass(frozen=True)
class ControlClient:
    """Sends requests to one cluster's control API. All methods are thread-safe, and raise :class:`ControlError` on failure."""

    url: str
    token: str = field(repr=False)

    @classmethod
    def of(cls, lab: RunningLab) -> Self:
        """Create a client for a running cluster, after checking that the cluster's control API version is supported."""
        if lab.api_version != API_VERSION:
            raise ControlError(VERSION_MISMATCH.format(name=lab.name, theirs=lab.version, ours=__version__))
        return cls(lab.url, lab.token)

    def post(self, path: str, arguments: Mapping[str, object] | None = None) -> Any:
        """Call an operation, such as ``commands/kill``, and return its decoded JSON result."""
        with self.open(path, json.dumps(arguments or {}).encode()) as response:
            return json.load(response)

    @contextmanager
    def open(
        self, path: str, body: bytes | None = None, *, accept: str = "application/json", timeout_s: float | None = None
    ) -> Iterator[http.client.HTTPResponse]:
        """Send a POST request, or a GET request if there is no body, and yield the successful response.

        :param timeout_s: how long each read may take. By default there is no limit, because operations have their own timeouts.
        """
        headers = {"Authorization": f"Bearer {self.token}", "Accept": accept, "Content-Type": "application/json"}
        try:
            with closing(self._connect()) as connection:
                connection.sock.settimeout(timeout_s)
                connection.request("GET" if body is None else "POST", f"/v{API_VERSION}/{path}", body, headers)
                with connection.getresponse() as response:
                    if response.status != HTTPStatus.OK:
                        raise self._error(response)
                    yield response
        except (OSError, http.client.HTTPException) as e:
            text = translatable("The cluster at {url} did not respond ({reason}). Check that it is still running.")
            raise ControlError(text.format(url=self.url, reason=getattr(e, "strerror", None) or e)) from e

    def _connect(self) -> http.client.HTTPConnection:
        try:
            parts = urlsplit(self.url)
            if parts.scheme != "http" or not parts.hostname or not parts.port or not (self.token.isascii() and self.token.isprintable()):
                raise ValueError(self.url)
            connection = http.client.HTTPConnection(parts.hostname, parts.port, timeout=CONNECT_TIMEOUT_S)
            connection.connect()
        except ValueError:
            text = translatable("The control API URL {url} or its token is malformed. Use the format http://HOST:PORT.")
            raise ControlError(text.format(url=self.url)) from None
        return connection

    def _error(self, response: http.client.HTTPResponse) -> ControlError:
        try:
            body = json.load(response)
            return ControlError(str(body["message"]), response.status, str(body.get("kafka_error", "")))
        except (ValueError, KeyError, TypeError):
            message = translatable("{url} returned HTTP status {status}.").format(url=self.url, status=response.status)
            return ControlError(message, response.status)
