"""A client for a Connect worker's REST API. It never uses proxies or follows redirects."""

import http.client
import json
import ssl
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from http import HTTPStatus
from typing import Final
from urllib.parse import SplitResult, quote, urlsplit

import msgspec

from kafkalab.client.errors import ClientError
from kafkalab.client.login import Login
from kafkalab.cluster.java.guard import authorization
from kafkalab.common.texts import translatable
from kafkalab.engine.tls.http_responses import BUSY_STATUSES, TruncatedResponse, body_chunks
from kafkalab.engine.tls.system_trust import explain_untrusted, system_context

TIMEOUT_S: Final = 30.0
ANSWER_BYTES_MAX: Final = 16 << 20
RETRY_PAUSE_S: Final = 0.25
_FORWARDING_FAILED: Final = ("IO Error trying to forward REST request", "Error trying to forward REST request")
"""Prefixes of the error messages that a Connect worker returns when it cannot reach the group leader. The message has to be checked because
the HTTP status is a generic 500.
"""


class WorkerError(ClientError):
    """Raised if a Connect worker does not return a usable response."""


class WorkerAbsent(WorkerError):
    """The connection to the worker could not be established, so the request can safely be retried on another worker."""


class WorkerRejected(WorkerError):
    """A worker rejected a request. The exception carries the worker's error message and the HTTP status."""

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status

    @property
    def is_temporary(self) -> bool:
        """Whether the request can succeed later, for example after a rebalance."""
        if self.status == HTTPStatus.INTERNAL_SERVER_ERROR:
            return str(self).startswith(_FORWARDING_FAILED)
        return self.status == HTTPStatus.CONFLICT or self.status in BUSY_STATUSES


def parse_url(url: str) -> SplitResult | None:
    """Parse a Connect worker's URL. Return None unless the URL consists of only a scheme, host and port.

    The URL is untrusted, because it comes from group metadata and any client can write arbitrary text there.
    """
    try:
        parts = urlsplit(url)
        is_plain = parts.scheme in ("http", "https") and parts.hostname and parts.port and parts.username is None
    except ValueError:
        return None
    return parts if is_plain and url.isascii() and url.removesuffix("/") == f"{parts.scheme}://{parts.netloc}" and " " not in url else None


def connector_path(name: str, rest: str = "") -> str:
    """The REST path of a connector or one of its subresources."""
    return f"/connectors/{quote(name, safe='')}/{rest}".removesuffix("/")


def check_connector_name(name: str) -> None:
    """Reject a connector name that cannot be used in a REST URL.

    Connect would accept such a name when the connector is created. However, the web server in Kafka 4.3 would reject later requests for
    that connector.

    :raises ValueError: if the name cannot be used in a URL.
    """
    if name in (".", "..") or not set(name).isdisjoint("%/\\"):
        raise ValueError(
            translatable(
                "Choose a name without %, / or \\. Connect workers cannot update or delete connectors whose names contain these characters."
            )
        )


