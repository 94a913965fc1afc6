"""Describes how far each broker has progressed in opening or closing its logs. Also reports anything that is blocking a broker's
startup.
"""

from collections.abc import Iterable

from kafkalab.engine.telemetry.levels import LogsLevel
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.ensemble import Ensemble
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.faults import Faults
from kafkalab.ui.model.core.states import HealthLevel, NodeState
from kafkalab.ui.theme.formats import format_count


def logs_words(logs: LogsLevel) -> str:
    """Format progress, for example "1,204 of 3,000 logs recovered"."""
    done = format_count(logs.done)
    if logs.work == "opening":
        return trn("{done} of {n} log opened", "{done} of {n} logs opened", logs.total, done=done)
    if logs.work == "recovering":
        return trn("{done} of {n} log recovered", "{done} of {n} logs recovered", logs.total, done=done)
    return trn("{done} of {n} log closed", "{done} of {n} logs closed", logs.total, done=done)


def logs_under_way(nodes: Iterable[Node]) -> LogsLevel | None:
    """Return the log loading progress of the slowest broker, which is displayed as the progress of the whole cluster. Returns None if no
    broker is loading logs.
    """
    levels = [node.logs for node in nodes if node.logs is not None and node.logs.total and node.logs.work != "closing"]
    return min(levels, key=lambda level: level.done / level.total, default=None)


def note_obstacles(
    nodes: Iterable[Node], level: HealthLevel, controller_id: int, ensemble: Ensemble, faults: Faults, change: ChangeSet
) -> None:
    """For each starting broker, record the reason why it cannot register with the active controller."""
    for node in nodes:
        obstacle = ""
        if node.is_broker and node.state is NodeState.STARTING:
            belief, registration = ensemble.beliefs.get(node.node_id), ensemble.registration(node.node_id)
            if level is HealthLevel.NO_QUORUM:
                obstacle = tr("waiting for a quorum")
            elif (
                belief is not None
                and not belief.is_connected
                and ensemble.leader_id >= 0
                and faults.cut_off_from(node.node_id, [*ensemble.members])
            ):
                obstacle = tr("cannot reach ZooKeeper")
            elif belief is not None and registration is not None and belief.session_id not in (0, registration.owner):
                obstacle = tr("waiting for its old session to expire")
            elif controller_id >= 0 and faults.is_cut(node.node_id, controller_id):
                obstacle = tr("cannot reach the controller")
        if obstacle != node.obstacle:
            node.obstacle = obstacle
            change.touch_node(node.node_id)
