"""Events about nodes joining or leaving a cluster, and about KafkaLab's connection to a monitored external cluster."""

from dataclasses import dataclass
from typing import Literal

from kafkalab.engine.telemetry.events import Event

Presence = Literal["in_service", "fenced", "unreached"]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeRemoved(Event):
    """A node is no longer part of the cluster."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeSighted(Event):
    """KafkaLab found a new or changed node while monitoring an external cluster."""

    is_broker: bool
    is_controller: bool
    address: str  # empty if unknown
    rack: str | None
    presence: Presence
    cause: str  # the reason the node is not online


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ContactMade(Event):
    """The external cluster responded to a monitoring request."""

    cluster_id: str
    gaps: tuple[tuple[str, str], ...]  # an (API, reason) pair for each kind of data that the cluster does not provide
    shown_read_ms: float = -1.0  # when the oldest data on the shown page was read; -1 if all data is as recent as this event
    topics_read: tuple[str, ...] | None = None  # the topics whose high watermarks were just read; None for all
    topics_read_ms: float = -1.0  # when those high watermarks were read; -1 if at the time of this event
    sizes_read: tuple[int, ...] | None = None  # the brokers whose replica sizes were just read; None for all


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ContactLost(Event):
    """None of the external cluster's brokers is responding. The last reported telemetry is kept."""

    cause: str
