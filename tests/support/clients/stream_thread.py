"""Simulates the coordinator requests of a stream thread with ``group.protocol=streams``."""

from collections.abc import Callable, Mapping
from typing import Any

from kafkalab.engine.coordinator.group.streams.assignor import TaskRoles
from kafkalab.engine.coordinator.group.streams.describe import task_lists
from kafkalab.engine.coordinator.group.streams.member import NO_TASKS, roles_of
from kafkalab.engine.protocol.apis import ApiKey

Ask = Callable[[Any, int, Mapping[str, Any]], Any]
"""Sends a request to the coordinator: key, version, body."""
NODES = [
    {"name": "in", "node_type": 1, "source_topics": ["orders"], "successors": ["count"]},
    {"name": "count", "node_type": 2, "stores": ["counts"], "successors": ["out"]},
    {"name": "out", "node_type": 3, "sink_topic": "counted"},
]
"""The nodes of a topology description."""


def word_count(group: str = "g", source: str = "orders") -> dict[str, Any]:
    """Build a topology that repartitions a topic and counts the records in a state store."""
    changelog = {"name": f"{group}-counts-changelog", "topic_configs": [{"key": "cleanup.policy", "value": "compact"}]}
    repartition = f"{group}-words-repartition"
    return {
        "epoch": 0,
        "subtopologies": [
            {"subtopology_id": "0", "source_topics": [source], "repartition_sink_topics": [repartition]},
            {"subtopology_id": "1", "repartition_source_topics": [{"name": repartition}], "state_changelog_topics": [changelog]},
        ],
    }


class StreamThread:
    """A simulated stream thread. It closes and opens tasks between two heartbeats, unless it is stuck."""

    def __init__(self, ask: Ask, name: str, *, group: str = "g", version: int = 0, **at_joining: Any) -> None:
        self.ask, self.name, self.group, self.version = ask, name, group, version
        self.at_joining = {"rebalance_timeout": 60_000, "process_id": name, "topology": word_count(group), "client_tags": []} | at_joining
        self.epoch = 0
        self.assigned: TaskRoles = NO_TASKS
        self.running: TaskRoles = NO_TASKS
        self.is_stuck = False

    def send(self, epoch: int, **fields: Any) -> Any:
        """A heartbeat with just these fields."""
        unchanged = dict.fromkeys(("active_tasks", "standby_tasks", "warmup_tasks", "client_tags", "task_offsets", "task_end_offsets"))
        head = {"group_id": self.group, "member_id": self.name, "member_epoch": epoch, "instance_id": self.at_joining.get("instance_id")}
        return self.ask(ApiKey.STREAMS_GROUP_HEARTBEAT, self.version, unchanged | head | fields)

    def join(self, **fields: Any) -> Any:
        self.running = NO_TASKS
        return self._receive(self.send(0, **task_lists(NO_TASKS) | self.at_joining | fields))

    def beat(self, **fields: Any) -> Any:
        if not self.is_stuck:
            self.running = self.assigned
        return self._receive(self.send(self.epoch, **task_lists(self.running) | fields))

    def _receive(self, answer: Any) -> Any:
        if not answer.error_code:
            self.epoch = answer.member_epoch
            if answer.active_tasks is not None:
                self.assigned = roles_of(answer.active_tasks, answer.standby_tasks, answer.warmup_tasks)
        return answer

    def described(self, **fields: Any) -> Any:
        """Describe this thread's group."""
        return self.ask(ApiKey.STREAMS_GROUP_DESCRIBE, self.version, {"group_ids": [self.group], **fields}).groups[0]


def statuses(answer: Any) -> list[tuple[int, str]]:
    return [(status.status_code, status.status_detail) for status in answer.status or ()]
