"""Types that let each telemetry key declare the type and lifetime of its value.

Keys are named tuples, which cannot have base classes or class attributes, so each key class defines a static ``spec()`` method instead.
The hub learns all that it needs from that method, so any package can declare a gauge.
"""

from enum import Enum, auto
from functools import cache
from typing import Any, NamedTuple, Protocol


class Lifetime(Enum):
    """Determines what happens to a gauge when the component that reports it exits.

    While that component is running, it can remove its gauges at any time.
    """

    NODE = auto()
    """The telemetry value is removed when its node (the key's ``node_id``) exits, or when the process that hosts the cluster dies."""
    HOST = auto()
    """The telemetry value is removed when the process that hosts the cluster dies."""
    COORDINATOR = auto()
    """The value is kept so that the next coordinator can update it. Updates with an older ``coordinator_epoch`` are ignored."""
    CONTROLLER = auto()
    """The value is kept so that the next controller can update it. Updates with an older ``controller_since_ms`` are ignored."""
    ZOOKEEPER_LEADER = auto()
    """The value is kept so that the next ZooKeeper leader can update it. Updates with an older ``epoch`` are ignored."""
    CLUSTER = auto()
    """The value is kept after the node that reported it exits, because it describes stored data or past activity."""


class KeySpec[V](NamedTuple):
    """Declares the type and lifetime of the telemetry values stored under one key class."""

    value_type: type[V]
    lifetime: Lifetime
    is_counter: bool = False  # True if the value changes on every heartbeat; readers do not need to be woken up for such changes


class LevelKey(Protocol):
    """The key of any gauge."""

    @staticmethod
    def spec() -> KeySpec[Any]: ...

    def __hash__(self) -> int: ...


type Level = object
"""The value of any gauge. Its key's ``spec()`` says which class it has."""


@cache
def spec_of(key_class: type[LevelKey]) -> KeySpec[Any]:
    """Return what a key class declares. The hub asks for every update, so the result is cached."""
    return key_class.spec()


class TypedKey[V](Protocol):
    """A telemetry key that lets a type checker infer the type of the associated value."""

    def spec(self) -> KeySpec[V]: ...


class KeyClass[K, V](Protocol):
    """A key class from which a type checker can infer the key and value types."""

    def __call__(self, *args: Any, **kwargs: Any) -> K: ...

    def spec(self) -> KeySpec[V]: ...
