"""Tests for the HTTP clients used for jar downloads, the schema registry, Connect and OAuth. They run against scripted servers on the
loopback interface.
"""

import hashlib
import os
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from email.message import Message
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.error import HTTPError

import pytest
import trustme
import truststore

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java.download import fetch_jars
from kafkalab.cluster.java.jars import PinnedJar
from kafkalab.cluster.java.rest import WorkerError
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.tls.http_responses import retry_while_busy
from kafkalab.engine.tls.identity_provider import read_url
from kafkalab.lab.connect.rest import WorkerApi
from kafkalab.records.formats.base import FormatError, RegistryAddress
from kafkalab.records.formats.registry import SchemaRegistry

pytestmark = pytest.mark.integration

JAR = PinnedJar("org.a:one:1", 2, hashlib.sha256(b"[]").hexdigest())
OK = "200 OK\r\nContent-Length: 2\r\n\r\n[]"
BUSY = "429 Wait\r\nRetry-After: 0\r\n\r\n"
ERRORS = (HostError, WorkerError, ConfigError, FormatError)
CA = trustme.CA()


def server_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    CA.issue_cert("127.0.0.1").configure_cert(context)
    return context


class Server(HTTPServer):
    def __init__(self, *responses: str, tls: bool = False) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = server_context().wrap_socket(self.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_port}"
        self.responses = list(responses)
        self.requests: list[tuple[str, str | None, str | None]] = []


class Handler(BaseHTTPRequestHandler):
    server: Server

    def do_GET(self) -> None:
        self.server.requests.append((self.path, self.headers["Authorization"], self.headers["Proxy-Authorization"]))
        self.wfile.write(f"HTTP/1.1 {self.server.responses.pop(0)}".encode())

    def do_CONNECT(self) -> None:
        """Handle a proxy CONNECT request. This handler also acts as the server at the other end of the tunnel."""
        self.do_GET()
        with server_context().wrap_socket(self.connection.dup(), server_side=True) as tunnel:
            Handler(tunnel, self.client_address, self.server)


Serve = Callable[..., Server]


@pytest.fixture
def serve(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Serve]:
    for name in [*(name for name in os.environ if name.lower().endswith("_proxy")), "KAFKALAB_MAVEN_URL", "SSL_CERT_FILE"]:
        monkeypatch.delenv(name, raising=False)
    for name in ("HOME", "USERPROFILE", "KAFKALAB_JARS"):
        monkeypatch.setenv(name, str(tmp_path))
    monkeypatch.setenv("no_proxy", "*")
    (tmp_path / ".m2").mkdir()

    def start(*responses: str, tls: bool = False) -> Server:
        server = stack.enter_context(Server(*responses, tls=tls))
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        stack.callback(server.shutdown)
        return server

    with ExitStack() as stack:
        yield start


