"""Downloads pinned jars from Maven Central, or from the mirror configured in the user's Maven settings."""

import base64
import hashlib
import http.client
import ssl
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from http import HTTPStatus
from typing import Final
from urllib.parse import urlsplit

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java.jars import PinnedJar, cache_folder
from kafkalab.cluster.java.maven_settings import CENTRAL, MavenRepository, maven_repository
from kafkalab.common.texts import translatable
from kafkalab.common.whole_file import whole_file
from kafkalab.engine.tls.http_responses import BUSY_STATUSES, TruncatedResponse, body_chunks, retry_while_busy
from kafkalab.engine.tls.system_trust import system_context

__all__ = ["fetch_jars", "maven_repository", "CENTRAL"]

SILENCE_MAX_S: Final = 20.0
BUSY_WAIT_MAX_S: Final = 60.0
_CANCEL_CHECK_S: Final = 0.2


class _RepositoryAccess(urllib.request.BaseHandler):
    """Selects the credentials and the proxy for each request to the Maven repository, including redirected requests."""

    def __init__(self, repository: MavenRepository) -> None:
        self._repository = repository

    def default_open(self, request: urllib.request.Request) -> None:
        repository = self._repository
        if repository.login and _origin(request.full_url) == _origin(repository.url):
            request.add_unredirected_header("Authorization", _basic(repository.login))
        if proxy := repository.proxy_for(request.full_url):
            request.set_proxy(proxy.address, "http")
            if proxy.login:
                request.add_unredirected_header("Proxy-Authorization", _basic(proxy.login))


def _origin(url: str) -> tuple[str, str | None, int]:
    parts = urlsplit(url)
    return parts.scheme, parts.hostname, parts.port or (443 if parts.scheme == "https" else 80)


def _basic(login: str) -> str:
    return f"Basic {base64.b64encode(login.encode()).decode()}"


def _opener(repository: MavenRepository) -> urllib.request.OpenerDirector:
    """Build a URL opener for the repository. The system proxies are used for protocols that have no proxy in the Maven settings."""
    system = {
        scheme: url for scheme, url in urllib.request.getproxies().items() if not any(proxy.handles(scheme) for proxy in repository.proxies)
    }
    return urllib.request.build_opener(
        _RepositoryAccess(repository), urllib.request.ProxyHandler(system), urllib.request.HTTPSHandler(context=system_context())
    )


def fetch_jars(jars: Sequence[PinnedJar], progress: Callable[[int, int], object]) -> None:
    """Download jars into the cache. A jar is stored only after its checksum is verified, so a retry can skip completed jars.

    :param progress: called with the downloaded and total byte counts. It may raise an exception to cancel the download.
    :raises HostError: if the download fails. The message suggests a fix.
    """
    repository, done, total = maven_repository(), 0, sum(jar.size_bytes for jar in jars)
    opener = _opener(repository)

    def sleep(seconds: float) -> None:
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            progress(done, total)
            time.sleep(_CANCEL_CHECK_S)

    for jar in jars:
        try:
            cache_folder().mkdir(parents=True, exist_ok=True)
            with whole_file(jar.cached) as file:
                digest = hashlib.sha256()
                for chunk in _chunks(opener, repository, jar, sleep):
                    digest.update(chunk)
                    file.write(chunk)
                    done += len(chunk)
                    progress(min(done, total), total)
                if digest.hexdigest() != jar.sha256:
                    text = translatable(
                        "{jar} from {host} failed checksum verification and was discarded. Try again, or check your proxy and Maven mirror."
                    )
                    raise HostError(text.format(jar=jar.cached.name, host=repository.host))
        except OSError as e:
            text = translatable("Cannot write jars to {folder}: {reason}. Free some space, or set KAFKALAB_JARS to another directory.")
            raise HostError(text.format(folder=cache_folder(), reason=e.strerror or e)) from e


def _chunks(
    opener: urllib.request.OpenerDirector, repository: MavenRepository, jar: PinnedJar, sleep: Callable[[float], None]
) -> Iterator[bytes]:
    """Download a jar and yield it in chunks. Stop early if the response exceeds the jar's expected size."""
    url, source = f"{repository.url.rstrip('/')}/{jar.path}", repository.host
    try:
        if urlsplit(url).username is not None:
            raise ValueError(translatable("credentials must be in the servers section of settings.xml, not in the URL"))
        if proxy := repository.proxy_for(url):
            source = translatable("{host} through the proxy {proxy}").format(host=source, proxy=proxy.address)
        with retry_while_busy(lambda: opener.open(url, timeout=SILENCE_MAX_S), BUSY_WAIT_MAX_S, sleep) as response:
            left = jar.size_bytes
            # If the mirror is a file: URL, urllib does not return an HTTPResponse.
            is_http = isinstance(response, http.client.HTTPResponse)
            for chunk in body_chunks(response) if is_http else [response.read(left + 1)]:
                yield chunk
                left -= len(chunk)
                if left < 0:
                    return
            # If the response has no Content-Length, detect truncation by comparing its size with the expected jar size. Skip this check for
            # HTML responses, which are probably a proxy's login page.
            has_length = "Content-Length" in response.headers or "Transfer-Encoding" in response.headers
            if left and not has_length and response.headers.get_content_type() != "text/html":
                raise TruncatedResponse(jar.size_bytes - left)
    except (OSError, ValueError, http.client.HTTPException) as e:
        reason, advice = _explain(e)
        text = translatable("Could not download {jar} from {host}: {reason}. {advice}")
        raise HostError(text.format(jar=jar.cached.name, host=source, reason=reason, advice=advice)) from e


def _explain(error: Exception) -> tuple[object, str]:
    """Return the cause of the error and a suggested fix."""
    if isinstance(error, urllib.error.HTTPError):
        return f"HTTP {error.code} {http.client.responses.get(error.code, '')}".strip(), _advice_for(error.code)
    cause = error.reason if isinstance(error, urllib.error.URLError) else error
    if isinstance(cause, ssl.SSLCertVerificationError):
        reason = translatable("its certificate is not trusted ({reason})").format(reason=getattr(cause, "verify_message", cause))
        return reason, translatable("Check the URL, or add the CA to the system trust store or to SSL_CERT_FILE.")
    if isinstance(cause, TruncatedResponse):
        return cause, translatable("Try again. Completed downloads were kept.")
    return cause, translatable("Check the network and the proxy settings, or use a local Kafka installation.")


def _advice_for(status: int) -> str:
    if status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN):
        return translatable("Check the repository's username and password in Maven's settings.xml. Encrypted passwords are not supported.")
    if status == HTTPStatus.PROXY_AUTHENTICATION_REQUIRED:
        return translatable("Check the proxy's username and password.")
    if status in BUSY_STATUSES or status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        return translatable("The server is busy or unavailable. Try again later.")
    return translatable("Check the repository URL in KAFKALAB_MAVEN_URL or in Maven's settings.xml.")
