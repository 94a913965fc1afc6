"""Hit regions of a painted view, used for mouse and keyboard input, tooltips and screen readers."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from PySide6.QtCore import QPointF, QRectF

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.diagnoses.notice import NoticeAction

SAME_PLACE: Final = 4
"""Regions whose centers are within this distance are at the same place for the arrow keys."""


class Shape(StrEnum):
    """The shape of the outline that is drawn around a selected region."""

    CHIP = "chip"
    SQUARE = "square"
    CARD = "card"
    HEXAGON = "hexagon"
    TEXT = "text"


@dataclass(slots=True)
class HitRegion:
    """An area of a view that represents an entity or an action. Where regions overlap, the one added last is on top."""

    rect: QRectF
    link: Link
    shape: Shape
    name: str  # for screen readers
    tip: Callable[[], str] | None = None
    action: NoticeAction | None = None
    is_enabled: bool = True


class HitRegions:
    """The areas of a view that respond to the mouse."""

    def __init__(self) -> None:
        self._all: list[HitRegion] = []
        self._replicas: dict[TopicPartition, list[HitRegion]] = {}

    def __iter__(self) -> Iterator[HitRegion]:
        return iter(self._all)

    def __len__(self) -> int:
        return len(self._all)

    def clear(self) -> None:
        """Remove all regions."""
        self._all.clear()
        self._replicas.clear()

    def add(self, region: HitRegion) -> None:
        """Add a region in front of all existing regions."""
        self._all.append(region)
        if region.link.kind is LinkKind.REPLICA:
            self._replicas.setdefault(TopicPartition(region.link.name, region.link.partition), []).append(region)

    def at(self, point: QPointF) -> HitRegion | None:
        """The topmost region at the point."""
        for region in reversed(self._all):
            if region.rect.contains(point):
                return region
        return None

    def of(self, link: Link) -> HitRegion | None:
        """Return the first hit region for the entity that ``link`` refers to."""
        return next((region for region in self._all if region.link == link and region.action is None), None)

    def replicas_of(self, partition: TopicPartition) -> Sequence[HitRegion]:
        """Return the hit regions for a partition's replicas. A separate index keeps this lookup fast, because it runs on every frame."""
        return self._replicas.get(partition, ())

    def next_to(self, origin: HitRegion | None, dx: int, dy: int) -> HitRegion | None:
        """Return the nearest region in the given direction from ``origin``, or the first region if ``origin`` is None."""
        if origin is None:
            return self._all[0] if self._all else None
        start = origin.rect.center()
        best, best_cost = None, float("inf")
        for region in self._all:
            if region is origin:
                continue
            to = region.rect.center() - start
            ahead = to.x() * dx + to.y() * dy
            aside = abs(to.x() * dy) + abs(to.y() * dx)
            if ahead <= 1.0:
                continue
            cost = ahead + 2.5 * aside
            if cost < best_cost and not self._is_behind_action(region):
                best, best_cost = region, cost
        return best

    def _is_behind_action(self, region: HitRegion) -> bool:
        """Whether a region would take the focus from a clickable one at its center, as a segment would from its only record."""
        top = self.at(region.rect.center())
        if region.action is not None or top is None or top.action is None:
            return False
        return (top.rect.center() - region.rect.center()).manhattanLength() <= SAME_PLACE
