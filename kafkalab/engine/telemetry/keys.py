"""Types that let a gauge key declare its value type and lifetime.

Keys are named tuples, which cannot have base classes or class attributes, so each key class defines a static ``spec()`` method instead.
"""

from __future__ import annotations

from enum import Enum, auto
from typing import Any, Generic, NamedTuple, Protocol, TypeVar

K_co = TypeVar("K_co", covariant=True)
V_co = TypeVar("V_co", covariant=True)


class Lifetime(Enum):
    """Determines what happens to a gauge when the component that reports it exits.

    While that component is running, it can remove its gauges at any time.
    """

    NODE = auto()
    """The gauge is removed when the node identified by the key's ``node_id`` exits, or when the cluster host process dies."""
    HOST = auto()
    """The gauge is removed when the cluster host process dies."""
    COORDINATOR = auto()
    """The gauge is kept so that the next coordinator can update it. Updates with an older ``coordinator_epoch`` are ignored."""
    CONTROLLER = auto()
    """The gauge is kept so that the next controller can update it. Updates with an older ``controller_since_ms`` are ignored."""
    ZOOKEEPER_LEADER = auto()
    """The gauge is kept so that the next ZooKeeper leader can update it. Updates with an older ``epoch`` are ignored."""
    CLUSTER = auto()
    """The gauge is kept after the reporting node exits, because it describes stored data or past activity."""


class KeySpec(NamedTuple, Generic[V_co]):
    """Declares the value type and lifetime shared by all gauges with the same key class."""

    value_type: type[V_co]
    lifetime: Lifetime
    is_counter: bool = False  # True if the gauge changes on every heartbeat; such updates do not need to wake polling readers


class TypedKey(Protocol[V_co]):
    """A gauge key from which a type checker can infer the type of the gauge's value."""

    def spec(self) -> KeySpec[V_co]: ...


class KeyClass(Protocol[K_co, V_co]):
    """A key class from which a type checker can infer the key and value types."""

    def __call__(self, *args: Any, **kwargs: Any) -> K_co: ...

    def spec(self) -> KeySpec[V_co]: ...
