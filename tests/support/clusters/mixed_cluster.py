"""A cluster that mixes both implementations. Brokers 1 and 2 run KafkaLab, and broker 3 runs Apache Kafka. The controllers can use either
implementation or both.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, Literal

from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.reader import LogDirReader, StoredBatch
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.apache.apache_kafka import CLUSTER_ID
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.clients.raw_client import RawClient
from tests.support.clusters.lab_nodes import LabNodes
from tests.support.ports import free_port
from tests.support.waiting import wait_for

Quorum = Literal["ours", "theirs", "mixed"]
OUR_BROKERS: Final = (1, 2)
THEIR_BROKER: Final = 3
CONTROLLERS: Final = (101, 102, 103)
OURS_OF_MIXED: Final = (101, 102)
WAIT_S: Final = 40.0

SETTINGS: Final = {
    # Use short sessions in both implementations, so that a kill is detected within the test timeout.
    "broker.session.timeout.ms": "5000",
    "broker.heartbeat.interval.ms": "500",
    "replica.lag.time.max.ms": "4000",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "offsets.topic.replication.factor": "3",
    "offsets.topic.num.partitions": "4",
    "group.initial.rebalance.delay.ms": "0",
}


@dataclass(frozen=True)
class PartitionState:
    """A partition's state as reported to clients."""

    leader: int
    replicas: frozenset[int]
    in_sync: frozenset[int]


@dataclass(frozen=True)
class MixedCluster:
    """The nodes of a mixed cluster, and the brokers' view of it.

    Changes reach the brokers at different times, so the methods return only state that all running brokers agree on.
    """

    lab: LabNodes
    """Brokers 1 and 2, and our part of the quorum."""
    theirs: ApacheProcess
    """Broker 3. With an Apache or mixed quorum, controller 103 runs in the same process."""
    voters: Mapping[int, tuple[str, int]]
    admin: AdminClient
    directory: Path
    their_majority: ApacheProcess | None = None
    """The other two controllers of an all-Apache quorum."""

    @property
    def bootstrap_servers(self) -> str:
        """All brokers of both kinds."""
        return f"{self.lab.bootstrap_servers},{self.their_address}"

    @property
    def their_address(self) -> str:
        """The address of broker 3."""
        broker = next(node for node in self.theirs.nodes if node.node_id == THEIR_BROKER)
        return f"127.0.0.1:{broker.port}"

    def log_dirs(self, broker_id: int) -> list[Path]:
        """Return a broker's log directories. The Apache broker's second directory has the same name as the first, plus a suffix."""
        first = self.theirs.log_dir(broker_id) if broker_id == THEIR_BROKER else self.lab.data_dir(broker_id)
        return sorted(path for path in first.parent.glob(f"{first.name}*") if path.is_dir())

    def kill(self, broker_id: int) -> None:
        """Kill a broker with SIGKILL or its equivalent. Killing the Apache broker also kills the other nodes in its process."""
        if broker_id == THEIR_BROKER:
            self.theirs.kill()
        else:
            self.lab.kill(broker_id)

    def stop(self, broker_id: int) -> None:
        """Shut down a broker gracefully."""
        if broker_id == THEIR_BROKER:
            self.theirs.stop()
        else:
            self.lab.stop(broker_id)

    def start(self, broker_id: int) -> None:
        """Restart a broker, and wait until it has bound its port."""
        if broker_id == THEIR_BROKER:
            self.theirs.start()
            self.theirs.wait_ready()
        else:
            self.lab.start(broker_id)

    def create_topic(self, name: str, assignments: Sequence[Sequence[int]], config: Mapping[str, str] | None = None) -> None:
        """Create a topic with the given replica assignment. The first replica of each partition is its preferred leader."""
        topic = NewTopic(name, len(assignments), replica_assignment=[list(replicas) for replicas in assignments], config=dict(config or {}))
        self.admin.create_topics([topic], operation_timeout=WAIT_S)[name].result(WAIT_S)
        self.wait_in_sync(name)

    def _ask_each(self, topics: Sequence[str]) -> list[Any]:
        """Return each running broker's metadata for the cluster and these topics."""
        running = {**self.lab.brokers, **({THEIR_BROKER: self.their_address} if self.theirs.is_running else {})}
        assert running, "no node can be asked"
        answers = []
        for address in running.values():
            with RawClient(address) as client:
                body = {"topics": [{"name": topic} for topic in topics], "allow_auto_topic_creation": False}
                answers.append(client.ask(ApiKey.METADATA, 12, body))
        return answers

    def partitions(self, topic: str) -> dict[int, PartitionState]:
        """Leader, replicas and ISR of each partition."""

        def told(answer: Any) -> dict[int, PartitionState]:
            return {
                partition.partition_index: PartitionState(
                    partition.leader_id, frozenset(partition.replica_nodes), frozenset(partition.isr_nodes)
                )
                for partition in answer.topics[0].partitions
            }

        def agreed() -> dict[int, PartitionState] | None:
            first, *others = map(told, self._ask_each([topic]))
            return first if first and all(other == first for other in others) else None

        return wait_for(agreed, f"{topic} known to all brokers alike")

    def leaders(self, topic: str) -> dict[int, int]:
        """The leader of each partition."""
        return {partition: state.leader for partition, state in self.partitions(topic).items()}

    def wait_in_sync(self, topic: str) -> None:
        """Wait until every replica of every partition is in the ISR."""

        def all_in_sync() -> bool:
            return all(state.in_sync == state.replicas and state.leader >= 0 for state in self.partitions(topic).values())

        wait_for(all_in_sync, f"all replicas of {topic} in sync")

    def wait_led_without(self, topic: str, broker_id: int) -> None:
        """Wait until a stopped broker is fenced and other brokers lead all partitions."""

        def led_by_others() -> bool:
            answers = self._ask_each([])
            is_gone = all(broker_id not in {broker.node_id for broker in answer.brokers} for answer in answers)
            return is_gone and not {-1, broker_id} & set(self.leaders(topic).values())

        wait_for(led_by_others, f"{topic} led by others than {broker_id}")

    def wait_brokers(self, *broker_ids: int) -> None:
        """Wait until exactly these brokers are unfenced."""

        def just_these() -> bool:
            return all({broker.node_id for broker in answer.brokers} == set(broker_ids) for answer in self._ask_each([]))

        wait_for(just_these, f"brokers {broker_ids}")


