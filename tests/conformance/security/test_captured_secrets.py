"""Tests that the request capture never keeps a secret in memory, regardless of how the secret was sent."""

import base64
from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.analysis.requests.tree import request_tree, response_tree
from kafkalab.analysis.requests.wording import line_of
from kafkalab.engine.capture.fields import HIDDEN
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.ring import ClosingCause, Cursor
from kafkalab.engine.telemetry.voice import Voice
from tests.support.clients.wire import METADATA, Wire, long_poll
from tests.support.clusters.secured_listeners import SECRET, password_of, server_settings
from tests.support.waiting import wait_for

LOGIN = f"\0alice\0{password_of('alice')}".encode()
HANDSHAKE = (ApiKey.SASL_HANDSHAKE, 1, {"mechanism": "PLAIN"})
AUTHENTICATE = (ApiKey.SASL_AUTHENTICATE, 2, {"auth_bytes": LOGIN})


@pytest.fixture(scope="module")
def secured(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    settings = server_settings(tmp_path_factory.mktemp("keys"), OPEN="PLAINTEXT", SASL="SASL_PLAINTEXT")
    with Lab(brokers=1, controllers=1, config={**settings, "delegation.token.secret.key": "key"}) as running:
        running.capture(nodes=True)
        running.create_topic("orders")
        yield running


@pytest.fixture
def lab(secured: Lab) -> Iterator[Lab]:
    secured.clear_requests()
    yield secured
    assert SECRET.encode() not in kept(secured)
    for row in secured.requests(connections=True):
        assert SECRET not in f"{line_of(row)} {request_tree(row, Voice())} {response_tree(row, Voice())}"


def kept(lab: Lab) -> bytes:
    update = lab.read_requests(Cursor(), sync=True)
    return b"".join(chunk.packed for chunk in (*(chunk for _, _, chunk in update.finished), *update.unfinished))


def test_a_login_is_hidden_and_its_principal_is_known(lab: Lab) -> None:
    with Wire(lab.listeners["SASL"], "app") as wire:
        wire.ask(HANDSHAKE, AUTHENTICATE, METADATA)
    _, login, metadata = lab.requests(client="app")
    assert login.request == {"auth_bytes": HIDDEN}
    assert (metadata.connection.principal, metadata.connection.security) == ("User:alice", "SASL_PLAINTEXT, PLAIN")


def test_a_login_without_headers_is_hidden(lab: Lab) -> None:
    with Wire(lab.listeners["SASL"], "app") as wire:
        wire.socket.sendall(wire.frame((ApiKey.SASL_HANDSHAKE, 0, {"mechanism": "PLAIN"})) + len(LOGIN).to_bytes(4) + LOGIN)
        assert wire.receive() and wire.receive()
    assert [(row.api, row.request) for row in lab.requests(client="app")][1:] == [("SaslAuthenticate", None)]


@pytest.mark.parametrize("listener", ["OPEN", "SASL"])
@pytest.mark.parametrize("spoiled", ["wrong", "short", "long", "tagged", "bare"])
def test_a_login_that_goes_wrong_is_hidden(lab: Lab, listener: str, spoiled: str) -> None:
    with Wire(lab.listeners[listener], "app") as wire:
        wire.ask(HANDSHAKE)
        (first,) = lab.requests(client="app")
        empty = wire.frame((ApiKey.SASL_AUTHENTICATE, 2, {"auth_bytes": b""}))[4:]
        frame = {
            "wrong": wire.frame((ApiKey.SASL_AUTHENTICATE, 2, {"auth_bytes": LOGIN + b"x"}))[4:],
            "short": wire.frame(AUTHENTICATE)[4:-1],
            "long": empty + LOGIN,
            "tagged": empty[:-1] + bytes([1, 9, len(LOGIN)]) + LOGIN,
            "bare": LOGIN,
        }[spoiled]
        wire.socket.sendall(len(frame).to_bytes(4) + frame)
        wire.receive()
    wait_for(
        lambda: any(row.id[:3] == first.id[:3] and row.kind == "closed" for row in lab.requests(connections=True)), "the closed connection"
    )


def test_a_login_that_waits_behind_another_request_is_hidden(lab: Lab) -> None:
    with Wire(lab.listeners["OPEN"], "app") as wire:
        wire.send(long_poll("orders"), AUTHENTICATE)
        wait_for(lambda: lab.requests(api="SaslAuthenticate") or None, "the waiting login")


@pytest.mark.usefixtures("restored_clusters")
def test_sensitive_settings_are_hidden_and_others_are_not(lab: Lab) -> None:
    def alter(resource_type: int, name: str, **configs: str) -> None:
        entries = [{"name": key.replace("_", "."), "config_operation": 0, "value": value} for key, value in configs.items()]
        resources = [{"resource_type": resource_type, "resource_name": name, "configs": entries}]
        wire.ask((ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, {"resources": resources}))

    with Wire(lab.listeners["OPEN"], "app") as wire:
        alter(4, "1", listener_name_other_ssl_key_password=SECRET, plugin_pin=SECRET, log_cleaner_threads="2")
        alter(2, "orders", sasl_jaas_config=SECRET, retention_mss="5")
        configs = [{"name": "ssl.key.password", "value": SECRET}]
        wire.ask((ApiKey.ALTER_CONFIGS, 0, {"resources": [{"resource_type": 4, "resource_name": "1", "configs": configs}]}))
        wire.ask((ApiKey.CREATE_TOPICS, 7, {"topics": [{"name": "t", "num_partitions": 1, "replication_factor": 1, "configs": configs}]}))
    requests = [row.request for row in lab.requests(api="IncrementalAlterConfigs", client="app")]
    assert [[entry.value for entry in request.resources[0].configs] for request in requests if request] == [
        [HIDDEN, HIDDEN, "2"],
        [HIDDEN, "5"],
    ]
    assert lab.requests(api="Envelope")


def test_scram_credentials_are_hidden_also_in_the_metadata_log(lab: Lab) -> None:
    credential = {"name": "carol", "mechanism": 1, "iterations": 4096, "salt": SECRET.encode(), "salted_password": SECRET.encode() * 5}
    with Wire(lab.listeners["OPEN"], "app") as wire:
        wire.ask((ApiKey.ALTER_USER_SCRAM_CREDENTIALS, 0, {"upsertions": [credential]}))
    (row,) = lab.requests(client="app")
    assert row.request is not None and (row.error, row.request.upsertions[0].name, row.request.upsertions[0].salt) == ("", "carol", HIDDEN)
    wait_for(lambda: lab.requests(api="Fetch", topic="__cluster_metadata", where="is:delivered !is:idle") or None, "the replicated record")


def test_tokens_are_hidden(lab: Lab, tmp_path: Path) -> None:
    with Wire(lab.listeners["SASL"], "app") as wire:
        created = wire.ask(HANDSHAKE, AUTHENTICATE, (ApiKey.CREATE_DELEGATION_TOKEN, 1, {"max_lifetime": -1}))[-1]
        hmac = codec.decode_response(ApiKey.CREATE_DELEGATION_TOKEN, 1, created, 8).hmac
        assert hmac
        wait_for(lambda: hmac in wire.ask((ApiKey.DESCRIBE_DELEGATION_TOKEN, 1, {"owners": None}))[0], "the token on the broker")
        wire.ask((ApiKey.RENEW_DELEGATION_TOKEN, 1, {"hmac": hmac}), (ApiKey.EXPIRE_DELEGATION_TOKEN, 1, {"hmac": hmac}))
    lab.export_requests(tmp_path / "requests.jsonl")
    assert hmac not in kept(lab) and base64.b64encode(hmac) not in (tmp_path / "requests.jsonl").read_bytes()


def test_responses_over_tls_are_delivered_although_the_client_closes_at_once() -> None:
    with Lab(brokers=1, controllers=1, secure=True) as lab:
        lab.create_topic("orders")
        config = lab.client_config()
        with Producer({**config, "client.id": "app", "enable.metrics.push": False}) as producer:
            producer.produce("orders", b"a")
            assert producer.flush(60) == 0
        (row,) = lab.requests(api="Produce")
        closed = wait_for(
            lambda: lab.requests(where=f"connection:{row.connection.id} is:connection", connections=True)[1:] or None, "the end"
        )
        assert (row.is_delivered, row.connection.principal, closed[0].cause) == (True, "User:admin", ClosingCause.CLIENT)
        assert config["sasl.password"].encode() not in kept(lab)
