"""Converts topology descriptions (KIP-1331) between the wire format and the telemetry format. A description lists all processor nodes of a
Streams application, and is used only for display.
"""

from collections.abc import Sequence
from typing import Any, Final, Literal

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.streams.requests import invalid
from kafkalab.engine.telemetry.streams import ProcessorFacts

NAMES_MAX: Final = 20_000
"""The maximum total number of nodes, topics, stores and successors in a topology description. The size is limited because every telemetry
snapshot of the group includes the description.
"""
CHARACTERS_MAX: Final = 1_000_000
_ROLES: Final[dict[int, Literal["source", "processor", "sink"]]] = {1: "source", 2: "processor", 3: "sink"}
_NODE_TYPES: Final = {role: number for number, role in _ROLES.items()}


def processors_of(description: Any) -> tuple[ProcessorFacts, ...]:
    """Return the processor nodes in a topology description. For each global store, the result also includes a source node and a processor
    node.

    :raises ApiError: if the description is invalid or too large.
    """
    nodes = [_processor(node, part.subtopology_id) for part in description.subtopologies for node in part.nodes]
    for store in description.global_stores:
        nodes += (_processor(store.source, None), _processor(store.processor, None))
        if (nodes[-2].role, nodes[-1].role) != ("source", "processor"):
            raise invalid("Global store must be composed of a source and a processor node.")
    names = [name for node in nodes for name in (node.name, *node.topics, *node.stores, *node.successors)]
    if len(names) > NAMES_MAX or sum(map(len, names)) + sum(len(node.subtopology_id or "") for node in nodes) > CHARACTERS_MAX:
        message = f"The description has more than {NAMES_MAX} names or {CHARACTERS_MAX} characters. The application runs without it."
        raise ApiError(Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED, message)
    return tuple(nodes)


def _processor(node: Any, subtopology_id: str | None) -> ProcessorFacts:
    role = _ROLES.get(node.node_type)
    if role is None:
        raise invalid(f"Unknown topology node type: {node.node_type}")
    topics = node.source_topics if role == "source" else (node.sink_topic,) if role == "sink" and node.sink_topic is not None else ()
    return ProcessorFacts(node.name, role, subtopology_id, topics, node.stores if role == "processor" else (), node.successors)


def description_body(processors: Sequence[ProcessorFacts]) -> Any:
    """The inverse of :func:`processors_of`."""
    nodes: dict[str | None, list[dict[str, object]]] = {}
    for processor in processors:
        nodes.setdefault(processor.subtopology_id, []).append(
            {
                "name": processor.name,
                "node_type": _NODE_TYPES[processor.role],
                "source_topics": processor.topics if processor.role == "source" else (),
                "sink_topic": processor.topics[0] if processor.role == "sink" and processor.topics else None,
                "stores": processor.stores,
                "successors": processor.successors,
            }
        )
    of_stores = nodes.pop(None, [])
    return {
        "subtopologies": [{"subtopology_id": subtopology_id, "nodes": own} for subtopology_id, own in nodes.items()],
        "global_stores": [{"source": source, "processor": other} for source, other in zip(of_stores[::2], of_stores[1::2], strict=True)],
    }