@contextmanager
def mixed_cluster(
    directory: Path, quorum: Quorum, *, config: Mapping[str, str] | None = None, their_config: Mapping[str, str] | None = None
) -> Iterator[MixedCluster]:
    """Start a mixed cluster and wait until all brokers are unfenced. On exit, shut it down gracefully, brokers first.

    :param their_config: settings for broker 3 only.
    """
    settings = {**SETTINGS, **(config or {})}
    voters = {node_id: ("127.0.0.1", free_port()) for node_id in CONTROLLERS}
    ours = {"ours": CONTROLLERS, "mixed": OURS_OF_MIXED, "theirs": ()}[quorum]
    lab = LabNodes(directory, CLUSTER_ID, config={**settings, "metadata.max.idle.interval.ms": "0"})
    for node_id in ours:
        lab.add(node_id, "controller", voters, port=voters[node_id][1])
    for node_id in OUR_BROKERS:
        lab.add(node_id, "broker", voters)

    def controller(node_id: int) -> ApacheNode:
        return ApacheNode(node_id, "controller", voters, settings, voters[node_id][1])

    beside = [controller(CONTROLLERS[-1])] if quorum != "ours" else []
    theirs = ApacheProcess(
        directory, CLUSTER_ID, [*beside, ApacheNode(THEIR_BROKER, "broker", voters, {**settings, **(their_config or {})})]
    )
    majority = ApacheProcess(directory, CLUSTER_ID, [controller(node_id) for node_id in CONTROLLERS[:2]]) if quorum == "theirs" else None
    with ExitStack() as stack:
        if majority is not None:
            stack.enter_context(majority)
        stack.enter_context(lab)
        if ours:
            lab.start(*ours)
        # The broker must stop before the quorum.
        stack.enter_context(theirs)
        theirs.wait_ready()
        lab.start(*OUR_BROKERS)
        admin = AdminClient({"bootstrap.servers": lab.bootstrap_servers, "log_level": 0, "reconnect.backoff.max.ms": 500})
        cluster = MixedCluster(lab, theirs, voters, admin, directory, majority)
        cluster.wait_brokers(*OUR_BROKERS, THEIR_BROKER)
        yield cluster


def batches_by_replica(cluster: MixedCluster, partition: TopicPartition) -> dict[int, list[StoredBatch]]:
    """Return the batches on disk for each replica of the partition."""
    found = {}
    for broker_id in (*OUR_BROKERS, THEIR_BROKER):
        for log_dir in cluster.log_dirs(broker_id):
            reader = LogDirReader(log_dir).partitions().get(partition)
            if reader is not None:
                found[broker_id] = list(reader.batches())
    return found


def assert_replicas_agree(cluster: MixedCluster, topic: str, partitions: int) -> None:
    """Assert that all replicas of each partition are byte-identical, regardless of which broker was the leader."""
    for number in range(partitions):
        by_broker = batches_by_replica(cluster, TopicPartition(topic, number))
        (first_id, first), *others = by_broker.items()
        assert first and all(batch.is_valid for batch in first)
        for broker_id, batches in others:
            assert [batch.data for batch in batches] == [batch.data for batch in first], f"{topic}-{number} at {broker_id} and {first_id}"
