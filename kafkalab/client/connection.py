"""A broker connection that negotiates API versions and sends one request at a time."""

import io
import math
import socket
import ssl
import struct
import time
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final, Self

from kafkalab.client.errors import ClientError, ConnectionFailed, NotKafka, TlsFailed, TlsRequired, Unreachable, Unsupported
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.client.tally import RequestTally
from kafkalab.client.throttles import Throttles
from kafkalab.client.tls_failures import describe_tls_failure
from kafkalab.client.transport import Transport
from kafkalab.common.endpoints import Address, address_text
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.codec import Body, DecodeError, decode_response, encode_request, read_response_header
from kafkalab.engine.protocol.messages import BodyT, DecodedT
from kafkalab.engine.telemetry.identity import Declaration
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES
from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import Api, ApiVersionsRequest, ApiVersionsResponse, BodyFor

RESPONSE_SIZE_MAX: Final = 256 * 1024 * 1024
"""The maximum response size. Any four ASCII letters exceed this limit when they are read as a size prefix, so a reply from an HTTP or SSH
server is rejected immediately.
"""
CONNECT_TIMEOUT_S: Final = 5.0
_API_VERSIONS_VERSION: Final = 3
"""The first version that includes the client software name (KIP-511, Kafka 2.4)."""
SESSION_USED_SHARE: Final = 0.85
"""The fraction of the SASL session lifetime after which the client re-authenticates (KIP-368)."""
_THROTTLES_CLIENTS_SINCE: Final = 2
"""If a broker supports this version of the ApiVersions API, it expects clients to pause for the throttle time (KIP-219, Kafka 2.0). Older
brokers delay the response instead.
"""
_TLS_ALERT: Final = b"\x15\x03"

_VERSIONS_MAX: Final[Mapping[ApiKey, int]] = {
    ApiKey.PRODUCE: 11,
    ApiKey.FETCH: 12,
    ApiKey.OFFSET_COMMIT: 9,
    ApiKey.OFFSET_FETCH: 7,
    ApiKey.FIND_COORDINATOR: 3,
}
"""The highest version to use for each API, chosen so that the same request body works with all brokers.

Later versions are excluded because they require topic ids or lists of groups, or because they change the transaction protocol.
"""


def preferred_version(api_key: ApiKey) -> int:
    """The API version to use with a broker that supports every version."""
    return _VERSIONS_MAX.get(api_key, API_SPECS[api_key].max_version)


def _describe(error: Exception, address: str) -> str:
    if isinstance(error, ConnectionRefusedError):
        text = translatable("Nothing is listening on {address}. Check the port and make sure that the broker is running.")
    elif isinstance(error, socket.gaierror | UnicodeError):
        text = translatable("Cannot resolve the host name in {address}. Check the spelling.")
    elif isinstance(error, TimeoutError):
        text = translatable("{address} did not respond in time.")
    elif isinstance(error, ConnectionError):
        text = translatable("{address} closed the connection.")
    else:
        text = translatable("The connection to {address} failed: {reason}")
    return text.format(address=address, reason=error)


