"""Events about which nodes belong to a cluster, and about the contact with a cluster that is only watched by a client."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from kafkalab.engine.telemetry.events import Event

Presence = Literal["in_service", "fenced", "unreached"]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeRemoved(Event):
    """A node is no longer part of the cluster."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class NodeSighted(Event):
    """A client has learnt of a node, or of a change of it."""

    is_broker: bool
    is_controller: bool
    address: str  # empty: unknown
    rack: str | None
    presence: Presence
    cause: str  # why it is not in service


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ContactMade(Event):
    """The cluster has answered one more poll."""

    cluster_id: str
    gaps: tuple[tuple[str, str], ...]  # (API, reason) for what the cluster does not tell


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ContactLost(Event):
    """No broker answers. The levels keep their last values."""

    cause: str
