"""Provides lessons with information about a ZooKeeper ensemble, the migration to KRaft, and controller failover in either metadata mode."""

from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.metadata_mode import ZOOKEEPER, MetadataMode
from kafkalab.engine.telemetry.events import Event, NodeKilled, QuorumLeaderElected, TopicCreated
from kafkalab.engine.telemetry.migration import MigrationKey
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, ZkSessionsKey, ZnodeKey, ZnodeLevel
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


@quantity("zookeeper-connect")
def zookeeper_connect(facts: Facts) -> Value:
    """The addresses of the ensemble's servers."""
    return ",".join(node.address for node in facts.snapshot.nodes if ZOOKEEPER in node.roles) or None


@quantity("zookeeper-leader")
def zookeeper_leader(facts: Facts) -> Value:
    """The server that leads the ensemble."""
    return None if facts.snapshot.zookeeper_leader < 0 else facts.snapshot.zookeeper_leader


def _znode(facts: Facts, path: str) -> ZnodeLevel | None:
    found, root = facts.view.get(ZnodeKey(path)), facts.view.get(ZnodeKey("/"))
    # Ignore znodes that a former ZooKeeper leader reported in an older epoch, because they may have been deleted during the leader change.
    return found if found is not None and root is not None and found.epoch >= root.epoch else None


@quantity("znode", "PATH")
def znode(facts: Facts, path: str) -> Value:
    """The value of a znode, as the UI shows it."""
    return None if (found := _znode(facts, path)) is None else found.value or ""


@quantity("znode-owner", "PATH")
def znode_owner(facts: Facts, path: str) -> Value:
    """The broker whose session owns an ephemeral znode."""
    found, level = _znode(facts, path), facts.view.get(ZkSessionsKey(facts.snapshot.zookeeper_leader))
    if found is None or level is None:
        return None
    return next((session.broker_id for session in level.sessions if session.session_id == found.owner and session.broker_id >= 0), None)


@quantity("migration", words=("busy", "controllers", "dual_write", "brokers", "end"))
def migration(facts: Facts) -> Value:
    """The migration phases completed so far, named as in the ``migrate-to-kraft`` command.

    Returns "busy" while a migration command is running. The phase is unreliable during that time, because a node can be reported in its new
    mode before it has actually restarted.
    """
    level = facts.view.get(MigrationKey())
    if level is None:
        return None
    if level.is_busy:
        return "busy"
    brokers, controllers = set(level.modes.brokers.values()), set(level.modes.controllers.values())
    goals = {
        "controllers": bool(controllers),
        "dual_write": MetadataMode.ZOOKEEPER not in brokers | controllers,
        "brokers": brokers == {MetadataMode.KRAFT},
        "end": not level.modes.ensemble,
    }
    return tuple(goal for goal, is_reached in goals.items() if is_reached) or None


def _is_step(event: Event, step: str) -> bool:
    return isinstance(event, ControllerElectionStepped) and event.step == step


_MOMENTS: Final[dict[str, Callable[[Event], bool]]] = {
    "kill": lambda event: isinstance(event, NodeKilled),
    "elected": lambda event: isinstance(event, QuorumLeaderElected) or _is_step(event, "won"),
    "read": lambda event: _is_step(event, "read"),
    "pushed": lambda event: _is_step(event, "pushed"),
    "topic": lambda event: isinstance(event, TopicCreated),
}


def _check_moments(*names: str) -> None:
    for name in names:
        if name not in _MOMENTS:
            raise unknown_word(name, _MOMENTS)


@quantity("takeover-ms", "FROM TO", check=_check_moments)
def takeover_ms(facts: Facts, start: str, end: str) -> Value:
    """The time between two stages of a controller failover, based on the nodes' event timestamps. Only events since the last time a node
    was killed are considered.
    """
    _check_moments(start, end)
    events = facts.events
    if (killed_ms := max((event.at_ms for event in events if isinstance(event, NodeKilled)), default=None)) is None:
        return None
    since = [event for event in events if event.at_ms >= killed_ms]
    start_ms, end_ms = (min((event.at_ms for event in since if _MOMENTS[name](event)), default=None) for name in (start, end))
    return None if start_ms is None or end_ms is None else round(end_ms - start_ms)
