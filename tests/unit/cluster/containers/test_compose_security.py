"""Tests for the keys, users and ACLs of Compose clusters."""

import logging
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Producer
from cryptography.hazmat.primitives.serialization import BestAvailableEncryption, pkcs12
from syrupy.assertion import SnapshotAssertion

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.access import AccessSetup, ComposeSource
from kafkalab.cluster.saved.entry import from_json
from kafkalab.cluster.saved.library import Library
from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.security.jaas import LoginModule, module_of, parse_jaas
from kafkalab.engine.security.scram import ScramClient
from kafkalab.engine.tls.certificates import to_pem
from kafkalab.lab.cluster import LocalCluster
from tests.support.waiting import WAIT_S
from tests.unit.cli.test_env_file import running
from tests.unit.cluster.containers.test_compose import FILE, broker, planned, redpanda

AUTHORITY = Authority.create("project")
SECRET = "hunter2"
JAAS = f'KafkaServer {{ {module_of("PLAIN")} required user_ann="{SECRET}"; }};\nClient {{ a.DigestLoginModule required; }};'
JAAS_KEY = "listener.name.out.plain.sasl.jaas.config"
AUTHORIZER = "kafka.security.authorizer.AclAuthorizer"
FIXTURE_TEST = f"""
import pytest
from confluent_kafka.admin import AdminClient

@pytest.mark.kafkalab(port=0)
def test_login(kafkalab):
    config = {{"bootstrap.servers": kafkalab.bootstrap_servers}}
    config.update({{"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "ann", "sasl.password": "{SECRET}"}})
    assert len(AdminClient(config).list_topics(timeout={WAIT_S}).topics["__consumer_offsets"].partitions) == 2
"""


@pytest.fixture(autouse=True)
def in_own_project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "project" / "keys").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "project")
    monkeypatch.delenv("KAFKA_OPTS", raising=False)
    write("keys/jaas.conf", JAAS)
    write("keys/password", f"{SECRET}\r\n")
    Path("keys/kafka.truststore.jks").write_bytes(AUTHORITY.jks_truststore(SECRET))
    write_keystore("keys/kafka.keystore.jks", "localhost")


def write(path: str, text: str) -> None:
    Path(path).write_text(text, encoding="utf-8")


def write_keystore(path: str, host: str) -> None:
    key, (own, *others) = (entry := AUTHORITY.issue("broker", [host])).key, entry.chain
    Path(path).write_bytes(pkcs12.serialize_key_and_certificates(b"k", key, own, others, BestAvailableEncryption(SECRET.encode())))


def secured(protocol: str, **variables: object) -> dict[str, Any]:
    listeners = {"advertised_listeners": "OUT://localhost:7000", "listener_security_protocol_map": f"OUT:{protocol}"}
    return broker("7000:7000", **(listeners | variables))


def with_jaas(**fields: object) -> dict[str, Any]:
    return secured("SASL_PLAINTEXT", sasl_enabled_mechanisms="PLAIN", opts="-Xmx1g -Djava.security.auth.login.config=/c/jaas.conf") | fields


def with_stores(protocol: str = "SSL", keystore: str = "kafka.keystore.jks", **variables: object) -> dict[str, Any]:
    names = {"ssl_keystore_filename": keystore, "ssl_truststore_filename": "kafka.truststore.jks"}
    credentials = {f"ssl_{kind}_credentials": "password" for kind in ("keystore", "key", "truststore")}
    return secured(protocol, **(names | credentials | variables)) | {"volumes": ["./keys:/etc/kafka/secrets:ro"]}


def access_of(**services: object) -> AccessSetup:
    access = planned(**services).options.access
    assert access is not None
    return access


def login(user: str, mechanism: str = "PLAIN", password: str = SECRET) -> dict[str, str]:
    module = LoginModule(module_of(mechanism), {"username": user, "password": password})
    return {"sasl.mechanism": mechanism, "sasl.jaas.config": module.text()}


