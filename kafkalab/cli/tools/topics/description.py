"""Implements ``--describe``, which prints each topic's configs and each partition's replicas."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final, NamedTuple

from kafkalab.cli.tools.config_resources import Resource, describe_configs, entries_of, source_name
from kafkalab.cli.tools.frame import java
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.client import ToolClient
from kafkalab.cli.tools.frame.terminal import Style
from kafkalab.cli.tools.topics.selection import by_id, by_name, id_text
from kafkalab.client.errors import Unsupported, check
from kafkalab.client.metadata import TopicMetadata
from kafkalab.client.topics import PAGE_PARTITIONS, described_topics
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

FILTERS: Final = ("under-replicated-partitions", "under-min-isr-partitions", "at-min-isr-partitions", "unavailable-partitions")
_UNDER_REPLICATED, _UNDER_MIN_ISR, _AT_MIN_ISR, _UNAVAILABLE = FILTERS


class _Partition(NamedTuple):
    partition: int
    leader: int | None
    replicas: Sequence[int]
    isr: Sequence[int]
    elr: Sequence[int] | None = None
    last_known_elr: Sequence[int] | None = None
    adding_replicas: Sequence[int] | None = None
    removing_replicas: Sequence[int] | None = None

    @property
    def replication_factor(self) -> int:
        """The replication factor, excluding replicas that an ongoing reassignment is adding."""
        return len(set(self.replicas).difference(self.adding_replicas or ()))

    def states(self, min_isr: int) -> set[str]:
        """Return the names of the ``--describe`` filters that match this partition, such as under-replicated or unavailable."""
        passes = {
            _UNDER_REPLICATED: len(self.isr) < self.replication_factor,
            _UNDER_MIN_ISR: self.leader is None or len(self.isr) < min_isr,
            _AT_MIN_ISR: len(self.isr) == min_isr,
            _UNAVAILABLE: self.leader is None,
        }
        return {name for name, is_passed in passes.items() if is_passed}

    def line(self, topic: str) -> str:
        """Format the partition's output line as Kafka's tool does."""
        lists: dict[str, Sequence[int] | None] = {"Replicas": self.replicas, "Isr": self.isr}
        if self.adding_replicas is not None:
            lists |= {"Adding Replicas": self.adding_replicas, "Removing Replicas": self.removing_replicas}
        lists |= {"Elr": self.elr, "LastKnownElr": self.last_known_elr}
        rest = "".join(f"\t{title}: {'N/A' if ids is None else ','.join(map(str, ids))}" for title, ids in lists.items())
        return f"\tTopic: {topic}\tPartition: {self.partition}\tLeader: {'none' if self.leader is None else self.leader}{rest}"


def describe(call: ToolCall) -> None:
    """Print the selected topics."""
    client = call.client
    metadata = client.retry(client.metadata)
    with_id = by_id(call, metadata)
    topics = {topic.name: topic for topic in (by_name(call, metadata) if with_id is None else with_id)}
    if not topics:
        return
    if with_id is None and client.retry(lambda: client.version(None, ApiKey.DESCRIBE_TOPIC_PARTITIONS)) is not None:
        partitions = _describe_with_elr(client, topics, call.number("partition-size-limit-per-response", PAGE_PARTITIONS))
    else:
        partitions = {
            name: [_Partition(partition.partition, partition.leader, partition.replicas, partition.isr) for partition in topic.partitions]
            for name, topic in topics.items()
        }
    configs, moves = describe_configs(client, Resource.TOPIC, topics), _reassignments(call)
    for name in java.hash_order(topics, capacity=len(topics)):
        present = [
            partition._replace(
                leader=partition.leader if partition.leader in metadata.brokers else None, **moves.get((name, partition.partition), {})
            )
            for partition in sorted(partitions[name])
        ]
        _print_topic(call, topics[name], present, entries_of(configs[name]))


def _describe_with_elr(client: ToolClient, names: Collection[str], limit: int) -> dict[str, list[_Partition]]:
    partitions: dict[str, list[_Partition]] = {name: [] for name in names}
    for topic in described_topics(client.ask, names, limit):
        check(topic.error_code)
        partitions[topic.name or ""] += [
            _Partition(
                partition.partition_index,
                partition.leader_id,
                partition.replica_nodes,
                partition.isr_nodes,
                partition.eligible_leader_replicas,
                partition.last_known_elr,
            )
            for partition in topic.partitions
        ]
    return partitions


def _reassignments(call: ToolCall) -> dict[tuple[str, int], dict[str, Any]]:
    call.progress("Asking the active controller for reassignments")
    try:
        response = call.client.ask_controller(
            ApiKey.LIST_PARTITION_REASSIGNMENTS, {"topics": None, "timeout": call.client.broker_timeout_ms}
        )
    except Unsupported:
        return {}
    if response.error_code != Errors.CLUSTER_AUTHORIZATION_FAILED:
        check(response.error_code, response.error_message)
    return {
        (topic.name, partition.partition_index): {
            "adding_replicas": partition.adding_replicas,
            "removing_replicas": partition.removing_replicas,
        }
        for topic in response.topics
        for partition in topic.partitions
    }


def _print_topic(call: ToolCall, topic: TopicMetadata, partitions: Sequence[_Partition], entries: Mapping[str, Any]) -> None:
    filters, only_overrides = set(call.which(*FILTERS)), call.has("topics-with-overrides")
    configs = {name: entry.value for name, entry in entries.items() if source_name(entry.config_source) != "DEFAULT_CONFIG"}
    min_isr = int(entries["min.insync.replicas"].value) if "min.insync.replicas" in entries else 1
    shown = [partition for partition in partitions if not filters or filters & partition.states(min_isr)]
    if not shown or (only_overrides and not configs):
        return
    topic_id, factor = id_text(topic), partitions[0].replication_factor
    if call.is_json:
        summary = {"topic": topic.name, "topic_id": topic_id, "partition_count": len(partitions), "replication_factor": factor}
        call.data({**summary, "configs": configs, "partitions": [partition._asdict() for partition in shown]})
        return
    if not filters:
        title = f"Topic: {topic.name}" + (f"\tTopicId: {topic_id}" if topic_id else "")
        settings = ",".join(f"{name}={java.show(value)}" for name, value in configs.items())
        call.layout(f"{title}\tPartitionCount: {len(partitions)}\tReplicationFactor: {factor}\tConfigs: {settings}")
    for partition in () if only_overrides else shown:
        call.print(partition.line(topic.name), style=_style(partition.states(min(min_isr, factor))))


def _style(states: Collection[str]) -> Style | None:
    if _UNDER_MIN_ISR in states:
        return "bad"
    return "warning" if _UNDER_REPLICATED in states else None
