"""Tests that the sample traffic and the examples do not touch the user's topics and groups."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import confluent_kafka
import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import Committed, committed_offsets
from kafkalab.client.offsets import log_ranges
from kafkalab.cluster.data_dir.traffic_state import TrafficStore, read_traffic_state
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.lab.workload.ownership import TopicIds, claim_group
from kafkalab.lab.workload.programs.presets import PRESETS, SAMPLE_CONSUMERS, SAMPLE_PRODUCER
from kafkalab.lab.workload.traffic import CLIENT_IDS, Workload
from tests.support.waiting import wait_for


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    config = {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 200}
    with Lab(1, 1, tmp_path / "data", combined=True, config=config) as running:
        yield running


def traffic_on(lab: Lab) -> closing[Workload]:
    """Create a workload as at app startup, with only the state stored in the cluster's data directory."""
    return closing(Workload(lab.bootstrap_servers, rate_per_s=2_000, data_dir=lab.data_dir, hub=lab.hub))


def run_traffic(lab: Lab) -> None:
    with traffic_on(lab) as traffic:
        traffic.start()
        wait_for(lambda: traffic.status().consumed > 0, "consumed records")
        wait_for(lambda: sum(bool(group.members) for group in lab.describe().groups.values()) == 2, "both groups")


def starts_by_itself(lab: Lab) -> bool:
    with traffic_on(lab) as traffic:
        traffic.start_if_unused()
        if traffic.is_running:
            wait_for(lambda: traffic.status().consumed > 0, "consumed records")
        return traffic.is_running


def records_in(lab: Lab, topic: str) -> int:
    with KafkaClient(lab.bootstrap_servers, "test") as client:
        return sum(map(len, log_ranges(client, [TopicPartition(topic, number) for number in range(3)]).values()))


def offsets_of(lab: Lab, group: str) -> dict[TopicPartition, Committed]:
    with KafkaClient(lab.bootstrap_servers, "test") as client:
        return committed_offsets(client, group)


@pytest.mark.parametrize(("age_s", "is_kept"), [(0.1, True), (60, False)])
def test_a_topic_that_one_broker_does_not_list_is_kept_only_while_it_is_new(monkeypatch, age_s, is_kept):
    clock = Mock(**{"monotonic.return_value": 0})
    monkeypatch.setattr("kafkalab.lab.workload.ownership.time", clock)
    topic = SimpleNamespace(name="orders", topic_id=None, is_internal=False)
    answers = [SimpleNamespace(topics={"orders": topic}), SimpleNamespace(topics={})]
    topics = TopicIds(Mock(**{"metadata.side_effect": answers}), None)
    topics.current()
    clock.monotonic.return_value = age_s
    assert ("orders" in topics.current()) is is_kept


@pytest.mark.integration
def test_a_topic_and_a_group_with_the_demo_names_are_left_alone(lab: Lab) -> None:
    lab.create_topic("demo-orders", 3)
    lab.set_offsets("demo-billing", {"demo-orders-0": 0})
    lab.set_offsets("demo-analytics", {"demo-orders-0": 0})
    assert not starts_by_itself(lab)
    run_traffic(lab)
    run_traffic(lab)
    assert records_in(lab, "demo-orders") == 0
    assert offsets_of(lab, "demo-billing") == {TopicPartition("demo-orders", 0): Committed(0)}
    assert set(lab.describe().topics) == {"__consumer_offsets", "demo-orders", "demo-orders-2"}
    assert set(lab.describe().groups) == {"demo-billing", "demo-billing-2", "demo-analytics", "demo-analytics-2"}


@pytest.mark.integration
def test_a_topic_and_a_group_that_the_user_has_recreated_are_left_alone(lab: Lab) -> None:
    run_traffic(lab)
    lab.delete_topic("demo-orders")
    lab.create_topic("demo-orders", 3)
    lab.set_offsets("demo-billing", {"demo-orders-0": 0})
    run_traffic(lab)
    assert records_in(lab, "demo-orders") == 0
    assert offsets_of(lab, "demo-billing") == {TopicPartition("demo-orders", 0): Committed(0)}


