"""Tests that KafkaLab brokers run on Apache ZooKeeper 3.8.4 and write the same znodes as Kafka 3.9.2."""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

import pytest
from confluent_kafka import Consumer, Producer
from confluent_kafka import TopicPartition as Position
from kazoo.client import KazooClient

from kafkalab.client import acls, configs, reassignments, topics
from kafkalab.client.client import KafkaClient
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.acl_input import parse_acl
from kafkalab.cluster.standalone.node import single_node_spec
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.apache.apache_zookeeper import apache_broker, apache_zookeeper, zk_cli
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.needs_java,
    pytest.mark.timeout(600),
]

WAIT_S = 90
LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="ada" password="secret"'
CLIENT = ClientSecurity({"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.jaas.config": f"{LOGIN};"})
ACLS = [
    parse_acl("User:bob", "Read", "Topic", "secret", prefixed=False, deny=False, host="*"),
    parse_acl("User:bob", "DescribeConfigs", "Topic", "team-", prefixed=True, deny=True, host="10.0.0.1"),
    parse_acl("User:bob", "Write", "TransactionalId", "*", prefixed=False, deny=False, host="*"),
]
QUOTAS = [
    ({"user": "CN=b ob*"}, "producer_byte_rate", 1024.0),
    ({"user": "carl", "client-id": None}, "request_percentage", 12.5),
    ({"client-id": "app"}, "consumer_byte_rate", 2e7),
    ({"ip": "10.0.0.1"}, "connection_creation_rate", 5.0),
]


def guarded(login_port: int) -> dict[str, str]:
    """Return settings that make a broker use every kind of znode. Delegation tokens require an authenticated client."""
    return {
        "listeners": f"PLAINTEXT://127.0.0.1:{free_port()},SASL_PLAINTEXT://127.0.0.1:{login_port}",
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config": f'{LOGIN} user_ada="secret";',
        "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
        "super.users": "User:ada;User:ANONYMOUS",
        "delegation.token.secret.key": "key",
        "broker.rack": "east",
    }


@contextmanager
def our_broker(directory: Path, broker_id: int, connect: str, config: Mapping[str, str]) -> Iterator[NodeRunner]:
    settings = {"broker.id": str(broker_id), "log.dirs": (directory / f"broker-{broker_id}").as_posix(), "zookeeper.connect": connect}
    runner = NodeRunner(single_node_spec({**settings, "zookeeper.session.timeout.ms": "6000", **config}), TelemetryHub())
    runner.start()
    try:
        runner.wait_ready(WAIT_S)
        yield runner
    finally:
        failure = runner.failure
        runner.kill()
    assert not failure


