"""Tests that real clients see no leftover state in a cluster taken from the pool."""

from collections.abc import Callable, Iterator
from contextlib import closing
from typing import Any

import pytest
from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import (
    AclBinding,
    AclBindingFilter,
    AdminClient,
    ScramCredentialInfo,
    ScramMechanism,
    UserScramCredentialUpsertion,
)

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import alter_broker, own_values
from kafkalab.client.errors import check
from kafkalab.client.offsets import log_ranges, partitions_of
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import TransactionTimedOut
from kafkalab.testing.pool import IDLE_MAX, LabPool
from tests.support.clients.wire import METADATA, Wire
from tests.support.waiting import WAIT_S, wait_for

pytestmark = pytest.mark.integration

SMALL = {"brokers": 1, "controllers": 1, "topics": ["orders:2"]}


@pytest.fixture
def pool() -> Iterator[LabPool]:
    with closing(LabPool()) as pool:
        yield pool


def lend(pool: LabPool, options: dict[str, Any]) -> Lab:
    lab = pool.take(options)
    pool.give_back(options, lab)
    return lab


def use_everything(lab: Lab) -> None:
    lab.create_topic("other")
    lab.alter_topic("orders", {"retention.ms": 10**9})
    lab.set_offsets("billing", {"orders-0": 7})
    producer = Producer({"bootstrap.servers": lab.bootstrap_servers, "transactional.id": "open"})
    producer.list_topics("orders", WAIT_S)
    producer.init_transactions(WAIT_S)
    producer.begin_transaction()
    producer.produce("orders", b"uncommitted")
    assert producer.flush(WAIT_S) == 0
    admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers})
    user = UserScramCredentialUpsertion("tester", ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), b"secret")
    admin.alter_user_scram_credentials([user])["tester"].result(WAIT_S)
    with KafkaClient(lab.bootstrap_servers, "test") as client:
        alter_broker(client, 1, {"log.retention.ms": "1000000"})
        limit = {"key": "producer_byte_rate", "value": 1000.0, "remove": False}
        entry = {"entity": [{"entity_type": "client-id", "entity_name": "slow"}], "ops": [limit]}
        check(client.send(1, ApiKey.ALTER_CLIENT_QUOTAS, {"entries": [entry]}).entries[0].error_code)


def seen(lab: Lab) -> dict[str, object]:
    with KafkaClient(lab.bootstrap_servers, "test") as client:

        def ask_all(api_key: ApiKey, field: str, **body: object) -> list[Any]:
            return [item for broker in lab.broker_ids for item in getattr(client.send(broker, api_key, body), field)]

        return {
            "topics": sorted(topic.name for topic in ask_all(ApiKey.METADATA, "topics", topics=None)),
            "records": log_ranges(client, partitions_of(client, "orders")),
            "groups": ask_all(ApiKey.LIST_GROUPS, "groups"),
            "transactions": ask_all(ApiKey.LIST_TRANSACTIONS, "transaction_states"),
            "quotas": ask_all(ApiKey.DESCRIBE_CLIENT_QUOTAS, "entries", components=[], strict=False),
            "users": ask_all(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, "results", users=None),
            "topic settings": own_values(client, "orders", ["retention.ms"]),
            "broker settings": own_values(client, 1, ["log.retention.ms"]),
            "snapshot": (sorted(lab.describe().topics), list(lab.describe().groups)),
        }


@pytest.mark.parametrize(
    "options",
    [
        SMALL,
        pytest.param({**SMALL, "brokers": 3, "controllers": 3}, marks=pytest.mark.thorough),
        pytest.param({**SMALL, "isolation": "process"}, marks=pytest.mark.thorough),
    ],
)
def test_a_reset_leaves_nothing(pool: LabPool, options: dict[str, Any]) -> None:
    lab = lend(pool, options)
    new = seen(lab)
    for _ in range(2):
        use_everything(lab)
        wait_for(lambda: all(value != new[name] for name, value in seen(lab).items()), "every kind of state has changed")
        assert lend(pool, options) is lab
        assert seen(lab) == new


