"""Tests for the wire client against listeners with tokens, short sessions and invalid certificates."""

import json
import pickle
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import TCPServer

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import AuthenticationFailed, ClientError
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.security.jaas import module_of
from kafkalab.engine.security.sasl_client import unsecured_token
from kafkalab.engine.tls.identity_provider import TOKEN_URL

pytestmark = [pytest.mark.integration, pytest.mark.expects_warnings]  # Brokers log each rejected client.

AUTHORITY = Authority.create("test")
TLS = {"security.protocol": "SSL", **AUTHORITY.trust_settings()}
OAUTH = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "OAUTHBEARER"}
UNSECURED = f"{module_of('OAUTHBEARER')} required unsecuredLoginStringClaim_sub=alice;"
EXPIRED = UNSECURED.replace(";", " unsecuredLoginLifetimeSeconds=-60;")


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    config = {
        "listeners": "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0",
        "sasl.enabled.mechanisms": "OAUTHBEARER",
        "connections.max.reauth.ms": 600_000,
        "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config": UNSECURED,
        **AUTHORITY.issue("broker", ["elsewhere"]).settings(),
    }
    with Lab(1, 1, combined=True, config=config) as running:
        yield running


def is_served(address: str, security: ClientSecurity) -> bool:
    with KafkaClient(address, "test", request_timeout_s=60, security=security) as client:
        return bool(client.metadata().brokers)


def token() -> str:
    return unsecured_token({"unsecuredLoginStringClaim_sub": "alice"}, int(time.time() - 5) * 1000)


@pytest.mark.parametrize(
    ("listener", "settings", "message"),
    [
        ("SSL", TLS, "does not match the host"),
        ("PLAINTEXT", TLS, "does not use TLS"),
        ("PLAINTEXT", {**OAUTH, "sasl.jaas.config": UNSECURED}, "not use SASL"),
        ("SASL_PLAINTEXT", {**OAUTH, "sasl.jaas.config": EXPIRED, "sasl.login.callback.handler.class": "acme.Login"}, "acme.Login"),
    ],
)
def test_a_failure_is_explained(lab: Lab, listener: str, settings: dict[str, str], message: str) -> None:
    with pytest.raises(ClientError, match=message):
        is_served(lab.listeners[listener], ClientSecurity(settings))


def test_settings_survive_the_way_to_a_child_process(lab: Lab) -> None:
    security = ClientSecurity({**TLS, "ssl.endpoint.identification.algorithm": ""})
    copy = pickle.loads(pickle.dumps(security))
    assert copy == security and is_served(lab.listeners["SSL"], copy)


def test_a_session_is_renewed_with_the_present_token(lab: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "my token"
    path.write_text(token() + "\n", encoding="utf-8")
    monkeypatch.setattr("kafkalab.client.connection.SESSION_USED_SHARE", 0)
    security = ClientSecurity({**OAUTH, TOKEN_URL: path.as_uri()})
    with KafkaClient(lab.listeners["SASL_PLAINTEXT"], "test", request_timeout_s=60, security=security) as client:
        assert client.metadata().brokers
        path.unlink()
        with pytest.raises(AuthenticationFailed, match="cannot be read"):
            client.metadata()


def test_one_token_of_a_provider_serves_all_connections(lab: Lab) -> None:
    asked = []

    class Provider(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            asked.append((self.headers["Authorization"], self.rfile.read(int(self.headers["Content-Length"]))))
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps({"access_token": token(), "expires_in": 3600}).encode())

    with TCPServer(("127.0.0.1", 0), Provider) as server:
        threading.Thread(target=server.handle_request, name="kafkalab-provider", daemon=True).start()
        url = f"http://127.0.0.1:{server.server_address[1]}/token"
        security = ClientSecurity({**OAUTH, TOKEN_URL: url, "sasl.jaas.config": "M required clientId=a clientSecret=b scope=c;"})
        assert all(is_served(lab.listeners["SASL_PLAINTEXT"], security) for _ in range(2))
    assert asked == [("Basic YTpi", b"grant_type=client_credentials&scope=c")]