def connects(address: str, protocol: str, settings: dict[str, str]) -> bool:
    security = ClientSecurity({"security.protocol": protocol, **AUTHORITY.trust_settings(), **settings})
    with KafkaClient(address, "test", request_timeout_s=WAIT_S, security=security) as client:
        try:
            client.metadata()
        except ClientError:
            return False
    return True


# --- mounts ----------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "fields",
    [
        {"volumes": ["./keys:/c/"]},
        {"volumes": ["./absent:/c", "./keys/jaas.conf:/c/jaas.conf:ro,z"]},
        {"volumes": ["${PWD}/keys:/c"]},
        {"volumes": [{"type": "bind", "source": "keys", "target": "/c"}]},
        {"volumes": ["./keys:/in"], "command": ["sh", "-c", "cp /in/*.conf /c/ && /etc/kafka/docker/run"]},
        {"command": ["sh", "-c", f"cat > /c/jaas.conf <<END\n{JAAS}\nEND\n/etc/kafka/docker/run"]},
        {"command": ["sh", "-c", f"echo '{JAAS}' > /c/jaas.conf; /etc/kafka/docker/run"]},
        {"build": "."},
    ],
)
def test_a_jaas_file_is_found(fields: dict[str, object]) -> None:
    write("Dockerfile", "FROM apache/kafka\nCOPY --chown=a keys/jaas.conf /c/\n")
    assert parse_jaas(access_of(kafka=with_jaas(**fields)).config[JAAS_KEY]).options == {"user_ann": SECRET}


@pytest.mark.parametrize("section", ["secrets", "configs"])
@pytest.mark.parametrize("source", ["file: keys/jaas.conf", "environment: JAAS", "content: $JAAS"])
def test_secrets_and_configs_are_mounts(section: str, source: str) -> None:
    planned(kafka=with_jaas(volumes=["./keys:/c"], **{section: [{"source": "s", "target": "/c/jaas.conf"}]}))
    write("compose.yaml", FILE.read_text(encoding="utf-8").replace("./keys:", "named:") + f"{section}: {{s: {{{source}}}}}")
    access = read_compose([FILE], environment={"JAAS": JAAS, "PWD": "/elsewhere"}).options.access
    assert access is not None and SECRET in access.config[JAAS_KEY]


@pytest.mark.parametrize("source", ["../outside", "../project-2", "ABSOLUTE", "./linked", "./files"])
def test_files_outside_the_project_are_read_only_if_allowed(source: str, tmp_path: Path) -> None:
    for name in ("../outside", "../project-2", "files"):
        Path(name).mkdir()
    write("../outside/jaas.conf", JAAS)
    write("../project-2/jaas.conf", JAAS)
    Path("linked").symlink_to(tmp_path / "outside", target_is_directory=True)
    Path("files/jaas.conf").symlink_to(tmp_path / "outside" / "jaas.conf")
    with pytest.raises(ConfigError, match="--compose-root"):
        planned(kafka=with_jaas(volumes=[f"{source.replace('ABSOLUTE', str(tmp_path / 'outside'))}:/c"]))
    assert read_compose([FILE], environment={}, root=tmp_path).options.access.config.keys() == {JAAS_KEY}


def test_a_container_path_cannot_leave_its_mount() -> None:
    write("../jaas.conf", JAAS)
    service = secured("SASL_PLAINTEXT", sasl_enabled_mechanisms="PLAIN", opts="-Djava.security.auth.login.config=/c/../../jaas.conf")
    with pytest.raises(ConfigError, match="not mounted"):
        planned(kafka=service | {"volumes": ["./keys:/c"]})


UNUSABLE = {
    "missing key store": with_stores(keystore="absent.jks"),
    "not a key store": with_stores(keystore="password"),
    "wrong password": with_stores(ssl_keystore_credentials="jaas.conf"),
    "missing trust store": with_stores(ssl_client_auth="required", ssl_truststore_filename="absent.jks"),
    "not a JAAS file": with_jaas(volumes=["./keys/password:/c/jaas.conf"]),
    "edited JAAS file": with_jaas(volumes=["./keys:/c"], command=["sh", "-c", "sed -i s/a/b/ /c/jaas.conf; /etc/kafka/docker/run"]),
    "Kerberos": secured("SASL_PLAINTEXT", sasl_enabled_mechanisms="GSSAPI"),
    "Java class": secured(
        "SASL_PLAINTEXT", sasl_enabled_mechanisms="PLAIN", listener_name_out_plain_sasl_server_callback_handler_class="a.B"
    ),
}


