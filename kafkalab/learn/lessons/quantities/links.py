"""Provides lessons with information about the network link between two nodes."""

from kafkalab.engine.telemetry.levels import LinksKey, LinkState
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity


def _faults(facts: Facts, node_id: int, other: int) -> list[LinkState]:
    """Return the network faults between two nodes, with one entry for each affected direction."""
    level = facts.view.get(LinksKey())
    return [link for link in level.links if {link.source, link.target} == {node_id, other}] if level is not None else []


@quantity("link", "NODE NODE", words=("cut", "open"))
def link(facts: Facts, node_id: int, other: int) -> Value:
    """Whether traffic between two nodes is blocked in at least one direction."""
    return "cut" if any(direction.is_cut for direction in _faults(facts, node_id, other)) else "open"


@quantity("link-delay", "NODE NODE")
def link_delay(facts: Facts, source: int, target: int) -> Value:
    """The network delay from the source node to the target node, in milliseconds."""
    return sum(direction.delay_ms for direction in _faults(facts, source, target) if direction.source == source)
