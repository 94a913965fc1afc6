"""Makes blocking requests to an OAuth identity provider to fetch its signing keys or a client credentials token (KIP-768)."""

import json
import ssl
from base64 import b64encode
from collections.abc import Mapping
from http.client import HTTPException, HTTPResponse
from pathlib import Path
from typing import Final
from urllib.error import HTTPError, URLError
from urllib.parse import quote_plus, urlencode, urlsplit
from urllib.request import Request, url2pathname, urlopen

from kafkalab.common.switches import switch_value
from kafkalab.common.text_files import as_utf8
from kafkalab.engine.common.config.definition import ConfigError
from kafkalab.engine.tls.contexts import https_context
from kafkalab.engine.tls.http_responses import body_chunks, retry_while_busy

TOKEN_URL: Final = "sasl.oauthbearer.token.endpoint.url"
ANSWER_BYTES_MAX: Final = 1 << 20
TIMEOUT_S: Final = 10.0
BUSY_WAIT_MAX_S: Final = 2.0
_CLIENT_ID: Final = "sasl.oauthbearer.client.credentials.client.id"
_URLENCODE: Final = "sasl.oauthbearer.header.urlencode"
_CLIENT_SECRET: Final = "sasl.oauthbearer.client.credentials.client.secret"


def read_url(key: str, url: str, options: Mapping[str, str], *, form: Mapping[str, str] | None = None, authorization: str = "") -> bytes:
    """Fetch ``url``, which is the value of the config named ``key``.

    As in Kafka, HTTPS connections use the login module's ``ssl.*`` options.

    :raises ConfigError: if the URL cannot be read.
    """
    try:
        parts = urlsplit(url)
        if parts.scheme == "file":
            with Path(url2pathname(parts.path)).open("rb") as file:
                data = file.read(ANSWER_BYTES_MAX + 1)
        elif parts.scheme in ("http", "https") and "@" not in parts.netloc:
            # A TLS context is needed even for an http URL, because the server can redirect to https.
            context = https_context(options if parts.scheme == "https" else {})
            data = retry_while_busy(lambda: _request(url, form, authorization, context), BUSY_WAIT_MAX_S)
        else:
            raise ConfigError(key, None, f"{key} must start with https://, http:// or file: and must not contain a user name or password")
        if len(data) <= ANSWER_BYTES_MAX:
            return as_utf8(data)
        why = f"it has more than {ANSWER_BYTES_MAX} bytes"
    except HTTPError as e:
        why = f"the server returned HTTP {e.code}" + (
            "; check client id, secret and scope" if authorization and e.code in (400, 401) else ""
        )
    except (OSError, HTTPException, ValueError) as e:
        why = str(e.reason if isinstance(e, URLError) else e)
    raise ConfigError(key, None, f"{key}: {url.partition('?')[0]} cannot be read: {why}")


def _request(url: str, form: Mapping[str, str] | None, authorization: str, context: ssl.SSLContext) -> bytes:
    request = Request(url, None if form is None else urlencode(form).encode(), {"Accept": "application/json"})
    if authorization:
        request.add_unredirected_header("Authorization", authorization)
    body = bytearray()
    with urlopen(request, timeout=TIMEOUT_S, context=context) as response:
        if not isinstance(response, HTTPResponse):
            raise ValueError("the server redirects to a URL that is not HTTP")
        for chunk in body_chunks(response):
            body += chunk
            if len(body) > ANSWER_BYTES_MAX:
                break
    return bytes(body)


def fetch_token(settings: Mapping[str, str], options: Mapping[str, str]) -> str | None:
    """Fetch an OAuth access token, using a client's configs and login module options. Return None if no identity provider is configured.

    :raises ConfigError: if the provider does not return a token.
    """
    url = settings.get(TOKEN_URL, "").strip()
    if not url:
        return None
    if url.startswith("file:"):
        return read_url(TOKEN_URL, url, options).decode(errors="replace").strip()
    credentials = [settings.get(_CLIENT_ID) or options.get("clientId", ""), settings.get(_CLIENT_SECRET) or options.get("clientSecret", "")]
    if not all(credentials):
        raise ConfigError(_CLIENT_ID, None, f"{TOKEN_URL} needs {_CLIENT_ID} and {_CLIENT_SECRET}")
    if (is_encoded := switch_value(settings.get(_URLENCODE, "false"))) is None:
        raise ConfigError(_URLENCODE, settings[_URLENCODE], "Expected value to be either true or false")
    if is_encoded:
        credentials = [quote_plus(part) for part in credentials]
    form = {"grant_type": "client_credentials"}
    if scope := settings.get("sasl.oauthbearer.scope") or options.get("scope"):
        form["scope"] = scope
    answer = read_url(TOKEN_URL, url, options, form=form, authorization=f"Basic {b64encode(':'.join(credentials).encode()).decode()}")
    try:
        return str(json.loads(answer)["access_token"])
    except ValueError, LookupError, TypeError, RecursionError:
        raise ConfigError(
            TOKEN_URL, None, f"{TOKEN_URL}: the response has no access_token. Check that the URL is the token endpoint."
        ) from None