@pytest.mark.parametrize("name", UNUSABLE)
def test_an_unusable_listener_stays_closed(name: str, snapshot: SnapshotAssertion) -> None:
    with pytest.raises(ConfigError) as raised:
        planned(kafka=UNUSABLE[name])
    message = str(raised.value).replace(os.path.realpath("."), ".").replace("\\", "/")
    assert message == snapshot and SECRET not in message


def test_only_a_brokers_jaas_file_in_the_shell_takes_precedence() -> None:
    planned(kafka=with_jaas(volumes=["./keys:/c"]))
    for section, expected in (("KafkaServer", "mine"), ("KafkaClient", SECRET)):
        write("mine.conf", JAAS.replace(SECRET, "mine").replace("KafkaServer", section))
        access = read_compose([FILE], environment={"KAFKA_OPTS": "-Djava.security.auth.login.config=mine.conf"}).options.access
        assert parse_jaas(access.config[JAAS_KEY]).options == {"user_ann": expected}


def test_a_mechanism_without_users_is_not_offered() -> None:
    options, report = planned(kafka=secured("SASL_PLAINTEXT", sasl_enabled_mechanisms="PLAIN,GSSAPI,SCRAM-SHA-512"))
    assert options.config["listener.name.out.sasl.enabled.mechanisms"] == "SCRAM-SHA-512" and len(report.warnings) == 3


# --- setup commands --------------------------------------------------------------------------------


def users_of(access: AccessSetup) -> dict[tuple[str, str], bool]:
    """Map each user and digest to whether the password is right."""
    return {(name, scram.digest): scram.salted(SECRET, salt, count) == salted for name, scram, salted, salt, count in access.passwords}


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    "script",
    [
        f"kafka-configs --zookeeper z --alter --add-config 'SCRAM-SHA-512=[iterations=8192,password={SECRET}]' --user ann",
        "until kafka-configs.sh --alter --entity-type users \\\n --entity-name=ann --add-config SCRAM-SHA-512=password=$WORD; do :; done",
        'add() {\n kafka-configs --alter --user "$1" --add-config "SCRAM-SHA-512=[password=$2]"\n}\nadd ann "$(cat /keys/password)"',
        'ALL=("ann:$WORD"); for u in "${ALL[@]}"; do kafka-storage format -S "SCRAM-SHA-512=[name=${u%%:*},password=${u#*:}]"; done',
        'IFS=: read -r a b <<< "ann:$WORD"; CMD="timeout 5 rpk"; $CMD -X user=root security user create $a -p $b --mechanism scram-sha-512',
        "echo \"kafka-storage format --add-scram 'SCRAM-SHA-512=[name=ann,password=${OTHER:-$WORD}]'\" >> /etc/confluent/docker/ensure",
    ],
)
@pytest.mark.parametrize("is_inline", [True, False])
def test_scram_users_are_read_from_commands(script: str, is_inline: bool) -> None:
    write("keys/init.sh", f"#!/bin/bash\r\n# Don't run this.\r\ntouch ran\r\n{script}")
    command = ["bash", "-ec", script.replace("$", "$$")] if is_inline else "/keys/init.sh"
    init = {"image": "apache/kafka", "command": command, "volumes": ["./keys:/keys"], "environment": {"WORD": SECRET}}
    options, report = planned(kafka=broker(), init=init)
    assert users_of(options.access) == {("ann", "sha512"): True} and not report.warnings and not list(Path().rglob("ran"))


