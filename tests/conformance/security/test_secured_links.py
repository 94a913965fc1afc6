"""Tests for inter-node connections that require TLS and SASL."""

import json
import threading
from base64 import b64decode
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from joserfc import jwk

from kafkalab import Lab
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.oauthbearer import OAuthBearerClient
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.engine.tls.identity_provider import fetch_token
from tests.conformance.conftest import PATIENT_FAILOVER
from tests.support.clients.raw_client import RawClient
from tests.support.clients.steady_load import Load, check
from tests.support.clusters.secured_listeners import (
    AUTHORITY,
    HOST,
    PROVIDER_KEY,
    SECRET,
    Failures,
    jaas,
    key_set,
    librdkafka,
    login,
    of_listener,
    one_node,
    server_settings,
    signed_token,
    tls,
)
from tests.support.thorough import thorough
from tests.support.waiting import WAIT_S, wait_for


def between_nodes(folder: Path, protocol: str, mechanism: str) -> dict[str, str]:
    return server_settings(folder, OPEN="PLAINTEXT", INSIDE=protocol, CONTROLLER=protocol) | {
        "inter.broker.listener.name": "INSIDE",
        "ssl.client.auth": "required",
        "sasl.mechanism.inter.broker.protocol": mechanism,
        "sasl.mechanism.controller.protocol": mechanism,
    }


def is_renewed_by_a_node(level: object) -> bool:
    if not isinstance(level, ConnectionLevel) or level.listener != "CONTROLLER":
        return False
    return any(api == "SaslHandshake" and count > 1 for api, _, count in level.apis)


@pytest.mark.expects_warnings
@pytest.mark.parametrize(
    ("protocol", "mechanism"), [("SASL_SSL", "SCRAM-SHA-256"), thorough("SSL", "PLAIN"), thorough("SASL_PLAINTEXT", "PLAIN")]
)
@pytest.mark.real_timeouts
def test_cuts_and_kills_work_and_lose_nothing(tmp_path: Path, protocol: str, mechanism: str) -> None:
    settings = between_nodes(tmp_path, protocol, mechanism) | PATIENT_FAILOVER | {"connections.max.reauth.ms": "3000"}
    with Lab(brokers=2, controllers=1, config=settings) as lab:
        lab.create_topic("orders", partitions=1)
        leader, follower = lab.describe().partition("orders", 0).replicas
        client = librdkafka(lab, "INSIDE", tls(AUTHORITY.issue("alice")) if protocol == "SSL" else login(protocol=protocol))
        with Load(lab.listeners["INSIDE"], "orders", **client) as load:
            load.wait_for(20)
            lab.cut(follower, leader)
            wait_for(lambda: lab.describe().partition("orders", 0).isr == (leader,), "the follower's leaving the ISR")
            load.wait_for(20)
            lab.heal()
            lab.delay("clients", follower, 5)
            lab.wait_until_healthy()
            lab.kill(leader)
            wait_for(lambda: lab.describe().leader("orders", 0) == follower, "the failover")
            load.wait_for(20)
        check(lab.listeners["OPEN"], "orders", load)
        assert protocol == "SSL" or lab._wait_for_levels(lambda levels: any(map(is_renewed_by_a_node, levels.values())), WAIT_S)


@pytest.mark.expects_warnings
def test_both_ends_explain_why_a_node_cannot_log_in(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "server jaas.conf"
    file.write_text(f"inside.KafkaServer {{\n{jaas('PLAIN', username='node', password='one', user_node='one')}\n}};", encoding="utf-8")
    monkeypatch.setenv("KAFKA_OPTS", f'-Xmx1g -Djava.security.auth.login.config="{file}"')
    settings = between_nodes(tmp_path, "SASL_PLAINTEXT", "PLAIN") | of_listener("INSIDE", {"plain.sasl.jaas.config": ""})
    with Lab(brokers=1, controllers=1, config=settings) as lab:
        failures = Failures(lab)
        file.write_text(file.read_text(encoding="utf-8").replace('"one"', '"another"'), encoding="utf-8")
        lab.add_broker()
        lab.create_topic("orders", partitions=1, replication_factor=2)
        assert "fetcher" in failures.wait("wrong_password", str(file)).client_id
        assert failures.wait("sasl_failed", str(file)).is_outgoing


@pytest.mark.expects_warnings
def test_a_broker_without_a_token_of_its_own_starts_but_cannot_reach_another(tmp_path: Path) -> None:
    settings = between_nodes(tmp_path, "SASL_PLAINTEXT", "PLAIN") | {"sasl.mechanism.inter.broker.protocol": "OAUTHBEARER"}
    settings |= of_listener("INSIDE", {"oauthbearer.sasl.jaas.config": jaas("OAUTHBEARER")})
    with Lab(brokers=1, controllers=1, config=settings) as lab:
        failures = Failures(lab)
        lab.add_broker()
        lab.create_topic("orders", partitions=1, replication_factor=2)
        assert failures.wait("sasl_failed", "no credentials").is_outgoing


class Provider(HTTPServer):
    """An identity provider with one client."""

    key = PROVIDER_KEY

    def settings(self, secret: str = SECRET) -> dict[str, str]:
        return {
            "sasl.oauthbearer.jwks.endpoint.url": f"http://{HOST}:{self.server_port}/keys",
            "sasl.oauthbearer.token.endpoint.url": f"http://{HOST}:{self.server_port}/token",
            "sasl.oauthbearer.client.credentials.client.id": "node",
            "sasl.oauthbearer.client.credentials.client.secret": secret,
        }


class ProviderRequest(BaseHTTPRequestHandler):
    server: Provider

    def do_GET(self) -> None:
        self.answer(200, key_set(PROVIDER_KEY, self.server.key))

    def do_POST(self) -> None:
        asked = self.rfile.read(int(self.headers["Content-Length"])), b64decode(self.headers["Authorization"].split()[1]).decode()
        if asked == (b"grant_type=client_credentials", f"node:{SECRET}"):
            self.answer(200, json.dumps({"access_token": signed_token(self.server.key, sub="node")}).encode())
        else:
            self.answer(401, b"")

    def answer(self, status: int, body: bytes) -> None:
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(body)


@pytest.fixture
def provider(monkeypatch: pytest.MonkeyPatch) -> Iterator[Provider]:
    monkeypatch.setenv("no_proxy", HOST)
    with Provider((HOST, 0), ProviderRequest) as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.02,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()


def test_nodes_use_an_identity_provider_and_find_its_new_key(tmp_path: Path, provider: Provider) -> None:
    with one_node(between_nodes(tmp_path, "SASL_PLAINTEXT", "OAUTHBEARER") | provider.settings()) as lab:
        provider.key = jwk.ECKey.generate_key("P-256", {"kid": "second"})
        message = OAuthBearerClient(signed_token(provider.key), {}).first()

        def challenge() -> bytes:
            with RawClient(lab.listeners["INSIDE"]) as client:
                return bytes(client.log_in("OAUTHBEARER", message).auth_bytes)

        assert challenge() == b'{"status":"invalid_token"}'
        wait_for(lambda: challenge() == b"", "the new key")


def test_a_wrong_client_secret_is_named(provider: Provider) -> None:
    with pytest.raises(ConfigError, match="HTTP 401; check client id, secret"):
        fetch_token(provider.settings("wrong"), {})