class ClientConnection:
    """An open broker connection. It is not thread-safe, and is closed when a request fails.

    :param timeout_s: the default timeout for each response.
    :param throttles: throttle state shared with the client's other connections.
    :param is_hurried: see :meth:`Transport.connect`.
    :raises Unreachable: if no Kafka broker responds at the address.
    :raises AuthenticationFailed: if the TLS handshake or the login fails.
    """

    def __init__(
        self,
        address: Address,
        client_id: str,
        timeout_s: float,
        is_cancelled: Callable[[], bool] = lambda: False,
        *,
        security: ClientSecurity = PLAINTEXT,
        throttles: Throttles | None = None,
        is_hurried: bool = False,
    ) -> None:
        self._address = address
        self._is_cancelled = is_cancelled
        self._throttles = throttles or Throttles(timeout_s)
        # Wait out any throttling before connecting. Once connected, the client has only a limited time to authenticate.
        self._throttles.wait(address, is_cancelled)
        self._security = security
        self._login_due_at = math.inf
        self._is_accepted = security.sasl is not None
        self._name = address_text(*address)
        self._client_id = client_id
        self._timeout_s = timeout_s
        self._correlation_id = 0
        self._transport = Transport(is_cancelled)
        # BufferedReader avoids a copy for large reads, because it reads from the socket directly into the resulting bytes object.
        self._reader = io.BufferedReader(self._transport)
        try:
            self.versions = self._open(address, is_hurried=is_hurried)
            """The broker's minimum and maximum supported version for each API key."""
            try:
                self._log_in()
            except ConnectionFailed as e:
                raise Unreachable(str(e)) from e
        except BaseException:
            self.close()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the socket; calling it again does nothing."""
        self._reader.close()

    @property
    def is_usable(self) -> bool:
        """Whether the connection is still open at both ends."""
        return not self._reader.closed and self._transport.is_silent()

    def version(self, api_key: ApiKey, version_max: int | None = None) -> int | None:
        """Return the API version to use for requests, or None if the client and the broker have no version in common."""
        spec = API_SPECS[api_key]
        low, high = self.versions.get(api_key, (0, -1))
        version = min(high, spec.max_version, preferred_version(api_key) if version_max is None else version_max)
        return version if version >= max(low, spec.min_version) else None

    def call(
        self, api_key: Api[BodyT, DecodedT], body: BodyFor[BodyT], *, timeout_s: float | None = None, version_max: int | None = None
    ) -> DecodedT:
        """Send a request and return the response without checking its error codes. Return None for a Produce request with acks=0.

        If the broker is throttling the client, the call waits before sending. That wait does not count toward ``timeout_s``.
        """
        self._throttles.wait(self._address, self._is_cancelled)
        response: DecodedT = self._exchange(api_key, body, timeout_s=timeout_s, version_max=version_max)
        if self.versions.get(ApiKey.API_VERSIONS, (0, 0))[1] >= _THROTTLES_CLIENTS_SINCE:
            self._throttles.note(self._address, getattr(response, "throttle_time", 0))
        return response

    def _exchange(self, api_key: ApiKey, body: Body, *, timeout_s: float | None = None, version_max: int | None = None) -> Any:
        version = self.version(api_key, version_max)
        name = API_SPECS[api_key].name
        if version is None:
            text = translatable("KafkaLab and the broker at {address} have no {api} version in common.")
            raise Unsupported(text.format(address=self._name, api=name))
        try:
            if time.monotonic() >= self._login_due_at:
                self._log_in()
            self._send(api_key, version, body, self._timeout_s if timeout_s is None else timeout_s)
            if api_key is ApiKey.PRODUCE and not body.get("acks"):
                return None
            response = decode_response(api_key, version, *self._receive(api_key, version))
            self._is_accepted = True
            return response
        except (struct.error, UnicodeEncodeError) as e:
            raise ClientError(
                translatable("A number is out of range or a string is too long for the {api} request.").format(api=name)
            ) from e
        except (OSError, DecodeError) as e:
            self.close()
            if isinstance(e, ConnectionError) and not self._is_accepted:
                # The listener may require SASL. A SASL listener responds to ApiVersions from an unauthenticated client, but closes the
                # connection when it receives a regular request.
                text = translatable("{address} closed the connection. If it needs SASL, set security.protocol and sasl.mechanism.")
                raise ConnectionFailed(text.format(address=self._name)) from e
            raise ConnectionFailed(_describe(e, self._name)) from e
        except BaseException:
            self.close()
            raise

    def _log_in(self) -> None:
        began, self._login_due_at = time.monotonic(), math.inf
        if self._security.sasl is not None and (lifetime_ms := self._security.sasl.log_in(self._exchange, self._name)):
            self._login_due_at = began + lifetime_ms / 1000 * SESSION_USED_SHARE

    def _start_tls(self, context: ssl.SSLContext, host: str, timeout_s: float) -> None:
        try:
            self._transport.start_tls(context, host, timeout_s)
        except ConnectionError as e:
            # Raise a retriable error, because this is not necessarily a TLS problem. A broker also closes connections when it shuts down.
            text = translatable(
                "{address} closed the connection during the TLS handshake. If it does not use TLS, change security.protocol."
            )
            raise Unreachable(text.format(address=self._name)) from e

    def _software_name(self) -> str:
        declaration = Declaration.of_tool()
        is_named = declaration.application and not self._client_id.startswith(OWN_CLIENT_PREFIXES)
        return declaration.software_name("kafkalab") if is_named else "kafkalab"

    def _open(self, address: Address, *, is_hurried: bool) -> dict[int, tuple[int, int]]:
        timeout_s = min(CONNECT_TIMEOUT_S, self._timeout_s)
        software: ApiVersionsRequest.Body = {"client_software_name": self._software_name(), "client_software_version": __version__}
        try:
            self._transport.connect(address, timeout_s, is_hurried=is_hurried)
            if self._security.tls is not None:
                self._start_tls(self._security.tls, address[0], timeout_s)
            for version in (_API_VERSIONS_VERSION, 0):
                self._send(ApiKey.API_VERSIONS, version, software, timeout_s)
                frame, body_at = self._receive(ApiKey.API_VERSIONS, version)
                # An older broker returns its error in the version 0 format. The error code can still be read, because it is the first field
                # in every version.
                if int.from_bytes(frame[body_at : body_at + 2]) != Errors.UNSUPPORTED_VERSION:
                    break
            response: ApiVersionsResponse = decode_response(ApiKey.API_VERSIONS, version, frame, body_at)
        except DecodeError as e:
            text = translatable("The server at {address} is not a Kafka broker. Check the port.")
            raise NotKafka(text.format(address=self._name)) from e
        except ssl.SSLError as e:
            warnings = self._security.trust_warnings() if isinstance(e, ssl.SSLCertVerificationError) else []
            raise TlsFailed(" ".join([describe_tls_failure(e, self._name), *warnings])) from e
        except (OSError, UnicodeError) as e:
            raise Unreachable(_describe(e, self._name)) from e
        return {api.api_key: (api.min_version, api.max_version) for api in response.api_keys}

    def _send(self, api_key: ApiKey, version: int, body: Body, timeout_s: float) -> None:
        self._correlation_id = (self._correlation_id + 1) % 2**31
        chunks = encode_request(api_key, version, self._correlation_id, self._client_id, body)
        RequestTally.note(self._address, self._client_id)
        self._transport.deadline = time.monotonic() + timeout_s
        for chunk in chunks:
            self._transport.send_all(chunk)

    def _receive(self, api_key: ApiKey, version: int) -> tuple[bytes, int]:
        """Read the next response frame. Return the frame and the start position of its body."""
        head = self._read(4)
        if head.startswith(_TLS_ALERT):
            raise TlsRequired(translatable("{address} expects TLS. Set security.protocol to SSL or SASL_SSL.").format(address=self._name))
        size = int.from_bytes(head)
        if not 0 < size <= RESPONSE_SIZE_MAX:
            raise DecodeError(f"invalid response size of {size} bytes")
        frame = self._read(size)
        correlation_id, body_at = read_response_header(api_key, version, frame)
        if correlation_id != self._correlation_id:
            raise DecodeError(f"expected correlation id {self._correlation_id}, received {correlation_id}")
        return frame, body_at

    def _read(self, size: int) -> bytes:
        data = self._reader.read(size)
        if len(data) < size:
            raise ConnectionResetError
        return data