@pytest.mark.parametrize("volume", ["./keys:/docker-entrypoint-initdb.d", "./keys/init.sh:/docker-entrypoint-initdb.d/a.sh"])
def test_bitnamis_init_scripts_are_read(volume: str) -> None:
    write("keys/init.sh", f"kafka-configs.sh --alter --user ann --add-config SCRAM-SHA-256=[password={SECRET}]")
    assert users_of(access_of(kafka={"image": "bitnami/kafka", "volumes": [volume]})) == {("ann", "sha256"): True}


def test_acls_are_read_from_commands() -> None:
    script = """kafka-acls --add --allow-principal User:a --consumer --topic t --group g --resource-pattern-type prefixed
    kafka-acls --add --deny-principal User:CN=b,O=c --deny-host 192.0.2.1 --operation DescribeConfigs --cluster
    rpk acl create --allow-principal d,e --operation describe_configs --topic '*'
    kafka-acls --list"""
    init = {"image": "a", "command": ["sh", "-c", script]}
    acls = access_of(kafka=broker(authorizer_class_name=AUTHORIZER), init=init).acls
    assert sorted(" ".join(getattr(part, "name", part) for part in acl) for acl in acls) == [
        "CLUSTER kafka-cluster LITERAL User:CN=b,O=c 192.0.2.1 DESCRIBE_CONFIGS DENY",
        "GROUP g PREFIXED User:a * READ ALLOW",
        "TOPIC * LITERAL User:d * DESCRIBE_CONFIGS ALLOW",
        "TOPIC * LITERAL User:e * DESCRIBE_CONFIGS ALLOW",
        "TOPIC t PREFIXED User:a * DESCRIBE ALLOW",
        "TOPIC t PREFIXED User:a * READ ALLOW",
    ]
    options, report = planned(kafka=broker(), init=init)
    assert not options.access.acls and len(report.warnings) == 1


def test_skipped_commands_are_named(snapshot: SnapshotAssertion) -> None:
    script = f"""kafka-configs --alter --user a --add-config "SCRAM-SHA-256=[password=$$(openssl rand -hex 8)]"
    kafka-configs --alter --user a --add-config producer_byte_rate=5
    kafka-storage format --add-scram SCRAM-SHA-256=[{SECRET}]
    kafka-acls --remove --topic t
    WORD=a; if test -f x; then WORD=b; fi; rpk acl user create a -p $$WORD"""
    options, report = planned(kafka=broker(), init={"image": "apache/kafka", "command": ["sh", "-c", script]})
    assert list(report.warnings) == snapshot and not options.access.passwords and SECRET not in str(report)


@pytest.mark.parametrize("switch", ["true", "Yes"])
def test_redpanda_with_sasl(switch: str) -> None:
    write("bootstrap.yml", f"enable_sasl: {switch}\nsuperusers:\n  - ann\n")
    service = redpanda("redpanda start --kafka-addr out://:7000", "7000:7000")
    service |= {"volumes": ["./bootstrap.yml:/etc/redpanda/.bootstrap.yaml"], "environment": {"RP_BOOTSTRAP_USER": f"ann:{SECRET}"}}
    options = planned(kafka=service).options
    assert options.check().first_protocol == "SASL_PLAINTEXT" and options.config["super.users"] == "User:ann"
    assert users_of(options.access) == {("ann", "sha256"): True}


# --- running clusters ------------------------------------------------------------------------------


