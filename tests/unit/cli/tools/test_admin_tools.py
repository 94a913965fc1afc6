"""Tests for the admin tools' effects, JSON output and error explanations on a real cluster. The oracle tests compare their text with
Kafka's.
"""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from kafkalab.cli.tools.completion import reply
from kafkalab.cli.tools.frame.command import ToolCommand
from tests.support.clients.our_tools import json_lines
from tests.support.clusters.tool_cluster import ToolCluster, degraded_cluster, tool_cluster

pytestmark = [pytest.mark.integration, pytest.mark.expects_warnings, pytest.mark.usefixtures("restored_clusters")]


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ToolCluster]:
    with tool_cluster(tmp_path_factory.mktemp("tools")) as cluster:
        yield cluster


def results(cluster: ToolCluster, line: str) -> list[Any]:
    return json_lines(cluster.change(f"{line} --json"))


def test_a_topic_is_created_grown_and_deleted(cluster: ToolCluster) -> None:
    assert cluster.change("topics $B --create --topic life --replica-assignment 2:1 --config retention.ms=5").out == "Created topic life.\n"
    cluster.change("topics $B --alter --topic life --partitions 2 --replica-assignment 2:1,1:2")
    [topic] = results(cluster, "topics $B --describe --topic li.* --partition-size-limit-per-response 1")
    assert topic["configs"]["retention.ms"] == "5" and [partition["replicas"] for partition in topic["partitions"]] == [[2, 1], [1, 2]]
    assert (
        "\tTopic: life\tPartition: 1\tLeader: 1\tReplicas: 1,2\t" in cluster.run(f"topics $B --describe --topic-id {topic['topic_id']}").out
    )
    assert results(cluster, "topics $B --delete --topic life,order") == [{"topic": "life", "deleted": True}]
    assert cluster.run("topics $B --list --topic life,orders").out == "orders\n"


@pytest.mark.parametrize(
    ("given", "advised"), [("log.retention.hours=168", "retention.ms=604800000"), ("log.retention.bytes=-1", "retention.bytes=-1")]
)
def test_a_broker_config_on_a_topic_suggests_the_correct_command(cluster: ToolCluster, given: str, advised: str) -> None:
    line, name = "configs $B --entity-type topics --entity-name orders --alter --add-config", given.split("=")[0]
    said = cluster.run(f"{line} {given}")
    assert (said.code, said.out) == (1, "")
    assert said.err.endswith(f"Unknown topic config name: {name}\nHint: {name} is a broker config. For a topic, use {advised}.\n")
    assert cluster.change(f"{line} {advised}").out == "Completed updating config for topic orders.\n"
    assert f"  {advised} sensitive=false synonyms={{DYNAMIC_TOPIC_CONFIG:" in cluster.run("configs $B --describe --topic orders").out


@pytest.mark.parametrize(
    ("line", "status", "hint"),
    [
        ("topics $B --describe --topic Order", 1, "Did you mean orders?"),
        ("topics $B --delete --topic ord*", 1, "Did you mean 'ord.*'?"),
        ("topics $B --create --topic x --replication-factor 3", 1, "Online brokers: 1, 2."),
        ("topics $B --create --topic x --config retention.ms=7d", 1, "retention.ms=604800000"),
        ("topics $B --create --topic x --config retention.hours=1", 1, "retention.ms=3600000"),
        ("topics $B --alter --topic orders --partitions 1", 1, "cannot remove partitions"),
        ("topics $B --alter --topic orders --config a=1", 1, "kafka-configs.sh --alter --topic orders --add-config a=1"),
        ("configs $B --alter --topic orders --add-config replication.factor=2", 1, "kafka-reassign-partitions.sh"),
        ("configs $B --alter --topic orders --add-config cleanup.policy=compact,delete", 1, "needs brackets"),
        ("configs $B --alter --broker 2 --add-config log.retention.hours=1", 1, "log.retention.ms=3600000"),
        ("configs $B --alter --broker 2 --add-config retention.ms=1", 0, "For a broker, use log.retention.ms"),
        ("configs $B --alter --user x --add-config SCRAM-SHA-256=[iterations=1000000000,password=hidden]", 1, "maximum is 16384"),
        ("configs $B --alter --user x --add-config SCRAM-SHA-256=hidden", 1, "[iterations=8192,password=…]"),
        ("acls $B --add --allow-principal User:x --topic logs-*", 0, "--resource-pattern-type prefixed"),
        ("acls $B --add --allow-principal User:x --topic x --operation Read,Write", 1, "a separate --operation"),
        ("acls $B --remove --force --group none", 0, "No ACL for none matched"),
        ("acls $B --remove --topic x", 1, "--force"),
        ("features $B upgrade --feature group.verison=1", 1, "Did you mean group.version?"),
        ("configs $C --describe --topic orders", 1, "--bootstrap-server"),
        ("cluster unregister $B --id 9", 1, "list-endpoints"),
    ],
)
def test_causes_are_added_on_stderr(cluster: ToolCluster, line: str, status: int, hint: str) -> None:
    said = cluster.run(line)
    assert said.code == status and re.search(f"Hint: .*{re.escape(hint)}", said.err), said.everything
    assert "Hint" not in said.out and "hidden" not in said.everything


def test_an_address_of_the_wrong_kind_of_node_is_named(cluster: ToolCluster) -> None:
    broker, controller = (cluster.words[key].split()[1] for key in "BC")
    assert "This is a controller address" in cluster.run(f"topics --list --bootstrap-server {controller}").out
    assert "Use --bootstrap-server for brokers" in cluster.run(f"cluster cluster-id -C {broker}").err


