"""Tests for the producer and consumer tools on a live cluster. oracle/test_record_tools.py compares them with Kafka's."""

import json
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import committed_offsets
from kafkalab.client.partitioner import partition_of
from kafkalab.testing.pool import discard, start_lab
from tests.support.apache.apache_tools import Said
from tests.support.clients.our_tools import json_lines, run_tool
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

Tool = Callable[..., Said]
READ = "console-consumer --timeout-ms 60000"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    lab = start_lab({"brokers": 1, "controllers": 1, "config": {"group.consumer.assignment.interval.ms": 0}})
    yield lab
    discard(lab)


@pytest.fixture
def tool(lab: Lab) -> Tool:
    return lambda line, stdin="": run_tool(*shlex.split(line), "--bootstrap-server", lab.bootstrap_servers, stdin=stdin)


def test_keys_reach_the_partitions_of_javas_partitioner(lab: Lab, tool: Tool) -> None:
    lab.create_topic("keyed", 5)
    keys = ["키" * size for size in range(12)]
    tool("console-producer --topic keyed --property parse.key=true --property key.separator=:", "".join(f"{key}:v\n" for key in keys))
    records = json_lines(tool(f"{READ} --whitelist 'key.*' --from-beginning --max-messages 12 --json"))
    assert {record["key"]: record["partition"] for record in records} == {key: partition_of(key.encode(), 5) for key in keys}


def test_headers_nulls_and_bytes_come_back(tool: Tool) -> None:
    reading = " ".join(f"--reader-property {setting}" for setting in ("parse.key=true", "parse.headers=true", "null.marker=-"))
    assert "not UTF-8" in tool(f"console-producer --topic parts {reading}", b"a:1,b:-\tk\t-\r\n-\t-\t\xff\n").err
    printing = " ".join(f"--formatter-property print.{field}=true" for field in ("key", "headers", "offset", "partitions"))
    said = tool(f"{READ} --topic parts --from-beginning --max-messages 1 {printing}")
    assert said.out == "Offset:0\ta:1,b:null\tk\tnull\n" and "Did you mean print.partition?" in said.err
    (binary,) = json_lines(tool(f"{READ} --topic parts --partition 0 --offset 1 --max-messages 1 --json"))
    assert (binary["key"], binary["value"], binary["value_encoding"]) == (None, "/w==", "base64")


@pytest.mark.parametrize(
    "setting", ["group.protocol=classic", "group.protocol=consumer", "partition.assignment.strategy=CooperativeStickyAssignor"]
)
def test_a_group_commits_printed_offsets_and_positions_of_unread_partitions(lab: Lab, tool: Tool, setting: str) -> None:
    name = lab.create_topic(setting.partition("=")[2], 2).name
    tool(f"console-producer --topic {name} --reader-property parse.key=true", "k\t1\nk\t2\nk\t3\nk\t4\n")
    line = f"{READ} --topic {name} --group {name} --from-beginning --command-property {setting} --max-messages"
    assert (tool(f"{line} 2").out, tool(f"{line} 1").out) == ("1\n2\n", "3\n")
    with KafkaClient(lab.bootstrap_servers, "test") as client:
        assert sorted(position.offset for position in committed_offsets(client, name).values()) == [0, 3]


def test_reading_starts_a_duration_ago(lab: Lab, tool: Tool) -> None:
    lab.create_topic("aged", config={"retention.ms": -1})
    tool("verifiable-producer --topic aged --max-messages 2 --message-create-time 1000")
    tool("console-producer --topic aged", "recent")
    assert tool(f"{READ} --topic aged --max-messages 1 --command-property auto.offset.reset=by_duration:PT1H").out == "recent\n"


def test_failed_records_are_explained_and_earlier_lines_sent(lab: Lab, tool: Tool) -> None:
    lab.create_topic("compacted", config={"cleanup.policy": "compact"})
    for flag, status in (("", 0), ("--sync", 1)):
        said = tool(f"console-producer --topic compacted {flag}", "no key")
        assert said.code == status and "InvalidRecordException" in said.err and "only records with keys" in said.err
    said = tool("console-producer --topic compacted --reader-property parse.key=true --json", "k\tv\nk v\n")
    assert said.code == 1 and json_lines(said)[0]["offset"] == 0 and "key.separator is a tab" in said.err


