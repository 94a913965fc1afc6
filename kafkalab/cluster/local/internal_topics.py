"""In fast mode, creates the coordinators' topics at startup. Kafka creates each one while its first client waits."""

from concurrent.futures import CancelledError
from functools import partial
from typing import TYPE_CHECKING

from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState, seconds_left
from kafkalab.cluster.plan.layout import BROKER
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.engine.broker.topic_creation import REPLICATION_FACTOR_CONFIGS
from kafkalab.engine.common.ids import SHARE_GROUP_STATE_TOPIC

if TYPE_CHECKING:
    from kafkalab.engine.server.node import KafkaNode


def request_internal_topics(supervisor: NodeSupervisor, deadline: float, *, has_share_groups: bool) -> list[str]:
    """Have a broker request the missing topics, and return their names. A topic that needs more brokers than are running is left out."""
    with supervisor.changed:
        runners = [node.runner for node in supervisor.nodes.values() if BROKER in node.plan.roles and node.state is RunState.RUNNING]
    if not runners or runners[0] is None:
        return []
    topics = [topic for topic in REPLICATION_FACTOR_CONFIGS if has_share_groups or topic != SHARE_GROUP_STATE_TOPIC]
    try:
        requested: list[str] = runners[0].visit(partial(_request, topics, len(runners)), max(1.0, seconds_left(deadline)))
    except TimeoutError, CancelledError, ChildEnded:
        # The broker was paused or killed in the meantime.
        return []
    return requested


def _request(topics: list[str], brokers: int, node: KafkaNode) -> list[str]:
    assert node.topic_creation is not None
    return node.topic_creation.create_internal(topics, brokers)
