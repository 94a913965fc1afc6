"""Tests that Kafka's tools and ours give the same output and exit status for the same command lines on one cluster.

``$B`` and ``$C`` stand for the broker and controller addresses, ``$FILES`` for a directory, and ``@@`` for a name unique to each side. Each
tool's command lines run in order.
"""

import shlex
from collections.abc import Iterator
from pathlib import Path
from string import Template

import pytest

from tests.support.apache.apache_tools import Tools
from tests.support.clients.our_tools import compare, json_lines
from tests.support.clusters.tool_cluster import ToolCluster, degraded_cluster, tool_cluster

pytestmark = [
    pytest.mark.usefixtures("restored_clusters"),
    pytest.mark.needs_java,
    pytest.mark.timeout(300),
    pytest.mark.expects_warnings,
]

TOPICS = r"""
--version
$B --list --topic none
$B --create --topic t-@@ --partitions 3 --replication-factor 1 --config retention.ms=5000 --config cleanup.policy=compact,delete
$B --create --topic=u.@@ -replica-assignment 1,1 stray
$B --create --topic plain_@@
$B --create --topic t-@@
$B --create --topic t-@@ --if-not-exists
$B --create --topic u_@@
$B --create --topic 'a b'
$B --create --topic ''
$B --create --topic x --partitions 0
$B --create --topic x --partitions three
$B --create --topic x --replication-factor 9
$B --create --topic x --replication-factor -1
$B --create --topic x --replica-assignment 1:1
$B --create --topic x --replica-assignment 1:2,1
$B --create --topic x --replica-assignment 1:9
$B --create --topic x --replica-assignment a
$B --create --topic x --replica-assignment 1 --partitions 1
$B --create --topic x --config log.retention.hours=168
$B --create --topic x --config retention.ms=7d
$B --create --topic x --config a=1,b=2
$B --create --topic x --topic y
$B --create
$B --list
$B --list --exclude-internal --topic 't-.*, plain_\p{Upper}+,\Qu.\E.*'
$B --list --topic '*'
$B --describe
$B --describe --partition-size-limit-per-response 2
$B --describe --topics-with-overrides
$B --describe --at-min-isr-partitions
$B --describe --topic none
$B --describe --topic none --if-exists
$B --describe --if-exists
$B --describe --topic-id $ID
$B --describe --topic-id MkU3OEVBNTcwNTJENDM2Qg
$B --describe --topic-id AAAAAAAAAAAAAAAAAAAAAA --topic orders --if-exists
$B --describe --topics-with-overrides --unavailable-partitions
$B --alter --topic t-@@ --partitions 4
$B --alter --topic t-@@ --partitions 2
$B --alter --topic u.@@ --partitions 3 --replica-assignment 1,1,1
$B --alter --topic u.@@ --replication-factor 2
$B --alter --topic none --partitions 2 --if-exists
$B --delete --topic '[tu].@@'
$B --delete --topic t-@@
$B --delete --topic t-@@ --if-exists
$B --list --delete
$B --list --if-exists
$B --list --topic
--zookeeper 127.0.0.1:1 --list
--list
"""
CONFIGS = """
$B --alter --topic orders --add-config 'retention.ms = 5000,cleanup.policy=[compact,delete]'
$B --alter --entity-type topics --entity-name orders --add-config-file $FILES/topic.properties --delete-config retention.ms,flush.ms
$B --entity-type topics --entity-name orders --alter --add-config log.retention.hours=168
$B --entity-type topics --entity-name orders --alter --add-config log.retention.bytes=-1
$B --alter --topic none --add-config retention.ms=1
$B --alter --topic orders --add-config cleanup.policy=compact,delete
$B --alter --topic orders --add-config 'a b=1'
$B --alter --topic orders --add-config a=1 --add-config b=1
$B --alter --topic orders
$B --describe --entity-type topics
$B --describe --topic orders --all
$B --describe --topic none
$B --describe --topic 'a b'
$B --alter --broker 1 --add-config log.retention.ms=99999999
$B --alter --broker-defaults --add-config log.retention.bytes=99999999
$B --alter --broker 1 --add-config log.retention.hours=1
$C --alter --broker 1 --add-config message.max.bytes=999999
$B --describe --entity-type brokers
$B --describe --entity-type brokers --entity-default
$B --describe --broker 1 --all
$C --describe --broker-defaults
$B --describe --broker 9
$B --describe --broker one
$B --describe --broker-logger 1
$B --alter --broker-logger 1 --add-config none=DEBUG
$B --describe --entity-type broker-loggers
$B --alter --group billing --add-config consumer.session.timeout.ms=50000
$B --describe --entity-type groups
$B --describe --group none
$B --alter --client-metrics fast --add-config interval.ms=1000
$B --describe --entity-type client-metrics
$B --alter --user @@ --add-config producer_byte_rate=10485760,consumer_byte_rate=1024,request_percentage=12.5
$B --alter --user-defaults --add-config producer_byte_rate=1e9
$B --alter --entity-type users --entity-name bob --entity-type clients --entity-default --add-config producer_byte_rate=5
$B --alter --user bob --client app --add-config controller_mutation_rate=0.0005
$B --alter --user @@ --add-config SCRAM-SHA-256=[iterations=8192,password=a=b]
$B --alter --user @@ --add-config SCRAM-SHA-512=[password=secret]
$B --describe --entity-type users
$B --describe --user @@
$B --describe --user none
$B --describe --user-defaults
$B --describe --entity-type users --entity-type clients
$B --alter --user @@ --delete-config SCRAM-SHA-512
$B --alter --user @@ --delete-config SCRAM-SHA-512
$B --alter --user @@ --delete-config producer_byte_rate
$B --alter --user @@ --delete-config producer_byte_rate
$B --alter --user x --add-config SCRAM-SHA-256=[password=a],SCRAM-SHA-512=[password=a]
$B --alter --user x --add-config SCRAM-SHA-256=[iterations=1,password=a]
$B --alter --user x --add-config SCRAM-SHA-256=[iterations=20000,password=a]
$B --alter --user x --add-config SCRAM-SHA-256=[password=]
$B --alter --user x --add-config SCRAM-SHA-256=secret
$B --alter --user x --add-config SCRAM-SHA-256=[password=a],producer_byte_rate=1
$B --alter --user x --add-config producer.byte.rate=1
$B --alter --client x --delete-config none
$B --alter --client x --add-config producer_byte_rate=1MB
$B --alter --client x --add-config producer_byte_rate=-1
$B --alter --ip 127.0.0.9 --add-config connection_creation_rate=100
$B --alter --ip-defaults --add-config none=100
$B --describe --entity-type ips
$B --describe --entity-type topic
$B --describe --topic orders --user bob
$B --describe --entity-type topics --entity-default
$B --alter --entity-type users --add-config a=1
$B --describe
$B $C --describe --topic orders
--describe --topic orders
"""
CLIENT_METRICS = """
$B --alter --name @@ --interval 5000 --metrics a.,b. --metrics c. --match client_id=x.*,client_software_name=y
$B --describe --name @@
$B --alter --name @@ --interval '' --metrics ''
$B --describe
$B --list
$B --alter --name x --interval 5
$B --alter --name x --interval 5s
$B --alter --name x --match none=1
$B --alter --interval 5000
$B --delete --name @@
$B --describe --name @@
$B --delete
$B --list --name x
"""
CLUSTER = """
cluster-id $B
cluster-id $C
cluster-id $B --config $FILES/topic.properties
cluster-id $B --config $FILES/topic.properties -c $FILES/topic.properties
list-endpoints $B
list-endpoints $C
list-endpoints $C --include-fenced-brokers
unregister $B -i 99
unregister-controller $B -i 99
unregister-controller $C -i 99
api-versions $B
api-versions $C
"""
FEATURES = """
$B describe
$C describe
$B describe --node-id 1
$B describe --node-id -1
$B upgrade --release-version 4.4 --dry-run
$B upgrade --metadata 4.4 --dry
$B upgrade --feature group.version=9 --feature transaction.version=2
$B upgrade --feature group.version=0
$B upgrade --feature group.version
$B upgrade --feature metadata.version=4.3
$B upgrade --release-version 9.9
$B upgrade --release-version 4.3 --feature a=1
$B upgrade
$B downgrade --metadata 3.9 --unsafe
$C downgrade --feature transaction.version=1
$B disable --feature group.version --dry-run
$B disable --feature a --feature a
version-mapping
version-mapping --release-version 3.9
feature-dependencies --feature eligible.leader.replicas.version=1 --feature metadata.version=20 --feature kraft.version=1
feature-dependencies --feature group.version=7
feature-dependencies --feature none=1
feature-dependencies
$B
$B none
$B describe --none
describe
"""
ACLS = """
$B --list
$B --add --allow-principal User:alice --operation read --topic @@
$B --add --allow-principal User:alice --operation Read --operation Write --topic @@
$B --add --allow-principal User:@@ --producer --idempotent --topic p- --transactional-id tx- --resource-pattern-type prefixed
$B --add --allow-principal User:bob --producer --consumer --topic @@ --topic @@2 --group @@
$C --add --deny-principal User:@@ --deny-host 127.0.0.8 --deny-host 127.0.0.9 --cluster --topic '*'
$B --add --allow-principal User:@@ --user-principal User:bob --operation CreateTokens
$B --add --allow-principal User:@@ --delegation-token abc --operation Describe
$B --list
$C --list --cluster
$B --list --principal User:@@ --principal User:none
$B --list --topic p-1
$B --list --topic p-1 --resource-pattern-type MATCH
$B --remove --force --allow-principal User:bob --consumer --topic @@ --group @@
$B --remove --force --topic @@2 --resource-pattern-type any
$B --list --topic @@ --topic @@2 --group @@
$B --add --allow-principal alice --topic x
$B --add --allow-principal User:a --topic ''
$B --add --allow-principal User:a --group x --operation Write
$B --add --allow-principal User:a --topic x --resource-pattern-type any
$B --add --allow-principal User:a
$B --add --topic x
$B --add --consumer --topic x
$B --add --producer --topic x --operation Read
$B --add --principal User:a
$B --list --resource-pattern-type prefix
--list
"""
DELEGATION_TOKENS = """
$ALICE --create --max-life-time-period -1 --renewer-principal User:bob --renewer-principal User:carol
$ALICE --create --max-life-time-period 600000 --owner-principal User:bob
$ALICE --describe --owner-principal User:bob
$ALICE --renew --hmac $HMAC --renew-time-period 600000
$ALICE --expire --hmac $HMAC --expiry-time-period 300000
$ALICE --expire --hmac AAAA --expiry-time-period -1
$ALICE --renew --hmac a_b- --renew-time-period -1
$ALICE --create --max-life-time-period -1 --renewer-principal Group:x
$ALICE --create
$ALICE --describe --hmac AAAA
$B --command-config $FILES/topic.properties --describe
$B --describe
"""
LINES = {
    "topics": TOPICS,
    "configs": CONFIGS,
    "client-metrics": CLIENT_METRICS,
    "cluster": CLUSTER,
    "features": FEATURES,
    "acls": ACLS,
    "delegation-tokens": DELEGATION_TOKENS,
}
MASKS = {
    "features": r"(?<=Epoch: )\d+",
    "acls": r"(?<=supports operations ).*",
    "delegation-tokens": r"(?m)(?<=tokenId : )\S+|^\S{22} \S{88}|\d{4}-\d\d-\d\dT\d\d:\d\d",
}
OMITTED = {"acls": r"(?m)^ (?=\t)|^(?:java|joptsimple)\.(?s:.*)", "topics": r" \(KafkaLab [^)]+\)"}
"""Ignore the space before the first rule, the stack traces that Kafka's tool prints to stdout, and our name in --version."""


