"""Tests for metrics pushed by third-party clients (KIP-714). The subscriptions are created with Kafka's tools."""

import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import Consumer, Producer

from kafkalab import Lab
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.client_reports import PollReport
from kafkalab.engine.telemetry.identity import BUILT_IN_CONFIG
from kafkalab.engine.telemetry.levels import ConnectionLevel, PushedMetrics
from tests.support.apache import apache_kafka
from tests.support.apache.apache_tools import Tools
from tests.support.clients.raw_client import RawClient
from tests.support.waiting import wait_for

CLIENT_METRICS = 16
INTERVAL_MS = 300


def ask_for_metrics(lab: Lab, client_id: str) -> None:
    """Subscribe to all metrics of one client."""
    settings = {"metrics": "*", "interval.ms": str(INTERVAL_MS), "match": f"client_id={client_id}"}
    configs = [{"name": name, "config_operation": 0, "value": value} for name, value in settings.items()]
    body = {"resources": [{"resource_type": CLIENT_METRICS, "resource_name": client_id, "configs": configs}], "validate_only": False}
    with RawClient(lab.bootstrap_servers.split(",")[0]) as client:
        (row,) = client.ask(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, body).responses
        assert row.error_code == 0, row.error_message
    for address in lab.bootstrap_servers.split(","):
        wait_for(lambda address=address: _is_listed(address, client_id), "the subscription at every broker")


def _is_listed(address: str, name: str) -> bool:
    with RawClient(address) as client:
        return name in [resource.resource_name for resource in client.ask(ApiKey.LIST_CONFIG_RESOURCES, 0, {}).config_resources]


def pushed(lab: Lab, client_id: str) -> list[PushedMetrics]:
    """Return the metrics that the client pushed on each of its connections."""
    levels = [level for level in lab.hub.levels().values() if isinstance(level, ConnectionLevel)]
    return [level.pushed for level in levels if level.client_id == client_id and level.pushed is not None]


def test_librdkafka_pushes_its_metrics(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=1, replication_factor=1)
    ask_for_metrics(lab, topic)
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "client.id": topic})
    producer.produce(topic, b"value")
    assert producer.flush(30) == 0
    wait_for(lambda: any(push.metrics for push in pushed(lab, topic)), "the metrics")
    names = {metric.name for push in pushed(lab, topic) for metric in push.metrics}
    assert "org.apache.kafka.producer.connection.creation.total" in names
    before = max(push.pushed_ms for push in pushed(lab, topic))
    wait_for(lambda: max(push.pushed_ms for push in pushed(lab, topic)) > before, "the next push")


def test_a_restarted_broker_knows_the_subscriptions() -> None:
    with Lab(brokers=1, controllers=1) as lab:
        ask_for_metrics(lab, "raw-client")
        (broker_id,) = lab.broker_ids
        lab.stop(broker_id)
        lab.restart(broker_id)
        lab.wait_until_healthy()
        with RawClient(lab.bootstrap_servers) as client:
            told = client.ask(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, 0, {"client_instance_id": None})
            assert (told.requested_metrics, told.push_interval) == (("*",), INTERVAL_MS)


@pytest.fixture
def capturing(monkeypatch: pytest.MonkeyPatch) -> Iterator[Lab]:
    monkeypatch.setattr("kafkalab.engine.broker.client_metrics.CAPTURE_INTERVAL_MS", INTERVAL_MS)
    with Lab(brokers=1, controllers=1) as lab:
        lab.capture()
        yield lab


def poll_reports(lab: Lab) -> list[PollReport]:
    reports = [level.report for level in lab.hub.levels().values() if isinstance(level, ConnectionLevel)]
    return [report.poll for report in reports if report is not None and report.poll is not None]


