"""Tests that client and listener misconfigurations are rejected and explained without revealing secrets."""

import logging
import socket
import ssl
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.client.errors import AuthenticationFailed, ClientError
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.oauthbearer import OAuthBearerClient
from kafkalab.engine.security.plain import PlainClient
from kafkalab.engine.server.secured import accepted
from tests.support.clients.raw_client import RawClient, exchange
from tests.support.clusters.secured_listeners import (
    AUTHORITY,
    HOST,
    SECRET,
    Failures,
    add_scram_user,
    address,
    connect,
    jaas,
    librdkafka,
    login,
    of_listener,
    one_node,
    password_of,
    server_settings,
    tls,
)
from tests.support.waiting import WAIT_S, wait_for

STRANGER = Authority.create("Other authority")
EXPIRED = AUTHORITY.issue("old", [HOST], not_after=datetime.now(UTC) - timedelta(days=2))
EARLY = AUTHORITY.issue("early", [HOST], not_before=datetime.now(UTC) + timedelta(days=2))


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with_tls = dict.fromkeys(("TLS", "MUTUAL", "EXPIRED", "EARLY", "ELSEWHERE", "HASTY"), "SSL")
    settings = server_settings(tmp_path_factory.mktemp("keys"), OPEN="PLAINTEXT", SASL="SASL_PLAINTEXT", BRIEF="SASL_PLAINTEXT", **with_tls)
    for name, own in {
        "MUTUAL": {"ssl.client.auth": "required", "ssl.principal.mapping.rules": "RULE:CN=(alice)/$1/", "ssl.enabled.protocols": "TLSv1.3"},
        "EXPIRED": EXPIRED.settings(),
        "EARLY": EARLY.settings(),
        "ELSEWHERE": AUTHORITY.issue("node", ["kafka.example"]).settings(),
        "HASTY": {"socket.connection.setup.timeout.max.ms": "100"},
        "BRIEF": {"connections.max.reauth.ms": "1", "sasl.enabled.mechanisms": "GSSAPI,PLAIN"},
    }.items():
        settings |= of_listener(name, own)
    with one_node(settings) as running:
        with connect(running, "OPEN", {}) as connection:
            add_scram_user(connection, "alice", "SCRAM-SHA-512")
        yield running


pytestmark = pytest.mark.expects_warnings  # Out-of-date certificates log warnings.
MISTAKES = [
    ("TLS", {}, "plaintext_to_tls", "security.protocol=SSL"),
    ("OPEN", tls(), "tls_to_plaintext", "security.protocol=PLAINTEXT"),
    ("SASL", tls(), "tls_to_plaintext", "security.protocol=SASL_PLAINTEXT"),
    ("TLS", tls(trusted=STRANGER), "unknown_authority", "CN=Test authority. Add the CA to the client's trust store"),
    ("ELSEWHERE", tls(), "wrong_host_name", "connected to 127.0.0.1, but the listener's certificate is for kafka.example"),
    ("EXPIRED", tls(), "certificate_expired", "CN=old expired at"),
    ("EARLY", tls(), "certificate_not_yet_valid", "CN=early is not valid before"),
    ("MUTUAL", tls(), "certificate_missing", "ssl.client.auth"),
    ("MUTUAL", tls(STRANGER.issue("alice")), "unknown_authority", "client's certificate"),
    ("MUTUAL", tls(EXPIRED), "certificate_expired", "client's certificate"),
    ("MUTUAL", tls(EARLY), "certificate_not_yet_valid", "client's certificate"),
    ("MUTUAL", tls(AUTHORITY.issue("bob")), "no_mapping_rule", "CN=bob"),
    ("SASL", {}, "sasl_missing", "security.protocol=SASL_PLAINTEXT"),
    ("OPEN", login(), "sasl_unexpected", "security.protocol=PLAINTEXT"),
    ("BRIEF", login("SCRAM-SHA-512"), "wrong_mechanism", "sasl.mechanism to PLAIN."),
    ("SASL", login("SCRAM-SHA-256"), "wrong_mechanism", "sasl.mechanism=SCRAM-SHA-512"),
    ("SASL", login(user="eve"), "unknown_user", "user_eve"),
    ("SASL", login("SCRAM-SHA-256", "eve"), "unknown_user", "kafka-configs.sh"),
    ("SASL", login(password=SECRET), "wrong_password", "listener.name.sasl.plain.sasl.jaas.config"),
    ("SASL", login("SCRAM-SHA-512", password=SECRET), "wrong_password", "SCRAM-SHA-512 password of user alice"),
    ("SASL", login("OAUTHBEARER", unsecuredLoginStringClaim_sub="alice"), "token_refused", "is not signed"),
]


