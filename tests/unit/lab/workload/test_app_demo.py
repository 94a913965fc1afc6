"""Tests for the demo behind the app's first screen: its keys, its expiring topic and its reset."""

from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import confluent_kafka
import pytest

from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import Committed, commit_offsets, committed_offsets
from kafkalab.client.partitioner import partition_of
from kafkalab.cluster.options import ClusterOptions
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.lab.cluster import ClusterHost
from kafkalab.lab.workload import app_demo
from kafkalab.lab.workload.app_demo import AppDemo
from kafkalab.lab.workload.orders import ClientCommands
from kafkalab.lab.workload.pacing import Pace
from kafkalab.lab.workload.programs.order_records import BUILT_IN_CUSTOMERS, CUSTOMER_NAMES
from kafkalab.lab.workload.programs.roster import ProgramRoster
from kafkalab.lab.workload.remote import READABLE_RATE_PER_S
from kafkalab.lab.workload.traffic import TOPIC, Workload
from tests.support.waiting import wait_for

CONFIG = {"offsets.topic.num.partitions": "1"}
HOUR_S = 3_600


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[ClusterHost]:
    with closing(ClusterHost(ClusterOptions(brokers=1, controllers=1, port=0, data_dir=tmp_path / "data", config=CONFIG))) as running:
        running.start()
        running.wait_until_ready()
        yield running


def member_counts(lab: ClusterHost) -> dict[str, int]:
    return {name: len(group.members) for name, group in lab.describe().groups.items()}


def run(lab: ClusterHost, demo: Workload, billing_members: int = 2) -> None:
    demo.start()
    expected = {"demo-billing": billing_members, "demo-analytics": 1}
    wait_for(lambda: member_counts(lab).items() >= expected.items(), "the demo's members")


def write_old_record(lab: ClusterHost, topic: str) -> None:
    ClientCommands(ProgramRoster(lambda: lab.access)).write(topic, "mine", partition=0, seconds_ago=HOUR_S)


def log_start(lab: ClusterHost, topic: str) -> int:
    return lab.describe().partition(topic, 0).replica_states[1].log_start_offset


def commit(lab: ClusterHost, group: str, topic: str) -> None:
    with KafkaClient(lab.bootstrap_servers, "test") as client:
        commit_offsets(client, group, {TopicPartition(topic, 0): Committed(0)})


def committed_topics(lab: ClusterHost, group: str) -> set[str]:
    with KafkaClient(lab.bootstrap_servers, "test") as client:
        return {partition.topic for partition in committed_offsets(client, group)}


@pytest.mark.parametrize("count", range(1, 7))
def test_the_keys_reach_every_partition(count: int) -> None:
    assert {partition_of(name.encode(), count) for name in CUSTOMER_NAMES} == set(range(count))


def test_the_keys_spread_evenly_over_three_partitions() -> None:
    assert Counter(partition_of(name.encode(), 3) for name in CUSTOMER_NAMES) == {0: 4, 1: 4, 2: 4}


def test_the_other_built_in_producers_keep_their_released_keys() -> None:
    assert BUILT_IN_CUSTOMERS == ("bob", "joe", "ann", "tom", "sam", "kim", "amy", "ben", "eve")


@pytest.mark.integration
def test_only_the_demo_topic_expires_early(lab: ClusterHost) -> None:
    lab.create_topic("mine", 1, config=app_demo.TOPIC_CONFIG)
    with closing(AppDemo(lab)) as demo:
        demo.set_rate(0)
        run(lab, demo)
        for topic in ("mine", TOPIC):
            write_old_record(lab, topic)
        wait_for(lambda: log_start(lab, TOPIC) == 1, "the deletion of the expired record")
        assert log_start(lab, "mine") == 0


@pytest.mark.integration
def test_a_stored_demo_topic_keeps_its_records_until_a_reset(lab: ClusterHost) -> None:
    with closing(Workload(lab.bootstrap_servers, rate_per_s=0, data_dir=lab.data_dir, hub=lab.hub)) as released:
        run(lab, released, billing_members=4)
    lab.alter_topic(TOPIC, {"retention.ms": 60_000})
    write_old_record(lab, TOPIC)
    lab.flush_telemetry()
    with closing(AppDemo(lab)) as demo:
        demo.set_rate(0)
        run(lab, demo)
        demo.apply_retention()
        assert log_start(lab, TOPIC) == 0
        assert demo.status().has_earlier_records
        demo.reset((), ())
        run(lab, demo)
        assert not demo.status().has_earlier_records