def trust_in_system(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(truststore, "SSLContext", lambda _: ssl.create_default_context(cadata=CA.cert_pem.bytes().decode()))


def download(url: str, proxies: str = "", progress: Callable[[int, int], object] = max) -> None:
    Path(os.environ["KAFKALAB_JARS"], ".m2", "settings.xml").write_text(
        f"""<?xml version="1.0" encoding="UTF-8"?><settings><proxies>{proxies}</proxies>
        <mirrors><mirror><id>m</id><mirrorOf>*</mirrorOf><url>{url}</url></mirror></mirrors>
        <servers><server><id>m</id><username>a</username><password>b</password></server></servers></settings>""",
        encoding="utf-16",
    )
    fetch_jars([JAR], progress)
    assert JAR.cached.read_bytes() == b"[]"


def proxy_element(server: Server, more: str = "") -> str:
    return f"<proxy><host>127.0.0.1</host><port>{server.server_port}</port><username>c</username><password>d</password>{more}</proxy>"


CLIENTS: dict[str, Callable[[str], object]] = {
    "jars": download,
    "registry": lambda url: SchemaRegistry(RegistryAddress(url)).subjects(),
    "oauth": lambda url: read_url("url", url, {}),
    "connect": lambda url: WorkerApi(url).plugins(),
}


@pytest.mark.parametrize("client", CLIENTS)
def test_https_uses_the_system_trust_store(serve: Serve, client: str, monkeypatch: pytest.MonkeyPatch) -> None:
    server = serve(OK, tls=True)
    with pytest.raises(ERRORS, match=r"certificate.*(not trusted|verify failed)"):
        CLIENTS[client](server.url)
    trust_in_system(monkeypatch)
    CLIENTS[client](server.url)
    assert len(server.requests) == 1


@pytest.mark.parametrize("client", CLIENTS)
@pytest.mark.parametrize("rest", ["Content-Length: 2\r\n\r\n[", "Transfer-Encoding: chunked\r\n\r\n2\r\n["], ids=["length", "chunked"])
def test_a_truncated_response_is_reported(serve: Serve, client: str, rest: str) -> None:
    with pytest.raises(ERRORS, match="truncated after 1 "):
        CLIENTS[client](serve(f"200 OK\r\n{rest}").url)


@pytest.mark.parametrize("client", ["jars", "registry", "oauth"])
def test_a_busy_server_is_retried_three_times(serve: Serve, client: str) -> None:
    server = serve(*[BUSY] * 3, OK, *[BUSY] * 4)
    CLIENTS[client](server.url)
    with pytest.raises(ERRORS, match=r"HTTP (status )?429"):
        CLIENTS[client](server.url)
    assert not server.responses


@pytest.mark.parametrize(
    ("header", "expected"),
    [("7", [7, 7]), ("3600", []), ("soon", [1, 2, 4]), ("Sat, 01 Jan 2000 00:00:00 GMT", [0, 0, 0])],
)
def test_retry_after_sets_the_delays(header: str, expected: list[float]) -> None:
    headers, delays = Message(), list[float]()
    headers["Retry-After"] = header

    def request() -> None:
        raise HTTPError("", 503, "", headers, None)

    with pytest.raises(HTTPError):
        retry_while_busy(request, 16, delays.append)
    assert delays == expected


def test_a_download_can_be_cancelled_while_it_waits(serve: Serve) -> None:
    with pytest.raises(ZeroDivisionError):
        download(serve("429 Wait\r\nRetry-After: 50\r\n\r\n").url, progress=lambda *_: 1 / 0)


@pytest.mark.parametrize(("status", "advice"), [(401, "repository's username"), (407, "proxy's username"), (404, "URL"), (500, "later")])
def test_the_status_code_decides_the_advice(serve: Serve, status: int, advice: str) -> None:
    with pytest.raises(HostError, match=f"HTTP {status}.*{advice}"):
        download(serve(f"{status} Other words\r\n\r\n").url)


def test_a_complete_response_with_other_content_has_the_wrong_checksum(serve: Serve) -> None:
    with pytest.raises(HostError, match="failed checksum verification"):
        download(serve("200 OK\r\nContent-Length: 1\r\n\r\n[").url)


def test_the_login_follows_redirects_only_within_the_mirror(serve: Serve) -> None:
    other = serve(OK)
    mirror = serve("302 Found\r\nLocation: /moved\r\n\r\n", f"302 Found\r\nLocation: {other.url}/blob\r\n\r\n")
    download(mirror.url)
    assert mirror.requests[1] == ("/moved", "Basic YTpi", None)
    assert other.requests == [("/blob", None, None)]


def test_http_goes_through_mavens_proxy(serve: Serve) -> None:
    mirror, proxy = serve(), serve(OK)
    download(mirror.url, proxy_element(proxy))
    assert proxy.requests == [(f"{mirror.url}/{JAR.path}", "Basic YTpi", "Basic Yzpk")]


def test_https_is_tunnelled_and_each_server_sees_only_its_own_login(serve: Serve, monkeypatch: pytest.MonkeyPatch) -> None:
    trust_in_system(monkeypatch)
    mirror, proxy = serve(tls=True), serve("200 OK\r\n\r\n", OK)
    download(mirror.url, proxy_element(proxy))
    assert proxy.requests == [(f"127.0.0.1:{mirror.server_port}", None, "Basic Yzpk"), (f"/{JAR.path}", "Basic YTpi", None)]


@pytest.mark.parametrize("more", ["<active>false</active>", "<nonProxyHosts>a|127.*</nonProxyHosts>", "<protocol>https</protocol>"])
def test_a_proxy_that_does_not_apply_is_skipped(serve: Serve, more: str) -> None:
    proxy = serve()
    download(serve(OK).url, proxy_element(proxy, more))
    assert not proxy.requests


def test_a_mirror_can_be_a_directory(serve: Serve, tmp_path: Path) -> None:
    (tmp_path / JAR.path).parent.mkdir(parents=True)
    (tmp_path / JAR.path).write_bytes(b"[]")
    download(tmp_path.as_uri())