@pytest.mark.parametrize(("listener", "properties", "reason", "words"), MISTAKES, ids=[f"{case[0]}-{case[2]}" for case in MISTAKES])
def test_an_error_of_librdkafka_is_explained(
    lab: Lab, caplog: pytest.LogCaptureFixture, listener: str, properties: dict[str, str], reason: str, words: str
) -> None:
    caplog.set_level(logging.DEBUG, "kafkalab")
    failures = Failures(lab)
    producer = Producer(librdkafka(lab, listener, properties))
    event = failures.wait(reason, words)
    del producer
    assert event.listener == listener and event.detail in caplog.text
    assert SECRET not in f"{caplog.text} {failures.seen}"


def test_an_old_tls_version_is_explained(lab: Lab) -> None:
    failures = Failures(lab)
    with pytest.raises(AuthenticationFailed):
        connect(lab, "MUTUAL", tls() | {"ssl.enabled.protocols": "TLSv1.2"})
    failures.wait("tls_failed", "ssl.enabled.protocols")


def frame(api_key: ApiKey, version: int, body: dict[str, Any]) -> bytes:
    return b"".join(codec.encode_request(api_key, version, 1, "raw", body))


def read_to_end(sock: socket.socket) -> bytes:
    data = b""
    with suppress(ConnectionError, ssl.SSLError):
        while piece := sock.recv(65_536):
            data += piece
    return data


@pytest.mark.parametrize(
    ("mechanism", "message"),
    [
        ("", b""),
        ("PLAIN", b""),
        ("NONE", b""),
        ("PLAIN", b"\0alice\0x"),
        ("SCRAM-SHA-512", b"n,,n=alice,r=1"),
        ("OAUTHBEARER", b"n,,\1auth=Bearer x\1\1"),
    ],
)
def test_a_request_behind_an_incomplete_login_is_not_served(lab: Lab, mechanism: str, message: bytes) -> None:
    data = frame(ApiKey.SASL_HANDSHAKE, 1, {"mechanism": mechanism}) if mechanism else b""
    data += frame(ApiKey.SASL_AUTHENTICATE, 1, {"auth_bytes": message}) if message else b""
    with socket.create_connection(address(lab, "SASL"), WAIT_S) as sock:
        sock.sendall(data + frame(ApiKey.METADATA, 9, {"topics": []}) * 2)
        assert lab.cluster_id.encode() not in read_to_end(sock)


@pytest.mark.parametrize(("api_key", "body"), [(ApiKey.PRODUCE, {"acks": 1}), (ApiKey.FETCH, {})])
def test_the_hot_paths_need_a_login_too(lab: Lab, api_key: ApiKey, body: dict[str, Any]) -> None:
    assert exchange(lab.listeners["OPEN"], frame(api_key, 11, body), WAIT_S)
    assert exchange(lab.listeners["SASL"], frame(api_key, 11, body) * 3, WAIT_S) == b""


def test_a_certificate_without_a_mapping_is_not_served(lab: Lab) -> None:
    with pytest.raises(ClientError):
        connect(lab, "MUTUAL", tls(AUTHORITY.issue("carol")))


def test_a_session_that_is_not_renewed_ends(lab: Lab) -> None:
    failures = Failures(lab)
    with RawClient(lab.listeners["BRIEF"]) as client:
        assert client.log_in("PLAIN", PlainClient("alice", password_of("alice")).first()).session_lifetime == 1
        with pytest.raises(ConnectionError):
            while True:
                client.ask(ApiKey.METADATA, 9, {"topics": []})
    assert failures.wait("session_expired").user == "alice"