@pytest.mark.parametrize(
    ("line", "status", "words"),
    [
        ("console-consumer --topic t --group ''", 1, "must not be empty"),
        ("console-consumer --include '*'", 1, "Any text is .*"),
        ("console-consumer --topic t --formatter kafka.coordinator.group.GroupMetadataManager", 1, "needs single quotes"),
        ("console-consumer --topic t --timeout-ms 0", 0, "Processed a total of 0 messages"),
        ("console-producer --topic t --command-property linger.ms=5s", 1, "Invalid value 5s for configuration linger.ms"),
        ("console-producer --topic t --command-property ack=1", 0, "Did you mean acks?"),
        ("console-producer --topic t --request-required-acks 1 --command-property enable.idempotence=true", 1, "ConfigException"),
        ("consumer-perf-test --topic t --num-records 1 --date-format iso", 1, "Illegal pattern character 'i'"),
        ("producer-perf-test --topic t --num-records 1 --throughput -1 --record-size 2000000", 1, "max.request.size"),
    ],
)
def test_errors_are_named(tool: Tool, line: str, status: int, words: str) -> None:
    said = tool(line)
    assert said.code == status and words in said.err


def test_the_measuring_tools_count_what_was_written(tool: Tool) -> None:
    line = "producer-perf-test --topic load --num-records 256 --record-size 1024 --throughput 5000 --warmup-records 56 --transactional-id p"
    results = json_lines(tool(f"{line} --json --print-metrics --reporting-interval 1"))
    assert [result["records"] for result in results if "percentiles_ms" in result] == [256, 200]
    assert {"metric": "producer-metrics:record-send-total:{client-id=perf-producer-client}", "value": 256} in results
    line = "consumer-perf-test --topic load --messages 256 --threads 1 --timeout 60000 --command-property isolation.level=read_committed"
    assert [(result["records"], result["mb"]) for result in json_lines(tool(f"{line} --json"))] == [(256, 0.25)]
    line = "e2e-latency --topic trips --num-records 3 --producer-acks 1 --record-size 9 --num-headers 2 --record-header-size -1"
    assert json_lines(tool(f"{line} --json"))[-1]["records"] == 3
    (record,) = json_lines(
        tool(f"{READ} --topic __transaction_state --from-beginning --max-messages 1 --formatter TransactionLogMessageFormatter")
    )
    assert record["key"] == {"type": 0, "data": {"transactionalId": "p"}}


@pytest.mark.skipif(sys.platform == "win32", reason="POSIX signals")
def test_what_a_terminated_producer_reported_is_consumed(lab: Lab, tool: Tool) -> None:
    words = ["verifiable-producer", "--broker-list", lab.bootstrap_servers, "--topic", "verified", "--throughput", "100"]
    with subprocess.Popen([sys.executable, "-m", "kafkalab", *words], stdout=subprocess.PIPE, text=True) as process:
        lines = []
        for line in process.stdout:
            lines.append(line)
            if "success" in line:
                break
        process.terminate()
        *events, summary = map(json.loads, [*lines, *process.stdout])
        assert process.wait(WAIT_S) == 143
    acked = [event["value"] for event in events if event["name"] == "producer_send_success"]
    assert summary["acked"] == len(acked) > 0
    events = json_lines(tool(f"verifiable-consumer --topic verified --group-id v --verbose --max-messages {len(acked)}"))
    assert [event["value"] for event in events if event["name"] == "record_data"] == acked
    assert [event for event in events if event.get("success")][-1]["offsets"] == [
        {"topic": "verified", "partition": 0, "offset": len(acked)}
    ]


@pytest.mark.expects_warnings
def test_a_secure_cluster_takes_javas_properties(tmp_path: Path) -> None:
    with Lab(1, 1, secure=True) as lab:
        right, wrong = Path(lab.client_environment()["KAFKA_COMMAND_CONFIG"]), tmp_path / "wrong.properties"
        wrong.write_text(right.read_text(encoding="utf-8").replace('password="', 'password="x'), encoding="utf-8")
        words = ["--bootstrap-server", lab.bootstrap_servers, "--topic", "secret", "--command-config"]
        refused = run_tool("console-producer", *words, str(wrong), stdin="refused")
        assert refused.code == 1 and "SaslAuthenticationException" in refused.err
        run_tool("console-producer", *words, str(right), stdin="written")
        assert run_tool(*READ.split(), *words, str(right), "--partition=0", "--offset=0", "--max-messages=1").out == "written\n"


def test_an_offsets_topic_hidden_by_an_acl_is_not_reported_as_missing() -> None:
    config = {
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "allow.everyone.if.no.acl.found": "true",
    }
    with Lab(1, 1, combined=True, config=config) as lab:
        lab.create_topic("orders", 1, 1)
        at = ("--bootstrap-server", lab.bootstrap_servers)
        denial = ("--add", "--deny-principal", "User:ANONYMOUS", "--operation", "Describe", "--topic", "__consumer_offsets")
        assert run_tool("acls", *at, *denial).code == 0
        wait_for(lambda: "ANONYMOUS" in run_tool("acls", *at, "--list").out, "the ACL")
        lab.add_rule("JoinGroup", error="COORDINATOR_LOAD_IN_PROGRESS")
        said = run_tool("console-consumer", *at, "--topic", "orders", "--timeout-ms", "1000")
        assert "had not joined group" in said.err and "replication.factor" not in said.err
