"""Tests for a secure cluster's files, listeners and restarts."""

import sys
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.login import CODE_LINES, Login
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.layout import remembered_plan
from kafkalab.cluster.saved.folders import copy_cluster, delete_cluster
from kafkalab.cluster.secure.authority import Authority
from kafkalab.cluster.secure.folder import AUTHORITY_KEY_FILE, FOLDER_NAME
from kafkalab.cluster.secure.keys import Keys, password_of
from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.tls.stores import read_key
from tests.support.waiting import wait_for

pytestmark = pytest.mark.expects_warnings  # Brokers log each rejected client.

STRANGER = Authority.create("stranger")


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with Lab(1, 1, tmp_path_factory.mktemp("secure") / "주문 $data", secure=True) as running:
        running.create_topic("orders", 1)
        wait_for(lambda: "orders" in topics_seen(running.client_config()), "the topic at the broker")
        yield running


def topics_seen(config: dict[str, str]) -> set[str]:
    with KafkaClient(config["bootstrap.servers"], "test", request_timeout_s=60, security=ClientSecurity(config)) as client:
        return set(client.metadata().topics)


@pytest.mark.integration
@pytest.mark.parametrize("mechanism", ["SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN"])
def test_only_the_administrator_has_rights(lab: Lab, mechanism: str) -> None:
    assert "orders" in topics_seen({**lab.client_config(), "sasl.mechanism": mechanism})
    assert not topics_seen({**lab.client_config("alice"), "sasl.mechanism": mechanism})


@pytest.mark.integration
def test_javas_properties_serve_librdkafka(lab: Lab) -> None:
    security, errors = ClientSecurity.of_file(lab.client_environment()["KAFKA_COMMAND_CONFIG"]), []
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, **security.librdkafka()})
    producer.produce("orders", b"x", on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(60) == 0 and errors == [None]


@pytest.mark.integration
@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"security.protocol": "PLAINTEXT"}, "expects TLS"),
        ({"security.protocol": "SSL"}, "If it needs SASL"),
        ({"security.protocol": "TLS"}, "cannot be TLS"),
        ({"sasl.password": "wrong"}, "Authentication with .* failed"),
        ({"sasl.mechanism": ""}, "requires sasl.mechanism"),
        ({"sasl.mechanism": "OAUTHBEARER", "sasl.jaas.config": "M required unsecuredLoginStringClaim_sub=admin;"}, "one of: .*PLAIN"),
        ({"ssl.ca.location": "", **STRANGER.trust_settings()}, "unknown CA"),
    ],
)
def test_a_client_is_told_its_error(lab: Lab, change: dict[str, str], message: str) -> None:
    with pytest.raises((ClientError, ConfigError), match=message):
        topics_seen(lab.client_config() | change)


@pytest.mark.integration
def test_no_listener_serves_a_client_without_credentials(lab: Lab) -> None:
    addresses = [address_text(*listener.local_address) for node in remembered_plan(lab.data_dir).nodes for listener in node.listeners]
    assert len(addresses) == 3
    tls = {**lab.client_config(), "security.protocol": "SSL"}
    for address in addresses:
        for settings in ({}, tls, tls | STRANGER.issue("kafkalab-node").settings()):
            with KafkaClient(address, "test", security=ClientSecurity(settings)) as client, pytest.raises(ClientError):
                client.send(None, ApiKey.DESCRIBE_CLUSTER, {})


@pytest.mark.integration
def test_secrets_stay_in_files_of_the_owner(lab: Lab) -> None:
    access = lab._own_access()
    with KafkaClient(access.bootstrap_servers, "test", request_timeout_s=60, security=access.security) as client:
        body = {"resources": [{"resource_type": 4, "resource_name": "1", "configuration_keys": None}], "include_synonyms": True}
        values = [
            synonym.value
            for config in client.send(1, ApiKey.DESCRIBE_CONFIGS, body).results[0].configs
            for synonym in (config, *config.synonyms)
        ]
    shown = repr((values, access, lab.hub.levels(), [lines(access.login) for lines in CODE_LINES.values()]))
    assert values and lab.client_config()["sasl.password"] not in shown
    if sys.platform != "win32":
        folder = lab.data_dir / FOLDER_NAME
        assert {path.name for path in (folder, *folder.iterdir()) if path.stat().st_mode & 0o077} == {
            "ca.pem",
            "truststore.jks",
            "truststore.p12",
        }


