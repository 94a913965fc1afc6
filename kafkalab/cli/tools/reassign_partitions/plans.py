"""Reassignment plans: JSON format, validation and ``--generate``."""

import json
from collections.abc import Container, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.java import hash_order, show
from kafkalab.cli.tools.operations.input_files import JsonValue, read_json, repeated
from kafkalab.cli.tools.operations.lookups import broker_ids, brokers_in_service, commas, in_service_hint, partition_order, require_topics
from kafkalab.client.client import KafkaClient
from kafkalab.client.log_dirs import TopicPartitionReplica, replica_dirs
from kafkalab.client.metadata import BrokerMetadata, PartitionMetadata
from kafkalab.client.placement import Plan, balance
from kafkalab.client.reassignments import list_reassignments
from kafkalab.engine.common.ids import TopicPartition

PLAN_EXAMPLE: Final = '{"partitions":[{"topic":"orders","partition":0,"replicas":[2,3]}]}'
TOPICS_EXAMPLE: Final = '{"topics":[{"topic":"orders"}]}'
UNKNOWN_TOPIC: Final = "Topic {} not found."
_ANY_DIR: Final = "any"


class PlanFile(NamedTuple):
    """A reassignment plan. It lists the replicas of each partition, and optionally a log directory for each replica."""

    replicas: Plan
    dirs: Mapping[TopicPartitionReplica, str]

    @property
    def brokers(self) -> set[int]:
        """All brokers in the reassignment plan."""
        return {broker for replicas in self.replicas.values() for broker in replicas}

    def data(self) -> dict[str, object]:
        """The plan as JSON data."""
        partitions = [
            {
                **partition._asdict(),
                "replicas": replicas,
                "log_dirs": [self.dirs.get(TopicPartitionReplica(broker, partition), _ANY_DIR) for broker in replicas],
            }
            for partition, replicas in sorted(self.replicas.items())
        ]
        return {"version": 1, "partitions": partitions}

    def __str__(self) -> str:
        return json.dumps(self.data(), separators=(",", ":"), ensure_ascii=False)


def _entries(call: ToolCall, option: str, field: str, example: str) -> list[JsonValue]:
    root = read_json(call.text(option, ""), example)
    if root.has(field):
        return root.elements(field)
    call.hint(f'The file has no "{field}". The format for --{option} is {example}')
    return []


def read_plan(call: ToolCall) -> PlanFile:
    """Read the plan from the file given by ``--reassignment-json-file``."""
    entries, dirs = [], {}
    for entry in _entries(call, "reassignment-json-file", "partitions", PLAN_EXAMPLE):
        partition, replicas = entry.partition(), [broker.number() for broker in entry.elements("replicas")]
        paths = [directory.text() for directory in entry.elements("log_dirs")] if entry.has("log_dirs") else [_ANY_DIR] * len(replicas)
        if len(paths) != len(replicas):
            message = f"Size of replicas list {replicas} is different from size of log dirs list {show(paths)} for partition {partition}"
            raise ToolError(message, hint='Specify a path or "any" for each replica, or omit "log_dirs".')
        entries.append((partition, replicas))
        dirs.update(
            {TopicPartitionReplica(broker, partition): path for broker, path in zip(replicas, paths, strict=True) if path != _ANY_DIR}
        )
    if call.has("execute"):
        _check_entries(entries)
    return PlanFile(dict(entries), dirs)


def _check_entries(entries: Sequence[tuple[TopicPartition, list[int]]]) -> None:
    if not entries:
        raise ToolError("Partition reassignment list cannot be empty")
    if empty := [partition for partition, replicas in entries if not replicas]:
        raise ToolError("Partition replica list cannot be empty", hint=f"See {empty[0]}.")
    if twice := repeated(partition for partition, _ in entries):
        raise ToolError(f"Partition reassignment contains duplicate topic partitions: {commas(partition_order(twice))}")
    if wrong := [
        f"{partition} contains multiple entries for {commas(sorted(ids))}" for partition, replicas in entries if (ids := repeated(replicas))
    ]:
        raise ToolError(f"Partition replica lists may not contain duplicate entries: {'. '.join(wrong)}")


def current_plan(client: KafkaClient, states: Mapping[TopicPartition, PartitionMetadata], in_service: Container[int]) -> PlanFile:
    """Return the current replica assignment in the form of a reassignment plan."""
    reachable = [
        TopicPartitionReplica(broker, partition) for partition, state in states.items() for broker in state.replicas if broker in in_service
    ]
    return PlanFile({partition: state.replicas for partition, state in states.items()}, replica_dirs(client, reachable).current)


def _racks(call: ToolCall, wanted: Sequence[int], brokers: Mapping[int, BrokerMetadata]) -> dict[int, str | None]:
    if absent := [broker for broker in wanted if broker not in brokers]:
        call.hint(f"Left out of --broker-list: {commas(absent, ', ')}. {in_service_hint(brokers)}")
    racks = {broker: None if call.has("disable-rack-aware") else brokers[broker].rack for broker in wanted if broker in brokers}
    if 0 < len(rackless := [broker for broker, rack in racks.items() if rack is None]) < len(racks):
        raise ToolError(
            "Not all brokers have rack information. Add --disable-rack-aware in command line to make replica assignment without rack "
            "information.",
            hint=f"Brokers without broker.rack: {commas(rackless, ', ')}.",
        )
    return racks


def generate(call: ToolCall) -> None:
    """Propose a reassignment plan that moves replicas only where necessary. By contrast, Kafka's tool reassigns all replicas at random."""
    wanted = broker_ids(call)
    if twice := repeated(wanted):
        raise ToolError(f"Broker list contains duplicate entries: {sorted(twice)}")
    topics = [entry.field("topic").text() for entry in _entries(call, "topics-to-move-json-file", "topics", TOPICS_EXAMPLE)]
    if named_twice := repeated(topics):
        raise ToolError(f"List of topics to reassign contains duplicate entries: {show(hash_order(named_twice))}")
    brokers = brokers_in_service(call.client)
    present = current_plan(call.client, require_topics(call.client, topics, UNKNOWN_TOPIC), brokers)
    racks = _racks(call, wanted, brokers)
    # During a reassignment, the metadata lists both the old and the new replicas. Leave out the replicas that are being removed, or the
    # generated plan would increase the replication factor.
    settled = dict(present.replicas)
    for partition, move in list_reassignments(call.client).items():
        if partition in settled:
            settled[partition] = [broker for broker in move.replicas if broker not in move.removing_replicas]
    for partition, replicas in settled.items():
        if len(replicas) > len(racks):
            message = (
                f"The target replication factor of {len(replicas)} cannot be reached because only {len(racks)} broker(s) are registered"
            )
            hint = f"{partition} has {len(replicas)} replicas, so --broker-list needs as many brokers."
            raise ToolError(f"{message} or some brokers have all their log directories cordoned.", hint=hint)
    changes = balance(settled, racks)
    proposed = PlanFile({**settled, **changes}, {})
    call.print(
        f"Current partition replica assignment\n{present}\n\nProposed partition reassignment configuration\n{proposed}", proposed.data()
    )
    if topics and not changes:
        call.hint("The plan changes nothing: replicas and leaders are spread evenly over these brokers already.")