@contextmanager
def started(**services: object) -> Iterator[LocalCluster]:
    with running(planned(ClusterOptions(port=0), **services).options) as host:
        yield host


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_a_real_client_uses_the_projects_keys_users_and_acls(caplog: pytest.LogCaptureFixture, tmp_path: Path) -> None:
    caplog.set_level(logging.DEBUG)
    service = with_stores(
        "SASL_SSL",
        zookeeper_connect="z:2181",
        zookeeper_set_acl="true",
        zookeeper_ssl_client_enable="true",
        inter_broker_listener_name="OUT",
        sasl_enabled_mechanisms="PLAIN,SCRAM-SHA-256",
        sasl_mechanism_inter_broker_protocol="SCRAM-SHA-256",
        authorizer_class_name=AUTHORIZER,
        opts="-Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf",
    )
    script = f"""kafka-topics --create --topic t && kafka-acls --add --allow-principal User:bob --producer --topic t
    kafka-configs --alter --user bob --add-config SCRAM-SHA-256=[password={SECRET}]"""
    report = planned(kafka=service, init={"image": "a", "command": ["sh", "-c", script]}).report
    errors = []
    with Lab(compose=".", port=0, record=tmp_path / "run.kafkalab", data_dir=tmp_path / "data") as lab:
        for user, mechanism in (("bob", "SCRAM-SHA-256"), ("ann", "PLAIN")):
            config = {"security.protocol": "SASL_SSL", "sasl.mechanism": mechanism, "sasl.username": user, "sasl.password": SECRET}
            with Producer(
                {"bootstrap.servers": lab.bootstrap_servers, "ssl.ca.pem": to_pem([AUTHORITY.certificate]), **config}
            ) as producer:
                producer.produce("t", b"x", on_delivery=lambda error, _: errors.append(error and error.name()))
                producer.flush(WAIT_S)
    assert errors == [None, "TOPIC_AUTHORIZATION_FAILED"]
    written = [path for path in (tmp_path / "run.kafkalab", *(tmp_path / "data").rglob("*")) if path.is_file()]
    assert SECRET not in f"{report}{caplog.text}" and not any(SECRET.encode() in path.read_bytes() for path in written)


