"""Models Kafka Streams applications by combining group metadata with the activity on their instances' connections."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.telemetry.restores import StoreRestore, restores
from kafkalab.engine.telemetry.frameworks import GLOBAL_CONSUMER, instance_of
from kafkalab.engine.telemetry.levels import ConnectionLevel, GroupLevel
from kafkalab.engine.telemetry.streams import StreamsFacts, TaskName
from kafkalab.ui.model.core.entities import Connection, Partition
from kafkalab.ui.model.core.rates import SteadyRateMeter

PROCESS_ID_SHOWN: Final = 8
"""How many characters of the process UUID are shown to identify an instance."""
FindPartition = Callable[[str, int], Partition | None]


@dataclass(slots=True)
class StreamsInstance:
    """One process of a Streams application. Each of its threads is a group member."""

    process_id: str
    client_id: str  # empty if the instance's threads do not use the standard client id format
    address: str
    threads: int = 0
    active: list[TaskName] = field(default_factory=list)
    standby: list[TaskName] = field(default_factory=list)  # includes warm-up tasks

    @property
    def name(self) -> str:
        """The instance's display name. This is its ``client.id`` if the user configured one, and otherwise a shortened process id. A
        ``client.id`` that ends with the process id is assumed to be the default.
        """
        return self.client_id if self.client_id and self.process_id not in self.client_id else self.process_id[:PROCESS_ID_SHOWN]


@dataclass(slots=True)
class StreamsApplication:
    """A Kafka Streams application. The fields after ``facts`` hold values from the latest sample. For an external cluster, most of them
    stay empty, because KafkaLab cannot see that cluster's connections.
    """

    level: GroupLevel
    facts: StreamsFacts
    instances: dict[str, StreamsInstance] = field(default_factory=dict)  # keyed by process id
    owners: dict[TaskName, tuple[str, str]] = field(default_factory=dict)  # (process id, name) of each task's latest owner
    moves: dict[TaskName, tuple[str, float]] = field(default_factory=dict)  # (previous owner's name, time of the move)
    restores: tuple[StoreRestore, ...] = ()
    connected: frozenset[str] | None = None  # client ids of the connected instances; None if unknown
    written: frozenset[str] = frozenset()  # topics that the application's producers have written to
    global_topics: frozenset[str] = frozenset()
    positions: dict[tuple[str, int], int] = field(default_factory=dict)  # fetch offsets
    read_counts: dict[str, int] = field(default_factory=dict)  # number of records read, keyed by topic
    read_rates: dict[str, SteadyRateMeter] = field(default_factory=dict)

    def update(self, level: GroupLevel, now_ms: float) -> None:
        """Apply the group state that the coordinator reported."""
        facts = level.streams or StreamsFacts()
        if level.group_type == "classic" and level.state != "Stable" and self.facts.subtopologies:
            # Keep the last known topology. The topology is derived from assignments, and there are no assignments during a rebalance or
            # after the application stops.
            facts = facts._replace(subtopologies=self.facts.subtopologies)
        self.level, self.facts, self.instances = level, facts, {}
        members = {member.member_id: member for member in level.members}
        for thread in facts.members:
            if (member := members.get(thread.member_id)) is None:
                continue
            new = StreamsInstance(thread.process_id, instance_of(member.client_id), thread.endpoint or member.client_host.lstrip("/"))
            instance = self.instances.setdefault(thread.process_id, new)
            instance.threads += 1
            instance.active += thread.active
            instance.standby += thread.standby + thread.warmup
            for task in thread.active:
                process_id, name = self.owners.get(task, (instance.process_id, ""))
                if process_id != instance.process_id:
                    self.moves[task] = name, now_ms
                self.owners[task] = instance.process_id, instance.name

    def sample(self, connections: list[ConnectionLevel], find: FindPartition, span_ms: float) -> None:
        """Sample the application's activity.

        :param connections: the connections of the application's instances.
        """
        self.connected = frozenset(instance_of(level.client_id) for level in connections)
        self.written = self.written.union(*(level.writes for level in connections))
        self.restores = tuple(
            restores(self.level, connections, lambda *tp: None if (partition := find(*tp)) is None else partition.high_watermark)
        )
        # Ignore fetch positions that do not match the current assignment. They are stale: a connection's last fetch is still reported after
        # the task or the partition leader has moved elsewhere.
        assigned = {(member.client_id, tp) for member in self.level.members for tp in member.assignment}
        positions: dict[tuple[str, int], int] = {}
        for connection in connections:
            is_global = connection.client_id.endswith(GLOBAL_CONSUMER)
            if is_global:
                self.global_topics = self.global_topics.union(topic for topic, _ in connection.reads if topic)
            for tp, offset in zip(connection.reads, connection.fetch_offsets, strict=False):
                if is_global or (connection.client_id, tp) in assigned:
                    positions[tp] = max(offset, positions.get(tp, 0))
        for tp, offset in positions.items():
            self.read_counts[tp[0]] = self.read_counts.get(tp[0], 0) + max(offset - self.positions.get(tp, offset), 0)
        self.positions = self.positions | positions if connections else {}
        for topic, count in self.read_counts.items():
            meter = self.read_rates.setdefault(topic, SteadyRateMeter())
            meter.update(count)
            meter.sample(span_ms)

    def all_restores(self) -> Iterator[StoreRestore]:
        """Yield the progress of each state store that is being restored.

        If connection data is unavailable, the progress comes from the task offsets that group members report. Those offsets do not name a
        topic, and are summed over all changelogs of a task.
        """
        yield from self.restores
        for thread in self.facts.members if self.connected is None else ():
            ends, active = dict(thread.end_offsets), set(thread.active)
            for task, offset in thread.offsets:
                if task in active and 0 <= offset < ends.get(task, 0):
                    yield StoreRestore(thread.member_id, task, "", task[1], offset, ends[task])


class StreamsApplications:
    """The groups that are Streams applications."""

    def __init__(self) -> None:
        self.by_id: Final[dict[str, StreamsApplication]] = {}

    def update(self, group_id: str, level: GroupLevel | None, now_ms: float) -> None:
        """Apply an update to a group's state. If a classic group becomes empty, it remains associated with its Streams application."""
        known = self.by_id.get(group_id)
        if level is None or (level.streams is None and level.members):
            self.by_id.pop(group_id, None)
        elif known is not None:
            known.update(level, now_ms)
        elif level.streams is not None:
            self.by_id.setdefault(group_id, StreamsApplication(level, level.streams)).update(level, now_ms)

    def sample(self, connections: Iterable[Connection], find: FindPartition, span_ms: float) -> None:
        """Sample the rates, and update restore progress."""
        by_instance: defaultdict[str, list[ConnectionLevel]] = defaultdict(list)
        for connection in connections if self.by_id else ():
            by_instance[instance_of(connection.level.client_id)].append(connection.level)
        for application in self.by_id.values():
            client_ids = {instance.client_id for instance in application.instances.values()} - {""}
            application.sample([connection for client_id in client_ids for connection in by_instance[client_id]], find, span_ms)
