"""A cluster with one broker, one controller and authorization enabled. It runs either Apache Kafka or KafkaLab, and has one user for each
ACL operation.

The ``Read`` user may read topics, groups and transactional ids whose names start with "open", and the ``ClusterAlter`` user may alter the
cluster. No ACL grants access to "secret".
"""

import uuid
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any, Final

import pytest

from kafkalab.client.acls import creation_body, filter_body
from kafkalab.cluster.acl_input import parse_acl
from kafkalab.engine.common.acls import OPERATIONS, Acl, AclFilter, ResourceType
from kafkalab.engine.common.config.broker_definitions import STANDARD_AUTHORIZER
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.record.batch import Record, build_batch
from tests.support.apache.apache_kafka import CLUSTER_ID
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.lab_nodes import LabNodes
from tests.support.ports import free_port
from tests.support.waiting import wait_for


def acl(user: str, operation: str, kind: str, name: str = "", *, prefixed: bool = False, deny: bool = False, host: str = "*") -> Acl:
    return parse_acl(f"User:{user}", operation, kind, name, prefixed=prefixed, deny=deny, host=host)


ON_RESOURCES: Final = ("All", *(acl_operation.word for acl_operation in OPERATIONS[ResourceType.TOPIC]))
ON_CLUSTER: Final = {
    "Cluster" + word.removeprefix("Cluster"): word
    for word in ("Delete", *(acl_operation.word for acl_operation in OPERATIONS[ResourceType.CLUSTER]))
}
USERS: Final = ("nobody", *ON_RESOURCES, *ON_CLUSTER)
ACLS: Final = (
    *(acl(user, user, kind, "open", prefixed=True) for user in ON_RESOURCES for kind in ("Topic", "Group", "TransactionalId")),
    *(acl(user, operation, "Cluster") for user, operation in ON_CLUSTER.items()),
)
_PASSWORDS: Final = " ".join(f'user_{user}="pw"' for user in ("admin", "alice", "bob", *USERS))
_JAAS: Final = f'org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="pw" {_PASSWORDS};'
SETTINGS: Final = {
    "authorizer.class.name": STANDARD_AUTHORIZER,
    "super.users": "User:other; User:admin",
    "listener.security.protocol.map": "CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.mechanism.inter.broker.protocol": "PLAIN",
    "sasl.mechanism.controller.protocol": "PLAIN",
    "listener.name.plaintext.plain.sasl.jaas.config": _JAAS,
    "listener.name.controller.plain.sasl.jaas.config": _JAAS,
    "broker.session.timeout.ms": "60000",
    "group.consumer.assignment.interval.ms": "0",
    **dict.fromkeys(("default.replication.factor", "min.insync.replicas", "transaction.state.log.min.isr"), "1"),
    **{f"{topic}.{key}": "1" for topic in ("offsets.topic", "transaction.state.log") for key in ("num.partitions", "replication.factor")},
    **{f"share.coordinator.state.topic.{key}": "1" for key in ("num.partitions", "replication.factor", "min.isr")},
}


def plain(value: Any) -> Any:
    """A decoded message as dicts and lists."""
    if isinstance(value, list | tuple):
        return [plain(item) for item in value]
    if hasattr(value, "__slots__") and not isinstance(value, uuid.UUID):
        return {name: plain(getattr(value, name)) for name in value.__slots__}
    return value


def errors_in(value: Any) -> list[int]:
    """Return all nonzero error codes in a plain message."""
    if isinstance(value, list):
        return [code for item in value for code in errors_in(item)]
    if isinstance(value, dict):
        return [*filter(None, map(value.get, ("error_code", "partition_error_code"))), *errors_in(list(value.values()))]
    return []


