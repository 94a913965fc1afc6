"""Stores past events so that their causes can be traced."""

import threading
from collections import deque
from collections.abc import Callable
from itertools import takewhile
from math import inf
from operator import attrgetter
from typing import Final, cast

from kafkalab.engine.telemetry.events import Event, GroupStateChanged, SettingsChanged, TopicDeleted

EVENTS_PER_CLASS_MAX: Final = 10_000
DELETED_KEPT_MS: Final = 900_000
"""How long the events of a topic or group stay after its deletion. The app can still rewind to them."""
EXPIRY_INTERVAL_MS: Final = 180_000
"""Expired events are removed together, at most this often."""


_WRITING: Final = threading.Lock()
"""Shared by all histories, so that they can be pickled."""


class EventHistory:
    """Stores recent events, and older ones that may explain the state of something that still exists.

    Each event class has its own size limit, so frequent events cannot push out rare ones, such as a node being killed. The events of a
    topic or group are dropped ``deleted_kept_ms`` after its deletion. Any thread may add or read events.
    """

    def __init__(self) -> None:
        self.deleted_kept_ms: float = DELETED_KEPT_MS
        self._events: dict[type[Event], deque[Event]] = {}
        self._expired_ms = 0.0

    def add(self, event: Event) -> None:
        """Store an event."""
        with _WRITING:
            if (kept := self._events.get(type(event))) is None:
                kept = self._events[type(event)] = deque(maxlen=EVENTS_PER_CLASS_MAX)
            kept.append(event)
            if abs(event.at_ms - self._expired_ms) >= EXPIRY_INTERVAL_MS:
                self._expired_ms = event.at_ms
                self._expire(event.at_ms - self.deleted_kept_ms)

    def _expire(self, before_ms: float) -> None:
        deletions = [*self.find(TopicDeleted, until_ms=before_ms), *self.find(GroupStateChanged, until_ms=before_ms, where=_is_dead)]
        deleted_ms = {_subject_of(event): event.at_ms for event in deletions}
        if not deleted_ms:
            return
        for kind, kept in list(self._events.items()):
            # Events after the deletion belong to a new topic or group with the same name.
            remaining = [event for event in kept if event.at_ms > deleted_ms.get(_subject_of(event), -inf)]
            self._events[kind] = deque(remaining, maxlen=EVENTS_PER_CLASS_MAX)

    def all(self) -> list[Event]:
        """The events of all classes, oldest first."""
        return sorted((event for kept in list(self._events.values()) for event in list(kept)), key=attrgetter("at_ms"))

    def find[E: Event](self, kind: type[E], since_ms: float = -inf, until_ms: float = inf, where: Callable[[E], object] = bool) -> list[E]:
        """The events of a class within an inclusive time range, oldest first."""
        kept = cast("list[E]", list(self._events.get(kind, ())))
        return sorted((event for event in kept if since_ms <= event.at_ms <= until_ms and where(event)), key=attrgetter("at_ms"))

    def recent[E: Event](self, kind: type[E], since_ms: float, until_ms: float) -> list[E]:
        """Like :meth:`find`, but newest first. It stops at the first older event, so its cost does not grow with the history."""
        with _WRITING:
            newer = takewhile(lambda event: event.at_ms >= since_ms, reversed(self._events.get(kind, ())))
            return cast("list[E]", [event for event in newer if event.at_ms <= until_ms])

    def latest[E: Event](self, kind: type[E], until_ms: float = inf, where: Callable[[E], object] = bool) -> E | None:
        """Return the newest event of a class at or before ``until_ms``."""
        return next(reversed(self.find(kind, -inf, until_ms, where)), None)


def _is_dead(event: GroupStateChanged) -> bool:
    return event.new_state == "Dead"


def _subject_of(event: Event) -> tuple[str, str]:
    """Return the kind and name of the resource that an event is about."""
    if isinstance(event, SettingsChanged):
        return event.kind, event.name
    if group_id := getattr(event, "group_id", ""):
        return "group", group_id
    return "topic", getattr(event, "topic", "")
