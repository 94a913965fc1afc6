"""Tests for an Apache Kafka broker in a secured KafkaLab cluster. Java clients connect to the secured listeners of both implementations."""

from base64 import b64encode
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.connection import ClientConnection
from kafkalab.client.errors import AuthenticationFailed
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.secure.authority import Authority
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.apache.apache_tools import Tools
from tests.support.clients.steady_load import Load
from tests.support.clusters.secured_listeners import (
    AUTHORITY,
    HOST,
    Failures,
    address,
    jaas,
    librdkafka,
    login,
    of_listener,
    server_settings,
    tls,
)
from tests.support.ports import free_port
from tests.support.waiting import WAIT_S, wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(400),
    pytest.mark.expects_warnings,
]


def escaped(settings: dict[str, str]) -> dict[str, str]:
    return {key: value.replace("\n", "\\n") for key, value in settings.items()}


@dataclass
class Cluster:
    lab: Lab
    settings: dict[str, str]
    tools: Tools
    folder: Path

    def options(self, server: str, properties: dict[str, str]) -> list[str]:
        file = self.folder / "client.properties"
        file.write_text("".join(f"{key}={value}\n" for key, value in escaped(properties).items()), encoding="utf-8")
        return ["--bootstrap-server", server, "--command-config", str(file)]


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    folder = tmp_path_factory.mktemp("secured")
    settings = server_settings(folder, INSIDE="SASL_SSL", MUTUAL="SSL", ELSEWHERE="SSL", EXPIRED="SSL", CONTROLLER="SASL_SSL")
    del settings["sasl.oauthbearer.jwks.endpoint.url"]
    settings |= {
        "inter.broker.listener.name": "INSIDE",
        "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-256",
        "sasl.mechanism.controller.protocol": "PLAIN",
        "connections.max.reauth.ms": "5000",
        **of_listener("INSIDE", {"sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,OAUTHBEARER"}),
        **of_listener("INSIDE", {"oauthbearer.sasl.jaas.config": jaas("OAUTHBEARER", unsecuredLoginStringClaim_sub="node")}),
        **of_listener("MUTUAL", {"ssl.client.auth": "required"}),
        **of_listener("ELSEWHERE", AUTHORITY.issue("node", ["kafka.example"]).settings()),
        **of_listener("EXPIRED", AUTHORITY.issue("node", [HOST], not_after=datetime.now(UTC) - timedelta(days=2)).settings()),
    }
    with Lab(brokers=1, controllers=1, config=settings) as lab, Tools() as tools:
        yield Cluster(lab, settings, tools, folder)


def test_java_clients_authenticate_and_failures_are_explained(cluster: Cluster) -> None:
    listeners, failures = cluster.lab.listeners, Failures(cluster.lab)
    for listener, properties in (
        ("MUTUAL", tls(AUTHORITY.issue("alice"))),
        ("MUTUAL", tls(AUTHORITY.issue("alice")) | {"ssl.protocol": "TLSv1.2", "ssl.enabled.protocols": "TLSv1.2"}),
        ("INSIDE", login("OAUTHBEARER", protocol="SASL_SSL", unsecuredLoginStringClaim_sub="alice")),
    ):
        assert cluster.lab.cluster_id in cluster.tools.succeed("cluster", "cluster-id", *cluster.options(listeners[listener], properties))
    assert not [event for event in failures.seen if event.listener == "MUTUAL"]
    for listener, properties, reason in (
        ("MUTUAL", tls(trusted=Authority.create("Other authority")), "unknown_authority"),
        ("MUTUAL", tls(), "certificate_missing"),
        ("ELSEWHERE", tls(), "wrong_host_name"),
        ("EXPIRED", tls(), "certificate_expired"),
    ):
        assert "SslAuthenticationException" in cluster.tools.fail(
            "cluster", "cluster-id", *cluster.options(listeners[listener], properties)
        )
        assert failures.wait(reason).listener == listener


def refusal(server: tuple[str, int], properties: dict[str, str]) -> str:
    """Return the login error with the broker's address removed, or an empty string if the login succeeds."""
    try:
        ClientConnection(server, "test", WAIT_S, security=ClientSecurity(properties | {"security.protocol": "SASL_SSL"})).close()
    except AuthenticationFailed as error:
        return str(error).replace(str(server[1]), "")
    return ""


def test_an_apache_broker_joins_replicates_and_shares_tokens(cluster: Cluster) -> None:
    lab, port, alice = cluster.lab, free_port(), login(protocol="SASL_SSL")
    (controller,) = lab.controller_ids
    voters = {controller: (HOST, int(lab.describe().node(controller).address.rpartition(":")[2]))}
    own = dict.fromkeys(("listeners", "advertised.listeners"), f"INSIDE://{HOST}:{port}")
    node, ours = ApacheNode(3, "broker", voters, escaped(cluster.settings | own), port), address(lab, "INSIDE")
    with ApacheProcess(cluster.folder, lab.cluster_id, [node]) as theirs:
        theirs.wait_ready()
        at_theirs = cluster.options(f"{HOST}:{port}", alice)
        cluster.tools.succeed(
            "topics", *at_theirs, "--create", "--topic", "orders", "--replica-assignment", "1:3,3:1", "--config", "min.insync.replicas=2"
        )
        with Load(lab.listeners["INSIDE"], "orders", **librdkafka(lab, "INSIDE", alice)) as load:
            wait_for(lambda: len(load.acked) == 2, "records that each side has fetched from the other")

            # The Apache broker forwards the principal to the KafkaLab controller, and both brokers compute the token's HMAC.
            with ClientConnection(node.address, "test", WAIT_S, security=ClientSecurity(alice)) as connection:
                token = connection.call(ApiKey.CREATE_DELEGATION_TOKEN, {})
            assert (token.error_code, token.principal_name) == (Errors.NONE, "alice")
            by_token = login("SCRAM-SHA-256", token.token_id, "SASL_SSL", password=b64encode(token.hmac).decode(), tokenauth="true")
            wait_for(lambda: refusal(ours, by_token) == refusal(node.address, by_token) == "", "the token at both brokers")
            assert "orders" in cluster.tools.succeed("topics", *cluster.options(lab.listeners["INSIDE"], by_token), "--list")

            for wrong in (
                login(password="wrong"),
                login(user="eve"),
                login("SCRAM-SHA-256", "node", password="wrong"),
                login("SCRAM-SHA-256", "eve"),
                login("SCRAM-SHA-256", "none", tokenauth="true"),
                login("SCRAM-SHA-512"),
                login("OAUTHBEARER", unsecuredLoginStringClaim_sub="alice", unsecuredLoginLifetimeSeconds="-5"),
            ):
                assert refusal(ours, wrong) == refusal(node.address, wrong) != ""
            load.wait_for(100)
        assert not load.failed