@pytest.mark.integration
def test_a_directory_stays_secure_until_told_otherwise(tmp_path: Path) -> None:
    first, copy = tmp_path / "first", tmp_path / "copy"
    with Lab(1, 1, first) as lab:
        lab.create_topic("orders", 1)
        assert not (first / FOLDER_NAME).exists() and not lab.client_environment()
    with Lab(1, 1, first, secure=True) as lab:
        login = lab.client_config()
    copy_cluster(first, copy, lambda done, total: None)
    with Lab(1, 1, copy) as lab:
        added = lab.add_broker()
        assert "orders" in topics_seen({**login, "bootstrap.servers": lab.describe().node(added).address})
    with Lab(1, 1, first, secure=False) as lab:
        assert "orders" in topics_seen({"bootstrap.servers": lab.bootstrap_servers})
    assert not ClusterOptions(data_dir=first).check().is_secure
    assert not delete_cluster(copy) and not copy.exists()


@pytest.mark.integration
def test_the_lab_needs_no_credentials_for_manually_configured_security() -> None:
    login = 'org.apache.kafka.common.security.scram.ScramLoginModule required username="kafka" password="pw";'
    config = {
        "listeners": "SASL_SSL://127.0.0.1:0,QUORUM://127.0.0.1:0",
        "controller.listener.names": "QUORUM",
        "listener.security.protocol.map": "SASL_SSL:SASL_SSL,QUORUM:SSL",
        "listener.name.quorum.ssl.client.auth": "required",
        "security.inter.broker.protocol": "SASL_SSL",
        "sasl.enabled.mechanisms": "SCRAM-SHA-256",
        "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-256",
        "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config": login,
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:kafka;User:CN=node",
        **STRANGER.issue("node", ["127.0.0.1"]).settings(),
        **STRANGER.trust_settings(),
    }
    with Lab(2, 1, config=config) as lab:
        lab.create_topic("orders", 1)
        lab.alter_topic("orders", {"retention.ms": 1000})
        client = {"security.protocol": "SASL_SSL", "sasl.mechanism": "SCRAM-SHA-256", "sasl.jaas.config": login}
        assert "orders" in topics_seen({"bootstrap.servers": lab.bootstrap_servers, **client, **STRANGER.trust_settings()})
        assert "orders" in topics_seen(lab.client_config()) and list(lab.listeners) == ["SASL_SSL"]
        assert ClientSecurity.of_file(str(lab._own_access().own_properties_file)) == lab._own_access().security


@pytest.mark.parametrize("config", [{"listeners": "PLAINTEXT://127.0.0.1:0"}, {"ssl.keystore.location": "mine.jks"}])
def test_configs_that_conflict_with_the_secure_option_are_rejected(config: dict[str, str]) -> None:
    with pytest.raises((ConfigError, HostError), match="--no-secure"):
        Lab(config=config, secure=True)


@pytest.mark.integration
@pytest.mark.parametrize("options", [{"secure": True}, {"config": {"listeners": "SSL://127.0.0.1:0"}}])
def test_an_address_for_other_machines_adds_no_open_listener(options: dict[str, object]) -> None:
    plans = ClusterOptions(advertised_host="192.0.2.1", **options).check()
    assert all(plans.protocols[listener.name].endswith("SSL") for listener in (*plans.brokers, plans.controller))


def test_a_certificate_is_renewed_when_it_has_to_be(tmp_path: Path) -> None:
    login = Login(tmp_path, "node")

    def is_renewed(*hosts: str) -> bool:
        before = login.key_file.read_bytes()
        Keys(tmp_path).certify(login, hosts)
        return login.key_file.read_bytes() != before

    login.key_file.write_text("damaged", encoding="utf-8")
    assert is_renewed("a") and not is_renewed("a")
    trusted = login.authority_file.read_bytes()
    assert is_renewed("a", "::1", "카프카") and not is_renewed("a", "::1", "카프카")
    authority = Authority(read_key({"ssl.keystore.type": "PEM", "ssl.keystore.location": str(tmp_path / AUTHORITY_KEY_FILE)}))
    login.key_file.write_text(authority.issue("node", ["a"], not_after=datetime.now(UTC) + timedelta(days=1)).pem(), encoding="utf-8")
    assert is_renewed("a") and login.authority_file.read_bytes() == trusted
    (tmp_path / AUTHORITY_KEY_FILE).unlink()
    assert is_renewed("a") and login.authority_file.read_bytes() != trusted


def test_a_password_may_be_edited(tmp_path: Path) -> None:
    login = Login(tmp_path)
    login.password_file.write_bytes("my-own\r\n".encode("utf-16"))
    assert password_of(login) == login.password_file.read_text(encoding="utf-8") == "my-own"
    login.password_file.write_text("it's", encoding="utf-8")
    with pytest.raises(HostError, match="quotes"):
        password_of(login)
