"""Typed read access to telemetry gauges. Each key class declares the type of its values."""

from collections.abc import Mapping, Sequence
from typing import Any

from kafkalab.engine.telemetry.keys import KeyClass, Level, LevelKey, TypedKey
from kafkalab.engine.telemetry.levels import PartitionKey, ReplicaKey, ReplicaLevel


class LevelView:
    """A typed, read-only view of the latest telemetry values. The underlying mapping is not copied."""

    __slots__ = ("_levels",)

    def __init__(self, levels: Mapping[LevelKey, Level]) -> None:
        self._levels: Mapping[Any, Any] = levels

    def get[V](self, key: TypedKey[V]) -> V | None:
        """Return the latest value for a telemetry key, or None if no value is being reported."""
        return self._levels.get(key)

    def of[K, V](self, key_class: KeyClass[K, V]) -> dict[K, V]:
        """Return all telemetry values whose key has the given type. This requires a full scan."""
        return {key: level for key, level in self._levels.items() if key.__class__ is key_class}

    def leader_replica(self, topic: str, partition: int) -> ReplicaLevel | None:
        """Return the state of a partition's leader replica, as reported by the broker that hosts it.

        The controller's metadata determines which replica is the leader. That replica's broker may not have taken over leadership yet.
        """
        state = self.get(PartitionKey(topic, partition))
        return None if state is None else self.get(ReplicaKey(state.leader, topic, partition))


class LevelChanges:
    """The telemetry updates returned by one ``drain`` call, grouped by the type of their key."""

    __slots__ = ("_by_class",)

    def __init__(self, changed: Mapping[LevelKey, Level | None]) -> None:
        self._by_class: dict[object, list[tuple[Any, Any]]] = {}
        for key, level in changed.items():
            self._by_class.setdefault(type(key), []).append((key, level))

    def of[K, V](self, key_class: KeyClass[K, V]) -> Sequence[tuple[K, V | None]]:
        """Return the changed gauges whose keys have the given type, as (key, value) pairs. A value of None means that the gauge was
        removed.
        """
        return self._by_class.get(key_class, ())

    def touches(self, *key_classes: type[LevelKey]) -> bool:
        """Whether any changed gauge has a key of one of the given types."""
        return not self._by_class.keys().isdisjoint(key_classes)
