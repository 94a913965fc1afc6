"""Client-side SASL authentication (KIP-152)."""

import secrets
import time
from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from kafkalab.client.errors import AuthenticationFailed
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import Body
from kafkalab.engine.security.failures import HandshakeError
from kafkalab.engine.security.jaas import JAAS_CONFIG, parse_jaas
from kafkalab.engine.security.mechanism import MECHANISMS, OAUTHBEARER, SaslClient
from kafkalab.engine.security.sasl_client import sasl_client

_MECHANISM: Final = "sasl.mechanism"
_HANDLERS: Final = ("sasl.login.callback.handler.class", "sasl.client.callback.handler.class")
_KAFKAS_CLASSES: Final = "org.apache.kafka.common.security."
"""The package of the handlers that come with Kafka. This client does their work itself."""
_UNSUPPORTED_HANDLER: Final = translatable(
    "KafkaLab cannot run Java classes, so the callback handler {name} in {setting} is not supported."
)
_REFUSED: Final = translatable("Authentication with {address} failed: {reason}")


class _Handler(NamedTuple):
    setting: str
    class_name: str


def _custom_handler(properties: Mapping[str, str]) -> _Handler | None:
    handlers = (_Handler(setting, properties.get(setting, "").strip()) for setting in _HANDLERS)
    return next((handler for handler in handlers if handler.class_name and not handler.class_name.startswith(_KAFKAS_CLASSES)), None)


class SaslLogin:
    """A SASL mechanism and its credentials.

    :raises ConfigError: if the config is incomplete, or needs a Java class.
    """

    def __init__(self, properties: Mapping[str, str]) -> None:
        self._mechanism = (properties.get(_MECHANISM) or properties.get("sasl.mechanisms", "")).strip().upper()
        if not self._mechanism:
            raise ConfigError(_MECHANISM, None, f"SASL authentication requires {_MECHANISM}", ", ".join(MECHANISMS))
        self._options = {name: properties.get(f"sasl.{name}", "") for name in ("username", "password")}
        if properties.get(JAAS_CONFIG):
            self._options = dict(parse_jaas(properties[JAAS_CONFIG]).options)
        self._handler = _custom_handler(properties)
        self._tokens = None
        if self._mechanism == OAUTHBEARER and properties.get("sasl.oauthbearer.token.endpoint.url", "").strip():
            from kafkalab.client.tokens import TokenSource

            self._tokens = TokenSource(properties, self._options)
        else:
            self._validate()

    def _validate(self) -> None:
        try:
            self._client()
        except ConfigError:
            if self._handler is None or self._mechanism not in MECHANISMS:
                raise
            # The credentials are missing because the handler would provide them.
            raise ConfigError(*self._handler, self._handler_problem()) from None

    def _handler_problem(self) -> str:
        if self._handler is None:
            return ""
        return _UNSUPPORTED_HANDLER.format(setting=self._handler.setting, name=self._handler.class_name)

    def _client(self) -> SaslClient:
        token = None if self._tokens is None else self._tokens.token()
        return sasl_client(self._mechanism, self._options, nonce=secrets.token_hex(16), now_ms=int(time.time() * 1000), token=token)

    def log_in(self, call: Callable[[ApiKey, Body], Any], address: str) -> int:
        """Authenticate a connection. Return the session lifetime in milliseconds, or 0 if the session does not expire.

        :raises AuthenticationFailed: if the broker rejects the client, or the client rejects the broker.
        """
        client = self._client()
        response = call(ApiKey.SASL_HANDSHAKE, {"mechanism": self._mechanism})
        if response.error_code == Errors.UNSUPPORTED_SASL_MECHANISM:
            text = translatable("{mechanism} is not enabled on {address}. Set sasl.mechanism to one of: {offered}.")
            raise AuthenticationFailed(text.format(address=address, mechanism=self._mechanism, offered=", ".join(response.mechanisms)))
        if response.error_code:
            text = translatable("{address} does not use SASL. Set security.protocol to PLAINTEXT or SSL.")
            raise AuthenticationFailed(text.format(address=address))
        message: bytes | None = client.first()
        while message is not None:
            response = call(ApiKey.SASL_AUTHENTICATE, {"auth_bytes": message})
            if response.error_code:
                reason = response.error_message or Errors.of(response.error_code).name
                raise AuthenticationFailed(joined((_REFUSED.format(address=address, reason=reason), self._handler_problem()), " "))
            try:
                message = client.step(bytes(response.auth_bytes))
            except HandshakeError as e:
                raise AuthenticationFailed(_REFUSED.format(address=address, reason=e)) from e
        return int(response.session_lifetime or 0)

    def librdkafka(self) -> dict[str, str]:
        """The equivalent librdkafka config.

        :raises ConfigError: if librdkafka does not support this SASL configuration.
        """
        options, settings = self._options, {_MECHANISM: self._mechanism}
        if options.get("tokenauth", "").lower() == "true":
            raise ConfigError(JAAS_CONFIG, None, "This client is built on librdkafka, which cannot log in with a delegation token.")
        if self._mechanism != OAUTHBEARER:
            return {**settings, "sasl.username": options["username"], "sasl.password": options["password"]}
        if self._tokens is not None:
            return settings | self._tokens.librdkafka()
        claim = options.get("unsecuredLoginPrincipalClaimName", "sub")
        words = f"principalClaimName={claim} principal={options[f'unsecuredLoginStringClaim_{claim}']}"
        if scope := options.get("unsecuredLoginStringClaim_scope"):
            words += f" scope={','.join(scope.split())}"
        return {**settings, "enable.sasl.oauthbearer.unsecure.jwt": "true", "sasl.oauthbearer.config": words}
