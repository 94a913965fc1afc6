"""Tests that clients authenticate as the right principal with every protocol and mechanism."""

import random
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from typing import Any

import aiokafka
import kafka
import pytest
from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab import Lab
from kafkalab.client.connection import ClientConnection
from kafkalab.client.errors import AuthenticationFailed, ClientError
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.scram_arguments import SCRAM_MECHANISMS
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.mechanism import MECHANISMS
from kafkalab.engine.security.oauthbearer import OAuthBearerClient
from kafkalab.engine.security.plain import PlainClient
from kafkalab.engine.security.scram import ScramClient
from kafkalab.engine.tls.contexts import client_context
from tests.support.clients.consuming import take
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.secured_listeners import (
    AUTHORITY,
    HOST,
    SECRET,
    add_scram_user,
    address,
    connect,
    librdkafka,
    login,
    of_listener,
    one_node,
    password_of,
    server_settings,
    signed_token,
    tls,
)
from tests.support.waiting import WAIT_S, wait_for

LARGE = random.Random(1).randbytes(600_000)
"""This value exceeds the size limit that applies during authentication, and is large enough to be sent with sendfile on a plaintext
connection.
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    settings = server_settings(tmp_path_factory.mktemp("keys"), SASL="SASL_PLAINTEXT", BOTH="SASL_SSL", MUTUAL="SSL", ROTATED="SSL")
    settings |= {"ssl.client.auth": "requested", "ssl.principal.mapping.rules": "RULE:^CN=(.*?)@.*$/$1/L,DEFAULT"}
    with one_node(settings | of_listener("SASL", {"plain.connections.max.reauth.ms": "3600000"})) as running:
        with connect(running, "SASL", login()) as connection:
            add_scram_user(connection, "alice", *SCRAM_MECHANISMS)
        yield running


@pytest.mark.parametrize(
    ("listener", "mechanism"), [("MUTUAL", ""), ("SASL", "PLAIN"), *(("BOTH", sasl_mechanism) for sasl_mechanism in MECHANISMS)]
)
def test_librdkafka_writes_and_reads(lab: Lab, topic: str, listener: str, mechanism: str) -> None:
    lab.create_topic(topic, partitions=1)
    settings = librdkafka(lab, listener, tls(AUTHORITY.issue("alice")))
    if mechanism:
        settings |= {"security.protocol": "SASL_SSL" if listener == "BOTH" else "SASL_PLAINTEXT", "sasl.mechanism": mechanism}
        settings |= {"sasl.username": "alice", "sasl.password": password_of("alice")}
    if mechanism == "OAUTHBEARER":
        settings["oauth_cb"] = lambda _: (signed_token(), time.time() + 3600)
    producer = Producer(settings)
    producer.produce(topic, LARGE)
    assert producer.flush(WAIT_S) == 0
    with closing(Consumer({**settings, "group.id": topic, "enable.auto.commit": False, "fetch.wait.max.ms": 10})) as consumer:
        consumer.assign([TopicPartition(topic, 0, 0)])
        assert take(consumer, 1)[0].value() == LARGE


def python_client(lab: Lab, mechanism: str) -> dict[str, Any]:
    return {
        "bootstrap_servers": lab.listeners["BOTH"],
        "security_protocol": "SASL_SSL",
        "ssl_context": client_context(tls()),
        "sasl_mechanism": mechanism,
        "sasl_plain_username": "alice",
        "sasl_plain_password": password_of("alice"),
    }


@pytest.mark.parametrize("mechanism", ["PLAIN", *SCRAM_MECHANISMS])
def test_kafka_python_writes(lab: Lab, topic: str, mechanism: str) -> None:
    lab.create_topic(topic, partitions=1)
    with closing(kafka.KafkaProducer(**python_client(lab, mechanism))) as producer:
        assert producer.send(topic, b"one").get(WAIT_S).offset == 0


@pytest.mark.parametrize("mechanism", MECHANISMS)
async def test_aiokafka_writes(lab: Lab, topic: str, mechanism: str) -> None:
    class Provider(aiokafka.abc.AbstractTokenProvider):
        async def token(self) -> str:
            return signed_token()

    lab.create_topic(topic, partitions=1)
    async with aiokafka.AIOKafkaProducer(**python_client(lab, mechanism), sasl_oauth_token_provider=Provider()) as producer:
        assert (await producer.send_and_wait(topic, b"one")).offset == 0


@pytest.mark.parametrize(("name", "user"), [("Carol@Example", "carol"), ("dave", "CN=dave"), (None, "ANONYMOUS")])
def test_a_certificate_is_mapped_to_the_principal_that_the_controller_sees(lab: Lab, name: str | None, user: str) -> None:
    with connect(lab, "MUTUAL", tls(name and AUTHORITY.issue(name))) as connection:
        token = connection.call(ApiKey.CREATE_DELEGATION_TOKEN, {})
    assert token.token_requester_principal_name == user
    assert token.error_code == (Errors.NONE if name else Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED)


def test_link_faults_apply_to_a_new_client(lab: Lab) -> None:
    properties = login("SCRAM-SHA-256", protocol="SASL_SSL")
    try:
        lab.isolate("clients", 1)
        with pytest.raises(ClientError, match="did not respond"):
            ClientConnection(address(lab, "BOTH"), "test", 0.2, security=ClientSecurity(properties))
        lab.heal()
        lab.delay("clients", 1, 2)
        connection = connect(lab, "BOTH", properties)
    finally:
        lab.heal()
    with connection:
        assert connection.call(ApiKey.METADATA, {"topics": []}).cluster_id == lab.cluster_id


def test_after_a_handshake_of_version_0_messages_are_bare_frames(lab: Lab) -> None:
    scram = ScramClient("SCRAM-SHA-512", "alice", password_of("alice"), "nonce")
    with RawClient(lab.listeners["SASL"]) as client:
        assert tuple(client.ask(ApiKey.SASL_HANDSHAKE, 0, {"mechanism": "SCRAM-SHA-512"}).mechanisms) == MECHANISMS
        message: bytes | None = scram.first()
        while message is not None:
            message = scram.step(client.ask_bare(message))
        assert client.ask(ApiKey.METADATA, 9, {"topics": []}).cluster_id == lab.cluster_id
        # This session never expires, so it cannot be reauthenticated.
        assert client.ask(ApiKey.SASL_HANDSHAKE, 1, {"mechanism": "PLAIN"}).error_code == Errors.ILLEGAL_SASL_STATE


def test_a_request_between_the_handshake_and_the_login_gets_an_error(lab: Lab) -> None:
    with RawClient(lab.listeners["SASL"]) as client:
        client.ask(ApiKey.SASL_HANDSHAKE, 1, {"mechanism": "PLAIN"})
        assert client.ask(ApiKey.LIST_GROUPS, 4, {}).error_code == Errors.ILLEGAL_SASL_STATE


@pytest.mark.parametrize(
    ("mechanism", "message", "answer"),
    [
        ("PLAIN", PlainClient("bob", password_of("bob")).first(), "principals during re-authentication from User.alice: User.bob"),
        ("PLAIN", PlainClient("alice", "old").first(), "Invalid username or password"),
        ("SCRAM-SHA-256", b"n,,n=alice,r=1", "failed during re-authentication"),
    ],
    ids=["user", "password", "mechanism"],
)
def test_a_session_is_renewed_only_by_the_same_login(lab: Lab, mechanism: str, message: bytes, answer: str) -> None:
    with RawClient(lab.listeners["SASL"]) as client:
        for _ in range(2):
            assert client.log_in("PLAIN", PlainClient("alice", password_of("alice")).first()).session_lifetime == 3_600_000
            assert client.ask(ApiKey.METADATA, 9, {"topics": []}).brokers
        refusal = client.log_in(mechanism, message)
        assert refusal.error_code == Errors.SASL_AUTHENTICATION_FAILED and answer in refusal.error_message
        with pytest.raises(ConnectionError):
            client.ask(ApiKey.METADATA, 9, {"topics": []})


def test_a_session_ends_with_its_token(lab: Lab) -> None:
    with RawClient(lab.listeners["SASL"]) as client:
        response = client.log_in("OAUTHBEARER", OAuthBearerClient(signed_token(exp=int(time.time()) + 600), {}).first())
    assert 400_000 < response.session_lifetime <= 600_000


@pytest.mark.usefixtures("restored_clusters")
def test_a_certificate_is_replaced_while_the_broker_runs(lab: Lab) -> None:
    other = Authority.create("Next authority")
    new = other.issue("node", [HOST]).settings()

    def is_new() -> bool:
        with suppress(AuthenticationFailed), connect(lab, "ROTATED", tls(trusted=other)):
            return True
        return False

    with connect(lab, "ROTATED", tls()) as connection:

        def alter(settings: dict[str, str]) -> Any:
            configs = [{"name": key, "config_operation": 0, "value": value} for key, value in of_listener("ROTATED", settings).items()]
            body = {"resources": [{"resource_type": 4, "resource_name": "1", "configs": configs}]}
            return connection.call(ApiKey.INCREMENTAL_ALTER_CONFIGS, body).responses[0]

        assert alter({"ssl.keystore.key": new["ssl.keystore.key"]}).error_code == Errors.INVALID_REQUEST
        assert "cannot be changed while" in alter({"ssl.client.auth": "required"}).error_message
        assert not is_new()
        assert alter(new).error_code == Errors.NONE
        wait_for(is_new, "the new certificate")
        body = {"resources": [{"resource_type": 4, "resource_name": "1", "configuration_keys": None}], "include_synonyms": True}
        (described,) = connection.call(ApiKey.DESCRIBE_CONFIGS, body).results
    text = " ".join(f"{synonym.name}={synonym.value}" for entry in described.configs for synonym in (entry, *entry.synonyms))
    assert "rotated.ssl.keystore.key=None" in text and "PRIVATE KEY" not in text and SECRET not in text