@pytest.fixture(scope="module")
def zookeeper(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with apache_zookeeper(tmp_path_factory.mktemp("zookeeper")) as [server]:
        yield server.address


@contextmanager
def shell(connect: str) -> Iterator[KazooClient]:
    with closing(KazooClient(connect)) as client:
        client.start(WAIT_S)
        try:
            yield client
        finally:
            client.stop()


def create(client: KafkaClient, name: str, replicas: list[list[int]], settings: Mapping[str, str]) -> None:
    topic = {
        "name": name,
        "num_partitions": -1,
        "replication_factor": -1,
        "assignments": [{"partition_index": index, "broker_ids": row} for index, row in enumerate(replicas)],
        "configs": [{"name": key, "value": value} for key, value in settings.items()],
    }
    assert client.send(client.controller(), ApiKey.CREATE_TOPICS, {"topics": [topic], "timeout": 60_000}).topics[0].error_code == 0


def served(client: KafkaClient, brokers: int) -> KafkaClient:
    wait_for(lambda: len(client.retry(client.metadata).brokers) == brokers, f"{brokers} brokers", WAIT_S)
    return client


def isr_of(client: KafkaClient, topic: str) -> list[set[int]]:
    return [set(partition.isr) for partition in client.retry(lambda: client.topic(topic, fresh=True)).partitions]


def run_script(client: KafkaClient) -> None:
    create(client, "kept", [[1, 2], [2, 1]], {"retention.ms": "1000000"})
    create(client, "moved", [[1], [1]], {})
    create(client, "gone", [[1, 2]], {"cleanup.policy": "compact"})
    topics.delete_topic(client, "gone")
    more = {"name": "kept", "count": 3, "assignments": [{"broker_ids": [1, 2]}]}
    assert client.send(client.controller(), ApiKey.CREATE_PARTITIONS, {"topics": [more], "timeout": 60_000}).results[0].error_code == 0
    reassignments.reassign_one(client, TopicPartition("moved", 0), [2])
    wait_for(lambda: not reassignments.list_reassignments(client), "the end of the reassignment", WAIT_S)
    configs.alter_topics(client, {"kept": {"retention.ms": None, "min.insync.replicas": "2"}})
    configs.alter_broker_defaults(client, {"log.retention.ms": "2000000"})
    configs.alter_broker(client, 2, {"log.retention.bytes": "3000000"})
    for entity, key, value in QUOTAS:
        parts = [{"entity_type": kind, "entity_name": name} for kind, name in entity.items()]
        entry = {"entity": parts, "ops": [{"key": key, "value": value, "remove": False}]}
        assert client.send(1, ApiKey.ALTER_CLIENT_QUOTAS, {"entries": [entry]}).entries[0].error_code == 0
    credential = {"name": "dora", "mechanism": 1, "iterations": 4096, "salt": b"salt", "salted_password": bytes(32)}
    assert client.send(client.controller(), ApiKey.ALTER_USER_SCRAM_CREDENTIALS, {"upsertions": [credential]}).results[0].error_code == 0
    for acl in ACLS:
        acls.create_acls(client, [acl])
    token = {"renewers": [{"principal_type": "User", "principal_name": "b ob"}], "max_lifetime": -1}
    assert client.send(1, ApiKey.CREATE_DELEGATION_TOKEN, token, version_max=2).error_code == 0
    producer = {"transactional_id": None, "transaction_timeout": 1_000}
    wait_for(lambda: client.send(1, ApiKey.INIT_PRODUCER_ID, producer).error_code == 0, "a producer id", WAIT_S)


_VARYING = re.compile(r'("(?:\w*[tT]imestamp|topic_id|id|tokenId|port)":)\s*("?)[^,}"]+\2')


def znodes(connect: str) -> dict[str, object]:
    """Return each znode's value and ephemeral flag. Ids, timestamps and ports are removed from the values."""
    found: dict[str, object] = {}
    with shell(connect) as client:
        wait_for(lambda: not client.get_children("/admin/delete_topics"), "the end of the deletion", WAIT_S)
        [token_id] = client.get_children("/delegation_token/tokens")
        paths = [f"/{name}" for name in client.get_children("/")]
        for path in paths:
            paths += [f"{path}/{name}" for name in client.get_children(path)]
            data, stat = client.get(path)
            text = data and re.sub(
                r"127\.0\.0\.1:\d+", "ADDRESS", _VARYING.sub(r"\g<1>\g<2>0\g<2>", data.decode().replace(token_id, "TOKEN"))
            )
            found[path.replace(token_id, "TOKEN")] = (json.loads(text) if text and text[0] == "{" else text, bool(stat.ephemeralOwner))
    return found


def described(client: KafkaClient) -> object:
    """Return the script's results as clients see them."""
    quotas = client.send(1, ApiKey.DESCRIBE_CLIENT_QUOTAS, {"components": [], "strict": False}).entries
    return (
        {name: [partition.replicas for partition in client.topic(name, fresh=True).partitions] for name in ("kept", "moved")},
        configs.topic_values(client, ["kept"], ["min.insync.replicas", "retention.ms"]),
        sorted(acls.describe_acls(client)),
        {
            (frozenset((part.entity_type, part.entity_name) for part in quota.entity), quota.values[0].key, quota.values[0].value)
            for quota in quotas
        },
        [result.user for result in client.send(1, ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, {"users": None}).results],
        [token.renewers[0].principal_name for token in client.send(1, ApiKey.DESCRIBE_DELEGATION_TOKEN, {"owners": None}).tokens],
    )


def test_znodes_match_apache_kafka_and_are_readable_by_both(zookeeper: str, tmp_path: Path) -> None:
    starters = {"apache": apache_broker, "ours": our_broker}
    trees, told = {}, {}

    @contextmanager
    def cluster(kind: str, chroot: str, broker_ids: tuple[int, ...]) -> Iterator[KafkaClient]:
        with ExitStack() as stack:
            for broker_id in broker_ids:
                port = free_port()
                stack.enter_context(starters[kind](tmp_path / f"{kind}-on-{chroot}", broker_id, f"{zookeeper}/{chroot}", guarded(port)))
            yield stack.enter_context(
                KafkaClient(f"127.0.0.1:{port}", "judge", timeout_s=WAIT_S, request_timeout_s=WAIT_S, security=CLIENT)
            )

    for kind in starters:
        with cluster(kind, kind, (1, 2)) as client:
            run_script(served(client, 2))
            trees[kind], told[kind] = znodes(f"{zookeeper}/{kind}"), described(client)
    assert sorted(trees["ours"]) == sorted(trees["apache"])
    # In ZooKeeper mode, Kafka bumps the leader epoch at each step of a reassignment. Like the KRaft controller, KafkaLab's controller bumps
    # the epoch only when the reassignment completes.
    epochs = {kind: tree["/brokers/topics/moved/partitions/0/state"][0].pop("leader_epoch") for kind, tree in trees.items()}
    assert 0 < epochs["ours"] <= epochs["apache"]
    # On a busy machine, either broker can be the controller.
    assert {tree["/controller"][0].pop("brokerid") for tree in trees.values()} <= {1, 2}
    assert trees["ours"] == trees["apache"]
    assert told["ours"] == told["apache"]
    assert len(trees["ours"]) > 80
    for kind, other in (("ours", "apache"), ("apache", "ours")):
        with shell(f"{zookeeper}/{other}") as tree:
            wait_for(lambda tree=tree: not tree.get_children("/brokers/ids"), "the end of the old sessions", WAIT_S)
        with cluster(kind, other, (1,)) as client:
            wait_for(lambda client=client: len(served(client, 1).metadata().topics) == 2, "the topics", WAIT_S)
            assert described(client) == told[other]


def test_the_controller_moves_when_its_znode_is_deleted_and_when_it_is_killed(zookeeper: str, tmp_path: Path) -> None:
    connect, addresses = f"{zookeeper}/failover", {broker_id: f"127.0.0.1:{free_port()}" for broker_id in (1, 2, 3)}
    bootstrap, acknowledged = ",".join(addresses.values()), []
    with ExitStack() as stack:
        brokers = {
            broker_id: stack.enter_context(our_broker(tmp_path, broker_id, connect, {"listeners": f"PLAINTEXT://{address}"}))
            for broker_id, address in addresses.items()
        }
        client, tree = stack.enter_context(KafkaClient(bootstrap, "judge", timeout_s=WAIT_S)), stack.enter_context(shell(connect))
        create(served(client, 3), "t", [[1, 2, 3], [2, 3, 1], [3, 1, 2]], {"min.insync.replicas": "2"})
        producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True, "log_level": 0})

        def write() -> None:
            for number in range(len(acknowledged), len(acknowledged) + 30):
                producer.produce(
                    "t",
                    b"%d" % number,
                    partition=number % 3,
                    on_delivery=lambda error, message: acknowledged.append(error or message.value()),
                )
            assert producer.flush(WAIT_S) == 0

        def elected(epoch: int) -> int:
            wait_for(lambda: tree.get("/controller_epoch")[0] == b"%d" % epoch, f"controller epoch {epoch}", WAIT_S)
            winner = json.loads(tree.get("/controller")[0])["brokerid"]
            wait_for(lambda: client.retry(client.metadata).controller_id == winner, "clients to learn of the controller", WAIT_S)
            return winner

        write()
        zk_cli(connect, "delete /controller")
        winner = elected(2)
        write()
        assert isr_of(client, "t") == [{1, 2, 3}] * 3
        brokers[winner].kill()
        assert elected(3) != winner
        write()
        wait_for(lambda: isr_of(client, "t") == [{1, 2, 3} - {winner}] * 3, "the dead broker to leave the ISRs", WAIT_S)
        stack.enter_context(our_broker(tmp_path, winner, connect, {"listeners": f"PLAINTEXT://{addresses[winner]}"}))
        wait_for(lambda: isr_of(client, "t") == [{1, 2, 3}] * 3, "the broker to catch up", WAIT_S)
        consumer = stack.enter_context(
            closing(Consumer({"bootstrap.servers": bootstrap, "group.id": "g", "enable.auto.commit": False, "log_level": 0}))
        )
        consumer.assign([Position("t", partition, 0) for partition in range(3)])
        read = [record.value() for record in consumer.consume(90, WAIT_S)]
    assert sorted(read) == sorted(acknowledged) == sorted(b"%d" % number for number in range(90))