def test_quotas_are_set_and_removed(cluster: ToolCluster) -> None:
    entity = "--user bob --client-defaults"
    cluster.change(f"configs $C --alter {entity} --add-config producer_byte_rate=10485760,consumer_byte_rate=1")
    cluster.change(f"configs $B --alter {entity} --delete-config consumer_byte_rate")
    expected = "Quota configs for user-principal 'bob', the default client-id are producer_byte_rate=1.048576E7\n"
    assert cluster.run(f"configs $B --describe {entity}").out == expected


def test_a_new_user_sees_what_acls_allow(cluster: ToolCluster) -> None:
    cluster.change("configs $B --alter --user dave --add-config SCRAM-SHA-256=[password=a,b]")
    assert results(cluster, "configs $B --describe --user dave")[0]["scram_iterations"] == {"SCRAM-SHA-256": 4096}
    dave, rule = (
        cluster.login("dave", "a,b"),
        "--allow-principal User:dave --consumer --topic ord --group g --resource-pattern-type prefixed",
    )
    assert "SaslAuthenticationException" in cluster.run(f"cluster cluster-id {cluster.login('dave', 'wrong')}").err
    assert "ClusterAuthorizationException" in cluster.run(f"acls {dave} --list").out
    assert [acl["operation"] for acl in results(cluster, f"acls $B --add {rule}")] == ["READ", "DESCRIBE", "READ"]
    cluster.change(f"acls $B --remove {rule}", stdin="n\ny\n")
    assert {acl["resource_type"] for acl in results(cluster, "acls $C --list --principal User:dave")} == {"TOPIC"}
    assert cluster.run(f"topics {dave} --list").out == "orders\n"
    cluster.change(f"acls $B --remove --force {rule}")
    assert cluster.run(f"topics {dave} --list").out == "\n"


def test_the_login_may_be_in_the_jaas_file_of_kafka_opts(cluster: ToolCluster, monkeypatch: pytest.MonkeyPatch) -> None:
    options = cluster.login("alice", "secret")
    properties, jaas = Path(shlex.split(options)[-1]), cluster.files / "jaas.conf"
    rest, login = properties.read_text(encoding="utf-8").split("sasl.jaas.config=")
    properties.write_text(rest, encoding="utf-8")
    jaas.write_text(f"KafkaClient {{ {login} }};", encoding="utf-8")
    monkeypatch.setenv("KAFKA_OPTS", f'-Xmx1g -Djava.security.auth.login.config="{jaas}"')
    assert cluster.run(f"topics {options} --list --topic orders").out == "orders\n"


def test_a_token_logs_in_until_it_is_expired(cluster: ToolCluster) -> None:
    [token] = results(cluster, "delegation-tokens $ALICE --create --max-life-time-period -1 --renewer-principal User:bob")
    assert results(cluster, "delegation-tokens $ALICE --describe") == [token]
    line = f"cluster cluster-id {cluster.login(token['token_id'], token['hmac'], 'tokenauth=true')}"
    assert cluster.run(line).out == f"Cluster ID: {cluster.lab.cluster_id}\n"
    cluster.change(f"delegation-tokens $ALICE --expire --hmac {token['hmac']} --expiry-time-period -1")
    assert cluster.run(line).code == 1


def test_a_metrics_subscription_is_created_and_deleted(cluster: ToolCluster) -> None:
    [created] = results(cluster, "client-metrics $B --alter --generate-name --metrics a. --metrics b. --interval 500")
    assert results(cluster, "client-metrics $B --describe")[0]["configs"].items() >= {("metrics", "a.,b."), ("interval.ms", "500")}
    cluster.change(f"client-metrics $B --delete --name {created['name']}")
    assert results(cluster, "client-metrics $B --list") == []


def test_a_dry_run_leaves_a_feature_as_it_is(cluster: ToolCluster) -> None:
    for flag, level in (("--dry-run", 2), ("", 1)):
        cluster.change(f"features $C downgrade --feature transaction.version=1 {flag}")
        assert {feature["feature"]: feature["level"] for feature in results(cluster, "features $B describe")}[
            "transaction.version"
        ] == level


def test_topics_are_completed_from_the_cluster(cluster: ToolCluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.cli.tools.completion.LOOK_UP_TIMEOUT_MS", 60_000)
    assert reply("zsh", f"kafka-configs.sh {cluster.words['B']} --entity-type topics --entity-name or", ToolCommand) == "orders\t\n"


def test_filters_find_what_a_stopped_broker_leaves(tmp_path: Path) -> None:
    expected = {"under-replicated": {"pair", "lone"}, "under-min-isr": {"pair", "lone"}, "at-min-isr": {"moving"}, "unavailable": {"lone"}}
    with degraded_cluster(tmp_path) as cluster:
        for state, names in expected.items():
            found = results(cluster, f"topics $B --describe --topic degraded.* --{state}-partitions")
            assert {topic["topic"].removeprefix("degraded-") for topic in found} == names, state
        assert "Adding Replicas: 2\tRemoving Replicas: 1" in cluster.run("topics $B --describe --topic degraded-moving").out
        assert [broker["state"] for broker in results(cluster, "cluster list-endpoints $B --include-fenced-brokers")] == [
            "unfenced",
            "fenced",
        ]
        assert cluster.change("cluster unregister $B --id 2").out == "Broker 2 is no longer registered.\n"
        assert [broker["id"] for broker in results(cluster, "cluster list-endpoints $B --include-fenced-brokers")] == [1]
