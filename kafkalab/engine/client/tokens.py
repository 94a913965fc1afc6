"""Gets a client's OAuth tokens: from a file, or with client credentials from an identity provider (RFC 6749, 4.4)."""

from __future__ import annotations

import json
import threading
import time
from base64 import b64encode
from collections.abc import Mapping
from pathlib import Path
from typing import Final
from urllib.parse import urlencode, urlsplit

from kafkalab.engine.client.errors import AuthenticationFailed
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.texts import translatable

TOKEN_URL: Final = "sasl.oauthbearer.token.endpoint.url"
TIMEOUT_S: Final = 10.0
RESPONSE_SIZE_MAX: Final = 1 << 20
USED_SHARE: Final = 0.8
"""Of a token's lifetime: the default of Kafka's sasl.login.refresh.window.factor."""
_CREDENTIALS: Final = "sasl.oauthbearer.client.credentials.client"


class TokenSource:
    """Keeps a token for all connections of a client.

    :param options: those of the JAAS login module, which had the credentials before Kafka 4.1.
    :raises ConfigError: when the settings are incomplete.
    """

    def __init__(self, properties: Mapping[str, str], options: Mapping[str, str]) -> None:
        self._url = properties[TOKEN_URL].strip()
        self._id = properties.get(f"{_CREDENTIALS}.id") or options.get("clientId", "")
        self._secret = properties.get(f"{_CREDENTIALS}.secret") or options.get("clientSecret", "")
        self._scope = properties.get("sasl.oauthbearer.scope") or options.get("scope", "")
        self._options = options
        self._is_file = self._url.startswith("file:")
        if not self._url.startswith(("file:", "http://", "https://")):
            raise ConfigError(TOKEN_URL, None, f"{TOKEN_URL} must begin with https://, http:// or file:.")
        if not self._is_file and not (self._id and self._secret):
            raise ConfigError(TOKEN_URL, None, f"{TOKEN_URL} needs {_CREDENTIALS}.id and {_CREDENTIALS}.secret.")
        self._lock = threading.Lock()
        self._token, self._renew_at = "", 0.0

    def token(self) -> str:
        """A token that has not expired.

        :raises AuthenticationFailed: when there is none.
        """
        from http.client import HTTPException
        from urllib.request import url2pathname

        try:
            if self._is_file:
                return Path(url2pathname(urlsplit(self._url).path)).read_text(encoding="utf-8-sig").strip()
            with self._lock:
                if time.monotonic() >= self._renew_at:
                    self._fetch()
                return self._token
        except (OSError, HTTPException, ValueError, TypeError) as e:
            raise AuthenticationFailed(translatable("{url} gave no token: {reason}").format(url=self._url, reason=e)) from e

    def _fetch(self) -> None:
        from urllib.error import HTTPError
        from urllib.request import Request, urlopen

        from kafkalab.engine.tls.contexts import client_context

        form = {"grant_type": "client_credentials", **({"scope": self._scope} if self._scope else {})}
        request = Request(self._url, urlencode(form).encode(), {"Accept": "application/json"})
        request.add_unredirected_header("Authorization", "Basic " + b64encode(f"{self._id}:{self._secret}".encode()).decode())
        context = client_context(self._options) if self._url.startswith("https:") else None
        try:
            with urlopen(request, timeout=TIMEOUT_S, context=context) as response:
                answer = json.loads(response.read(RESPONSE_SIZE_MAX))
        except HTTPError as e:
            e.close()
            raise
        if not isinstance(answer, dict) or not isinstance(answer.get("access_token"), str):
            raise ValueError("the response has no access_token")
        self._token, self._renew_at = answer["access_token"], time.monotonic() + float(answer.get("expires_in", 0)) * USED_SHARE

    def librdkafka(self) -> dict[str, str]:
        """The same in librdkafka's settings.

        :raises ConfigError: for a token in a file.
        """
        if self._is_file:
            raise ConfigError(TOKEN_URL, None, "This client is built on librdkafka, which cannot read a token from a file.")
        extensions = ",".join(
            f"{name.removeprefix('extension_')}={value}" for name, value in self._options.items() if name.startswith("extension_")
        )
        settings = {"method": "oidc", "client.id": self._id, "client.secret": self._secret, "scope": self._scope, "extensions": extensions}
        return {TOKEN_URL: self._url, **{f"sasl.oauthbearer.{name}": value for name, value in settings.items() if value}}
