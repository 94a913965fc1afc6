"""Helper functions for layered graph layout. They do not depend on the graph's orientation or on how it is drawn."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from itertools import pairwise
from statistics import fmean
from types import MappingProxyType
from typing import Any, Final

SWEEPS: Final = 5
"""The number of passes over the layers of the graph. The passes alternate in direction, and the count is odd so that the last pass runs
downward.
"""

_NO_RANKS: Final[Mapping[Any, int]] = MappingProxyType({})


def arrange[T](
    layers: Sequence[list[T]],
    before: Mapping[T, Collection[T]],
    after: Mapping[T, Collection[T]],
    size_of: Callable[[T], float],
    gap: float,
    ranks: Mapping[T, int] = _NO_RANKS,
) -> dict[T, float]:
    """Sort each layer of a graph in place, and return the center position of each item within its layer.

    The layers are processed in alternating forward and backward passes. Each pass moves every item toward the mean position of its
    neighbors in the adjacent layer. ``before`` and ``after`` provide those neighbors. The items in ``ranks`` stay in that order.
    """
    centers: dict[T, float] = {}
    for sweep in range(SWEEPS):
        ordered, neighbors = (layers[::-1], after) if sweep % 2 else (layers, before)
        for layer in ordered:
            wanted = {}
            for slot in layer:
                near = neighbors.get(slot)
                wanted[slot] = sum(centers[neighbor] for neighbor in near) / len(near) if near else centers.get(slot, 0.0)
            _sort(layer, wanted, ranks)
            centers.update(zip(layer, _spread([wanted[slot] for slot in layer], [size_of(slot) for slot in layer], gap), strict=True))
    return centers


def untangle[T](
    layers: Sequence[list[T]],
    before: Mapping[T, Collection[T]],
    after: Mapping[T, Collection[T]],
    size_of: Callable[[T], float],
    gap: float,
    ranks: Mapping[T, int] = _NO_RANKS,
) -> dict[T, float]:
    """Like :func:`arrange`, but the order within a layer takes the neighbors on both sides into account.

    An item with many neighbors pulls less on each of them, so that a hub does not separate the items that belong together.
    """
    centers = arrange(layers, before, after, size_of, gap, ranks)
    neighbors = {slot: [*before.get(slot, ()), *after.get(slot, ())] for slot in centers}

    def move(layer: list[T], wanted: Mapping[T, float]) -> None:
        centers.update(zip(layer, _spread([wanted[slot] for slot in layer], [size_of(slot) for slot in layer], gap), strict=True))

    def mean(slot: T, others: Collection[T]) -> float:
        weights = [len(neighbors[other]) ** -2 for other in others]
        return fmean([centers[other] for other in others], weights) if others else centers[slot]

    for sweep in range(SWEEPS):
        for layer in layers[:: 1 if sweep % 2 else -1]:
            wanted = {slot: mean(slot, neighbors[slot]) for slot in layer}
            _sort(layer, wanted, ranks)
            move(layer, wanted)
    # Align each item with its predecessors without changing the order, so that a chain becomes a straight line.
    for layer in layers:
        move(layer, {slot: mean(slot, before.get(slot, ())) for slot in layer})
    return centers


def _sort[T](layer: list[T], wanted: Mapping[T, float], ranks: Mapping[T, int]) -> None:
    """Sort a layer by position, and then reorder the ranked items among their places."""
    layer.sort(key=wanted.__getitem__)
    if ranks and len(layer) > 1:
        places = [index for index, item in enumerate(layer) if item in ranks]
        for index, item in zip(places, sorted([layer[index] for index in places], key=ranks.__getitem__), strict=True):
            layer[index] = item


def depths_of[T](nodes: Sequence[T], edges: Sequence[tuple[T, T]]) -> dict[T, int]:
    """Return the length of the longest path to each node. The search stops following a path when it detects a cycle."""
    depths, awaited = dict.fromkeys(nodes, 0), dict.fromkeys(nodes, 0)
    successors: defaultdict[T, list[T]] = defaultdict(list)
    for start, end in edges:
        successors[start].append(end)
        awaited[end] += 1
    ready = [node for node in nodes if not awaited[node]]
    while ready:
        for end in successors[node := ready.pop()]:
            depths[end] = max(depths[end], depths[node] + 1)
            awaited[end] -= 1
            if not awaited[end]:
                ready.append(end)
    return depths


def _spread(wanted: Sequence[float], widths: Sequence[float], gap: float) -> list[float]:
    """Place items as close as possible to their ``wanted`` center positions, while keeping their order and minimum spacing. Uses the
    pool-adjacent-violators algorithm.
    """
    packed = [0.0]
    for previous, other in pairwise(widths):
        packed.append(packed[-1] + (previous + other) / 2 + gap)
    # Each entry is a group of items that touch: (sum of their distances from their ``packed`` positions, number of items).
    pools: list[tuple[float, int]] = []
    for centre, offset in zip(wanted, packed, strict=False):
        total, count = centre - offset, 1
        while pools and pools[-1][0] / pools[-1][1] > total / count:
            total, count = total + pools[-1][0], count + pools.pop()[1]
        pools.append((total, count))
    shifts = (total / count for total, count in pools for _ in range(count))
    return [shift + offset for shift, offset in zip(shifts, packed, strict=False)]