class WorkerRest:
    """A REST client for the Connect workers that KafkaLab has started. All methods block, and raise :class:`WorkerError` on failure."""

    def __init__(self, url: str, timeout_s: float = TIMEOUT_S, login: Login | None = None) -> None:
        self.url = url
        self._login = login
        self._timeout_s = timeout_s

    def is_healthy(self) -> bool:
        """Whether the worker has joined its group and is accepting requests."""
        try:
            return self._ask("GET", "/health", dict[str, object]).get("status") == "healthy"
        except WorkerError:
            return False

    def update(self, name: str, settings: Mapping[str, str]) -> None:
        """Replace a connector's config, or create the connector."""
        self._change("PUT", connector_path(name, "config"), settings)

    def _soon(self, is_done: Callable[[], bool]) -> bool:
        deadline = time.monotonic() + self._timeout_s
        while not is_done():
            if time.monotonic() >= deadline:
                return False
            time.sleep(RETRY_PAUSE_S)
        return True

    def _change(self, method: str, path: str, body: object = None, *, creates: str | None = None) -> None:
        """Send a request that changes state, and retry it on temporary errors.

        :param creates: the name of the connector being created, if any. In that case, status 409 can mean either that a rebalance is in
            progress or that the name is already taken.
        """
        refusals: list[WorkerRejected] = []

        def attempt() -> bool:
            try:
                self._exchange(method, path, body)
            except WorkerRejected as refusal:
                is_taken = refusal.status == HTTPStatus.CONFLICT and creates is not None and self._exists(creates)
                if is_taken or not refusal.is_temporary:
                    raise
                refusals.append(refusal)
                return False
            return True

        if not self._soon(attempt):
            text = translatable("The workers are still rebalancing or busy. Try again later. Last response: {reason}")
            raise WorkerError(text.format(reason=refusals[-1]))

    def _exists(self, name: str) -> bool:
        try:
            self._exchange("GET", connector_path(name.strip()), None)
        except WorkerRejected:
            return False
        return True

    def _ask[T](self, method: str, path: str, shape: type[T], body: object = None) -> T:
        try:
            return msgspec.json.decode(self._exchange(method, path, body), type=shape)
        except msgspec.DecodeError, UnicodeDecodeError, RecursionError:
            raise WorkerError(
                translatable("The server at {url} does not appear to be a Kafka Connect worker.").format(url=self.url)
            ) from None

    def _exchange(self, method: str, path: str, body: object) -> bytes:
        if (parts := parse_url(self.url)) is None:
            raise WorkerAbsent(translatable("{url} is not a valid Connect worker URL.").format(url=self.url))
        connection: http.client.HTTPConnection
        if parts.scheme == "https":
            connection = http.client.HTTPSConnection(parts.hostname or "", parts.port, timeout=self._timeout_s, context=system_context())
        else:
            connection = http.client.HTTPConnection(parts.hostname or "", parts.port, timeout=self._timeout_s)
        with closing(connection):
            try:
                connection.connect()
            except ssl.SSLCertVerificationError as error:
                raise WorkerAbsent(explain_untrusted(self.url, error)) from None
            except (OSError, UnicodeError) as error:
                text = translatable("{url} cannot be reached ({reason}). Check the worker's listeners and rest.advertised configs.")
                raise WorkerAbsent(text.format(url=self.url, reason=getattr(error, "strerror", None) or error)) from None
            try:
                headers = {"Accept": "application/json", "Content-Type": "application/json"}
                if self._login is not None:
                    headers["Authorization"] = authorization(self._login)
                connection.request(method, path, None if body is None else json.dumps(body), headers)
                with connection.getresponse() as response:
                    status, content = response.status, self._content(response)
            except TruncatedResponse as error:
                raise WorkerError(error.explain(self.url)) from None
            except OSError, http.client.HTTPException:
                raise WorkerError(translatable("{url} did not respond. Check the worker's log.").format(url=self.url)) from None
        if not 200 <= status < 300:
            raise self._refusal(status, content)
        return content

    def _content(self, response: http.client.HTTPResponse) -> bytes:
        content, deadline = bytearray(), time.monotonic() + self._timeout_s
        for piece in body_chunks(response):
            content += piece
            if time.monotonic() > deadline:
                raise TimeoutError
            if len(content) > ANSWER_BYTES_MAX:
                raise WorkerError(translatable("The response from {url} is too large.").format(url=self.url))
        return bytes(content)

    def _refusal(self, status: int, content: bytes) -> WorkerRejected:
        if status in (401, 403):
            return WorkerRejected(
                translatable("{url} requires authentication, which KafkaLab does not support for Connect workers.").format(url=self.url),
                status,
            )
        try:
            return WorkerRejected(str(json.loads(content)["message"])[:2_000], status)
        except ValueError, KeyError, TypeError, RecursionError:
            return WorkerRejected(translatable("{url} returned HTTP status {status}.").format(url=self.url, status=status), status)
