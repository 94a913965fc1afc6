"""Finds the subschemas that are identical once references are resolved and annotations are removed."""

from collections.abc import Callable, Hashable, Iterable
from typing import Any, Final

from kafkalab.records.formats.json_checks import identity_of
from kafkalab.registry.schemas.json_graph import Node

_NODES_PER_STEP: Final = 20


def equality_classes(roots: Iterable[Node], step: Callable[[int], None]) -> dict[Node, int]:
    """Return a number for each node that is reachable from the roots. Two nodes get the same number only if they are identical."""
    children: dict[Node, list[Node]] = {}
    shapes: dict[Node, Hashable] = {}
    nodes = list(roots)
    for node in nodes:
        if node not in children:
            children[node] = []
            shapes[node] = _shape((node.keywords, node.parts), children[node])
            nodes += children[node]
    # The graph can have cycles, so start with the nodes that look alike, and split them until their children agree too.
    classes: dict[Node, int] = {}
    while (refined := _numbered(shapes)) != classes:
        step(len(nodes) // _NODES_PER_STEP)
        classes = refined
        shapes = {node: (classes[node], *[classes[child] for child in inner]) for node, inner in children.items()}
    return classes


def _numbered(shapes: dict[Node, Hashable]) -> dict[Node, int]:
    numbers: dict[Hashable, int] = {}
    return {node: numbers.setdefault(shape, len(numbers)) for node, shape in shapes.items()}


def _shape(value: Any, children: list[Node]) -> Hashable:
    """Return a key for a value in which all nodes are equal, and append those nodes to ``children``."""
    if isinstance(value, Node):
        children.append(value)
        return Node
    if isinstance(value, dict):
        return frozenset((key, _shape(value[key], children)) for key in sorted(value))
    return tuple(_shape(item, children) for item in value) if isinstance(value, list | tuple) else identity_of(value)