@pytest.mark.integration
def test_the_status_counts_the_records_that_wait_for_a_broker(lab: ClusterHost) -> None:
    with closing(AppDemo(lab)) as demo:
        run(lab, demo)
        lab.pause(1)
        wait_for(lambda: demo.status().buffered >= 2, "buffered records")
        demo.set_client_state("demo-producer", "crashed")
        lab.resume(1)
        wait_for(lambda: demo.status().buffered == 0, "the loss of the buffer")


@pytest.mark.integration
def test_a_reset_restores_the_demo_and_leaves_the_rest(lab: ClusterHost) -> None:
    with closing(AppDemo(lab)) as demo:
        run(lab, demo)
        old_id = demo.status().topic_id
        used_broker = lab.add_broker()
        unused_broker = lab.add_broker()
        lab.create_topic("mine", 1)
        lab.reassign("mine", 0, [used_broker])
        lab.add_partitions(TOPIC, 4)
        commit(lab, "readers", TOPIC)
        commit(lab, "borrowed", "mine")
        commit(lab, "theirs", TOPIC)
        commit(lab, "theirs", "mine")
        demo.set_rate(50)
        demo.set_acks("1")
        demo.set_client_state("demo-consumer-1", "crashed")
        lab.stop(unused_broker)
        lab.pause(used_broker)
        lab.isolate(1)

        demo.reset(("readers", "borrowed"), ())

        run(lab, demo)
        status = demo.status()
        cluster = lab.describe()
        assert (status.rate_per_s, status.acks) == (2, "all")
        assert {client.state for client in status.clients} == {"running"}
        assert status.topic_id != old_id
        assert len(cluster.topics[TOPIC].partitions) == 3
        assert not cluster.network_faults
        assert {node.node_id: node.state for node in cluster.nodes if "broker" in node.roles} == {1: "running", used_broker: "running"}
        assert cluster.groups.keys() == {"demo-billing", "demo-analytics", "borrowed", "theirs"}
        assert "mine" in committed_topics(lab, "theirs")


@pytest.mark.integration
def test_an_abandoned_demo_pauses_unless_another_client_reads_its_topic(lab: ClusterHost) -> None:
    with closing(AppDemo(lab)) as demo:
        run(lab, demo)
        demo.set_abandoned(True)
        assert demo.status().is_paused
        assert demo.status().rate_per_s == READABLE_RATE_PER_S
        sent = demo.status().sent
        consumer = confluent_kafka.Consumer({"bootstrap.servers": lab.bootstrap_servers, "group.id": "mine"})
        with closing(consumer):
            consumer.assign([confluent_kafka.TopicPartition(TOPIC, 0)])
            wait_for(lambda: not demo.status().is_paused, "the end of the pause")
            wait_for(lambda: demo.status().sent > sent + 1, "new records")


@pytest.mark.integration
def test_an_abandoned_demo_sends_nothing_until_somebody_returns(lab: ClusterHost, monkeypatch: pytest.MonkeyPatch) -> None:
    rates: list[float] = []
    set_rate = Pace.set_rate
    monkeypatch.setattr(Pace, "set_rate", lambda pace, rate, now_s: (rates.append(rate), set_rate(pace, rate, now_s)))
    with closing(AppDemo(lab)) as demo:
        demo.set_abandoned(True)
        demo.start()
        wait_for(lambda: len(rates) > 4, "a second of the producer's rounds")
        assert demo.status().sent == 0
        assert not demo.status().has_just_resumed
        demo.set_abandoned(False)
        assert demo.status().has_just_resumed
        wait_for(lambda: demo.status().acknowledged > 0, "a record")


@pytest.mark.integration
def test_an_abandoned_demo_keeps_running_for_another_window(lab: ClusterHost, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ClusterHost, "has_other_windows", True)
    with closing(AppDemo(lab)) as demo:
        demo.start()
        demo.set_abandoned(True)
        assert not demo.status().is_paused