@pytest.mark.integration
@pytest.mark.parametrize(
    ("client_id", "expected"), [("consumer-1", "demo-analytics"), ("your-consumer", "demo-analytics"), ("reports", "demo-analytics-2")]
)
def test_only_a_member_that_is_not_built_in_makes_the_demo_pick_another_group(lab: Lab, client_id: str, expected: str) -> None:
    run_traffic(lab)
    config = {"bootstrap.servers": lab.bootstrap_servers, "group.id": "demo-analytics", "client.id": client_id}
    with closing(confluent_kafka.Consumer(config)) as consumer, KafkaClient(lab.bootstrap_servers, "test") as client:
        consumer.subscribe(["demo-orders"])
        wait_for(lambda: bool(consumer.poll(0.05) or consumer.assignment()), "the assignment")
        store = TrafficStore(lab.data_dir)
        assert claim_group(client, store, "demo-analytics", "demo-orders", CLIENT_IDS, "analytics_group_id") == expected


@pytest.mark.integration
def test_the_traffic_stops_when_its_topic_is_recreated(lab: Lab) -> None:
    with traffic_on(lab) as traffic:
        traffic.start()
        wait_for(lambda: traffic.status().consumed > 0, "consumed records")
        lab.delete_topic("demo-orders")
        lab.create_topic("demo-orders", 3)
        wait_for(lambda: not traffic.is_running, "the stop")
        assert "demo-orders was deleted" in traffic.status().stop_reason
    assert records_in(lab, "demo-orders") == 0
    assert offsets_of(lab, "demo-billing") == offsets_of(lab, "demo-analytics") == {}
    assert read_traffic_state(lab.data_dir).enabled is False


@pytest.mark.integration
def test_traffic_that_is_about_to_stop_has_no_stop_reason_yet(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    statuses = []
    with traffic_on(lab) as traffic:
        traffic.start()
        wait_for(lambda: traffic.status().consumed > 0, "consumed records")
        monkeypatch.setattr(TrafficStore, "update", lambda store, **changes: statuses.append(traffic.status()))
        lab.delete_topic("demo-orders")
        wait_for(lambda: not traffic.is_running, "the stop")
    assert {(status.running, status.stop_reason) for status in statuses} == {(True, "")}


@pytest.mark.integration
def test_only_the_data_of_a_user_prevents_the_automatic_start(lab: Lab) -> None:
    assert starts_by_itself(lab)
    assert starts_by_itself(lab), "its own topic and group are not user data"
    assert read_traffic_state(lab.data_dir).enabled is None
    lab.set_offsets("audit", {"demo-orders-0": 0})
    assert not starts_by_itself(lab)


def test_the_sample_clients_are_valid_programs() -> None:
    assert not any(spec.problems() for spec in (SAMPLE_PRODUCER, *SAMPLE_CONSUMERS))


def test_an_example_avoids_existing_names_and_keeps_its_own() -> None:
    preset = PRESETS["idle"]
    assert preset.avoiding([], [], []) == list(preset.programs)
    specs = preset.avoiding(["demo-idle", "demo-idle-2"], ["demo-workers"], [])
    assert {(spec.topic, spec.values.get("group.id")) for spec in specs} == {("demo-idle-3", "demo-workers-2"), ("demo-idle-3", None)}
    assert all(map(preset.includes, specs)) and not PRESETS["queue"].includes(specs[0])
    assert preset.avoiding(["demo-idle-3"], ["demo-workers-2"], specs[:1]) == specs


@pytest.mark.integration
def test_the_schema_registry_does_not_count_as_user_data(tmp_path: Path) -> None:
    with Lab(1, 1, tmp_path / "data", combined=True, schema_registry=True, config={"group.initial.rebalance.delay.ms": 0}) as lab:
        wait_for(lambda: "_schemas" in lab.describe().topics, "the registry's topic")
        assert starts_by_itself(lab)
