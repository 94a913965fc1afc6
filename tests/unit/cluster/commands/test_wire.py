"""Tests for the partition, replica and group commands on a real cluster."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import BROKER_RESOURCE, alter_broker, topic_values
from kafkalab.client.groups import members_of
from kafkalab.client.offsets import log_ranges
from kafkalab.client.reassignments import THROTTLED_RATES, THROTTLED_REPLICAS, list_moves
from kafkalab.cluster.commands.cluster import parse_order
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.config.definition import ConfigSource
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.administration import CONFIG, client_of, consumer, hourly_topic, offsets_of, until

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(brokers=2, controllers=1, config=CONFIG) as running:
        hourly_topic(running, "orders")
        yield running


@pytest.fixture
def client(lab: Lab) -> Iterator[KafkaClient]:
    with client_of(lab) as wire:
        yield wire


def test_records_are_deleted_and_partitions_added(lab: Lab, client: KafkaClient) -> None:
    hourly_topic(lab, "a-b")
    lab.add_partitions("a-b", 3)
    partitions = [TopicPartition("a-b", number) for number in range(3)]
    with pytest.raises(HostError, match=r"a-b-1 must be between 0 and the high watermark \(50\)"):
        lab.delete_records({"a-b-0": 20, "a-b-1": 51})
    parse_order("delete-records a-b-0=15").execute(lab)
    assert [log.start for log in log_ranges(client, partitions).values()] == [15, 0, 0]
    lab.empty_topic("a-b")
    assert [log.start for log in log_ranges(client, partitions).values()] == [50, 50, 0]
    lab.create_topic("prices", 1, 1, {"cleanup.policy": "compact"})
    with pytest.raises(HostError, match="policy includes delete"):
        lab.empty_topic("prices")


@pytest.mark.parametrize(
    ("place", "expected"),
    [
        ("to=earliest", (0, 0)),
        ("to=latest", (50, 50)),
        ("offset=7", (7, 7)),
        ("offset=99", (50, 50)),
        ("shift=-10", (0, 35)),
        ("seconds-ago=7200", (30, 30)),
        ("seconds-ago=0", (50, 50)),
        ("timestamp-ms=-1", (0, 0)),
        ("to=latest dry-run", (5, 45)),
    ],
)
def test_resets(lab: Lab, place: str, expected: tuple[int, int]) -> None:
    lab.set_offsets("billing", {"orders-0": 5, "orders-1": 45})
    parse_order(f"reset-offsets billing {place}").execute(lab)
    assert offsets_of(lab, "billing") == {"orders-0": expected[0], "orders-1": expected[1]}


@pytest.mark.parametrize(
    ("order", "message"),
    [
        ("add-partitions orders 2", "has 2 partitions"),
        ("add-partitions orders 99999999999", "out of range"),
        ("delete-records orders=5", "Use the format orders-0=500"),
        ("delete-records orders-0=-1", "Invalid argument"),
        ("move-replicas orders-0=1,1", "listed twice"),
        ("move-replicas orders-0=9", "Broker 9 is not online"),
        ("move-replicas orders-0=1,2 throttle=0", "at least 1 byte"),
        ("throttle-moves 1000", "No reassignment is in progress"),
        ("reset-offsets new to=latest shift=1", "exactly one"),
        ("reset-offsets new to=latest", "Specify a topic"),
        ("reset-offsets new orders shift=1", "no committed offset to shift"),
        ("delete-group new", "Group new does not exist"),
    ],
)
def test_a_wrong_text_command_says_why(lab: Lab, order: str, message: str) -> None:
    with pytest.raises(HostError, match=message):
        parse_order(order).execute(lab)


@pytest.mark.parametrize("protocol", ["range", "consumer"])
def test_members_prevent_changes_and_can_be_removed(lab: Lab, client: KafkaClient, protocol: str) -> None:
    lab.set_offsets(protocol, {"orders-0": 1, "orders-1": 2})
    lab.set_offsets(protocol, {"orders-1": None})
    with closing(consumer(lab, protocol, "orders", "reader", protocol)) as reader:
        until(lambda: reader.poll(0) or reader.assignment(), client)
        for order in (f"reset-offsets {protocol} to=latest", f"delete-group {protocol}"):
            with pytest.raises(HostError, match="Stop its consumers first"):
                parse_order(order).execute(lab)
        with pytest.raises(HostError, match="has no member writer"):
            lab.remove_members(protocol, "writer")
        assert len(lab.remove_members(protocol, "reader")) == 1
        # The consumer cannot join again before it is polled.
        assert members_of(client, protocol) == []
        assert offsets_of(lab, protocol) == {"orders-0": 1}
        lab.delete_group(protocol)
        assert offsets_of(lab, protocol) == {}


def throttles(client: KafkaClient, topic: str) -> set[str]:
    found = set(topic_values(client, [topic], THROTTLED_REPLICAS).get(topic, {}).values()) - {""}
    for broker in (1, 2):
        resource = {"resource_type": BROKER_RESOURCE, "resource_name": str(broker), "configuration_keys": THROTTLED_RATES}
        configs = client.send(broker, ApiKey.DESCRIBE_CONFIGS, {"resources": [resource]}).results[0].configs
        found |= {setting.value for setting in configs if setting.config_source == ConfigSource.DYNAMIC_BROKER_CONFIG}
    return found


@pytest.mark.parametrize("ending", ["throttle-moves none", "cancel-moves", "delete-topic {}", "throttle-moves 1000000000"])
def test_throttles_are_removed_however_a_reassignment_ends(lab: Lab, client: KafkaClient, ending: str) -> None:
    topic = "".join(filter(str.isalnum, ending))
    hourly_topic(lab, topic, partitions=1, value_bytes=90_000)
    source = lab.describe().leader(topic, 0)
    lab.move_replicas({f"{topic}-0": [3 - source]}, throttle=100, background=True)
    until(lambda: throttles(client, topic) == {f"0:{source}", f"0:{3 - source}", "100"}, client)
    assert list(list_moves(client)) == [(topic, 0)]
    parse_order(ending.format(topic)).execute(lab)
    until(lambda: not list_moves(client) and not throttles(client, topic), client)


def test_earlier_throttles_are_restored() -> None:
    with Lab(brokers=2, controllers=1, config=CONFIG) as lab, client_of(lab) as client:
        hourly_topic(lab, "stock", partitions=1, value_bytes=90_000)
        target = 3 - lab.describe().leader("stock", 0)
        lab.alter_topic("stock", {THROTTLED_REPLICAS[0]: "*"})
        # Once a broker reports the rate, it has also applied the topic config, which was set earlier.
        for broker in (1, 2):
            alter_broker(client, broker, {THROTTLED_RATES[0]: f"{broker}000"})
        until(lambda: throttles(client, "stock") == {"*", "1000", "2000"}, client)
        for rate in (100, 200):
            lab.move_replicas({"stock-0": [target]}, throttle=rate, background=True)
            lab.throttle_moves(rate + 1)
            until(lambda: throttles(client, "stock") == {"0:1", "0:2", str(rate + 1)}, client)  # noqa: B023
            lab.cancel_moves()
        until(lambda: throttles(client, "stock") == {"*", "1000", "2000"}, client)


def test_a_proposed_plan_raises_the_replication_factor(lab: Lab, client: KafkaClient) -> None:
    hourly_topic(lab, "single")
    lab.move_replicas(lab.propose_plan("single", replication_factor=2))
    assert not list_moves(client)
    until(lambda: all(sorted(partition.isr) == [1, 2] for partition in client.topic("single", fresh=True).partitions), client)


@pytest.mark.thorough
@pytest.mark.expects_warnings
def test_a_broker_that_was_killed_in_a_move_loses_its_throttle_when_it_is_back() -> None:
    with Lab(brokers=2, controllers=1) as lab, client_of(lab) as client:
        hourly_topic(lab, "stock", partitions=1, value_bytes=90_000)
        target = 3 - lab.describe().leader("stock", 0)
        lab.move_replicas({"stock-0": [target]}, throttle=100, background=True)
        lab.kill(target)
        lab.cancel_moves()
        lab.restart(target)
        until(lambda: not client.retry(lambda: throttles(client, "stock")), client)
