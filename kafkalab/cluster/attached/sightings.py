"""Tracks the nodes of a monitored external cluster, and whether each node is online."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.membership import NodeRemoved, NodeSighted, Presence
from kafkalab.client.metadata import ClusterMetadata
from kafkalab.common.endpoints import address_text
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import QuorumKey
from kafkalab.engine.telemetry.view import LevelView

_NOT_LISTED: Final = translatable("Replicas are assigned to this broker, but the cluster does not list the broker as online.")
_NOT_HEARD: Final = translatable("The active controller is not receiving requests from this node.")
_NO_QUORUM: Final = translatable("No active controller is responding.")


class Sightings:
    """Tracks which nodes are online. Each method returns events that describe what has changed."""

    def __init__(self) -> None:
        self._nodes: dict[int, NodeSighted] = {}
        self._voters: tuple[int, ...] = ()

    def update(self, metadata: ClusterMetadata, failures: Mapping[int, str], quorum: Mapping[LevelKey, Level], at_ms: float) -> list[Event]:
        """Apply the results of polling the cluster. ``failures`` holds the error for each broker that did not respond."""
        voters = next((level.voters for level in LevelView(quorum).of(QuorumKey).values()), ())
        self._voters = voters or self._voters
        brokers = {
            *metadata.brokers,
            *(node_id for topic in metadata.topics.values() for partition in topic.partitions for node_id in partition.known_replicas),
        }
        nodes = {}
        for node_id in sorted(brokers.union(self._voters)):
            old = self._nodes.get(node_id)
            address, rack = ("", None) if old is None else (old.address, old.rack)
            if (broker := metadata.brokers.get(node_id)) is not None:
                address, rack, cause = address_text(*broker.address), broker.rack, failures.get(node_id, "")
            elif node_id in brokers:
                cause = _NOT_LISTED
            else:
                cause = "" if QuorumKey(node_id) in quorum else _NOT_HEARD if voters else _NO_QUORUM
            presence: Presence = "fenced" if cause == _NOT_LISTED else "unreached" if cause else "in_service"
            nodes[node_id] = NodeSighted(
                at_ms=0,
                node_id=node_id,
                is_broker=node_id in brokers,
                is_controller=node_id in self._voters,
                address=address,
                rack=rack,
                presence=presence,
                cause=cause,
            )
        return self._update_nodes(nodes, at_ms)

    def lose_all(self, at_ms: float) -> list[Event]:
        """Record that the whole cluster is unreachable."""
        lost = {
            node_id: replace(node, presence="unreached", cause="") for node_id, node in self._nodes.items() if node.presence != "fenced"
        }
        return self._update_nodes(self._nodes | lost, at_ms)

    def _update_nodes(self, nodes: dict[int, NodeSighted], at_ms: float) -> list[Event]:
        before, self._nodes = self._nodes, nodes
        return [
            *(replace(node, at_ms=at_ms) for node_id, node in nodes.items() if before.get(node_id) != node),
            *(NodeRemoved(at_ms=at_ms, node_id=node_id) for node_id in before.keys() - nodes.keys()),
        ]