@pytest.fixture(scope="module")
def kafka() -> Iterator[Tools]:
    with Tools() as tools:
        yield tools


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ToolCluster]:
    with tool_cluster(tmp_path_factory.mktemp("tools")) as cluster:
        yield cluster


@pytest.mark.parametrize("tool", LINES)
def test_a_tool_prints_what_kafkas_prints(kafka: Tools, cluster: ToolCluster, tool: str) -> None:
    (cluster.files / "topic.properties").write_text("segment.ms=600000\nmax.message.bytes : 5000\n", encoding="utf-8")
    words = {**cluster.words, "ID": json_lines(cluster.run("topics $B --list --topic orders --json"))[0]["topic_id"]}
    if tool == "delegation-tokens":
        words["HMAC"] = json_lines(cluster.run(f"{tool} $ALICE --create --max-life-time-period -1 --json"))[0]["hmac"]
    differences = []
    for line in LINES[tool].strip().splitlines():
        arguments = shlex.split(Template(line).substitute(words))
        try:
            compare(kafka, tool, arguments, mask=MASKS.get(tool), any_order=tool == "acls", prepare=cluster.settle, omit=OMITTED.get(tool))
        except AssertionError as e:
            differences.append(str(e))
    assert not differences, "\n\n".join(differences)


def test_a_cluster_without_one_broker_is_described_alike(kafka: Tools, tmp_path: Path) -> None:
    with degraded_cluster(tmp_path) as cluster:
        brokers = cluster.words["B"]
        for flag in ("", *(f"--{state}-partitions" for state in ("under-replicated", "under-min-isr", "at-min-isr", "unavailable"))):
            assert compare(kafka, "topics", f"{brokers} --describe --topic 'degraded.*' {flag}").out
        assert " fenced" in compare(kafka, "cluster", f"list-endpoints {brokers} --include-fenced-brokers").out