class GuardedCluster:
    """Keeps a connection for each user and node."""

    def __init__(self) -> None:
        self.broker_port, self.controller_port = free_port(), free_port()
        self.topic_ids: dict[str, uuid.UUID] = {}
        self._stack = ExitStack()
        self._clients: dict[tuple[str, bool], RawClient] = {}

    def connect(self, user: str, *, controller: bool = False) -> RawClient:
        client = self._stack.enter_context(RawClient(f"127.0.0.1:{self.controller_port if controller else self.broker_port}", 60))
        assert not client.ask(ApiKey.SASL_HANDSHAKE, 1, {"mechanism": "PLAIN"}).error_code
        assert not client.ask(ApiKey.SASL_AUTHENTICATE, 2, {"auth_bytes": f"\0{user}\0pw".encode()}).error_code
        return client

    def disconnect(self) -> None:
        self._stack.close()
        self._clients.clear()

    def ask(self, user: str, key: ApiKey, body: Mapping[str, Any], version: int | None = None, *, controller: bool = False) -> Any:
        if (user, controller) not in self._clients:
            self._clients[user, controller] = self.connect(user, controller=controller)
        return plain(self._clients[user, controller].ask(key, API_SPECS[key].max_version if version is None else version, body))

    def insist(self, key: ApiKey, body: Mapping[str, Any], version: int | None = None) -> Any:
        """Retry a request as the super user until it succeeds."""
        return wait_for(lambda: not errors_in(answer := self.ask("admin", key, body, version)) and answer, f"{key.name} to succeed")

    def add(self, *acls: Acl) -> None:
        self.insist(ApiKey.CREATE_ACLS, {"creations": [creation_body(acl) for acl in acls]})
        wait_for(lambda: all(map(self._has, acls)), "the broker to have the ACLs")

    def remove(self, *acls: Acl) -> None:
        self.insist(ApiKey.DELETE_ACLS, {"filters": [filter_body(AclFilter(*acl)) for acl in acls]})
        wait_for(lambda: not any(map(self._has, acls)), "the broker to drop the ACLs")

    def _has(self, acl: Acl) -> bool:
        return bool(self.insist(ApiKey.DESCRIBE_ACLS, filter_body(AclFilter(*acl)))["resources"])

    @contextmanager
    def quota(self, user: str, name: str, value: float) -> Iterator[None]:
        def change(*, remove: bool) -> None:
            entity = [{"entity_type": "user", "entity_name": user}]
            self.insist(
                ApiKey.ALTER_CLIENT_QUOTAS, {"entries": [{"entity": entity, "ops": [{"key": name, "value": value, "remove": remove}]}]}
            )
            # Kafka reports a quota before enforcing it. Seeing a later metadata record proves that the broker has applied the quota.
            (self.remove if remove else self.add)(acl(user, "Describe", "Group", name))

        change(remove=False)
        try:
            yield
        finally:
            change(remove=True)

    def produce_body(self, *topics: str, size: int = 1) -> dict[str, Any]:
        partitions = [{"index": 0, "records": build_batch([Record(0, 1_700_000_000_000, None, bytes(size))])}]
        return {
            "acks": 1,
            "timeout": 30_000,
            "topic_data": [{"name": name, "topic_id": self.topic_ids[name], "partition_data": partitions} for name in topics],
        }

    def fetch_body(self, *topics: str) -> dict[str, Any]:
        partitions = [{"partition": 0, "fetch_offset": 0, "partition_max_bytes": 1}]
        return {"topics": [{"topic": name, "topic_id": self.topic_ids[name], "partitions": partitions} for name in topics]}

    def create_topic(self, name: str, size: int = 1) -> None:
        """Create a topic with one record of the given size."""
        topic = {"name": name, "num_partitions": 1, "replication_factor": 1, "configs": [{"name": "retention.ms", "value": "-1"}]}
        self.topic_ids[name] = self.insist(ApiKey.CREATE_TOPICS, {"topics": [topic]})["topics"][0]["topic_id"]
        self.insist(ApiKey.PRODUCE, self.produce_body(name, size=size))

    def prepare(self) -> None:
        """Create two topics, two groups and two transactions. Each group has offsets for both topics, and each transaction spans both
        topics.
        """
        names = ("open", "secret")
        for key_type, name in enumerate(names):
            self.create_topic(name)
            self.insist(ApiKey.FIND_COORDINATOR, {"key_type": key_type, "coordinator_keys": [name]})
        for name in names:
            offsets = [{"name": topic, "partitions": [{"partition_index": 0, "committed_offset": 1}]} for topic in names]
            self.insist(ApiKey.OFFSET_COMMIT, {"group_id": name, "topics": offsets}, 8)
            producer = self.insist(ApiKey.INIT_PRODUCER_ID, {"transactional_id": name, "transaction_timeout": 900_000})
            added = {**producer, "transactional_id": name, "topics": [{"name": topic, "partitions": [0]} for topic in names]}
            self.insist(ApiKey.ADD_PARTITIONS_TO_TXN, {f"v3_and_below_{key}": value for key, value in added.items()}, 3)
        self.add(*ACLS)


@contextmanager
def guarded_cluster(directory: Path, *, apache: bool = False) -> Iterator[GuardedCluster]:
    with ExitStack() as stack:
        cluster = GuardedCluster()
        voters = {101: ("127.0.0.1", cluster.controller_port)}
        nodes = ((101, "controller", cluster.controller_port), (1, "broker", cluster.broker_port))
        if apache:
            theirs = [ApacheNode(node_id, role, voters, SETTINGS, port) for node_id, role, port in nodes]
            stack.enter_context(ApacheProcess(directory, CLUSTER_ID, theirs)).wait_ready()
        else:
            ours = stack.enter_context(LabNodes(directory, CLUSTER_ID, config=SETTINGS))
            for node_id, role, port in nodes:
                ours.add(node_id, role, voters, port=port)
            ours.start()
        stack.callback(cluster.disconnect)
        cluster.prepare()
        yield cluster


@pytest.fixture(scope="module")
def shared_ours(tmp_path_factory: pytest.TempPathFactory) -> Iterator[GuardedCluster]:
    with guarded_cluster(tmp_path_factory.mktemp("ours")) as started:
        yield started


@pytest.fixture(scope="module")
def shared_apache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[GuardedCluster]:
    with guarded_cluster(tmp_path_factory.mktemp("apache"), apache=True) as started:
        yield started


@pytest.fixture
def ours(shared_ours: GuardedCluster) -> Iterator[GuardedCluster]:
    yield shared_ours
    shared_ours.disconnect()


@pytest.fixture
def apache(shared_apache: GuardedCluster) -> Iterator[GuardedCluster]:
    yield shared_apache
    shared_apache.disconnect()