def test_a_secure_cluster_gets_its_users_and_rules_back(pool: LabPool) -> None:
    lab = lend(pool, options := {**SMALL, "secure": True})
    anything = AclBindingFilter("ANY", None, "ANY", None, None, "ANY", "ANY")
    admin = AdminClient(lab.client_config())
    rules = set(admin.describe_acls(anything).result(WAIT_S))
    admin.delete_acls([anything])[anything].result(WAIT_S)
    rule = AclBinding("TOPIC", "*", "LITERAL", "User:*", "*", "ALL", "DENY")
    admin.create_acls([rule])[rule].result(WAIT_S)
    name, mechanism = lab.client_config()["sasl.username"], ScramMechanism[lab.client_config()["sasl.mechanism"].replace("-", "_")]
    changed = UserScramCredentialUpsertion(name, ScramCredentialInfo(mechanism, 4096), b"forgotten")
    admin.alter_user_scram_credentials([changed])[name].result(WAIT_S)
    del admin
    assert lend(pool, options) is lab
    admin = AdminClient(lab.client_config())
    assert set(admin.describe_acls(anything).result(WAIT_S)) == rules


@pytest.mark.expects_warnings
@pytest.mark.parametrize(
    "damage",
    [
        lambda lab: lab.kill(1),
        lambda lab: lab.pause(1),
        lambda lab: lab.isolate(1, "clients"),
        lambda lab: lab.fill_disk(1),
        lambda lab: lab.jump_clock(1, 3600),
        lambda lab: lab.add_broker(),
        lambda lab: lab.close(),
    ],
)
def test_a_damaged_cluster_is_replaced(pool: LabPool, damage: Callable[[Lab], None]) -> None:
    lab = lend(pool, SMALL)
    damage(lab)
    assert lend(pool, SMALL).cluster_id != lab.cluster_id
    assert not lab.data_dir.exists()


def test_an_unclosed_consumer_prevents_cluster_reuse(pool: LabPool) -> None:
    lab = lend(pool, SMALL)
    settings = {"bootstrap.servers": lab.bootstrap_servers, "group.id": "left", "enable.auto.commit": False}
    with closing(Consumer(settings)) as consumer:
        consumer.subscribe(["orders"])
        wait_for(lambda: consumer.poll(0.01) is None and bool(consumer.assignment()), "the consumer has joined")
        assert not lab.reset()


def test_the_member_of_a_crashed_consumer_prevents_cluster_reuse(pool: LabPool) -> None:
    lab = lend(pool, SMALL)
    join = {"group_id": "left", "member_id": "crashed", "member_epoch": 0, "rebalance_timeout": 60_000, "topic_partitions": []}
    with Wire(lab.bootstrap_servers, "crashed") as wire:
        wire.ask((ApiKey.CONSUMER_GROUP_HEARTBEAT, 1, {**join, "subscribed_topic_names": ["orders"]}))
    assert lend(pool, SMALL) is not lab


def test_an_abandoned_transaction_does_not_time_out_in_the_next_test(pool: LabPool) -> None:
    def abandon_transaction(name: str) -> None:
        def initialize() -> Any:
            wire.ask((ApiKey.INIT_PRODUCER_ID, 1, {"transactional_id": name, "transaction_timeout": 600_000}))
            row = lab.requests("InitProducerId", name)[-1]
            return None if row.error_code else row.decoded_response

        with Wire(lab.bootstrap_servers, name) as wire:
            response = wait_for(initialize, "a producer id")
            producer = {"transactional_id": name, "producer_id": response.producer_id, "producer_epoch": response.producer_epoch}
            wire.ask((ApiKey.ADD_OFFSETS_TO_TXN, 2, {**producer, "group_id": name}))

    options = {**SMALL, "config": {"transaction.abort.timed.out.transaction.cleanup.interval.ms": 100}}
    lab = lend(pool, options)
    abandon_transaction("earlier")
    assert lend(pool, options) is lab
    abandon_transaction("later")
    with closing(lab.hub.open_reader()) as reader:
        lab.jump_clock(1, 700)
        events = wait_for(lambda: [event for event in reader.drain()[0] if isinstance(event, TransactionTimedOut)] or None, "a timeout")
    assert [event.transactional_id for event in events] == ["later"] and not lab.findings(client="earlier")


def test_only_the_last_clusters_are_kept(pool: LabPool) -> None:
    labs = [lend(pool, {**SMALL, "topics": {"orders": count + 1}}) for count in range(IDLE_MAX + 1)]
    assert [lab._closing.is_set() for lab in labs] == [True] + [False] * IDLE_MAX


def test_the_next_user_sees_only_its_own_requests(pool: LabPool) -> None:
    labs = []
    for client_id in ("first", "second"):
        labs.append(lab := lend(pool, SMALL))
        with Wire(lab.bootstrap_servers, client_id) as wire:
            wire.ask(METADATA)
        assert [row.client_id for row in lab.requests()] == [client_id]
        assert [instance.client_ids for summary in lab.applications() for instance in summary.instances] == [(client_id,)]
        lab.capture(1, nodes=True)
    assert labs[0] is labs[1]