def test_a_token_of_a_megabyte_is_not_read(lab: Lab) -> None:
    failures = Failures(lab)
    with RawClient(lab.listeners["SASL"]) as client, pytest.raises(ConnectionError):
        client.log_in("OAUTHBEARER", OAuthBearerClient("a" * 1_000_000, {}).first())
    failures.wait("sasl_failed", "sasl.server.max.receive.size")


def test_a_partial_handshake_is_closed_and_an_idle_connection_is_not_a_failure(lab: Lab) -> None:
    failures = Failures(lab)

    def reasons_after(data: bytes) -> list[str]:
        with socket.create_connection(address(lab, "HASTY"), WAIT_S) as sock:
            sock.sendall(data)
            assert read_to_end(sock) == b""
        return [event.reason for event in failures.seen if event.listener == "HASTY"]

    assert reasons_after(b"") == []
    # On a busy machine the timeout may expire before the bytes are sent.
    assert wait_for(lambda: reasons_after(b"\x16\x03\x01\x02\x00\x01") or None, "the failure") == ["timed_out"]


def test_only_recurring_hang_ups_are_a_failure(lab: Lab) -> None:
    failures = Failures(lab)

    def hang_up_is_reported() -> bool:
        with socket.create_connection(address(lab, "TLS"), WAIT_S) as sock:
            sock.sendall(b"\x16\x03\x01\x02\x00\x01")
            sock.shutdown(socket.SHUT_WR)
            read_to_end(sock)
        return any("keeps disconnecting" in event.detail for event in failures.seen)

    for _ in range(2 * accepted.HANG_UPS_MIN):
        connect(lab, "TLS", tls()).close()
        assert not hang_up_is_reported()
    wait_for(hang_up_is_reported, "the failure")


def test_unfinished_handshakes_make_room_for_new_clients(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(accepted, "UNFINISHED_MAX", 1)
    failures = Failures(lab)
    with RawClient(lab.listeners["BRIEF"]) as first:
        first.ask(ApiKey.API_VERSIONS, 0, {})
        connect(lab, "BRIEF", login()).close()
        failures.wait("timed_out", "newer connections")


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"sasl.enabled.mechanisms": "GSSAPI"}, "Set it to one or more of PLAIN"),
        ({"listener.name.one.plain.sasl.jaas.config": ""}, "No PLAIN users are defined"),
        ({"listener.name.one.plain.sasl.jaas.config": jaas("PLAIN", user_a=SECRET)[:-1]}, "expected a semicolon at the end"),
        ({"listener.name.one.oauthbearer.sasl.server.callback.handler.class": "org.acme.Check"}, "cannot run Java classes"),
        ({"sasl.oauthbearer.jwks.endpoint.url": Path(__file__).as_uri()}, "does not contain a JSON Web Key Set"),
        ({"ssl.keystore.key": EARLY.key_pem()}, "key"),
        ({"inter.broker.listener.name": "ONE"}, "sasl.mechanism.inter.broker.protocol=GSSAPI"),
        (
            {"inter.broker.listener.name": "ONE", "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512"},
            "is missing username and password",
        ),
        (
            {
                "inter.broker.listener.name": "ONE",
                "sasl.mechanism.inter.broker.protocol": "PLAIN",
                "listener.name.one.plain.sasl.jaas.config": jaas("PLAIN", username="a", password=SECRET, user_b=SECRET),
            },
            "set user_a to",
        ),
        ({"inter.broker.listener.name": "ONE", **STRANGER.trust_settings()}, "nodes would be unable to connect"),
    ],
)
def test_a_node_does_not_start_with_settings_that_cannot_work(tmp_path: Path, changes: dict[str, str], words: str) -> None:
    with (
        pytest.raises((HostError, ConfigError), match=f"ONE.*{words}") as refusal,
        one_node(server_settings(tmp_path, ONE="SASL_SSL") | changes),
    ):
        pass
    assert SECRET not in str(refusal.value)
