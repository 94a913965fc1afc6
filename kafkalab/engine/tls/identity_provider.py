"""Blocking requests to an OAuth identity provider: for its keys, and for a token by the client credentials grant (KIP-768)."""

from __future__ import annotations

import json
from base64 import b64encode
from collections.abc import Mapping
from http.client import HTTPException
from pathlib import Path
from typing import Final
from urllib.error import HTTPError, URLError
from urllib.parse import quote_plus, urlencode, urlsplit
from urllib.request import Request, url2pathname, urlopen

from kafkalab.engine.common.config.definition import ConfigError
from kafkalab.engine.tls.contexts import client_context

TOKEN_URL: Final = "sasl.oauthbearer.token.endpoint.url"
ANSWER_BYTES_MAX: Final = 1 << 20
TIMEOUT_S: Final = 10.0
_CLIENT_ID: Final = "sasl.oauthbearer.client.credentials.client.id"
_CLIENT_SECRET: Final = "sasl.oauthbearer.client.credentials.client.secret"


def read_url(key: str, url: str, options: Mapping[str, str], *, form: Mapping[str, str] | None = None, authorization: str = "") -> bytes:
    """The content at the address in the setting ``key``. As in Kafka, ``ssl.*`` options of the login module apply to https.

    :raises ConfigError: when it cannot be read.
    """
    try:
        parts = urlsplit(url)
        if parts.scheme == "file":
            source = Path(url2pathname(parts.path)).open("rb")  # noqa: SIM115
        elif parts.scheme in ("http", "https") and "@" not in parts.netloc:
            request = Request(url, None if form is None else urlencode(form).encode(), {"Accept": "application/json"})
            if authorization:
                request.add_unredirected_header("Authorization", authorization)
            source = urlopen(request, timeout=TIMEOUT_S, context=client_context(options) if parts.scheme == "https" else None)
        else:
            raise ConfigError(key, None, f"{key} must begin with https://, http:// or file:, and have no user or password in it")
        with source:
            data: bytes = source.read(ANSWER_BYTES_MAX + 1)
        if len(data) <= ANSWER_BYTES_MAX:
            return data
        why = f"it has more than {ANSWER_BYTES_MAX} bytes"
    except HTTPError as e:
        e.close()
        why = f"the answer is HTTP {e.code}" + ("; check client id, secret and scope" if authorization and e.code in (400, 401) else "")
    except (OSError, HTTPException, ValueError) as e:
        why = str(e.reason if isinstance(e, URLError) else e)
    raise ConfigError(key, None, f"{key}: {url.partition('?')[0]} cannot be read: {why}")


def fetch_token(settings: Mapping[str, str], options: Mapping[str, str]) -> str | None:
    """An access token by a client's settings and the options of its login module; None if they name no provider.

    :raises ConfigError: when the provider gives none.
    """
    url = settings.get(TOKEN_URL, "").strip()
    if not url:
        return None
    if url.startswith("file:"):
        return read_url(TOKEN_URL, url, options).decode("utf-8-sig", "replace").strip()
    credentials = [settings.get(_CLIENT_ID) or options.get("clientId", ""), settings.get(_CLIENT_SECRET) or options.get("clientSecret", "")]
    if not all(credentials):
        raise ConfigError(_CLIENT_ID, None, f"{TOKEN_URL} needs {_CLIENT_ID} and {_CLIENT_SECRET}")
    if settings.get("sasl.oauthbearer.header.urlencode", "").lower() == "true":
        credentials = [quote_plus(one) for one in credentials]
    form = {"grant_type": "client_credentials"}
    if scope := settings.get("sasl.oauthbearer.scope") or options.get("scope"):
        form["scope"] = scope
    answer = read_url(TOKEN_URL, url, options, form=form, authorization=f"Basic {b64encode(':'.join(credentials).encode()).decode()}")
    try:
        return str(json.loads(answer)["access_token"])
    except (ValueError, LookupError, TypeError, RecursionError):
        raise ConfigError(TOKEN_URL, None, f"{TOKEN_URL}: the answer has no access_token. Is this the token endpoint?") from None
