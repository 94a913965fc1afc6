"""Obtains a client's OAuth token from an identity provider or a file."""

import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Final

from kafkalab.client.errors import AuthenticationFailed
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jwt import read_token
from kafkalab.engine.security.oauthbearer import TokenRefused
from kafkalab.engine.tls.identity_provider import TOKEN_URL, fetch_token

REFRESH_FRACTION: Final = 0.8
"""A token is refreshed after this fraction of its lifetime has elapsed. This matches Kafka's default for
sasl.login.refresh.window.factor.
"""
_PREFIX: Final = "sasl.oauthbearer."


class TokenSource:
    """Caches the token from an identity provider, so that all of a client's connections can share it.

    :param options: the options of the JAAS login module.
    """

    def __init__(self, properties: Mapping[str, str], options: Mapping[str, str]) -> None:
        self._properties, self._options = properties, options
        self._url = properties.get(TOKEN_URL, "").strip()
        self._lock = threading.Lock()
        self._token: str | None = None
        self._renew_at = 0.0

    def token(self) -> str | None:
        """Return a valid token, refreshing it if necessary.

        :raises AuthenticationFailed: if no token can be obtained.
        """
        with self._lock:
            if (now := time.time()) >= self._renew_at or self._url.startswith("file:"):
                try:
                    self._token = fetch_token(self._properties, self._options)
                except ConfigError as e:
                    raise AuthenticationFailed(str(e)) from e
                # If the token's lifetime cannot be determined, do not reuse the token.
                with suppress(TokenRefused, KeyError, TypeError, OverflowError):
                    self._renew_at = now + (read_token(self._token or "")[1]["exp"] - now) * REFRESH_FRACTION
            return self._token

    def librdkafka(self) -> dict[str, str]:
        """Return the equivalent librdkafka config.

        :raises ConfigError: if the token is read from a file.
        """
        if self._url.startswith("file:"):
            raise ConfigError(TOKEN_URL, None, "This client is built on librdkafka, which cannot read a token from a file.")
        properties, options = self._properties, self._options
        extensions = (f"{name.removeprefix('extension_')}={value}" for name, value in options.items() if name.startswith("extension_"))
        settings = {
            "method": "oidc",
            "client.id": properties.get(f"{_PREFIX}client.credentials.client.id") or options.get("clientId"),
            "client.secret": properties.get(f"{_PREFIX}client.credentials.client.secret") or options.get("clientSecret"),
            "scope": properties.get(f"{_PREFIX}scope") or options.get("scope"),
            "extensions": ",".join(extensions),
        }
        return {TOKEN_URL: self._url, **{_PREFIX + name: value for name, value in settings.items() if value}}