def test_librdkafka_reports_whether_it_polls_while_requests_are_captured(capturing: Lab) -> None:
    capturing.create_topic("orders", partitions=1, replication_factor=1)
    consumer = Consumer({"bootstrap.servers": capturing.bootstrap_servers, "group.id": "billing", "client.id": "billing"})
    consumer.subscribe(["orders"])

    def polls_and_is_seen() -> bool:
        consumer.poll(0.05)
        return any(report.ago_ms_max is not None for report in poll_reports(capturing))

    try:
        wait_for(polls_and_is_seen, "a poll")
        wait_for(lambda: any(report.ago_ms_min for report in poll_reports(capturing)), "a gap")
        assert pushed(capturing, "billing") == []
    finally:
        consumer.close()


def subscribe_as(client: RawClient, software_name: str) -> Any:
    client.ask(ApiKey.API_VERSIONS, 3, {"client_software_name": software_name, "client_software_version": "2.16.0"})
    return client.ask(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, 0, {"client_instance_id": None})


def test_the_subscription_for_capture_is_not_listed_and_skips_built_in_clients(capturing: Lab) -> None:
    with RawClient(capturing.bootstrap_servers) as client:
        assert subscribe_as(client, "librdkafka").requested_metrics
        assert not subscribe_as(client, BUILT_IN_CONFIG["client.software.name"]).requested_metrics
        assert not client.ask(ApiKey.LIST_CONFIG_RESOURCES, 0, {}).config_resources


@pytest.mark.parametrize(("api", "hits"), [(None, 0), ("PushTelemetry", 1)])
def test_a_push_for_capture_matches_only_a_rule_that_names_its_api(capturing: Lab, api: str | None, hits: int) -> None:
    with RawClient(capturing.bootstrap_servers) as client:
        subscription = subscribe_as(client, "librdkafka")
        capturing.add_rule(api, delay_ms=1)
        ids = {"client_instance_id": subscription.client_instance_id, "subscription_id": subscription.subscription_id}
        client.ask(ApiKey.PUSH_TELEMETRY, 0, {**ids, "terminating": False, "compression_type": 0, "metrics": b""})
    assert [state.hits for state in capturing.rules()] == [hits]


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.timeout(300)
def test_java_pushes_its_metrics(lab: Lab, topic: str) -> None:
    lab.create_topic(topic, partitions=1, replication_factor=1)
    ask_for_metrics(lab, topic)
    source = Path(__file__).parents[1] / "java" / "ClientMetrics.java"
    command = ["java", "-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", apache_kafka.classpath(), str(source)]
    with subprocess.Popen(
        [*command, lab.bootstrap_servers, topic, topic], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as client:
        assert client.stdin is not None and client.stdout is not None
        instance_id = client.stdout.readline().strip()
        wait_for(lambda: any(push.metrics for push in pushed(lab, topic)), "the metrics")
        found = pushed(lab, topic)
        client.stdin.close()
        assert client.wait(60) == 0
    assert {push.client_instance_id for push in found} == {instance_id}
    assert "org.apache.kafka.producer.record.send.total" in {metric.name for push in found for metric in push.metrics}


@pytest.mark.oracle
@pytest.mark.needs_java
@pytest.mark.timeout(300)
def test_kafkas_tool_manages_subscriptions(lab: Lab) -> None:
    with Tools() as tools:

        def run(*arguments: str) -> str:
            return tools.succeed("client-metrics", "--bootstrap-server", lab.bootstrap_servers, *arguments)

        run("--alter", "--name", "mine", "--metrics", "org.apache.kafka.producer.", "--interval", "5000", "--match", "client_id=a.*")
        wait_for(lambda: "mine" in run("--list").split(), "the new subscription")
        told = run("--describe", "--name", "mine")
        assert all(setting in told for setting in ("interval.ms=5000", "match=client_id=a.*", "metrics=org.apache.kafka.producer."))
        run("--delete", "--name", "mine")
        wait_for(lambda: "mine" not in run("--list").split(), "the end of the subscription")
        assert "nonsense" in tools.fail(
            "client-metrics", "--bootstrap-server", lab.bootstrap_servers, "--alter", "--name", "mine", "--match", "nonsense"
        )
