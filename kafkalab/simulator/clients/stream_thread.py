"""A simulated member of a streams group (KIP-1071). Its topology reads one topic into a store, so each active task corresponds to one
partition.
"""

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.group.streams.assignor import TaskRoles
from kafkalab.engine.coordinator.group.streams.describe import task_lists
from kafkalab.engine.coordinator.group.streams.member import NO_TASKS, roles_of
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.simulator.clients.epoch_member import SimEpochMember
from kafkalab.simulator.clients.member import REBALANCE_TIMEOUT_MS

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse

STANDBYS: Final[Mapping[str, str]] = {"group.streams.num.standby.replicas": "1"}
"""The broker config that enables standby replicas for streams groups. With it, the simulation also tests tasks that switch between active
and standby.
"""
_SUBTOPOLOGY: Final = "0"
_STILL_CLOSING: Final = 0.5
"""The probability that a revoked task needs one more heartbeat interval to flush its state store before it closes."""


class SimStreamThread(SimEpochMember):
    """A simulated stream thread. It consumes records and commits offsets for its active tasks, and does nothing for its standby tasks.

    The coordinator creates the changelog topic.
    """

    _told = NO_TASKS

    def _send_heartbeat(self, answered: Callable[[Any], None]) -> None:
        if not self.epoch:
            self._told = NO_TASKS
        running = TaskRoles(frozenset((_SUBTOPOLOGY, partition) for _, partition in self.owned), self._told.standby)
        body: StreamsGroupHeartbeatRequest.Body = {
            "group_id": self.group,
            "member_id": self.name,
            "member_epoch": self.epoch,
            "client_tags": None,
            "task_offsets": None,
            "task_end_offsets": None,
        }
        body |= task_lists(running)
        if not self.epoch:
            changelog: Any = {"name": f"{self.group}-counts-changelog", "replication_factor": min(3, len(self.world.bootstrap))}
            body["rebalance_timeout"], body["process_id"] = REBALANCE_TIMEOUT_MS, self.name
            body["topology"] = {
                "subtopologies": [{"subtopology_id": _SUBTOPOLOGY, "source_topics": self.topics, "state_changelog_topics": [changelog]}]
            }
        self._ask(ApiKey.STREAMS_GROUP_HEARTBEAT, body, answered)

    def _assignment_in(self, response: StreamsGroupHeartbeatResponse) -> set[TopicPartition] | None:
        if response.active_tasks is not None:
            self._told = roles_of(response.active_tasks, response.standby_tasks or (), ())
        assigned = {TopicPartition(self.topics[0], partition) for _, partition in self._told.active}
        return None if self.owned - assigned and self.rng.random() < _STILL_CLOSING else assigned