@pytest.mark.thorough
def test_the_fixture_starts_a_compose_file() -> None:
    service = with_jaas(volumes=["./keys:/c"])
    service["environment"]["KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS"] = 2
    planned(kafka=service)
    write("pytest.ini", f"[pytest]\nkafkalab_compose = {FILE}\n")
    write("keys/test_it.py", FIXTURE_TEST)
    done = subprocess.run([sys.executable, "-m", "pytest", "-q"], cwd="keys", capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_each_broker_has_its_own_certificate_and_name(monkeypatch: pytest.MonkeyPatch) -> None:
    write("hosts", "127.0.0.1 localhost a.invalid # b.invalid\n")
    monkeypatch.setattr("kafkalab.cluster.plan.own_addresses.HOSTS_FILE", Path("hosts"))
    options, report = planned(kafka=with_stores(advertised_listeners="OUT://a.invalid:7000"))
    assert options.nodes[0].advertised_hosts == {"OUT": "a.invalid"} and not report.warnings
    options, report = planned(kafka=with_stores(advertised_listeners="OUT://b.invalid:7000"))
    assert not options.nodes[0].advertised_hosts and "b.invalid" in str(report.warnings)

    write_keystore("keys/b.p12", "127.0.0.1")
    common = {"controller_quorum_voters": "1@a:9093", "ssl_client_auth": "required"}
    second = with_stores(keystore="b.p12", node_id=2, process_roles="broker", advertised_listeners="OUT://127.0.0.1:7000", **common)
    with started(a=with_stores(node_id=1, **common), b=second) as host:
        addresses = host.bootstrap_servers.split(",")
        assert [address.partition(":")[0] for address in addresses] == ["localhost", "127.0.0.1"]
        assert all(connects(address, "SSL", AUTHORITY.issue("ann").settings()) for address in addresses)
        assert not connects(addresses[0], "SSL", {})


@pytest.mark.integration
@pytest.mark.expects_warnings
def test_bitnami_conventions() -> None:
    entry = AUTHORITY.issue("broker", ["localhost"])
    write("keys/kafka.keystore.key", entry.key_pem(SECRET.encode()))
    write("keys/kafka.keystore.pem", to_pem(entry.chain))
    write("keys/kafka.truststore.pem", to_pem([AUTHORITY.certificate]))
    service = secured("SASL_SSL", tls_type="PEM", certificate_password_file="/bitnami/kafka/config/certs/password")
    service["environment"] |= {"KAFKA_CLIENT_USERS": "ann,bob", "KAFKA_CLIENT_PASSWORDS": f"a,{SECRET}"}
    bitnami = {"image": "bitnami/kafka", "volumes": ["./keys:/bitnami/kafka/config/certs"]}
    with started(kafka=service | bitnami) as host:
        assert all(connects(host.bootstrap_servers, "SASL_SSL", login("bob", mechanism)) for mechanism in ("PLAIN", "SCRAM-SHA-512"))
        assert not connects(host.bootstrap_servers, "SASL_SSL", login("user", password="bitnami"))
    options = planned(kafka=secured("SSL", certificate_password=SECRET) | bitnami).options
    assert options.config["ssl.client.auth"] == "required" and options.access.config["ssl.keystore.location"].endswith("kafka.keystore.jks")
    assert parse_jaas(access_of(kafka=secured("SASL_PLAINTEXT") | bitnami).config[JAAS_KEY]).options == {"user_user": "bitnami"}


@pytest.mark.integration
@pytest.mark.expects_warnings
@pytest.mark.parametrize(("tag", "is_accepted"), [("3.9", True), ("4.0", False)])
def test_the_scram_nonce_of_old_librdkafka_follows_the_image(tag: str, is_accepted: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    class RepeatingOffer:
        """Makes the client repeat its own nonce in front of the server's."""

        def __init__(self, offer: re.Match[str], nonce: str) -> None:
            self._parts = {0: offer[0], **offer.groupdict(), "nonce": nonce + offer["nonce"]}

        def __getitem__(self, name: object) -> str:
            return self._parts[name]

    final = ScramClient._client_final_message
    monkeypatch.setattr(ScramClient, "_client_final_message", lambda self, offer: final(self, RepeatingOffer(offer, self._nonce)))
    with started(kafka=secured("SASL_PLAINTEXT") | {"image": f"bitnami/kafka:{tag}"}) as host:
        assert connects(host.bootstrap_servers, "SASL_PLAINTEXT", login("user", "SCRAM-SHA-256", "bitnami")) == is_accepted


@pytest.mark.integration
def test_a_saved_cluster_reads_its_secrets_again(tmp_path: Path) -> None:
    library = Library(tmp_path / "saved", tmp_path / "cluster")
    options = planned(ClusterOptions(port=0), kafka=with_jaas(volumes=["./keys:/c"])).options
    library.note_opened(library.of_options(options))
    (path,) = (tmp_path / "saved").iterdir()
    assert SECRET not in path.read_text(encoding="utf-8") + repr(options)
    write("keys/jaas.conf", JAAS.replace(SECRET, "new"))
    saved = replace(library.entries()[1].options, control=None)
    with running(saved) as host:
        assert connects(host.bootstrap_servers, "SASL_PLAINTEXT", login("ann", password="new"))
    Path("keys/jaas.conf").unlink()
    with pytest.raises(HostError, match=r"jaas\.conf does not exist"):
        LocalCluster(saved)


def test_a_saved_file_with_a_compose_source_opens(tmp_path: Path) -> None:
    content = """{"version": 1, "options": {
        "data_dir": "DIRECTORY",
        "nodes": [{"node_id": 1, "roles": ["broker", "controller"], "advertised_hosts": {"SSL": "kafka"}}],
        "compose_source": {"paths": ["/shop/docker/compose.yaml"], "service": "kafka", "env_files": ["/shop/.env"], "root": "/shop"}
    }}"""
    options = from_json("shop", content.replace("DIRECTORY", tmp_path.as_posix()).encode()).options
    assert options.compose_source == ComposeSource(("/shop/docker/compose.yaml",), "kafka", ("/shop/.env",), "/shop")
    assert options.nodes[0].advertised_hosts == {"SSL": "kafka"}


def test_a_saved_file_with_a_project_directory_opens(tmp_path: Path) -> None:
    content = '{"version": 1, "options": {"data_dir": "DIRECTORY", "compose_source": {"paths": ["/a/b.yaml"], "directory": "/shop"}}}'
    options = from_json("shop", content.replace("DIRECTORY", tmp_path.as_posix()).encode()).options
    assert options.compose_source == ComposeSource(("/a/b.yaml",), directory="/shop")
